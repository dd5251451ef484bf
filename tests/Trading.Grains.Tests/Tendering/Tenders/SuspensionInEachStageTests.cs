using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Inserts a suspension (暂停) before each command of each procurement method. A blocked command must be refused with a
/// legal citation, and must succeed once the suspension is lifted.
/// </summary>
public sealed class SuspensionInEachStageTests
{
    private static readonly Dictionary<string, Func<TenderScenario>> ScenariosByMethod = new()
    {
        ["open tender"] = () => TenderStageFixture.Recorded,
        ["quotation"] = () => QuotationScenarios.Evaluated(QuotationScenarios.Opened(QuotationScenarios.Published(), 5_200_000, 5_000_000, 5_500_000))
            .PublishResult(QuotationScenarios.Tenderee, QuotationScenarios.PublicNoticeEnd),
        ["negotiation"] = () => NegotiationSteps.Begin(NegotiationSteps.Negotiation, NegotiationSteps.Lowest, 3).SubmitProposal().DecideProposal().RunToFinalOffers([5_200_000, 5_000_000, 5_500_000]).CompleteReport().Play,
        ["consultation"] = () => NegotiationSteps.Begin(NegotiationSteps.Consultation, NegotiationSteps.Composite(), 3).RunToFinalOffers([5_200_000, 5_000_000, 5_500_000]).CompleteReport().Play,
        ["prequalification"] = () => ShortlistScenarios.Prequalified,
        ["proposals"] = () => ShortlistScenarios.Proposed,
        ["framework"] = () => ShortlistScenarios.FrameworkAdmitted,
    };

    public static TheoryData<string> Names => [.. ScenariosByMethod.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_command_that_belongs_to_a_suspended_phase_is_refused_until_the_suspension_is_lifted(string method)
    {
        var (authority, whole) = (TestParticipants.Supervisor.As(Role.Supervisor), ScenariosByMethod[method]());
        var blockedStages = new HashSet<LotStage>();
        foreach (var (before, envelope) in whole.Acts.Where(one => one.Before.Notice is not null).DistinctBy(one => (one.Act.Command.GetType(), one.Before.Lots[TestTenderTerms.Lot].Stage)))
        {
            var stage = before.Lots[TestTenderTerms.Lot].Stage;
            var suspended = new TenderScenario(before, envelope.ReceivedAt, []).When(authority, new OrderStop("建监停〔2026〕1号", "调查", Phases: [.. Enum.GetValues<TenderPhase>()]));
            if (TenderCommandDefinition.Of(envelope.Command.GetType()).PhaseAt(stage) is null)
            {
                continue;
            }

            var refusal = ShortlistScenarios.Refusal(suspended, envelope.Actor, envelope.Command);
            Assert.Equal((envelope.Command.GetType().Name, nameof(TenderRefusal.Stopped), true), (envelope.Command.GetType().Name, refusal.Code, refusal.Article is not null));
            var lifted = suspended.When(authority, new LiftStop(1, "建监复〔2026〕1号"));
            // Once the suspension is lifted, the same command must be accepted. The exception is a bid opening whose
            // scheduled time fell within the suspension: a new time must be announced first.
            Assert.True(
                lifted.Decide(envelope.Actor, envelope.Command) is Decision<TenderEvent>.Accepted || (envelope.Command is BeginOpening && SuspensionRules.NeedsNewOpeningTime(lifted.State, lifted.State.Lots[TestTenderTerms.Lot])),
                envelope.Command.GetType().Name);
            blockedStages.Add(stage);
        }

        Assert.Superset(
            new HashSet<LotStage> { LotStage.Bidding, LotStage.Closed, LotStage.BidderRelease, LotStage.WindowShutting, LotStage.CustodianRelease, LotStage.Opened, LotStage.Evaluating }, blockedStages);
    }
}
