using System.Text;
using Trading.Client;
using Trading.Demo.Deposits;
using Trading.Evaluation.Statements;
using Trading.Grains.Documents;
using Trading.Grains.Ledgers;
using Trading.Grains.Papers;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Deposits;

/// <summary>
/// Tests that irregular deposit payments (too small, late, or from the wrong payer or account) are flagged, and that
/// none is lost or booked twice.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class IrregularPaymentTests
{
    [Fact]
    public async Task Each_irregular_payment_is_flagged_and_held()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var ledger = new DepositLedgerScenario(scenario);
        await ledger.Open();
        var bidders = new TestUser[6];
        for (var i = 0; i < bidders.Length; i++)
        {
            bidders[i] = await scenario.NewBidder(i + 1);
        }

        await RegisterBasicAccount(scenario, bidders[4], "62170005");
        await RegisterBasicAccount(scenario, bidders[5], "62170006");
        host.Clock.Advance(TimeSpan.FromHours(2));
        foreach (var bidder in bidders)
        {
            await (await scenario.Seal(bidder, 1, 900_000_000)).Submit();
        }

        await Pay(0, "199999.99", "62170001");
        await Pay(2, "200000", "62170003", name: "测试投标人3的母公司");
        await Pay(3, "100000", "62170004");
        var notBasic = await Pay(4, "200000", "62179999");
        await Pay(5, "200000", "62170006");
        await Pay(3, "100000", "62170004", "2026-03-23 09:59:59");
        await Pay(1, "200000", "62170002", "2026-03-23 10:00:00");
        await scenario.Close();

        // Importing a truncated bank statement books nothing. The complete statement books each line once, however
        // often it is imported.
        Assert.Equal("BankFileBreaksOff", await GetRefusalCode(() => ledger.Import(file => file[..(file.Length / 2)])));
        Assert.Empty((await ledger.View()).Payments);
        await ledger.Import();
        Assert.Empty((await ledger.Import()).Events);
        var view = await ledger.View();
        Assert.Equal((7, "1,199,999.99", true), (view.Payments.Length, view.Balances[BookAccount.Held].ToString(), view.Agrees));
        Assert.Equal(
            [DepositState.Short, DepositState.Late, DepositState.PayerOther, DepositState.Valid, DepositState.NotBasicAccount, DepositState.Valid],
            bidders.Select(bidder => view.Standings.Single(one => one.Party == bidder.Party).State));
        Assert.Equal(bidders[3].Party, Assert.Single(view.Standings, one => one.IsAccountUnchecked == true).Party);

        // Finance clears the flag by confirming that the payment came from the company's new basic (primary) bank
        // account, whose registration document is still pending.
        await ledger.FirstOfficer.Client.Execute(ledger.Key, new AssignPayment(notBasic, bidders[4].Party, PayerStanding.Own, "开户银行来函：该账户已变更为基本账户"));
        Assert.Equal(DepositState.Valid, (await ledger.View()).Standings.Single(one => one.Party == bidders[4].Party).State);

        async Task<string> Pay(int bidder, string yuan, string account, string at = "2026-03-20 10:00:00", string? name = null) =>
            ledger.Pay(at, yuan, name ?? $"测试投标人{bidder + 1}公司", account, $"投标保证金 {await ledger.CodeOf(bidders[bidder])}");
    }

    [Fact]
    public async Task Bank_guarantees_can_be_claimed_by_the_tenderee_extended_by_the_bidder_and_revoked_by_finance()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var bank = await host.NewParty("测试银行", CentreHost.Code(70), Trading.Proofs.Records.PartyKind.Bidder);
        var guarantor = new TestGuarantor("测试银行", bank.Identity.Key, bank.Identity.Certificate, host.Clock);
        TestUser[] bidders = [await scenario.NewBidder(1), await scenario.NewBidder(2), await scenario.NewBidder(3)];
        host.Clock.Advance(TimeSpan.FromHours(2));
        foreach (var bidder in bidders)
        {
            await (await scenario.Seal(bidder, 1, 900_000_000, LedgerTests.PackageWith(IssueGuarantee(bidder, new DateOnly(2026, 7, 31))))).Submit();
        }

        await scenario.Open(bidders);
        var finance = await host.NewStaff("测试财务员", Role.Finance);
        var key = ILedgerGrain.KeyOf(TenderApiScenario.Id, TenderApiScenario.Lot);
        await host.WaitUntilIdle();
        Assert.Equal(3, (await finance.Client.Ledger(TenderApiScenario.Id, TenderApiScenario.Lot)).Guarantees?.Length);

        // The test opens no deposit bank account for the lot, because every bidder provided a bank guarantee instead of
        // paying.
        var claim = new ClaimGuarantee(
            bidders[0].Party, "bid_revoked", "截止后来函撤销投标", Evaluation.Money.FromYuan(200_000), new BankAccount("测试招标人", "33000011"), [await UploadAttachment(scenario.Tenderee)]);
        var other = await host.NewParty("另一招标人", CentreHost.Code(9), Trading.Proofs.Records.PartyKind.Tenderee, Role.Tenderee);
        other.Client.Role = Role.Tenderee;
        Assert.Equal("LedgerOfOthers", await GetRefusalCode(async () => await other.Client.Execute(key, claim with { Papers = [await UploadAttachment(other)] })));
        await new AwardApiScenario(scenario).AdmitRevocation(bidders[0]);
        await scenario.Tenderee.Client.Execute(key, claim);
        Assert.Equal("GuaranteeClaimedAlready", await GetRefusalCode(() => scenario.Tenderee.Client.Execute(key, claim)));
        await scenario.Tenderee.Client.Execute(key, new AnswerClaim(1, claim.Amount, Trading.Grains.Law.BeijingDay.Of(host.Clock.GetUtcNow()), "银行回单 1 号", [await UploadAttachment(scenario.Tenderee)]));
        Assert.Equal("招标投标法实施条例 第三十五条", Assert.Single((await bidders[0].Client.DepositSlip(TenderApiScenario.Id, TenderApiScenario.Lot)).Claims).Article);

        Assert.Equal("GuaranteeNotTaken", await GetRefusalCode(() => Extend(IssueGuarantee(bidders[1], new DateOnly(2026, 7, 30)))));
        await Extend(IssueGuarantee(bidders[1], new DateOnly(2026, 9, 30)));
        await finance.Client.Execute(key, new RevokeGuarantee(bidders[2].Party, "出函机构来函：该保函不是本行开立", [await UploadAttachment(finance)]));
        var report = await scenario.Tenderee.Client.DepositReport(TenderApiScenario.Id, TenderApiScenario.Lot);
        Assert.Equal((DepositState.GuaranteeWrong, GuaranteeFault.Revoked), report.Standings.Single(one => one.Party == bidders[2].Party) is var revoked ? (revoked.State, revoked.Guarantee!.Fault!.Value) : default);
        Assert.Equal(new DateTimeOffset(2026, 9, 30, 16, 0, 0, TimeSpan.Zero), report.Standings.Single(one => one.Party == bidders[1].Party).Guarantee!.Until);

        byte[] IssueGuarantee(TestUser bidder, DateOnly last) =>
            guarantor.Issue(TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Tenderee.Party, bidder.Party, Evaluation.Money.FromYuan(200_000), last);

        async Task Extend(byte[] letter) =>
            await bidders[1].Client.Execute(key, new ExtendGuarantee(await bidders[1].Client.Upload(new MemoryStream(letter), DocumentClass.Restricted)));
    }

    private static async Task<LedgerPaper> UploadAttachment(TestUser by) => new("来函.pdf", await Upload(by, Guid.NewGuid().ToString()));

    private static Task<Digest> Upload(TestUser by, string text) => by.Client.Upload(new MemoryStream(Encoding.UTF8.GetBytes($"%PDF-1.7 {text}")), DocumentClass.Restricted);

    /// <summary>The company enters its basic account (基本账户) and reception confirms it.</summary>
    internal static async Task RegisterBasicAccount(TenderApiScenario scenario, TestUser company, string number)
    {
        await company.Client.Execute(company.Party, new EnterPaper(
            PaperKind.BasicAccount, await Upload(company, number), new PaperWords("基本存款账户信息", Account: new BankAccount("测试投标人公司", number, "测试银行"))));
        await CheckpointRestartVerifier.Check(scenario.Host.App.Services, "reception");
        await scenario.Reception.Client.Execute(company.Party, new ReviewPaper(1, true));
    }

    private static async Task<string> GetRefusalCode(Func<Task> act) => (await Assert.ThrowsAsync<CentreRefusedException>(act)).Problem.Code!;
}
