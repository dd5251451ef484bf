using System.Collections.Immutable;
using System.Text.Json;
using Trading.Demo.Practice;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Demo.Methods;

/// <summary>Demonstrates consortia (联合体): one wins an open tender, and the two lowest bids are invalid because they share a member.</summary>
internal sealed class DemoConsortia(DemoTenderContext tender)
{
    private static readonly RulePack Pack = RulePack.Load("procurement/2026");

    private static readonly Money Budget = Money.FromYuan(5_000_000);

    /// <summary>Each bid's bidder and partner, by index, and its price in yuan.</summary>
    private static readonly ImmutableArray<(int Bidder, int? Partner, long Yuan)> Bids =
        [(0, 5, 4_650_000), (1, 6, 4_400_000), (2, 6, 4_500_000), (3, null, 4_720_000), (4, null, 4_810_000)];

    private readonly DemoProcurementSteps _purchase = new(tender, Pack);

    private DemoParticipants Cast => tender.Cast;

    private DemoNarrator Narrator => tender.Story;

    public async Task Run()
    {
        Narrator.Chapter("联合体", "Consortia");
        await DemoNotice.Register(tender, "测试机房设备采购", Pack.Name, "测试采购计划（仅供测试）", new LotPlan(DemoTenderContext.Lot, "机房设备", Budget));
        await _purchase.Publish(await _purchase.Documents("招标文件", DemoProcurementSteps.LowestPrice(Budget) with { TakesConsortia = true }));
        await Narrator.Step("公开招标，招标文件载明接受联合体。", "An open tender that accepts consortia is published.");

        foreach (var (bidder, partner, yuan) in Bids)
        {
            var list = DemoProcurementSteps.OpeningListOf(yuan);
            await _purchase.Respond(
                Cast.Bidders[bidder],
                partner is { } other
                    ? SealedConsortiumAgreement.AddTo(
                        JsonSerializer.Deserialize<JsonElement>(list),
                        Agreement(Cast.Bidders[bidder], Cast.Bidders[other]))
                    : list);
        }

        await Narrator.Step(
            "三个联合体各自签署协议，封入牵头人的投标文件；投标人7 在其中两个里。五份投标都被接收：中心不知道谁和谁一起投。",
            "Three consortia sign agreements and seal them in their lead members' bids; bidder 7 belongs to two. All five bids are accepted, because the centre cannot yet see the members.");
        await Open();
        await Evaluate();

        var (winner, price) = await _purchase.Award();
        if ((await tender.View()).Result!.Consortia is not [{ Members: [_, var member] } won] || won.Bidder != winner || member.Party != Cast.Bidders[5].Party)
        {
            throw new DemoFailedException("the result does not name the consortium that wins");
        }

        await Narrator.Step($"投标人1 与投标人6 的联合体以 {price} 元中标，结果载明全体成员。", "The consortium of bidders 1 and 6 wins, and the result names its members.");
        await _purchase.Close();
    }

    /// <summary>Creates a consortium agreement that each member signs with its own certificate.</summary>
    private string Agreement(DemoPerson leader, DemoPerson member) => ConsortiumAgreement
        .Of(new ConsortiumRecord(
            tender.Id.Value,
            DemoTenderContext.Lot.Value,
            [new(leader.Party.Value, leader.Name, 60, "服务器与存储"), new(member.Party.Value, member.Name, 40, "供电与空调")],
            tender.Now))
        .With(leader.Identity.Key, leader.Certificate).With(member.Identity.Key, member.Certificate).ToFile();

    private async Task Open()
    {
        await _purchase.Decrypt([.. Bids.Select(bid => Cast.Bidders[bid.Bidder])]);
        var invalid = (await tender.View()).Opening!.Rows.Select(row => row.Invalid).OfType<InvalidBid>().ToArray();
        if (invalid.Length != 2 || invalid.Any(one => one.Fault != ConsortiumFault.BidsTwice || one.Member != Cast.Bidders[6].Party))
        {
            throw new DemoFailedException("the invalid bids are not exactly the two that share a consortium member");
        }

        await Narrator.Step(
            $"开标时公布各联合体的成员。报价最低的两份都无效：{invalid[0].Chinese}（{invalid[0].Article}）",
            "The opening names all members. The two lowest bids are invalid: one company is in both.");
        Narrator.PrintLine(new Uri(tender.Centre, $"tenders/{tender.Id}/lots/{DemoTenderContext.Lot}/opening-record").ToString());
    }

    private async Task Evaluate()
    {
        var purchaser = Cast.Tenderee;
        if (await purchaser.CanDo(tender, DemoCreditCheck.Command))
        {
            await DemoCreditCheck.LookUp(purchaser.Client, tender.Id, DemoTenderContext.Lot);
        }

        await purchaser.Client.Qualify(tender.Id, DemoTenderContext.Lot);
        await _purchase.Examine(5);
        await Narrator.Step(
            "其余三份通过资格审查和评审；信用查询和评委回避都及于每个成员。",
            "The other three bids qualify and are evaluated. Credit and conflicts of interest are checked for every consortium member.");
    }
}
