using Trading.Evaluation.Clearing;
using Trading.Evaluation.Scoring;
using Trading.Grains.Drafts;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Drafts;

/// <summary>
/// A lot's evaluation method must survive conversion to form fields and back, as happens in an amendment.
/// </summary>
public sealed class LotTermsFieldMapperTests
{
    [Theory]
    [InlineData("procurement_composite", "procurement")]
    [InlineData("lowest_evaluated_price", "lowest_evaluated")]
    [InlineData("procurement_lowest_price", "procured_lowest")]
    [InlineData("reasonable_low_price", "reasonable_low")]
    [InlineData("two_coefficients", "reasonable_low")]
    [InlineData("two_envelope", "gated")]
    [InlineData("technical_then_lowest_price", "finalists")]
    [InlineData("two_envelope", "gated", true)]
    [InlineData("technical_then_lowest_price", "finalists", true)]
    [InlineData("corrected_prices", DraftFields.AsPublished)] // no field expresses its cost review
    [InlineData("abc_composition", "reasonable_low")] // settings without a field are kept
    public void An_evaluation_method_is_unchanged_after_conversion_to_form_fields_and_back(string example, string kind, bool isOpenedAtOnce = false)
    {
        var method = EvaluationMethod.Parse(MethodExample.All.Single(one => one.Name == example).Method);
        method = method switch
        {
            TwoEnvelope one => one with { OpenedAtOnce = isOpenedAtOnce },
            TechnicalThenLowestPrice one => one with { OpenedAtOnce = isOpenedAtOnce },
            _ => method,
        };
        var terms = TestTenderTerms.LotTerms with { Method = null, Marks = null, Ranking = null, OtherMethod = method };

        var (fields, read) = RoundTrip(terms);

        Assert.Equal(kind, fields["ranking"]);
        Assert.Equal(method.ToJson(), read.OtherMethod?.ToJson());
    }

    [Fact]
    public void Blind_scoring_and_bid_check_thresholds_round_trip_through_fields()
    {
        var unbalanced = UnbalancedMethod.Customary with { Share = new(15, 100), Reference = PriceReference.Ceiling };
        var terms = TestTenderTerms.LotTerms with { IsBlind = true, Clearing = new ClearingMethod { Unbalanced = unbalanced } };

        var (fields, read) = RoundTrip(terms);

        Assert.Equal(("yes", "ceiling", "15"), (fields["blind"], fields["unbalanced"], fields["unbalanced_share"]));
        Assert.Equal((true, unbalanced), (read.IsBlind, read.Clearing?.Unbalanced));
        Assert.Null(RoundTrip(TestTenderTerms.LotTerms).Read.Clearing);
        Assert.Null(read.IsBlindByItem);
    }

    [Fact]
    public void Blind_scoring_by_item_round_trips_as_the_value_by_item_in_the_blind_field()
    {
        var (fields, read) = RoundTrip(TestTenderTerms.LotTerms with { IsBlind = true, IsBlindByItem = true });

        Assert.Equal(("by_item", true, true), (fields["blind"], read.IsBlind, read.IsBlindByItem));
    }

    [Theory]
    [InlineData(null, null)]
    [InlineData(8, "8")]
    public void Front_loading_is_checked_only_if_its_field_is_filled(int? points, string? field)
    {
        var unbalanced = UnbalancedMethod.Customary with
        {
            Reference = PriceReference.NearestBid,
            FrontLoading = points is { } shift ? FrontLoading.Customary with { Shift = new(shift, 100) } : null,
        };

        var (fields, read) = RoundTrip(TestTenderTerms.LotTerms with { Clearing = new ClearingMethod { Unbalanced = unbalanced } });

        Assert.Equal(("nearest_bid", field), (fields["unbalanced"], fields.GetValueOrDefault("front_loading")));
        Assert.Equal(unbalanced, read.Clearing?.Unbalanced);
    }

    [Fact]
    public void Review_grounds_and_objective_criteria_round_trip_through_fields()
    {
        var terms = TestTenderTerms.LotTerms with
        {
            Review = [new ReviewGround("site", GroundKind.Response, "第二章 3.1", "项目经理未承诺到岗。"), new ReviewGround("seal", GroundKind.Form, "第二章 3.2", "未盖章。", "Not sealed.")],
            Objective = [new ObjectiveItem("team", "days", [new ObjectiveStep(10, AtMost: 200), new ObjectiveStep(6, 201, 300)])],
        };

        var (fields, read) = RoundTrip(terms);

        Assert.Equal("site|response|第二章 3.1|项目经理未承诺到岗。\nseal|form|第二章 3.2|未盖章。|Not sealed.", fields["review"]);
        Assert.Equal("team|days||200|10\nteam|days|201|300|6", fields["objective"]);
        Assert.Equal(terms.Review!.Value.AsEnumerable(), read.Review!.Value);
        Assert.Equal(terms.Objective!.Value[0].Steps.AsEnumerable(), Assert.Single(read.Objective!.Value).Steps);

        var graded = RoundTrip(terms with { Objective = [new ObjectiveItem("team", "manager", [new ObjectiveStep(10, Grade: "A"), new ObjectiveStep(6, Grade: "B+")])] });
        Assert.Equal("team|manager|A||10\nteam|manager|B+||6", graded.Item1["objective"]);
        Assert.Equal(["A", "B+"], graded.Item2.Objective!.Value[0].Steps.Select(step => step.Grade));

        // The form field cannot hold text that contains its separator "|", so it shows the AsPublished marker and the
        // published value is kept.
        var odd = terms with { Review = [terms.Review.Value[0] with { Zh = "甲|乙" }] };
        Assert.Equal(DraftFields.AsPublished, RoundTrip(odd).Fields["review"]);
        Assert.Equal(odd.Review!.Value.AsEnumerable(), RoundTrip(odd).Read.Review!.Value);
    }

    [Fact]
    public void Requirement_rows_without_ids_and_the_review_matrix_flag_round_trip_through_form_fields()
    {
        const string Table = "response|4.1|★供货期不超过 10 天\nqualification|3.2|持有食品经营许可证";
        var fields = LotTermsFieldMapper.Write(TestTenderTerms.LotTerms).Append((Field: "requirements", Value: Table)).ToDictionary(one => DraftFields.Of(TestTenderTerms.Lot.Value, one.Field), one => one.Value);
        var terms = LotTermsFieldMapper.Read(new DraftFieldReader(fields), TestTenderTerms.Lot, null, hasReviewSafeguards: true);

        Assert.Equal(("★供货期不超过 10 天", "不符合要求：★供货期不超过 10 天"), (terms.Review!.Value[0].Requirement, terms.Review.Value[0].Zh));
        Assert.Equal((Table, false), (RoundTrip(terms).Fields["requirements"], RoundTrip(terms).Fields.ContainsKey("review")));
        Assert.Equal(terms.Review.Value.AsEnumerable(), RoundTrip(terms).Read.Review!.Value);
        Assert.Equal((true, true, null), (terms.RequiresReviewMatrix, RoundTrip(terms).Read.RequiresReviewMatrix, RoundTrip(TestTenderTerms.LotTerms.WithLegacyTerms()).Read.RequiresReviewMatrix));
    }

    [Theory]
    [InlineData("requirements", "response||供货期不超过 10 天", "每行须有类别")]
    [InlineData("requirements", "form|3.1|盖章\nresponse|3.2|盖章", "同一项要求写了两遍")]
    [InlineData("review", "site|response|3.1", "否决条款每行须有")]
    [InlineData("review", "law.bond|form|3.1|未提交保证金", "否决条款须写明条款号和内容，各不相同，且不与法定否决条款重复")]
    [InlineData("review", "a|form|3.1|甲\na|form|3.2|乙", "否决条款须写明条款号和内容，各不相同")]
    [InlineData("objective", "record|duration_days|十||5", "客观分每行须有")]
    [InlineData("objective", "record|duration_days|||10.01", "客观分不可用：record")]
    [InlineData("objective", "record|quality|||5", "客观分不可用：record")]
    [InlineData("objective", "price|duration_days|||5", "客观分不可用：price")]
    public void An_invalid_row_in_an_evaluation_method_table_is_reported_on_that_tables_form_field(string field, string value, string message) =>
        Assert.Contains(
            DraftFixture.Check(DraftFixture.Filled.State, ($"lot/001/{field}", value)),
            check => check.Outcome == CheckOutcome.Failed && check.Fields.Contains($"lot/001/{field}") && check.Chinese.StartsWith(message, StringComparison.Ordinal));

    /// <summary>
    /// If an amendment draft empties a table field, the published rows are removed. If the draft is older than that
    /// field, and so never had it, the rows are kept.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Emptying_the_review_table_field_clears_its_rows_but_a_draft_that_never_had_the_field_keeps_the_published_rows(bool hadField)
    {
        var published = TestTenderTerms.LotTerms with { Review = [new ReviewGround("site", GroundKind.Response, "3.1", "未承诺到岗。")] };
        var fields = LotTermsFieldMapper.Write(published).ToDictionary(one => DraftFields.Of(TestTenderTerms.Lot.Value, one.Field), one => one.Value);
        var now = fields.Where(one => !one.Key.EndsWith("/review", StringComparison.Ordinal)).ToDictionary();

        Assert.Equal(hadField ? (int?)null : 1, LotTermsFieldMapper.Read(new DraftFieldReader(now, hadField ? fields : now), TestTenderTerms.Lot, published).Review?.Length);
    }

    [Fact]
    public void If_the_evaluation_method_needs_the_suppliers_size_it_is_added_as_a_field_of_the_opening_list()
    {
        var draft = DraftFixture.Nothing.When(DraftFixture.By(
            DraftFixture.Tenderee, new DraftCommand.StartDraft(DraftFixture.Tenderee.Id, null, "works-procurement"))).State;
        var terms = DraftContentMapper.Read(draft).Documents.Lots.Single();

        Assert.Equal(("supplier", 2L), (terms.OpeningList.Fields[^1].Name, terms.OpeningList.Fields[^1].Maximum));
        var methodCheck = DraftFixture.Check(draft).Single(check => check.Id == "method/001");
        Assert.Equal(CheckOutcome.Note, methodCheck.Outcome);
        Assert.Contains("小型、微型企业的报价扣除5%后评审。", methodCheck.Chinese, StringComparison.Ordinal);
    }

    private static (Dictionary<string, string> Fields, LotTerms Read) RoundTrip(LotTerms terms)
    {
        var fields = LotTermsFieldMapper.Write(terms).ToDictionary(one => one.Field, one => one.Value);
        var reader = new DraftFieldReader(fields.ToDictionary(one => DraftFields.Of(terms.Lot.Value, one.Key), one => one.Value));
        var read = LotTermsFieldMapper.Read(reader, terms.Lot, terms);
        Assert.Empty(reader.Faults);
        return (fields, read);
    }
}
