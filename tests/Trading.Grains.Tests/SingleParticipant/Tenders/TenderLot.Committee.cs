using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>What honest members of the committee and the award panel do.</summary>
internal sealed partial class TenderLot
{
    private IEnumerable<object?> MemberDuties(Participant member, IEnumerable<OpenTask> tasks) => SeatOf(member) > 0
        ? Votes(member).Concat(tasks.SelectMany(task => PerformAsMember(member, task.Command)))
        : tasks.Where(task => task.Command.Contains("panel_", StringComparison.Ordinal) || task.Command is
            "seal_ballot" or "release_ballot" or "sign_decision_report").Select(task => Routine(member, task.Command));

    /// <summary>What a member does about the deviant's acts, and about its own empty seat.</summary>
    private IEnumerable<object?> Votes(Participant member)
    {
        var (evaluation, own) = (Lot.Evaluation!, SeatOf(member));
        if (MemberPresenceRules.IsBarred(evaluation, evaluation.Seats[own - 1]))
        {
            yield return new ExcusePresence(id, own, "工位故障");
        }

        if (Deviant is null || member == Deviant || SeatOf(Deviant) is not (> 0 and var seat))
        {
            yield break;
        }

        var sheet = evaluation.Seats[seat - 1].Sheet;
        foreach (var mark in sheet is null ? [] : MarksRecord.Parse(sheet).Marks.Where(IsOutlying))
        {
            yield return new FindScoreAbnormal(id, seat, new(mark.Bidder), mark.Item, "明显偏离");
        }

        foreach (var act in MemberActs.For(Tender, Lot, evaluation.Seats[own - 1]).Where(IsUnfair))
        {
            yield return new SupportMotion(id, act.Id, Reason);
        }

        yield return CreditCorrection(member);
    }

    /// <summary>Honest members never support a mask, because no plan names its bidder.</summary>
    private bool IsUnfair(MemberAct act) => (act.Kind, Lot.Evaluation!) switch
    {
        (MemberActKind.Request, var evaluation) => evaluation.Clarifications[act.Number - 1].IsOver(Now),
        (MemberActKind.Demonstration, var evaluation) =>
            DemonstrationRules.Of(evaluation, act.Bidder!.Value)!.Outcome!.IsAbsent,
        (MemberActKind.Competition, var evaluation) => !evaluation.Review!.Competition!.IsSufficient,
        (MemberActKind.Credit, _) => Bidders.Any(one => CreditCheckRules.IsBarred(Tender, Lot, one.Party, Now, true)),
        (MemberActKind.Chair, var evaluation) =>
            act.Number == SeatOf(Deviant!) && (IsPatienceOver || !evaluation.Discarded.IsEmpty),
        (MemberActKind.MaskProposal, _) => false,
        _ => true,
    };

    private bool IsOutlying(Mark mark) => Merits.Judged is { } item && mark.Item == item.Id
        && BidderOf(new(mark.Bidder)) is { } bidder && Merits.IsOutlying(bidder, item, mark.Value);

    public IEnumerable<object?> PerformAsMember(Participant member, string task)
    {
        var (evaluation, seats) = (Lot.Evaluation!, Lot.Evaluation!.Seats);
        return task switch
        {
            "declare_interest" or "review_bids" or "commit_sheet" or "enter_figures" or "file_report" or "sign_report"
                or "look_up_credit" or "open_round" or "invite_demonstrations" or "close_last_offers"
                or "open_last_offers" => [Routine(member, task)],
            "vote_for_leader" => [new VoteForLeader(id, seats.First(IsFitToChair).Number)],
            "decide_correction" =>
                from bid in PriceCorrectionDecisions.Due(Tender, Lot)
                select new DecideCorrection(id, bid.Bidder, bid.Price, bid.Price == Merits.PriceOf(BidderOf(bid.Bidder)!), Reason),
            "ask_clarification" => Questions(),
            "answer_finding" => OpenFindings().Prepend(CommitteeAlerts.DueInReview(Tender, Lot)).OfType<EvaluationFinding>()
                .Where(finding => !evaluation.Answers.ContainsKey(finding.Id))
                .Select(finding => new AnswerFinding(id, finding.Id, Reason)),
            "close_review" =>
            [
                new CloseReview(id, null), new CloseReview(id, new(true, "仍有竞争")), new CloseReview(id, new(false, "不足三家")),
                .. PreliminaryReviewRules.RejectionsOf(Tender, Lot, Now)
                    .Where(rejected => evaluation.Clarifications.All(one => one.IsVoid || one.Asked.Bidder != rejected.Bidder))
                    .Select(rejected => Question(rejected.Bidder)),
            ],
            "record_demonstration" =>
                from shown in evaluation.Demonstrations
                where shown.Outcome is null && Now >= shown.End()
                select new RecordDemonstration(id, shown.Bidder, Attends(shown) ? new(false, shown.Start, "讲解人") : new(true)),
            "call_last_offers" => [new CallLastOffers(id, InOfficeHours(TimeSpan.FromHours(1)))],
            "decide_change" => [new DecideChange(id, evaluation.Talks!.Proposals, IsConfirmed: true)],
            "note_silence" when member != Deviant => seats.Select(seat => new NoteSilence(id, seat.Number, "拒绝签字")),
            _ => [],
        };

        bool IsFitToChair(Seat seat) => seat.Member.Kind == MemberKind.Expert
            && !evaluation.Carried.Any(one => one.Act.Kind == MemberActKind.Chair && one.Act.Number == seat.Number);
    }

    private IEnumerable<AskClarification> Questions() =>
    [
        .. FigureRules.Unasked(Tender, Lot).Concat(EvaluationTasks.RequestsToRepeat(Lot.Evaluation!)).Select(Question),
        .. PriceCorrectionRules.Unasked(Tender, Lot).Select(bid => Question(bid.Bidder) with { ConfirmsPrice = true }),
        .. from finding in AbnormallyLowPriceRules.InReview(Tender, Lot).Concat(AbnormallyLowPriceRules.InSummary(Tender, Lot))
           let bidder = finding.Bidders[0]
           where !Lot.Evaluation!.Clarifications.Any(
               one => one is { IsVoid: false, Asked.AboutPrice: true } && one.Asked.Bidder == bidder)
           select Question(bidder) with { AboutPrice = true },
    ];

    private AskClarification Question(PartyId bidder) => new(id, bidder, "请确认", InOfficeHours(TimeSpan.FromHours(2)));

    /// <summary>
    /// A bidder comes if it had time to notice an appointment in working hours, or if the majority gave it another chance.
    /// </summary>
    private bool Attends(Demonstration shown) => !run.IsSilent(BidderOf(shown.Bidder)!)
        && (MemberActs.WasOverturned(Lot.Evaluation!, MemberActs.DemonstrationId(shown, isAbsent: true))
            || (OfficeHours.Include(shown.Start) && shown.Start >= OfficeHours.From(shown.InvitedAt, Reaction) + Reaction));

    /// <summary>A member dissents from a report whose first place is not the one that it expects.</summary>
    private bool IsReportTrue()
    {
        if (Deviant is null || SeatOf(Deviant) == 0 || Case.IsPrequalification)
        {
            return true;
        }

        var result = Lot.Evaluation!.Report!.Report.Result;
        var reported = (result?.Ranking ?? []).Where(one => one.Rank == 1).Select(one => new PartyId(one.Bid.Bidder));
        var first = result?.Ties?.Order.Intersect(reported).Take(1).Union(reported.Except(result.Ties.Order)) ?? reported;
        return Rankings(LawfulCommittee()).Any(ranking => ranking is [] || first.Contains(ranking[0].Bidder.Party));
    }

    private object? BuildForCommittee(Participant sender, int seat, string command, Choices choices)
    {
        var evaluation = Lot.Evaluation!;
        var (isScoring, item) = (evaluation.Stage == EvaluationStage.Scoring, Merits.Judged);
        return command switch
        {
            nameof(CommitSheet) when isScoring => Committee.ScoreSheetCommand(seat, Scores(sender, choices)),
            nameof(CorrectScore) when isScoring && item is not null && !evaluation.MarksBlind => Correction(),
            nameof(AmendSheet) when item is not null && evaluation.Seats[seat - 1].Sheet is not null => Amendment(),
            nameof(EnterFigures) => new EnterFigures(id, [.. Figures(sender, choices)]),
            nameof(FileReport) when evaluation.Stage == EvaluationStage.Summary => new FileReport(id, null)
            {
                Opinions = [.. CandidateOpinion.DueOn(Tender, Lot).Select(one => new CandidateOpinion(one, "优点", "风险"))],
                Ties = ByRule([.. TieVote.DueOn(Tender, Lot)?.Tied.Select(one => one.Party) ?? []], choices),
            },
            nameof(InviteDemonstrations) => new InviteDemonstrations(
                id, DemonstrationRules.Awaited(Tender, Lot), InOfficeHours(TimeSpan.FromHours(1)), 10, "演示室"),
            nameof(CoverPage) when evaluation.MarksBlind && PlanOf(choices.Pick("bidder", Bidders)) is { } plan =>
                new CoverPage(id, new(plan, 0, choices.Pick<int?>("page", null, 1)), "可以识别投标人"),
            nameof(OpenRound) when evaluation.Talks is not null =>
                Committee.Round() with { Until = InOfficeHours(TimeSpan.FromHours(1)) },
            _ => null,
        };

        CorrectScore Correction()
        {
            var bidder = choices.Pick("bidder", Bidders);
            return Committee.CorrectionCommand(
                seat, bidder.Party.Value, item.Id, Score(sender, bidder, "score", choices), CommandGenerator.Text);
        }

        AmendSheet Amendment()
        {
            var bidder = choices.Pick("bidder", Bidders);
            return Committee.AmendmentCommand(
                seat, item.Id, Score(sender, bidder, "score", choices), CommandGenerator.Text, bidder.Party);
        }
    }

    private decimal Score(Participant member, Participant bidder, string path, Choices choices)
    {
        var (fair, points) = (Merits.MarkOf(member, bidder, Merits.Judged!), BidMerits.PointsOf(Merits.Judged!));
        return choices.Pick(path, "fair", "fair", "low", "high", "none", "full") switch
        {
            "low" => fair - (points / 10),
            "high" => Math.Min(points, fair + (points / 10)),
            "none" => 0,
            "full" => points,
            _ => fair,
        };
    }

    /// <summary>A member gives nothing for a plan that is masked, or for a demonstration that is recorded as missed.</summary>
    private Func<int, PartyId, string, decimal> Scores(Participant member, Choices choices)
    {
        var evaluation = Lot.Evaluation!;
        var judged = Bidders.Where(_ => Merits.Judged is not null)
            .ToDictionary(one => one, one => Score(member, one, one.Name, choices));
        return (_, party, name) =>
        {
            var (bidder, item) = (BidderOf(party)!, Merits.Items.Single(one => one.Id == name));
            var isMasked = evaluation.MarksBlind && evaluation.Covered.Any(page => page.Content == PlanOf(bidder));
            var isMissed = item.Demonstration is not null && DemonstrationRules.Of(evaluation, party)?.Outcome?.IsAbsent == true;
            return isMasked || isMissed ? 0 : item == Merits.Judged ? judged[bidder] : Merits.MarkOf(member, bidder, item);
        };
    }

    private IEnumerable<MethodFigure> Figures(Participant member, Choices choices) =>
        from open in FigureRules.ViewOf(Tender, Lot) ?? []
        let bidder = BidderOf(open.Bidder)
        let other = open.Figure.Grades.Select(grade => grade.Value).DefaultIfEmpty(68)
        let value = choices.Pick($"{open.Figure.Name}.{bidder}", [Merits.FigureOf(member, bidder, open.Figure), .. other])
        select new MethodFigure(open.Figure.Name, open.Bidder?.Value, value);

    private Digest? PlanOf(Participant bidder) => EvaluationViews.PartsOf(Lot, bidder.Party)
        .FirstOrDefault(part => part.Part == BlindCodeAssigner.Part)?.Content;

    private object? BuildForPanel(Participant sender, string command, Choices choices)
    {
        var ranked = Lot.Award.Published!.Result.Ranking.Select(one => new PartyId(one.Bid.Bidder));
        PartyId[] candidates = [.. ranked.Intersect(Lot.Award.Panel?.Candidates ?? [])];
        var cast = Lot.Award.Panel?.SeatOf(sender.Actor)?.Sealed;
        return command switch
        {
            nameof(FormAwardPanel) => PanelFormation(),
            nameof(DeclarePanelInterest) =>
                AwardPanelFixture.Declare(Lot, sender.Person, choices.Pick("has_interest", false, true) ? "亲属任职" : null),
            nameof(SealBallot) when candidates.Length > 0 =>
                AwardPanelFixture.Seal(Lot, sender.Person, choices.Pick("choice", candidates, one => $"{BidderOf(one)}")),
            nameof(ReleaseBallot) => candidates
                .Where(one => AwardPanelFixture.Seal(Lot, sender.Person, one).Statement.Text == cast)
                .Select(one => AwardPanelFixture.Release(Lot, one)).FirstOrDefault(),
            nameof(SignDecisionReport) when Lot.Award.Decided is { } decided => new SignDecisionReport(id, decided.Winner),
            _ => null,
        };
    }
}
