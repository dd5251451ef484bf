using System.Collections.Immutable;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>An immutable test committee of any size under the current rules, whose members can be replaced.</summary>
internal sealed record CommitteeScenario(TenderScenario Play, ImmutableArray<TestPerson> People)
{
    private static readonly ImmutableArray<TestPerson> _experts =
        [.. TestParticipants.Experts, .. Enumerable.Range(6, 5).Select(n => TestParticipants.Make($"测试专家{n}", new PartyId($"P{n:00000000000000000}"), isNatural: true))];

    /// <summary>
    /// Spare experts to use as replacements. They are not among the first seven experts, from whom committees are
    /// formed by default.
    /// </summary>
    public static ImmutableArray<TestPerson> Reserves => _experts[7..];

    public Lot Lot => Play.State.Lots[Play.Lot];

    public Grains.Evaluations.Evaluation Evaluation => Lot.Evaluation!;

    public EvaluationStage Stage => Evaluation.Stage;

    public static CommitteeMember SeatOf(TestPerson person) =>
        new(person.Sign.Id, person.Party, person == TestParticipants.Tenderee ? MemberKind.TendereeRepresentative : MemberKind.Expert, null);

    /// <summary>Forms a committee and, unless <c>isCleared</c> is false, records the results of bid checking.</summary>
    public static CommitteeScenario Form(
        TenderScenario evaluating, int size = 5, Digest? blinding = null, bool isCleared = true, bool hasRepresentative = false, int from = 0,
        int edition = Grains.Evaluations.Evaluation.LatestEdition)
    {
        ImmutableArray<TestPerson> people = hasRepresentative ? [.. _experts.Take(size - 1), TestParticipants.Tenderee] : [.. _experts.Skip(from).Take(size)];
        var formed = evaluating.When(TenderStageFixture.Host, new FormCommittee(
            evaluating.Lot, [.. people.Select(SeatOf)], TenderStageFixture.Session(evaluating.Lot), blinding, Edition: edition));
        return new(!isCleared ? formed : formed.When(Actor.Platform, TenderStageFixture.BidCheckResults(formed, BidCheckInputs.CoefficientOf(formed.State.Lots[evaluating.Lot]), findings: 0)), people);
    }

    public Actor MemberActor(int member) => People[member - 1].As(People[member - 1] == TestParticipants.Tenderee ? Role.Tenderee : Role.Expert);

    public CommitteeScenario When(int member, TenderCommand command) => this with { Play = Play.When(MemberActor(member), command) };

    public CommitteeScenario When(Actor actor, TenderCommand command) => this with { Play = Play.When(actor, command) };

    public CommitteeScenario After(int minutes) => this with { Play = Play.After(TimeSpan.FromMinutes(minutes)) };

    /// <summary>Waits until the time to answer the latest request for clarification has run out.</summary>
    public CommitteeScenario AfterLastRequest() => this with { Play = Play.At(Evaluation.Clarifications[^1].Asked.Until) };

    /// <summary>Runs a step for the given members, or for all if none is given.</summary>
    public CommitteeScenario ForEachMember(Func<CommitteeScenario, int, CommitteeScenario> step, params int[] members) =>
        (members.Length == 0 ? Enumerable.Range(1, People.Length) : members).Aggregate(this, step);

    /// <summary>Has the smallest majority of members, starting with the first, send the same command.</summary>
    public CommitteeScenario Carry(TenderCommand motion) =>
        Enumerable.Range(1, (People.Length / 2) + 1).Aggregate(this, (all, member) => all.When(member, motion));

    public void AssertRefused(Refusal refusal, int member, TenderCommand command) => Play.AssertRefused(refusal, MemberActor(member), command);

    public CommitteeScenario Declare(int member, string? interest = null)
    {
        var person = People[member - 1];
        return When(member, new DeclareInterest(
            Play.Lot, person.SignStatement(new RecusalRecord(TestTenderTerms.Id.Value, Play.Lot.Value, person.Sign.Id, interest is not null, interest, Play.Now)), person.Pem));
    }

    public CommitteeScenario CastVotes(params (int Member, int For)[] votes) => votes.Aggregate(this, (all, one) => all.When(one.Member, new VoteForLeader(Play.Lot, one.For)));

    /// <summary>All members declare no conflict of interest and elect the first as chair.</summary>
    public CommitteeScenario DeclareAndElectChair() => ForEachMember((all, n) => all.Declare(n)).ForEachMember((all, n) => all.Evaluation.Leader is null ? all.CastVotes((n, 1)) : all);

    public CommitteeScenario SubmitReview(int member, params ImmutableArray<ReviewFault> faults) =>
        When(member, Play.ReviewBy(People[member - 1], faults));

    public CommitteeScenario SubmitReview() => ForEachMember((all, n) => all.SubmitReview(n));

    public CommitteeScenario EndReview(Competition? competition = null) => When(Evaluation.Leader!.Value, new CloseReview(Play.Lot, competition));

    /// <summary>
    /// Submits and reveals all score sheets. By default the "plan" criterion is scored 20 plus the member's number, and
    /// every other criterion 8.
    /// </summary>
    public CommitteeScenario ScoreAll(Func<int, PartyId, string, decimal>? marks = null) =>
        ForEachMember((all, n) => all.Evaluation.Awaited.Any(seat => seat.Number == n) ? all.SubmitScoreSheet(n, marks) : all).RevealScores();

    public CommitteeScenario SubmitScoreSheet(int member, Func<int, PartyId, string, decimal>? marks = null, string? reasons = null) => When(member, ScoreSheetCommand(member, marks, reasons));

    public CommitSheet ScoreSheetCommand(int member, Func<int, PartyId, string, decimal>? marks = null, string? reasons = null)
    {
        var text = SheetOf(member, marks);
        var person = People[member - 1];
        var message = reasons is null ? text.ToText() : $"{text.ToText()}\0{reasons}";
        var sheet = new SheetRecord(
            TestTenderTerms.Id.Value, Play.Lot.Value, person.Sign.Id, TestParticipants.Session.Sign.Id, SheetRecord.Commit(SaltOf(member, reasons), text.ToText()), Play.Now);
        return new CommitSheet(
            Play.Lot, person.SignStatement(sheet), person.Pem, Convert.ToBase64String(System.Text.Encoding.UTF8.GetBytes(message)),
            new SheetCheck(sheet.SheetSm3, SchemaFor(member).ErrorOf(member, text)));
    }

    /// <summary>
    /// Reveals all submitted score sheets, as the platform does. Nothing has to be decrypted, because these tests do
    /// not encrypt the sheets.
    /// </summary>
    public CommitteeScenario RevealScores() => When(Actor.Platform, new RevealSheets(Play.Lot, OpenedSheets()));

    public ImmutableArray<RevealedSheet> OpenedSheets() =>
    [
        .. from seat in Evaluation.Awaited
           let texts = System.Text.Encoding.UTF8.GetString(Convert.FromBase64String(seat.Committed!.Envelope)).Split('\0')
           let reasons = texts.ElementAtOrDefault(1)
           select new RevealedSheet(seat.Number, SaltOf(seat.Number, reasons), texts[0])
           {
               Reasons = reasons,
               Corrections = seat.SealedCorrections.IsEmpty ? null : [.. seat.SealedCorrections.Select(one => ParseCorrection(one.Envelope))],
           },
    ];

    /// <summary>
    /// Builds the command that corrects one submitted but not yet revealed score, with the validation result that the
    /// platform would attach. In tests the payload is not encrypted.
    /// </summary>
    public CorrectScore CorrectionCommand(int member, string bidder, string item, decimal mark, string reason)
    {
        var person = People[member - 1];
        var text = new MarksRecord(TestTenderTerms.Id.Value, Play.Lot.Value, person.Sign.Id, [new Mark(bidder, item, mark)], Play.Now).ToText();
        var envelope = $"{text}\0{System.Text.Json.JsonSerializer.Serialize(new { reasons = new[] { new { bidder, item, text = reason } } })}";
        var opened = ParseCorrection(envelope);
        var sheet = new SheetRecord(TestTenderTerms.Id.Value, Play.Lot.Value, person.Sign.Id, TestParticipants.Session.Sign.Id, SheetRecord.Commit(opened.Salt, text), Play.Now);
        return new(Play.Lot, person.SignStatement(sheet), person.Pem, envelope, opened.CheckAgainst(SchemaFor(member)));
    }

    /// <summary>
    /// Builds an amendment of the member's current sheet that changes one item for the given bidders.
    /// </summary>
    public AmendSheet AmendmentCommand(int member, string item, decimal mark, string? reason, params ImmutableArray<PartyId> bidders)
    {
        var person = People[member - 1];
        var sheet = MarksRecord.Parse(Evaluation.Seats[member - 1].Sheet!);
        return new(Play.Lot, AmendmentCause.Abnormal, person.SignStatement(sheet with
        {
            Marks = [.. sheet.Marks.Select(one => one.Item == item && bidders.Any(bidder => bidder.Value == one.Bidder) ? one with { Value = mark } : one)],
        }), person.Pem, reason);
    }

    /// <summary>Answers every open finding, then has the chair file the report.</summary>
    public CommitteeScenario SubmitReport() => EvaluationFindings.Unanswered(Play.State, Lot)
        .Aggregate(this, (all, one) => all.When(one.Member ?? all.Evaluation.Leader!.Value, new AnswerFinding(Play.Lot, one.Id, "经复核无误")))
        .When(Evaluation.Leader!.Value, new FileReport(Play.Lot, null)
        {
            Opinions = [.. CandidateOpinion.DueOn(Play.State, Lot).Select(one => new CandidateOpinion(one, "方案完整", "工期较紧"))],
        });

    public SignReport Signature(int member, params ImmutableArray<string> dissent)
    {
        var person = People[member - 1];
        return new(Play.Lot, person.SignStatement(new ReportRecord(
            TestTenderTerms.Id.Value, Play.Lot.Value, person.Sign.Id, Evaluation.Report!.Report.ToDigest(), dissent, Play.Now)), person.Pem);
    }

    public CommitteeScenario Sign(int member, params ImmutableArray<string> dissent) => When(member, Signature(member, dissent));

    public CommitteeScenario Replace(int member, TestPerson by, ReplacementCause cause = ReplacementCause.Unable) =>
        When(TenderStageFixture.Host, new ReplaceMember(Play.Lot, member, SeatOf(by), cause, "突发疾病")) with { People = People.SetItem(member - 1, by) };

    public EvaluationView RoomOf(int member) => EvaluationViews.Of(Play.State, Play.Lot, MemberActor(member))!;

    public EvaluationView RoomOf(Actor actor) => EvaluationViews.Of(Play.State, Play.Lot, actor)!;

    public ImmutableArray<OpenTask> TasksOf(int member) => [.. EvaluationTasks.OfMember(Play.State, Lot, MemberActor(member), Play.Now)];

    private static OpenedScoreCorrection ParseCorrection(string envelope)
    {
        var texts = envelope.Split('\0');
        return new(Digest.OfUtf8(texts[1]), texts[0], texts[1]);
    }

    private static Digest SaltOf(int member, string? reasons) => reasons is null ? CommitteeFixture.Salt(member) : Digest.OfUtf8(reasons);

    private ScoreSheetSchema SchemaFor(int member) => ScoreSheetSchema.Of(Play.State, Lot).For(Evaluation.Seats[member - 1]);

    private MarksRecord SheetOf(int member, Func<int, PartyId, string, decimal>? marks)
    {
        var form = SchemaFor(member);
        var names = BlindCodeAssigner.CodesOf(Play.State, Lot).ToDictionary(code => (code.Code, code.Item), code => code.Bidder);
        return new(
            TestTenderTerms.Id.Value, Play.Lot.Value, People[member - 1].Sign.Id,
            [
                .. from bidder in form.Bidders
                   from item in form.Items.Items
                   let name = names.GetValueOrDefault((bidder, item.Id), names.GetValueOrDefault((bidder, null), new PartyId(bidder)))
                   select new Mark(bidder, item.Id, marks?.Invoke(member, name, item.Id) ?? (item.Id == "plan" ? 20 + member : 8)),
            ],
            Play.Now);
    }
}
