using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Rules for lots that only invitees may bid for. They cover invited tenders (邀请招标), tenders that follow a
/// prequalification, and the second stage of a two-stage tender.
/// </summary>
internal static class InvitationRules
{
    public static bool IsNeeded(Tender tender, Lot lot) => lot.Plan.Follows?.After is not null || ProcurementMethodDefinition.Of(tender).IsByInvitation;

    /// <summary>Returns the lawful sources of this lot's invitees.</summary>
    public static ImmutableArray<InviteeSource> SourcesOf(Tender tender, Lot lot) => lot.Plan.Follows?.After is not null ? [InviteeSource.Shortlist]
        : TenderTimeLimitCalculator.FindRulePack(tender).HasLimit(RuleIds.InviteePool) ? [InviteeSource.Pool, InviteeSource.Recommended]
        : [InviteeSource.Chosen];

    /// <summary>Returns the article that limits bidding to invitees.</summary>
    public static string ArticleOf(Tender tender, Lot lot) =>
        ProcurementMethodDefinition.Of(tender).HasSingleSource ? SingleSourceRefusal.SourceNotStated.Article!
            : TenderTimeLimitCalculator.FindRulePack(tender) is var pack && pack.HasLimit(RuleIds.InviteePool) ? pack.Limit(RuleIds.InviteePool).Source
            : lot.Plan.Follows?.After switch
            {
                ProcurementMethod.Proposals => "招标投标法实施条例 第三十条",
                null => pack.Limit(RuleIds.Invitees).Source,
                _ => pack.Article("招标投标法实施条例 第三十六条", "政府采购货物和服务招标投标管理办法 第二十一条"),
            };

    /// <summary>Whether the party may bid, under its own credit code or a successor's.</summary>
    public static bool MayBid(Tender tender, Lot lot, Actor actor) =>
        ProcurementMethodDefinition.Of(tender).HasSingleSource ? SingleSourceRules.IsSupplier(tender, lot, actor)
            : !IsNeeded(tender, lot) || EntryOf(lot, actor) is not null;

    /// <summary>
    /// Returns the entry for the user's company, or its legal successor, in the lot's list of invitees; null if there
    /// is none.
    /// </summary>
    public static Invitee? EntryOf(Lot lot, Actor actor) =>
        lot.Invitation.Invited().FirstOrDefault(one => one.Party == actor.Party || actor.Successors?.Contains(one.Party) == true);

    /// <summary>Refuses an uninvited bidder without revealing anything about the others.</summary>
    public static Refusal? CheckBidder(LotCommandContext act) =>
        MayBid(act.Tender, act.Lot, act.Actor) ? null : TenderRefusal.NotInvited with { Article = ArticleOf(act.Tender, act.Lot) };

    /// <summary>
    /// Whether a consortium's members differ from those that prequalified together (招标投标法实施条例 第三十七条).
    /// </summary>
    public static bool HaveMembersChanged(Lot lot, PartyId bidder, IEnumerable<PartyId> partners) =>
        lot.Plan.Follows?.After == ProcurementMethod.Prequalification
            && lot.Invitation.Invited().FirstOrDefault(one => one.Party == bidder) is { } applied && !partners.ToHashSet().SetEquals(applied.Partners ?? []);

    /// <summary>Refuses to publish a notice until its invitees are determined.</summary>
    public static Refusal? CheckNotice(Tender tender) =>
        tender.LotsInOrder.FirstOrDefault(lot => IsNeeded(tender, lot) && !lot.Invitation.IsReady()) is { } waiting
            ? (TenderRefusal.InviteesMissing with { Article = ArticleOf(tender, waiting) }).With("lot", waiting.Id) : SingleSourceRules.CheckNotice(tender);

    /// <summary>
    /// Checks lots whose bidders come from an earlier shortlist. Such a lot must use a tender under the same law as the
    /// shortlist. Another shortlisting stage or a negotiation is refused.
    /// </summary>
    public static Refusal? CheckFollowUpTender(RulePack pack, ImmutableArray<LotPlan> lots) =>
        lots.FirstOrDefault(plan => plan.Follows?.After is { } after
            && (ProcurementMethodDefinition.Of(pack) is not { Shortlists: null, HasPublicOpening: true }
                || after is not (ProcurementMethod.Prequalification or ProcurementMethod.Proposals)))
            is { } wrong ? TenderRefusal.NotOfThisMethod.With("lot", wrong.Id) : null;

    /// <summary>
    /// Returns the entries from which invitees are randomly drawn. Each is a position in the list of companies,
    /// zero-padded so that the entries sort numerically.
    /// </summary>
    public static IEnumerable<string> PoolOf(Lot lot) =>
        Enumerable.Range(1, lot.Invitation.Closed!.Places!.Value).Select(place => place.ToString("D4", CultureInfo.InvariantCulture));

    public static IEnumerable<OpenTask> TasksOf(Tender tender, Lot lot, Actor actor) =>
        actor.Role is Role.Tenderee or Role.Agency && lot is { Stage: LotStage.Registered, Invitation.Closed: null } && IsNeeded(tender, lot)
            ? [new(lot.Id, "list_invitees", null, null, ArticleOf(tender, lot))] : [];
}
