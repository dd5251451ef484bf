using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Cards;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Tenders.Support.OptionalTermsFixture;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>Evaluations in which one person acts against bid A. Bids are named A to E and priced in units of 10,000 yuan.</summary>
internal static class MemberActScenarios
{
    public const int Latest = Grains.Evaluations.Evaluation.LatestEdition;

    public const string ByScores = "stage review|stage scoring|rank technical down, quoted up";

    public static readonly Actor Supervisor = TestParticipants.Supervisor.As(Role.Supervisor);

    private static readonly ScoreItem Plan = new("plan", ScoreGroup.Technical, 30);

    public static LotTerms Lowest => Works with { Ceiling = TestTenderTerms.LotTerms.Ceiling };

    public static LotTerms Steps(string steps, params ScoreItem[] more) => Lowest with
    {
        OtherMethod = new StepMethod
        {
            Transaction = TransactionKind.Works, Name = "测试办法", Steps = [.. steps.Split('|')],
            Marks = steps.Contains("stage scoring", StringComparison.Ordinal) ? new MarkMethod { Items = [Plan, .. more] } : null,
        },
    };

    public static TenderScenario Open(LotTerms terms, params long[] prices) =>
        Opened(terms, lot => (prices is [] ? [900, 910, 920] : prices).Select(price => List(lot, price * 10_000)));

    public static CommitteeScenario Begin(LotTerms terms, int edition = Latest, params long[] prices) => CommitteeScenario
        .Form(Open(terms, prices), blinding: terms.IsBlind == true ? Digest.OfUtf8("codes") : null, edition: edition)
        .DeclareAndElectChair();

    /// <summary>A's rows add up to another total. The chair has confirmed the correction and asked A to accept it.</summary>
    public static CommitteeScenario Corrected(LotTerms terms, long total, int edition = Latest, params long[] prices) =>
        Proposed(terms, total, edition, prices).ConfirmCorrectionOfA().AskA(confirms: true);

    /// <summary>All members have passed A, whose rows give another total. The chair has not decided the correction.</summary>
    public static CommitteeScenario Proposed(LotTerms terms, long total, int edition, long[] prices)
    {
        var formed = CommitteeScenario.Form(Open(terms, prices), isCleared: false, edition: edition);
        var price = Money.FromYuan(total * 10_000);
        var results = TenderStageFixture.BidCheckResults(formed.Play, BidCheckInputs.CoefficientOf(formed.Lot), findings: 0) with
        {
            Contradictory = [new(Party('A').Value, new() { Sum = price })],
        };
        return formed.When(Actor.Platform, results).DeclareAndElectChair().SubmitReview();
    }

    public static CommitteeScenario ConfirmCorrectionOfA(this CommitteeScenario panel) => panel.When(
        1, new DecideCorrection(panel.Lot.Id, Party('A'), panel.RoomOf(1).Corrected.Single().Price, IsConfirmed: true, "确属算术错误"));

    /// <summary>The chair has recorded that A missed its demonstration, and that B and C attended theirs.</summary>
    public static CommitteeScenario Absent(int edition = Latest)
    {
        var scoring = Begin(Steps(ByScores, new ScoreItem("show", ScoreGroup.Technical, 10) { Demonstration = new() }), edition)
            .SubmitReview().EndReview();
        var invitation = new InviteDemonstrations(scoring.Lot.Id, [Party('A'), Party('B'), Party('C')], scoring.Play.Now.AddHours(1), 20, "演示室");
        var held = scoring.When(1, invitation).After(3 * 24 * 60);
        return held.When(1, new RecordDemonstration(held.Lot.Id, Party('A'), new(IsAbsent: true)))
            .When(1, held.Attendance('B')).When(1, held.Attendance('C'));
    }

    /// <summary>Every bid gets the same scores, except that A gets none for its demonstration.</summary>
    public static decimal WithoutShowOfA(int member, PartyId bidder, string item) =>
        item == "plan" ? 20 + member : bidder == Party('A') ? 0 : 8;

    public static RecordDemonstration Attendance(this CommitteeScenario panel, char bidder) =>
        new(panel.Lot.Id, Party(bidder), new(false, panel.Play.Now, "讲解人"));

    public static CoverPage MaskOfA(this CommitteeScenario panel, int? page) => new(
        panel.Lot.Id, new(EvaluationViews.BlindPartsOf(panel.Lot, Party('A')).Single().Content, 0, page), "可以识别投标人");

    public static AskClarification RequestToA(this CommitteeScenario panel, bool confirms = false) =>
        new(panel.Lot.Id, Party('A'), "请答复", panel.Play.Now.AddHours(1), AboutPrice: confirms ? null : true, ConfirmsPrice: confirms);

    public static CommitteeScenario AskA(this CommitteeScenario panel, bool confirms = false) => panel.When(1, panel.RequestToA(confirms));

    public static CommitteeScenario Lapse(this CommitteeScenario panel) =>
        panel with { Play = panel.Play.At(panel.Evaluation.Clarifications[^1].Asked.Until) };

    public static CommitteeScenario AnswerOfA(this CommitteeScenario panel, bool accepts)
    {
        var (person, asked) = (TestParticipants.Bidders[0], panel.Evaluation.Clarifications[^1].Asked);
        var answer = new ClarificationRecord(
            TestTenderTerms.Id.Value, panel.Lot.Id.Value, person.Party.Value, asked.Number, ["答复"], panel.Play.Now,
            accepts ? asked.Corrected?.Fen : null);
        return panel.When(person.As(Role.Bidder), new AnswerClarification(panel.Lot.Id, person.SignStatement(answer), person.Pem));
    }

    public static SupportMotion MotionOn(this CommitteeScenario panel, MemberActKind kind) =>
        new(panel.Lot.Id, panel.RoomOf(2).Overturnable!.Value.First(one => one.Act.Kind == kind).Act.Id, "处理不当");

    /// <summary>Members 2 to 4, a majority without the chair, send the same command.</summary>
    public static CommitteeScenario Outvote(this CommitteeScenario panel, TenderCommand command) =>
        panel.ForEachMember((all, n) => all.When(n, command), 2, 3, 4);

    public static string Order(this CommitteeScenario panel) =>
        Letters(panel.Evaluation.Report!.Report.Result!.Ranking.Select(one => new PartyId(one.Bid.Bidder)));

    public static string Printed(this CommitteeScenario panel) =>
        string.Join('\n', panel.Evaluation.Report!.Report.Findings.Select(one => one.Finding.Chinese));

    public static IEnumerable<string> Commands(this CommitteeScenario panel, int member) => panel.TasksOf(member).Select(task => task.Command);

    public static IEnumerable<string> Warnings(this CommitteeScenario panel) =>
        RecordedWarnings.Of(new WarningRuleInputs(panel.Play.State, panel.Lot, panel.Play.Now)).Select(one => one.Row.Id);
}
