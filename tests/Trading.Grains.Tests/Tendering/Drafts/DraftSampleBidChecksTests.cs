using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Drafts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Drafts.DraftCommand;
using static Trading.Grains.Tests.Drafts.DraftFixture;

namespace Trading.Grains.Tests.Drafts;

public sealed class DraftSampleBidChecksTests
{
    private const string List = "lot/001/list";
    private const string Ceiling = "lot/001/ceiling";

    /// <summary>An opening list as released templates stored it in drafts.</summary>
    private const string Limited = "price|投标报价|price|100,000,000.00\nmanager|项目负责人|text|64";
    private const string Unlimited = "price|投标报价|price|\nmanager|项目负责人|text|64";

    [Fact]
    public void No_template_limits_the_price()
    {
        var prices = DraftTemplates.All
            .SelectMany(template => DraftContentMapper.Read(DraftOf(template.Id)).Documents.Lots[0].OpeningList.Fields)
            .Where(field => field.Kind == OpeningListFieldKind.Price);
        Assert.Equal(Enumerable.Repeat(Money.MaxFen, 13), prices.Select(field => field.Maximum));
    }

    [Theory]
    [InlineData(Unlimited, "90,000,000,000.00", "")]
    [InlineData(Limited, "12,000,000.00", "price_limit/001 Note")]
    [InlineData(Limited, "100,000,000.00", "price_limit/001 Note")]
    [InlineData(Limited, "100,000,000.01", "sample_bid/001 Failed")]
    [InlineData("total|总价|price|500", "500.01", "sample_bid/001 Failed")]
    public void A_price_limit_is_named_and_fails_the_draft_if_it_is_below_the_ceiling(string list, string ceiling, string expected)
    {
        var checks = Check(Filled.State, (List, list), (Ceiling, ceiling));
        Assert.Equal(expected, string.Concat(checks.Where(one => one.Fields.Contains(List)).Select(one => $"{one.Id} {one.Outcome}")));
        Assert.Equal(!expected.EndsWith("Failed", StringComparison.Ordinal), DraftChecks.IsComplete(checks));
    }

    [Fact]
    public void A_saved_draft_with_a_limit_below_its_ceiling_is_not_handed_in()
    {
        var draft = WithLimit(Filled.State);
        var refusal = RefusalOf(draft, By(Tenderee, new HandInDraft(draft.Revision)));
        Assert.Equal(("DraftIncomplete", "sample_bid/001"), (refusal.Code, refusal.Facts["check"]));
    }

    [Fact]
    public void A_registered_draft_is_signed_only_after_removing_the_limit_and_nothing_else()
    {
        var draft = WithLimit(Accepted.State);
        Assert.Equal("sample_bid/001", RefusalOf(draft, Sign(draft)).Facts["check"]);
        Assert.Equal("FieldFixed", RefusalOf(draft, By(Tenderee, Change(draft, (List, "price|投标报价|price|")))).Code);
        Assert.Equal("FieldFixed", RefusalOf(draft, By(Tenderee, Change(draft, (List, Limited.Replace("100,", "200,", StringComparison.Ordinal))))).Code);

        var change = Assert.IsType<Decision<DraftEvent>.Accepted>(DraftRules.Decide(draft, By(Tenderee, Change(draft, (List, Unlimited)))));
        var corrected = change.Events.Aggregate(draft, Draft.Evolve);
        Assert.IsType<Decision<DraftEvent>.Accepted>(DraftRules.Decide(corrected, Sign(corrected)));
    }

    [Theory]
    [InlineData("150,000,000.00", CheckOutcome.Note)]
    [InlineData("150,000,000.01", CheckOutcome.Failed)]
    public void An_amendment_keeps_a_published_limit_but_cannot_raise_the_ceiling_further_above_it(string ceiling, CheckOutcome outcome)
    {
        var amendment = Nothing.When(By(Tenderee, new StartAmendment(Number, PublishedWithLimit()))).State;
        var content = DraftContentMapper.Read(amendment, amendment.Fields.SetItem(Ceiling, ceiling));
        Assert.Equal(100_000_000_00, content.Documents.Lots[0].OpeningList.Fields[0].Maximum);
        Assert.Equal(outcome, Assert.Single(DraftSampleBidChecks.Of(amendment, content)).Outcome);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_copy_does_not_inherit_the_limit(bool isWhole)
    {
        var copy = new StartDraft(Tenderee.Id, null, "works-comprehensive", Copies: new CopiedTender(Number, isWhole));
        Assert.Equal(Unlimited, Nothing.When(By(Tenderee, copy with { Former = PublishedWithLimit() })).State[List]);
    }

    [Fact]
    public void Prices_of_billions_are_opened_and_ranked_under_a_templates_terms()
    {
        var draft = DraftOf("works-lowest-price", ("estimate", "30亿"), ("ceiling", "30亿"), ("bond", "0"));
        Assert.True(DraftChecks.IsComplete(Check(draft)));
        var terms = DraftContentMapper.Read(draft).Documents.Lots[0] with { RequiresReviewMatrix = null, RequiresAlertAnswers = null };
        long[] prices = [2_950_000_000_02, 3_000_000_000_00, 2_950_000_000_01];

        var opened = OptionalTermsFixture.Opened(terms, lot => prices.Select(price => JsonSerializer.SerializeToElement(
            lot.OpeningList.Fields.ToDictionary(field => field.Name, field => field.Kind switch
            {
                OpeningListFieldKind.Price => price,
                OpeningListFieldKind.Integer => 300,
                _ => (object)"合格",
            }))));
        var evaluated = CommitteeScenario.Form(opened, 5, isCleared: true, hasRepresentative: false)
            .DeclareAndElectChair().SubmitReview().EndReview().ScoreAll((_, _, _) => 1).CompleteReport().Play;
        var published = ShortlistScenarios.LotOf(OptionalTermsFixture.Publish(evaluated)).Award.Published!;

        Assert.Equal("CAB", OptionalTermsFixture.Letters(published.Candidates));
        Assert.Equal(2_950_000_000_01, AwardPanelRules.PriceOf(published.Result, published.Candidates[0]).Fen);
    }

    private static Draft WithLimit(Draft draft) =>
        draft with { Fields = draft.Fields.SetItem(List, Limited).SetItem(Ceiling, "150,000,000.00") };

    private static DraftBasis PublishedWithLimit()
    {
        var signed = Signed.State;
        var content = DraftContentMapper.Read(WithLimit(signed));
        return new DraftBasis(content.Registration, content.Documents, signed.Signed!.Schedule);
    }

    private static Refusal RefusalOf(Draft draft, CommandEnvelope<DraftCommand> command) =>
        Assert.IsType<Decision<DraftEvent>.Refused>(DraftRules.Decide(draft, command)).Refusal;
}
