using System.Collections.Immutable;
using System.Text.Json;
using FsCheck;
using FsCheck.Fluent;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.AwardModel;

/// <summary>
/// Describes a test tender as its procurement method, optional terms and random seed, such as
/// <c>works+panel+rate+17</c>. It provides the terms in two forms: as tender documents for the product, and as plain
/// values for the test oracle.
/// </summary>
internal sealed record TenderVariant(string Text)
{
    public static readonly ImmutableArray<string> Methods =
    [
        "works", "procurement", "works-invited", "quotation", "procurement", "works", "negotiation", "procurement",
        "works", "consultation", "procurement", "works", "single-source", "framework",
    ];

    private static readonly Dictionary<string, (PriceForm Product, QuoteForm Oracle)> Forms = new()
    {
        ["rate"] = (PriceForm.PercentOff, QuoteForm.PercentOff),
        ["payable"] = (PriceForm.PercentPayable, QuoteForm.PercentPayable),
        ["fee"] = (PriceForm.FeeRate, QuoteForm.PercentPayable),
        ["units"] = (PriceForm.UnitPrices, QuoteForm.UnitPrices),
        ["parts"] = (PriceForm.Parts, QuoteForm.UnitPrices),
        ["fixed"] = (PriceForm.Fixed, QuoteForm.Fixed),
    };

    private readonly string[] _tokens = Text.Split('+');

    public string Method => _tokens[0];

    public int? Seed => _tokens.Where(word => char.IsDigit(word[0])).Select(word => (int?)int.Parse(word, null)).FirstOrDefault();

    public bool IsWorks => EvaluatedTenderBuilder.IsWorks(Method);

    public bool HasTalks => Method is "negotiation" or "consultation" or "single-source";

    public AwardTerms ForOracle => new()
    {
        IsProcurement = !IsWorks,
        FewestQualified = Method == "single-source" || (IsWorks && !IsReserved) ? 1 : Method == "framework" ? 2 : 3,
        Budget = 600_000_000,
        Ceiling = Has("lower-ceiling") ? 535_000_000 : 600_000_000,
        Form = Form?.Oracle ?? QuoteForm.Total,
        Base = (Has("lower-base") ? 890_000_000 : 900_000_000) + (HasTalks ? 0 : 77),
        Quantity = Has("units") ? 12.5m : 1,
        Scoring = !IsScored ? PriceScoringKind.LowestPrice : IsWorks ? PriceScoringKind.MeanBenchmark : PriceScoringKind.LowestOverOwn,
        PricePoints = IsWorks ? 60 : 30,
        PassPoints = Has("envelopes") ? 25 : 0,
        SmallFirmDeduction = Has("deduction") ? 0.1m : 0,
        IsReserved = IsReserved,
        HasPanel = Has("panel"),
        Entrants = Has("screening") ? 3 : null,
        OneLotEach = Has("limit", "cascade"),
        FewestBids = Has("fewest") ? 3 : 1,
    };

    public TenderDocuments Documents => TestTenderTerms.Documents with
    {
        Files = [TestTenderTerms.Documents.Files[0] with { Name = Has("clarified") ? "招标文件（澄清）.pdf" : "招标文件.pdf" }],
        Lots = [.. EvaluatedTenderBuilder.Lots.Select(lot => TermsOf(lot, ForOracle))],
        RequiresHearing = Has("hearing") ? true : null,
        RequiresWinnerConfirmation = Has("confirmation") ? true : null,
        Plan = Has("plan") ? new(new("JH-1"), new(2026, 1, 5)) : null,
        LotLimit = !ForOracle.OneLotEach ? null
            : new(1, EvaluatedTenderBuilder.Lots, Has("cascade") ? AfterDropOut.Cascade : AfterDropOut.OthersStand, ForOracle.FewestBids),
    };

    /// <summary>
    /// Whether this combination of procurement method and optional terms is allowed, according to the product manual.
    /// </summary>
    public bool IsAllowed => !new[]
    {
        !IsWorks && Has("panel", "screening", "envelopes"),
        IsWorks && Has("deduction", "confirmation"),
        Method != "procurement" && Has("draw"),
        Method is "single-source" or "framework" && (Has("limit", "cascade", "committee") || IsReserved || Form is not null),
        !IsWorks && Method != "procurement" && Has("scored"),
        HasTalks && Has("units", "parts", "fixed"),
        Has("fixed") && (!IsScored || Has("screening", "deduction")),
        IsReserved && Has("deduction", "envelopes"),
        Has("screening") && Has("envelopes"),
        Has("panel") && (Has("committee", "fewest") || (Has("screening") && Has("limit", "cascade"))),
        Has("fewest") && !Has("limit", "cascade"),
    }.Contains(true);

    private bool IsScored => Has("scored", "envelopes", "consultation");

    private bool IsReserved => Has("reserved", "share");

    private (PriceForm Product, QuoteForm Oracle)? Form => _tokens.LastOrDefault(Forms.ContainsKey) is { } word ? Forms[word] : null;

    /// <summary>
    /// Generates a random variant of the procurement method. Picks one optional term from each group ("-" means none),
    /// and skips a term that conflicts with those already picked.
    /// </summary>
    public static Gen<TenderVariant> Any(string method) =>
        from words in Gen.CollectToArray(
            new[]
            {
                "- scored scored envelopes -", "- - limit cascade", "- panel", "- - screening", "- - - fewest",
                "- - - - rate rate payable fee units parts fixed", "- - - - - reserved share", "- deduction",
                "- draw draw committee", "- - consortia", "- guarantees", "- plan", "- hearing hearing", "- confirmation",
            },
            choices => Gen.Elements(choices.Split(' ')))
        from seed in Gen.Choose(0, 99_999)
        select words.Where(word => word != "-").Append($"{seed}").Aggregate(new TenderVariant(method), (all, word) => all.With(word));

    public bool Has(params ReadOnlySpan<string> words) => _tokens.AsSpan().ContainsAny(words);

    public TenderVariant With(string word) => new TenderVariant($"{Text}+{word}") is { IsAllowed: true } wider ? wider : this;

    /// <summary>
    /// Converts a total price in fen to an approximately equal quote in the tender's pricing form: a percentage, a unit
    /// price or the total itself.
    /// </summary>
    public decimal QuoteFor(long fen) => ForOracle switch
    {
        { Form: QuoteForm.PercentOff } terms => Math.Round(100 - (100m * fen / terms.Base), 2),
        { Form: QuoteForm.PercentPayable } terms => Math.Round(100m * fen / terms.Base, 2),
        { Form: QuoteForm.UnitPrices } terms => Math.Round(fen / terms.Quantity) + 1,
        _ => fen,
    };

    public long PriceOf(BidFacts bid) => new AwardOracle(ForOracle, []).Price(bid);

    public JsonElement ListOf(BidFacts bid) => OptionalTermsFixture.List(
        Documents.Lots[0], 0, ("price_fen", PriceOf(bid)), ("rate", FormattableString.Invariant($"{bid.Quote:0.00}")),
        ("item_1", FormattableString.Invariant($"{bid.Quote / 100:0.00}")), ("supplier", bid.IsSmall ? 1 : 0),
        ("firm_size", bid.IsSmall && !Has("share") ? "小型企业" : "大型企业"), ("sme_share", bid.IsSmall ? 40 : 39));

    private LotTerms TermsOf(LotId lot, AwardTerms terms) => OptionalTermsValidator.WithFields(QuotationScenarios.With(Evaluation()) with
    {
        Lot = lot,
        Ceiling = new Money(terms.Ceiling),
        Bond = Method == "framework" ? Money.Zero : EvaluatedTenderBuilder.Deposit,
        FewOpened = IsWorks ? FewOpened.Evaluate : FewOpened.Retender,
        Talks = Has("negotiation", "consultation") ? NegotiationSteps.Lowest.Talks : null,
        TieRule = Has("draw", "single-source", "panel") ? null : "信用代码大的在前",
        TieDecider = Has("committee") ? TieDecider.Committee : null,
        Decision = terms.HasPanel ? AwardPanelFixture.Terms : null,
        Screening = terms.Entrants is { } places ? new(ScreeningMethod.Lowest, places, places, places) : null,
        Reservation = IsReserved ? new(ReservedFor.Sme, Has("share") ? 40 : null) : null,
        Industry = IsReserved ? "建筑业" : null,
        Pricing = Form switch
        {
            null => null,
            (var form, QuoteForm.Fixed) => new(form),
            (var form, QuoteForm.UnitPrices) => new(form) { Items = [new("主项", new Rational((long)(terms.Quantity * 10), 10))] },
            var (form, _) => new(form) { Base = new Money(terms.Base), Decimals = 2 },
        },
    });

    private EvaluationMethod Evaluation()
    {
        var deduction = Has("deduction") ? Rational.Parse("0.1") : 0;
        var composite = (ProcurementComposite)(HasTalks ? NegotiationSteps.Composite() : OptionalTermsFixture.Services).Evaluation;
        var benchmark = new BenchmarkMethod { Trimming = [], BenchmarkDecimals = 2 };
        return (IsWorks, IsScored) switch
        {
            _ when Has("envelopes") => (TwoEnvelope)TwoEnvelopeFixture.Method with { PassPoints = 25, Price = benchmark },
            (true, true) => LotTerms.Composite(benchmark, TestTenderTerms.LotTerms.Marks!, new()),
            (true, false) => OptionalTermsFixture.Works.Evaluation,
            (false, true) => composite with
            {
                Price = new()
                {
                    Object = ProcurementObject.Services, Points = Has("fixed") ? 0 : 30, IsFixed = Has("fixed"), SmallMicro = deduction,
                },
            },
            _ => (LowestEvaluatedPrice)QuotationScenarios.LotTerms.Evaluation with
            {
                Price = new() { Policy = new() { Object = ProcurementObject.Goods, SmallMicro = deduction } },
            },
        };
    }
}
