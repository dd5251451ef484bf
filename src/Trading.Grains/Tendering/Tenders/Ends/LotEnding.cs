using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The cause of a lot's failure.</summary>
public enum FailureCause
{
    /// <summary>There were too few bids at the deadline (投标人不足三个); nothing was opened.</summary>
    TooFewBids,

    /// <summary>Fewer bids could be opened than the documents require (开启的投标不足).</summary>
    TooFewOpened,

    /// <summary>Too few bidders passed the qualification check (资格合格的投标人不足).</summary>
    TooFewQualified,

    /// <summary>All bids were rejected (否决全部投标), or too few were compliant for competition (合格投标不足).</summary>
    NoneLeft,

    /// <summary>No candidate is left to take the winner's place (没有可递补的中标候选人).</summary>
    NoCandidateLeft,

    /// <summary>The authority's decision annulled the lot (依决定认定无效).</summary>
    Annulled,

    /// <summary>The tenderee terminated the tender (终止招标).</summary>
    Terminated,

    /// <summary>
    /// Too few custodians attended the opening (保管人缺席), so the host and the supervisor ended the lot.
    /// </summary>
    CustodiansMissing,

    /// <summary>The tenderee refused to sign the contract (招标人拒签合同).</summary>
    ContractRefused,
}

/// <summary>The cause and public reason for a lot that was ended by a person's decision.</summary>
public sealed record LotEnding(FailureCause Cause, string Reason);

/// <summary>The public view of a lot's failure (流标), unchanged by archiving.</summary>
/// <param name="Reason">The reason given; null if too few bids ended the lot.</param>
/// <param name="Failures">
/// The number of consecutive failures, counting this lot and the earlier failed lots that it retenders.
/// </param>
public sealed record FailureView(DateTimeOffset At, string Article, FailureCause Cause, string? Reason, int Failures)
{
    /// <summary>The approval to use another procurement method (转为其他采购方式); null if none was recorded.</summary>
    public MethodChanged? Method { get; init; }

    /// <summary>Builds the view of a lot's failure; null if the lot did not fail.</summary>
    internal static FailureView? Of(Tender tender, Lot lot) => lot.Failed is not { } failed ? null
        : new FailureView(failed.At, failed.Article, CauseOf(tender, lot, failed), lot.Ending?.Reason ?? failed.Reason, FailuresOf(lot))
        {
            Method = lot.Method,
        };

    /// <summary>
    /// Returns the number of consecutive failures, counting this lot and the earlier failed lots that it retenders.
    /// </summary>
    public static int FailuresOf(Lot lot) => (lot.Plan.Follows?.Failures ?? 0) + 1;

    /// <summary>
    /// Derives the cause of failure from public data only, so that the online opening room, which replays public
    /// events, shows the same cause.
    /// </summary>
    private static FailureCause CauseOf(Tender tender, Lot lot, LotFailed failed)
    {
        if (lot.Ending is { } ending)
        {
            return ending.Cause;
        }

        if (lot.Award.Published is not null || failed.Article == LotLimit.Article)
        {
            return FailureCause.NoCandidateLeft;
        }

        if (EndedInPanel(tender, failed))
        {
            return FailureCause.NoneLeft;
        }

        if (lot.Opening is null)
        {
            return FailureCause.TooFewBids;
        }

        return failed.Article switch
        {
            QualificationRules.TooFewQualified => FailureCause.TooFewQualified,
            EvaluationReportRules.AllRejected or EvaluationReportRules.TooFewProcured => FailureCause.NoneLeft,
            _ => FailureCause.TooFewOpened,
        };
    }

    /// <summary>
    /// Whether the lot failed during the panel's evaluation. Non-tender procurement methods keep their opening
    /// confidential, so the answer is inferred from the legal article cited in the failure event.
    /// </summary>
    private static bool EndedInPanel(Tender tender, LotFailed failed) =>
        ProcurementMethodDefinition.Of(tender).GroupQualifies && EvaluationReportRules.IsTooFewLeft(tender, failed)
        && failed.Article != TenderTimeLimitCalculator.FindRulePack(tender).Limit(Law.RuleIds.MinimumBidders).Source;
}

/// <summary>
/// The preceding lot in another tender, which either failed (重新招标) or produced this lot's shortlist.
/// </summary>
/// <param name="Failures">The preceding lot's number of consecutive failures. Set by the server.</param>
/// <param name="Refused">
/// The winners that refused the preceding lot's contract and cannot bid again, or null. Set by the server.
/// </param>
/// <param name="Approval">
/// The number of the approval to change the procurement method (转为其他采购方式); null if the method is unchanged.
/// </param>
/// <param name="After">
/// The procurement method by which the preceding lot produced its shortlist; null if that lot failed. Set by the
/// server.
/// </param>
/// <param name="Was">
/// The failed lot's procurement method, if it differs from this lot's; otherwise null. Set by the server.
/// </param>
public sealed record FollowedLot(
    TenderId Tender, LotId Lot, int? Failures = null, ImmutableArray<PartyId>? Refused = null, string? Approval = null, Law.ProcurementMethod? After = null,
    Law.ProcurementMethod? Was = null);
