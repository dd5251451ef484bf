using System.Collections.Immutable;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Lists a tender's key dates for users' calendars. The dates come from the tender's public view, so they do not depend
/// on who has bid.
/// </summary>
public static class TenderDates
{
    /// <summary>
    /// Returns the tender's dates, earliest first, omitting lots that failed before their opening. The result is empty
    /// if all lots failed that way or the notice is not published yet.
    /// </summary>
    public static ImmutableArray<TenderDate> Of(TenderView tender)
    {
        LotView[] lots = [.. tender.Lots.Where(lot => lot is not { Failure: not null, Opening: null })];
        if (tender.Schedule is not { } schedule || lots.Length == 0)
        {
            return [];
        }

        (TenderDateKind Kind, DateTimeOffset? At)[] common =
        [
            (TenderDateKind.DocumentsEnd, schedule.SaleTo),
            (TenderDateKind.QuestionsEnd, tender.Enquiries.QuestionsUntil?.At),
            (TenderDateKind.Deadline, schedule.Deadline),
        ];
        IEnumerable<TenderDate> OfLots(TenderDateKind kind, Func<LotView, DateTimeOffset?> time) =>
            lots.GroupBy(time).Where(same => same.Key is not null && !PausedClock.IsStopped(same.Key))
                .Select(same => new TenderDate(kind, same.Key!.Value, [.. same.Select(lot => lot.Id)]));

        return
        [
            .. common.Where(one => one.At is not null).Select(one => new TenderDate(one.Kind, one.At!.Value, []))
                .Concat(OfLots(TenderDateKind.Opening, lot => lot.NewOpening ?? schedule.Opening))
                .Concat(OfLots(TenderDateKind.SecondOpening, lot => lot.SecondOpening))
                .Concat(OfLots(TenderDateKind.PublicityEnd, lot => lot.Result?.Until))
                .OrderBy(one => one.At),
        ];
    }
}

/// <summary>One date of a tender, for users' calendars.</summary>
/// <param name="Lots">The lots with this date; empty for a tender-wide date.</param>
public sealed record TenderDate(TenderDateKind Kind, DateTimeOffset At, ImmutableArray<LotId> Lots)
{
    public bool IsOpening => Kind is TenderDateKind.Opening or TenderDateKind.SecondOpening;
}

public enum TenderDateKind
{
    /// <summary>The deadline for obtaining the tender documents (招标文件获取截止).</summary>
    DocumentsEnd,

    /// <summary>The deadline for questions (提问截止).</summary>
    QuestionsEnd,

    /// <summary>The bid submission deadline (投标截止).</summary>
    Deadline,

    /// <summary>The bid opening (开标).</summary>
    Opening,

    /// <summary>The opening of the second (price) envelopes (第二信封开标).</summary>
    SecondOpening,

    /// <summary>The end of the result's public notice period (公示期满).</summary>
    PublicityEnd,
}
