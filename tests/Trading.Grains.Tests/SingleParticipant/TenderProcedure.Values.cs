using Trading.Evaluation.Bills;
using Trading.Evaluation.Statements;
using Trading.Grains.Contracts;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>The values and signed texts for a tender's commands. The first of each choice is the honest one.</summary>
internal sealed partial class TenderProcedure
{
    private TenderScenario Play => new(Tender, Now, []) { Law = Tender.Law };

    private CommitteeScenario Committee => new(Play, [.. Seated.Select(one => one.Person)]);

    public override bool IsInStage(Type command) => command.IsAssignableTo(typeof(TenderCommand))
        ? TenderCommandDefinition.Of(command).Stages is var stages && (stages.IsEmpty || stages.Contains(Lot.Stage))
        : !command.IsAssignableTo(typeof(ContractCommand)) || _centre.Contracts.Count > 0;

    public override object[]? PoolOf(Type type, string member) => member switch
    {
        _ when type == typeof(LotId) => [LotId],
        _ when type == typeof(OpeningSession) => [],
        _ when type == typeof(PublishedFile) => [SimulationStepRunner.ContractText],
        _ when type == typeof(ResultNotice) => [ResultNoticeSteps.CompleteNotice],
        _ when type == typeof(BankAccount) => [FinanceOffice.Accomplice],
        _ when type == typeof(CommitteeMember) => [.. Unused().Take(1).Select(MemberOf)],
        _ when type == typeof(ReevaluationScope) => [new ReevaluationScope(["plan"])],
        "year" => [Today.Year - 1],
        _ when type != typeof(string) => null,
        "ground" or "forfeiture" => [.. Bonds.Grounds.Select(one => one.Id), .. EndingGrounds()],
        "cause" => [.. ReevaluationRules.CausesOf(Tender).Select(cause => cause.Id)],
        "specialty" => ["A01"],
        "item" or "criteria" => ["plan", "team"],
        "finding" => [.. OpenFindings().Select(finding => finding.Id)],
        "payment" => [.. _ledger.Payments.Keys.Order(StringComparer.Ordinal)],
        _ => null,
    };

    public override object? BuildSpecial(Participant sender, Type command, Choices choices)
    {
        var (bidder, custodian) = (Array.IndexOf(Bidders, sender), Array.IndexOf(Custodians, sender) + 1);
        var seat = Lot.Stage == LotStage.Evaluating ? Seated.ToList().IndexOf(sender) + 1 : 0;
        var isScoring = seat > 0 && !IsWorks && Lot.Evaluation!.Stage == EvaluationStage.Scoring;
        return command.Name switch
        {
            nameof(SubmitBid) when bidder >= 0 =>
                TestBids.Submit(sender.Person, version: 2, replaces: true, Tender.Notice!.DocumentsSm3),
            nameof(ReleaseBid) when Lot.BidInOpening(sender.Party) is not null =>
                TenderStageFixture.Release(Play, bidder),
            nameof(ReleaseShares) when custodian > 0 => TenderStageFixture.ReleaseShares(Play, custodian),
            nameof(FormCommittee) => new FormCommittee(LotId, [.. NextCommittee()], null),
            nameof(RemapBill) => new RemapBill(
                LotId, choices.Pick("is_wrong", false, true) ? WrongColumns : new BillColumns(), CommandGenerator.Text),
            nameof(CommitSheet) when isScoring => Committee.ScoreSheetCommand(seat, Scores(choices)),
            nameof(CorrectScore) when isScoring => Committee.CorrectionCommand(
                seat, choices.Pick("bidder", Bidders).Party.Value, "plan", Score("score", choices),
                CommandGenerator.Text),
            nameof(AmendSheet) when seat > 0 && Lot.Evaluation!.Seats[seat - 1].Sheet is not null =>
                Committee.AmendmentCommand(
                seat, "plan", Score("score", choices), CommandGenerator.Text, choices.Pick("bidder", Bidders).Party),
            nameof(DraftContract) when Lot.Award.Awarded is { } award => ContractDraft(award, choices),
            _ => null,
        };
    }

    public override string? StatementOf(Participant sender, string command, Choices choices)
    {
        var (id, lot, party, key) = (Tender.Id.Value, LotId.Value, sender.Party.Value, sender.Actor.Certificate);
        LineRecord? record = command switch
        {
            "withdraw_bid" => new WithdrawRecord(id, lot, party, Lot.LiveBidOf(sender.Party)?.Version ?? 1, null, Now),
            "sign_mandate" => FullMandate(),
            "hand_over" => new HandoverRecord(id, Department.Organisation, Department.Attestation, key, null, Now),
            "object_to_documents" => TenderStageFixture.Objection(sender.Person, null),
            "object_to_result" => TenderStageFixture.Objection(sender.Person, LotId),
            "publish_answers" => Answers(sender),
            "check_qualifications" when QualificationRules.IsAwaited(Tender, Lot) => new MatrixQualificationRecord(
                id, lot, VerdictsOn(ReviewMatrixRules.OfPurchaser(Tender, Lot), choices), Now),
            "declare_interest" when choices.Pick("has_interest", false, true) =>
                new RecusalRecord(id, lot, key, true, "亲属任职", Now),
            "review_bids" when Lot.Evaluation?.Stage == EvaluationStage.Review => new MatrixReviewRecord(
                id, lot, key, VerdictsOn(ReviewMatrixRules.OfCommittee(Tender, Lot), choices), Now),
            "sign_report" when Lot.Evaluation?.Report is { } filed => new ReportRecord(
                id, lot, key, filed.Report.ToDigest(), choices.Pick("dissents", false, true) ? ["不同意"] : [], Now),
            "answer_clarification" => Clarification(sender, choices),
            "award_lot" when Lot.Award.Published is { } published => AwardOf(published, choices),
            _ => null,
        };
        return record?.ToText()
            ?? TenderTasks.Of(Tender, sender.Actor, Now).FirstOrDefault(task => task.Command == command)?.Text
            ?? ContractTasksOf(sender).FirstOrDefault(task => task.Command == command)?.Text;
    }

    private static CommitteeMember MemberOf(Participant one) => new(
        one.Actor.Certificate, one.Party, one == Representative ? MemberKind.TendereeRepresentative : MemberKind.Expert,
        null);

    private static decimal Score(string path, Choices choices) => choices.Pick(path, FairScore, 13, 23, 0, 30);

    /// <summary>
    /// Members differ in how strictly they score the team, but each is equally strict with every bid.
    /// </summary>
    private static Func<int, PartyId, string, decimal> Scores(Choices choices)
    {
        var plans = Bidders[..2].ToDictionary(bidder => bidder.Party, bidder => Score(bidder.Name, choices));
        return (seat, bidder, item) => item == "plan" ? plans.GetValueOrDefault(bidder, FairScore) : 7 + (seat / 4m);
    }

    private static MatrixVerdicts VerdictsOn(ReviewMatrix matrix, Choices choices) => choices.Includes("fails")
        ? ReviewStatements.Verdicts(matrix, new ReviewFault(choices.Pick("fails", Bidders).Party.Value, matrix.Rows[0].Id, "不符合要求"))
        : ReviewStatements.Verdicts(matrix);

    private IEnumerable<string> EndingGrounds() =>
        LotTerminationRulePack.For(TenderTimeLimitCalculator.FindRulePack(Tender).Kind).Grounds.Select(one => one.Id);

    private IEnumerable<EvaluationFinding> OpenFindings() =>
        Lot is { Stage: LotStage.Evaluating, Evaluation: not null } ? EvaluationFindings.Unanswered(Tender, Lot) : [];

    private IEnumerable<ContractTask> ContractTasksOf(Participant participant) =>
        _centre.ContractOf(LotId) is { } contract
            ? ContractTask.Of(contract, participant.Actor, Tender.Law.Calendar, Now) : [];

    /// <summary>The experts who have not sat on any of the lot's committees.</summary>
    private IEnumerable<Participant> Unused() => Experts.Except(
        Events.OfType<CommitteeFormed>().SelectMany(one => one.Members)
            .Concat(Events.OfType<MemberReplaced>().Select(one => one.Member)).Select(PersonOf));

    private IEnumerable<CommitteeMember> NextCommittee() => ReevaluationRules.CommitteeOf(Lot) switch
    {
        null => Experts[..4].Append(Representative).Select(MemberOf),
        { IsNew: true } => Unused().Take(5).Select(MemberOf),
        var former => former.Members,
    };

    private AnswerRecord? Answers(Participant sender)
    {
        if (EnquiryViews.Queue(Tender, sender.Actor) is not { } queue)
        {
            return null;
        }

        (Enquiry, int)[] items =
        [
            .. queue.Questions.Where(_ => Lot.Stage == LotStage.Bidding).Select(one => (Enquiry.Question, one.Number)),
            .. queue.Objections.Select(one => (Enquiry.Objection, one.Number)),
        ];
        var number = Tender.Enquiries.Answers.Length + 1;
        return items is []
            ? null : TenderStageFixture.AnswerRecord(number, null, items) with { Respondent = sender.Party.Value };
    }

    /// <summary>An honest bidder confirms a corrected price only if it is the sum of its bill.</summary>
    private ClarificationRecord? Clarification(Participant sender, Choices choices)
    {
        var asked = Lot.Evaluation?.Clarifications.LastOrDefault(
            one => one.Asked.Bidder == sender.Party && !one.IsOver(Now))?.Asked;
        if (asked is null)
        {
            return null;
        }

        var accepts = asked.Corrected == PriceOf(sender) && !choices.Pick("declines", false, true);
        return new(Tender.Id.Value, LotId.Value, sender.Party.Value, asked.Number, ["答复"], Now, accepts
            ? asked.Corrected!.Value.Fen : null);
    }

    private AwardRecord? AwardOf(CandidatesPublished published, Choices choices)
    {
        var winner = TieRules.Order(Lot).ElementAtOrDefault(choices.Pick("place", 1, 2) - 1);
        var bid = published.Result.Ranking.FirstOrDefault(one => one.Bid.Bidder == winner.Value)?.Bid;
        return bid is null ? null : new(Tender.Id.Value, LotId.Value, bid.Bidder, bid.Price.Fen, Now);
    }

    private DraftContract ContractDraft(LotAwarded award, Choices choices)
    {
        var items = ContractRow.Of(Lot).Skip(1).Select(row => new ContractItem(row.Name, row.Bid ?? "按约定"));
        var terms = new ContractTerms(award.Price, [.. items], [SimulationStepRunner.ContractText]);
        return new(LotId, !choices.Pick("raises_price", false, true) ? terms : terms with
        {
            Price = Prices[^1] + Slip, Differences = [new(StandardContractTerms.Price, "双方协商")],
        });
    }
}
