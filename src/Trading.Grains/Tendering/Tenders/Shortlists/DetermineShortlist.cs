using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The tenderee confirms the shortlist that follows from the review or ranking, for a prequalification (确定资格预审结果), a
/// first stage (结束第一阶段) or a framework agreement (确定入围供应商). Each participant can then read its own result.
/// </summary>
/// <param name="Note">
/// The tenderee's note, such as minutes of discussions on proposals. It has the same confidentiality as the shortlist.
/// </param>
[Act("确定名单并发出结果通知", "Computes and issues the shortlist of a prequalification, first stage or framework agreement.", IsFinal = true)]
[Within(TenderPhase.Award)]
[By(Role.Tenderee), During(LotStage.Evaluating, LotStage.Evaluated, LotStage.CandidatesPublished)]
public sealed record DetermineShortlist(LotId Lot, string? Note = null) : LotCommand(Lot), IHeldByLoss
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (ShortlistRules.Due(act.Tender, act.Lot) is not { } parties)
        {
            return TenderRefusal.ShortlistNotDue;
        }

        var refusal = (Note is null || EnquiryRules.IsValidText(Note) ? null : TenderRefusal.TextMalformed)
            ?? AwardLifecycle.Check(act, AwardStep.Shortlist);
        return refusal is not null ? refusal : ImmutableArray.Create<TenderEvent>(
            new ShortlistDetermined(act.Id, parties, Note) { At = act.At, By = act.Actor },
            new ShortlistNotified(act.Id) { At = act.At, By = act.Actor });
    }
}

/// <summary>A shortlisted party.</summary>
/// <param name="Price">
/// The party's unit price under the framework agreement; null if the submissions had no prices.
/// </param>
/// <param name="Partners">The other members of the party's consortium; null if the party applied alone.</param>
public sealed record Shortlisted(PartyId Party, Money? Price, ImmutableArray<PartyId>? Partners = null);

/// <summary>
/// The lot's shortlist was determined. The event is public only if the lot had a public opening (招标投标法 第二十二条).
/// </summary>
/// <param name="Parties">
/// The shortlisted parties in order of rank, or in order of submission if they are not ranked.
/// </param>
[Title("确定名单", "Shortlist determined")]
[ReplayCheck("shortlist")]
public sealed record ShortlistDetermined(LotId Lot, ImmutableArray<Shortlisted> Parties, string? Note = null) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Award = lot.Award with { Shortlist = this } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new DetermineShortlist(Lot, Note);
}

/// <summary>
/// The participants were notified of the shortlist result (结果通知). The event reveals no names or counts.
/// </summary>
[Title("发出结果通知", "Results sent")]
[ReplayCheck("shortlist")]
public sealed record ShortlistNotified(LotId Lot) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Stage = LotStage.Shortlisted, Award = lot.Award with { Notified = this } };
}
