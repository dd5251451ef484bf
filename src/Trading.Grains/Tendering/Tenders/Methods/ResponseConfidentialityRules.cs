using System.Collections.Frozen;
using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Confidentiality rules (保密) for procurement methods whose responses are opened only to the panel. Outsiders do not
/// learn the suppliers, their number or their offers, and unsuccessful suppliers' offers are never disclosed (政府采购法
/// 第三十八条, 政府采购非招标采购方式管理办法 第二十五条). The commands are the same as in any tender, but their events never become public.
/// </summary>
public static class ResponseConfidentialityRules
{
    /// <summary>The events that stay public: the lot's site visits, end, result and contract.</summary>
    private static readonly FrozenSet<Type> _publicTypes = new[]
    {
        typeof(LotFailed), typeof(LotAnnulled), typeof(LotTerminated), typeof(MethodChanged), typeof(OpeningCalled),
        typeof(OpeningPostponed), typeof(CustodyDecided),
        typeof(CandidatesPublished), typeof(ResultWithdrawn), typeof(CandidatePassedOver),
        typeof(LotAwarded), typeof(ContractRefused), typeof(WrittenReportNoted), typeof(ContractDrafted),
        typeof(ContractSigned), typeof(ContractNoted), typeof(ContractPublished),
        typeof(ContractFilingNoted), typeof(RefundNoted), typeof(RecordClosed), typeof(ShortlistNotified),
        typeof(ValidityExtensionRequested), typeof(ContractEndNoted), typeof(ContractKept), typeof(SiteVisitAnnounced), typeof(SiteVisitRecorded),
    }.ToFrozenSet();

    private static readonly FrozenSet<string> _withheldTypes =
        GrainJson.MembersOf(typeof(LotEvent)).Where(type => !_publicTypes.Contains(type)).Select(GrainJson.NameOf).ToFrozenSet(StringComparer.Ordinal);

    /// <summary>
    /// The event types that stay hidden under a procurement method without a public opening, regardless of their
    /// declared visibility.
    /// </summary>
    public static IEnumerable<string> Types => _withheldTypes.Order(StringComparer.Ordinal);

    /// <summary>Whether this event type stays hidden under a procurement method without a public opening.</summary>
    public static bool IsWithheld(string type) => _withheldTypes.Contains(type);

    /// <summary>
    /// If the procurement method has no public opening, goes through a command's resulting events and marks as
    /// confidential those that outsiders must not see.
    /// </summary>
    internal static Decision<TenderEvent> Of(Tender tender, Decision<TenderEvent> decision) =>
        decision is not Decision<TenderEvent>.Accepted { Events: var events } || ProcurementMethodDefinition.Of(tender).HasPublicOpening ? decision
            : events.Select(MarkConfidential).ToImmutableArray();

    /// <summary>
    /// Returns the tender's state reduced to what its public events disclose. Every public view is built from this
    /// state, so that no view can leak confidential data.
    /// </summary>
    public static Tender PublicOf(Tender tender) => ProcurementMethodDefinition.Of(tender).HasPublicOpening ? tender : tender with
    {
        Lots = tender.Lots.ToImmutableDictionary(pair => pair.Key, pair => PublicOf(pair.Value)),
    };

    private static Lot PublicOf(Lot lot) => new()
    {
        Plan = lot.Plan,
        Terms = lot.Terms,
        Stage = PublicStageOf(lot),
        SiteVisits = lot.SiteVisits,
        Failed = lot.Failed,
        Called = lot.Called,
        Ending = lot.Ending,
        Refusals = lot.Refusals,
        Withdrawals = lot.Withdrawals,
        PassOvers = lot.PassOvers,
        LostLeaders = lot.LostLeaders,
        UnprovenSteps = lot.UnprovenSteps,
        NewBidsSince = lot.NewBidsSince,
        Validity = new ValidityExtensions { Requests = lot.Validity.Requests },
        Method = lot.Method,
        Postponed = lot.Postponed,
        Gap = lot.Gap with { Proposals = lot.Gap.Proposals.Clear() },
        Award = lot.Award with { Completed = null, Confirmed = null, Determined = null, Shortlist = null, Draw = new TieDraw() },
    };

    private static LotStage PublicStageOf(Lot lot)
    {
        if (lot.Stage is <= LotStage.Bidding or >= LotStage.CandidatesPublished)
        {
            return lot.Stage;
        }

        if (!lot.Award.PassedOver.IsEmpty)
        {
            return LotStage.CandidatesPublished;
        }

        return lot.Former.Any(former => former.WasAnnounced) ? LotStage.Evaluating : LotStage.Bidding;
    }

    private static TenderEvent MarkConfidential(TenderEvent @event) =>
        @event is LotEvent && !_publicTypes.Contains(@event.GetType()) && TenderEventVisibility.Of(@event) != Visibility.Restricted
            ? @event with { IsConfidential = true } : @event;
}
