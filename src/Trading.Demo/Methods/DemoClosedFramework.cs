using Trading.Evaluation;
using Trading.Grains.Documents;
using Trading.Grains.Frameworks;
using Trading.Grains.Law;

namespace Trading.Demo.Methods;

/// <summary>Demonstrates a closed framework agreement (封闭式框架协议): the four admitted suppliers sign and compete again for a call-off.</summary>
internal sealed class DemoClosedFramework(DemoTenderContext tender)
{
    private static readonly FrameworkItem Item = new(DemoTenderContext.Lot, "A4 黑白打印机", "台", "自动双面，三年上门保修", Money.FromYuan(1_200));

    private readonly FrameworkId _id = FrameworkId.Of(tender.Id);

    private DemoParticipants Cast => tender.Cast;

    public async Task Run()
    {
        var (narrator, steps, organiser) = (tender.Story, new DemoFrameworkSteps(tender, _id), Cast.Tenderee.Client);
        var entrants = await new DemoFrameworkAdmission(tender).Run();
        narrator.Chapter("封闭式框架协议：订立与第二阶段", "Closed framework agreement: signatures and call-offs");
        await steps.Begin(await steps.Terms("测试打印机框架协议", "catalogue", CallOffWay.SecondRound, Item) with { MayBuyOutside = true }, tender.Id);
        foreach (var (index, entrant) in entrants.Index())
        {
            await steps.AdmitSupplier(Cast.Bidders.Single(one => one.Party == entrant.Party), $"测试牌 P{index + 1}");
        }

        await DemoTenderContext.ExpectRefusal("EntrantUnknown", () => steps.Apply(Cast.Bidders[entrants.Length], "测试牌 P9"));
        await organiser.Execute(_id, new NoteAgreementsFiled(BeijingDay.Of(tender.Now)));
        await narrator.Step(
            "四家入围供应商按各自的报价签订框架协议，产品和协议价格公开；被淘汰的不能加入。",
            "The four suppliers sign at their own prices, and the catalogue is published. The eliminated supplier cannot join.");

        await SecondRound();
        await steps.Sign(1, Cast.Bidders[0]);
        var outsider = new Outsider(Cast.LateBidder.Party, Cast.LateBidder.Name, "测试牌 P1", Money.FromYuan(950));
        var outside = new BuyOutside(
            DemoFrameworkSteps.Demand(Item.Id, 2),
            outsider,
            BeijingDay.Of(tender.Now),
            await DemoFrameworkSteps.Upload(Cast.Tenderee, "询价记录", DocumentClass.Restricted));
        await DemoTenderContext.ExpectRefusal(
            "OutsideNotCheaper",
            () => organiser.Execute(_id, outside with { Outsider = outsider with { Price = Money.FromYuan(980) } }));
        await organiser.Execute(_id, outside);
        await narrator.Step(
            "双方签署合同。另一笔以低于所有协议价格的 950 元向非入围供应商采购，抄送后公告。",
            "Both sign. Another purchase goes to an outsider at 950, below every agreed price, and is published.");

        await steps.End(2, Money.FromYuan(11_800));
    }

    /// <summary>
    /// Runs second-round bidding for a call-off. The first supplier's agreed price is 1,000 yuan, and the second's is
    /// 980.
    /// </summary>
    private async Task SecondRound()
    {
        var (purchaser, a, b) = (Cast.Tenderee.Client, Cast.Bidders[0], Cast.Bidders[1]);
        var until = FrameworkPack.Current.Response(tender.Now, DemoCalendar.Days).NotBefore!.Value.AddHours(17).ToUniversalTime();
        await purchaser.Execute(_id, new OpenSecondRound(DemoFrameworkSteps.Demand(Item.Id, 10), Money.FromYuan(1), until));
        await a.Client.Offer(_id, 1, Money.FromYuan(990));
        await DemoTenderContext.ExpectRefusal("AboveAgreedPrice", () => b.Client.Offer(_id, 1, Money.FromYuan(985)));
        await tender.Story.Step(
            "二次竞价邀请全部四家。一家报 990 元；另一家的 985 元高于它自己的协议价格，被拒绝。",
            "All four are invited to second-round bidding. One offers 990; another's offer of 985 is refused because it exceeds that supplier's agreed price.");

        await Cast.Supervisor.Client.Execute(_id, new StopFramework("测试财监〔2027〕1号", "测试：核查。", BeijingDay.Of(tender.Now)));
        await DemoTenderContext.ExpectRefusal("FrameworkHeld", () => b.Client.Offer(_id, 1, Money.FromYuan(975)));
        tender.Clock.JumpTo(BeijingDay.EndOf(BeijingDay.Of(tender.Now)));
        await DemoTenderContext.WaitUntil(async () => (await purchaser.CallOff(_id, 1)).Round!.Until > until, "the suspension to end");
        await tender.Story.Step(
            "监督部门暂停一日，期间不能报价；届满自动恢复，竞价补足一日。",
            "The authority suspends the agreement for a day, during which no offers are accepted. It resumes automatically, and the round is extended by a day.");

        tender.Clock.JumpTo((await purchaser.CallOff(_id, 1)).Round!.Until);
        await DemoTenderContext.WaitUntil(async () => (await purchaser.CallOff(_id, 1)).Award?.Supplier == a.Party, "the lowest offer to win");
        await tender.Story.Step("时间到，报价最低的成交，结果随即公告。", "At the deadline the lowest offer wins, and the result is published immediately.");
    }
}
