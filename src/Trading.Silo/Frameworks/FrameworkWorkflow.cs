using Trading.Grains.Contracts;
using Trading.Grains.Frameworks;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Frameworks;

/// <summary>Registers a contract for each signed call-off (an order under a framework agreement).</summary>
internal sealed class FrameworkWorkflow : JournalSubscriber
{
    private static readonly EventFilter Events =
        EventFilter.Kind(FrameworkGrain.Kind, typeof(CallOffSigned)) | EventFilter.Kind(ContractGrain.Kind, typeof(ContractEntered));

    private readonly FrameworkProjection _frameworks;
    private readonly IGrainFactory _grains;
    private readonly ICommandSequencer _sequencer;
    private readonly ReadTable<SignedCallOff> _signed;
    private readonly WorkQueue _contracts;

    public FrameworkWorkflow(
        SubscriptionRuntime runtime, FrameworkProjection frameworks, IGrainFactory grains, ICommandSequencer sequencer)
        : base(runtime, "framework-workflow", version: 1, Events)
    {
        (_frameworks, _grains, _sequencer) = (frameworks, grains, sequencer);
        _signed = Table<SignedCallOff>("signed", isOpen: _ => true);
        _contracts = Queue("contracts", RegisterContract);
    }

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        if (recorded.Stream.KeyOf(ContractGrain.Kind) is { } contract)
        {
            _signed.Delete(contract);
            _contracts.Remove(contract);
        }
        else if (EventCodec<FrameworkEvent>.Instance.Decode(recorded) is CallOffSigned { IsComplete: true, Number: var number })
        {
            var id = FrameworkId.Create(recorded.Stream.KeyOf(FrameworkGrain.Kind)!);
            _signed.Put(id.ContractOf(number), new SignedCallOff(id, number));
            _contracts.Add(id.ContractOf(number));
        }

        return ValueTask.CompletedTask;
    }

    private async Task RegisterContract(string contract, CancellationToken cancellation)
    {
        if (_signed.Get(contract) is not var (id, number))
        {
            return;
        }

        var agreement = (await _frameworks.Find(id, cancellation))!;
        var (framework, callOff) = (agreement.Framework, agreement.Find(number)!);
        var basis = new ContractBasis(
            null, null, null, $"{framework.Terms.Name} {framework.Terms.Item(callOff.Item)!.Name}",
            framework.Pack.OfContracts().Version, callOff.Purchaser, null,
            callOff.Award!.Supplier, callOff.Amount!.Value, BeijingDay.Of(callOff.SignedAt!.Value),
            callOff.OrderOf(framework)!.ToDigest(), WinnerPays: false, framework.Begun!.Centre,
            framework.Id.Value, number);
        using var ticket = _sequencer.IssueTicket(StreamId.Of(ContractGrain.Kind, contract).Value);
        await _grains.GetGrain<IContractGrain>(contract).Send(ticket, CommandId.Create("enter-contract"), Actor.Platform, new EnterContract(basis));
    }

    private sealed record SignedCallOff(FrameworkId Framework, int Number);
}
