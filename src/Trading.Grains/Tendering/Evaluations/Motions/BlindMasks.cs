using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>Rules for the masks on blind bids. One motion lifts all masks that one member put on one bid.</summary>
internal static class BlindMasks
{
    /// <summary>
    /// Whether a mask needs a majority: it hides a whole file that members can read, the page's mask was lifted before,
    /// or so was another mask of this member.
    /// </summary>
    public static bool NeedsMajority(Evaluation evaluation, int member, CoveredPage page, bool isUnreadable)
    {
        var wasOverruled = evaluation.Carried.Any(
            one => one.Act.Kind == MemberActKind.Mask && evaluation.Masks[one.Act.Number - 1].Member == member);
        var isContested = wasOverruled || evaluation.Masks.Any(one => one.Page == page);
        return evaluation.Rules.MajorityOverturnsActs && (isContested || (page.Page is null && !isUnreadable));
    }

    /// <summary>Returns the open proposal to mask the page, or null.</summary>
    public static MemberAct? ProposalOf(Tender tender, Lot lot, CoveredPage page) => MemberActs.Of(tender, lot)
        .FirstOrDefault(one => one.Kind == MemberActKind.MaskProposal && lot.Evaluation!.Masks[one.Number - 1].Page == page);

    public static string ProposalId(int number) => $"hide {number}";

    /// <summary>Returns the masks in force and the open proposals. Once names are known, blind scores are final.</summary>
    public static IEnumerable<MemberActs.Standing> ActsOf(Tender tender, Lot lot)
    {
        var evaluation = lot.Evaluation!;
        var covered = evaluation.Covered.ToHashSet();
        var adopted = evaluation.Carried.Select(one => one.Act.Id).ToHashSet();
        var latest = evaluation.Masks.Select((mask, index) => (Number: index + 1, Mask: mask))
            .GroupBy(one => one.Mask.Page, (_, all) => all.Last()).ToLookup(one => covered.Contains(one.Mask.Page));
        var masks = from one in latest[true]
                    group one by (one.Mask.Member, one.Mask.Page.Content) into own
                    let first = own.First()
                    let bid = NameOf(tender, lot, first.Mask)
                    select new MemberActs.Standing(
                        new(
                            $"mask {first.Number}", MemberActKind.Mask, first.Number, null,
                            $"第 {own.Key.Member} 号评委遮盖了{bid.Chinese}的 {own.Count()} 处页面或者文件。",
                            $"Member {own.Key.Member} masked {own.Count()} pages or files of {bid.English}."),
                        IsOpen: evaluation.Unblinded.IsEmpty,
                        IsAdverse: true);
        var proposals = from one in latest[false]
                        where one.Mask.IsProposal == true && !adopted.Contains(ProposalId(one.Number)) && evaluation.MarksBlind
                        let bid = NameOf(tender, lot, one.Mask)
                        let page = one.Mask.Page.Page
                        select new MemberActs.Standing(
                            new(
                                ProposalId(one.Number), MemberActKind.MaskProposal, one.Number, null,
                                $"第 {one.Mask.Member} 号评委提议遮盖{bid.Chinese}的{(page is null ? "一个完整的文件" : $"第 {page} 页")}。",
                                $"Member {one.Mask.Member} proposes to mask {(page is null ? "a whole file" : $"page {page}")} of {bid.English}."),
                            IsOpen: true,
                            IsAdverse: false);
        return masks.Concat(proposals);
    }

    /// <summary>Names the bidder of a mask and adds its reason. Use it only once the bidders' names are disclosed.</summary>
    public static MemberAct Disclose(Lot lot, MemberAct act)
    {
        if (act.Kind != MemberActKind.Mask)
        {
            return act;
        }

        var mask = lot.Evaluation!.Masks[act.Number - 1];
        return act with
        {
            Bidder = BidderOf(lot, mask), Chinese = $"{act.Chinese}理由：{mask.Reason}", English = $"{act.English} Reason: {mask.Reason}",
        };
    }

    /// <summary>Returns the masks that a motion against this one lifts.</summary>
    public static IEnumerable<PageCovered> GroupOf(Evaluation evaluation, int number) =>
        from mask in evaluation.Masks.Skip(number - 1).Take(1)
        from one in evaluation.Masks
        where one.Member == mask.Member && one.Page.Content == mask.Page.Content
        select one;

    private static PartyId BidderOf(Lot lot, PageCovered mask) => lot.LiveBids.Select(bid => bid.Bidder)
        .First(bidder => EvaluationViews.PartsOf(lot, bidder).Any(part => part.Content == mask.Page.Content));

    /// <summary>A bid that is shuffled for each criterion has no single code, and its codes must not be linked.</summary>
    private static (string Chinese, string English) NameOf(Tender tender, Lot lot, PageCovered mask)
    {
        var bidder = BidderOf(lot, mask);
        var code = BlindCodeAssigner.CodesOf(tender, lot).FirstOrDefault(one => one.Bidder == bidder && one.Item is null);
        return code is null ? ("一份暗标", "a blind bid") : ($" {code.Code} ", code.Code);
    }
}
