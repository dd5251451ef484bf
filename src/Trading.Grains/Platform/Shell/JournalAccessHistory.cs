using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Trading.Grains.Journal;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Shell;

/// <summary>
/// The access log in the journal, with one stream per party and one for unknown callers. Views, signatures, journal
/// checks and session starts and ends are always recorded individually.
/// </summary>
public sealed class JournalAccessHistory(IJournal journal, Entropy entropy) : IAccessHistory
{
    /// <summary>
    /// The maximum number of access log entries that are recorded individually in one time window. Further entries in
    /// that window are only counted.
    /// </summary>
    public const int SingleLimit = 30;

    /// <summary>The number of cached per-stream writers at which idle ones are evicted.</summary>
    public const int LedgerLimit = 4096;

    /// <summary>
    /// The maximum number of entries scanned to find one user's access history. Scanning is needed because all users of
    /// a party share one stream.
    /// </summary>
    public const int LookBack = 4096;

    private const int PageSize = 256;

    /// <summary>The prefix of the stream names.</summary>
    public const string Kind = "access";

    /// <summary>
    /// The prefix of the streams that record a committee's views of bids. They are separate from the members' own
    /// streams, because they would reveal the committee's membership before the result (招标投标法 第三十七条).
    /// </summary>
    public const string Committee = "committee-";

    private static readonly EventCodec<AccessEvent> Codec = EventCodec<AccessEvent>.Instance;

    private readonly ConcurrentDictionary<StreamId, ThrottledEventWriter<AccessEvent, (string Type, string? Refusal)>> _writers = [];

    /// <summary>
    /// Returns the id of the access log stream for a party's users, or <c>access-unknown</c> if the party is null.
    /// </summary>
    public static StreamId StreamOf(PartyId? party) => StreamId.Of(Kind, party?.Value ?? "unknown");

    /// <summary>
    /// Returns the access log stream of one lot's evaluation committee. The name uses a digest of the tender and lot
    /// ids, because they may be long.
    /// </summary>
    public static StreamId CommitteeStreamOf(string tender, string lot) =>
        StreamId.Create(Committee + Digest.OfUtf8($"{tender}\n{lot}").ToString()[..32]);

    /// <summary>The stream of one certificate's <see cref="AccessEvent.SecondFactorUsed"/> events.</summary>
    public static StreamId SecondFactorStreamOf(Digest certificate) => StreamId.Of(Kind, $"factor-{certificate.ToString()[..32]}");

    public ValueTask Record(AccessEvent entry, CancellationToken cancellation = default)
    {
        entry = entry with { At = Floor(entry.At) };
        EvictIdleWriters(entry.At);
        return _writers.GetOrAdd(StreamOf(entry), stream => new(stream, CreateDefinition(entry.Party), journal, entropy))
            .Record(entry.At, entry, KeyOf(entry), IsExemptFromThrottling(entry), cancellation);
    }

    public async ValueTask<ImmutableArray<AccessEvent>> Newest(PartyId party, int count, CancellationToken cancellation = default)
    {
        count = Math.Clamp(count, 1, IAccessHistory.MaximumCount);
        var stream = StreamOf(party);
        var head = await journal.Head(stream, cancellation);
        var found = ImmutableArray.CreateBuilder<AccessEvent>();
        await foreach (var recorded in journal.Read(stream, Math.Max(1, head.Version - count + 1), cancellation))
        {
            found.Add(Codec.Decode(recorded));
        }

        found.Reverse();
        return found.Count > count ? [.. found.Take(count)] : found.ToImmutable();
    }

    public async ValueTask<ImmutableArray<AccessEvent>> NewestOf(
        PartyId party, Digest certificate, int count, CancellationToken cancellation = default)
    {
        count = Math.Clamp(count, 1, IAccessHistory.MaximumCount);
        var found = ImmutableArray.CreateBuilder<AccessEvent>();
        var seen = 0;
        await foreach (var entry in ReadBackwards(StreamOf(party), cancellation))
        {
            if (entry.Certificate == certificate)
            {
                found.Add(entry);
            }

            if (found.Count == count || ++seen == LookBack)
            {
                break;
            }
        }

        return found.ToImmutable();
    }

    public async ValueTask<ImmutableArray<AccessEvent>> Since(
        PartyId party, DateTimeOffset from, CancellationToken cancellation = default)
    {
        var found = ImmutableArray.CreateBuilder<AccessEvent>();
        await foreach (var entry in ReadBackwards(StreamOf(party), cancellation))
        {
            // Do not stop at an AccessCounted summary. It is appended late but carries the time of its last counted
            // entry, so it can be older than the events before it.
            if (entry.At < from && entry is not AccessEvent.AccessCounted)
            {
                break;
            }

            if (entry.At >= from)
            {
                found.Add(entry);
            }
        }

        found.Reverse();
        return found.ToImmutable();
    }

    public async ValueTask<ImmutableArray<Digest>> ReadersOf(string tender, string lot, CancellationToken cancellation = default)
    {
        var found = new HashSet<Digest>();
        await foreach (var entry in ReadBackwards(CommitteeStreamOf(tender, lot), cancellation))
        {
            if (entry is AccessEvent.ContentViewed { Certificate: { } certificate })
            {
                found.Add(certificate);
            }
        }

        return [.. found.OrderBy(one => one.ToString(), StringComparer.Ordinal)];
    }

    public async ValueTask Flush(CancellationToken cancellation = default) =>
        await Task.WhenAll(_writers.Values.Select(writer => writer.Flush(cancellation).AsTask()));

    /// <summary>Reads a stream backwards, one page at a time.</summary>
    private async IAsyncEnumerable<AccessEvent> ReadBackwards(StreamId stream, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var page = new List<AccessEvent>(PageSize);
        for (var end = (await journal.Head(stream, cancellation)).Version; end > 0; end -= PageSize)
        {
            page.Clear();
            await foreach (var recorded in journal.Read(stream, Math.Max(1, end - PageSize + 1), cancellation))
            {
                if (recorded.Version > end)
                {
                    break;
                }

                page.Add(Codec.Decode(recorded));
            }

            for (var i = page.Count - 1; i >= 0; i--)
            {
                yield return page[i];
            }
        }
    }

    /// <summary>
    /// Whether an access log entry is always recorded, regardless of the rate limit. This applies to content views,
    /// re-authentication signatures and journal checks. It also applies to session starts, session ends and used
    /// one-time codes, because the server reads those entries later.
    /// </summary>
    private static bool IsExemptFromThrottling(AccessEvent entry) => entry is AccessEvent.ContentViewed
        or AccessEvent.StepUpSigned or AccessEvent.JournalChecked
        or AccessEvent.LoggedIn { Session: not null } or AccessEvent.LoggedOut { Session: not null } or AccessEvent.SessionEnded
        or AccessEvent.SecondFactorUsed;

    private static StreamId StreamOf(AccessEvent entry) =>
        // A committee member's views of a lot's bids and bid checking reports go to the committee's stream.
        entry is AccessEvent.ContentViewed { Role: Role.Expert or Role.Tenderee, Tender: { } tender, Lot: { } lot }
            ? CommitteeStreamOf(tender, lot)
            : entry is AccessEvent.SecondFactorUsed { Certificate: { } certificate } ? SecondFactorStreamOf(certificate)
            : StreamOf(entry.Party);

    private static DateTimeOffset Floor(DateTimeOffset time)
    {
        var utc = time.ToUniversalTime();
        return utc.AddTicks(-(utc.Ticks % TimeSpan.TicksPerMillisecond));
    }

    private static (string Type, string? Refusal) KeyOf(AccessEvent entry) => (GrainJson.NameOf(entry.GetType()), entry switch
    {
        AccessEvent.LoginRefused e => e.Refusal,
        AccessEvent.AccessDenied e => e.Refusal,
        _ => null,
    });

    private static ThrottledStreamDefinition<AccessEvent, (string Type, string? Refusal)> CreateDefinition(PartyId? party) => new(
        SingleLimit, ("other", null), (from, until, counts) => new AccessEvent.AccessCounted(from,
        [
            .. counts.OrderBy(c => c.Key.Type, StringComparer.Ordinal)
                .ThenBy(c => c.Key.Refusal, StringComparer.Ordinal)
                .Select(c => new AccessCount(c.Key.Type, c.Key.Refusal, c.Value)),
        ]) { At = until, Party = party });

    private void EvictIdleWriters(DateTimeOffset now)
    {
        foreach (var (stream, writer) in _writers.Count < LedgerLimit ? [] : _writers.ToArray())
        {
            if (writer.IsIdle(now))
            {
                _writers.TryRemove(new(stream, writer));
            }
        }
    }
}
