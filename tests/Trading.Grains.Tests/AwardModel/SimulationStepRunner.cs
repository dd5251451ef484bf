using System.Collections.Concurrent;
using Trading.Evaluation;
using Trading.Grains.Complaints;
using Trading.Grains.Contracts;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Ledgers;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.AwardModel.SimulatedCentre;

namespace Trading.Grains.Tests.AwardModel;

/// <summary>
/// Converts simulation steps into commands and sends them. It reads the current state only to fill in command
/// arguments, and relies on the product's rules to refuse invalid commands.
/// </summary>
internal sealed class SimulationStepRunner(SimulatedCentre centre, SimulatedBank bank, string method)
{
    public static readonly PublishedFile ContractText = new("合同.pdf", Digest.OfUtf8("contract"), 8, "application/pdf");

    /// <summary>Maps each inbox task that advances a lot to the simulation steps that can complete the task.</summary>
    public static readonly Dictionary<string, SimulationStepKind[]> StepsOfTask = new()
    {
        ["publish_candidates"] = [SimulationStepKind.Publish],
        ["confirm_winner"] = [SimulationStepKind.ConfirmWinner],
        ["open_hearing"] = [SimulationStepKind.OpenHearing],
        ["answer_hearing"] = [SimulationStepKind.AnswerHearing],
        ["decide_hearing"] = [SimulationStepKind.DecideHearing],
        ["commit_draw"] = [SimulationStepKind.Draw],
        ["form_award_panel"] = [SimulationStepKind.FormPanel],
        ["declare_panel_interest"] = [SimulationStepKind.Vote],
        ["seal_ballot"] = [SimulationStepKind.Vote],
        ["release_ballot"] = [SimulationStepKind.Vote],
        ["award_lot"] = [SimulationStepKind.Award],
        ["determine_shortlist"] = [SimulationStepKind.Shortlist],
        ["draft_contract"] = [SimulationStepKind.Draft],
        ["sign_contract"] = [SimulationStepKind.Sign],
        ["publish_contract"] = [SimulationStepKind.PublishContract],
        ["pass_over_candidate"] = [SimulationStepKind.PassOver],
        ["order_reevaluation"] = [SimulationStepKind.OrderReevaluation],
        ["form_committee"] = [SimulationStepKind.Evaluate],
        ["annul_lot"] = [SimulationStepKind.Annul],
        ["terminate_lot"] = [SimulationStepKind.TerminateLot],
        ["answer_validity_extension"] = [SimulationStepKind.AnswerExtension],
        ["publish_answers"] = [SimulationStepKind.RejectObjection],
        ["lift_stop"] = [SimulationStepKind.Resume],
        ["decide_contract"] = [SimulationStepKind.LetContractStand, SimulationStepKind.CancelContract],
        ["note_refund"] = [SimulationStepKind.NoteRefund],
        ["hand_over"] = [SimulationStepKind.HandOver],
        ["close_record"] = [SimulationStepKind.Close],
    };

    private const string Reason = "该单位没有放弃中标，但领导不同意";
    private const string Decision = "测监〔2026〕1号";

    private static readonly ConcurrentDictionary<(PartyId, string), SignedText> Signatures = new();
    private static readonly HandOver ToArchive = TenderStageFixture.HandOver(TestParticipants.Host, Department.Organisation, Department.Attestation);

    /// <summary>
    /// The date after which Wait steps stop advancing the simulated clock, so that a whole sequence runs under the same
    /// year's legal rules.
    /// </summary>
    private static readonly DateTimeOffset WaitCutoff = TestTenderTerms.Beijing(2026, 8, 1, 0, 0);

    /// <summary>The kinds of step that the rules accepted, in order.</summary>
    public List<SimulationStepKind> Accepted { get; } = [];

    private Tender Tender => centre.Tender;

    public static ObjectToResult Objection(LotId lot) =>
        new(lot, Signed(TestParticipants.Bidders[2], TenderStageFixture.Objection(TestParticipants.Bidders[2], lot)), TestParticipants.Bidders[2].Pem);

    public bool Try(SimulationStep step)
    {
        centre.Now = centre.Now.AddSeconds(1);
        var isAccepted = Send(step, Tender.Lots[EvaluatedTenderBuilder.Lots[step.Lot]]);
        if (isAccepted)
        {
            Accepted.Add(step.Kind);
        }

        return isAccepted;
    }

    /// <summary>
    /// Tries the lot's inbox tasks in order until the rules accept one, and returns whether any was accepted.
    /// </summary>
    public bool TryTask(int lot) => centre.TasksOf(EvaluatedTenderBuilder.Lots[lot])
        .SelectMany(task => StepsOfTask.GetValueOrDefault(task, [])).Distinct().Any(kind => Try(new(kind, lot)));

    private static SignedText Signed(TestPerson person, LineRecord record) =>
        Signatures.GetOrAdd((person.Party, record.ToText()), key => person.SignStatement(key.Item2));

    private static TestPerson PersonOf(PartyId party) => TestParticipants.Bidders.Single(one => one.Party == party);

    private static IReadOnlyList<PartyId> Candidates(Lot lot) => lot.Award.Published is null ? [] : TieRules.Order(lot);

    private static PartyId? CandidateOf(SimulationStep step, Lot lot) => lot.Award.Awarded?.Winner
        ?? (Candidates(lot) is [var first, ..] order ? step.PickAlso(first, first, order[^1]) : null);

    private bool Send(SimulationStep step, Lot lot) => step.Kind switch
    {
        SimulationStepKind.Inbox => TryTask(step.Lot) || TryTask(1 - step.Lot) || Wait(4),
        SimulationStepKind.Wait => Wait(step.Pick(8, 1, 3, 16, 35, 85)),
        SimulationStepKind.ConfirmWinner => TestParticipants.Bidders.Any(bidder => centre.Send(Tenderee, new ConfirmWinner(lot.Id, bidder.Party))),
        SimulationStepKind.Publish => centre.Send(step.Pick(Tenderee, TenderStageFixture.Host), Publication(lot)),
        SimulationStepKind.Draw => Draw(lot),
        >= SimulationStepKind.OpenHearing and <= SimulationStepKind.Expose => RunHearingStep(step, lot),
        SimulationStepKind.FormPanel => centre.Send(Tenderee, AwardPanelFixture.Form(lot)),
        SimulationStepKind.Vote => Vote(step, lot),
        SimulationStepKind.Recuse => Recuse(lot),
        SimulationStepKind.Award => CandidateOf(step, lot) is { } winner && Award(lot, winner),
        SimulationStepKind.Shortlist => centre.Send(Tenderee, new DetermineShortlist(lot.Id)),
        SimulationStepKind.PassOver when step.Choice == 0 && Tender.Rules.HasStrictAwardSteps => Candidates(lot).Any(candidate =>
            PassOverGrounds.Of(Tender, lot, candidate, null, centre.Today).Ground is not null
            && centre.Send(Tenderee, new PassOverCandidate(lot.Id, candidate, Reason))),
        SimulationStepKind.PassOver => CandidateOf(step, lot) is { } candidate && centre.Send(Tenderee, new PassOverCandidate(lot.Id, candidate, Reason)
        {
            Ground = step.Pick<PassOverGround?>([null, .. Enum.GetValues<PassOverGround>().Except([PassOverGround.LotLimit]).Cast<PassOverGround?>()]),
        }),
        SimulationStepKind.OrderReevaluation => new[] { "marks", "qualification" }
            .Any(cause => centre.Send(step.PickAlso(Tenderee, Supervisor), new OrderReevaluation(
                lot.Id, cause, Reason, UpheldChallengeRules.Outstanding(Tender, lot).FirstOrDefault()?.Objection, step.Pick(Decision, null)))),
        SimulationStepKind.Evaluate => Evaluate(step, lot),
        SimulationStepKind.Annul => new[] { step.Pick(Tenderee, Supervisor), Supervisor }.Any(by => centre.Send(by, new AnnulLot(lot.Id, Decision, Reason))),
        SimulationStepKind.TerminateLot => centre.Send(
            Tenderee, new TerminateLot(lot.Id, EvaluatedTenderBuilder.IsWorks(method) ? "force_majeure" : "task_cancelled", Reason)),
        SimulationStepKind.RequestExtension => centre.Send(
            Tenderee, new RequestValidityExtension(lot.Id, BidValidity.RequestedLastDay(Tender, lot).AddDays(30), Reason)),
        SimulationStepKind.AnswerExtension => TestParticipants.Bidders.Skip(step.PickAlso(0, 0, 1, 2)).Any(bidder => centre.Send(
            bidder.As(Role.Bidder), new AnswerValidityExtension(lot.Id, BidValidity.RequestedLastDay(Tender, lot), step.Pick(true, false)))),
        SimulationStepKind.NoteRefund => Enum.GetValues<BondOwners>().Any(to => centre.Send(Tenderee, new NoteRefund(lot.Id, to, centre.Today))),
        SimulationStepKind.HandOver => centre.Send(TenderStageFixture.Host, ToArchive),
        SimulationStepKind.Close => centre.Send(Archivist, new CloseRecord(lot.Id, step.Pick(null, Reason))),
        >= SimulationStepKind.Draft and <= SimulationStepKind.TendereeRefuses => lot.Award.Awarded is { } award && RunSigningStep(step, lot, award),
        >= SimulationStepKind.Object and <= SimulationStepKind.Resume => RunDisputeStep(step, lot.Id),
        >= SimulationStepKind.Invoice and <= SimulationStepKind.AgreeTermination => Contracts(lot.Id) is [_, ..] contracts && RunContractStep(step, step.Pick(contracts)),
        _ => RunDepositStep(step, lot.Id),
    };

    private Contract[] Contracts(LotId lot) => [.. centre.Contracts.Values.Where(one => one.Basis.Lot == lot).Reverse()];

    private bool Wait(int days)
    {
        centre.Now = centre.Now.AddDays(centre.Now < WaitCutoff ? days : 0);
        return true;
    }

    private bool RunHearingStep(SimulationStep step, Lot lot)
    {
        var pending = lot.Hearings.FirstOrDefault(one => one.IsPending);
        var accused = step.Choice == 0 ? UpheldChallengeRules.Outstanding(Tender, lot).FirstOrDefault()?.Bidder : null;
        if (pending is null && (accused ?? CandidateOf(step, lot)) is { } bidder && centre.Send(Tenderee, new OpenHearing(lot.Id, bidder, Reason)
        {
            Ground = step.Kind == SimulationStepKind.Expose ? PassOverGround.Disqualified : step.Pick<PassOverGround?>(
                PassOverGround.Upheld, PassOverGround.Withdrew, PassOverGround.ContractRefused, PassOverGround.NoPerformanceBond,
                PassOverGround.ForceMajeure, PassOverGround.Disqualified, null),
            Forfeiture = step.Pick(null, null, null, "bid_revoked", "collusion"),
        }))
        {
            return step.Kind == SimulationStepKind.OpenHearing || RunHearingStep(step, Tender.Lots[lot.Id]);
        }

        return pending is not null && step.Kind switch
        {
            SimulationStepKind.AnswerHearing => Answer(step.Pick(false, true)),
            SimulationStepKind.DecideHearing => centre.Send(Supervisor, new DecideHearing(lot.Id, pending.Number, step.Pick(true, false), Decision, "经查")),
            SimulationStepKind.WithdrawHearing => centre.Send(Tenderee, new WithdrawHearing(lot.Id, pending.Number)),
            SimulationStepKind.Expose => Answer(true) && centre.Send(Tenderee, new PassOverCandidate(lot.Id, pending.Bidder, Reason)),
            _ => false,
        };

        bool Answer(bool admits) => centre.Send(PersonOf(pending.Bidder).As(Role.Bidder), new AnswerHearing(lot.Id, pending.Number, admits, "答复"));
    }

    private bool Draw(Lot lot)
    {
        if (!TieRules.NeedsDraw(Tender, lot) || !TenderPreconditions.Allows<CommitDraw>(Tender, lot, TenderStageFixture.Host))
        {
            return false;
        }

        centre.Run(lot.Id, TenderStageFixture.Draw);
        return true;
    }

    /// <summary>
    /// Re-evaluates the lot. In some variants of the simulation step, the committee now rejects as nonconforming the
    /// bid that previously ranked first.
    /// </summary>
    private bool Evaluate(SimulationStep step, Lot lot)
    {
        if (!TenderPreconditions.Allows<FormCommittee>(Tender, lot, TenderStageFixture.Host))
        {
            return false;
        }

        if (step.Pick(false, true, true) && !ProcurementMethodDefinition.Of(Tender).HasTalks
            && lot.Former is [.., { Order.Scope: null, Evaluation.Report.Report.Candidates: [var first, ..] }])
        {
            centre.RecordFact(new(lot.Id, first, ActualBidConduct.Nonconforming));
        }

        centre.Evaluate(lot.Id);
        return true;
    }

    /// <summary>
    /// Sends the next voting command for all five members of the award panel, or for only two. The members choose
    /// different candidates in each voting round, which often produces a tie.
    /// </summary>
    private bool Vote(SimulationStep step, Lot lot) => AwardPanelFixture
        .Next(lot, (seat, candidates) => candidates[seat * (lot.Panels.Votes - 1) % candidates.Length])
        .Take(step.Pick(5, 5, 2)).ToList().ConvertAll(one => centre.Send(one.Actor, one.Command)).Contains(true);

    private bool Recuse(Lot lot) => (lot.Award.Panel is not null || centre.Send(Tenderee, AwardPanelFixture.Form(lot)))
        && centre.Send(AwardPanelFixture.Staff[0].As(Role.Tenderee), AwardPanelFixture.Declare(lot, AwardPanelFixture.Staff[0], "亲属任职"));

    private PublishCandidates Publication(Lot lot) =>
        OptionalTermsFixture.Publication(new TenderScenario(Tender, centre.Now, []) { Lot = lot.Id, Law = Tender.Law }) with
        {
            Ties = SimulatedCommittee.Order(TieRules.ToOrder(Tender, CandidateListRules.ToPublish(Tender, lot) ?? lot)),
        };

    private bool Award(Lot lot, PartyId winner)
    {
        var price = lot.Award.Completed!.Result.Ranking.First(one => one.Bid.Bidder == winner.Value).Bid.Price;
        var record = new AwardRecord(TestTenderTerms.Id.Value, lot.Id.Value, winner.Value, price.Fen, TestTenderTerms.Deadline);
        return centre.Send(Tenderee, new AwardLot(lot.Id, Signed(TestParticipants.Tenderee, record), TestParticipants.Tenderee.Pem)
        {
            Notice = ResultNoticeSteps.CompleteNotice,
        });
    }

    private bool RunSigningStep(SimulationStep step, Lot lot, LotAwarded award)
    {
        var winner = PersonOf(award.Winner);
        var (signer, role) = step.Pick(ContractSigningRules.PendingSigners(lot).DefaultIfEmpty().ToArray()) == Role.Bidder
            ? (winner, Role.Bidder) : (TestParticipants.Tenderee, Role.Tenderee);
        var terms = new ContractTerms(
            award.Price, [.. ContractRow.Of(lot).Skip(1).Select(row => new ContractItem(row.Name, row.Bid ?? "按约定"))], [ContractText]);
        return step.Kind switch
        {
            SimulationStepKind.Draft => centre.Send(Tenderee, new DraftContract(lot.Id, step.Pick(terms, terms with
            {
                Price = new Money(step.PickAlso(600_000_000, 600_000_001, 1_200_000_000)), Differences = [new(StandardContractTerms.Price, "双方协商")],
            }))),
            SimulationStepKind.Sign => ContractSigningRules.StatementToSign(Tender, lot, TestTenderTerms.Deadline) is { } text
                && centre.Send(signer.As(role), new SignContract(lot.Id, Signed(signer, text), signer.Pem)),
            SimulationStepKind.SignOnPaper => centre.Send(Tenderee, new NoteContract(lot.Id, step.Pick(centre.Today, BeijingDay.Of(award.At)))),
            SimulationStepKind.PublishContract => centre.Send(Tenderee, new PublishContract(lot.Id, [ContractText])),
            SimulationStepKind.WinnerRefuses => centre.Send(
                step.Pick(winner.As(Role.Bidder), winner.As(Role.Bidder), Tenderee), new NoteContractRefusal(lot.Id, ContractSide.Winner, Reason)),
            _ => centre.Send(Tenderee, new NoteContractRefusal(lot.Id, ContractSide.Tenderee, Reason)),
        };
    }

    private bool RunDisputeStep(SimulationStep step, LotId lot)
    {
        if (step.Kind is SimulationStepKind.UpholdObjection or SimulationStepKind.WithdrawObjection && !Tender.Enquiries.Unanswered(lot).Any())
        {
            centre.Send(TenderStageFixture.BidderActor(2), Objection(lot));
        }

        var named = step.Choice % 4 == 0 ? null : CandidateOf(step, Tender.Lots[lot]);
        var objection = Tender.Enquiries.Unanswered(lot).FirstOrDefault()?.Lodged!.Number;
        return step.Kind switch
        {
            SimulationStepKind.Object => centre.Send(TenderStageFixture.BidderActor(2), Objection(lot)),
            SimulationStepKind.WithdrawObjection => centre.Send(TenderStageFixture.BidderActor(2), new WithdrawObjection(objection ?? 1)),
            SimulationStepKind.RejectObjection or SimulationStepKind.UpholdObjection => objection is { } number && centre.Send(Tenderee, new PublishAnswers(
                Signed(TestParticipants.Tenderee, TenderStageFixture.AnswerRecord(Tender.Enquiries.Answers.Length + 1, null, (Enquiry.Objection, number))),
                TestParticipants.Tenderee.Pem, step.Kind == SimulationStepKind.UpholdObjection ? [number] : null)
            {
                Findings = step.Kind == SimulationStepKind.UpholdObjection && named is not null ? [new(number, named, null)] : null,
            }),
            SimulationStepKind.RejectComplaint => Complain(lot, null, null),
            SimulationStepKind.UpholdComplaint => Complain(step.PickAlso<LotId?>(lot, lot, lot, null), named, step.Pick(
                RulingOrder.TenderAgain, RulingOrder.NextCandidate, RulingOrder.EvaluateAgain, RulingOrder.AmendDocuments,
                RulingOrder.NextCandidate, RulingOrder.NextCandidate, RulingOrder.NextCandidate)),
            SimulationStepKind.Suspend => centre.Send(Supervisor, new OrderStop(
                $"测监停{Tender.Stops.Length + 1}号", "调查", step.Pick(true, false) ? [lot] : null,
                step.PickAlso<TenderPhase?>(null, null, TenderPhase.Award, TenderPhase.Contract) is { } phase ? [phase] : null)),
            _ => Tender.Stops.Any(stop => centre.Send(Supervisor, new LiftStop(stop.Ordered.Number, Decision))),
        };
    }

    private bool Complain(LotId? lot, PartyId? named, RulingOrder? order)
    {
        var (by, id) = (TestParticipants.Bidders[2], $"TS-{centre.Complaints.Count + 1}");
        var subject = lot is null ? ComplaintSubject.Documents : ComplaintSubject.Result;
        var letter = new ComplaintRecord(id, TestTenderTerms.Id.Value, subject, lot?.Value, null, by.Party.Value, [TestParticipants.TendereeCode.Value], ["事项"], ["请求"], TestTenderTerms.Deadline);
        centre.Complaints.Add(ComplaintRules.Initial(id));
        return centre.Send(by.As(Role.Bidder), new LodgeComplaint(Signed(by, letter), by.Pem, ComplaintMatter.Of(Tender, lot, subject, null, by.Party)))
            && centre.Send(Supervisor, new AcceptComplaint())
            && centre.Send(Supervisor, order is { } remedy
                ? new IssueRuling(id, RulingOutcome.Upheld, "投诉成立", [remedy]) { Bidder = remedy == RulingOrder.NextCandidate && lot is not null ? named : null }
                : new IssueRuling(id, RulingOutcome.Rejected, "驳回"));
    }

    private bool RunContractStep(SimulationStep step, Contract contract)
    {
        var (amount, next) = (Money.FromYuan(1_000), contract.Payables.Length + 1);
        var termination = new TerminationPaper("协商终止", []);
        return step.Kind switch
        {
            SimulationStepKind.Invoice => RequestPayment() && centre.Send(contract.Id, Tenderee, new NoteInvoice(next, centre.Today, "发票")),
            SimulationStepKind.Pay => contract.Payables.FirstOrDefault(one => one.Open > Money.Zero) is { } owed ? Pay(owed.Number) : RequestPayment() && Pay(next),
            SimulationStepKind.CancelContract => Decide(ContractOutcome.Cancelled),
            SimulationStepKind.TerminateContract => Decide(ContractOutcome.Terminated),
            SimulationStepKind.LetContractStand => Decide(ContractOutcome.Stands),
            _ => centre.Send(contract.Id, Tenderee, new DraftPaper(termination))
                && Sign(TestParticipants.Tenderee, Role.Tenderee) && Sign(PersonOf(contract.Basis.Winner), Role.Bidder),
        };

        bool RequestPayment() => centre.Send(contract.Id, Tenderee, new AskPayment(amount, PaymentGround.Delivery, centre.Today, "货款"));
        bool Pay(int number) => centre.Send(contract.Id, Tenderee, new NotePayment(number, amount, centre.Today, $"流水 {number}"));
        bool Decide(ContractOutcome outcome) => centre.Send(contract.Id, Supervisor, new DecideContract(outcome, Decision, "经查"));
        bool Sign(TestPerson person, Role role) => centre.Send(contract.Id, person.As(role), new SignPaper(
            1, Signed(person, new ContractPaperRecord(contract.Id.Value, termination.Kind, 1, termination.ToDigest(), TestTenderTerms.Deadline)), person.Pem));
    }

    private bool RunDepositStep(SimulationStep step, LotId lot)
    {
        var bonds = bank.BondsOf(lot);
        bank.Send(lot, Actor.Platform, new NoteConsortia(LotDeposits.ConsortiaOf(bonds)));

        // Try the command for every payer in turn, to expose any payer for which the rules wrongly accept it.
        var payers = SimulatedBank.Payers.Concat(SimulatedBank.Payers).Skip(step.Choice % SimulatedBank.Payers.Length).Select(one => one.Party).Distinct();
        return step.Kind switch
        {
            SimulationStepKind.PayIn => bank.PayIn(step.PickAlso<LotId?>(lot, lot, null), step.Pick(SimulatedBank.Payers), centre.Now),
            SimulationStepKind.ImportStatement => bank.Import(overlap: step.Pick(1, 3, 100)),
            SimulationStepKind.PrepareRefund => LotDeposits.DutiesOf(bonds, LedgerView.Of(bank.Ledgers[lot])) is var duties
                && payers.SelectMany(bank.Ledgers[lot].PaymentsOf)
                    .Any(payment => bank.Send(lot, LedgerFixture.FirstOfficer, new PrepareRefunds([new(payment.Id)], centre.Today, duties))),
            SimulationStepKind.ReleaseRefund => bank.Release(lot),
            SimulationStepKind.Forfeit => payers.Any(party => bank.Send(
                lot, Tenderee, new KeepDeposit(party, step.PickAlso("contract_refused", "bid_revoked", "bond_refused", "collusion"), Reason)
                {
                    Facts = ForfeitureRules.FactsOf(bonds, party),
                    Papers = step.Pick(false, false, true) ? [new LedgerPaper("证据.pdf", ContractText.Digest)] : null,
                })),
            SimulationStepKind.ClaimGuarantee => payers.Any(party => bank.Send(lot, Tenderee, new ClaimGuarantee(
                party, step.PickAlso("contract_refused", "bid_revoked"), Reason, bonds.Needed, LedgerFixture.CentreAccount, [new("索赔函.pdf", ContractText.Digest)])
            {
                Facts = ForfeitureRules.FactsOf(bonds, party),
            })),
            SimulationStepKind.WaiveForfeiture => payers.Any(party =>
                bank.Send(lot, Tenderee, new WaiveForfeiture(party, Reason) { Facts = ForfeitureRules.FactsOf(bonds, party) })),
            _ => centre.ContractOf(lot) is { } contract
                && centre.Send(contract.Id, Tenderee, new NoteSecurity(SecurityKind.Performance, SecurityForm.Transfer, bonds.Needed, centre.Today, "转入"))
                && bank.Send(lot, Tenderee, new UseDeposit(contract.Basis.Winner, DepositUse.PerformanceBond, contract.Id.Value)),
        };
    }
}
