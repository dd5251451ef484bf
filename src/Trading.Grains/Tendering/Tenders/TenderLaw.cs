using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// The clocks of law as a tender meets them. The pack is that of the day of registration, in the revision of its publication, and judges the
/// tender to its end; every computed time keeps the pack's and the calendar's version, so that it can be recomputed when both have moved on.
/// </summary>
internal static class TenderLaw
{
    /// <summary>
    /// The pack of the day for what a name stands for: a program that names last year's has this year's. Null where there is none.
    /// </summary>
    public static RulePack? Pack(string name, DateTimeOffset at, int rules) =>
        RulePacks.Find(name) is { } named ? RulePacks.For(named.Kind, BeijingDay.Of(at), rules, named.Method) : null;

    /// <summary>Whether the pack that judges the tender is of this release.</summary>
    public static bool IsKnown(Tender tender) => RulePacks.Find(tender.Registration?.RulePack) is not null;

    /// <summary>The pack this tender was registered under, in the revision it was published by.</summary>
    public static RulePack Pack(Tender tender) =>
        LawParameters.In(RulePacks.Of(tender.Registration!.RulePack, (tender.Notice?.Deadlines ?? []).Select(one => one.Pack), tender.Law.Rules), ParametersOf(tender));

    /// <summary>
    /// The refusal of a clock that is not kept, with its article and the times that would keep it; else null.
    /// </summary>
    public static Refusal? Refuse(ClockCheck check, Refusal refusal) => check.Outcome switch
    {
        ClockOutcome.Kept => null,
        ClockOutcome.BeyondCalendar => ClockRefusal.Beyond(check),
        ClockOutcome.NotInForce => TenderRefusal.PackUnknown.With("clock", check.Clock.Id).With("pack", check.Pack),
        _ => (refusal with { Article = check.Article })
            .With("clock", check.Clock.Id)
            .With("pack", check.Pack)
            .With("calendar", check.Calendar)
            .With(check.NotBefore is null ? "before" : "not_before", (check.NotBefore ?? check.Before)?.ToUniversalTime().ToString("O")),
    };

    /// <summary>The times the law computes from a notice's schedule.</summary>
    /// <param name="published">When the notice, or its change, is published.</param>
    public static ImmutableArray<ComputedDeadline> Deadlines(Tender tender, DateTimeOffset published, ScheduleRecord schedule)
    {
        var (pack, deadline, offered) = (Pack(tender), schedule.Deadline, NoticeTerms.OfferedFrom(schedule, published));
        return
        [
            Of(pack.Check(RuleIds.Preparation, NoticeTerms.PreparedFrom(pack, offered, schedule.SaleTo), deadline, tender.Law.Calendar)),
            .. pack.HasClock(RuleIds.DocumentSale) ? [Of(pack.Check(RuleIds.DocumentSale, offered, deadline, tender.Law.Calendar))] : ImmutableArray<ComputedDeadline>.Empty,
            ObjectionsEnd(tender, schedule, published) is { Before: { } end } late
                ? new(late.Clock.Id, late.Article, late.Pack, late.Calendar, end.ToUniversalTime())
                : LastDay(pack.Check(RuleIds.DocumentObjection, offered, deadline, tender.Law.Calendar), deadline, tender),
            LastDay(pack.Check(RuleIds.Clarification, offered, deadline, tender.Law.Calendar), deadline, tender),
        ];
    }

    /// <summary>What was published of the time to object to the documents, where a later notice of holidays made it longer; null else.</summary>
    public static ImmutableArray<ComputedDeadline>? Lengthened(Tender tender) =>
        tender.Notice is { } notice && IsKnown(tender) && ObjectionsEnd(tender, notice.Schedule, notice.PublishedAt) is { Before: { } now } end
        && notice.Deadlines.LastOrDefault(one => one.Clock == end.Clock.Id) is { } told && told.At < now
            ? [told with { At = now.ToUniversalTime(), Article = end.Article, Calendar = end.Calendar }]
            : null;

    /// <summary>The publicity of the candidates, begun at that time: its earliest end.</summary>
    public static ClockCheck Publicity(Tender tender, DateTimeOffset from, DateTimeOffset until) =>
        Pack(tender).Check(RuleIds.Publicity, from, until, tender.Law.Calendar);

    /// <summary>
    /// When a clock that runs from this start is due, for people's tasks; null where it cannot be counted.
    /// </summary>
    /// <param name="lot">Whose stops are not counted; null where none could hold it up.</param>
    public static LegalTime? Due(Tender tender, string clock, DateTimeOffset start, LotId? lot = null) =>
        Pack(tender) is var pack && pack.HasClock(clock) ? LegalTime.Of(ClockCheck.Due(
            pack.Clock(clock), start, tender.Law.Calendar, pack.Version, null, lot is { } one ? StopRules.Pauses(tender, one, TenderPhase.Award) : [])) : null;

    /// <summary>Until when the law lets a stop last that was ordered at that time; null where it names no limit, as for works.</summary>
    public static ClockCheck? LongestStop(Tender tender, DateTimeOffset ordered) =>
        tender.Registration is not null && ComplaintPack.For(Pack(tender).Kind) is var pack && pack.HasClock(ComplaintLaw.Stop)
            ? pack.Due(ComplaintLaw.Stop, ordered, tender.Law.Calendar) : null;

    /// <summary>
    /// When a stop is over without a word of its authority: with the last day of its notice, or of the law; where one cannot act on that day, with the next
    /// working day. Null where only its authority ends it.
    /// </summary>
    public static DateTimeOffset? StopEnds(Tender tender, DateOnly? until, ClockCheck? longest)
    {
        if (until is not { } day)
        {
            return longest?.Tolerated;
        }

        while (tender.Law.Calendar.KindOf(day, Outlook.Latest) is not (DayKind.Working or DayKind.BeyondCalendar))
        {
            day = day.AddDays(1);
        }

        return BeijingDay.Ends(day);
    }

    /// <summary>
    /// Whether a question asked at that time is asked in time; it is too late only if it is by any notice of holidays to come. Null where questions have no
    /// end (政府采购法 第五十一条).
    /// </summary>
    public static ClockCheck? QuestionClock(Tender tender, DateTimeOffset at) => !Answers(tender).HasClock(AnswerLaw.Question) ? null
        : Longest(tender, calendar => Answers(tender).Check(AnswerLaw.Question, at, tender.Notice!.Schedule.Deadline, calendar, Outlook.Earliest));

    /// <summary>When a question of that time is to be answered; null where the law names no time, or it cannot be counted.</summary>
    public static LegalTime? QuestionDue(Tender tender, DateTimeOffset asked) =>
        Answers(tender).DueWhere(AnswerLaw.QuestionAnswer, asked, tender.Law.Calendar) is { } due ? LegalTime.Of(due) : null;

    /// <summary>Whether an objection to the documents raised at that time is raised in time.</summary>
    public static ClockCheck DocumentObjectionClock(Tender tender, DateTimeOffset at) =>
        ObjectionsEnd(tender, tender.Notice!.Schedule, tender.Notice.PublishedAt)?.UsedAt(at)
        ?? Pack(tender).Check(RuleIds.DocumentObjection, at, tender.Notice.Schedule.Deadline, tender.Law.Calendar);

    /// <summary>
    /// When objections to the documents end, where the law counts on from the notice or the documents' offer; null where it counts back from the deadline.
    /// </summary>
    public static ClockCheck? ObjectionsEnd(Tender tender, ScheduleRecord schedule, DateTimeOffset published) =>
        Pack(tender).Clock(RuleIds.DocumentObjection).IsMinimum ? null
            : Longest(tender, calendar => ObjectionsEnd(Pack(tender), schedule.SaleTo, published, calendar));

    /// <summary>
    /// The same by a pack. People are told the day that follows from the notice's time; whoever had the documents on the last day of their offer has seven
    /// days of its own (政府采购法实施条例 第五十三条), and until then nobody is refused.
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

        var end = pack.Due(RuleIds.DocumentObjection, BeijingDay.Begins(last), calendar);
        return end with
        {
            Calendar = end.IsKept ? calendar.VersionOf(BeijingDay.Of(published), end.LastDay!.Value) : end.Calendar,
            IsProvisional = end.IsProvisional || notice.IsProvisional,
            Tolerated = offered.Tolerated > end.Tolerated ? offered.Tolerated : end.Tolerated,
        };
    }

    /// <summary>
    /// Until when people are told that they can object to the documents. What an earlier revision published too late a day for is still taken until then; the
    /// day they are told is the law's, by which a complaint is judged.
    /// </summary>
    public static LegalTime? ObjectionsTold(Tender tender)
    {
        var notice = tender.Notice!;
        var own = LastDay(tender, DocumentObjectionClock(tender, notice.Schedule.Issued));
        return own is null || Pack(tender).HasClock(RuleIds.NoticePeriod) || RulePacks.Find(Pack(tender).Name) is not { } last || !last.HasClock(RuleIds.NoticePeriod)
            || LegalTime.Of(ObjectionsEnd(last, notice.Schedule.SaleTo, notice.PublishedAt, tender.Law.Calendar)) is not { } lawful || lawful.At >= own.At
                ? own : lawful with { TakenUntil = own.TakenUntil ?? own.At };
    }

    private static ClockCheck Longest(Tender tender, Func<WorkingCalendar, ClockCheck> count) => tender.Law.Longest(tender.NotedLaws, count);

    /// <summary>Until when an objection to a published result is taken; what the law says, and people are told, is <see cref="Clocks.ResultObjectionsEnd"/>.</summary>
    /// <param name="until">The end of its publicity.</param>
    /// <returns>Null where it cannot be counted: then the time to object is neither none nor over.</returns>
    public static LegalTime? ResultObjectionsEnd(Tender tender, DateTimeOffset until) => !Answers(tender).HasClock(AnswerLaw.LateObjection)
        ? new LegalTime(until, Pack(tender).Clock(RuleIds.Publicity).Source)
        : LegalTime.Of(Longest(tender, calendar => Answers(tender).Due(AnswerLaw.LateObjection, until, calendar)));

    /// <summary>
    /// Until when a failed lot can be objected to; null where that is no matter for an objection, as for works, or it cannot be counted.
    /// </summary>
    public static LegalTime? FailureObjectionsEnd(Tender tender, DateTimeOffset failed) => !Answers(tender).HasClock(AnswerLaw.FailureObjection) ? null
        : LegalTime.Of(Longest(tender, calendar => Answers(tender).Due(AnswerLaw.FailureObjection, failed, calendar)));

    /// <summary>Whether each step can be objected to, and a lot's failure too (政府采购法 第五十二条).</summary>
    public static bool HearsOfSteps(Tender tender) => Answers(tender).HasClock(AnswerLaw.FailureObjection);

    /// <summary>
    /// Until when the contract is signed. Where an objection holds it up (政府采购法实施条例 第五十四条), the days between it and its answer are not counted, and
    /// nothing is due while one is open. Null then, and where it cannot be counted.
    /// </summary>
    public static ClockCheck? ContractClock(Tender tender, Lot lot)
    {
        if (lot.Award.Awarded is not { } awarded || EnquiryRules.HoldsContract(tender, lot.Id) is not null || StopRules.Holding(tender, lot.Id, TenderPhase.Contract) is not null)
        {
            return null;
        }

        var pack = Pack(tender);
        ClockPause[] pauses = pack.PausesForObjections ? [] :
        [
            .. from one in tender.Enquiries.Objections.Values
               where one is { Lodged: { } lodged, IsOpen: false } && (lodged.Lot is null || lodged.Lot == lot.Id)
               let settled = one.WithdrawnAt ?? tender.Enquiries.Answers.First(answer => answer.Event.Number == one.AnsweredIn).Event.At
               select new ClockPause(BeijingDay.Of(one.Lodged!.At), BeijingDay.Of(settled)),
        ];
        return ClockCheck.Due(
            pack.Clock(RuleIds.Contract), awarded.At, tender.Law.Calendar, pack.Version, null, [.. pauses, .. StopRules.Pauses(tender, lot.Id, TenderPhase.Contract)]);
    }

    /// <summary>From when on an award notice may follow the written report; null where it does not wait for it.</summary>
    public static ClockCheck? ReportSilence(Tender tender, DateTimeOffset reported) => Answers(tender).DueWhere(AnswerLaw.ReportSilence, reported, tender.Law.Calendar);

    /// <summary>Until when the bonds of a failed lot are given back.</summary>
    public static ClockCheck? FailedRefund(Tender tender, DateTimeOffset failed) => Answers(tender).DueWhere(AnswerLaw.FailedRefund, failed, tender.Law.Calendar);

    /// <summary>Until when bonds of those who did not win are given back, where that does not wait for the contract; else null.</summary>
    public static ClockCheck? EarlyRefund(Tender tender, DateTimeOffset awarded) =>
        Answers(tender).DueWhere(AnswerLaw.EarlyRefund, awarded, tender.Law.Calendar);

    /// <summary>When a written objection of that time is to be answered; null where it cannot be counted.</summary>
    public static LegalTime? AnswerDue(Tender tender, LotId? lot, DateTimeOffset raised) =>
        LegalTime.Of(Answers(tender).Due(ObjectionClock(lot), raised, tender.Law.Calendar));

    /// <summary>The article by which an objection to the documents, or to a lot's result, pauses the procedure.</summary>
    public static string ObjectionArticle(Tender tender, LotId? lot) => Answers(tender).Clock(ObjectionClock(lot)).Source;

    /// <summary>The end of the last day on which a clock that must precede the deadline may start, with its article.</summary>
    public static LegalTime? LastDay(Tender tender, ClockCheck check) =>
        check.Before is not null ? LegalTime.Of(check)
        : BeijingDay.Of(tender.Notice!.Schedule.Deadline) is var end && check.Clock.LatestStart(end, tender.Law.Calendar) is { } day
            ? new LegalTime(BeijingDay.Ends(day).ToUniversalTime(), ArticleOf(tender, check.Clock, end, day))
            {
                TakenUntil = check.Clock.LatestStart(end, tender.Law.Calendar, Outlook.Earliest) is { } open && open > day ? BeijingDay.Ends(open).ToUniversalTime() : null,
            }
            : null;

    private static string ObjectionClock(LotId? lot) => lot is null ? AnswerLaw.DocumentObjection : AnswerLaw.ResultObjection;

    private static AnswerPack Answers(Tender tender) => LawParameters.In(AnswerPack.For(Pack(tender).Kind), ParametersOf(tender));

    private static string? ParametersOf(Tender tender) => tender.Notice is { } notice ? notice.LawParameters : tender.Law.Parameters;

    private static ComputedDeadline Of(ClockCheck check) =>
        new(check.Clock.Id, check.Article, check.Pack, check.Calendar, (check.NotBefore ?? check.Before)!.Value.ToUniversalTime());

    /// <summary>For a minimum before the deadline: the end of the last day on which the act is still in time.</summary>
    private static ComputedDeadline LastDay(ClockCheck check, DateTimeOffset deadline, Tender tender) => new(
        check.Clock.Id, ArticleOf(tender, check.Clock, BeijingDay.Of(deadline), check.LatestStart!.Value), check.Pack, check.Calendar,
        BeijingDay.Ends(check.LatestStart.Value).ToUniversalTime());

    /// <summary>The article of a clock, marked where a notice to come may still move the last day to start it.</summary>
    private static string ArticleOf(Tender tender, Clock clock, DateOnly end, DateOnly day) =>
        ClockCheck.ArticleOf(clock, clock.LatestStart(end, tender.Law.Calendar, Outlook.Earliest) != day);
}
