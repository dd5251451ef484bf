using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Contracts;

/// <summary>Either party records a delivery and its date (登记交付), for the other to confirm.</summary>
/// <param name="Files">Supporting attachments, such as a delivery note.</param>
[Act("登记交付", "Records a delivery for the other party to confirm.")]
[By(Role.Tenderee, Role.Agency, Role.Bidder)]
public sealed record NoteDelivery(DateOnly Day, string Text, ImmutableArray<ContractFile>? Files = null) : ContractCommand
{
    private const int MaxDeliveries = 1_000;

    internal override bool Performs(Contract contract) => true;

    internal override Decision<ContractEvent> Decide(Contract contract, CommandEnvelope<ContractCommand> act) =>
        !ContractRules.IsText(Text)
        || !ContractRules.IsBetweenSigningAndToday(contract, Day, act.ReceivedAt)
        || !ContractRules.AreFiles(Files ?? [])
            ? ContractRefusal.DeliveryMalformed
        : contract.Deliveries.Length >= MaxDeliveries ? ContractRefusal.TooManyContractPapers
        : new DeliveryNoted(contract.Deliveries.Length + 1, Day, Text, Files) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>A delivery was recorded (登记交付).</summary>
/// <param name="Number">The delivery's number within the contract, starting at 1.</param>
[Title("登记交付", "Delivery recorded")]
[Visible(Visibility.Restricted)]
[ReplayCheck("deliveries")]
public sealed record DeliveryNoted(int Number, DateOnly Day, string Text, ImmutableArray<ContractFile>? Files = null) : ContractEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => (Files ?? []).Select(file => file.Digest);

    internal override Contract Evolve(Contract contract) => contract with { Deliveries = contract.Deliveries.Add(new Delivery(this, null)) };

    internal override ContractCommand ToCommand() => new NoteDelivery(Day, Text, Files);
}

/// <summary>A delivery (交付) and the other party's response to it.</summary>
/// <param name="Answer">The other party's confirmation or dispute; null until that party responds.</param>
public sealed record Delivery(DeliveryNoted Noted, DeliveryAnswered? Answer)
{
    /// <summary>
    /// Whether the caller's party still has to confirm or dispute this delivery, which the other party recorded.
    /// </summary>
    internal bool Awaits(Contract contract, Actor actor) =>
        Answer is null && contract.IsParty(actor) && (actor.Role == Role.Bidder) != (Noted.By.Role == Role.Bidder);
}
