using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Contracts;

/// <summary>The other party confirms a delivery (确认交付) or disputes it with a reason.</summary>
/// <param name="Text">A comment on the delivery. Required when disputing it, to give the reason.</param>
[Act("确认交付", "Confirms or disputes a recorded delivery.")]
[By(Role.Tenderee, Role.Agency, Role.Bidder)]
public sealed record AnswerDelivery(int Number, bool IsAgreed, string? Text = null) : ContractCommand
{
    internal override bool Performs(Contract contract) => true;

    internal override Decision<ContractEvent> Decide(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        var isDisputedWithoutReason = !IsAgreed && Text is null;
        if (isDisputedWithoutReason)
        {
            return ContractRefusal.DeliveryMalformed;
        }

        if (Text is not null && !ContractRules.IsText(Text))
        {
            return ContractRefusal.DeliveryMalformed;
        }

        return RecordAnswer(contract, act);
    }

    private Decision<ContractEvent> RecordAnswer(Contract contract, CommandEnvelope<ContractCommand> act) =>
        contract.Deliveries.Any(one => one.Noted.Number == Number && one.Awaits(contract, act.Actor))
            ? new DeliveryAnswered(Number, IsAgreed, Text) { At = act.ReceivedAt, By = act.Actor } : ContractRefusal.DeliveryUnknown;
}

/// <summary>A delivery was confirmed (确认交付) or disputed.</summary>
[Title("确认交付", "Delivery answered")]
[Visible(Visibility.Restricted)]
[ReplayCheck("deliveries")]
public sealed record DeliveryAnswered(int Number, bool IsAgreed, string? Text = null) : ContractEvent
{
    internal override Contract Evolve(Contract contract) =>
        contract with { Deliveries = [.. contract.Deliveries.Select(one => one.Noted.Number == Number ? one with { Answer = this } : one)] };

    internal override ContractCommand ToCommand() => new AnswerDelivery(Number, IsAgreed, Text);
}
