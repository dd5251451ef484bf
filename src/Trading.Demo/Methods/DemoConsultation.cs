using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using ScoredKind = Trading.Evaluation.Scoring.TransactionKind;

namespace Trading.Demo.Methods;

/// <summary>
/// Demonstrates a competitive consultation (竞争性磋商) for a public service, where two suppliers suffice. Scoring precedes the opening of final offers,
/// and the better plan wins.
/// </summary>
internal sealed class DemoConsultation(DemoTenderContext tender)
{
    private static readonly RulePack Pack = RulePack.Load("consultation/2026");

    private static readonly Money Budget = Money.FromYuan(800_000);

    /// <summary>The initial offers, in yuan.</summary>
    private static readonly ImmutableArray<long> InitialOffers = [790_000, 775_000];

    private static readonly ImmutableArray<long> FinalOffers = [762_000, 741_000];

    private readonly DemoProcurementSteps _purchase = new(tender, Pack);

    /// <summary>Terms for services, with 80 points scored by the panel and 20 for price.</summary>
    public static LotTerms Terms { get; } = DemoProcurementSteps.LowestPrice(Budget) with
    {
        OpeningList = new OpeningListSchema(
        [
            new("price", "首次报价", OpeningListFieldKind.Price, Money.MaxFen),
            new("supplier", "企业声明（0 其他，1 小微企业，2 分给小微企业三成以上）", OpeningListFieldKind.Integer, 2),
        ]),
        OtherMethod = new ProcurementComposite
        {
            Transaction = ScoredKind.GovernmentProcurement, Price = ProcurementPrice.Customary(ProcurementObject.Services, 20),
            Marks = new MarkMethod
            {
                Items =
                [
                    new("plan", ScoreGroup.Technical, 60) { Name = "服务方案" },
                    new("team", ScoreGroup.Business, 20) { Name = "服务团队" }
                ]
            },
            Ranking = new RankingMethod { TieBreaks = [TieBreak.PriceAscending, TieBreak.TechnicalDescending, TieBreak.Lottery] },
        },
        TieRule = "得分、最后报价和技术得分都相同的，由采购人集体研究确定。",
        Talks = new TalkTerms(["服务要求"], TwoSuffice.PublicServices),
    };

    private DemoNarrator Narrator => tender.Story;

    /// <summary>Builds the JSON of a bid summary (开标一览表) that quotes this price.</summary>
    public static byte[] OpeningListOf(long yuan) => CanonicalJson.Serialize(new ServiceOpeningList(Money.FromYuan(yuan), 0));

    public async Task Run()
    {
        Narrator.Chapter("竞争性磋商", "Competitive consultation");
        var suppliers = tender.Cast.Bidders[..InitialOffers.Length];
        await DemoNotice.Register(tender, "测试居家养老服务采购", Pack.Name, "测试采购计划（仅供测试）", new LotPlan(DemoTenderContext.Lot, "居家养老服务", Budget));
        await _purchase.Publish(await _purchase.Documents("磋商文件", Terms));
        foreach (var (supplier, yuan) in suppliers.Zip(InitialOffers))
        {
            await _purchase.Respond(supplier, OpeningListOf(yuan));
        }

        await _purchase.Decrypt(suppliers);
        var negotiation = new DemoNegotiationSteps(tender, _purchase.ChoosePanel(3));
        await negotiation.Begin();
        await Narrator.Step("只有两家响应；这是政府购买服务项目，可以继续。", "Two suppliers respond, which is enough for a government purchase of services.");

        await negotiation.RunRound("请说明上门服务的人员安排（测试）。", "每个街道两名护理员（测试）。", suppliers);
        await negotiation.Seal(suppliers.Zip(FinalOffers));
        await Narrator.Step("磋商一轮，两家密封提交最后报价。", "After one round, both suppliers seal their final offers.");

        await negotiation.Open();
        await negotiation.Report();
        await Narrator.Step(
            "小组先评分，供应商才解密最后报价；价格分由系统计算。",
            "The panel scores the responses before suppliers release their final offers. Price scores are then calculated.");

        var (winner, price) = await _purchase.Award();
        if (winner != suppliers[0].Party || price != Money.FromYuan(FinalOffers[0]))
        {
            throw new DemoFailedException("the supplier with the highest score did not win");
        }

        await Narrator.Step($"综合得分最高的成交：{winner}，{price} 元。", "The supplier with the highest score wins at its final offer.");
        await _purchase.Close();
    }

    private sealed record ServiceOpeningList(Money Price, int Supplier);
}
