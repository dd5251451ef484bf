using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Grains.Drafts;

/// <summary>
/// Checks a draft's times against the statutory time limits and suggests the earliest lawful times. It uses the same
/// rule pack and calendar as publication.
/// </summary>
internal sealed class DraftTimeLimitChecks(WorkingCalendar calendar)
{
    /// <summary>
    /// The number of working days between now and the suggested start of the document sale. They leave time to
    /// register, sign and publish the tender.
    /// </summary>
    private const int LeadDays = 3;

    private static readonly TimeSpan OfficeOpens = new(9, 0, 0);

    private static readonly TimeSpan Morning = new(9, 30, 0);

    private static readonly TimeSpan Evening = new(17, 0, 0);

    /// <summary>Checks a notice as if it were published now.</summary>
    public IEnumerable<DraftCheck> CheckNotice(RulePack pack, DraftTimes times, DateTimeOffset now)
    {
        var offered = times.SaleFrom is { } from && from > now ? from : now;
        // If the law sets no sale period, the documents are available for the notice period.
        var saleLimitId = pack.HasClock(RuleIds.DocumentSale) ? RuleIds.DocumentSale : RuleIds.NoticePeriod;
        var start = times.SaleFrom is null ? ProposedStart(now) : null;
        var (saleTo, earliest) = Propose(pack, saleLimitId, times, start ?? offered);
        var prepared = NoticeTermsValidator.PreparationStart(pack, offered, times.SaleTo ?? saleTo ?? offered);
        var sale = CheckTimeLimit(pack, saleLimitId, offered, times.SaleTo, "sale_to", ["sale_to", "sale_from"], Suggest("sale_to", saleTo));

        yield return sale with { Suggestions = [.. Suggest("sale_from", start), .. sale.Suggestions] };
        yield return CheckTimeLimit(pack, RuleIds.Preparation, prepared, times.Deadline, "deadline", ["deadline", "sale_from"], Suggest("deadline", earliest));
        yield return ObjectionDeadline(pack, times, offered, now);
        yield return LastDay(pack, RuleIds.Clarification, offered, times.Deadline);
        yield return OpeningTimeNote(pack);
        if (pack.HasClock(RuleIds.Publicity))
        {
            yield return PublicityNote(pack);
        }
    }

    /// <summary>
    /// Checks an amendment's times as if it were published now. Unless the amendment is minor, the statutory notice
    /// period (such as fifteen days) must remain before the bid deadline, or the deadline must be postponed.
    /// </summary>
    public IEnumerable<DraftCheck> CheckAmendment(RulePack pack, DraftTimes times, DateTimeOffset before, DateTimeOffset now, bool isMinor)
    {
        var clarification = pack.Due(RuleIds.Clarification, now, calendar);
        var earliest = clarification.NotBefore <= before ? before : EarliestWorkingTime(clarification, Morning, times.Deadline ?? before);
        yield return new DraftCheck(
            "minor", ["explanation"], CheckOutcome.Note,
            isMinor ? "目前的改动不影响投标文件编制，可以不顺延截止时间，顺延的也不必留足法定期限。只有改动的栏目生效，说明不改变其他任何条款。"
                : "改动了条款、金额、文件，或者在说明中作出澄清的，可能影响投标文件编制，须留足法定期限。只更正名称、文号、联系方式、开标地点，或者只顺延截止时间的，不受此限。",
            isMinor
                ? "The changes so far do not affect the preparation of bids, so no notice period applies. Only the changed fields apply; the explanation alters no term."
                : "Changed terms, amounts or files, or a clarification in the explanation, may affect bids, so the notice period applies. Names, references, contacts, the opening's place and a postponement alone need none.",
            clarification.Article);
        if (!isMinor)
        {
            yield return CheckTimeLimit(pack, RuleIds.Clarification, now, times.Deadline, "deadline", ["deadline"], Suggest("deadline", earliest));
        }

        yield return new DraftCheck(
            "deadline_advanced",
            ["deadline"],
            times.Deadline is not { } deadline ? CheckOutcome.Open : deadline < before ? CheckOutcome.Failed : CheckOutcome.Passed,
            "投标截止时间只能不变或顺延，不得提前。",
            "The deadline may be kept or postponed, but not brought forward.",
            pack.IsProcurement ? clarification.Article : "招标投标法实施条例 第二十一条",
            NotBefore: before);
        yield return ObjectionDeadline(pack, times, now, now);
        yield return OpeningTimeNote(pack);
    }

    /// <summary>
    /// Suggests starting the document sale a few working days from now. Time limits run from the later of sale start
    /// and publication, so dates calculated from today would be too early if the notice were published tomorrow.
    /// </summary>
    private DateTimeOffset? ProposedStart(DateTimeOffset now)
    {
        DateTimeOffset? start = now;
        for (var day = 0; day < LeadDays && start is { } before; day++)
        {
            start = calendar.FirstWorking(BeijingDay.EndOf(BeijingDay.Of(before)), OfficeOpens);
        }

        return start;
    }

    /// <summary>
    /// Returns the earliest lawful end of the document sale and the earliest lawful bid deadline, given the time at
    /// which the tender documents become available.
    /// </summary>
    private (DateTimeOffset? SaleTo, DateTimeOffset? Deadline) Propose(RulePack pack, string saleLimitId, DraftTimes times, DateTimeOffset offered)
    {
        var saleTo = EarliestWorkingTime(pack.Due(saleLimitId, offered, calendar), Evening, times.SaleTo);
        var prepared = NoticeTermsValidator.PreparationStart(pack, offered, times.SaleTo ?? saleTo ?? offered);
        var earliest = EarliestWorkingTime(pack.Due(RuleIds.Preparation, prepared, calendar), Morning, times.Deadline);
        return (saleTo, earliest is { } deadline && saleTo is { } end && end > deadline ? calendar.FirstWorking(end, Morning) : earliest);
    }

    private DraftCheck CheckTimeLimit(
        RulePack pack, string id, DateTimeOffset start, DateTimeOffset? end, string field, ImmutableArray<string> fields,
        ImmutableArray<DraftSuggestion> suggestions)
    {
        var check = end is { } at ? pack.Check(id, start, at, calendar) : pack.Due(id, start, calendar);
        var outcome = end is null && check.IsKept ? CheckOutcome.Open : check.IsKept ? CheckOutcome.Passed : CheckOutcome.Failed;
        var beyond = check.Outcome == ClockOutcome.BeyondCalendar;
        return new DraftCheck(
            id, fields, outcome,
            beyond ? $"{check.Clock.Zh}所需日期超出农历推算范围（至 {WorkingCalendar.LastYear} 年），无法计算。" : check.Clock.Zh,
            beyond ? $"{check.Clock.En} The period extends beyond the holiday calendar, which ends in {WorkingCalendar.LastYear}." : check.Clock.En,
            check.Article,
            check.NotBefore?.ToUniversalTime(),
            check.Before?.ToUniversalTime())
        {
            Suggestions = beyond ? [] : [.. suggestions.Where(one => one.Field == field && (end is null || DraftContentMapper.Write(end.Value) != one.Value))],
        };
    }

    /// <summary>
    /// Reports the deadline for objecting to the tender documents. Depending on the applicable law, it is counted
    /// either back from the bid deadline, or forward from the notice's publication and the end of the document sale.
    /// </summary>
    private DraftCheck ObjectionDeadline(RulePack pack, DraftTimes times, DateTimeOffset start, DateTimeOffset published)
    {
        var timeLimit = pack.Clock(RuleIds.DocumentObjection);
        var check = times.SaleTo is { } end && !timeLimit.IsMinimum ? TenderTimeLimitCalculator.ObjectionsEnd(pack, end, published, calendar) : null;
        return timeLimit.IsMinimum ? LastDay(pack, timeLimit.Id, start, times.Deadline) : new DraftCheck(
            timeLimit.Id, ["sale_to"], check is null ? CheckOutcome.Open : CheckOutcome.Note, timeLimit.Zh, timeLimit.En, check?.Article ?? timeLimit.Source,
            Until: check?.Before?.ToUniversalTime());
    }

    private DraftCheck LastDay(RulePack pack, string id, DateTimeOffset start, DateTimeOffset? end)
    {
        var timeLimit = pack.Clock(id);
        var last = end is { } at ? pack.Check(id, start, at, calendar).LatestStart : null;
        return new DraftCheck(
            id, ["deadline"], end is null ? CheckOutcome.Open : CheckOutcome.Note, timeLimit.Zh, timeLimit.En, timeLimit.Source,
            Until: last is { } day ? BeijingDay.EndOf(day).ToUniversalTime() : null);
    }

    /// <summary>
    /// Returns an always-passing check that tells the author that bids are opened at the bid deadline (招标投标法 第三十四条).
    /// The draft therefore has no opening time field.
    /// </summary>
    private static DraftCheck OpeningTimeNote(RulePack pack)
    {
        var limit = pack.Limit(RuleIds.OpeningDelay);
        return new DraftCheck(limit.Id, ["deadline"], CheckOutcome.Passed, limit.Zh, limit.En, limit.Source);
    }

    private static DraftCheck PublicityNote(RulePack pack)
    {
        var timeLimit = pack.Clock(RuleIds.Publicity);
        return new DraftCheck(timeLimit.Id, [], CheckOutcome.Note, timeLimit.Zh, timeLimit.En, timeLimit.Source);
    }

    private static ImmutableArray<DraftSuggestion> Suggest(string field, DateTimeOffset? at) =>
        at is { } time ? [new DraftSuggestion(field, DraftContentMapper.Write(time))] : [];

    /// <summary>
    /// Suggests the first working day that satisfies a time limit, at the entered or default time of day. Days off are
    /// skipped even where the law allows them, because staff must be present.
    /// </summary>
    private DateTimeOffset? EarliestWorkingTime(ClockCheck check, TimeSpan usual, DateTimeOffset? entered) =>
        !check.IsKept || check.NotBefore is not { } at ? null
        : calendar.FirstWorking(at, entered is { } time ? time.ToOffset(BeijingDay.Offset).TimeOfDay : usual);
}
