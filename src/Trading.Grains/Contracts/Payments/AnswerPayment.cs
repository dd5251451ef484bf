using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Contracts;

/// <summary>
/// The payee confirms or disputes a payment that the payer recorded (核对付款). If the payee disputes it or does not
/// answer in time, the contract's supervising authority decides with the same command.
/// </summary>
/// <param name="Number">The payable's number.</param>
/// <param name="Claim">The claim's number within the payable.</param>
/// <param name="Text">The reason. Only the payee's confirmation needs none.</param>
[Act("核对付款", "Confirms or disputes a payment that the payer recorded. The authority decides a dispute.")]
[By(Role.Tenderee, Role.Agency, Role.Bidder, Role.Supervisor)]
public sealed record AnswerPayment(int Number, int Claim, bool IsAgreed, string? Text = null) : ContractCommand
{
    internal override bool IsOfParties => false;

    internal override bool IsAfterEnd => true;

    internal override Decision<ContractEvent> Decide(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        var isRuling = contract.IsAuthority(act.Actor);
        if (!isRuling && !contract.IsParty(act.Actor))
        {
            return ContractRefusal.ContractPartyOther;
        }

        if (IsAgreed && ContractRules.CheckInForce(contract) is { } held)
        {
            return held;
        }

        var needsReason = isRuling || !IsAgreed;
        if ((needsReason || Text is not null) && !ContractRules.IsText(Text))
        {
            return FieldRefusal.Of("text");
        }

        var payable = contract.FindPayable(Number);
        if (payable?.FindClaim(Claim) is not { } claim || !MayAnswer(contract, claim, act))
        {
            return ContractRefusal.PaymentClaimUnknown;
        }

        var wouldOverpay = IsAgreed && !claim.IsCounted && claim.Payment.Amount > payable.Open;
        if (wouldOverpay)
        {
            return ContractRefusal.PaymentClaimAbove(payable.Open);
        }

        var wouldCountTwice = IsAgreed && !claim.IsCounted && contract.Payables.SelectMany(one => one.Payments)
            .Select(TransferIdentity.Of).Contains(TransferIdentity.Of(claim.Payment));
        if (wouldCountTwice && (act.Law ?? LawInForce.OfRelease).Switches.CountsTransferOnce)
        {
            return ContractRefusal.PaymentRecordedAlready;
        }

        return new PaymentAnswered(Number, Claim, IsAgreed, Text) { At = act.ReceivedAt, By = act.Actor };
    }

    /// <summary>The payee can withdraw its dispute by confirming the payment, until the authority has decided.</summary>
    private bool MayAnswer(Contract contract, PaymentClaim claim, CommandEnvelope<ContractCommand> act) =>
        contract.IsAuthority(act.Actor)
            ? claim.NeedsRuling(act.ReceivedAt)
            : contract.IsPayee(act.Actor) && (IsAgreed ? claim.IsUndecided : claim.Status == ClaimStatus.Unanswered);
}

/// <summary>The payee or the authority answered a payer's record of a payment (核对付款).</summary>
[Title("核对付款", "Payment claim answered")]
[Visible(Visibility.Restricted)]
[ReplayCheck("payments")]
public sealed record PaymentAnswered(int Number, int Claim, bool IsAgreed, string? Text = null) : ContractEvent
{
    internal override Contract Evolve(Contract contract) => contract.UpdatePayable(Number, payable =>
    {
        if (payable.FindClaim(Claim) is not { } claim)
        {
            return payable;
        }

        var others = claim.IsCounted ? payable.Payments.Remove(claim.Payment) : payable.Payments;
        var denial = By.Role == Role.Supervisor ? ClaimStatus.Rejected : ClaimStatus.Disputed;
        return (payable with { Payments = IsAgreed ? others.Add(claim.Payment) : others }).UpdateClaim(
            claim with { Status = IsAgreed ? ClaimStatus.Confirmed : denial, IsCounted = IsAgreed, Reason = Text });
    });

    internal override ContractCommand ToCommand() => new AnswerPayment(Number, Claim, IsAgreed, Text);
}
