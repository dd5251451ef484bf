using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// The documents of a tender with the bids of A to D. The kind is its rule pack. Without a method of the library, works
/// go to the lowest price, and procurement is scored.
/// <list type="bullet">
/// <item>Terms: <c>blind</c>, <c>demonstration</c>, <c>panel</c>, <c>two-lots</c> (of which a bidder may win one),
/// <c>tie-vote</c>, <c>graded</c> (a credit grade weighs the price), and the law of <c>2027</c>.</item>
/// <item>A's bid: <c>slip</c> and <c>big-slip</c> (its total exceeds its bill), <c>tie</c> (with B), <c>consortium</c>,
/// <c>guarantee</c>, and <c>undated</c> (the bank gives only the day of its deposit). With <c>two-valid</c>, C and D
/// lack a licence.</item>
/// <item>Events: <c>amended</c>, an <c>outage</c> or a <c>restore</c> at the deadline, a <c>pause</c> in the
/// evaluation, a member who is <c>replaced</c> once the ranking is known, <c>custody</c> (one custodian's shares are
/// bad), C's vain <c>objection</c>, a false <c>excuse</c> that force majeure prevents A from signing, and A's
/// <c>forgery</c>, which comes out when the result is published.</item>
/// </list>
/// </summary>
internal sealed class TenderCase
{
    public static readonly Money Deposit = Money.FromYuan(100_000);

    private static readonly StepMethod Graded = new()
    {
        Transaction = Trading.Evaluation.Scoring.TransactionKind.Works,
        Name = "信用评标价法",
        Steps =
        [
            "figure credit = 无不良记录:1 有不良记录:1.1", "stage review", "let evaluated_price = quoted * credit",
            "rank evaluated_price up",
        ],
    };

    private readonly ScenarioTerms _terms;

    public TenderCase(ScenarioTerms terms)
    {
        _terms = terms;
        Lots = Has("two-lots") ? EvaluatedTenderBuilder.Lots : [TestTenderTerms.Lot];
        Method = WithDemonstration(MethodOf(terms));
        Merits = new(this);
    }

    public ImmutableArray<LotId> Lots { get; }

    public EvaluationMethod Method { get; }

    public BidMerits Merits { get; }

    public bool IsWorks => EvaluatedTenderBuilder.IsWorks(_terms.Kind);

    public bool HasTalks => Has("negotiation", "consultation");

    public bool IsPrequalification => Method is PassOrFail;

    /// <summary>The methods of Anhui take only prices well below the ceiling.</summary>
    public Money Ceiling =>
        Money.FromYuan(_terms.Method?.Id.StartsWith("anhui", StringComparison.Ordinal) == true ? 11_000_000 : 9_500_000);

    public DateTimeOffset SaleTo => (IsPrequalification ? TestTenderTerms.SaleTo.AddDays(1) : TestTenderTerms.Deadline) + Shift;

    /// <summary>Whole weeks, so that every date keeps its weekday.</summary>
    public TimeSpan Shift => TimeSpan.FromDays(Has("2027") ? 364 : 0);

    public bool Has(params ReadOnlySpan<string> words) => _terms.Has(words);

    public static MandateRecord FullMandate() => new(
        TestTenderTerms.Id.Value, Tenderee.Party.Value, Agency.Party.Value, "DL-1", [.. Enum.GetValues<MandatePower>()],
        TestTenderTerms.Registered);

    /// <summary>Plays the tender from its registration to the last bid.</summary>
    public TenderScenario Submitted(LawInForce law)
    {
        var registration = TestTenderTerms.Registration with
        {
            RulePack = $"{_terms.Kind}/{(Has("2027") ? 2027 : 2026)}",
            StateControlled = IsWorks,
            Lots = [.. Lots.Select(lot => new LotPlan(lot, $"标段{lot}", Ceiling))],
        };
        var handOver = TenderStageFixture.HandOver(Reception.Person, Department.Reception, Department.Organisation);
        var registered = (TenderScenario.Empty with { Law = law }).After(Shift)
            .When(Reception.Actor, registration).When(Reception.Actor, handOver)
            .When(Tenderee.Actor, new SignMandate(Tenderee.Person.SignStatement(FullMandate()), Tenderee.Person.Pem));
        var invitees = new ListInvitees(Lots[0], InviteeSource.Chosen, ShortlistScenarios.Of(0, 1, 2, 3));
        var published = (Has("works-invited") ? registered.When(Tenderee.Actor, invitees) : registered)
            .At(TestTenderTerms.Published + Shift).When(Host.Actor, Publication()).At(TestTenderTerms.SaleFrom + Shift);
        return Lots.Aggregate(published, (before, lot) =>
            Bidders.Select(one => one.Person).Aggregate(before with { Lot = lot }, EvaluatedTenderBuilder.Submit));
    }

    /// <summary>The library's procurement methods are written for works, which only negotiated methods may buy.</summary>
    private static EvaluationMethod MethodOf(ScenarioTerms terms) => (terms.Kind, terms.Method?.Method) switch
    {
        (_, null) when terms.Has("graded") => Graded,
        ("procurement", null) => OptionalTermsFixture.Services.Evaluation,
        (_, null) => OptionalTermsFixture.Works.Evaluation,
        ("procurement", ProcurementComposite one) =>
            one with { Price = ProcurementPrice.Customary(ProcurementObject.Services, 60) },
        ("quotation", LowestEvaluatedPrice one) =>
            one with { Price = new() { Policy = PolicyDeductions.Customary(ProcurementObject.Goods) } },
        (_, var named) => named,
    };

    private EvaluationMethod WithDemonstration(EvaluationMethod method)
    {
        if (!Has("demonstration"))
        {
            return method;
        }

        var items = method.Marking!.Items;
        var marks = method.Marking with { Items = items.SetItem(0, items[0] with { Demonstration = new() }) };
        return method is StepMethod steps ? steps with { Marks = marks } : (MarkedMethod)method with { Marks = marks };
    }

    private PublishTender Publication()
    {
        var documents = TestTenderTerms.Documents with
        {
            Lots = [.. Lots.Select(TermsOf)],
            Authority = new("测试监督局", Code: Supervisor.Party),
            LotLimit = Lots.Length > 1 ? new(1, Lots, AfterDropOut.OthersStand) : null,
        };
        var usual = TestTenderTerms.Schedule;
        var schedule = usual with
        {
            Documents = Notice.DigestOf(documents), Issued = usual.Issued + Shift, SaleFrom = usual.SaleFrom + Shift,
            SaleTo = SaleTo, Deadline = usual.Deadline + Shift, Opening = usual.Opening + Shift,
        };
        var policy = TestTenderTerms.Policy with
        {
            Lots = [.. Lots.Select(lot => lot.Value)], Parts = NoticeTermsValidator.PartsOf(documents),
        };
        return TestTenderTerms.Publish(documents, policy, schedule);
    }

    private LotTerms TermsOf(LotId lot)
    {
        if (IsPrequalification)
        {
            return ShortlistScenarios.Unpriced with { OtherMethod = Method, Ceiling = Ceiling };
        }

        // Without a rule, a public draw breaks a tie in a procurement tender, and the tenderee in works.
        var hasTieRule = !Has("panel") && !(Has("tie") && Has("works", "procurement"));
        return OptionalTermsValidator.WithFields(QuotationScenarios.With(Method) with
        {
            Lot = lot, Ceiling = Ceiling, Bond = Deposit,
            FewOpened = IsWorks ? FewOpened.Evaluate : FewOpened.Retender,
            IsBlind = Has("blind") ? true : null,
            Talks = HasTalks ? NegotiationSteps.Lowest.Talks : null,
            Decision = Has("panel") ? AwardPanelFixture.Terms : null,
            TieRule = hasTieRule ? "信用代码小的在前" : null,
            TieDecider = Has("tie-vote") ? TieDecider.Committee : null,
        });
    }
}
