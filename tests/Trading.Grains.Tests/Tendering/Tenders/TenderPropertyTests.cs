using System.Collections.Immutable;
using FsCheck.Fluent;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Tenders;

public sealed class TenderPropertyTests
{
    private static readonly ImmutableArray<TenderScenario> _stages =
    [
        TenderScenario.Empty, TenderStageFixture.Published, TenderStageFixture.Closed, TenderStageFixture.Begun, TenderStageFixture.WindowClosing, TenderStageFixture.AfterWindowClosed(), TenderStageFixture.Opened, TenderStageFixture.Drawn,
        TenderStageFixture.Evaluating, TenderStageFixture.Evaluated, TenderStageFixture.Candidates, TenderStageFixture.Awarded, TenderStageFixture.Recorded,
    ];

    [Fact]
    public void Replay_from_the_journals_json_gives_the_same_state()
    {
        var codec = EventCodec<TenderEvent>.Instance;
        var replayed = TenderStageFixture.Recorded.Events
            .Select(one => GoldenTenderSamples.Decode(codec, codec.Encode(one)))
            .Aggregate(Tender.Initial(TestTenderTerms.Id.Value), Tender.Evolve);

        Assert.Equal(Fingerprint(TenderStageFixture.Recorded.State), Fingerprint(replayed));
        Assert.Equal(TenderStageFixture.Recorded.State.Changes, replayed.Changes);
    }

    [Fact]
    public void Applying_events_in_random_order_never_throws()
    {
        var events = TenderStageFixture.Recorded.Events.Concat(GoldenTenderSamples.Events.Values).ToArray();
        Prop.ForAll(
            Gen.ArrayOf(Gen.Choose(0, events.Length - 1)).ToArbitrary(),
            indices =>
            {
                var state = indices.Select(index => events[index]).Aggregate(Tender.Initial(TestTenderTerms.Id.Value), Tender.Evolve);
                return TenderViews.Of(state) is not null == (state.Registration is not null);
            }).CheckSeeded(GeneratedCases.Count(500));
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void The_public_view_can_be_built_after_applying_any_event_at_any_stage()
    {
        foreach (var stage in _stages.Skip(1))
        {
            foreach (var one in GoldenTenderSamples.Events.Values)
            {
                Assert.NotNull(TenderViews.Of(Tender.Evolve(stage.State, one)));
            }
        }
    }

    [Fact]
    public void The_public_view_lists_candidates_even_if_the_lot_has_no_terms()
    {
        // Use a copy of the evaluation result, because another test may already have cached the public view of the
        // shared instance.
        var published = TenderStageFixture.Candidates.Events.OfType<CandidatesPublished>().First();
        var registered = Tender.Evolve(Tender.Initial(TestTenderTerms.Id.Value), TenderStageFixture.Candidates.Events.OfType<TenderRegistered>().Single());

        var view = TenderViews.Of(Tender.Evolve(registered, published with { Result = published.Result with { } }));

        Assert.Equal(published.Candidates.AsEnumerable(), view!.Lots.Single(lot => lot.Id == published.Lot).Result!.Candidates);
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void Every_event_of_a_complete_tender_changes_the_state()
    {
        var state = Tender.Initial(TestTenderTerms.Id.Value);
        foreach (var one in TenderStageFixture.Recorded.Events)
        {
            var next = Tender.Evolve(state, one);
            Assert.NotEqual(Fingerprint(state), Fingerprint(next));
            state = next;
        }
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void Deciding_any_command_at_any_stage_is_deterministic_and_never_throws()
    {
        var commands = GoldenTenderSamples.Commands.SelectMany(command => Enum.GetValues<Role>().Select(role => (command, role))).ToArray();
        Prop.ForAll(
            Gen.Zip(Gen.Elements<TenderScenario>(_stages), Gen.Elements(commands)).ToArbitrary(),
            pair =>
            {
                var ((command, role), scenario) = (pair.Item2, pair.Item1);
                var actor = TestParticipants.Host.As(role);
                var (first, second) = (scenario.Decide(actor, command), scenario.Decide(actor, command));
                return Code(first) == Code(second) && EveryEventChangesState(scenario.State, first);
            }).CheckSeeded();
    }

    /// <summary>
    /// Returns true if the decision is a refusal, or if each of its events changes the state when applied.
    /// </summary>
    private static bool EveryEventChangesState(Tender state, Decision<TenderEvent> decision)
    {
        if (decision is not Decision<TenderEvent>.Accepted accepted)
        {
            return true;
        }

        foreach (var one in accepted.Events)
        {
            var next = Tender.Evolve(state, one);
            if (Fingerprint(next) == Fingerprint(state))
            {
                return false;
            }

            state = next;
        }

        return true;
    }

    private static string Code(Decision<TenderEvent> decision) => decision switch
    {
        Decision<TenderEvent>.Refused refused => refused.Refusal.Code,
        Decision<TenderEvent>.Accepted accepted => string.Join(' ', accepted.Events.Select(one => one.GetType().Name)),
        _ => "",
    };

    /// <summary>
    /// Formats the tender's state as text for comparison, leaving out the change counter and the activity feed.
    /// </summary>
    private static string Fingerprint(Tender tender) => StateFormatter.Format(tender);
}
