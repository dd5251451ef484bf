using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>
/// Checks the role for deposit commands (record, freeze, release, forfeit, refund), then applies the command's own
/// rule.
/// </summary>
public sealed class DepositRules : IDecider<DepositRegisterState, DepositCommand, DepositEvent>
{
    private const int ReferenceLimit = 100;

    public static DepositRegisterState Initial(string key) => new(key);

    public static DepositRegisterState Evolve(DepositRegisterState state, DepositEvent @event) => @event.Evolve(state);

    public static Decision<DepositEvent> Decide(DepositRegisterState state, CommandEnvelope<DepositCommand> act) =>
        CommandDefinition.Of(act.Command.GetType()).By.Roles.Contains(act.Actor.Role)
            ? act.Command.Decide(state, act)
            : DepositRefusal.DepositRoleOther.With("role", act.Actor.Role);

    /// <summary>
    /// Calls <c>decide</c> with the party's deposit. Returns a refusal instead if there is no deposit, or if it was
    /// already refunded, forfeited or credited towards the price.
    /// </summary>
    internal static Decision<DepositEvent> DecideForDeposit(
        DepositRegisterState state, PartyId party, Func<Deposit, Decision<DepositEvent>> decide)
    {
        if (!state.Deposits.TryGetValue(party, out var deposit))
        {
            return DepositRefusal.DepositUnknown;
        }

        if (deposit.Returned is not null)
        {
            return DepositRefusal.DepositReturnedAlready;
        }

        if (deposit.IsForfeited)
        {
            return DepositRefusal.DepositIsForfeited;
        }

        if (deposit.Taken is not null)
        {
            return DepositRefusal.DepositIsSetOff;
        }

        return decide(deposit);
    }

    /// <summary>Returns the <see cref="DepositEvent.IsByHand"/> of a command's event.</summary>
    internal static bool? IsByHand(CommandEnvelope<DepositCommand> act) =>
        act.Actor.Role == Role.Finance && ChecksManualDeposits(act) ? true : null;

    internal static bool ChecksManualDeposits(CommandEnvelope<DepositCommand> act) =>
        (act.Law ?? LawInForce.OfRelease).Switches.ChecksManualDeposits;

    internal static bool IsReference(string? text) => text is { Length: > 0 and <= ReferenceLimit } && !text.Any(char.IsControl);
}
