using Trading.Grains.Contracts;
using Trading.Grains.Evaluations;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>What a tender's honest participants do: they follow their tasks, and approve nothing false.</summary>
internal sealed partial class TenderProcedure
{
    private const string Reason = "经核查";

    /// <summary>
    /// The number of idle waits, about four days, after which the others act against a silent participant.
    /// </summary>
    private const int Patience = 4;

    protected override IEnumerable<object?> DutiesOf(Participant participant)
    {
        if (participant.Role == Role.Finance)
        {
            return FinanceDuties(participant);
        }

        var tasks = TenderTasks.Of(Tender, participant.Actor, Now).Where(task => task.Wait is null);
        return Initiatives(participant)
            .Concat(participant == Deviant ? [] : Corrections(participant))
            .Concat(tasks.SelectMany(task => Perform(participant, task.Command)))
            .Concat(ContractTasksOf(participant).Where(task => task.Command == "decide_contract")
            .Select(_ => ContractDecision()));
    }

    private IEnumerable<object?> FinanceDuties(Participant officer)
    {
        if (_ledger.Terms is null)
        {
            return Lot.Stage == LotStage.Bidding ? [] : [Finance.Statement(new(null, Lot.Terms!.Bond, null))];
        }

        if (Lot.Stage < LotStage.Awarded && Deviant?.Role is not (Role.Finance or Role.Bidder))
        {
            return [];
        }

        var duties = Duties();
        return Finance.DutiesOf(
            payment => duties.Any(duty => !duty.IsNeeded && duty.Covers(payment)), Today, corrects: officer != Deviant);
    }

    /// <summary>The steps that belong to the scenario, and the tenderee's decision about a deposit.</summary>
    private IEnumerable<object?> Initiatives(Participant participant)
    {
        var isPublished = Lot.Stage == LotStage.CandidatesPublished;
        if (_scenario == "works" && participant == Bidders[2] && isPublished && !HasSent<ObjectToResult>())
        {
            yield return Routine(participant, "object_to_result");
        }

        if (participant != Tenderee || Lot.Stage < LotStage.CandidatesPublished)
        {
            yield break;
        }

        var ground = _scenario switch
        {
            "works-excuse" when Lot.Stage == LotStage.Awarded => PassOverGround.ForceMajeure,
            "procurement-forgery" when isPublished => PassOverGround.Disqualified,
            _ => (PassOverGround?)null,
        };
        if (ground is not null && !HasSent<OpenHearing>())
        {
            yield return new OpenHearing(LotId, Bidders[0].Party, "见来函") { Ground = ground };
        }

        var bonds = Bonds;
        foreach (var party in LotDeposits.AwaitingDecision(bonds, LedgerView.Of(_ledger)))
        {
            foreach (var one in bonds.Grounds.Where(_ => party == Deviant?.Party))
            {
                yield return new KeepDeposit(party, one.Id, Reason);
            }

            yield return party != Deviant?.Party || IdleWaits >= Patience ? new WaiveForfeiture(party, Reason) : null;
        }
    }

    /// <summary>What the others do about the deviant's acts and silence.</summary>
    private IEnumerable<object?> Corrections(Participant participant)
    {
        if (Deviant is null)
        {
            yield break;
        }

        var seat = Lot.Stage == LotStage.Evaluating ? Seated.ToList().IndexOf(Deviant) + 1 : 0;
        if (seat > 0 && Seated.Contains(participant) && Lot.Evaluation!.Seats[seat - 1].Sheet is { } sheet)
        {
            foreach (var mark in MarksRecord.Parse(sheet).Marks.Where(IsOutlying))
            {
                yield return new FindScoreAbnormal(LotId, seat, new(mark.Bidder), mark.Item, "明显偏离");
            }
        }

        if (seat > 0 && participant.Role == Role.Organisation && IdleWaits >= Patience)
        {
            yield return Replacement(seat);
        }

        if (participant == Tenderee && Lot.Award is { Awarded: { } award, Contract: null })
        {
            yield return IsDraftFalse() ? ContractDraft(award, new Choices()) : null;
            yield return award.Winner != Deviant.Party || IdleWaits < Patience
                ? null : new OpenHearing(LotId, award.Winner, Reason)
            {
                Ground = PassOverGround.ContractRefused, Forfeiture = IsWorks ? "contract_refused" : null,
            };
        }
    }

    private static bool IsOutlying(Mark mark) => mark.Item == "plan" && Math.Abs(mark.Value - FairScore) > NormalRange;

    private IEnumerable<object?> Perform(Participant participant, string task) => task switch
    {
        "award_lot" or "sign_contract" when participant == Tenderee && participant != Deviant
            && Lot.Hearings.Any(one => one.IsPending || (one.IsProven && one.Bidder == Lot.Award.Awarded?.Winner)) =>
                [],
        "award_lot" => [Routine(participant, task) is AwardLot award ? award with { Notice = Play.RenewedNotice() } : null],
        "sign_live_set" or "begin_opening" or "release_bid" or "close_window" or "sign_window_shut" or "release_shares"
            or "close_shares" or "check_qualifications" or "form_committee" or "declare_interest" or "review_bids"
            or "commit_sheet" or "answer_clarification" or "file_report" or "sign_report" or "note_reevaluation_report"
            or "publish_answers" or "note_written_report" or "draft_contract" or "publish_contract"
            or "note_contract_filing" or "annul_lot" or "call_opening" or "keep_deadline" =>
                [Routine(participant, task)],
        "confirm_opening" when participant.Role is Role.Organisation or Role.Attestation =>
            [Routine(participant, task)],
        "answer_objection" => Lot.Opening!.Objections.Select((_, n) => new AnswerObjection(LotId, n + 1, Reason)),
        "decide_failure" => Bidders.Select(one => new DecideFailure(LotId, one.Party, Attribution.Bidder, "未解密"))
            .Where(one => !Lot.Opening!.ReleaseOf(one.Bidder).Proposals.ContainsKey(participant.Role)),
        "sign_contract" when !IsDraftFalse() => [Routine(participant, task)],
        "confirm_winner" => Bidders.Select(one => new ConfirmWinner(LotId, one.Party)),
        "publish_candidates" => [OptionalTermsFixture.Publication(Play)],
        "answer_hearing" => Lot.Hearings.Select(one => new AnswerHearing(LotId, one.Number, Admits: false, "不属实")),
        "decide_hearing" when participant == Supervisor && IdleWaits > 0 =>
            Lot.Hearings.Select(one => new DecideHearing(LotId, one.Number, IsTrue(one), AwardSteps.Ruling, Reason)),
        "pass_over_candidate" => Bidders.Select(one => new PassOverCandidate(LotId, one.Party, Reason)),
        "terminate_lot" => [new TerminateLot(LotId, "objection_upheld", Reason, 1),
            new TerminateLot(LotId, "next_unsuitable", Reason)],
        "order_reevaluation" => ReevaluationRules.CausesOf(Tender).Select(cause => new OrderReevaluation(
            LotId, cause.Id, Reason, UpheldChallengeRules.Outstanding(Tender, Lot).FirstOrDefault()?.Objection)),
        "open_hearing" => Bidders.Where(one => UpheldChallengeRules.Against(Tender, Lot, one.Party).Any())
            .Select(one => new OpenHearing(LotId, one.Party, Reason) { Ground = PassOverGround.Upheld }),
        "request_validity_extension" =>
            [new RequestValidityExtension(LotId, BidValidity.RequestedLastDay(Tender, Lot).AddDays(60), Reason)],
        "answer_validity_extension" =>
            [new AnswerValidityExtension(LotId, BidValidity.RequestedLastDay(Tender, Lot), true)],
        "lift_stop" => Tender.Stops.Select(stop => new LiftStop(stop.Ordered.Number, AwardSteps.Ruling)),
        "note_refund" when Finance.IsSettled =>
            Enum.GetValues<BondOwners>().Select(to => new NoteRefund(LotId, to, Today)),
        "hand_over" when Lot.Failed is not null || Lot.Award.Contract is not null =>
            [Routine(participant, task) is HandOver one ? one with { To = Role.Attestation } : null],
        "close_record" => [new CloseRecord(LotId)],
        _ => Lot is { Stage: LotStage.Evaluating, Evaluation: not null } ? PerformInCommittee(participant, task) : [],
    };

    private IEnumerable<object?> PerformInCommittee(Participant participant, string task)
    {
        var seats = Lot.Evaluation!.Seats;
        return task switch
        {
            "vote_for_leader" =>
                [new VoteForLeader(LotId, seats.First(seat => seat.Member.Kind == MemberKind.Expert).Number)],
            "replace_member" =>
                seats.Where(seat => seat.Declared is { HasInterest: true }).Select(seat => Replacement(seat.Number)),
            "decide_correction" =>
                from bid in PriceCorrectionDecisions.Due(Tender, Lot)
                select new DecideCorrection(
                    LotId, bid.Bidder, bid.Price, bid.Price == PriceOf(BidderOf(bid.Bidder)!), Reason),
            "ask_clarification" => PriceCorrectionRules.Unasked(Tender, Lot)
                .Select(bid => Question(bid.Bidder) with { ConfirmsPrice = true }),
            "answer_finding" => OpenFindings().Prepend(CommitteeAlerts.DueInReview(Tender, Lot))
                .OfType<EvaluationFinding>()
                .Where(finding => !Lot.Evaluation.Answers.ContainsKey(finding.Id))
                .Select(finding => new AnswerFinding(LotId, finding.Id, Reason)),
            "close_review" =>
            [
                new CloseReview(LotId, null), new CloseReview(LotId, new(true, "仍有竞争")),
                new CloseReview(LotId, new(false, "不足三家")),
                .. PreliminaryReviewRules.RejectionsOf(Tender, Lot, Now)
                    .Where(rejected => Lot.Evaluation.Clarifications.All(one => one.Asked.Bidder != rejected.Bidder))
                    .Select(rejected => Question(rejected.Bidder)),
            ],
            "note_silence" when participant != Deviant =>
                seats.Select(seat => new NoteSilence(LotId, seat.Number, "拒绝签字")),
            _ => [],
        };
    }

    private AskClarification Question(PartyId bidder) => new(LotId, bidder, "请确认", Now.AddHours(2));

    private ReplaceMember? Replacement(int seat) => Unused().FirstOrDefault() is { } reserve
        ? new(LotId, seat, MemberOf(reserve), ReplacementCause.Unable, "不能继续评标") : null;

    private bool IsDraftFalse() =>
        Lot.Award.Signing is { } signing && signing.Draft.Terms.Price != Lot.Award.Awarded!.Price;

    private bool IsTrue(Hearing hearing) => hearing.Bidder == Forger?.Party
        ? hearing is { Ground: PassOverGround.Disqualified, Forfeiture: null }
        : hearing.Bidder == Deviant?.Party && hearing.Ground == PassOverGround.ContractRefused;

    private DecideContract ContractDecision() => new(
        _centre.ContractOf(LotId)!.Basis.Winner == Forger?.Party ? ContractOutcome.Cancelled : ContractOutcome.Stands,
        AwardSteps.Ruling, Reason);
}
