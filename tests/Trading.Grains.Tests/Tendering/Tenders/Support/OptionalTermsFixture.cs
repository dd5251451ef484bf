using System.Text.Json;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders.Support;

/// <summary>Terms, opening lists and steps for tenders that use optional terms.</summary>
internal static class OptionalTermsFixture
{
    public static readonly LotTerms Works = QuotationScenarios.With(
        new LowestEvaluatedPrice { Transaction = Trading.Evaluation.Scoring.TransactionKind.Works }) with { Bond = Money.Zero };

    public static readonly LotTerms Services = Scored(new ProcurementPrice { Object = ProcurementObject.Services, Points = 30 });

    public static readonly LotTerms Reserved = Services with { Reservation = new SmeReservation(ReservedFor.Sme), Industry = "物业管理" };

    public static LotTerms Scored(ProcurementPrice price) => QuotationScenarios.With(new ProcurementComposite
    {
        Transaction = Trading.Evaluation.Scoring.TransactionKind.GovernmentProcurement, Price = price, Marks = TestTenderTerms.LotTerms.Marks!,
    }) with { Bond = Money.Zero };

    public static Pricing Rate(PriceForm form, long basis) => new(form) { Base = Money.FromYuan(basis), Decimals = 2 };

    /// <summary>
    /// Builds a bid's opening list (the values read out at the opening). Fields that the caller does not specify get
    /// valid defaults.
    /// </summary>
    public static JsonElement List(LotTerms terms, long yuan, params (string Field, object Value)[] overrides) => JsonSerializer.SerializeToElement(
        terms.OpeningList.Fields.ToDictionary(field => field.Name, field => overrides.FirstOrDefault(one => one.Field == field.Name).Value ?? field.Name switch
        {
            "price_fen" => (object)(yuan * 100),
            "rate" => terms.Pricing!.RateOf(Money.FromYuan(yuan)).ToString(),
            "firm_size" => "中型企业",
            "manager" => "测试经理",
            "days" => 300,
            "domestic" => 1,
            _ => 0,
        }));

    /// <summary>
    /// Returns a scenario in which the first lot's bids have been opened. The second lot has no bids.
    /// </summary>
    public static TenderScenario Opened(LotTerms terms, Func<LotTerms, IEnumerable<JsonElement>> lists) =>
        Opened(terms, null, lot => lot.Lot == TestTenderTerms.Lot ? lists(lot) : []);

    public static TenderScenario Opened(LotTerms terms, LotLimit? limit, Func<LotTerms, IEnumerable<JsonElement>> lists) => EvaluatedTenderBuilder.Opened(
        terms.OtherMethod is ProcurementComposite ? "procurement" : "works",
        TestTenderTerms.Documents with { LotLimit = limit, Lots = [.. EvaluatedTenderBuilder.Lots.Select(lot => OptionalTermsValidator.WithFields(terms with { Lot = lot }))] },
        lot => [.. lists(lot)], hasConsortia: false) with { Lot = TestTenderTerms.Lot };

    public static PublishCandidates Publication(TenderScenario scenario) => scenario.ResultPublication(
        TenderTimeLimitCalculator.FindRulePack(scenario.State).Due(RuleIds.Publicity, scenario.Now, scenario.Law!.Calendar).NotBefore!.Value.ToUniversalTime());

    public static TenderScenario Publish(TenderScenario scenario) => scenario.When(ShortlistScenarios.Tenderee, Publication(scenario)).After(TimeSpan.FromMinutes(1));

    public static TenderScenario AfterPublicity(TenderScenario scenario) => scenario.At(ShortlistScenarios.LotOf(scenario).Award.Published!.Until);

    public static AwardLot Award(TenderScenario scenario, char bidder) => new(
        scenario.Lot,
        TestParticipants.Tenderee.SignStatement(new AwardRecord(
            TestTenderTerms.Id.Value, scenario.Lot.Value, Party(bidder).Value, AwardPanelRules.PriceOf(ShortlistScenarios.LotOf(scenario).Award.Published!.Result, Party(bidder)).Fen, scenario.Now)),
        TestParticipants.Tenderee.Pem);

    /// <summary>Returns the party id of the test bidder with the given letter, A to E.</summary>
    public static PartyId Party(char letter) => TestParticipants.Bidders[letter - 'A'].Party;

    public static string Letters(IEnumerable<PartyId>? parties) => string.Concat((parties ?? []).Select(party => "ABCDE".First(one => Party(one) == party)));

    /// <summary>
    /// Performs the participants' pending inbox tasks until every lot is archived, then verifies the public and the
    /// restricted archive.
    /// </summary>
    public static void VerifyArchives(TenderScenario scenario)
    {
        var centre = new SimulatedCentre(scenario);
        var runner = new SimulationStepRunner(centre, bank: null!, "works");
        for (var turn = 0; turn < 60 && centre.Tender.LotsInOrder.Any(lot => lot.Stage != LotStage.RecordClosed); turn++)
        {
            runner.Try(new SimulationStep(SimulationStepKind.Inbox));
        }

        SimulationArchiveVerifier.Verify(centre);
    }
}
