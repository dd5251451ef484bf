using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Contracts;

/// <summary>The type of contract security.</summary>
public enum SecurityKind
{
    /// <summary>A performance bond (履约保证金).</summary>
    Performance,

    /// <summary>Quality retention money (质量保证金), or a substitute for it.</summary>
    Quality,
}

/// <summary>The form in which a bond or retention is provided. Cash is not allowed (政府采购法实施条例 第四十八条).</summary>
public enum SecurityForm
{
    /// <summary>A bank transfer, cheque or draft (转账、支票、汇票).</summary>
    Transfer,

    /// <summary>A letter of guarantee (保函).</summary>
    Guarantee,

    /// <summary>Surety insurance (保证保险).</summary>
    Insurance,

    /// <summary>Money withheld from amounts payable (从应付款中预留); for quality retentions only.</summary>
    Retained,
}

/// <summary>A performance bond or quality retention provided under a contract.</summary>
/// <param name="Until">A guarantee's expiry or a retention's release date, or null.</param>
/// <param name="Released">The event that recorded the security's return; null while the security is still held.</param>
public sealed record Security(
    int Number,
    SecurityKind Kind,
    SecurityForm Form,
    Money Amount,
    DateOnly Day,
    DateOnly? Until,
    string Reference,
    ImmutableArray<ContractFile> Files,
    SecurityReleased? Released);

/// <summary>The beneficiary records a performance bond or quality retention (登记履约保证金、质量保证金).</summary>
/// <param name="Reference">The bank reference or guarantee number.</param>
[Act("登记履约或者质量保证金", "Records a performance bond or a quality retention.")]
[By(Role.Tenderee, Role.Agency)]
public sealed record NoteSecurity(
    SecurityKind Kind,
    SecurityForm Form,
    Money Amount,
    DateOnly Day,
    string Reference,
    DateOnly? Until = null,
    ImmutableArray<ContractFile>? Files = null) : ContractCommand
{
    private const int MaxSecurities = 100;

    internal override bool Performs(Contract contract) => true;

    /// <summary>
    /// Records the security unless the total held of its kind would exceed the statutory cap. The cap is a share of the
    /// contract price or, for a quality security, of the settled amount. It is rounded down to the fen.
    /// </summary>
    internal override Decision<ContractEvent> Decide(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        var isQuality = Kind == SecurityKind.Quality;
        if (!Enum.IsDefined(Kind) || !Enum.IsDefined(Form) || Amount <= Money.Zero || !ContractRules.IsLine(Reference) || !ContractRules.AreFiles(Files ?? [])
            // A bond may predate the contract, because signing can depend on it.
            || Day > BeijingDay.Of(act.ReceivedAt) || Until < Day || (Until is null && Form is SecurityForm.Guarantee or SecurityForm.Insurance)
            || (Form == SecurityForm.Retained && !isQuality))
        {
            return ContractRefusal.SecurityMalformed;
        }

        var limit = contract.Basis.Law.Limit(isQuality ? ContractRuleIds.QualityRetention : ContractRuleIds.PerformanceBond);
        var held = Money.Sum(contract.Securities.Where(one => one.Kind == Kind && one.Released is null).Select(one => one.Amount));
        var maxAmount = limit?.AtMost is { } share ? new Money((long)(share * (isQuality ? contract.Total : contract.Price).Fen).Floor()) : (Money?)null;
        return contract.Securities.Length >= MaxSecurities ? ContractRefusal.TooManyContractPapers
            : held + Amount > maxAmount ? (ContractRefusal.SecurityTooHigh with { Article = limit!.Source }).With("most", maxAmount)
            : new SecurityNoted(contract.Securities.Length + 1, Kind, Form, Amount, Day, Reference, Until, Files) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A performance bond or quality retention was recorded (登记履约或者质量保证金).</summary>
[Title("登记履约或者质量保证金", "Performance bond or quality retention recorded")]
[Visible(Visibility.Restricted)]
[ReplayCheck("securities")]
public sealed record SecurityNoted(
    int Number,
    SecurityKind Kind,
    SecurityForm Form,
    Money Amount,
    DateOnly Day,
    string Reference,
    DateOnly? Until = null,
    ImmutableArray<ContractFile>? Files = null)
    : ContractEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => (Files ?? []).Select(file => file.Digest);

    internal override Contract Evolve(Contract contract) =>
        contract with { Securities = contract.Securities.Add(new Security(Number, Kind, Form, Amount, Day, Until, Reference, Files ?? [], null)) };

    internal override ContractCommand ToCommand() => new NoteSecurity(Kind, Form, Amount, Day, Reference, Until, Files);
}
