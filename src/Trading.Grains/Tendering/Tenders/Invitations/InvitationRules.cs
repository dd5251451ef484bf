using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>邀请招标, and tenders after a prequalification or a first stage: only those bid who are invited.</summary>
internal static class InvitationRules
{
    public static bool IsNeeded(Tender tender, Lot lot) => lot.Plan.Follows?.After is not null || MethodPlan.Of(tender).IsByInvitation;

    /// <summary>Where the law lets the list of this lot come from.</summary>
    public static ImmutableArray<InviteeSource> SourcesOf(Tender tender, Lot lot) => lot.Plan.Follows?.After is not null ? [InviteeSource.Shortlist]
        : TenderLaw.Pack(tender).HasLimit(RuleIds.InviteePool) ? [InviteeSource.Pool, InviteeSource.Recommended]
        : [InviteeSource.Chosen];

    /// <summary>By which nobody else bids.</summary>
    public static string ArticleOf(Tender tender, Lot lot) => MethodPlan.Of(tender).HasSingleSource ? SourceRefusal.SourceNotStated.Article!
        : TenderLaw.Pack(tender) is var pack && pack.HasLimit(RuleIds.InviteePool) ? pack.Limit(RuleIds.InviteePool).Source
        : lot.Plan.Follows?.After switch
        {
            ProcurementMethod.Proposals => "招标投标法实施条例 第三十条",
            null => pack.Limit(RuleIds.Invitees).Source,
            _ => pack.Article("招标投标法实施条例 第三十六条", "政府采购货物和服务招标投标管理办法 第二十一条"),
        };

    /// <summary>Whether this party may bid, under its own code or one under which it goes on.</summary>
    public static bool MayBid(Tender tender, Lot lot, Actor actor) => MethodPlan.Of(tender).HasSingleSource ? SourceRules.IsSupplier(tender, lot, actor)
        : !IsNeeded(tender, lot) || lot.Invitation.Invited().Any(one => one.Party == actor.Party || actor.Successors?.Contains(one.Party) == true);

    /// <summary>It tells the sender of itself, and of nobody else.</summary>
    public static Refusal? CheckBidder(LotAct act) =>
        MayBid(act.Tender, act.Lot, act.Actor) ? null : TenderRefusal.NotInvited with { Article = ArticleOf(act.Tender, act.Lot) };

    /// <summary>Whether a bid has other members behind it than passed the prequalification together (招标投标法实施条例 第三十七条).</summary>
    public static bool HaveMembersChanged(Lot lot, PartyId bidder, IEnumerable<PartyId> partners) => lot.Plan.Follows?.After == ProcurementMethod.Prequalification
        && lot.Invitation.Invited().FirstOrDefault(one => one.Party == bidder) is { } applied && !partners.ToHashSet().SetEquals(applied.Partners ?? []);

    /// <summary>The refusal of a notice while it is not known whom it invites.</summary>
    public static Refusal? CheckNotice(Tender tender) =>
        tender.LotsInOrder.FirstOrDefault(lot => IsNeeded(tender, lot) && !lot.Invitation.IsReady()) is { } waiting
            ? (TenderRefusal.InviteesMissing with { Article = ArticleOf(tender, waiting) }).With("lot", waiting.Id) : SourceRules.CheckNotice(tender);

    /// <summary>A list leads to a tender, under the same law: not to another first stage, and not to talks.</summary>
    public static Refusal? CheckFollowing(RulePack pack, ImmutableArray<LotPlan> lots) =>
        lots.FirstOrDefault(plan => plan.Follows?.After is { } after
            && (MethodPlan.Of(pack) is not { Shortlists: null, HasPublicOpening: true } || after is not (ProcurementMethod.Prequalification or ProcurementMethod.Proposals)))
            is { } wrong ? TenderRefusal.NotOfThisMethod.With("lot", wrong.Id) : null;

    /// <summary>What is drawn from: the places, written so that their order as texts is that of the numbers.</summary>
    public static IEnumerable<string> PoolOf(Lot lot) =>
        Enumerable.Range(1, lot.Invitation.Closed!.Places!.Value).Select(place => place.ToString("D4", CultureInfo.InvariantCulture));

    public static IEnumerable<OpenTask> TasksOf(Tender tender, Lot lot, Actor actor) =>
        actor.Role is Role.Tenderee or Role.Agency && lot is { Stage: LotStage.Registered, Invitation.Closed: null } && IsNeeded(tender, lot)
            ? [new(lot.Id, "list_invitees", null, null, ArticleOf(tender, lot))] : [];
}
