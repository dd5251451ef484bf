using System.Collections.Immutable;
using Trading.Client;
using Trading.Demo.Methods;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Demo;

/// <summary>The context that demo steps share: the tender, participants, clock and polling helpers.</summary>
internal sealed record DemoTenderContext(TenderId Id, DemoParticipants Cast, DemoClock Clock, DemoNarrator Story, Entropy Entropy, Uri Centre)
{
    /// <summary>The longest wait for one step of the platform. An emulated processor needs more than the default.</summary>
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(
        byte.TryParse(Environment.GetEnvironmentVariable("TRADING_DEMO_WAIT_MINUTES"), out var minutes) && minutes > 0 ? minutes : 2);

    private static readonly AsyncLocal<string?> Expected = new();

    /// <summary>The refusal code expected for the current request; null if it must succeed.</summary>
    public static string? ExpectedRefusal => Expected.Value;

    public static LotId Lot => DemoDocuments.Lot;

    /// <summary>The lot that the steps of <see cref="DemoProcurementSteps"/> work on, where a tender has several.</summary>
    public LotId CurrentLot { get; init; } = Lot;

    /// <summary>Whether the clock skips the minutes that people would need for scoring.</summary>
    public bool TakesTimeToScore { get; init; }

    public string Room => new Uri(Centre, $"tenders/{Id}/lots/{Lot}/room").ToString();

    public async Task<PolicyRecord> Policy() =>
        PolicyRecord.Parse((await Cast.Tenderee.Client.Tender(Id)).Policy ?? throw new DemoFailedException("the tender has no policy"));

    public async Task<LotView> View() => (await Cast.Tenderee.Client.Tender(Id)).Lots.Single(lot => lot.Id == CurrentLot);

    /// <summary>Waits until the lot reaches a stage, since the platform's own steps run on timers.</summary>
    public Task WaitForStage(LotStage stage) => WaitUntil(async () => (await View()).Stage == stage, $"the lot to become {stage}");

    public static async Task WaitUntil(Func<Task<bool>> condition, string what)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (!await condition())
        {
            if (TimeProvider.System.GetElapsedTime(started) > WaitTimeout)
            {
                throw new DemoFailedException($"waited {WaitTimeout.TotalSeconds:N0} s for {what}");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100));
        }
    }

    /// <summary>Runs an action and asserts that it is refused with this code.</summary>
    public static async Task<string> ExpectRefusal(string code, Func<Task> action)
    {
        Expected.Value = code;
        try
        {
            await action();
        }
        catch (CentreRefusedException e) when (e.Problem.Code == code)
        {
            return e.Problem.Chinese;
        }

        throw new DemoFailedException($"expected the refusal {code}");
    }

    /// <summary>
    /// Finds the person's pending task for a command, and signs the task's text with the person's key.
    /// </summary>
    public async Task<SignedText> SignTask(DemoPerson person, LotId? lot, string command) =>
        person.Identity.Sign((await person.Client.FindTask(Id, lot, command))?.Text
            ?? throw new DemoFailedException($"{person.Name} has no task {command}"));

    public DateTimeOffset Now
    {
        get
        {
            var now = Clock.GetUtcNow();
            return now.AddTicks(-(now.Ticks % TimeSpan.TicksPerMillisecond));
        }
    }

    public static SignedText SignedBy(LineRecord record, params ReadOnlySpan<DemoPerson> people)
    {
        var signed = new SignedText(record.ToText(), []);
        foreach (var person in people)
        {
            signed = signed.With(person.Identity.Key);
        }

        return signed;
    }

    public static ImmutableArray<string> Pem(params ReadOnlySpan<Certificate> certificates)
    {
        var pem = ImmutableArray.CreateBuilder<string>();
        foreach (var certificate in certificates)
        {
            pem.Add(certificate.ToPem());
        }

        return pem.ToImmutable();
    }

    public Task Send(DemoPerson person, TenderCommand command) => person.Client.Execute(Id, command);
}
