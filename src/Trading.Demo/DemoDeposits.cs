using Trading.Client;
using Trading.Demo.Deposits;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Proofs.Primitives;

namespace Trading.Demo;

/// <summary>
/// Demonstrates bid deposits (保证金). Each bidder pays with a payment code that only it knows. After the bid deadline,
/// the payments are matched to the bidders. Two officers later refund them with interest.
/// </summary>
internal sealed class DemoDeposits(DemoTenderContext tender)
{
    private readonly TestBank _bank = new(new BankAccount("测试公共资源交易中心", TestBank.NumberFor(tender.Id.Value), "测试银行营业部"), tender.Clock);

    /// <summary>The index of the bidder that submits a guarantee instead of paying.</summary>
    private const int GuaranteeBidderIndex = 4;

    private Money _creditedInterest;

    private string LedgerKey => ILedgerGrain.KeyOf(tender.Id, DemoTenderContext.Lot);

    private CentreClient Finance => tender.Cast.Finance.Client;

    private DateOnly Today => BeijingDay.Of(tender.Clock.GetUtcNow());

    public async Task Open()
    {
        await Finance.OpenLedger(tender.Id, DemoTenderContext.Lot, _bank.Account);
        await tender.Story.Step(
            "财务为标段设立收款账户；每家投标人在自己的页面看到只属于它的缴款码。",
            "Finance sets the lot's deposit account. Each bidder sees its own payment code on its page.");
    }

    /// <summary>
    /// Returns the guarantee letter to include in a bidder's bid; null if the bidder pays a deposit instead.
    /// </summary>
    public async Task<byte[]?> GuaranteeOf(int bidder)
    {
        if (bidder != GuaranteeBidderIndex)
        {
            return null;
        }

        var (key, encryption) = (Sm2PrivateKey.Generate(tender.Entropy), Sm2PrivateKey.Generate(tender.Entropy));
        var (certificate, _) = await Finance.Certify("测试银行营业部", DemoCreditCodes.Of(90), key, encryption.PublicKey);
        var policy = await tender.Cast.Tenderee.Client.Tender(tender.Id);
        var terms = policy.Documents!.Lots.Single(lot => lot.Lot == DemoTenderContext.Lot);
        return new TestGuarantor("测试银行营业部", key, certificate, tender.Clock).Issue(
            tender.Id, DemoTenderContext.Lot, tender.Cast.Tenderee.Party, tender.Cast.Bidders[bidder].Party, terms.Bond,
            BeijingDay.Of(policy.Schedule!.Opening).AddDays(terms.BidValidityDays + 28));
    }

    /// <summary>
    /// Has all bidders but one pay their deposits. The sixth forgets its payment code, and the seventh has withdrawn
    /// its bid.
    /// </summary>
    public async Task Pay()
    {
        foreach (var (i, bidder) in tender.Cast.Bidders.Index().Where(one => one.Index != GuaranteeBidderIndex))
        {
            var slip = await bidder.Client.DepositSlip(tender.Id, DemoTenderContext.Lot);
            _bank.Book(AccountOf(bidder, i), Money.FromYuan(180_000), i == 5 ? "投标保证金" : $"投标保证金 {PaymentCode.Format(slip.Code!)}");
        }

        var why = await DemoTenderContext.ExpectRefusal("BankFileTooEarly", () => Finance.ImportStatement(LedgerKey, new MemoryStream(_bank.Statement())));
        await tender.Story.Step(
            $"六家缴纳保证金，一家把电子保函封在投标文件里。财务提前导入银行流水被拒绝：{why}",
            "Six bidders pay deposits, and one seals a guarantee inside its bid. Finance is refused early access to the bank statement.");
    }

    /// <summary>Imports the bank statement after the deadline and assigns the unmatched payment manually.</summary>
    public async Task Match()
    {
        await Finance.ImportStatement(LedgerKey, new MemoryStream(_bank.Statement()));
        var unmatched = (await Finance.Ledger(tender.Id, DemoTenderContext.Lot)).Payments.Single(payment => payment.Party is null);
        await Finance.Execute(LedgerKey, new AssignPayment(unmatched.Id, tender.Cast.Bidders[5].Party, PayerStanding.Own, "付款单位持银行回单说明"));
        var ledger = await Finance.Ledger(tender.Id, DemoTenderContext.Lot);
        if (!ledger.Agrees || ledger.Standings.Any(one => one.State != DepositState.Valid) || ledger.Standings.Length != tender.Cast.Bidders.Length - 1)
        {
            throw new DemoFailedException("the recorded deposits do not match the payments");
        }

        await tender.Story.Step(
            "截止后导入银行流水：五笔按缴款码自动认领，一笔没有写用途，由财务凭回单认领；账面与银行余额一致到分。",
            "After the deadline, the bank statement is posted. Five payments are matched by code, and one without a reference by its payment slip. The ledger reconciles to the fen.");
        tender.Story.PrintLine(new Uri(tender.Centre, $"tenders/{tender.Id}/lots/{DemoTenderContext.Lot}/ledger").ToString());
    }

    /// <summary>Waits until the guarantee in the opened bid has been verified automatically.</summary>
    public async Task Verify()
    {
        await DemoTenderContext.WaitUntil(
            async () => (await Finance.Ledger(tender.Id, DemoTenderContext.Lot)).Standings.Length > 0
                && (await tender.Cast.Tenderee.Client.DepositReport(tender.Id, DemoTenderContext.Lot)).Standings
                    is var all
                && all.All(one => one.State == DepositState.Valid)
                && all.Any(one => one.Guarantee is not null),
            "the guarantee to be verified");
        await tender.Story.Step(
            "开标后自动核验电子保函：签名、受益人、金额和有效期都符合。保费多少，中心不问。",
            "The guarantee's signature, beneficiary, amount and period are verified at the opening. The bidder need not disclose its fee.");
    }

    /// <summary>Refunds all deposits with interest after the contract is signed. One refund bounces and is sent again.</summary>
    public async Task RefundAll()
    {
        var (cast, narrator) = (tender.Cast, tender.Story);
        _bank.Close(AccountOf(cast.Bidders[2], 2).Number);
        var interest = await Refund(payment => new RefundRequest(payment.Id));
        await narrator.Step(
            $"合同签订，退还全部保证金和银行存款利息 {interest} 元：一人制单，另一人签名放行，银行流水显示到账才算退还。",
            $"After the contract is signed, all deposits are refunded with {interest} yuan of interest. One officer prepares the refunds, another signs them, and the bank statement must confirm them.");

        var moved = AccountOf(cast.Bidders[2], 2) with { Number = "6217009900000099" };
        await Refund(payment => new RefundRequest(payment.Id, To: moved, Reason: "原账户已销户，投标人来函更换账户"));
        var ledger = await Finance.Ledger(tender.Id, DemoTenderContext.Lot);
        if (!ledger.Agrees || ledger.Payments.Any(payment => payment.Stage != PaymentStage.Refunded))
        {
            throw new DemoFailedException("some deposits were not refunded");
        }

        if (await cast.Tenderee.Client.FindTask(tender.Id, DemoTenderContext.Lot, "note_refund") is not null)
        {
            throw new DemoFailedException("the tender has not recorded the deposit refunds");
        }

        await narrator.Step(
            "一笔因账户销户被银行退回，重新在管，改付新账户后到账；全部退清后，项目自动登记退还。",
            "The bank returns one refund because the account is closed, so it is held and then paid to a new account. After the last payment, the tender records the refund automatically.");
    }

    /// <summary>
    /// Refunds all held deposits: one finance officer prepares the batch, a second approves it, and the bank pays.
    /// Returns the interest paid.
    /// </summary>
    private async Task<Money> Refund(Func<Payment, RefundRequest> createRequest)
    {
        var held = (await Finance.Ledger(tender.Id, DemoTenderContext.Lot)).Payments.Where(payment => payment.Stage == PaymentStage.Held);
        await Finance.PrepareRefunds(LedgerKey, Today, [.. held.Select(createRequest)]);
        var second = tender.Cast.SecondFinance.Client;
        var batch = (await second.Ledger(tender.Id, DemoTenderContext.Lot)).Batches[^1];
        await DemoTenderContext.ExpectRefusal("BatchOfOwn", () => Finance.Execute(LedgerKey, new ReleaseRefunds(batch.Number)));
        await second.Execute(LedgerKey, new ReleaseRefunds(batch.Number));
        using var file = new MemoryStream();
        await using (var download = await second.PaymentFile(LedgerKey, batch.Number, "icbc"))
        {
            await download.CopyToAsync(file);
        }

        // The bank credits the accrued interest, which is paid out with the deposits.
        var interest = Money.Sum(batch.Refunds.Select(refund => refund.Interest));
        if (_creditedInterest == Money.Zero)
        {
            _bank.Book(new BankAccount("", ""), _creditedInterest = interest, "批量结息");
        }

        file.Position = 0;
        _bank.Pay(file);
        await Finance.ImportStatement(LedgerKey, new MemoryStream(_bank.Statement()));
        return interest;
    }

    private static BankAccount AccountOf(DemoPerson bidder, int index) => new(bidder.Name, $"62170099000000{index + 1:00}", "测试银行营业部");
}
