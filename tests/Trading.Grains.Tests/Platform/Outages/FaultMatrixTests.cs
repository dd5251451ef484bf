using System.Globalization;
using Trading.Grains.Draws;
using Trading.Grains.Journal;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Draws;
using Trading.Grains.Tests.Support;

namespace Trading.Grains.Tests.Outages;

/// <summary>
/// Injects each kind of fault so that it spans the deadline of each timed phase of a tender, draw or auction. Set the
/// <c>TRADING_SEED</c> environment variable to vary the random start and end times of the faults.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class FaultMatrixTests
{
    private static readonly int Seed = int.Parse(Environment.GetEnvironmentVariable("TRADING_SEED") ?? "1", CultureInfo.InvariantCulture);

    private static readonly Dictionary<string, Lazy<ITimedPhase>> Phases = new()
    {
        ["tender bidding"] = new(TenderTimedPhases.Bidding),
        ["tender decryption"] = new(TenderTimedPhases.Decryption),
        ["tender coefficient draw"] = new(TenderTimedPhases.CoefficientDraw),
        ["tender clarification"] = new(TenderTimedPhases.Clarification),
        ["tender negotiation round"] = new(TenderTimedPhases.NegotiationRound),
        ["tender final offer"] = new(TenderTimedPhases.FinalOffer),
        ["tender final offer release"] = new(TenderTimedPhases.FinalOfferRelease),
        ["draw rounds"] = new(() => DrawPhase(DrawRoundRules.Patience, ExpertDrawFixture.Drawn, ExpertDrawFixture.By(1, new RecoverSecret(3, DrawRoundRules.NoShare)))),
        ["draw answers"] = new(DrawAnswers),
        ["auction listing"] = new(AuctionTimedPhases.Listing),
        ["auction confirmation"] = new(AuctionTimedPhases.Confirmation),
        ["auction countdown"] = new(AuctionTimedPhases.Countdown),
        ["auction quantity"] = new(AuctionTimedPhases.Quantity),
        ["auction final offer"] = new(AuctionTimedPhases.FinalOffer),
        ["auction lottery"] = new(AuctionTimedPhases.Lottery),
    };

    public static TheoryData<string, InjectedFaultKind, int> Cases()
    {
        var (cases, seeds) = (new TheoryData<string, InjectedFaultKind, int>(), new Random(Seed));

        foreach (var (phase, fault) in Phases.Keys.SelectMany(_ => Enum.GetValues<InjectedFaultKind>(), (phase, fault) => (phase, fault)))
        {
            cases.Add(phase, fault, seeds.Next());
        }

        return cases;
    }

    public static TheoryData<string, LongInterruption, int> LongCases()
    {
        var (cases, seeds) = (new TheoryData<string, LongInterruption, int>(), new Random(Seed));
        foreach (var (phase, kind) in Phases.Keys.SelectMany(_ => Enum.GetValues<LongInterruption>(), (phase, kind) => (phase, kind)))
        {
            cases.Add(phase, kind, seeds.Next());
        }

        return cases;
    }

    [Theory]
    [MemberData(nameof(LongCases))]
    public Task A_participant_who_acts_only_when_told_and_in_working_hours_reaches_the_same_outcome(string phase, LongInterruption kind, int seed)
    {
        var random = new Random(seed);
        return Phases[phase].Value.Run(kind, random.GetItems(Enum.GetValues<InjectedFaultKind>(), 1)[0], TimeSpan.FromMilliseconds(random.Next(1, 60_000)));
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public Task A_participant_who_retries_after_a_fault_reaches_the_same_outcome_as_without_the_fault(string phase, InjectedFaultKind fault, int seed)
    {
        var random = new Random(seed);
        return Phases[phase].Value.Run(fault, TimeSpan.FromMilliseconds(random.Next(1, 60_000)), TimeSpan.FromSeconds(random.Next(5, 540)));
    }

    [Theory]
    [InlineData("auction countdown", InjectedFaultKind.Freeze)]
    [InlineData("auction listing", InjectedFaultKind.Database)]
    [InlineData("tender bidding", InjectedFaultKind.Freeze)]
    [InlineData("tender decryption", InjectedFaultKind.Freeze)]
    public Task A_half_second_fault_across_the_deadline_does_not_change_the_outcome(string phase, InjectedFaultKind fault) =>
        Phases[phase].Value.Run(fault, TimeSpan.FromMilliseconds(300), TimeSpan.FromMilliseconds(200));

    [Theory]
    [InlineData("tender bidding")]
    [InlineData("tender decryption")]
    [InlineData("draw answers")]
    [InlineData("auction confirmation")]
    [InlineData("auction countdown")]
    [InlineData("auction quantity")]
    public Task An_automatic_step_is_reported_only_if_it_stays_undone_after_its_deadline(string phase) =>
        Phases[phase].Value.RunWithoutTimers();

    private static TimedPhase<Draw, DrawCommand, DrawEvent, DrawRules> DrawAnswers()
    {
        var position = ExpertDrawFixture.Calling.State.Waiting.First();
        var answered = ExpertDrawFixture.Calling.When(ExpertDrawFixture.ByNotifier(new NoteTold(position)))
            .When(ExpertDrawFixture.ByNotifier(new NoteAnswer(position, SeatAnswer.Accepts)));
        return DrawPhase(DrawRules.AnswerTime, answered, ExpertDrawFixture.BySystem(new NoteAnswer(position, SeatAnswer.Silent)));
    }

    /// <summary>
    /// Builds a test case for a step of a draw that has a time limit. The injected fault delays the scenario's last
    /// command.
    /// </summary>
    private static TimedPhase<Draw, DrawCommand, DrawEvent, DrawRules> DrawPhase(
        TimeSpan limit, DeciderScenario<Draw, DrawCommand, DrawEvent, DrawRules> scenario, CommandEnvelope<DrawCommand> closing) => new(
        StreamId.Of(DrawGrain.Kind, "D1"), scenario.Acts[..^1].Aggregate(ExpertDrawFixture.Unopened, (one, step) => one.When(step.Act)).Events,
        one => one.At, ExpertDrawFixture.Noon + limit, (closing.Actor, closing.Command),
        (_, _) => (scenario.Acts[^1].Act.Actor, scenario.Acts[^1].Act.Command), (draw, _) => string.Join(' ', draw.Seated))
    {
        Suspension = (Actor.Platform, new HoldDraw(1, "1号"), new ResumeDraw(1)),
        Duty = (draw, _) => InterruptDraw.IsPaused(draw) ? (ExpertDrawFixture.By(1, new AnnounceDrawResumption()).Actor, new AnnounceDrawResumption()) : null,
        Told = (draw, _) => draw.Paused!.ResumesAt!.Value.AddMinutes(1),
    };
}
