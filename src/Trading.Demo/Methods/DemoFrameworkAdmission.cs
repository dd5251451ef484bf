using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Demo.Methods;

/// <summary>
/// Demonstrates admission to a closed framework agreement (封闭式框架协议的征集): five suppliers seal a unit price, and the highest is eliminated.
/// </summary>
internal sealed class DemoFrameworkAdmission(DemoTenderContext tender)
{
    private static readonly RulePack Pack = RulePack.Load("framework/2026");

    /// <summary>The unit prices of the first five demo bidders, in yuan.</summary>
    private static readonly ImmutableArray<long> UnitPrices = [1_000, 980, 1_020, 1_050, 1_100];

    private static readonly Money Ceiling = Money.FromYuan(1_200);

    /// <summary>Runs the tender until it is archived.</summary>
    /// <returns>The admitted suppliers, lowest price first.</returns>
    public async Task<ImmutableArray<Shortlisted>> Run()
    {
        var (cast, purchase) = (tender.Cast, new DemoProcurementSteps(tender, Pack));
        tender.Story.Chapter("封闭式框架协议：征集", "Closed framework agreement: supplier admission");
        await DemoNotice.Register(tender, "测试打印机框架协议征集", Pack.Name, "测试采购方案（仅供测试）", new LotPlan(DemoTenderContext.Lot, "A4 黑白打印机", Money.FromYuan(2_000_000)));
        await purchase.Publish(await purchase.Documents("征集文件", DemoProcurementSteps.LowestPrice(Ceiling)));
        foreach (var (supplier, yuan) in cast.Bidders.Zip(UnitPrices))
        {
            await purchase.Respond(supplier, DemoProcurementSteps.OpeningListOf(yuan));
        }

        await purchase.Decrypt([.. cast.Bidders.Take(UnitPrices.Length)]);
        await purchase.Examine(5);
        await purchase.PublishResult();
        await tender.Send(cast.Tenderee, new DetermineShortlist(DemoTenderContext.Lot));
        var entrants = (await tender.View()).Shortlist!.Parties!.Value;
        if (!entrants.Select(one => one.Price).SequenceEqual(UnitPrices.Order().SkipLast(1).Select(yuan => (Money?)Money.FromYuan(yuan))))
        {
            throw new DemoFailedException("the admitted suppliers are not the four cheapest");
        }

        await tender.Story.Step(
            "五家密封报出单价，公开开标；淘汰百分之二十，其余四家入围。",
            "Five suppliers seal unit prices, which are opened in public. One is eliminated and four are admitted.");
        await purchase.Close();
        return entrants;
    }
}
