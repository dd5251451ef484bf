using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;

namespace Trading.Grains.Law;

/// <summary>A ground for forfeiting a deposit (不予退还).</summary>
/// <param name="Must">Whether forfeiture is mandatory instead of discretionary.</param>
public sealed record ForfeitureGround(string Id, string Source, bool Must, string Zh, string En);

/// <summary>
/// The legal rules on bid deposits beyond their time limits and caps: interest on refunds, and grounds for forfeiture.
/// </summary>
/// <param name="BearsInterest">Whether refunds include bank interest.</param>
/// <param name="Demand">
/// 活期存款利率: the demand deposit rates by date, against which a bank's credited interest is checked.
/// </param>
/// <param name="LateRate">The annual interest rate on a late refund; null if the law sets none.</param>
/// <param name="BasicAccount">
/// The article that requires payment from the bidder's basic account (基本账户); null if any of its own accounts is
/// allowed.
/// </param>
/// <param name="NoContract">
/// The legal article that applies if no contract is signed: the winner's deposit is then held until the bid's validity
/// ends, unless it is forfeited.
/// </param>
/// <param name="Clocks">
/// Additional time limits for refunding deposits, which the tender rule packs do not define.
/// </param>
/// <param name="EndedInterest">
/// The article that requires bank interest if the purchaser terminates a lot (终止); null if refunds always include it.
/// </param>
public sealed record DepositRulePack(
    string Name, int Revision, TransactionKind Kind, bool BearsInterest, string InterestSource,
    ImmutableArray<DatedRate> Demand, ImmutableArray<ForfeitureGround> Grounds,
    Rational? LateRate = null, string? BasicAccount = null, string? NoContract = null, ImmutableArray<Clock>? Clocks = null, string? EndedInterest = null)
{
    /// <summary>The ground for forfeiture when the winner does not sign the contract.</summary>
    public const string ContractRefused = "contract_refused";

    /// <summary>The ground for forfeiture when a bid is revoked after the deadline.</summary>
    internal const string BidRevoked = "bid_revoked";

    /// <summary>
    /// The id of the setting for deposit forfeiture in a competitive consultation. When it is 0, a deposit may be
    /// forfeited only on grounds stated in the consultation's own documents.
    /// </summary>
    public const string ConsultationForfeiture = "consultation_forfeiture";

    /// <summary>
    /// The id of the time limit for refunding a deposit after receiving a notice of withdrawal (撤回通知).
    /// </summary>
    private const string WithdrawnRefund = "withdrawn_refund";

    /// <summary>The packs that come with this release, all revisions.</summary>
    public static ImmutableArray<DepositRulePack> All { get; } = [.. LawJson.ReadAll("deposits").Select(LawJson.Read<DepositRulePack>)];

    /// <summary>
    /// The procurement methods for which this pack overrides the default pack of its transaction kind; null if this is
    /// the default pack.
    /// </summary>
    public ImmutableArray<ProcurementMethod>? Methods { get; init; }

    /// <summary>The first revision of the rules whose tenders use this pack.</summary>
    public int Rules { get; init; }

    /// <summary>Whether the only grounds that the tender documents may add are false papers and collusion.</summary>
    public bool DocumentsMeanMisconduct { get; init; }

    /// <summary>The ids of the grounds that mean false papers or collusion, which also disqualify the bidder.</summary>
    internal IEnumerable<string> Misconduct => Grounds.Select(ground => ground.Id)
        .Where(id => id is "false_papers" or "collusion" || (id == "documents" && DocumentsMeanMisconduct));

    /// <summary>Name and revision, such as <c>works-deposits@1</c>.</summary>
    public string Version => string.Create(CultureInfo.InvariantCulture, $"{Name}@{Revision}");

    public static DepositRulePack For(TransactionKind kind) => All.Where(pack => pack.Kind == kind && pack.Methods is null).MaxBy(pack => pack.Revision)!;

    /// <summary>Returns the pack of a procurement method, as the centre has configured it.</summary>
    public static DepositRulePack For(RulePack rules, string? parameters) =>
        For(rules, parameters, new RuleSwitches(RuleSwitches.CurrentRevision));

    /// <summary>Returns the pack of a tender that was registered under the given rules.</summary>
    internal static DepositRulePack For(RulePack rules, string? parameters, RuleSwitches registered)
    {
        var pack = All.Where(one => one.Kind == rules.Kind && one.Methods?.Contains(rules.Method) != false)
            .Where(one => registered.Includes(one.Rules)).MaxBy(one => (one.Methods is not null, one.Revision))!;
        return LawParameterOverrides.IsOff(ConsultationForfeiture, pack.Name, parameters) ? pack with { Grounds = [pack.FindGround("documents")!] } : pack;
    }

    /// <summary>Returns the refund deadline for the deposit of a bid withdrawn before the bid deadline.</summary>
    public ClockCheck? RefundDueAfterWithdrawal(DateTimeOffset at, WorkingCalendar calendar) =>
        (Clocks ?? []).FirstOrDefault(clock => clock.Id == WithdrawnRefund) is { } clock ? ClockCheck.Due(clock, at, calendar, Version) : null;

    /// <summary>Returns the ground with this id, or null if the pack has none.</summary>
    public ForfeitureGround? FindGround(string id) => Grounds.FirstOrDefault(ground => ground.Id == id);

    /// <summary>Returns the interest to pay with a refund.</summary>
    /// <param name="due">The refund's due date; null if no time limit is running.</param>
    /// <param name="isEnded">Whether the tenderee terminated the lot.</param>
    public Money InterestOn(Money principal, DateOnly credited, DateOnly repaid, DateOnly? due, bool isEnded = false) =>
        (BearsInterest || (isEnded && EndedInterest is not null) ? BankInterest.Of(principal, credited, repaid, Demand) : Money.Zero)
        + (!BearsInterest && LateRate is { } rate && due is { } day ? BankInterest.OfDelay(principal, day, repaid, rate) : Money.Zero);
}
