using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Demo.Methods;

/// <summary>
/// Demonstrates a competitive negotiation (竞争性谈判): four suppliers, two rounds with a change between them, and one withdrawal. The lowest final offer
/// wins.
/// </summary>
internal sealed class DemoNegotiation(DemoTenderContext tender)
{
    private const string NegotiableSubject = "服务要求";

    private static readonly RulePack Pack = RulePack.Load("negotiation/2026");

    private static readonly Money Budget = Money.FromYuan(500_000);

    /// <summary>The initial offers, in yuan. The third supplier starts above the budget and wins.</summary>
    private static readonly ImmutableArray<long> InitialOffers = [492_000, 487_000, 515_000, 499_000];

    private static readonly ImmutableArray<long> FinalOffers = [476_000, 481_000, 468_000];

    private readonly DemoProcurementSteps _purchase = new(tender, Pack);

    private DemoNarrator Narrator => tender.Story;

    public async Task Run()
    {
        Narrator.Chapter("竞争性谈判", "Competitive negotiation");
        var suppliers = tender.Cast.Bidders[..InitialOffers.Length];
        await DemoNotice.Register(tender, "测试检验设备采购", Pack.Name, "测试采购计划（仅供测试）", new LotPlan(DemoTenderContext.Lot, "检验设备", Budget));
        await _purchase.Publish(
            await _purchase.Documents(
                "谈判文件", DemoProcurementSteps.LowestPrice(Budget) with { Talks = new TalkTerms([NegotiableSubject]) }));
        var draw = new DemoPanelDraw(tender);
        await draw.Draw();
        await Narrator.Step(
            "谈判文件发布；三方抽取两名专家，名单密封到评审开始。",
            "The documents are published. Three parties draw two experts, whose names stay sealed until the panel meets.");
        foreach (var (supplier, yuan) in suppliers.Zip(InitialOffers))
        {
            await _purchase.Respond(supplier, DemoProcurementSteps.OpeningListOf(yuan));
        }

        await _purchase.Decrypt(suppliers);
        var negotiation = new DemoNegotiationSteps(tender, await draw.Unseal());
        await negotiation.Begin(isDrawn: true);
        await Narrator.Step("四家的首次响应文件只解密给谈判小组，都符合要求。", "Four initial responses are decrypted only for the panel, and all are compliant.");

        await negotiation.RunRound("请说明安装调试和保修的安排（测试）。", "到货后五日内完成安装，保修两年（测试）。", suppliers);
        await negotiation.Change(NegotiableSubject, "保修期由两年改为三年（测试）。");
        await Narrator.Step(
            "第一轮之后，小组变动保修期；采购人代表确认，同时告知四家。",
            "After the first round, the panel changes the warranty. The purchaser's representative confirms the change, and all four suppliers are notified.");

        await negotiation.RunRound("请按变动后的服务要求重新响应（测试）。", "接受三年保修（测试）。", suppliers[..FinalOffers.Length]);
        await suppliers[^1].Client.LeaveTalks(tender.Id, DemoTenderContext.Lot, "不能提供三年保修（测试）");
        await Narrator.Step("三家签名重新响应，一家退出。", "Three suppliers sign a new response, and one withdraws.");

        await negotiation.Seal(suppliers.Zip(FinalOffers));
        await Narrator.Step(
            "三家密封提交最后报价：中心只有签名的摘要，谁也读不到。",
            "Three suppliers seal their final offers. The centre holds signed digests and cannot read the prices.");
        await negotiation.Open();
        await negotiation.Report();

        var (winner, price) = await _purchase.Award();
        if (winner != suppliers[2].Party || price != Money.FromYuan(FinalOffers.Min()))
        {
            throw new DemoFailedException("the lowest final offer did not win");
        }

        await Narrator.Step(
            $"截止后各家解密，一并开启；最后报价最低的成交：{winner}，{price} 元。",
            "After the deadline, suppliers release their final offers, which are opened together. The lowest wins.");
        await _purchase.Close();
    }
}
