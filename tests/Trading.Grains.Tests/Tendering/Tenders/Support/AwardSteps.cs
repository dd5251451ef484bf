using Trading.Grains.Draws;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders.Support;

/// <summary>Steps and queries for tests of the period after the evaluation.</summary>
internal static class AwardSteps
{
    public const string Ruling = "建监决〔2026〕2号";

    public static Actor Tenderee => TestParticipants.Tenderee.As(Role.Tenderee);

    public static PartyId Party(int bidder) => TestParticipants.Bidders[bidder].Party;

    public static Lot LotOf(TenderScenario scenario) => scenario.State.Lots[TestTenderTerms.Lot];

    public static LotView ViewOf(TenderScenario scenario) => TenderViews.Of(scenario.State)!.Lots[0];

    public static LotBond BondOf(TenderScenario scenario, int bidder) =>
        LotBonds.Of(scenario.State, TestTenderTerms.Lot, scenario.Now)!.Bonds!.Value.Single(one => one.Bidder == Party(bidder));

    public static string[] TasksOf(TenderScenario scenario, Actor actor) => [.. TenderTasks.Of(scenario.State, actor, scenario.Now).Select(task => task.Command)];

    public static NoteContract PaperContract(TenderScenario scenario) => new(TestTenderTerms.Lot, BeijingDay.Of(scenario.Now));

    public static PassOverCandidate PassOver(int bidder, PassOverGround? ground = null) =>
        new(TestTenderTerms.Lot, Party(bidder), "见书面说明") { Ground = ground };

    /// <summary>The tenderee alleges that a candidate withdrew, the candidate admits it, and is passed over.</summary>
    public static TenderScenario WithdrawCandidate(this TenderScenario scenario, int bidder, LotId? lot = null)
    {
        var id = lot ?? TestTenderTerms.Lot;
        var alleged = scenario.When(Tenderee, Allege(bidder, PassOverGround.Withdrew) with { Lot = id });
        var admission = new AnswerHearing(id, alleged.State.Lots[id].Hearings[^1].Number, Admits: true, "属实");
        return alleged.When(TenderStageFixture.BidderActor(bidder), admission)
            .When(Tenderee, PassOver(bidder, PassOverGround.Withdrew) with { Lot = id });
    }

    public static TenderScenario ApplyRuling(TenderScenario scenario, RulingRemedy remedy, PartyId? bidder = null) => scenario.After(TimeSpan.FromHours(1))
        .When(Actor.Platform, new BindRuling(Ruling, TestTenderTerms.Lot, [remedy]) { Bidder = bidder }).After(TimeSpan.FromHours(1));

    public static Actor Authority => TestParticipants.Supervisor.As(Role.Supervisor);

    public static OpenHearing Allege(int bidder, PassOverGround? ground, string? forfeiture = null) =>
        new(TestTenderTerms.Lot, Party(bidder), "见来函") { Ground = ground, Forfeiture = forfeiture };

    public static DecideHearing Verdict(bool isEstablished) => new(TestTenderTerms.Lot, 1, isEstablished, Ruling, "经核查");

    public static TenderScenario RaiseResultObjection(TenderScenario scenario) => scenario.When(TenderStageFixture.BidderActor(2), TenderStageFixture.Enquire(TestParticipants.Bidders[2], TestTenderTerms.Lot)).After(TimeSpan.FromMinutes(1));

    /// <summary>Upholds the latest objection.</summary>
    public static PublishAnswers Uphold(TenderScenario scenario, PartyId? bidder = null, int? member = null)
    {
        var number = scenario.State.Enquiries.Objections.Count;
        return TenderStageFixture.Answer(scenario.State.Enquiries.Answers.Length + 1, null, (Enquiry.Objection, number)) with
        {
            Upheld = [number], Findings = bidder is null && member is null ? null : [new(number, bidder, member)],
        };
    }

    public static TenderScenario ObjectionUpheld(TenderScenario scenario, PartyId? bidder = null, int? member = null) =>
        RaiseResultObjection(scenario).When(Tenderee, Uphold(RaiseResultObjection(scenario), bidder, member)).After(TimeSpan.FromMinutes(1));

    public static string[] AlertsOf(TenderScenario scenario) =>
        [.. TenderWarnings.Of(scenario.State, scenario.Now, [], _ => DrawSupervisionIndicators.None, EvaluationWarnings.Of(scenario.State), default).Select(one => one.Rule.Id)];

    /// <summary>Extends the validity of all three bids to 1 June 2027.</summary>
    public static TenderScenario ValidUntil2027(TenderScenario scenario)
    {
        var until = new DateOnly(2027, 6, 1);
        return Enumerable.Range(0, 3).Aggregate(
            scenario.When(Tenderee, new RequestValidityExtension(TestTenderTerms.Lot, until, "项目缓建")),
            (asked, bidder) => asked.When(TenderStageFixture.BidderActor(bidder), new AnswerValidityExtension(TestTenderTerms.Lot, until, Agrees: true)));
    }

    public static TenderScenario UnderRevision6(TenderScenario scenario) => scenario with { State = scenario.State with { Law = scenario.State.Law with { Rules = 6 } } };

    /// <summary>Continues a scenario as if it had been registered and recorded under a revision of the rules.</summary>
    public static TenderScenario UnderRevision(TenderScenario scenario, int rules = LawInForce.CurrentRules)
    {
        var law = scenario.State.Law with { Rules = rules };
        return scenario with
        {
            State = scenario.State with
            {
                Law = law, NotedLaws = [law.Note], Registration = scenario.State.Registration! with { Law = law.Note },
            },
        };
    }

    public static TenderScenario AsProcurement(TenderScenario scenario) => scenario with
    {
        State = scenario.State with { Registration = scenario.State.Registration! with { RulePack = "procurement/2026" } },
    };
}
