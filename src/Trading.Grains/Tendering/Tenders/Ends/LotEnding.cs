using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Why a lot came to nothing.</summary>
public enum FailureCause
{
    /// <summary>投标人不足三个: too few bids at the deadline; nothing was opened.</summary>
    TooFewBids,

    /// <summary>开启的投标不足: fewer bids could be opened than the documents ask for.</summary>
    TooFewOpened,

    /// <summary>资格合格的投标人不足.</summary>
    TooFewQualified,

    /// <summary>否决全部投标, 合格投标不足: no bid is left, or no competition.</summary>
    NoneLeft,

    /// <summary>没有可递补的中标候选人.</summary>
    NoCandidateLeft,

    /// <summary>依决定认定无效: by a decision of the authority.</summary>
    Annulled,

    /// <summary>终止招标, by the tenderee.</summary>
    Terminated,

    /// <summary>保管人缺席: too few custodians came, and host and supervisor ended it.</summary>
    CustodiansMissing,

    /// <summary>招标人拒签合同.</summary>
    ContractRefused,
}

/// <summary>By whose word a lot ended, where it was a person's; what it said is public.</summary>
public sealed record LotEnding(FailureCause Cause, string Reason);

/// <summary>流标 as anybody may see it, for ever: the record's end changes nothing in it.</summary>
/// <param name="Reason">In the words of who ended it; null where a number did.</param>
/// <param name="Failures">How often it failed in a row, with the lots that it follows.</param>
public sealed record FailureView(DateTimeOffset At, string Article, FailureCause Cause, string? Reason, int Failures)
{
    /// <summary>转为其他采购方式; null where nobody recorded an approval.</summary>
    public MethodChanged? Method { get; init; }

    /// <summary>Null where the lot did not fail.</summary>
    internal static FailureView? Of(Tender tender, Lot lot) => lot.Failed is not { } failed ? null
        : new FailureView(failed.At, failed.Article, CauseOf(tender, lot, failed), lot.Ending?.Reason, FailuresOf(lot)) { Method = lot.Method };

    /// <summary>Whose failures in a row a lot adds to: one more than the lots that it follows.</summary>
    public static int FailuresOf(Lot lot) => (lot.Plan.Follows?.Failures ?? 0) + 1;

    /// <summary>It follows from what is public, so that a room that folds the public events says the same.</summary>
    private static FailureCause CauseOf(Tender tender, Lot lot, LotFailed failed) => lot.Ending?.Cause ?? (
        lot.Award.Published is not null || failed.Article == LotLimit.Article ? FailureCause.NoCandidateLeft
        : EndedInPanel(tender, failed) ? FailureCause.NoneLeft
        : lot.Opening is null ? FailureCause.TooFewBids
        : failed.Article switch
        {
            QualificationRules.TooFewQualified => FailureCause.TooFewQualified,
            ReportRules.AllRejected or ReportRules.TooFewProcured => FailureCause.NoneLeft,
            _ => FailureCause.TooFewOpened,
        });

    /// <summary>A non-tender method withholds its opening, so only the article shows that the panel ended the lot.</summary>
    private static bool EndedInPanel(Tender tender, LotFailed failed) =>
        MethodPlan.Of(tender).GroupQualifies && ReportRules.IsTooFewLeft(tender, failed)
        && failed.Article != TenderLaw.Pack(tender).Limit(Law.RuleIds.MinimumBidders).Source;
}

/// <summary>The lot of another tender that this one follows: one that failed (重新招标), or that ended with the list of who may bid here.</summary>
/// <param name="Failures">Put in by the platform: how often it has failed in a row by then.</param>
/// <param name="Refused">Put in by the platform: winners that refused its contract, who cannot bid again; null for nobody.</param>
/// <param name="Approval">转为其他采购方式: by whose number another method is used; null where the method is the same.</param>
/// <param name="After">Put in by the platform: by which method its list was made; null where it failed.</param>
/// <param name="Was">Put in by the platform: by which method it failed, where this one has another; null else.</param>
public sealed record FollowedLot(
    TenderId Tender, LotId Lot, int? Failures = null, ImmutableArray<PartyId>? Refused = null, string? Approval = null, Law.ProcurementMethod? After = null,
    Law.ProcurementMethod? Was = null);
