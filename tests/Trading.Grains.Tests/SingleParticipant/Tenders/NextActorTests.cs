using FsCheck.Fluent;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// Every unfinished state of a tender has a named owner or a timer, and the rules accept the owner's offered action.
/// </summary>
public sealed class NextActorTests
{
    /// <summary>How many honest steps are checked after a detour.</summary>
    private const int StepsAfterDetour = 12;

    private static readonly string[] Names =
        ["works+slip+objection", "procurement", "works+excuse", "procurement+forgery", "procurement+blind", "works+graded"];

    public static TheoryData<string> Scenarios => new(Names);

    public static TheoryData<string> Methods => new(TenderVariant.Methods.Distinct());

    [Theory]
    [MemberData(nameof(Scenarios))]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void Every_state_of_an_honest_run_names_somebody_whose_action_is_accepted(string name)
    {
        var (tried, random) = (new HashSet<PendingTask>(), new Random(1));

        var violations = Scenario.Of(name).States
            .Select(state => ((TenderProcedure)state.Copy()).CheckPendingTasks(tried, random)).OfType<string>().ToList();

        Assert.True(violations is [], string.Join('\n', violations));
    }

    [Theory]
    [MemberData(nameof(Methods))]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void Every_state_from_the_notice_to_the_report_names_somebody_under_any_terms_and_amendments(string method) =>
        Prop.ForAll(TenderVariant.Any(method).ToArbitrary(), variant =>
        {
            var run = new SimulatedTender(variant.Text).Scenario;
            var events = 0;
            foreach (var (before, act) in run.Acts)
            {
                var violation = before.Notice is null ? null
                    : PendingTaskChecks.FindViolation(before, run.Events[..events], act.ReceivedAt, _ => false);
                Assert.True(violation is null, $"{violation} Before {act.Command.GetType().Name} in {variant.Text}");
                events += ((Decision<TenderEvent>.Accepted)TenderRules.Decide(before, act)).Events.Length;
            }
        }).CheckSeeded(GeneratedCases.Count(3, "TRADING_SEQUENCES"));

    [Fact]
    public void Every_state_after_a_random_detour_names_somebody_whose_action_is_accepted()
    {
        var random = new Random(SingleParticipantTests.Seed);
        var search = new Search([.. Names.Select(name => Scenario.Of(name))], random, archiveEvery: 0);
        for (var number = 0; number < GeneratedCases.Count(60, "TRADING_SEQUENCES"); number++)
        {
            var (scenario, run, moves) = search.Generate();
            var (tried, sequence) = (new HashSet<PendingTask>(), new Sequence(scenario.Name, run.Deviant!.Name, moves));
            for (var step = 0; step < StepsAfterDetour; step++)
            {
                var violation = ((TenderProcedure)run).CheckPendingTasks(tried, random);
                Assert.True(violation is null, $"{violation} After {run.Position} in: {sequence}");
                run.Advance();
            }
        }
    }
}
