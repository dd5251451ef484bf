using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Ledgers.Ledger, Trading.Grains.Ledgers.LedgerCommand, Trading.Grains.Ledgers.LedgerEvent, Trading.Grains.Ledgers.LedgerRules>;

namespace Trading.Grains.Tests.Ledgers;

/// <summary>Test data for a lot whose deposit of 200,000 yuan is due by 10:00, and for its bank account.</summary>
internal static class LedgerFixture
{
    public static readonly BankAccount CentreAccount = new("某某公共资源交易中心", "2100150001", "中国建设银行某某支行");
    public static readonly DateTimeOffset Deadline = new(2026, 11, 20, 2, 0, 0, TimeSpan.Zero);
    public static readonly Money RequiredDeposit = Money.FromYuan(200_000);
    public static readonly Actor FirstOfficer = TestParticipants.Reception.As(Role.Finance);
    public static readonly Actor SecondOfficer = TestParticipants.Host.As(Role.Finance);
    public static readonly PartyId A = TestParticipants.Bidders[0].Party;
    public static readonly PartyId B = TestParticipants.Bidders[1].Party;

    public static readonly ForfeitureFacts Revoked = new([new("bid_revoked", "招标投标法实施条例 第三十五条", GroundSupport.Shown)], IsAwaited: true);

    public static readonly Story Blank = Story.Initial("K");

    public static readonly Story Open = Blank.When(By(FirstOfficer, new OpenLedger(TenderId.Create("T-1"), LotId.Create("L1"), null, CentreAccount, Digest.OfUtf8("codes")), Deadline.AddDays(-10)));

    public static CommandEnvelope<LedgerCommand> By(Actor actor, LedgerCommand command, DateTimeOffset? at = null) =>
        new(CommandId.Create(Guid.NewGuid().ToString("N")), actor, at ?? Deadline.AddHours(1), command);

    /// <summary>Creates a statement line at a Beijing time given as <c>yyyy-MM-dd HH:mm:ss</c>.</summary>
    public static StatementLine Line(string serial, string at, decimal yuan, decimal? balance = null, string account = "621700001", string name = "甲建设有限公司", string text = "") => new(
        serial, BankTime.Of(DateTime.Parse(at, System.Globalization.CultureInfo.InvariantCulture), at.Length == 10 ? BankTime.ToTheDay : BankTime.ToTheSecond),
        new Money((long)(yuan * 100)), balance is { } after ? new Money((long)(after * 100)) : null, new BankAccount(name, account, "某某银行"), text, 2);

    public static ImportStatement Import(IEnumerable<StatementLine> lines, params ImmutableArray<LineOwner> owners) =>
        new(Digest.OfUtf8("file"), new BankStatement("ccb", CentreAccount.Number, [.. lines]), new DepositTerms(Deadline, RequiredDeposit, TransactionKind.Works), owners);

    public static Story Paid(this Story scenario, string serial, string at, decimal yuan, PartyId? party, PayerStanding payer = PayerStanding.Own, string account = "621700001") =>
        scenario.When(By(FirstOfficer, Import([Line(serial, at, yuan, account: account)], party is { } owner ? [new LineOwner(serial, owner, payer)] : [])));

    public static DepositState StateOf(this Story scenario, PartyId party) => DepositValidityRules.Of(scenario.State, party).State;

    /// <summary>Asserts that the accounts sum to zero and agree with the bank balance.</summary>
    public static void AssertBalanced(this Story scenario)
    {
        Assert.Equal(Money.Zero, Money.Sum(Enum.GetValues<BookAccount>().Select(scenario.State.BalanceOf)));
        Assert.True(LedgerView.Of(scenario.State).Agrees);
    }
}
