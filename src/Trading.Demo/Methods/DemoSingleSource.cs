using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Demo.Methods;

/// <summary>
/// Demonstrates a single-source procurement (单一来源) that is large enough to need public notice and approval. An
/// objection to the notice is answered with a further justification. After approval, the price is negotiated down to
/// within the budget.
/// </summary>
internal sealed class DemoSingleSource(DemoTenderContext tender)
{
    private const long InitialPrice = 5_200_000;

    private const long AgreedPrice = 4_850_000;

    private static readonly RulePack Pack = RulePack.Load("single-source/2026");

    private static readonly Money Budget = Money.FromYuan(5_000_000);

    private readonly DemoProcurementSteps _purchase = new(tender, Pack);

    private DemoParticipants Cast => tender.Cast;

    private DemoNarrator Narrator => tender.Story;

    private DemoPerson Supplier => Cast.Bidders[0];

    public async Task Run()
    {
        Narrator.Chapter("单一来源", "Single source");
        await DemoNotice.Register(
            tender, "测试专用检测设备采购", Pack.Name, "测试采购计划（仅供测试）",
            new LotPlan(DemoTenderContext.Lot, "检测设备", Budget) { ReachesThreshold = true });
        var documents = await _purchase.Documents("单一来源采购文件", DemoProcurementSteps.LowestPrice(Budget) with { TieRule = null, TakesConsortia = false });
        await RunPublicNotice();

        var early = await DemoTenderContext.ExpectRefusal(nameof(SingleSourceRefusal.SourceNotApproved), () => _purchase.Publish(documents));
        await tender.Send(Cast.Tenderee, new NoteSourceApproval(DemoTenderContext.Lot, "测试市财政局", "测财采 1 号（仅供测试）", BeijingDay.Of(tender.Now)));
        await _purchase.Publish(documents);
        await Narrator.Step($"批准之前发出采购文件被拒绝：{early}登记批准之后发出。", "Publishing the documents is refused until the approval is recorded.");

        await DemoTenderContext.ExpectRefusal(
            nameof(TenderRefusal.NotInvited),
            () => _purchase.Respond(Cast.Bidders[1], DemoProcurementSteps.OpeningListOf(AgreedPrice)));
        await _purchase.Respond(Supplier, DemoProcurementSteps.OpeningListOf(InitialPrice));
        await _purchase.Decrypt([Supplier]);
        await Narrator.Step("只有拟定的供应商能够响应；它的首次报价高于预算。", "Only the named supplier can respond. Its initial price is above the budget.");

        var negotiation = new DemoNegotiationSteps(tender, _purchase.ChoosePanel(3));
        await negotiation.Begin();
        await negotiation.RunRound("请说明成本和同类项目的合同价格。", "成本和三份同类合同见附表，价格可以下调。", [Supplier]);
        await negotiation.Seal([(Supplier, AgreedPrice)]);
        await negotiation.Open();
        await negotiation.Report();
        await Narrator.Step(
            "协商小组与它商定价格；供应商签署最后报价，全体成员签署协商记录。",
            "The panel negotiates a price. The supplier signs its final offer, and all members sign the negotiation record.");

        var (winner, price) = await _purchase.Award();
        if (winner != Supplier.Party || price != Money.FromYuan(AgreedPrice))
        {
            throw new DemoFailedException("the result is not the price that was agreed");
        }

        await Narrator.Step($"成交结果公告：{winner}，{price} 元。", "The result is published.");
        await _purchase.Close();
    }

    private async Task RunPublicNotice()
    {
        await tender.Send(Cast.Tenderee, new StateSource(DemoTenderContext.Lot, new SourceCase(
            SourceGround.OnlySupplier, "所需的检测方法有不可替代的专利，只有专利权人能够供应（仅供测试）。", Supplier.Party, Supplier.Name, "测试路一号", "采购人：测试联系人 000-1\n财政部门：测试联系人 000-2")
        {
            Opinions = [new SourceOpinion("测试论证专家一", "测试研究院", "高级工程师", "该专利不能绕开。")],
        }));
        var until = (await tender.View()).Invitation!.Source!.Source!.Stated.Until!.Value;
        await Narrator.Step("采购人说明理由和供应商，连同专业人员的意见公示五个工作日。", "The legal ground, the supplier and an expert's opinion are published for five working days.");
        Narrator.PrintLine(new Uri(tender.Centre, $"tenders/{tender.Id}/lots/{DemoTenderContext.Lot}/source").ToString());

        await tender.Send(Cast.Bidders[1], new ObjectToSource(DemoTenderContext.Lot, "本公司的设备也能完成这项检测（测试异议）。"));
        tender.Clock.JumpTo(DemoCalendar.First(until, new TimeSpan(10, 0, 0), DemoCalendar.IsWorkingDay));
        await tender.Send(Cast.Tenderee, new ArgueSource(
            DemoTenderContext.Lot, IsUpheld: false, "异议人的设备达不到所需的检出限。", [new SourceOpinion("测试论证专家二", "测试大学", "教授", "两种设备不能互相替代。")]));
        await Narrator.Step(
            "另一家供应商提出异议；公示期满后补充论证，异议不能成立。",
            "Another supplier objects. After the public notice period, a supplementary justification finds the objection unfounded.");
    }
}
