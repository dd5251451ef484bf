using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>The grain that holds one auction's deposits, keyed by the auction's number.</summary>
public interface IDepositGrain : IDecidingGrain<DepositCommand>
{
    /// <summary>
    /// Returns all deposits, oldest first. The result identifies the payers, so it is only for finance staff and
    /// server-side deposit checks.
    /// </summary>
    [AlwaysInterleave]
    Task<ImmutableArray<Deposit>> All();

    /// <summary>
    /// Returns the refunds that were entered manually rather than copied from the auction's ledger, oldest first.
    /// </summary>
    [AlwaysInterleave]
    Task<ImmutableArray<ManualRefund>> ManualRefunds();
}

public sealed class DepositGrain(GrainServices services)
    : DecidingGrain<DepositRegisterState, DepositCommand, DepositEvent, DepositRules>(services, Kind), IDepositGrain
{
    public const string Kind = "deposits";

    public Task<ImmutableArray<Deposit>> All() => Task.FromResult(State.Deposits.Values
        .OrderBy(deposit => deposit.EnteredAt).ThenBy(deposit => deposit.Party.Value, StringComparer.Ordinal).ToImmutableArray());

    public async Task<ImmutableArray<ManualRefund>> ManualRefunds()
    {
        var stream = StreamId.Of(Kind, State.Key);

        // Read the events before the commands, so that the command list includes the command behind every event read.
        var events = await Services.Journal.Read(stream).ToListAsync();
        var commands = await Services.Journal.Commands(stream).ToListAsync();
        var (state, refunds) = (DepositRules.Initial(State.Key), ImmutableArray.CreateBuilder<ManualRefund>());
        foreach (var recorded in events)
        {
            var depositEvent = EventCodec<DepositEvent>.Instance.Decode(recorded);
            if (depositEvent is DepositReturned returned && !await IsFromLedger(recorded, returned, commands))
            {
                refunds.Add(new ManualRefund(state.Deposits[returned.Party], returned.At));
            }

            state = DepositRules.Evolve(state, depositEvent);
        }

        return refunds.ToImmutable();
    }

    /// <summary>
    /// Whether a refund was recorded by the bank ledger rather than entered manually. In data from earlier releases
    /// only the command id tells them apart, because a finance officer sent both.
    /// </summary>
    private async Task<bool> IsFromLedger(RecordedEvent refund, DepositReturned returned, List<CommandId> commands)
    {
        if (returned.By.Role == Role.Platform || returned.IsByHand == true)
        {
            return returned.IsByHand != true;
        }

        var prefix = ManualRefund.LedgerCommandPrefix(typeof(ReturnDeposit), returned.Party);
        foreach (var id in commands.Where(id => id.Value.StartsWith(prefix, StringComparison.Ordinal)))
        {
            var stored = await Services.Journal.FindCommand(refund.Stream, id);
            if (StoredCommandOutcome.Read(stored!).Events[0].Digest == EventHashChain.DigestOf(refund))
            {
                return true;
            }
        }

        return false;
    }
}
