using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>Checks access to a ledger, then applies the command's own rule.</summary>
public sealed class LedgerRules : IDecider<Ledger, LedgerCommand, LedgerEvent>
{
    private const int ReasonLimit = 240;

    public static Ledger Initial(string key) => new(key);

    public static Ledger Evolve(Ledger state, LedgerEvent @event) => @event.Evolve(state);

    public static Decision<LedgerEvent> Decide(Ledger state, CommandEnvelope<LedgerCommand> act)
    {
        if (!CommandDefinition.Of(act.Command.GetType()).By.Roles.Contains(act.Actor.Role))
        {
            return LedgerRefusal.LedgerRoleOther.With("role", act.Actor.Role);
        }

        if (state.Account is null && act.Command.NeedsAccount)
        {
            return LedgerRefusal.LedgerNotOpen;
        }

        if (state.Account is not null && CentreRefusal.Check(state.Centre, act.Actor) is { } elsewhere)
        {
            return elsewhere;
        }

        var decision = act.Command.Decide(state, act);
        var isChecked = (act.Law ?? LawInForce.OfRelease).Switches.ChecksManualDeposits;
        return isChecked && decision is Decision<LedgerEvent>.Accepted accepted
            ? AdverseEntry.Note(state, accepted.Events)
            : decision;
    }

    /// <summary>
    /// Runs a command's own rule on a payment, after checking that the payment is still held and was neither forfeited
    /// nor applied to a contract.
    /// </summary>
    internal static Decision<LedgerEvent> DecideForPayment(Ledger state, string payment, Func<Payment, Decision<LedgerEvent>> decide) =>
        !state.Payments.TryGetValue(payment, out var found) ? LedgerRefusal.PaymentUnknown.With("payment", payment)
        : found.Stage != PaymentStage.Held || found.IsSpent ? LedgerRefusal.PaymentMoved.With("payment", payment)
        : decide(found);

    internal static bool IsReason(string? text) => text?.Trim() is { Length: >= 2 and <= ReasonLimit } && !text.Any(char.IsControl);
}
