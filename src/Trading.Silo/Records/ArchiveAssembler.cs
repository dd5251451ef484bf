using System.Collections.Immutable;
using Trading.Documents;
using Trading.Grains.Documents;
using Trading.Grains.Issuing;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Log;
using Trading.Grains.Parties;
using Trading.Grains.Records;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Log;
using Trading.Silo.Revocations;
using Trading.Silo.TimeStamps;

namespace Trading.Silo.Records;

/// <summary>
/// Writes the ZIP archive of any kind of procedure, such as a tender or auction. It holds the events, the files and the
/// certificates of the users who sent commands. It also holds proofs that the events are in the public log, all against
/// the same checkpoint.
/// </summary>
public sealed class ArchiveAssembler(
    IJournal journal, IPublicLog log, IDocumentStore documents, IGrainFactory grains, ILawProvider law,
    ILogTimestamps timestamps, ICertificateRevocations revocations,
    ArchiveOptions options, ArchiveStore store,
    IDocumentIssuer issuer)
{
    /// <summary>The store of finished archives.</summary>
    internal ArchiveStore Store => store;

    /// <summary>Writes the public or restricted archive, once all its events are in the public log.</summary>
    /// <param name="restricted">
    /// True to write the restricted archive, which includes the bodies of restricted events.
    /// </param>
    public async Task Write(ArchiveContents contents, bool restricted, Stream zip, CancellationToken cancellation)
    {
        var events = contents.Events;
        await log.WaitUntilPublished(events[^1].Position, cancellation);
        await timestamps.EnsureTimestamped(events[^1].Position, cancellation);

        using var archive = new ArchiveZipWriter(zip, contents.Head, restricted);
        archive.AddEvents(events);
        var actors = contents.VisibleActors(restricted).Where(actor => actor.Role != Role.Platform && actor != Actor.Withheld).ToArray();
        var changes = await FindSuccessionEvents(actors.Select(actor => actor.Party).Concat(contents.Companies).Distinct(), events[^1].Position, cancellation);
        changes.AddRange(await FindBindingEvents(actors, events[^1].Position, cancellation));
        var rulings = contents.Rulings.Select(ruling => ruling.Event).ToArray();
        var (note, all) = await GetInclusionProofs([.. events, .. changes, .. rulings], cancellation);
        var proofs = all[..events.Count];
        archive.AddLog(note, log.Key, proofs, options.FormerLogKeys);
        archive.AddCompanySuccessions(changes, all[events.Count..^rulings.Length]);
        archive.AddRulings(rulings, all[^rulings.Length..]);
        archive.AddTimestamps(await CollectTimestamps(events, proofs, Checkpoint.Parse(note.Text), cancellation));
        var people = await CollectCertificates(actors);
        archive.AddCertificates(
            [
                options.CentreCertificate, options.LogCertificate, .. options.Former, .. contents.Certificates,
                .. people.Certificates
            ],
            options.Issuers);
        archive.AddCodeRules(options.CodeRules);
        archive.AddKeySuccessions(people.Successions);
        archive.AddRevocations(await CollectCrls(people.Certificates, events[^1].RecordedAt, cancellation));
        archive.AddCalendars(
            events.Where(one => restricted || one.Visibility != Visibility.Restricted)
                .Select(LawNote.Of)
                .OfType<LawNote>(),
            law.CalendarJsonOf);
        await AddFiles(
            archive,
            contents with
            {
                Files = contents.Files.Concat(await CollectIssuedDocuments(contents, restricted, cancellation))
            },
            cancellation);
        archive.Finish(EventHashChain.DigestOf(events[^1]), options.Centre);
    }

    /// <summary>
    /// Returns the officially sealed PDF documents to include in the archive. A document that cannot be rendered or is
    /// missing from the store is skipped.
    /// </summary>
    private async Task<List<ArchiveContentFile>> CollectIssuedDocuments(ArchiveContents contents, bool restricted, CancellationToken cancellation)
    {
        var files = new List<ArchiveContentFile>();
        if (contents.HasIssuedDocuments)
        {
            var plan = await issuer.Plan(contents.Events[0].Stream, cancellation);
            foreach (var document in plan.Archived(restricted))
            {
                if (await issuer.TryIssue(plan, document, DocumentFileFormat.Pdf, cancellation) is { } file
                    && await documents.Describe(file, cancellation) is not null)
                {
                    files.Add(new ArchiveContentFile(ArchivePaths.Issued(document.Id), file));
                }
            }
        }

        return files;
    }

    /// <summary>
    /// Adds the files to the archive. A deleted attachment is only listed as missing, but a missing bid or other sealed
    /// file throws <c>InvalidDataException</c>.
    /// </summary>
    private async Task AddFiles(ArchiveZipWriter archive, ArchiveContents contents, CancellationToken cancellation)
    {
        var missing = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var file in contents.Files)
        {
            await using var content = file.Bytes is { } bytes ? new MemoryStream(bytes) : await documents.Open(file.Document, cancellation);
            if (content is not null)
            {
                await archive.AddFileAsync(file.Path, content, cancellation);
            }
            else if (file.Path == ArchivePaths.Document(file.Document))
            {
                missing.Add(file.Path);
            }
            else
            {
                throw new InvalidDataException($"The document {file.Document} of {contents.Events[0].Stream} is not in the store.");
            }
        }

        archive.AddMissing(missing);
    }

    /// <summary>
    /// Returns the certificate revocation lists (CRLs) that apply to the certificates of the people who acted in the
    /// archived procedure.
    /// </summary>
    private async Task<List<(TakenList, byte[])>> CollectCrls(List<Certificate> people, DateTimeOffset end, CancellationToken cancellation)
    {
        var lists = new List<(TakenList, byte[])>();
        foreach (var taken in ArchivedRevocationList.Choose(await revocations.GetRegister(), people, options.Issuers, end))
        {
            lists.Add((taken, await StoredCrlReader.Read(documents, taken, cancellation)));
        }

        return lists;
    }

    /// <summary>
    /// Returns the RFC 3161 timestamps that cover these events, with consistency proofs to the archive's checkpoint.
    /// </summary>
    private async Task<List<ArchivedTimestamp>> CollectTimestamps(
        IReadOnlyList<RecordedEvent> events, ImmutableArray<EventInclusionProof> proofs, Checkpoint checkpoint, CancellationToken cancellation)
    {
        // Use only timestamps of the current public log. A restore from backup replaces the log with one of a different
        // origin name, to which older timestamps do not apply.
        var kept = (await timestamps.All()).Where(one => one.Size <= checkpoint.Size && one.Stamp.Read().Origin == checkpoint.Origin).ToArray();
        var found = new List<ArchivedTimestamp>();
        foreach (var (from, stamp) in ArchivedTimestamp.Choose(
            kept,
            [.. events.Zip(proofs, (e, proof) => (e.Version, e.RecordedAt, proof.Index))],
            one => (one.Size, one.At)))
        {
            if (await log.Consistency(stamp.Size, checkpoint.Size, cancellation) is { } proof)
            {
                found.Add(new ArchivedTimestamp(from, stamp.Stamp, proof.Path));
            }
        }

        return found;
    }

    private async Task<(SignedNote Note, ImmutableArray<EventInclusionProof> Proofs)> GetInclusionProofs(
        IReadOnlyList<RecordedEvent> events, CancellationToken cancellation)
    {
        var found = await log.ProofsOf([.. events.Select(EventHashChain.Leaf)], cancellation);
        var proofs = events.Zip(found, (e, proof) => proof is null
            ? throw new InvalidDataException($"Event {e.Version} of {e.Stream} is not in the log.")
            : new EventInclusionProof(e.Version, proof.Index, proof.Path)).ToImmutableArray();
        return (found[0]!.Note, proofs);
    }

    /// <summary>
    /// Returns the events that record a succession (such as a merger) of the given companies, up to the journal
    /// position of the archive's last event.
    /// </summary>
    private async Task<List<RecordedEvent>> FindSuccessionEvents(IEnumerable<PartyId> parties, long last, CancellationToken cancellation)
    {
        var changed = new HashSet<PartyId>();
        foreach (var party in parties)
        {
            changed.UnionWith((await Successors(party)).Where(company => company.Successors is not null).Select(company => company.Id));
        }

        var found = new List<RecordedEvent>();
        foreach (var company in changed.OrderBy(one => one.Value, StringComparer.Ordinal))
        {
            found.AddRange(await journal.Read(StreamId.Of("party", company.Value), cancellation: cancellation)
                .Where(one => one.Position < last && ArchivedCompanySuccession.IsSuccession(one)).ToListAsync(cancellation));
        }

        return found;
    }

    /// <summary>
    /// Returns the events in which the centre's reception staff confirmed that the given users' certificates belong to
    /// their organisations.
    /// </summary>
    private async Task<List<RecordedEvent>> FindBindingEvents(IEnumerable<Actor> actors, long last, CancellationToken cancellation)
    {
        var (found, type) = (new List<RecordedEvent>(), GrainJson.NameOf(typeof(CertificateBound)));
        foreach (var party in actors.Where(actor => actor.Bound is not null).GroupBy(actor => actor.Party))
        {
            var keys = party.SelectMany(actor => actor.Bound!.Value).ToHashSet();
            found.AddRange(await journal.Read(StreamId.Of("party", party.Key.Value), cancellation: cancellation)
                .Where(one => one.Position < last && one.Type == type
                    && EventCodec<PartyEvent>.Instance.Decode(one) is CertificateBound bound && keys.Contains(bound.Certificate))
                .ToListAsync(cancellation));
        }

        return found;
    }

    /// <summary>Returns a party and all its direct and indirect successors.</summary>
    private async Task<List<PartyView>> Successors(PartyId party)
    {
        var (found, open) = (new List<PartyView>(), new Queue<PartyId>([party]));
        while (open.TryDequeue(out var next))
        {
            if (found.All(one => one.Id != next) && await grains.GetGrain<IPartyGrain>(next.Value).View() is { } view)
            {
                found.Add(view);
                (view.Successors ?? []).ToList().ForEach(open.Enqueue);
            }
        }

        return found;
    }

    /// <summary>
    /// Returns the registered certificates that the given users acted with, and the records of any key replacements.
    /// </summary>
    private async Task<(List<Certificate> Certificates, List<Succession> Successions)> CollectCertificates(IEnumerable<Actor> actors)
    {
        var (found, successions) = (new List<Certificate>(), new List<Succession>());
        foreach (var party in actors.GroupBy(actor => actor.Party))
        {
            var companies = await Successors(party.Key);
            var used = party.SelectMany(actor => actor.Keys).ToHashSet();
            foreach (var key in companies.SelectMany(company => company.Certificates).Where(c => used.Contains(c.Id)))
            {
                found.AddRange(key.Pems.Select(Certificate.FromPem));
                if (key.Succession is { } succession)
                {
                    successions.Add(succession);
                    found.AddRange((succession.Offices ?? []).Select(Certificate.FromPem));
                }
            }
        }

        return (found, successions);
    }
}
