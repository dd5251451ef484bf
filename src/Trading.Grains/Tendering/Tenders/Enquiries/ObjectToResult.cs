using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// Lodges a signed objection (objection/1) to the evaluation result during the notice period (对评标结果的异议, 实施条例 第五十四条). In
/// government procurement it can challenge the process, the award or the lot's failure (质疑, 政府采购法 第五十二条).
/// </summary>
[Act("对评标结果提出异议", "Objects in writing to a result; the award pauses.")]
[By(Role.Bidder), During(
    LotStage.Opened,
    LotStage.Evaluating,
    LotStage.Evaluated,
    LotStage.CandidatesPublished,
    LotStage.Awarded,
    LotStage.Failed,
    LotStage.Shortlisted)]
public sealed record ObjectToResult(LotId Lot, SignedText Statement, string Certificate) : LotCommand(Lot)
{
    /// <summary>The uploaded files that the signed objection lists. The server fills this in.</summary>
    public ImmutableArray<AnswerFile>? Files { get; init; }

    /// <summary>
    /// Records the objection if it is in time. For works, bidders can object while the candidates are on public notice.
    /// In government procurement (<c>AllowsProcessObjections</c>), they can object to the result, to the lot's failure,
    /// or to any step from the opening on. By law, the period for objecting to a step starts when the bidder could know
    /// of it (政府采购质疑和投诉办法 第十条). The system cannot tell when that was, so it accepts such objections until the period
    /// for objecting to the result ends.
    /// </summary>
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var (tender, lot) = (act.Tender, act.Lot);
        var allowsProcessObjections = TenderTimeLimitCalculator.AllowsProcessObjections(tender);
        var isPublished = lot.Stage is LotStage.CandidatesPublished or LotStage.Awarded
            || (lot.Stage == LotStage.Shortlisted && allowsProcessObjections);
        if (!isPublished && !allowsProcessObjections)
        {
            return TenderRefusal.WrongStage.With("stage", TenderViews.PublicStage(lot.Stage));
        }

        var end = ObjectionPeriodEnd(tender, lot);
        ObjectionSubject[] subjects = !allowsProcessObjections ? [ObjectionSubject.Result]
            : isPublished || lot.Failed is not null ? [ObjectionSubject.Result, ObjectionSubject.Process]
            : [ObjectionSubject.Process];
        var isPaused = SuspensionRules.IsPublicityHeld(tender, lot) || lot.Award.ObjectionPause is not null;
        if (end is not null && act.At >= (end.TakenUntil ?? end.At) && !isPaused)
        {
            return TenderRefusal.PublicityOver.With("until", UtcText.Of(end.TakenUntil ?? end.At));
        }

        return EnquiryRules.DecideObjection(tender, act.Act, act.Id, Statement, Certificate, Files, subjects);
    }

    private static LegalTime? ObjectionPeriodEnd(Tender tender, Lot lot)
    {
        if (lot.Failed is { } failed)
        {
            return TenderTimeLimitCalculator.FailureObjectionsEnd(tender, failed.At);
        }

        if (lot.Award.Published is { } published)
        {
            return HearingRules.ExtendObjections(
                lot, TenderTimeLimitCalculator.ResultObjectionsEnd(tender, published.Until));
        }

        if (lot.Award.Notified is { } notified)
        {
            return TenderTimeLimitCalculator.FailureObjectionsEnd(tender, notified.At);
        }

        return null;
    }
}
