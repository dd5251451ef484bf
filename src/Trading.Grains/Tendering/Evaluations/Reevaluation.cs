using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Evaluations;

/// <summary>A re-evaluation order (重新评审).</summary>
/// <param name="Cause">The statutory ground (<see cref="EvaluationRulePack.Reevaluations"/>).</param>
/// <param name="Article">The article of law that provides the ground for the re-evaluation.</param>
/// <param name="IsNew">Whether a new committee is required.</param>
/// <param name="Reason">The ordering party's reason.</param>
/// <param name="Objection">The number of the answered objection that led to the order, if any.</param>
/// <param name="Decision">The number of the authority's decision on a complaint; null where there is none.</param>
public sealed record ReevaluationOrder(string Cause, string Article, bool IsNew, string Reason, int? Objection = null, string? Decision = null)
{
    /// <summary>The part of the evaluation that the order reopens; null if the whole evaluation is repeated.</summary>
    public ReevaluationScope? Scope { get; init; }

    /// <summary>
    /// The bidders that caused an automatic re-evaluation by reaching the maximum number of lots that one bidder may
    /// win. Other bids are admitted to the evaluation in their place. Null if a person ordered the re-evaluation.
    /// </summary>
    public ImmutableArray<PartyId>? ReplacedAtLimit { get; init; }

    internal OrderReevaluation ToCommand(LotId lot) => new(lot, Cause, Reason, Objection, Decision) { Scope = Scope };
}

/// <summary>An evaluation superseded by a re-evaluation. Its report is kept.</summary>
/// <param name="Evaluation">The superseded evaluation; null in views that do not disclose evaluations.</param>
public sealed record FormerEvaluation(Evaluation? Evaluation, ReevaluationOrder Order, DateTimeOffset OrderedAt)
{
    /// <summary>Whether the result of the superseded evaluation had been published.</summary>
    public bool WasAnnounced { get; init; }

    /// <summary>True if the tenderee or agency gave the order without a decision of the authority; otherwise null.</summary>
    public bool? IsUnsupervised { get; init; }

    /// <summary>Whether the outcome of the re-evaluation was reported to the finance department.</summary>
    public bool IsReported { get; init; }
}

/// <summary>The committee members who evaluated a lot before a re-evaluation was ordered.</summary>
/// <param name="IsNew">
/// True if the re-evaluation needs a new committee, which excludes these members. False if exactly these members must
/// evaluate again.
/// </param>
public sealed record FormerCommittee(ImmutableArray<CommitteeMember> Members, bool IsNew)
{
    /// <summary>Whether this person was on the former committee and must also carry out the re-evaluation.</summary>
    public bool Reconvenes(Actor person) => !IsNew && Members.Any(member => person.Is(member.Certificate));
}

/// <summary>
/// Rules for re-evaluation (复核, 重新评审). The tenderee, agency or supervisor may order one, on statutory grounds
/// only. Once the result is published, it also requires an answered objection or the authority's decision on a
/// complaint.
/// </summary>
internal static class ReevaluationRules
{
    /// <summary>Resets the lot to await the re-evaluation's committee.</summary>
    public static Lot Begin(Lot lot, ReevaluationOrder order, DateTimeOffset at, bool isUnsupervised) => lot with
    {
        Stage = LotStage.Evaluating,
        Former = lot.Former.Add(new FormerEvaluation(lot.Evaluation, order, at)
        {
            WasAnnounced = lot.Award.Published is not null,
            IsUnsupervised = isUnsupervised && lot.Evaluation is { Rules.HoldsDecisiveActs: true } ? true : null,
        }),
        Evaluation = null,
        Withdrawals = Withdrawal.Append(lot, at, WithdrawalCause.Reevaluation, order.Reason),
        // Resets the award. If a tie-break draw was completed, the draw number advances so that the next draw does not
        // reuse it.
        Award = new Award { Draw = new TieDraw { Number = lot.Award.Draw.Number + (lot.Award.Draw.Result is null ? 0 : 1), Voids = lot.Award.Draw.Voids } },
    };

    /// <summary>
    /// Copies work from the superseded evaluation into the re-evaluation. A partial re-evaluation continues the earlier
    /// evaluation. A full one keeps only the bid-checking findings, bidders' answers and final offers, plus the
    /// demonstrations if the committee is unchanged.
    /// </summary>
    public static Evaluation Inherit(Evaluation evaluation, Lot lot)
    {
        if (lot.Former is not [.., { Evaluation: { } before, Order: var order }])
        {
            return evaluation;
        }

        if (order is { ReplacedAtLimit: not null, Scope.Bidders: { } entrants })
        {
            return before.Reconvene(evaluation.Formed, order.Scope).Refill(before.Review!.Rejections, entrants);
        }

        if (order.Scope is { } scope)
        {
            return before.Reconvene(evaluation.Formed, scope);
        }

        return evaluation with
        {
            Recorded = before.Recorded, Clarifications = before.VoidRequests(HoldRules.RefusedRequests(lot)).Clarifications, Talks = before.Talks,
            ClosedAlerts = [.. before.ClosedAlerts.Select(one => one with { Answer = null })],
            Demonstrations = order.IsNew ? [] : before.Demonstrations,
        };
    }

    public static FormerCommittee? CommitteeOf(Lot? lot) =>
        lot is not { Evaluation: null, Former: [.., { Evaluation: { } before, Order.IsNew: var isNew }] } ? null
            : new([.. isNew ? EarlierMembers(lot) : before.Seats.Select(seat => seat.Member)], isNew);

    /// <summary>
    /// Checks the committee named for a re-evaluation. It must have exactly the original members or, if the order
    /// requires a new committee, no earlier member.
    /// </summary>
    public static Refusal? CheckMembers(Lot lot, ImmutableArray<CommitteeMember> members)
    {
        if (lot.Former is not [.., { Evaluation: { } before, Order: var order }])
        {
            return null;
        }

        var named = members.Select(member => member.Certificate).ToHashSet();
        if (order.IsNew)
        {
            if (members.FirstOrDefault(member => ServedBefore(lot, member)) is { } known)
            {
                return EvaluationRefusal.CommitteeNotNew.With("member", members.IndexOf(known) + 1);
            }

            return null;
        }

        var hasSameMembers = named.SetEquals(before.Seats.Select(seat => seat.Member.Certificate));
        return hasSameMembers ? null : EvaluationRefusal.CommitteeNotSame;
    }

    /// <summary>
    /// Returns the randomly drawn experts who may join the committee. If a re-evaluation requires a new committee,
    /// earlier members are removed. Returns null if the original committee reconvenes, because no new draw is needed.
    /// </summary>
    public static ImmutableArray<Digest>? DrawnExperts(Lot lot, ImmutableArray<Digest>? drawn) => lot.Former is not [.., var last] ? drawn
        : !last.Order.IsNew ? null
        : drawn?.RemoveAll(one => EarlierMembers(lot).Any(member => member.Certificate == one));

    /// <summary>
    /// Returns the statutory grounds for re-evaluation under the tender's procurement method. Before rules revision 7,
    /// every method uses the grounds of open tendering.
    /// </summary>
    public static ImmutableArray<ReevaluationCause> CausesOf(Tender tender) => tender.Rules.HasReevaluationGroundsByMethod
        ? [
            .. GovernmentProcurementRulePack.Of(tender.Notice?.LawParameters)
                .CausesFor(TenderTimeLimitCalculator.FindRulePack(tender))
                .Select(cause => CorrectCitation(tender, cause))
        ]
        : EvaluationRulePack.For(TenderTimeLimitCalculator.FindRulePack(tender).Kind).Reevaluations ?? [];

    /// <summary>
    /// Builds the refusal for a re-evaluation ground that the tender's procurement method does not allow, citing the
    /// article that governs that method.
    /// </summary>
    public static Refusal RefuseUnknownCause(Tender tender, string cause)
    {
        var refusal = EvaluationRefusal.ReevaluationBaseless.With("cause", cause);
        return ProcurementMethodDefinition.Of(tender).Measures is null ? refusal : refusal with { Article = CausesOf(tender)[0].Source };
    }

    /// <summary>
    /// Fixes a wrong citation in the released rule pack for works tenders. The pack cites Article 82 of the
    /// implementing regulation (实施条例), but the right one is Article 81. Re-evaluation orders made before rules revision
    /// 8 keep the article number that they recorded.
    /// </summary>
    private static ReevaluationCause CorrectCitation(Tender tender, ReevaluationCause cause) =>
        !tender.Rules.CitesCorrectReevaluationArticle || TenderTimeLimitCalculator.FindRulePack(tender).IsProcurement ? cause
            : cause with { Source = cause.Source.Replace("第八十二条", "第八十一条", StringComparison.Ordinal) };

    public static bool ServedBefore(Lot lot, CommitteeMember member) => EarlierMembers(lot).Any(earlier =>
        earlier.Certificate == member.Certificate || (earlier.Party == member.Party && member.Kind == MemberKind.Expert));

    /// <summary>A member who was replaced may have seen the bids and the ranking too.</summary>
    private static IEnumerable<CommitteeMember> EarlierMembers(Lot lot) =>
        from evaluation in lot.Former.Select(one => one.Evaluation).OfType<Evaluation>()
        let replaced = evaluation.FormerMembers.Where(_ => evaluation.Rules.HoldsDecisiveActs)
            .Select(one => new CommitteeMember(one.Certificate, one.Party, MemberKind.Expert, Employer: null))
        from member in evaluation.Seats.Select(seat => seat.Member).Concat(replaced)
        select member;
}
