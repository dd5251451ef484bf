using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Bills;
using Trading.Evaluation.PriceMethods;
using Trading.Grains.Clearings;
using Trading.Grains.Contracts;
using Trading.Grains.Evaluations;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Ledgers;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>The server's part in a lot: the facts that its handlers add, and the commands that it sends itself.</summary>
internal sealed partial class TenderLot
{
    /// <summary>A mapping under which bid checking can read none of the bills.</summary>
    private static readonly BillColumns WrongColumns = new() { UnitPrice = "备注" };

    private LotBonds Bonds => LotBonds.Of(Tender, id, Now)!;

    private FinanceOffice Finance => new(LedgerView.Of(Ledger), Case.IsPrequalification ? [] : Payers)
    {
        PaidAt = Case.Has("undated") ? Tender.Notice!.Schedule.Deadline.AddHours(-1) : TestTenderTerms.SaleFrom + Case.Shift,
        IsFirstUndated = Case.Has("undated"),
        ReturnsConversions = run.Steps.Exists(step => step.Command is UseDeposit) && run.Alerts().Contains("deposit_converted"),
    };

    private Participant[] Payers => Case.Has("guarantee") ? Bidders[1..] : Bidders;

    public bool Send(Participant sender, object command) => command switch
    {
        TenderCommand one => run.Centre.Send(sender.Actor, WithFacts(one)),
        LedgerCommand one => WithFacts(sender, one) is { } prepared && run.SendToLedger(id, sender.Actor, prepared),
        _ => Contract is { } contract && run.Centre.Send(contract.Id, sender.Actor, (ContractCommand)command),
    };

    public void RunPlatform()
    {
        while (AutomaticCommand() is { } command && run.Centre.Send(Actor.Platform, command))
        {
        }

        if (Case.Has("guarantee") && Ledger.Guarantees is null && Lot.Opening?.Verdicts is not null)
        {
            run.SendToLedger(id, Actor.Platform, new NoteGuarantees([Guarantee(days: 200)], Tender.Id, id));
        }
    }

    private static EvaluationFinding FindingAbout(string name, ImmutableArray<PartyId> bidders) =>
        new(name, FindingWeight.Grave, null, bidders, "清标", "请核查清单。", "Check the bill.");

    private FoundGuarantee Guarantee(int days) => new(
        Bidders[0].Party, File, "BH-1", "测试银行", GuarantorKind.Bank, TenderCase.Deposit, Now.AddDays(days), null, null);

    private TenderCommand WithFacts(TenderCommand command) => command switch
    {
        FormCommittee one => new FormCommittee(
            id, one.Members, TenderStageFixture.Session(id), Case.Has("blind") ? Digest.OfUtf8("codes") : null,
            HasBill: !Case.IsPrequalification, Drawn: [.. Drawn(one)], Appointed: one.Appointed, Edition: Tender.Law.Rules)
        {
            Ground = one.Ground,
        },
        ReplaceMember one => one with
        {
            Drawn = null,
            Blinding = Lot.Evaluation is { } evaluation && BlindScoringRules.NeedsCodes(evaluation) ? one.Member.Certificate : null,
        },
        BeginOpening one => one with { Session = TenderStageFixture.Session(id), BlindKeys = null },
        ReviewBids one => one with { Flags = null, Alerts = null },
        CommitSheet one => one with { Unread = null },
        CloseReview one => one with { Alerts = null },
        AnswerFinding one => one with { Alerts = null },
        FileReport one => one with { Alerts = null, Unsecured = Unsecured() },
        FormAwardPanel one => one with { Staff = [.. TenderCast.Panel.Select(MemberOfPanel)] },
        AwardLot one => one with
        {
            Credit = CreditCheckRules.AnswerOf(Lot, new(AwardRecord.Parse(one.Statement.Text).Winner), ofCommittee: false),
            Committee = null,
        },
        PublishCandidates one => one with { Committee = null },
        _ => command,
    };

    private ImmutableArray<PartyId>? Unsecured() =>
        Bidders.Any(IsUnsecured) ? [.. Bidders.Where(IsUnsecured).Select(one => one.Party)] : null;

    private static PanelMember MemberOfPanel(Participant one) => new(one.Actor.Certificate, one.Person.Sign.CommonName);

    /// <summary>An officer who appoints experts has held no draw.</summary>
    private IEnumerable<Digest> Drawn(FormCommittee formation) =>
        from member in formation.Appointed is null ? NextCommittee() : []
        where member.Kind == MemberKind.Expert
        select member.Certificate;

    /// <summary>Returns null where the handler refuses.</summary>
    private LedgerCommand? WithFacts(Participant sender, LedgerCommand command) => command switch
    {
        ImportStatement => Statement(),
        OpenLedger one => new OpenLedger(Tender.Id, id, null, LedgerFixture.CentreAccount, one.Codes),
        PrepareRefunds one => new PrepareRefunds(one.Refunds, one.Day, Duties()),
        ReleaseRefunds one => new ReleaseRefunds(one.Number) { Bidders = Duties() },
        KeepDeposit one => one with { Facts = ForfeitureRules.FactsOf(Bonds, one.Party) },
        WaiveForfeiture one => one with { Facts = ForfeitureRules.FactsOf(Bonds, one.Party) },
        ClaimGuarantee one => one with { Facts = ForfeitureRules.FactsOf(Bonds, one.Party) },
        ExtendGuarantee one => one with { Letter = Guarantee(days: 300) },
        UseDeposit one => WithContract(sender, one),
        _ => command,
    };

    private ImportStatement? Statement() => Bonds is { HasBiddingClosed: true } bonds && !Case.IsPrequalification
        ? Finance.Statement(new(bonds.Deadline, bonds.Needed, bonds.Kind)) : null;

    private UseDeposit? WithContract(Participant sender, UseDeposit use)
    {
        var amount = LedgerView.Of(Ledger).UsableOf(use.Party);
        var security = new NoteSecurity(SecurityKind.Performance, SecurityForm.Transfer, amount, run.Today, "投标保证金转入");
        var isRecorded = use.As == DepositUse.PerformanceBond && amount > Money.Zero
            && Contract?.Basis.Winner == use.Party && Send(sender, security);
        return isRecorded ? new(use.Party, use.As, Contract!.Id.Value) : null;
    }

    private ImmutableArray<BidderDuty> Duties() => LotDeposits.DutiesOf(Bonds, LedgerView.Of(Ledger));

    private TenderCommand? AutomaticCommand() => Lot switch
    {
        { Stage: LotStage.Bidding } when Now >= Tender.Notice!.Schedule.Deadline => new CloseBidding(id),
        { Stage: LotStage.CustodianRelease, Opening.Shares.Count: > 1 } => Verdicts(),
        { Stage: LotStage.CustodianRelease, Gap.WaivedAt: not null } => Verdicts(),
        _ when BidCheckRules.IsDue(Lot) => CheckBids(),
        { Stage: LotStage.Evaluating, Evaluation: { Report: null } evaluation }
            when evaluation.Recorded.Count(BidCheckFindings.IsFromBidCheck) < Lot.Cleared?.Findings =>
            new RecordFindings(id, [FindingAbout("clearing C1", [Bidders[0].Party])]),
        { Stage: LotStage.Evaluating, Evaluation: { Stage: EvaluationStage.Scoring } evaluation }
            when evaluation.Awaited.All(seat => seat.Committed is not null) => new RevealSheets(id, Committee.OpenedSheets()),
        { Stage: LotStage.Evaluating, Evaluation: { Stage: EvaluationStage.Review, Presence: [] } } when Case.Has("pause") =>
            new NoteAbsence(id, 3, null) { Seating = Seating.LeftSeat },
        _ => null,
    };

    private RecordVerdicts Verdicts()
    {
        var verdicts = TenderStageFixture.Verdicts(Play);
        return verdicts with { Verdicts = [.. verdicts.Verdicts.Select(WithContent)] };
    }

    private BidVerdict WithContent(BidVerdict verdict)
    {
        var bidder = BidderOf(verdict.Bidder)!;
        var leadsConsortium = Case.Has("consortium") && bidder == ConsortiumLeader && verdict.IsOpened && Lot.Admitted is null;
        return verdict with
        {
            OpeningList = verdict.OpeningList is null
                ? null : OptionalTermsFixture.List(Lot.Terms!, Merits.QuoteOf(bidder).Fen / 100),
            Agreement = leadsConsortium ? EvaluatedTenderBuilder.AgreementOf(id) : null,
        };
    }

    private RecordClearing CheckBids()
    {
        var check = TenderStageFixture.BidCheckResults(Play, BidCheckInputs.CoefficientOf(Lot), findings: 0) with
        {
            Mapping = BillColumnMappingRules.NumberOf(Lot),
        };
        ImmutableArray<PartyId> bidders = [.. check.Bids.Select(bid => bid.Bidder)];
        if (Lot.Remappings.LastOrDefault()?.Columns.UnitPrice is not null)
        {
            return check with { UncheckedBills = bidders, Gaps = [FindingAbout("unchecked bill unread_prices", bidders)] };
        }

        return !Case.Has("slip", "big-slip") || !bidders.Contains(Bidders[0].Party) ? check : check with
        {
            Findings = 1,
            Contradictory = [new(Bidders[0].Party.Value, new StatedPrice { Sum = Merits.PriceOf(Bidders[0]) })],
        };
    }
}
