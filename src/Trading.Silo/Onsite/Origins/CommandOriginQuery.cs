using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Similarity;
using Trading.Grains.Clearings;
using Trading.Grains.Drafts;
using Trading.Grains.Draws;
using Trading.Grains.Journal;
using Trading.Grains.KeptPapers;
using Trading.Grains.Origins;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Parsing;
using Trading.Proofs.Primitives;
using Trading.Silo.Journal;
using Trading.Silo.Records;

namespace Trading.Silo.Onsite.Origins;

/// <summary>
/// Reports where a tender's commands came from, such as the sender's IP address. It reads the journal on demand and
/// keeps no read model.
/// </summary>
internal sealed class CommandOriginQuery(
    IJournal journal, SqlJournal store, IGrainFactory grains, IConsistentQuery<IDraftIndex> draftQuery, IConsistentQuery<IExpertDrawIndex> drawQuery,
    IBidCheckFileSource files) : ICommandOriginQuery
{
    /// <summary>The number of opened bids whose metadata is cached, since packages can be large.</summary>
    private const int MaxCachedBids = 4_096;

    private static readonly string[] SubmissionTypes = [GrainJson.NameOf(typeof(BidSubmitted)), GrainJson.NameOf(typeof(BidReplaced))];

    private static readonly FactKind[] MachineKinds = [FactKind.NetworkCard, FactKind.Processor, FactKind.MainBoard, FactKind.Disk, FactKind.SoftwareKey];

    private readonly ConcurrentDictionary<Digest, ImmutableArray<PackageFact>?> _packageFacts = [];

    public async Task<ImmutableArray<OriginRow>?> Of(TenderId tender, CancellationToken cancellation = default)
    {
        var events = await TenderArchiveCollector.Events(journal, tender, cancellation);
        var state = TenderArchiveCollector.Replay(tender, events);
        if (!OriginDisclosureRules.IsOpen(state))
        {
            return null;
        }

        var rows = (await StoredCommandOrigin.AllOf(journal, StreamOf(tender), events, cancellation))
            .Select(command => OriginDisclosureRules.OfTender(state, command))
            .OfType<OriginRow>()
            .ToList();
        await AddMachineDetails(state, rows, cancellation);
        foreach (var (stream, lot) in RelatedStreams(tender, await draftQuery.Read(cancellation), await drawQuery.Read(cancellation)))
        {
            var commands = await StoredCommandOrigin.AllOf(
                journal,
                stream,
                await journal.Read(stream, cancellation: cancellation).ToListAsync(cancellation),
                cancellation);
            rows.AddRange(commands.Select(command => OriginDisclosureRules.OfRelatedStream(state, command, lot)).OfType<OriginRow>());
        }

        var parties = new Dictionary<PartyId, PartyView?>();
        foreach (var party in rows.Select(row => row.Party).OfType<PartyId>().Distinct())
        {
            parties[party] = await grains.GetGrain<IPartyGrain>(party.Value).View();
        }

        return
        [
            .. rows.OrderBy(row => row.At).Select(row => row.Party is { } party && parties[party] is { } view
                ? row with { PartyName = view.Name, Person = view.Certificates.FirstOrDefault(one => one.Id == row.Certificate)?.Name } : row),
        ];
    }

    public async Task<ImmutableArray<BidOrigin>> OfBids(TenderId tender, LotId lot, CancellationToken cancellation = default)
    {
        var events = await TenderArchiveCollector.Events(journal, tender, cancellation);
        return
        [
            .. OriginDisclosureRules.OfBids(
                TenderArchiveCollector.Replay(tender, events),
                lot,
                await StoredCommandOrigin.AllOf(journal, StreamOf(tender), events, cancellation))
        ];
    }

    public async Task<ImmutableDictionary<string, ImmutableHashSet<PartyId>>> UsersOf(
        IReadOnlyCollection<string> addresses, DateTimeOffset from, DateTimeOffset until, CancellationToken cancellation = default)
    {
        var users = addresses.Distinct().ToImmutableDictionary(address => address, _ => ImmutableHashSet<PartyId>.Empty);
        if (users.IsEmpty)
        {
            return users;
        }

        await foreach (var recorded in store.OfType(GrainJson.NameOf(typeof(AccessEvent.LoggedIn)), from, until, cancellation))
        {
            if (EventCodec<AccessEvent>.Instance.Decode(recorded) is { Party: { } party } login && IPAddress.TryParse(login.Address, out var seen)
                && (seen.IsIPv4MappedToIPv6 ? seen.MapToIPv4() : seen).ToString() is var address && users.TryGetValue(address, out var known))
            {
                users = users.SetItem(address, known.Add(party));
            }
        }

        return users;
    }

    private static StreamId StreamOf(TenderId tender) => StreamId.Of(TenderGrain.Kind, tender.Value);

    private static IEnumerable<(StreamId Stream, LotId? Lot)> RelatedStreams(TenderId tender, IDraftIndex drafts, IExpertDrawIndex draws)
    {
        yield return (StreamId.Of(IKeptPapersGrain.Kind, tender.Value), null);
        foreach (var draft in Enum.GetValues<DraftKind>().Select(kind => drafts.Of(tender, kind)).OfType<DraftRow>())
        {
            yield return (StreamId.Of("draft", draft.Id.Value), null);
        }

        foreach (var draw in draws.OfTender(tender))
        {
            yield return (StreamId.Of(DrawGrain.Kind, draw.Id.Value), draw.Terms.OtherLots is null ? draw.Terms.Lot : null);
        }
    }

    /// <summary>
    /// Adds the hardware and file identifiers declared in each opened bid package to the row of that bidder's last
    /// submission.
    /// </summary>
    private async Task AddMachineDetails(Tender tender, List<OriginRow> rows, CancellationToken cancellation)
    {
        foreach (var (lot, verdict) in tender.LotsInOrder.SelectMany(lot => BidCheckInputs.OpenedBids(lot).Select(verdict => (lot.Id, verdict))))
        {
            var at = rows.FindLastIndex(row => row.Lot == lot && row.Party == verdict.Bidder && SubmissionTypes.Contains(row.Type));
            if (at >= 0 && verdict.Parts.FirstOrDefault(part => part.Part is "all" or BidEnvelopeParts.Price)?.ContentSm3 is { } content)
            {
                rows[at] = await ReadMachineDetails(content, cancellation) is not { } facts ? rows[at] with { IsUnread = true } : rows[at] with
                {
                    FileIds = [.. facts.Where(fact => fact.Kind == FactKind.FileId).Select(fact => fact.Value)],
                    MachineCodes = [.. facts.Where(fact => fact.Kind != FactKind.FileId).Select(fact => $"{KindName(fact.Kind)}: {fact.Value}")],
                };
            }
        }

        static string KindName(FactKind kind) => System.Text.Json.JsonNamingPolicy.SnakeCaseLower.ConvertName(kind.ToString());
    }

    /// <summary>
    /// Returns the machine details declared in a bid package; null if parsing exceeded its resource limits.
    /// </summary>
    private async Task<ImmutableArray<PackageFact>?> ReadMachineDetails(Digest content, CancellationToken cancellation)
    {
        if (_packageFacts.TryGetValue(content, out var known))
        {
            return known;
        }

        if (_packageFacts.Count >= MaxCachedBids)
        {
            _packageFacts.Clear();
        }

        await using var package = await files.OpenInPlace(content, cancellation) ?? await files.Open(content, cancellation);
        var parsed = await ParserQueue.Requests.Run(package, ReaderEdition.Second, AuthoringMetadataReader.Read, cancellation);
        return _packageFacts[content] = parsed.Failure is not null ? null
            : (parsed.Value ?? []).Where(fact => fact.Kind == FactKind.FileId || MachineKinds.Contains(fact.Kind)).ToImmutableArray();
    }
}
