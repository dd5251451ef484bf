using System.Security.Cryptography;
using Trading.Documents;
using Trading.Grains.Documents;
using Trading.Grains.Dossiers;
using Trading.Grains.Journal;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Silo.Complaints;
using Trading.Silo.Records;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Onsite.Dossiers;

/// <summary>Builds dossier volumes one at a time, opens them and computes their retention periods.</summary>
internal sealed class DossierService(
    IConsistentQuery<DossierProjection> index, EventuallyConsistentQuery<DossierProjection> lists,
    LotDocumentCollector collector, OfdConverter converter, IDocumentStore documents, IJournal journal,
    IGrainFactory grains, ICommandSequencer sequencer, ArchiveOptions centre,
    IConsistentQuery<ComplaintProjection> complaintQuery, InstalledCentres centres, DocumentRenderer renderer, TimeProvider time)
    : IDossierService, IRetentionPeriodQuery, IDisposable
{
    private readonly SemaphoreSlim _buildLock = new(1, 1);

    public IEnumerable<Dossier> Pending => lists.PossiblyStale.Pending.Select(one => one.Dossier);

    public LazyPagedList<AuthorityCase> CasesVisibleTo(IEnumerable<Actor> actors) => lists.PossiblyStale.CasesVisibleTo(actors);

    public IEnumerable<AuthorityCase> CasesOf(PartyId reader) => lists.PossiblyStale.CasesOf(reader);

    public Paged<(Dossier Dossier, int Lot)> Find(IReadOnlyCollection<Actor> actors, string search, int page, int size) =>
        lists.PossiblyStale.Find(centres.All.Select(one => one.Id).Where(id => actors.Any(actor => actor.Serves(id))), search, page, size);

    public async Task<DossierTasks> Tasks(TenderId tender, LotDossier lot, CancellationToken cancellation = default)
    {
        var (collected, unfiled) = await Gather(tender, lot, cancellation);

        // Keep the problems recorded when a dossier volume was last built, because only a build can detect them. They
        // are lost files, failed conversions to the OFD format and tables too large to print.
        foreach (var gap in (lot.Stock?.Missing ?? []).Intersect([DossierGaps.Lost, DossierGaps.Ofd, DossierGaps.Unprinted]))
        {
            collected.AddGapIfMissing(gap);
        }

        return new DossierTasks(collected.Missing, unfiled.Count);
    }

    public async Task<MakeVolume> Compile(TenderId tender, LotId lot, CancellationToken cancellation)
    {
        await _buildLock.WaitAsync(cancellation);
        try
        {
            var dossier = await GrainOf(tender).Whole();
            var now = DateTimeOffset.FromUnixTimeMilliseconds(time.GetUtcNow().ToUnixTimeMilliseconds());
            return dossier.Of(lot) is { Volumes.Length: < DossierRecord.MostParts } ended
                ? await BuildVolume(tender, ended, now, cancellation)
                : new MakeVolume(lot, 0, new DossierStock(now, []));
        }
        finally
        {
            _buildLock.Release();
        }
    }

    public async Task<IDossierVolumeReader> Open(DossierVolume volume, CancellationToken cancellation = default) =>
        await StoredVolume.Open(documents, volume, centre.Issuers, cancellation);

    public SignedText Receipt(AuthorityCase of, CaseLook copy)
    {
        var terms = of.Opened!.Terms;
        return new DossierCopyRecord(
            of.Id.Value, copy.Number, terms.Authority, terms.Paper!, terms.Tender.Value, copy.Lot.Value, copy.Volume,
            copy.Sm3, copy.At).SignWith(centre.Centre);
    }

    public async ValueTask<RetentionPeriod> Of(TenderId tender, CancellationToken cancellation = default)
    {
        var (dossiers, complaints) = (await index.Read(cancellation), await complaintQuery.Read(cancellation));
        var now = time.GetUtcNow();
        return new RetentionPeriod(
            (await GrainOf(tender).Whole()).KeptThrough(),
            !complaints.OpenOf(tender).IsEmpty || dossiers.CasesOf(tender).Any(one => one.IsOpenAt(now)));
    }

    /// <summary>Creates a dossier for each of the tender's lots that has ended and has no dossier yet.</summary>
    public async Task Begin(TenderId tender, CancellationToken cancellation)
    {
        var events = (await TenderArchiveCollector.Events(journal, tender, cancellation)).ConvertAll(EventCodec<Grains.Tenders.TenderEvent>.Instance.Decode);
        var dossier = await GrainOf(tender).Whole();
        foreach (var begin in events.Count == 0 ? [] : BeginDossier.Of(events).Where(one => dossier.Of(one.Lot) is null))
        {
            await Send(tender, NewId(), Actor.Platform, begin);
        }
    }

    public async Task<CommandOutcome> Send(TenderId tender, CommandId id, Actor actor, DossierCommand command)
    {
        using var ticket = sequencer.IssueTicket(StreamOf(tender).Value);
        return await GrainOf(tender).Send(ticket, id, actor, command);
    }

    public IDossierGrain GrainOf(TenderId tender) => grains.GetGrain<IDossierGrain>(tender.Value);

    /// <summary>
    /// Creates a random command id. That suffices for system commands, because the rules reject duplicates.
    /// </summary>
    public static CommandId NewId() => new(RandomNumberGenerator.GetHexString(32, lowercase: true));

    public void Dispose() => _buildLock.Dispose();

    private static StreamId StreamOf(TenderId tender) => StreamId.Of(IDossierGrain.Kind, tender.Value);

    private async Task<MakeVolume> BuildVolume(TenderId tender, LotDossier lot, DateTimeOffset now, CancellationToken cancellation)
    {
        var (collected, unfiled) = await Gather(tender, lot, cancellation);
        var key = new Digest(RandomNumberGenerator.GetBytes(Digest.Size));
        var content = await new DossierVolumeBuilder(documents, renderer, converter, centre, centres, collected, key).Build(lot, unfiled, now, cancellation);
        return new MakeVolume(lot.Lot, lot.Volumes.Length + 1, new DossierStock(now, collected.Missing), content, key);
    }

    /// <summary>
    /// Collects all documents for a lot's dossier, and separately lists those that are not yet filed in a dossier
    /// volume.
    /// </summary>
    private async Task<(DossierDocumentCollector Pile, List<DossierDocument> Unfiled)> Gather(TenderId tender, LotDossier lot, CancellationToken cancellation)
    {
        var filed = new HashSet<(DossierFolder?, string, Digest)>();
        foreach (var volume in lot.Volumes)
        {
            filed.UnionWith((await Open(volume, cancellation)).Manifest.Files
                .Select(file => (DossierFolders.Of(file.Path), DossierPaths.TitleIn(file.Path), file.Sm3)));
        }

        var collected = await collector.Gather(tender, lot.Lot, cancellation);
        return (collected, [.. collected.Papers.Where(document => !filed.Contains((document.Folder, document.Title, document.Sm3)))]);
    }
}
