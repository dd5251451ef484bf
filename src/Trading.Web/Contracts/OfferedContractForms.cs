using System.Collections.Immutable;
using Trading.Grains.Contracts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;

namespace Trading.Web.Contracts;

/// <summary>Selects the forms that the contract rules allow a role to use.</summary>
internal sealed class OfferedContractForms(ContractView contract, Role role, ContractForms forms, DateTimeOffset now)
{
    private bool IsTenderee => role != Role.Bidder;

    private bool IsPayee => IsTenderee == contract.Basis.WinnerPays;

    /// <param name="people">The certificate holders who can sign an acceptance.</param>
    public IEnumerable<CommandForm> All(ImmutableArray<PaperSigner> people)
    {
        if (role == Role.Supervisor)
        {
            var disputed = contract.Tasks.Where(task => task.Command == "answer_payment").Select(task => task.Number);
            return
            [
                .. contract.Outcomes.IsEmpty ? [] : new[] { forms.Decision(contract.Outcomes) },
                .. PaymentAnswers(claim => disputed.Contains(claim.Payment.Number) && claim.NeedsRuling(now)),
            ];
        }

        if (role is not (Role.Tenderee or Role.Agency or Role.Bidder))
        {
            return Due(_ => forms.Certificate());
        }

        if (contract is { Ended: null, SignedOn: null })
        {
            return IsTenderee ? [forms.Sale()] : [];
        }

        var mayPerform = contract.Holds.IsEmpty && contract.Decided?.Outcome != ContractOutcome.Cancelled;
        return
        [
            .. Due(forms.Arrears),
            .. Due(forms.SupplementNotice),
            .. mayPerform && IsPayee
                ? PaymentAnswers(claim => claim.Status is ClaimStatus.Unanswered or ClaimStatus.Disputed) : [],
            .. mayPerform ? Payments().Concat(Invoices()) : [],
            .. contract.Ended is not null ? [] : mayPerform ? Performance(people) : [forms.Termination()],
            .. IsTenderee ? Releases() : [],
        ];
    }

    /// <summary>Returns a form for each of the role's tasks that the form's command carries out.</summary>
    /// <param name="formOf">Builds the form from the task's number.</param>
    private IEnumerable<CommandForm> Due(Func<int, CommandForm> formOf) =>
        from task in contract.Tasks
        let form = formOf(task.Number.GetValueOrDefault())
        where form.Name == task.Command
        select form;

    private IEnumerable<CommandForm> Payments() =>
        from one in contract.Payables
        where one.Payable.Open.Fen > 0
        select forms.Payment(one.Payable.Number, one.Payable.Open);

    private IEnumerable<CommandForm> PaymentAnswers(Func<PaymentClaim, bool> mayAnswer) =>
        from one in contract.Payables
        from claim in one.Payable.Claims
        where mayAnswer(claim) && (claim.IsCounted || one.Payable.Open.Fen > 0)
        let payment = claim.Payment
        select forms.PaymentAnswer(payment.Number, claim.Number, payment.Amount, payment.Day, payment.Reference);

    private IEnumerable<CommandForm> Invoices() =>
        from one in contract.Payables
        where one.Payable is { Open.Fen: > 0, Invoice: null }
        where ContractPack.Find(contract.Basis.Pack)!.HasClock(ContractRuleIds.PaymentOfInvoice)
        select forms.Invoice(one.Payable.Number);

    private IEnumerable<CommandForm> Releases() =>
        contract.Securities.Where(one => one.Released is null).Select(one => forms.BondRelease(one.Number, one.Amount));

    private IEnumerable<CommandForm> Performance(ImmutableArray<PaperSigner> people) =>
    [
        .. IsTenderee ? new[] { forms.Acceptance(people), forms.Bond(), forms.Payer() } : [forms.FirmSize()],
        forms.Delivery(),
        .. Due(forms.DeliveryAnswer),
        .. contract.Basis.WinnerPays ? [] : new[] { forms.PaymentRequest() },
        forms.Supplement(), forms.Settlement(), forms.HandOver(), forms.Termination(),
        .. IsTenderee ? new[] { forms.Completion() } : [],
    ];
}
