using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// Computes a tender's statutory time limits. The registration date determines which rule pack (set of legal limits)
/// applies, and the publication date determines the pack's revision. Neither changes afterwards. Each computed time
/// stores the pack and calendar versions, so that it can be reproduced after they are updated.
/// </summary>
internal static class TenderTimeLimitCalculator
{
    /// <summary>
    /// Returns the rule pack in force at the given time that has the same transaction kind and procurement method as
    /// the named pack, or null. A client that names an outdated pack therefore gets the current one.
    /// </summary>
    public static RulePack? FindRulePack(string name, DateTimeOffset at, int rules) =>
        RulePacks.Find(name) is { } named ? RulePacks.For(named.Kind, BeijingDay.Of(at), rules, named.Method) : null;

    /// <summary>Whether this release includes the tender's rule pack.</summary>
    public static bool IsKnown(Tender tender) => RulePacks.Find(tender.Registration?.RulePack) is not null;

    /// <summary>
    /// Returns the rule pack under which the tender was registered, in the revision that applied at publication.
    /// </summary>
    public static RulePack FindRulePack(Tender tender) =>
        LawParameterOverrides.ApplyTo(
            RulePacks.Of(
                tender.Registration!.RulePack,
                (tender.Notice?.Deadlines ?? []).Select(one => one.Pack),
                tender.Law.Rules),
            ParametersOf(tender));

    /// <summary>
    /// Returns null if the time limit is met. Otherwise returns a refusal, which for a violation states the article of
    /// law and the permitted time.
    /// </summary>
    public static Refusal? Refuse(ClockCheck check, Refusal refusal) => check.Outcome switch
    {
        ClockOutcome.Kept => null,
        ClockOutcome.BeyondCalendar => TimeLimitRefusal.Beyond(check),
        ClockOutcome.NotInForce => TenderRefusal.PackUnknown.With("clock", check.Clock.Id).With("pack", check.Pack),
        _ => (refusal with { Article = check.Article })
            .With("clock", check.Clock.Id)
            .With("pack", check.Pack)
            .With("calendar", check.Calendar)
            .With(check.NotBefore is null ? "before" : "not_before", (check.NotBefore ?? check.Before)?.ToUniversalTime().ToString("O")),
    };

    /// <summary>Computes the statutory deadlines from a notice's schedule.</summary>
    /// <param name="published">When the notice, or its change, is published.</param>
    public static ImmutableArray<ComputedDeadline> Deadlines(Tender tender, DateTimeOffset published, ScheduleRecord schedule)
    {
        var (pack, deadline, offered) = (FindRulePack(tender), schedule.Deadline, NoticeTermsValidator.DocumentsAvailableFrom(schedule, published));
        return
        [
            Of(pack.Check(RuleIds.Preparation, NoticeTermsValidator.PreparationStart(pack, offered, schedule.SaleTo), deadline, tender.Law.Calendar)),
            .. pack.HasClock(RuleIds.DocumentSale)
                ? [Of(pack.Check(RuleIds.DocumentSale, offered, deadline, tender.Law.Calendar))]
                : ImmutableArray<ComputedDeadline>.Empty,
            ObjectionsEnd(tender, schedule, published) is { Before: { } end } late
                ? new(late.Clock.Id, late.Article, late.Pack, late.Calendar, end.ToUniversalTime())
                : LastDay(pack.Check(RuleIds.DocumentObjection, offered, deadline, tender.Law.Calendar), deadline, tender),
            LastDay(pack.Check(RuleIds.Clarification, offered, deadline, tender.Law.Calendar), deadline, tender),
        ];
    }

    /// <summary>
    /// Recomputes the deadline for objections to the tender documents, because a holiday schedule issued since
    /// publication may have extended it. Returns the new deadline if it is later; otherwise null.
    /// </summary>
    public static ImmutableArray<ComputedDeadline>? ExtendedDeadlines(Tender tender) =>
        tender.Notice is { } notice && IsKnown(tender) && ObjectionsEnd(tender, notice.Schedule, notice.PublishedAt) is { Before: { } now } end
        && notice.Deadlines.LastOrDefault(one => one.Clock == end.Clock.Id) is { } announced && announced.At < now
            ? [announced with { At = now.ToUniversalTime(), Article = end.Article, Calendar = end.Calendar }]
            : null;

    /// <summary>Checks the candidates' notice period against its earliest permitted end.</summary>
    public static ClockCheck CheckPublicityPeriod(Tender tender, DateTimeOffset from, DateTimeOffset until) =>
        FindRulePack(tender).Check(RuleIds.Publicity, from, until, tender.Law.Calendar);

    /// <summary>Returns the end of a time limit, for users' tasks; null if it cannot be computed.</summary>
    /// <param name="lot">The lot whose suspensions extend the time limit; null to ignore suspensions.</param>
    public static LegalTime? Due(Tender tender, string clock, DateTimeOffset start, LotId? lot = null) =>
        FindRulePack(tender) is var pack && pack.HasClock(clock) ? LegalTime.Of(ClockCheck.Due(
            pack.Clock(clock), start, tender.Law.Calendar, pack.Version, null,
            lot is { } one ? SuspensionRules.Pauses(tender, one, TenderPhase.Award) : []))
            : null;

    /// <summary>
    /// Returns the longest duration that the law allows for a suspension ordered at this time; null if the law sets no
    /// limit, as for works.
    /// </summary>
    public static ClockCheck? MaximumSuspension(Tender tender, DateTimeOffset ordered) =>
        tender.Registration is not null && ComplaintRulePack.For(FindRulePack(tender).Kind) is var pack && pack.HasTimeLimit(ComplaintTimeLimitIds.Stop)
            ? pack.Due(ComplaintTimeLimitIds.Stop, ordered, tender.Law.Calendar) : null;

    /// <summary>
    /// Returns the time at which a suspension expires automatically: the end of the last day set by the suspension
    /// notice or by law, moved to the next working day if needed. Returns null if only the authority can lift the
    /// suspension.
    /// </summary>
    public static DateTimeOffset? SuspensionExpiry(Tender tender, DateOnly? until, ClockCheck? longest)
    {
        if (until is not { } day)
        {
            return longest?.Tolerated;
        }

        while (tender.Law.Calendar.KindOf(day, Outlook.Latest) is not (DayKind.Working or DayKind.BeyondCalendar))
        {
            day = day.AddDays(1);
        }

        return BeijingDay.EndOf(day);
    }

    /// <summary>
    /// Checks whether a bidder's question meets the deadline. If public holidays are not announced yet, the question is
    /// late only if it would be late however they fall. Returns null if questions have no deadline (政府采购法 第五十一条).
    /// </summary>
    /// <remarks>
    /// In procedures without prices, such as prequalification, questions have the same deadline as objections to the
    /// documents. The usual deadline, ten days before submissions close, could leave no time to ask.
    /// </remarks>
    public static ClockCheck? QuestionTimeLimit(Tender tender, DateTimeOffset at) =>
        !EnquiryRulePackOf(tender).HasTimeLimit(EnquiryTimeLimitIds.Question) ? null
            : ProcurementMethodDefinition.Of(tender).IsUnpriced ? DocumentObjectionTimeLimit(tender, at)
            : LongestAcrossCalendars(
                tender,
                calendar => EnquiryRulePackOf(tender).Check(
                    EnquiryTimeLimitIds.Question, at, tender.Notice!.Schedule.Deadline, calendar, Outlook.Earliest));

    /// <summary>
    /// Returns the deadline for answering a question; null if the law sets none or it cannot be computed.
    /// </summary>
    public static LegalTime? QuestionDue(Tender tender, DateTimeOffset asked) =>
        EnquiryRulePackOf(tender).DueIfDefined(EnquiryTimeLimitIds.QuestionAnswer, asked, tender.Law.Calendar) is { } due ? LegalTime.Of(due) : null;

    /// <summary>
    /// Checks whether an objection to the tender documents, raised at the given time, meets the deadline.
    /// </summary>
    public static ClockCheck DocumentObjectionTimeLimit(Tender tender, DateTimeOffset at) =>
        ObjectionsEnd(tender, tender.Notice!.Schedule, tender.Notice.PublishedAt)?.UsedAt(at)
        ?? FindRulePack(tender).Check(RuleIds.DocumentObjection, at, tender.Notice.Schedule.Deadline, tender.Law.Calendar);

    /// <summary>
    /// Returns the deadline for objections to the tender documents, where the rules count it forward from the notice or
    /// the sale of the documents. Returns null where they count it back from the bid deadline.
    /// </summary>
    public static ClockCheck? ObjectionsEnd(Tender tender, ScheduleRecord schedule, DateTimeOffset published) =>
        FindRulePack(tender).Clock(RuleIds.DocumentObjection).IsMinimum ? null
            : LongestAcrossCalendars(tender, calendar => ObjectionsEnd(FindRulePack(tender), schedule.SaleTo, published, calendar));

    /// <summary>
    /// Computes the deadline for objections to the tender documents under the given rule pack. The displayed deadline
    /// is counted from the end of the notice period. Objections may be accepted for longer, because a supplier that
    /// obtains the documents on the last day of sale has seven days from then (政府采购法实施条例 第五十三条).
    /// </summary>
    public static ClockCheck ObjectionsEnd(RulePack pack, DateTimeOffset saleTo, DateTimeOffset published, WorkingCalendar calendar)
    {
        var offered = pack.Due(RuleIds.DocumentObjection, saleTo, calendar);
        if (!pack.HasClock(RuleIds.NoticePeriod))
        {
            return offered;
        }

        var notice = ClockCheck.Due(pack.Clock(RuleIds.NoticePeriod), published, calendar, pack.Version, Outlook.Earliest);
        if (notice.LastDay is not { } last)
        {
            return notice;
        }

        var end = pack.Due(RuleIds.DocumentObjection, BeijingDay.StartOf(last), calendar);
        return end with
        {
            Calendar = end.IsKept ? calendar.VersionOf(BeijingDay.Of(published), end.LastDay!.Value) : end.Calendar,
            IsProvisional = end.IsProvisional || notice.IsProvisional,
            Tolerated = offered.Tolerated > end.Tolerated ? offered.Tolerated : end.Tolerated,
        };
    }

    /// <summary>
    /// Returns the statutory deadline for objections to the tender documents, which pages display and by which
    /// complaints are judged. An older revision of the rule pack may have given the tender a later date at publication.
    /// Objections are then still accepted until that later date.
    /// </summary>
    public static LegalTime? DisplayedObjectionDeadline(Tender tender)
    {
        var notice = tender.Notice!;
        var own = LastDay(tender, DocumentObjectionTimeLimit(tender, notice.Schedule.Issued));
        return own is null
            || FindRulePack(tender).HasClock(RuleIds.NoticePeriod)
            || RulePacks.Find(FindRulePack(tender).Name) is not { } last
            || !last.HasClock(RuleIds.NoticePeriod)
            || LegalTime.Of(ObjectionsEnd(last, notice.Schedule.SaleTo, notice.PublishedAt, tender.Law.Calendar)) is not { } lawful || lawful.At >= own.At
                ? own : lawful with { TakenUntil = own.TakenUntil ?? own.At };
    }

    private static ClockCheck LongestAcrossCalendars(Tender tender, Func<WorkingCalendar, ClockCheck> count) => tender.Law.Longest(tender.NotedLaws, count);

    /// <summary>
    /// Returns the time until which the system actually accepts objections to a result. For the statutory deadline that
    /// is shown to users, use <see cref="TenderDeadlines.ResultObjectionsEnd"/> instead.
    /// </summary>
    /// <param name="until">The end of the notice period.</param>
    /// <returns>Null if the deadline cannot be computed; objections are then accepted.</returns>
    public static LegalTime? ResultObjectionsEnd(Tender tender, DateTimeOffset until) =>
        !EnquiryRulePackOf(tender).HasTimeLimit(EnquiryTimeLimitIds.LateObjection)
            ? new LegalTime(until, FindRulePack(tender).Clock(RuleIds.Publicity).Source)
            : LegalTime.Of(LongestAcrossCalendars(tender, calendar => EnquiryRulePackOf(tender).Due(EnquiryTimeLimitIds.LateObjection, until, calendar)));

    /// <summary>
    /// Returns the deadline for objecting to a lot's failure; null if the law provides no such objection, as for works,
    /// or it cannot be computed.
    /// </summary>
    public static LegalTime? FailureObjectionsEnd(Tender tender, DateTimeOffset failed) =>
        !EnquiryRulePackOf(tender).HasTimeLimit(EnquiryTimeLimitIds.FailureObjection) ? null
            : LegalTime.Of(LongestAcrossCalendars(tender, calendar => EnquiryRulePackOf(tender).Due(EnquiryTimeLimitIds.FailureObjection, failed, calendar)));

    /// <summary>
    /// Whether suppliers may object to any step of the procedure, including a lot's failure (政府采购法 第五十二条).
    /// </summary>
    public static bool AllowsProcessObjections(Tender tender) => EnquiryRulePackOf(tender).HasTimeLimit(EnquiryTimeLimitIds.FailureObjection);

    /// <summary>
    /// Returns the time limit for signing the contract. If an objection blocks signing (政府采购法实施条例 第五十四条),
    /// the days until its answer are not counted. Returns null before the award and while an objection or a suspension
    /// blocks signing.
    /// </summary>
    public static ClockCheck? ContractTimeLimit(Tender tender, Lot lot)
    {
        if (lot.Award.Awarded is not { } awarded
            || EnquiryRules.FindObjectionBlockingContract(tender, lot.Id) is not null
            || SuspensionRules.FindActive(tender, lot.Id, TenderPhase.Contract) is not null)
        {
            return null;
        }

        var pack = FindRulePack(tender);
        ClockPause[] pauses = pack.PausesForObjections ? [] :
        [
            .. from one in tender.Enquiries.Objections.Values
               where one is { Lodged: { } lodged, IsOpen: false } && (lodged.Lot is null || lodged.Lot == lot.Id)
               let settled = one.WithdrawnAt ?? tender.Enquiries.Answers.First(answer => answer.Event.Number == one.AnsweredIn).Event.At
               select new ClockPause(BeijingDay.Of(one.Lodged!.At), BeijingDay.Of(settled)),
        ];
        return ClockCheck.Due(
            pack.Clock(RuleIds.Contract), awarded.At, tender.Law.Calendar, pack.Version, null,
            [.. pauses, .. SuspensionRules.Pauses(tender, lot.Id, TenderPhase.Contract)]);
    }

    /// <summary>
    /// Returns how long the award notice must wait after the written report to the authority; null if no waiting period
    /// applies.
    /// </summary>
    public static ClockCheck? ReportWaitingPeriod(Tender tender, DateTimeOffset reported) =>
        EnquiryRulePackOf(tender).DueIfDefined(EnquiryTimeLimitIds.ReportSilence, reported, tender.Law.Calendar);

    /// <summary>Returns the time limit for refunding a failed lot's bonds.</summary>
    public static ClockCheck? FailedLotRefundTimeLimit(Tender tender, DateTimeOffset failed) =>
        EnquiryRulePackOf(tender).DueIfDefined(EnquiryTimeLimitIds.FailedRefund, failed, tender.Law.Calendar);

    /// <summary>
    /// Returns the time limit, counted from the award, for refunding unsuccessful bidders' bonds; null if their refund
    /// period starts only when the contract is signed.
    /// </summary>
    public static ClockCheck? EarlyRefundTimeLimit(Tender tender, DateTimeOffset awarded) =>
        EnquiryRulePackOf(tender).DueIfDefined(EnquiryTimeLimitIds.EarlyRefund, awarded, tender.Law.Calendar);

    /// <summary>Returns the deadline for answering a written objection; null if it cannot be computed.</summary>
    public static LegalTime? AnswerDue(Tender tender, LotId? lot, DateTimeOffset raised) =>
        LegalTime.Of(EnquiryRulePackOf(tender).Due(ObjectionTimeLimitId(lot), raised, tender.Law.Calendar));

    /// <summary>
    /// Returns the legal article under which an objection pauses the procedure. Pass a lot for an objection to its
    /// result, or null for an objection to the tender documents.
    /// </summary>
    public static string ObjectionArticle(Tender tender, LotId? lot) => EnquiryRulePackOf(tender).GetTimeLimit(ObjectionTimeLimitId(lot)).Source;

    /// <summary>
    /// Returns the cut-off time of a time limit, with its article of law. Some actions must happen a minimum period
    /// before the bid deadline. Their cut-off is the end of the last day that is still early enough.
    /// </summary>
    public static LegalTime? LastDay(Tender tender, ClockCheck check) =>
        check.Before is not null ? LegalTime.Of(check)
        : BeijingDay.Of(tender.Notice!.Schedule.Deadline) is var end && check.Clock.LatestStart(end, tender.Law.Calendar) is { } day
            ? new LegalTime(BeijingDay.EndOf(day).ToUniversalTime(), ArticleOf(tender, check.Clock, end, day))
            {
                TakenUntil = check.Clock.LatestStart(end, tender.Law.Calendar, Outlook.Earliest) is { } open
                    && open > day
                    ? BeijingDay.EndOf(open).ToUniversalTime()
                    : null,
            }
            : null;

    private static string ObjectionTimeLimitId(LotId? lot) => lot is null ? EnquiryTimeLimitIds.DocumentObjection : EnquiryTimeLimitIds.ResultObjection;

    private static EnquiryRulePack EnquiryRulePackOf(Tender tender) =>
        LawParameterOverrides.ApplyTo(EnquiryRulePack.For(FindRulePack(tender).Kind), ParametersOf(tender));

    private static string? ParametersOf(Tender tender) => tender.Notice is { } notice ? notice.LawParameters : tender.Law.Parameters;

    private static ComputedDeadline Of(ClockCheck check) =>
        new(check.Clock.Id, check.Article, check.Pack, check.Calendar, (check.NotBefore ?? check.Before)!.Value.ToUniversalTime());

    /// <summary>
    /// Some actions must be taken at least a set period before the bid deadline. Returns the end of the last day
    /// allowed for such an action.
    /// </summary>
    private static ComputedDeadline LastDay(ClockCheck check, DateTimeOffset deadline, Tender tender) => new(
        check.Clock.Id, ArticleOf(tender, check.Clock, BeijingDay.Of(deadline), check.LatestStart!.Value), check.Pack, check.Calendar,
        BeijingDay.EndOf(check.LatestStart.Value).ToUniversalTime());

    /// <summary>
    /// Returns the legal citation for a time limit. The citation is marked as provisional if public holidays that are
    /// not announced yet could move the last permitted day.
    /// </summary>
    private static string ArticleOf(Tender tender, Clock clock, DateOnly end, DateOnly day) =>
        ClockCheck.ArticleOf(clock, clock.LatestStart(end, tender.Law.Calendar, Outlook.Earliest) != day);
}
