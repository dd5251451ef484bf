using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders.Support;

/// <summary>
/// The test tender's committee at each step. Members are indexed from 0, like <see cref="TestParticipants.Experts"/>.
/// </summary>
internal static class CommitteeFixture
{
    public static readonly ImmutableArray<CommitteeMember> Members =
        [.. TestParticipants.Experts.Select(expert => new CommitteeMember(expert.Sign.Id, expert.Party, MemberKind.Expert, null))];

    private static readonly Lazy<TenderScenario> _formed = new(() => Appoint(TenderStageFixture.Evaluating));

    private static readonly Lazy<TenderScenario> _reviewing = new(() => ElectChair(Formed));

    private static readonly Lazy<TenderScenario> _reviewed = new(() => ReviewAll(Reviewing));

    private static readonly Lazy<TenderScenario> _scoring = new(() => EndReview(Reviewed));

    private static readonly Lazy<TenderScenario> _committed = new(() => CommitAll(Scoring));

    private static readonly Lazy<TenderScenario> _summary = new(() => RevealAll(Committed));

    private static readonly Lazy<TenderScenario> _signing = new(() => File(Summary));

    private static readonly Lazy<TenderScenario> _completed = new(() => SignAll(Signing));

    /// <summary>
    /// The scenario after five experts are appointed, before any has made a conflict-of-interest declaration.
    /// </summary>
    public static TenderScenario Formed => _formed.Value;

    /// <summary>
    /// The scenario after all members have declared no conflict of interest and elected the first member as chair.
    /// </summary>
    public static TenderScenario Reviewing => _reviewing.Value;

    /// <summary>The scenario after all members have reviewed the bids and found no defect.</summary>
    public static TenderScenario Reviewed => _reviewed.Value;

    public static TenderScenario Scoring => _scoring.Value;

    /// <summary>The scenario in which all score sheets are submitted but not yet revealed.</summary>
    public static TenderScenario Committed => _committed.Value;

    public static TenderScenario Summary => _summary.Value;

    public static TenderScenario Signing => _signing.Value;

    public static TenderScenario Completed => _completed.Value;

    public static Actor MemberActor(int member) => TestParticipants.Experts[member].As(Role.Expert);

    public static Grains.Evaluations.Evaluation Of(TenderScenario scenario) => scenario.State.Lots[TestTenderTerms.Lot].Evaluation!;

    public static TenderScenario ForEachMember(TenderScenario scenario, Func<TenderScenario, int, TenderScenario> step) => Enumerable.Range(0, Members.Length).Aggregate(scenario, step);

    public static FormCommittee Form(params ImmutableArray<CommitteeMember> members) =>
        new(TestTenderTerms.Lot, members.IsDefaultOrEmpty ? Members : members, TenderStageFixture.Session());

    public static RecusalRecord Recusal(TenderScenario scenario, int member, string? reason = null) =>
        new(TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, TestParticipants.Experts[member].Sign.Id, reason is not null, reason, scenario.Now);

    public static DeclareInterest Declare(TenderScenario scenario, int member, string? reason = null) =>
        new(TestTenderTerms.Lot, TestParticipants.Experts[member].SignStatement(Recusal(scenario, member, reason)), TestParticipants.Experts[member].Pem);

    public static ReviewBids Review(TenderScenario scenario, int member, params ImmutableArray<ReviewFault> faults) =>
        scenario.ReviewBy(TestParticipants.Experts[member], faults);

    /// <summary>
    /// Builds a member's scores for every bid under evaluation. The "plan" criterion gets the given score, and the
    /// "team" criterion always gets 8.5.
    /// </summary>
    public static MarksRecord ScoresOf(TenderScenario scenario, int member, decimal? plan = null) => new(
        TestTenderTerms.Id.Value,
        TestTenderTerms.Lot.Value,
        TestParticipants.Experts[member].Sign.Id,
        [
            .. EvaluatedBidSelector.BiddersToScore(scenario.State, scenario.State.Lots[TestTenderTerms.Lot]).SelectMany(bidder => new[]
            {
                new Mark(bidder.Value, "plan", plan ?? 20 + member), new Mark(bidder.Value, "team", 8.5m),
            }),
        ],
        scenario.Now);

    public static Digest Salt(int member) => Digest.OfUtf8($"salt {member}");

    public static SheetRecord ScoreSheetOf(TenderScenario scenario, int member, MarksRecord? marks = null) => new(
        TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, TestParticipants.Experts[member].Sign.Id, TestParticipants.Session.Sign.Id,
        SheetRecord.Commit(Salt(member), (marks ?? ScoresOf(scenario, member)).ToText()), scenario.Now);

    /// <summary>
    /// Builds the command that submits a member's sealed score sheet, including the validation result that the server
    /// adds.
    /// </summary>
    public static CommitSheet Commit(TenderScenario scenario, int member, MarksRecord? marks = null)
    {
        var sheet = ScoreSheetOf(scenario, member, marks);
        var fault = ScoreSheetSchema.Of(scenario.State, scenario.State.Lots[TestTenderTerms.Lot]).ErrorOf(member + 1, marks ?? ScoresOf(scenario, member));
        return new(
            TestTenderTerms.Lot, TestParticipants.Experts[member].SignStatement(sheet), TestParticipants.Experts[member].Pem, "AA==", new SheetCheck(sheet.SheetSm3, fault));
    }

    public static RevealSheets Reveal(TenderScenario scenario, Func<int, MarksRecord>? marks = null) => new(
        TestTenderTerms.Lot,
        [
            .. Of(scenario).Seats.Where(seat => seat.Sheet is null)
                .Select(seat => new RevealedSheet(
                    seat.Number, Salt(seat.Number - 1), (marks?.Invoke(seat.Number - 1) ?? ScoresOf(scenario, seat.Number - 1)).ToText())),
        ]);

    /// <summary>
    /// Submits and reveals all score sheets. <c>plans</c> holds each member's score for the "plan" criterion.
    /// </summary>
    public static TenderScenario Score(TenderScenario scoring, params decimal[] plans)
    {
        var closed = ForEachMember(scoring, (scenario, n) => scenario.When(MemberActor(n), Commit(scenario, n, ScoresOf(scenario, n, plans[n]))));
        return closed.When(Actor.Platform, Reveal(closed, n => ScoresOf(closed, n, plans[n])));
    }

    public static ReportRecord Report(TenderScenario scenario, int member, params ImmutableArray<string> dissent) => new(
        TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, TestParticipants.Experts[member].Sign.Id, Of(scenario).Report!.Report.ToDigest(), dissent, scenario.Now);

    public static SignReport Sign(TenderScenario scenario, int member, params ImmutableArray<string> dissent) =>
        new(TestTenderTerms.Lot, TestParticipants.Experts[member].SignStatement(Report(scenario, member, dissent)), TestParticipants.Experts[member].Pem);

    /// <summary>Takes every step from the appointment to the signed report.</summary>
    public static TenderScenario Evaluate(TenderScenario evaluating) =>
        SignAll(File(RevealAll(CommitAll(EndReview(ReviewAll(ElectChair(Appoint(evaluating))))))));

    private static TenderScenario Appoint(TenderScenario evaluating) => evaluating.When(TenderStageFixture.Host, Form());

    private static TenderScenario ElectChair(TenderScenario formed) => ForEachMember(
        ForEachMember(formed, (scenario, n) => scenario.When(MemberActor(n), Declare(scenario, n))),
        (scenario, n) => Of(scenario).Leader is null ? scenario.When(MemberActor(n), new VoteForLeader(TestTenderTerms.Lot, 1)) : scenario);

    private static TenderScenario ReviewAll(TenderScenario reviewing) =>
        ForEachMember(reviewing, (scenario, n) => scenario.When(MemberActor(n), Review(scenario, n)));

    private static TenderScenario EndReview(TenderScenario reviewed) => reviewed.When(MemberActor(0), new CloseReview(TestTenderTerms.Lot, null));

    private static TenderScenario CommitAll(TenderScenario scoring) =>
        ForEachMember(scoring, (scenario, n) => scenario.When(MemberActor(n), Commit(scenario, n)));

    private static TenderScenario RevealAll(TenderScenario committed) => committed.When(Actor.Platform, Reveal(committed));

    private static TenderScenario File(TenderScenario summary) => summary.When(MemberActor(0), new FileReport(TestTenderTerms.Lot, null));

    private static TenderScenario SignAll(TenderScenario signing) =>
        ForEachMember(signing, (scenario, n) => scenario.When(MemberActor(n), Sign(scenario, n)));
}
