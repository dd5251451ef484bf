using System.Collections.Immutable;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Demo;

/// <summary>The demo's bidding (投标): seven bidders submit, one replaces its bid, one withdraws, and an eighth is one millisecond late.</summary>
/// <param name="tender">The demo tender.</param>
/// <param name="schedule">The demo's schedule.</param>
/// <param name="receipts">A folder in which each bidder's receipt is kept as a file, as a bidder would keep it.</param>
/// <param name="deposits">Supplies the guarantee for the bidder that uses one.</param>
internal sealed class DemoBidding(DemoTenderContext tender, DemoSchedule schedule, string receipts, DemoDeposits deposits)
{
    private static readonly ImmutableArray<decimal> Percents = [91.0m, 92.5m, 93.0m, 94.0m, 94.8m, 96.5m, 97.0m];

    /// <summary>The receipts, by bidder index.</summary>
    public Dictionary<int, Receipt> Receipts { get; } = [];

    public async Task Run()
    {
        var narrator = tender.Story;
        narrator.Chapter("投标", "Bidding", $"/tenders/{tender.Id}");
        tender.Clock.JumpTo(schedule.FirstBid);
        foreach (var bidder in tender.Cast.Bidders.Add(tender.Cast.LateBidder))
        {
            await bidder.Client.Follow(tender.Id);
        }

        await Submit(0, version: 1, Percents[0]);
        await narrator.Step(
            "投标人1 在自己的机器上加密并递交，当即收到中心签名的回执。",
            "Bidder 1 seals its bid on its own computer, submits it and immediately receives a signed receipt.");
        narrator.PrintLine($"sealed summary SM3 {Receipts[0].Record.Parts[0].FileSm3}");

        await DemoEnquiries.Ask(tender);
        await DemoNotice.Amend(tender, schedule);
        await DemoEnquiries.Answer(tender);
        var first = tender.Cast.Bidders[0];
        await tender.Send(first, new ConfirmAmendment(
            DemoTenderContext.Lot, await tender.SignTask(first, DemoTenderContext.Lot, "confirm_amendment"), first.Certificate.ToPem()));
        await narrator.Step("投标人1 签字确认修改，不必重新加密。", "Bidder 1 signs to confirm the amendment; its bid does not need to be sealed again.");

        tender.Clock.JumpTo(schedule.LastBids);
        for (var i = 1; i < tender.Cast.Bidders.Length; i++)
        {
            await Submit(i, version: 1, Percents[i]);
        }

        await narrator.Step("投标人2 至 7 加密递交。", "Bidders 2 to 7 seal and submit.");
        await Submit(5, version: 2, 95.5m);
        await narrator.Step("投标人6 以第 2 版替换投标；第 1 版的密文被销毁。", "Bidder 6 replaces its bid with version 2; version 1 is destroyed.");
        await tender.Cast.Bidders[6].Client.Withdraw(tender.Id, DemoTenderContext.Lot, version: 1, "测试撤回");
        await narrator.Step("投标人7 在截止前撤回，密文被销毁。", "Bidder 7 withdraws before the deadline; its ciphertext is destroyed.");
        await AssertBidsAreSecret();
    }

    /// <summary>
    /// Moves the clock past the bid deadline, checks that a late bid is refused, and adds inclusion proofs to the
    /// receipts.
    /// </summary>
    public async Task Close()
    {
        tender.Story.Chapter("投标截止", "Deadline", $"/tenders/{tender.Id}");
        await SubmitLateBid();
        await AddInclusionProofs();
    }

    private async Task Submit(int bidder, long version, decimal percent)
    {
        var person = tender.Cast.Bidders[bidder];
        var bid = await DemoBid.Seal(
            person, await tender.Policy(), percent, version, tender.Entropy, person.EncryptionCertificates,
            item => DemoBillErrors.Of(bidder, item),
            await deposits.GuaranteeOf(bidder));
        Receipts[bidder] = await person.Client.Submit(
            tender.Id, DemoTenderContext.Lot, bid.Files, person.EncryptionCertificates, replaces: version > 1);
    }

    /// <summary>Asserts that the public view reveals no bids and that the host cannot begin the opening early.</summary>
    private async Task AssertBidsAreSecret()
    {
        var lot = await tender.View();
        if (lot.Stage != LotStage.Bidding || lot.Opening is not null)
        {
            throw new DemoFailedException("the public view reveals more than that bidding is open");
        }

        var why = await DemoTenderContext.ExpectRefusal("WrongStage", () => tender.Cast.Organisation.Client.BeginOpening(
            tender.Id, DemoTenderContext.Lot, tender.Cast.Attestation.Encryption, tender.Cast.Supervisor.Encryption));
        await tender.Story.Step(
            $"开标前：谁投标、投了几家，任何人（包括中心）都看不到。提前开标被拒绝：{why}",
            "Before the opening nobody, the centre included, sees who bid or how many. Opening early is refused.");
    }

    private async Task SubmitLateBid()
    {
        var late = tender.Cast.LateBidder;
        var bid = await DemoBid.Seal(late, await tender.Policy(), 90m, 1, tender.Entropy, late.EncryptionCertificates);
        tender.Clock.FreezeAt(schedule.Deadline.AddMilliseconds(1));
        var why = await DemoTenderContext.ExpectRefusal("DeadlinePassed", () => late.Client.Submit(
            tender.Id, DemoTenderContext.Lot, bid.Files, late.EncryptionCertificates));
        await tender.Story.Step($"投标人8 晚到一毫秒，被拒绝：{why}", "Bidder 8 submits one millisecond late and is refused.");
        tender.Clock.JumpTo(schedule.Deadline.AddMilliseconds(1));
    }

    private async Task AddInclusionProofs()
    {
        foreach (var (bidder, receipt) in Receipts.ToList())
        {
            Receipt? complete = null;
            var client = tender.Cast.Bidders[bidder].Client;
            await DemoTenderContext.WaitUntil(
                async () => (complete = await client.Complete(receipt)) is not null,
                "the public log to include a receipt's leaf");
            Receipts[bidder] = complete!;
        }

        await tender.Story.Step(
            "每张回执都补上了透明日志的存在性证明，可离线核验。", "Every receipt now has an inclusion proof from the public log and is verified offline.");
        await SaveReceipts();
    }

    /// <summary>Saves each bidder's receipt for use with <c>trading receipt</c> and <c>trading verify --receipt</c>.</summary>
    private async Task SaveReceipts()
    {
        Directory.CreateDirectory(receipts);
        foreach (var receipt in Receipts.OrderBy(entry => entry.Key).Select(entry => entry.Value))
        {
            var path = Path.GetFullPath(Path.Combine(receipts, $"{receipt.Record.Bidder}.receipt.txt"));
            await File.WriteAllTextAsync(path, receipt.ToText());
            tender.Story.PrintLine(path);
        }
    }
}
