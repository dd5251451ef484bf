using Trading.Grains.Clearings;
using Trading.Grains.Complaints;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Silo.Records;

/// <summary>Collects the contents of a tender's archive.</summary>
internal static class TenderArchiveCollector
{
    private static readonly EventCodec<TenderEvent> Codec = EventCodec<TenderEvent>.Instance;

    /// <summary>Returns the contents of the public or restricted archive.</summary>
    /// <param name="complaints">The tender's complaints that have a published ruling.</param>
    public static async Task<ArchiveContents> Of(
        IJournal journal,
        TenderId tender,
        IEnumerable<StreamId> complaints,
        bool restricted,
        CancellationToken cancellation)
    {
        var events = await Events(journal, tender, cancellation);
        var rulings = new List<(RecordedEvent Event, ComplaintEvent Said)>();
        foreach (var complaint in complaints)
        {
            rulings.AddRange(await journal.Read(complaint, cancellation: cancellation)
                .Where(one => one.Position < events[^1].Position && ArchivedComplaintRuling.BelongsInArchive(one, restricted))
                .Select(one => (one, EventCodec<ComplaintEvent>.Instance.Decode(one))).ToListAsync(cancellation));
        }

        var decoded = events.ConvertAll(Codec.Decode);
        var finalState = decoded.Aggregate(Tender.Initial(tender.Value), Tender.Evolve);
        return new ArchiveContents(
            new RecordHead(RecordSubject.Tender, tender.Value), events, decoded.Select(act => act.By),
            decoded.OfType<TenderPublished>().SelectMany(e => e.Certificates).Select(Certificate.FromPem),
            Files(finalState, decoded, restricted).Concat(rulings.Select(one => one.Said).OfType<RulingIssued>().Select(one => one.File?.Sm3).OfType<Digest>()
                .Concat(decoded.OfType<StopOrdered>().Where(_ => restricted).Select(stop => stop.File).OfType<Digest>())
                .Select(file => new ArchiveContentFile(ArchivePaths.Document(file), file))))
        {
            HasIssuedDocuments = true,
            Rulings = rulings.ConvertAll(one => (one.Event, one.Said.By)),
            Companies = [finalState.Registration!.Tenderee, .. finalState.Notice?.Policy.Custodians.Select(custodian => new PartyId(custodian.Code)) ?? []],
        };
    }

    /// <summary>Reads all of the tender's events from the journal.</summary>
    public static async Task<List<RecordedEvent>> Events(IJournal journal, TenderId tender, CancellationToken cancellation) =>
        await journal.Read(StreamId.Of(TenderGrain.Kind, tender.Value), cancellation: cancellation).ToListAsync(cancellation);

    public static Tender Replay(TenderId tender, IEnumerable<RecordedEvent> events) =>
        events.Select(Codec.Decode).Aggregate(Tender.Initial(tender.Value), Tender.Evolve);

    private static IEnumerable<ArchiveContentFile> Files(Tender tender, IEnumerable<TenderEvent> decoded, bool restricted)
    {
        foreach (var published in decoded.Select(DocumentsOf).OfType<TenderDocuments>().SelectMany(d => d.Files))
        {
            yield return new ArchiveContentFile(ArchivePaths.Document(published.Digest), published.Digest);
        }

        // Add the files of bidder data that the automatic bid checks used. Repeated checks of a lot refer to the same
        // file, so skip duplicates.
        foreach (var facts in decoded.OfType<BidsCleared>().Where(_ => restricted).Select(cleared => cleared.Facts).OfType<Digest>().Distinct())
        {
            yield return new ArchiveContentFile(ArchivePaths.Document(facts), facts);
        }

        // Cost evidence is confidential to the bidder, so public archives omit it.
        foreach (var file in decoded.Where(_ => restricted).SelectMany(act => AnswerFile.In(act)))
        {
            yield return new ArchiveContentFile(ArchivePaths.Document(file.Sm3), file.Sm3);
        }

        foreach (var page in decoded.OfType<CreditLookedUp>()
            .Where(_ => restricted)
            .SelectMany(lookup => lookup.Answers)
            .Select(answer => answer.Page)
            .OfType<Digest>()
            .Distinct())
        {
            yield return new ArchiveContentFile(ArchivePaths.Document(page), page);
        }

        foreach (var file in decoded.SelectMany(act => ContractTerms.FilesIn(act, restricted)))
        {
            yield return new ArchiveContentFile(ArchivePaths.Document(file.Digest), file.Digest);
        }

        foreach (var lot in tender.LotsInOrder)
        {
            foreach (var (verdict, bid) in lot.Tried())
            {
                foreach (var part in bid.Parts.Where(p =>
                    restricted
                    || (p.Part == DecryptionFailureAttribution.PublicPart
                        && ProcurementMethodDefinition.Of(tender).HasPublicOpening)))
                {
                    yield return new ArchiveContentFile(ArchivePaths.Sealed(lot.Id.Value, verdict.Bidder.Value, part.Part), part.File);
                    if (verdict.IsOpened && verdict.Parts.FirstOrDefault(p => p.Part == part.Part)?.ContentSm3 is { } content)
                    {
                        yield return new ArchiveContentFile(ArchivePaths.Opened(lot.Id.Value, verdict.Bidder.Value, part.Part), content);
                    }
                }
            }
        }
    }

    private static TenderDocuments? DocumentsOf(TenderEvent e) => e switch
    {
        TenderPublished published => published.Documents,
        DocumentsAmended amended => amended.Documents,
        _ => null,
    };
}
