using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Demo.Methods;

/// <summary>Demonstrates a request for quotations (询价). Of four quotations, only the lowest is disclosed outside the panel.</summary>
internal sealed class DemoQuotation(DemoTenderContext tender)
{
    private static readonly RulePack Pack = RulePack.Load("quotation/2026");

    /// <summary>The quotations in yuan. The last exceeds the budget.</summary>
    private static readonly ImmutableArray<long> Quotations = [482_000, 465_000, 498_000, 530_000];

    private static readonly Money Budget = Money.FromYuan(500_000);

    private readonly DemoProcurementSteps _purchase = new(tender, Pack);

    private DemoParticipants Cast => tender.Cast;

    private DemoNarrator Narrator => tender.Story;

    public async Task Run()
    {
        Narrator.Chapter("询价", "Request for quotations");
        await DemoNotice.Register(tender, "测试办公设备采购", Pack.Name, "测试采购计划（仅供测试）", new LotPlan(DemoTenderContext.Lot, "办公设备", Budget));
        await _purchase.Publish(await _purchase.Documents("询价通知书", DemoProcurementSteps.LowestPrice(Budget)));
        await Narrator.Step("询价通知书发布：货物，每家一次报价，最低者成交。", "The request is published: goods, one price each, and the lowest wins.");
        foreach (var (supplier, yuan) in Cast.Bidders.Zip(Quotations))
        {
            await _purchase.Respond(supplier, DemoProcurementSteps.OpeningListOf(yuan));
        }

        await Narrator.Step("四家供应商各自密封报价并递交。", "Four suppliers seal and submit their quotations.");
        await Decrypt();
        await _purchase.Examine(3);
        await Narrator.Step(
            "两名专家和一名采购人代表审查资格与响应，按报价由低到高推荐。",
            "Two experts and the purchaser's representative review all quotations and rank the lowest first.");
        var (winner, price) = await _purchase.Award();
        if (winner != Cast.Bidders[1].Party || price != Money.FromYuan(Quotations.Min()))
        {
            throw new DemoFailedException("the lowest quotation did not win");
        }

        await Narrator.Step($"成交结果公告：{winner}，{price} 元。其他供应商的名称和报价不公开。", "The result names the winner and its price, and nobody else.");
        await _purchase.Close();
    }

    private async Task Decrypt()
    {
        await _purchase.Decrypt([.. Cast.Bidders.Take(Quotations.Length)]);
        var (publicView, host) = (await tender.View(), (await Cast.Organisation.Client.Mine(tender.Id)).Openings.Single().Opening);
        if (publicView.Opening is not null
            || publicView.Stage != LotStage.Bidding
            || host.Rows.Length != Quotations.Length
            || host.Rows.Any(row => row.Price is not null))
        {
            throw new DemoFailedException("the responses are visible outside the panel");
        }

        await Narrator.Step(
            "响应文件由供应商与保管人共同解密，只交询价小组；外人看不到有几家，主持人看不到报价。",
            "Suppliers and custodians decrypt the responses only for the panel. Outsiders cannot see how many there are, and the host sees no prices.");
    }
}
