using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Talks;

/// <summary>A supplier's private negotiation page: the panel's messages to it, the notices to all suppliers, and its next step.</summary>
internal sealed class SupplierNegotiationModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    CurrentUserAccessor visitors) : TenderPage(grains, names, clock)
{
    private static readonly ImmutableArray<string> Commands = ["answer_round", "seal_last_offer", "release_last_offer"];

    public CurrentUser Visitor { get; private set; } = null!;

    /// <summary>
    /// The supplier's view of the negotiation; null until there is a panel, or if the panel has no response from this
    /// supplier.
    /// </summary>
    public OwnTalks? Talks { get; private set; }

    /// <summary>The supplier's due tasks, followed by its optional actions.</summary>
    public ImmutableArray<OpenTask> Acts { get; private set; } = [];

    /// <summary>Whether the panel awaits a clarification, which the supplier gives on its dashboard.</summary>
    public bool IsAsked { get; private set; }

    /// <summary>Describes what the supplier is waiting for, or its outcome, as a Chinese resource key.</summary>
    public string Outlook => Talks switch
    {
        { Own.Standing: TalkStanding.Left or TalkStanding.NoOffer } => "您已退出；保证金在成交结果公告或者采购终止之后退还。",
        { Own.Standing: not TalkStanding.In } => "您不再参加后面的评审。",
        { IsOver: true } => "谈判已经结束，请留意结果公告。",
        { Own.HasReleased: true } => "最后报价已经解密，等待小组一并开启。",
        { Own.SealedAt: not null } => "最后报价已经密封。截止之后还要由您解密；需要评分的，在小组评分之后。请保持在线，轮到您时这里自动出现。",
        _ => "轮到您时，这里自动出现；不需要刷新。",
    };

    public async Task<IActionResult> OnGetAsync(string tender, string lot, CancellationToken cancellation)
    {
        if (!await Load(tender, lot, cancellation))
        {
            return NotFound();
        }

        Visitor = (await visitors.Find())!;
        var mine = await Grain.ViewFor(Visitor.As(Role.Bidder));
        var tasks = (mine?.Tasks ?? []).RemoveAll(task => task.Lot != Lot.Id);
        Talks = mine?.Talks.FirstOrDefault(one => one.Lot == Lot.Id);
        IsAsked = tasks.Any(task => task.Command == "answer_clarification");
        Acts = tasks.RemoveAll(task => !Commands.Contains(task.Command));
        Acts = Talks?.MayLeave == true
            ? Acts.Add(new OpenTask(
                Lot.Id, "leave_talks", null, null,
                ProcurementMethodDefinition.Of(Rules).Cite(NegotiationCitations.Leaving)))
            : Acts;
        return Page();
    }
}
