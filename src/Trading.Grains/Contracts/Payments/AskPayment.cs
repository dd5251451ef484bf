using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Contracts;

/// <summary>Either party records an amount payable (登记应付款) and the start of its payment period.</summary>
/// <param name="Since">
/// The day on which the payment period starts, such as the day of delivery, acceptance or confirmation of the amount.
/// </param>
/// <param name="Text">A description of what the payment is for.</param>
[Act("登记应付款", "Records an amount payable and the start of its payment period.")]
[By(Role.Tenderee, Role.Agency, Role.Bidder)]
public sealed record AskPayment(Money Amount, PaymentGround Ground, DateOnly Since, string Text) : ContractCommand
{
    private const int MaxPayables = 1_000;

    internal override bool Performs(Contract contract) => true;

    internal override Decision<ContractEvent> Decide(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        var isWellFormed = Amount > Money.Zero
            && Enum.IsDefined(Ground)
            && Ground != PaymentGround.Instalment
            && ContractRules.IsText(Text)
            && ContractRules.IsBetweenSigningAndToday(contract, Since, act.ReceivedAt);
        if (!isWellFormed)
        {
            return ContractRefusal.PaymentMalformed;
        }

        if (contract.Basis.WinnerPays)
        {
            return ContractRefusal.PaymentMalformed;
        }

        // If the payment period runs from acceptance of the work or goods, it must start on a day on which an
        // acceptance report was signed.
        var lacksAcceptanceReport = Ground == PaymentGround.Acceptance
            && !contract.InForce<AcceptancePaper>().Any(one => BeijingDay.Of(one.SignedAt!.Value) == Since);
        if (lacksAcceptanceReport)
        {
            return ContractRefusal.PaymentMalformed;
        }

        if (contract.Payables.Length >= MaxPayables)
        {
            return ContractRefusal.TooManyContractPapers;
        }

        if (Money.Sum(contract.Payables.Select(one => one.Amount)) + Amount > contract.Total)
        {
            return ContractRefusal.PaymentBeyondPrice.With("total", contract.Total);
        }

        return new PaymentAsked(
            contract.Payables.Length + 1, Amount, Ground, Since, Text) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>An amount payable was recorded (登记应付款).</summary>
[Title("登记应付款", "Payment requested")]
[Visible(Visibility.Restricted)]
[ReplayCheck("payments")]
public sealed record PaymentAsked(int Number, Money Amount, PaymentGround Ground, DateOnly Since, string Text) : ContractEvent
{
    internal override Contract Evolve(Contract contract) =>
        contract with { Payables = contract.Payables.Add(new Payable(Number, Amount, Ground, Since, Text, [])) };

    internal override ContractCommand ToCommand() => new AskPayment(Amount, Ground, Since, Text);
}
