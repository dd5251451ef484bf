using System.Collections.Frozen;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Trading.Grains.Cards;
using Trading.Grains.Evaluations;
using Trading.Grains.Feeds;
using Trading.Grains.Journal;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Traders;
using Trading.Silo.Journal;

namespace Trading.Silo.Projections;

/// <summary>
/// Decides when each journal event appears in the audit history. Public, access and role events appear immediately.
/// Refused bids appear at the bid opening and the evaluation committee's events at the award, because bidders and
/// members are confidential until then (招标投标法 第二十二条, 第三十七条). Visibility depends only on journal positions, so a rebuild
/// yields the same items in the same order.
/// </summary>
internal sealed class AuditVisibilityFilter(SqlJournal journal) : IEventVisibilityFilter
{
    private const string RefusalPrefix = "acts-";
    private const string TenderPrefix = TenderGrain.Kind + "-";

    /// <summary>
    /// This filter groups each lot's restricted events under a made-up stream name that contains this separator. No
    /// real stream name contains it.
    /// </summary>
    private const char LotSeparator = '#';

    private static readonly string AwardEventType = GrainJson.NameOf(typeof(LotAwarded));

    /// <summary>
    /// The JSON names of the evaluation committee's commands, plus the legacy name <c>enter_marks</c> from before score
    /// sheets were sealed.
    /// </summary>
    private static readonly FrozenSet<string> CommitteeCommands =
        GrainJson.MembersOf(typeof(CommitteeCommand)).Select(GrainJson.NameOf).Append("enter_marks").ToFrozenSet(StringComparer.Ordinal);

    /// <summary>
    /// The stream kinds whose refused commands never appear in the audit history. They would reveal private facts, such
    /// as followed tenders, contact addresses, or a committee member's attempt to write to the supervisory authority.
    /// </summary>
    private static readonly string[] HiddenStreamKinds = [ISubscriptionsGrain.Kind, IContactsGrain.Kind, ICardGrain.Kind, ITraderGrain.Kind];

    private readonly VisibleEventReader _masked = new(journal, journal);

    /// <summary>
    /// Reads the events of a stream that were initially kept out of the audit history. They are labelled
    /// <see cref="Visibility.AtOpening"/>, whatever their stored visibility. This is safe because callers first wait
    /// for the <c>Opened</c> marker, which signals that these events may be shown.
    /// </summary>
    public async IAsyncEnumerable<RecordedEvent> Read(
        StreamId stream, long fromVersion = 1, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        var (name, lot) = stream.Value.Split(LotSeparator) is [var before, var after] ? (before, after) : (stream.Value, null);
        if (lot is null && name.StartsWith(TenderPrefix, StringComparison.Ordinal))
        {
            await foreach (var @event in _masked.Read(stream, fromVersion, cancellation).ConfigureAwait(false))
            {
                yield return @event;
            }

            yield break;
        }

        await foreach (var @event in journal.Read(new StreamId(name), fromVersion, cancellation).ConfigureAwait(false))
        {
            if (lot is not null ? @event.Visibility == Visibility.Restricted && TextOf(@event, "lot") == lot
                : name.StartsWith(RefusalPrefix, StringComparison.Ordinal) ? WithholdingOf(@event) == WithheldUntil.Opening
                : name.StartsWith(JournalAccessHistory.Committee, StringComparison.Ordinal))
            {
                yield return Masked(@event) with { Visibility = Visibility.AtOpening };
            }
        }
    }

    public async IAsyncEnumerable<VisibleJournalItem> Reveal(RecordedEvent @event, BidOpeningCache openings)
    {
        if (await IsShown(@event, openings).ConfigureAwait(false))
        {
            yield return new VisibleJournalItem.Happened(Masked(@event));
        }

        await foreach (var opened in OpenedBy(@event, openings).ConfigureAwait(false))
        {
            yield return opened;
        }
    }

    /// <summary>
    /// A bid opening or an award makes earlier hidden events visible. Returns an <c>Opened</c> marker for each stream
    /// in which the given event has that effect.
    /// </summary>
    private static async IAsyncEnumerable<VisibleJournalItem.Opened> OpenedBy(RecordedEvent @event, BidOpeningCache openings)
    {
        if (@event.BeginsOpening && await openings.OpenedBy(@event).ConfigureAwait(false) is { } opened)
        {
            yield return opened;
            if (!opened.IsLater)
            {
                // Reveal the bidders' refused commands for all lots at the tender's first bid opening. This is safe
                // because refusal events do not name the bidder.
                yield return new VisibleJournalItem.Opened(JournalRefusedCommandLog.StreamOf(@event.Stream), @event.Position);
            }
        }

        if (@event.Type == AwardEventType && @event.Stream.Value.StartsWith(TenderPrefix, StringComparison.Ordinal)
            && TextOf(@event, "lot") is { } lot)
        {
            yield return new VisibleJournalItem.Opened(new StreamId($"{@event.Stream}{LotSeparator}{lot}"), @event.Position);
            yield return new VisibleJournalItem.Opened(
                JournalAccessHistory.CommitteeStreamOf(@event.Stream.Value[TenderPrefix.Length..], lot),
                @event.Position);
        }
    }

    private static async ValueTask<bool> IsShown(RecordedEvent @event, BidOpeningCache openings)
    {
        var name = @event.Stream.Value;
        return @event.Visibility switch
        {
            Visibility.Public => true,
            Visibility.AtOpening => @event.BeginsOpening || await openings.IsOpen(@event.Stream, @event).ConfigureAwait(false),
            _ when name.StartsWith(TenderPrefix, StringComparison.Ordinal) => false,
            _ when name.StartsWith(JournalAccessHistory.Committee, StringComparison.Ordinal) => false,
            _ when name.StartsWith(RefusalPrefix, StringComparison.Ordinal) => WithholdingOf(@event) switch
            {
                WithheldUntil.Nothing => true,
                WithheldUntil.Opening => await openings.IsOpen(new StreamId(name[RefusalPrefix.Length..]), @event).ConfigureAwait(false),
                _ => false,
            },
            _ when name.StartsWith($"{JournalAccessHistory.Kind}-", StringComparison.Ordinal) => true,
            _ => name.StartsWith("party-", StringComparison.Ordinal),
        };
    }

    /// <summary>Returns how long the record of a refused command stays hidden from the audit history.</summary>
    private static WithheldUntil WithholdingOf(RecordedEvent @event)
    {
        if (!@event.Stream.Value.StartsWith(RefusalPrefix + TenderPrefix, StringComparison.Ordinal))
        {
            return HiddenStreamKinds.Any(kind => @event.Stream.KeyOf(RefusalPrefix + kind) is not null) ? WithheldUntil.Ever : WithheldUntil.Nothing;
        }

        return EventCodec<RefusedCommandEvent>.Instance.Decode(@event) switch
        {
            // Never show an expert's refused command or a refused evaluation command, because it would identify a
            // committee member or a bidder who was asked to clarify. Both are secret until the result.
            RefusedCommandEvent.ActRefused { Role: Role.Expert } => WithheldUntil.Ever,
            RefusedCommandEvent.ActRefused e when CommitteeCommands.Contains(e.CommandType) => WithheldUntil.Ever,
            RefusedCommandEvent.ActRefused e => e.Role == Role.Bidder ? WithheldUntil.Opening : WithheldUntil.Nothing,
            RefusedCommandEvent.ActsRefused e when e.Counts.Any(count => count.Role == Role.Expert) => WithheldUntil.Ever,
            RefusedCommandEvent.ActsRefused e =>
                e.Counts.Any(count => count.Role is Role.Bidder or Role.Public)
                    ? WithheldUntil.Opening
                    : WithheldUntil.Nothing,
            _ => WithheldUntil.Ever,
        };
    }

    private static string? TextOf(RecordedEvent @event, string property)
    {
        using var body = JsonDocument.Parse(@event.Body);
        return body.RootElement.TryGetProperty(property, out var value) ? value.GetString() : null;
    }

    private static RecordedEvent Masked(RecordedEvent @event) => @event with { Private = null };

    private enum WithheldUntil
    {
        Nothing,
        Opening,
        Ever,
    }
}
