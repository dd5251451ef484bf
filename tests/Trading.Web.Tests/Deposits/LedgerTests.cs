using System.IO.Compression;
using ClosedXML.Excel;
using Trading.Client;
using Trading.Demo.Deposits;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Sealing;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Deposits;

/// <summary>
/// Tests a lot's bid deposit ledger, from matching payments by their reference codes to confirming refunds from a bank
/// statement.
/// </summary>
public sealed class LedgerTests
{
    [Fact]
    public async Task Deposits_are_matched_after_the_deadline_checked_at_the_opening_and_refunded()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var ledger = new DepositLedgerScenario(scenario);
        await ledger.Open();
        TestUser[] bidders = [await scenario.NewBidder(1), await scenario.NewBidder(2), await scenario.NewBidder(3)];
        var absent = await scenario.NewBidder(4);
        host.Clock.Advance(TimeSpan.FromHours(2));
        foreach (var (bidder, i) in bidders.Select((bidder, i) => (bidder, i)))
        {
            await (await scenario.Seal(bidder, 1, 900_000_000 + i)).Submit();
        }

        ledger.Pay("2026-03-20 10:00:00", "200000", "测试投标人1公司", "62170001", $"投标保证金 {await ledger.CodeOf(bidders[0])}");
        ledger.Pay("2026-03-23 09:59:59", "200000", "测试投标人2公司", "62170001", $"保证金{await ledger.CodeOf(bidders[1])}");
        ledger.Pay("2026-03-23 10:00:00", "200000", "测试投标人3公司", "62170003", $"保证金{await ledger.CodeOf(bidders[2])}");
        var unmatched = ledger.Pay("2026-03-23 11:00:00", "200000", "测试投标人4公司", "62170004", "投标保证金");

        // Before the bid deadline, importing a bank statement is refused, and neither bidders nor staff can see any
        // deposit status.
        Assert.Equal("BankFileTooEarly", await GetRefusalCode(() => ledger.Import()));
        Assert.Null((await bidders[0].Client.DepositSlip(TenderApiScenario.Id, TenderApiScenario.Lot)).Standing);
        Assert.Equal("NotFound", await GetRefusalCode(() => scenario.Organiser.Client.DepositReport(TenderApiScenario.Id, TenderApiScenario.Lot)));

        await scenario.Close();
        Assert.Equal("BankFileBreaksOff", await GetRefusalCode(() => ledger.Import(file => file[..^20])));
        Assert.Equal("BankFileAmountWrong", await GetRefusalCode(() => ledger.Import(file => file.Replace(",200000.00,200000.00,", ",200000.005,200000.00,", StringComparison.Ordinal))));
        Assert.Empty((await ledger.View()).Payments);
        await ledger.Import();
        var events = (await ledger.Import()).Events;
        Assert.Empty(events);
        var view = await ledger.View();
        Assert.True(view.Agrees);
        Assert.Equal((4, "600,000.00", "200,000.00"), (view.Payments.Length, view.Balances[BookAccount.Held].ToString(), view.Balances[BookAccount.Unmatched].ToString()));
        Assert.Equal("DepositIsNeeded", await GetRefusalCode(() => Refund(ledger, view.Payments[0].Id)));

        await scenario.Organiser.Client.BeginOpening(TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        var report = await scenario.Tenderee.Client.DepositReport(TenderApiScenario.Id, TenderApiScenario.Lot);
        Assert.Equal(
            [DepositState.Valid, DepositState.Valid, DepositState.Late], bidders.Select(bidder => report.Standings.Single(one => one.Party == bidder.Party).State));
        Assert.Equal(bidders.Take(2).Select(bidder => bidder.Party).ToHashSet(), [.. Assert.Single(report.Shared).Parties]);
        Assert.Equal(DepositState.Late, (await bidders[2].Client.DepositSlip(TenderApiScenario.Id, TenderApiScenario.Lot)).Standing!.State);

        // A payer without a bid can be refunded at once. The bidders' deposits are still held.
        Assert.Equal("DepositIsNeeded", await GetRefusalCode(() => Refund(ledger, view.Payments[0].Id)));
        await ledger.FirstOfficer.Client.Execute(ledger.Key, new AssignPayment(unmatched, absent.Party, PayerStanding.Own, "银行回单"));
        await Refund(ledger, unmatched);
        Assert.Equal("BatchUnknown", await GetRefusalCode(() => ledger.FirstOfficer.Client.PaymentFile(ledger.Key, 1, "icbc")));
        Assert.Equal("BatchOfOwn", await GetRefusalCode(() => ledger.FirstOfficer.Client.Execute(ledger.Key, new ReleaseRefunds(1))));
        await ledger.SecondOfficer.Client.Execute(ledger.Key, new ReleaseRefunds(1));
        using var workbook = new XLWorkbook(await CopyToMemory(await ledger.SecondOfficer.Client.PaymentFile(ledger.Key, 1, "icbc")));
        var cells = workbook.Worksheets.Single().Row(2).CellsUsed().Select(cell => cell.GetString()).ToArray();
        Assert.Contains("62170004", cells);
        Assert.Contains("TBJ0001-001", cells);

        // A refund is complete only when a statement shows it.
        Assert.Equal(PaymentStage.Refunding, (await ledger.View()).Payments.Single(one => one.Id == unmatched).Stage);
        await ledger.Refund(1);
        await ledger.Import();
        view = await ledger.View();
        Assert.Equal((PaymentStage.Refunded, true), (view.Payments.Single(one => one.Id == unmatched).Stage, view.Agrees));
    }

    [Fact]
    public async Task A_bank_statement_submitted_encrypted_opens_only_after_the_bid_deadline_and_with_the_right_key()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var ledger = new DepositLedgerScenario(scenario);
        await ledger.Open();
        ledger.Pay("2026-03-20 10:00:00", "200000", "测试投标人1公司", "62170001", "投标保证金");
        byte[] key = [.. Enumerable.Range(1, StatementBox.KeySize).Select(i => (byte)i)];
        var sealedOne = StatementBox.Seal(ledger.Key, ledger.Statement, key, CentreHost.Entropy);
        var box = await ledger.FirstOfficer.Client.HandInStatement(ledger.Key, sealedOne);
        Assert.Equal("BankFileTooEarly", await GetRefusalCode(() => ledger.FirstOfficer.Client.OpenStatement(ledger.Key, box, key)));
        host.Clock.MoveTo(TenderApiScenario.Deadline);
        Assert.Equal("BoxNotOpened", await GetRefusalCode(() => ledger.FirstOfficer.Client.OpenStatement(ledger.Key, box, new byte[StatementBox.KeySize])));
        Assert.Equal("BankFileUnreadable", await GetRefusalCode(() => ledger.FirstOfficer.Client.ImportStatement(ledger.Key, new MemoryStream(sealedOne))));
        await ledger.FirstOfficer.Client.OpenStatement(ledger.Key, box, key);
        Assert.Single((await ledger.View()).Payments);
    }

    [Fact]
    public async Task No_statement_is_imported_while_an_outage_holds_the_deadline()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var ledger = new DepositLedgerScenario(scenario);
        await ledger.Open();
        ledger.Pay("2026-03-20 10:00:00", "200000", "测试投标人1公司", "62170001", "投标保证金");
        await host.Restart(() => Task.Run(() => host.Clock.MoveTo(TenderApiScenario.Deadline.AddMinutes(1))));

        Assert.Equal("BankFileTooEarly", await GetRefusalCode(() => ledger.Import()));
        Assert.Empty((await ledger.View()).Payments);

        await scenario.Tenderee.Client.Execute(scenario.Tender, new KeepDeadline("中断没有影响投标"));
        await ledger.Import();
        Assert.Single((await ledger.View()).Payments);
    }

    [Fact]
    public async Task A_guarantee_in_a_sealed_bid_replaces_the_deposit()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var bank = await host.NewParty("测试银行", CentreHost.Code(70), Trading.Proofs.Records.PartyKind.Bidder);
        var guarantor = new TestGuarantor("测试银行", bank.Identity.Key, bank.Identity.Certificate, host.Clock);
        TestUser[] bidders = [await scenario.NewBidder(1), await scenario.NewBidder(2), await scenario.NewBidder(3)];
        host.Clock.Advance(TimeSpan.FromHours(2));
        foreach (var (i, bidder) in bidders.Index())
        {
            var letter = guarantor.Issue(
                TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Tenderee.Party, bidder.Party, Evaluation.Money.FromYuan(i == 1 ? 100_000 : 200_000), new DateOnly(2026, 7, 31));
            await (await scenario.Seal(bidder, 1, 900_000_000 + i, i == 2 ? null : PackageWith(letter))).Submit();
        }

        await scenario.Open(bidders);
        await host.WaitUntilIdle();
        var report = await scenario.Tenderee.Client.DepositReport(TenderApiScenario.Id, TenderApiScenario.Lot);
        Assert.Equal(DepositState.Valid, report.Standings.Single(one => one.Party == bidders[0].Party).State);
        var wrong = report.Standings.Single(one => one.Party == bidders[1].Party);
        Assert.Equal((DepositState.GuaranteeWrong, GuaranteeFault.AmountShort), (wrong.State, wrong.Guarantee!.Fault));
        Assert.Equal(2, report.Standings.Length);
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Extended)]
    public async Task A_statement_of_5000_lines_is_booked_and_a_longer_one_is_refused()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var ledger = new DepositLedgerScenario(scenario);
        await ledger.Open();
        host.Clock.MoveTo(TenderApiScenario.Deadline.AddHours(1));
        for (var line = 0; line < 5_000; line++)
        {
            ledger.Pay("2026-03-20 10:00:00", "200000", "测试付款人", $"6217{line:D4}", "投标保证金");
        }

        await ledger.Import();
        ledger.Pay("2026-03-20 10:00:00", "200000", "测试付款人", "62179999", "投标保证金");

        Assert.Equal("BankFileTooLong", await GetRefusalCode(() => ledger.Import()));
        Assert.Equal(5_000, (await ledger.View()).Payments.Length);
    }

    [Theory]
    [InlineData(false, "ForfeitureNeedsHearing")]
    [InlineData(true, "ForfeitureNeedsEvidence")]
    public async Task Only_the_tenderee_can_forfeit_a_deposit_and_only_on_a_legal_ground(
        bool hasLegacyTerms, string unproven)
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new TenderApiScenario(host) { HasLegacyTerms = hasLegacyTerms };
        await scenario.Publish();
        var ledger = new DepositLedgerScenario(scenario);
        await ledger.Open();
        TestUser[] bidders = [await scenario.NewBidder(1), await scenario.NewBidder(2), await scenario.NewBidder(3)];
        host.Clock.Advance(TimeSpan.FromHours(2));
        foreach (var bidder in bidders)
        {
            await (await scenario.Seal(bidder, 1, 900_000_000)).Submit();
        }

        ledger.Pay("2026-03-20 10:00:00", "250000", "测试投标人1公司", "62170001", $"投标保证金 {await ledger.CodeOf(bidders[0])}");
        await scenario.Close();
        await ledger.Import();
        var other = await host.NewParty("另一招标人", CentreHost.Code(9), Trading.Proofs.Records.PartyKind.Tenderee, Role.Tenderee);
        other.Client.Role = Role.Tenderee;
        var forfeit = new KeepDeposit(bidders[0].Party, "bid_revoked", "截止后来函撤销投标");
        Assert.Equal("LedgerOfOthers", await GetRefusalCode(() => other.Client.Execute(ledger.Key, forfeit)));
        Assert.Equal("BiddersStillSecret", await GetRefusalCode(() => scenario.Tenderee.Client.Execute(ledger.Key, forfeit)));
        await scenario.Organiser.Client.BeginOpening(TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        var claimed = new ForfeitureFacts([new CheckedGround("bid_revoked", "", GroundSupport.Shown)], IsAwaited: true);
        Assert.Equal(unproven, await GetRefusalCode(() => scenario.Tenderee.Client.Execute(ledger.Key, forfeit with { Facts = claimed })));
        if (!hasLegacyTerms)
        {
            await scenario.RunToPriceReading(bidders);
            await new AwardApiScenario(scenario).AdmitRevocation(bidders[0]);
        }

        var letter = await scenario.Tenderee.Client.Upload(new MemoryStream("%PDF-1.7 撤销函"u8.ToArray()), Trading.Grains.Documents.DocumentClass.Restricted);
        await scenario.Tenderee.Client.Execute(ledger.Key, forfeit with { Papers = [new LedgerPaper("撤销函.pdf", letter)] });
        var forfeited = (await ledger.View()).Payments.Single(payment => payment.Forfeited is not null);
        Assert.Equal(("200,000.00", "招标投标法实施条例 第三十五条"), (forfeited.Amount.ToString(), forfeited.Forfeited));
    }

    internal static byte[] PackageWith(byte[] letter)
    {
        using var package = new MemoryStream();
        using (var zip = new ZipArchive(package, ZipArchiveMode.Create, leaveOpen: true))
        {
            using var entry = zip.CreateEntry("资格/投标保函.guarantee").Open();
            entry.Write(letter);
        }

        return package.ToArray();
    }

    private static Task Refund(DepositLedgerScenario ledger, string payment) => ledger.FirstOfficer.Client.PrepareRefunds(ledger.Key, new DateOnly(2026, 3, 23), [new RefundRequest(payment)]);

    private static async Task<string> GetRefusalCode(Func<Task> act) => (await Assert.ThrowsAsync<CentreRefusedException>(act)).Problem.Code!;

    private static async Task<MemoryStream> CopyToMemory(Stream stream)
    {
        var whole = new MemoryStream();
        await using (stream)
        {
            await stream.CopyToAsync(whole);
        }

        whole.Position = 0;
        return whole;
    }
}
