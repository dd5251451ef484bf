using System.Collections.Immutable;
using Trading.Grains.Feeds;
using Trading.Grains.Journal;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Silo.Feeds;

/// <summary>
/// Finds what is new in one tender for a user's feed: the events since the feed was last read, and any tasks and
/// letters that changed.
/// </summary>
internal sealed class TenderFeedScanner(IJournal journal, IGrainFactory grains)
{
    public static string NameOf(FeedUser reader, string tender) => $"{ReaderFeedTable.NameOf(reader)}\ntender\n{tender}";

    public static string RolesOf(FeedUser reader) =>
        string.Join(' ', reader.Roles.Select(actor => $"{actor.Role}/{actor.Centre}").Order(StringComparer.Ordinal));

    public async Task<TenderFeedScanResult> Scan(
        FeedUser reader,
        string id,
        FeedIndex index,
        FeedStore store,
        DateTimeOffset now,
        CancellationToken cancellation)
    {
        var (tender, party, roles) = (index.Tender(id)!, index.Of(reader.Party), RolesOf(reader));
        var version = tender.Last.Latest(party.Parts.GetValueOrDefault(id)).Version;
        CurrentReads.Require();
        var status = await grains.GetGrain<ITenderGrain>(id).StandingOf(reader.Roles).WaitAsync(cancellation);
        var isFollowed = party.Subscriptions.Follows(new TenderId(id));
        if (!isFollowed && !status.TakesPart)
        {
            // Hide bidder tasks from a reader who neither follows nor takes part in the tender. Anybody may bid on an
            // open lot, so the task would otherwise appear in every bidder's feed.
            status = status with { Tasks = status.Tasks.RemoveAll(task => task.Role == Role.Bidder) };
        }

        var before = await store.Database.ReadAsync(
            connection => store.Find<TenderFeedCheckpoint>(connection, NameOf(reader, id)), cancellation)
            ?? new TenderFeedCheckpoint(roles);
        // If the reader's roles have changed, read all events again, because the new roles may be allowed to see more.
        // Duplicate items are dropped.
        var checkpoint = before.Roles == roles ? before : new TenderFeedCheckpoint(roles) { Tasks = before.Tasks };
        var (builder, items) = (new PrivateFeedItemBuilder(reader, new TenderId(id), tender.Name, status), new List<AddressedFeedItem>());
        if ((isFollowed || status.TakesPart) && version > checkpoint.Version)
        {
            await foreach (var recorded in journal.Read(
                StreamId.Of(TenderGrain.Kind, id), checkpoint.Version + 1, cancellation)
                .TakeWhile(one => one.Version <= version))
            {
                if ((PublicFeedItemBuilder.Of(recorded, tender.Name) is { } publicItem
                    ? new AddressedFeedItem(publicItem, null, MayBePushed: false)
                    : builder.Of(recorded)) is { } item
                    && reader.MayRead(item))
                {
                    items.Add(item);
                }
            }

            checkpoint = checkpoint with { Version = version };
        }

        foreach (var (lot, last) in tender.Ledgers.Where(one => reader.HasRole(Role.Bidder) && one.Value > checkpoint.Ledgers.GetValueOrDefault(one.Key)))
        {
            var events = await journal.Read(
                StreamId.Of(ILedgerGrain.Kind, ILedgerGrain.KeyOf(new TenderId(id), new LotId(lot))),
                cancellation: cancellation)
                .ToListAsync(cancellation);
            items.AddRange(builder.Deposits(new LotId(lot), events, checkpoint.Ledgers.GetValueOrDefault(lot)));
            // Record the last ledger version actually read, which may be ahead of the index. A bank statement's events
            // commit together, but the index may have processed only some of them.
            checkpoint = checkpoint with { Ledgers = checkpoint.Ledgers.SetItem(lot, Math.Max(last, events[^1].Version)) };
        }

        var letters = builder.Letters().Where(letter => !checkpoint.Letters.Contains(letter.Item.Id)).ToList();
        var tasks = builder.Tasks(checkpoint.Tasks, now);
        items.AddRange([.. letters, .. tasks.Items]);
        var hasChanged = items.Count > 0 || !ReferenceEquals(checkpoint, before);
        return new TenderFeedScanResult(
            id,
            checkpoint with
            {
                Letters = [.. checkpoint.Letters, .. letters.Select(letter => letter.Item.Id)],
                Tasks = tasks.Told
            },
            items,
            hasChanged);
    }
}

/// <summary>How far one reader's feed has processed one tender.</summary>
/// <param name="Roles">The roles that the reader had when the tender was scanned.</param>
internal sealed record TenderFeedCheckpoint(string Roles)
{
    /// <summary>The version of the last tender event read.</summary>
    public long Version { get; init; }

    /// <summary>For each lot, the version up to which its deposit ledger has been scanned.</summary>
    public ImmutableDictionary<string, long> Ledgers { get; init; } = ImmutableDictionary<string, long>.Empty;

    /// <summary>The ids of the letters already in the feed.</summary>
    public ImmutableArray<string> Letters { get; init; } = [];

    public ImmutableArray<NotifiedTask> Tasks { get; init; } = [];

    /// <summary>The tasks that are open.</summary>
    public IEnumerable<FeedItem> OpenTasks() => Tasks.Select(task => task.Open?.Item).OfType<FeedItem>();
}

internal sealed record TenderFeedScanResult(string Tender, TenderFeedCheckpoint Mark, List<AddressedFeedItem> Items, bool HasChanged);
