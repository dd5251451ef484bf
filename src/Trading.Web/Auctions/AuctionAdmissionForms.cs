using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Components.FormFields;

namespace Trading.Web.Auctions;

/// <summary>
/// Builds the forms for applying to an auction, confirming membership of a joint bid, and admitting, rejecting or
/// disqualifying applicants.
/// </summary>
internal sealed class AuctionAdmissionForms(IGrainFactory grains, IPartyNames names, PageLocalizer t)
{
    public async Task<IEnumerable<CommandForm>> OfApplicant(Auction auction, PartyId party, DateTimeOffset now)
    {
        var forms = new List<CommandForm>();
        foreach (var bidder in auction.InvitationsOf(party, now))
        {
            var percent = bidder.Partners.First(one => one.Party == party).Percent;
            var members = await DescribeMembers(bidder, isForReception: false);
            forms.Add(JointBid(t, auction.Id, bidder.By.Party, percent, members, auction.Terms!.Deposit));
        }

        var isWaiting = auction.BidderOf(party)?.AwaitsPartners == true;
        if (AuctionRules.Open.Contains(auction.StageAt(now)) && now < auction.Moments!.ApplyUntil && (isWaiting || !auction.HasApplied(party)))
        {
            forms.Add(Application(t, auction.Id, isWaiting, auction.Terms!.AllowsJointBids == true));
        }

        return forms;
    }

    /// <summary>Returns the forms for reviewing the winner. During a hearing, a pass withdraws the allegation.</summary>
    public async Task<IEnumerable<CommandForm>> OfReviewer(Auction auction, Role role)
    {
        var (sold, isReception) = ((AssetSold)auction.Result!, role == Role.Reception);
        var buyer = auction.Bidders[sold.Number];
        var sale = new FormConfirmation(
            new(t["竞得人"], await names.NameOf(sold.Buyer)), new(t["成交价"], $"{sold.Price} {t["元"]}"));
        var pass = Review(t, auction.Id, role, isQualified: true, await DescribeMembers(buyer, isReception), sale)
            with { Downloads = isReception ? AttachmentsOf(auction, buyer) : [] };
        if (AuctionHearingRules.Pending(auction).Any())
        {
            return [pass with { Sentence = $"{pass.Sentence} {t["已告知竞得人，等待监督部门认定；确认合格即撤回告知。"]}", IsOptional = true }];
        }

        return [pass, Review(t, auction.Id, role, isQualified: false, t["先告知竞得人；监督部门认定属实后，成交才作废。"], sale)];
    }

    public async Task<IEnumerable<CommandForm>> OfReception(Auction auction, DateTimeOffset now)
    {
        if (auction.AwaitsReview)
        {
            return AuctionHearingRules.Pending(auction).Any() ? [] : await OfReviewer(auction, Role.Reception);
        }

        var (forms, terms) = (new List<CommandForm>(), auction.Terms!);
        var paid = (await grains.GetGrain<IDepositGrain>(auction.Id.Value).All()).Where(deposit => deposit.Returned is null)
            .ToDictionary(deposit => deposit.Party);
        foreach (var bidder in auction.Bidders.Values.Where(bidder => !bidder.IsAdmitted && AuctionRules.Open.Contains(auction.StageAt(now))))
        {
            var deposit = paid.GetValueOrDefault(bidder.By.Party);
            var rejection = Rejection(t, auction.Id, bidder.Number, await names.NameOf(bidder.By.Party));
            if (deposit is { AwaitsConfirmation: true })
            {
                forms.Add(rejection with { Sentence = $"{t["保证金待财务复核，复核之后才能确认资格。"]} {rejection.Sentence}" });
                continue;
            }

            var sentence = t["{0}。保证金到账 {1} 元，应缴 {2} 元；未足额到账的，不能确认。", await DescribeMembers(bidder, isForReception: true),
                    AuctionLabels.Yuan(deposit?.Amount ?? default), AuctionLabels.Yuan(terms.Deposit)]
                + (terms.Host is { } host && bidder.Certificate?.HolderName == host.Auctioneer.Name ? " " + t["报名人与本场拍卖师同名，请核实；拍卖师不得竞买。"] : "")
                + (bidder.AwaitsPartners ? " " + t["成员尚未全部确认。"] : "")
                + (terms.PostQualification is null ? "" : " " + t["本场资格后审，现在只核对保证金。"])
                + (bidder.Papers.IsEmpty ? " " + t["报名时没有附材料。"] : "");
            forms.Add(Admission(t, auction.Id, bidder.Number, sentence)
                with { Downloads = AttachmentsOf(auction, bidder) });
            forms.Add(rejection);
        }

        var hasAdmitted = auction.Bidders.Values.Any(bidder => bidder.IsAdmitted);
        if (hasAdmitted && AuctionRules.BeforeLots.Contains(auction.StageBehindPause(now)))
        {
            forms.Add(Disqualification(t, auction.Id));
        }

        return forms;
    }

    private static CommandForm Application(
        PageLocalizer t, AuctionId auction, bool isWaiting, bool allowsPartners) => new(
        typeof(ApplyToBid), AuctionEndpoints.TargetOf(auction, Role.Bidder), t["报名竞买"],
        isWaiting ? t["正在等待其他成员登录确认。填写有误的，可以重新报名。"]
            : t["用您的签名证书报名；以后的每次报价都用这张证书签名。竞价结束前，别人只看到竞买号。"],
        [
            RestrictedPdfs("papers", "报名材料（PDF，可以不附；只有受理人员能看到，每次查看都有记录）") with { IsOptional = true },
            .. When(allowsPartners, Partners()),
        ])
    {
        Button = t["报名"], ScriptAdds = ["certificate"],
    };

    private static CommandFormField Partners() => Rows(
        "partners", "联合竞买的其他成员（一行一个：信用代码或者个人平台编号、空格、出资百分比；单独竞买不填）",
        Code("party", ""), Whole("percent", "") with { Unit = "%", Most = 99 }) with
    {
        IsOptional = true, Wrong = "每行填写 18 位代码、空格和整数百分比。",
    };

    private static CommandForm JointBid(
        PageLocalizer t, AuctionId auction, PartyId bidder, int percent, string members, Money deposit) => new(
        typeof(JoinBid), AuctionEndpoints.TargetOf(auction, Role.Bidder), t["确认联合竞买"],
        t["{0}。确认后由第一位成员代表各方缴纳保证金、报价和签约，您不能再单独报名。", members])
    {
        Button = t["确认"], Fixed = new { bidder, percent }, Suffix = bidder.Value,
        Confirmation = new(new(t["联合竞买各方"], members), new(t["保证金（元）"], $"{deposit}")),
    };

    private static CommandForm Admission(PageLocalizer t, AuctionId auction, int number, string sentence) => new(
        typeof(AdmitBidder), AuctionEndpoints.TargetOf(auction, Role.Reception), t["确认竞买资格：{0} 号", number], sentence)
    {
        Button = t["确认资格"], Fixed = new { number }, Suffix = $"{number}",
    };

    private static CommandForm Rejection(PageLocalizer t, AuctionId auction, int number, string name) => new(
        typeof(TurnAwayBidder), AuctionEndpoints.TargetOf(auction, Role.Reception), t["不予确认：{0} 号", number], name,
        Line("reason", "理由"))
    {
        Button = t["不予确认"], Fixed = new { number }, Suffix = $"{number}", IsOptional = true,
    };

    private static CommandForm Disqualification(PageLocalizer t, AuctionId auction) => new(
        typeof(TurnAwayBidder), AuctionEndpoints.TargetOf(auction, Role.Reception), t["取消竞买资格"],
        t["先告知竞买人，认定之前其可以继续报价。监督部门认定属实后取消资格；其报价为最优的，不成交。"],
        Whole("number", "竞买号"), Line("reason", "理由"))
    {
        Button = t["告知竞买人"], IsOptional = true,
    };

    private static CommandForm Review(
        PageLocalizer t, AuctionId auction, Role role, bool isQualified, string sentence, FormConfirmation sale) => new(
        typeof(ReviewBuyer), AuctionEndpoints.TargetOf(auction, role),
        isQualified ? t["资格后审：合格"] : t["资格后审：不合格"], sentence, Line("reason", "审查意见（公开）"))
    {
        Button = t["确认"], Fixed = new { isQualified }, Suffix = isQualified ? "" : "-failed", Confirmation = sale,
        IsOptional = !isQualified,
    };

    private ImmutableArray<FormFact> AttachmentsOf(Auction auction, AuctionBidder bidder) =>
    [
        .. bidder.Papers.Select((paper, index) =>
            new FormFact(t["报名材料 {0}", index + 1], $"/api/auctions/{auction.Id}/papers/{paper}")),
    ];

    /// <summary>
    /// Formats the names of an applicant and its joint-bid partners. Identity numbers are included only for the
    /// centre's reception staff.
    /// </summary>
    private async Task<string> DescribeMembers(AuctionBidder bidder, bool isForReception)
    {
        var members = new List<string>();
        foreach (var (party, percent) in bidder.Partners.Prepend(new(bidder.By.Party, 100 - bidder.Partners.Sum(one => one.Percent))))
        {
            var showsIdentity = isForReception && (party == bidder.By.Party || bidder.Joined.Contains(party));
            var identity = showsIdentity ? await grains.GetGrain<IPartyGrain>(party.Value).IdentityNumber() : null;
            var name = party == bidder.By.Party || bidder.Joined.Contains(party) || !party.IsIndividual() ? await names.NameOf(party) : party.Value;
            members.Add(name + (identity is null ? "" : $" ({identity})") + (percent == 100 ? "" : $" {percent}%"));
        }

        return string.Join(t.IsEnglish ? ", " : "、", members);
    }
}
