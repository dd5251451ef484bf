using Trading.Grains.Contracts;
using Trading.Grains.Evaluations;
using Trading.Grains.Ledgers;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.SingleParticipant.Participant;
using static Trading.Grains.Tests.SingleParticipant.TenderCast;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>What honest people outside the committee do: they follow their tasks, and approve nothing false.</summary>
internal sealed partial class TenderLot
{
    private const string Reason = "经核查";

    /// <summary>The number of idle waits, about four days, after which the others act against a silent participant.</summary>
    private const int Patience = 4;

    /// <summary>How long a bidder takes to notice and answer the committee's request.</summary>
    private static readonly TimeSpan Reaction = TimeSpan.FromMinutes(20);

    private bool IsPatienceOver => run.IdleWaits >= Patience;

    public IEnumerable<object?> DutiesOf(Participant participant)
    {
        if (participant.Role == Role.Finance)
        {
            return FinanceDuties(participant);
        }

        var tasks = TenderTasks.Of(Tender, [Lot], participant.Actor, Now).Where(task => task.Wait is null);
        if (participant.IsMember)
        {
            return MemberDuties(participant, tasks);
        }

        return Initiatives(participant)
            .Concat(participant == Deviant ? [] : Corrections(participant))
            .Concat(tasks.SelectMany(task => Perform(participant, task)))
            .Concat(ContractTasksOf(participant).Where(task => task.Command == "decide_contract").Select(_ => ContractDecision()));
    }

    /// <summary>The times at which an honest participant will have something to do.</summary>
    public IEnumerable<DateTimeOffset> Appointments()
    {
        var evaluation = Lot.Stage == LotStage.Evaluating ? Lot.Evaluation : null;
        var requests = (evaluation?.Clarifications ?? []).Where(one => !one.IsOver(Now)).Select(one => one.Asked.At);
        DateTimeOffset?[] others =
        [
            Lot.Called?.Opening, TalksRequest() + Reaction,
            evaluation?.Stage == EvaluationStage.LastOffers ? evaluation.Talks!.Called!.Until : null,
            .. (evaluation?.Demonstrations ?? []).Where(one => one.Outcome is null).Select(one => one.End()),
        ];
        return requests.Select(at => at + Reaction).Concat(others.OfType<DateTimeOffset>());
    }

    private IEnumerable<object?> FinanceDuties(Participant officer)
    {
        if (Case.IsPrequalification || Lot.Stage == LotStage.Bidding)
        {
            return [];
        }

        if (Ledger.Terms is null)
        {
            return [Routine(officer, "import_statement")];
        }

        if (Lot.Stage < LotStage.Awarded && Deviant?.Role is not (Role.Finance or Role.Bidder) && !Case.Has("undated"))
        {
            return [];
        }

        var duties = Duties();
        return Finance.DutiesOf(
            payment => duties.Any(duty => !duty.IsNeeded && duty.Covers(payment)), run.Today, corrects: officer != Deviant);
    }

    /// <summary>The steps that belong to the scenario, and the tenderee's decision about a deposit.</summary>
    private IEnumerable<object?> Initiatives(Participant participant)
    {
        var isPublished = Lot.Stage == LotStage.CandidatesPublished;
        if (Case.Has("objection") && participant == Bidders[2] && isPublished && !run.HasSent<ObjectToResult>())
        {
            yield return Routine(participant, "object_to_result");
        }

        foreach (var waiver in participant == Supervisor && !Case.IsPrequalification ? Waivers() : [])
        {
            var hasDefaulted = waiver.Party == Deviant?.Party && Case.IsWorks;
            yield return new AnswerWaiver(waiver.Party, IsApproved: !hasDefaulted, Reason);
        }

        if (participant.Role == Role.Organisation)
        {
            var fallsIll = Case.Has("replaced") && Lot.Evaluation?.Stage is EvaluationStage.Summary or EvaluationStage.Signing;
            yield return fallsIll && !run.HasSent<ReplaceMember>() ? Replacement(2) : null;
            yield return AgreedAmendment();
        }

        if (participant != Tenderee || Lot.Stage < LotStage.CandidatesPublished || Case.IsPrequalification)
        {
            yield break;
        }

        var isAlleged = Case.Has("excuse") ? Lot.Stage == LotStage.Awarded : Case.Has("forgery") && isPublished;
        if (isAlleged && !run.HasSent<OpenHearing>())
        {
            var ground = Case.Has("excuse") ? PassOverGround.ForceMajeure : PassOverGround.Disqualified;
            yield return new OpenHearing(id, Bidders[0].Party, "见来函") { Ground = ground };
        }

        var bonds = Bonds;
        var isGuaranteeLost = Case.Has("guarantee") && Ledger.Claims.IsEmpty && Deviant == Bidders[0]
            && Lot.Hearings.Any(one => one is { IsProven: true, Forfeiture: not null });
        if (isGuaranteeLost && Routine(participant, "claim_guarantee") is ClaimGuarantee claim)
        {
            yield return claim with { Ground = "contract_refused", Amount = TenderCase.Deposit, PayTo = FinanceOffice.Treasury };
        }

        foreach (var party in LotDeposits.AwaitingDecision(bonds, LedgerView.Of(Ledger)))
        {
            foreach (var one in bonds.Grounds.Where(_ => party == Deviant?.Party))
            {
                yield return new KeepDeposit(party, one.Id, Reason);
            }

            yield return party != Deviant?.Party || IsPatienceOver ? new WaiveForfeiture(party, Reason) : null;
        }
    }

    private IEnumerable<ForfeitureDecision> Waivers() =>
        Ledger.Decisions.IsEmpty ? [] : LotDeposits.AwaitingSupervisor(Bonds, LedgerView.Of(Ledger));

    /// <summary>What the others do about the deviant's acts and silence.</summary>
    private IEnumerable<object?> Corrections(Participant participant)
    {
        if (Deviant is null)
        {
            yield break;
        }

        if (SeatOf(Deviant) is > 0 and var seat && participant.Role == Role.Organisation && IsPatienceOver)
        {
            yield return Replacement(seat);
        }

        yield return participant.Role is Role.Tenderee or Role.Agency ? CreditCorrection(participant) : null;
        if (participant == Tenderee && Lot.Award is { Panel: not null, Decided: null } && IsPatienceOver)
        {
            yield return PanelFormation();
        }

        if (participant == Tenderee && Lot.Award is { Awarded: { } award, Contract: null })
        {
            yield return IsDraftFalse() ? ContractDraft(award, new Choices()) : null;
            yield return award.Winner != Deviant.Party || !IsPatienceOver ? null : new OpenHearing(id, award.Winner, Reason)
            {
                Ground = PassOverGround.ContractRefused, Forfeiture = Case.IsWorks ? "contract_refused" : null,
            };
        }
    }

    public IEnumerable<object?> Perform(Participant participant, OpenTask task) =>
        Lot.Stage < LotStage.Evaluating || task.Command is "begin_opening" or "call_opening"
            ? PerformUntilOpened(participant, task).Concat(PerformLater(participant, task.Command))
            : PerformForCommittee(participant, task.Command).Concat(PerformLater(participant, task.Command));

    private IEnumerable<object?> PerformUntilOpened(Participant participant, OpenTask task) => task.Command switch
    {
        _ when participant == Custodians[2] && Case.Has("custody") => [],
        "release_shares" when Lot.Opening!.Shares.ContainsKey(Array.IndexOf(Custodians, participant) + 1) => [],
        "sign_live_set" or "begin_opening" or "release_bid" or "close_window" or "sign_window_shut" or "release_shares"
            or "close_shares" or "hand_in_secret" or "confirm_amendment" or "keep_deadline" =>
                [Routine(participant, task.Command)],
        "confirm_opening" when participant.Role is Role.Organisation or Role.Attestation =>
            [Routine(participant, task.Command)],
        "call_opening" when task.IsOptional != true => [new CallOpening(id, InOfficeHours(TimeSpan.FromHours(1)))],
        "decide_custody" when task.IsOptional != true => [new DecideCustody(id, CustodyWay.SealRecords, Reason)],
        "decide_lost_period" => Tender.LostPeriods.Select(one => new DecideLostPeriod(one.Until, true, Reason)),
        "decide_lost_draw" => [new DecideLostDraw(id, KeepsEarlier: false, Reason, Lot.Opening!.Draw.Earlier?.Describe())],
        "answer_objection" => Lot.Opening!.Objections.Select((_, n) => new AnswerObjection(id, n + 1, Reason)),
        "decide_failure" =>
            from cause in new[] { Attribution.Bidder, Attribution.Platform }
            from bidder in Bidders
            where !Lot.Opening!.ReleaseOf(bidder.Party).Proposals.ContainsKey(participant.Role)
            select new DecideFailure(id, bidder.Party, cause, "未解密"),
        _ => [],
    };

    private IEnumerable<object?> PerformForCommittee(Participant participant, string task) => task switch
    {
        "check_qualifications" or "form_committee" or "confirm_demonstration" => [Routine(participant, task)],
        "answer_clarification" when Lot.Evaluation!.Clarifications.Any(
            one => one.Asked.Bidder == participant.Party && !one.IsOver(Now) && Now >= one.Asked.At + Reaction) =>
                [Routine(participant, task)],
        "answer_round" or "seal_last_offer" or "release_last_offer" when Now >= TalksRequest() + Reaction =>
            [Routine(participant, task)],
        "answer_hold" when participant == Supervisor => HoldRules.Unanswered(Lot).Select(Answer),
        "replace_member" => Lot.Evaluation!.Seats
            .Where(seat => seat.Declared is { HasInterest: true } || HoldRules.AwaitsApproval(Lot, seat))
            .Select(seat => Replacement(seat.Number)),
        _ => [],
    };

    private IEnumerable<object?> PerformLater(Participant participant, string task) => task switch
    {
        "award_lot" or "sign_contract" when participant == Tenderee && participant != Deviant
            && Lot.Hearings.Any(one => one.IsPending || (one.IsProven && one.Bidder == Lot.Award.Awarded?.Winner)) => [],
        "award_lot" => [Routine(participant, task) is AwardLot award ? award with { Notice = Play.RenewedNotice() } : null],
        "look_up_credit" or "note_reevaluation_report" or "publish_answers" or "note_written_report" or "draft_contract"
            or "publish_contract" or "note_contract_filing" or "annul_lot" or "determine_shortlist"
            or "announce_tender_resumption" => [Routine(participant, task)],
        _ when DrawRounds.Commands.Contains(task) => DrawSteps(participant, DrawActions.NameOf(task)),
        "sign_contract" when !IsDraftFalse() => [Routine(participant, task)],
        "confirm_winner" => Bidders.Select(one => new ConfirmWinner(id, one.Party)),
        "publish_candidates" => [OptionalTermsFixture.Publication(Play) with { Ties = ByRule(TieRules.ToOrder(Tender, Lot)) }],
        "form_award_panel" => [PanelFormation()],
        "answer_hearing" => Lot.Hearings.Select(one => new AnswerHearing(id, one.Number, Admits: false, "不属实")),
        "decide_hearing" when participant == Supervisor && run.IdleWaits > 0 =>
            Lot.Hearings.Select(one => new DecideHearing(id, one.Number, IsTrue(one), AwardSteps.Ruling, Reason)),
        "pass_over_candidate" => Bidders.Select(one => new PassOverCandidate(id, one.Party, Reason)),
        "terminate_lot" =>
            [new TerminateLot(id, "objection_upheld", Reason, 1), new TerminateLot(id, "next_unsuitable", Reason)],
        "order_reevaluation" => ReevaluationRules.CausesOf(Tender).Select(cause => new OrderReevaluation(
            id, cause.Id, Reason, UpheldChallengeRules.Outstanding(Tender, Lot).FirstOrDefault()?.Objection)),
        "open_hearing" => Bidders.Where(one => UpheldChallengeRules.Against(Tender, Lot, one.Party).Any())
            .Select(one => new OpenHearing(id, one.Party, Reason) { Ground = PassOverGround.Upheld }),
        "request_validity_extension" =>
            [new RequestValidityExtension(id, BidValidity.RequestedLastDay(Tender, Lot).AddDays(60), Reason)],
        "answer_validity_extension" => [new AnswerValidityExtension(id, BidValidity.RequestedLastDay(Tender, Lot), true)],
        "lift_stop" => Tender.Stops.Select(stop => new LiftStop(stop.Ordered.Number, AwardSteps.Ruling)),
        "note_refund" when Finance.IsSettled => Enum.GetValues<BondOwners>().Select(to => new NoteRefund(id, to, run.Today)),
        "hand_over" when run.Lots.All(lot => lot.IsReadyForArchive) =>
            [Routine(participant, task) is HandOver one ? one with { To = Role.Attestation } : null],
        "close_record" => [new CloseRecord(id)],
        _ => [],
    };

    /// <summary>The supervisor finds out whether an act that waits for its answer was the deviant's.</summary>
    private AnswerHold Answer(Hold hold)
    {
        var isAppointed = Deviations.Any(one => one is FormCommittee or ReplaceMember);
        var isUnfair = hold.Held.Members is not null ? isAppointed : hold.Held.Acts.Any(act => act.Kind switch
        {
            HeldActKind.Replacement => Deviations.Any(one => one is ReplaceMember),
            HeldActKind.LoweredScore or HeldActKind.LapsedRequest => Deviant?.IsMember == true,
            _ => Deviations.Any(one => one is OrderReevaluation),
        });
        return new(id, hold.Held.Number, IsApproved: !isUnfair, Reason, AwardSteps.Ruling);
    }

    private bool IsReadyForArchive => Lot.Failed is not null || Lot.Award is { Contract: not null } or { Shortlist: not null };

    /// <summary>Returns the time at which the suppliers were last asked for something in a negotiation.</summary>
    private DateTimeOffset? TalksRequest() => Lot.Evaluation switch
    {
        { Stage: EvaluationStage.OfferRelease } evaluation => evaluation.Since,
        { Talks: { } talks } => talks.Called?.At ?? talks.Rounds.LastOrDefault()?.Opened.At,
        _ => null,
    };

    /// <summary>Returns the end of a period that begins as soon as it fits into a working day, with an hour to spare.</summary>
    private DateTimeOffset InOfficeHours(TimeSpan period) => OfficeHours.From(Now, period + TimeSpan.FromHours(1)) + period;

    private ReplaceMember? Replacement(int seat) =>
        (Seated[seat - 1] == Representative ? Panel[^1] : Unused().FirstOrDefault()) is { } reserve
            ? new(id, seat, MemberOf(reserve), ReplacementCause.Unable, "不能继续评标") : null;

    private FormAwardPanel PanelFormation()
    {
        var staff = Panel.Where(one => one != Deviant).Take(AwardPanelFixture.Terms.Members);
        return new(id, [.. staff.Select(MemberOfPanel)], Reason);
    }

    private bool IsDraftFalse() => Lot.Award.Signing is { } signing && signing.Draft.Terms.Price != Lot.Award.Awarded!.Price;

    private bool IsTrue(Hearing hearing) => hearing.Bidder == Forger?.Party
        ? hearing is { Ground: PassOverGround.Disqualified, Forfeiture: null }
        : hearing.Bidder == Deviant?.Party && hearing.Ground == PassOverGround.ContractRefused;

    private DecideContract ContractDecision() => new(
        Contract!.Basis.Winner == Forger?.Party ? ContractOutcome.Cancelled : ContractOutcome.Stands, AwardSteps.Ruling, Reason);
}
