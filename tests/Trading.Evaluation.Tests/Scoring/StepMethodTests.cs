using System.Globalization;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;

namespace Trading.Evaluation.Tests.Scoring;

/// <summary>Steps are separated by bars. Bids are named A, B, … and priced in yuan under a ceiling of 1,000.</summary>
public sealed class StepMethodTests
{
    private const string Nearest = "let d = abs(quoted - benchmark)|rank d up, quoted up";

    private static readonly MarkMethod Table = new() { Items = [new ScoreItem("plan", ScoreGroup.Technical, 100) { Name = "方案" }] };

    [Theory]
    // With A the mean is 890. Without A it is 930. The bid F never counts.
    [InlineData("stage review|let benchmark = mean(quoted)|stage detailed_review|" + Nearest, "B C D E")]
    [InlineData("stage review|stage detailed_review|let benchmark = mean(quoted)|" + Nearest, "D C B E")]
    [InlineData("stage review|let benchmark = mean(quoted)|" + Nearest, "D C B E")]
    public void A_late_rejection_changes_only_the_steps_after_the_detailed_review(string steps, string order) =>
        Assert.Equal(order, Order(Method(steps).Rank(Bids("730L 885 910 935 990 995R"), [])));

    [Theory]
    [InlineData("check quoted >= 850 else exclude|check quoted >= min(900; mean(quoted) * 95%) else exclude", "840 860 900 940 960", "C D E")]
    [InlineData("check quoted >= mean(quoted) else exclude", "700 800 900", "B C")]
    [InlineData("check count(filter(quoted; price >= 925)) > 0 else fail", "890 900 924", "")]
    [InlineData("check count(filter(quoted; price >= 925)) > 0 else fail", "890 900 925", "A B C")]
    [InlineData("take 2 by quoted up", "800 900 900 950", "A B=C")]
    [InlineData("take count(quoted) / 2 by quoted down", "700 800 900 950 1000 1001", "D E")]
    [InlineData("take 0 by quoted up", "800 900", "")]
    [InlineData("take 2 by quoted up|stage detailed_review", "700L 800 900 950", "B")]
    [InlineData("take 2 by quoted up refill 2|stage detailed_review", "700L 800 900L 950 960", "B D")]
    public void Checks_and_shortlists_decide_which_bids_are_ranked(string steps, string bids, string order) =>
        Assert.Equal(order, Order(Method($"stage review|{steps}|rank quoted up").Rank(Bids(bids), [])));

    [Theory]
    [InlineData("0", false)]
    [InlineData("1", true)]
    [InlineData("200", true)]
    [InlineData("201", false)]
    public void A_figure_must_lie_within_its_declared_limits(string value, bool isAllowed)
    {
        var method = Method("figure c within 1 200|stage review|rank c up");

        var figure = method.Rank(Bids("800 900"), []).Missing[0].Figure;

        Assert.Equal(isAllowed, figure.Allows(int.Parse(value, CultureInfo.InvariantCulture)));
    }

    [Theory]
    [InlineData("rank(quoted; 900)", "2")]
    [InlineData("rank(quoted; 700)", "4")]
    [InlineData("sum(highest(gaps(quoted); 2))", "250")]
    [InlineData("root(2; 2)", "1.4142135623")]
    [InlineData("root(27; 3) + root(0; 2)", "3")]
    [InlineData("received * 10 + count(投标报价)", "54")]
    [InlineData("mean(each(filter(quoted; quoted > 700); price - small(quoted; 1)))", "650/3")]
    public void Functions_read_the_remaining_bids(string expression, string value)
    {
        var result = Method($"stage review|let x = {expression}|rank quoted * x up").Rank(Bids("700 900 900 950 100R"), []);

        Assert.Equal(value, result.Steps.Single().Result.ToString());
    }

    [Theory]
    [InlineData("quoted", "A B")]
    [InlineData("corrected", "B A")]
    public void The_method_chooses_which_price_is_scored_and_the_contract_takes_the_corrected_one(string price, string order)
    {
        var bids = Bids("800 900");
        bids = bids with { Bids = [bids.Bids[0] with { Stated = new() { Sum = Money.FromYuan(950), Confirmed = true } }, bids.Bids[1]] };

        var result = Method($"stage review|rank {price} up").Rank(bids, []);

        Assert.Equal(order, Order(result));
        Assert.Equal(Money.FromYuan(950), result.Ranking.Single(one => one.Bid.Bidder == "A").Bid.Price);
        Assert.Equal([Money.FromYuan(800), null], result.Ranking.OrderBy(one => one.Bid.Bidder).Select(one => one.Bid.Quoted));
    }

    [Fact]
    public void The_ranking_names_the_key_that_broke_a_tie()
    {
        var method = Method("stage review|rank abs(quoted - 850) up, quoted down");

        Assert.Equal([null, 1, null], method.Rank(Bids("800 900 950"), []).Ranking.Select(one => one.TieKey));
        Assert.Equal("投标报价高者在前", method.DescribeRankKey(1, inChinese: true));
    }

    [Theory]
    [InlineData("figure c|stage review|rank quoted up, c down", "c B, c C")]
    [InlineData("figure c|stage review|take 2 by quoted up, c down|rank quoted up", "c B, c C")]
    [InlineData("figure c|stage review|take 3 by quoted up, c down|rank quoted up", "")]
    [InlineData("figure c|stage review|take 1 by quoted up, c down|rank quoted up", "")]
    [InlineData("figure c|stage review|check or(quoted > 850; c > 1) else exclude|rank quoted up", "c A")]
    [InlineData("figure c|figure d|stage review|let x = mean(c)|let y = x * d|rank y up", "c A, c B, c C, d A, d B, d C")]
    [InlineData("stage review|let benchmark = mean(filter(quoted; price < 1))|" + Nearest, "基准价")]
    [InlineData("stage review|let x = 1 / 0|rank if(quoted > 0; quoted; x) up", "")]
    [InlineData("stage review|check 1 / (quoted - 900) < 1 else exclude|rank quoted up", "line_2 B, line_2 C")]
    public void The_committee_is_asked_for_exactly_the_values_that_are_needed_and_missing(string steps, string missing)
    {
        var (method, bids) = (Method(steps), Bids("800 900 900"));

        var result = method.Rank(bids, []);
        var answered = method.Rank(bids with { Figures = [.. result.Missing.Select(one => new MethodFigure(one.Figure.Name, one.Bidder, 1))] }, []);

        Assert.Equal(missing, string.Join(", ", result.Missing.Select(one => $"{one.Figure.Name} {one.Bidder}".Trim())));
        Assert.Equal(missing.Length > 0, result.Ranking.IsEmpty);
        Assert.NotEmpty(answered.Ranking);
        Assert.Empty(answered.Ignored);
    }

    [Fact]
    public void A_benchmark_can_read_the_scores_of_rivals()
    {
        var method = Method("stage review|stage scoring|let benchmark = mean(filter(quoted; rank(方案; 方案) <= 2))|" + Nearest);

        // B and D have the best plans, so the benchmark is 890.
        var result = method.Rank(Bids("700 800 900 980"), [new("1", "A", "plan", 1), new("1", "B", "plan", 9), new("1", "C", "plan", 2), new("1", "D", "plan", 8)]);

        Assert.Equal("C B D A", Order(result));
    }

    [Fact]
    public void A_bid_below_the_cost_line_must_explain_and_stays_ranked()
    {
        var result = Method("stage review|check quoted >= ceiling * 85% else explain|rank quoted up").Rank(Bids("849 850"), []);

        Assert.Equal([(1, 1), (2, 0)], result.Bids.Select(bid => (bid.Rank!.Value, bid.Reviews.Length)));
    }

    [Fact]
    public void Inputs_that_a_method_never_reads_are_reported()
    {
        var bids = Bids("800L 900");
        bids = bids with { Figures = [new("c", "B", 1)], Bids = [bids.Bids[0], bids.Bids[1] with { Supplier = SupplierSize.SmallMicro }] };
        EvaluationMethod[] methods = [Method("stage review|rank quoted up"), new ReasonableLowPrice { Transaction = TransactionKind.Works, Price = new() }];

        Assert.All(methods, method => Assert.Contains(
            "ignores these inputs: supplier, rejected_late, figures.c", method.Rank(bids, []).ToExplanation(), StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("rank quoted up", "begin with stage review")]
    [InlineData("stage review", "must be rank")]
    [InlineData("stage review|stage prices|rank quoted up", "two envelopes have")]
    [InlineData("stage review|take 3 by quoted up|stage prices|stage review|rank quoted up", "not known at this stage")]
    [InlineData("stage review|rank technical down", "not known at this stage")]
    [InlineData("stage review|stage scoring|rank quoted up", "no step uses the points for 方案")]
    [InlineData("stage review|stage scoring|check quoted > 1 else explain|rank technical down", "before the scoring")]
    [InlineData("blank k = 1|stage review|rank quoted up", "k is not used")]
    [InlineData("stage review|let quoted = 1|rank quoted up", "is taken")]
    [InlineData("stage review|rank price up", "write quoted or corrected")]
    [InlineData("stage review|rank ceiling up", "a value of the bid")]
    [InlineData("stage review|check quoted > 1 else fail|rank quoted up", "all bids share")]
    [InlineData("stage review|rank mean(lowest(quoted; quoted)) up", "all bids share")]
    [InlineData("stage review|rank quoted * sum(each(lowest(quoted; 1); corrected)) up", "all bids share")]
    [InlineData("stage review|rank root(quoted; 11) up", "from 2 to 10")]
    [InlineData("stage review|sort quoted", "begin each line")]
    public void An_invalid_method_is_refused_with_its_cause(string steps, string cause) =>
        Assert.Contains(cause, Assert.Single(Method(steps).Faults()).Reason, StringComparison.Ordinal);

    [Theory]
    [InlineData("quoted > 0", 98, null)]
    [InlineData("quoted > 0", 99, "100 lines")]
    [InlineData("mean(quoted) > 0", 86, null)]
    [InlineData("mean(quoted) > 0", 87, "costs 2002")]
    public void Size_and_cost_are_limited(string condition, int count, string? cause)
    {
        var error = Method($"stage review|{string.Concat(Enumerable.Repeat($"check {condition} else exclude|", count))}rank quoted up").FindError();

        Assert.Contains(cause ?? "valid", error?.Message ?? "valid", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("５％", 0)]
    [InlineData("3% 0.04", 2)]
    [InlineData("draw_range(3%; 5%; 0.5%)", 5)]
    [InlineData("5.01%", null)]
    [InlineData("3%,4%", null)]
    [InlineData("4% within 0 9", null)]
    [InlineData("", null)]
    public void A_blank_takes_one_value_or_a_draw_within_its_limits(string value, int? choices)
    {
        var method = Method("blank k = 3% within 3% 5% # 比例|stage review|rank quoted * k up");
        if (choices is null)
        {
            Assert.Throws<FormulaException>(() => method.WithBlank("k", value));
            return;
        }

        var filled = (StepMethod)EvaluationMethod.Parse(method.WithBlank("k", value).ToJson());
        Assert.Equal((choices.Value, "比例", new Rational(1, 20)), (filled.Draws.Sum(draw => draw.Count), filled.Blanks[0].Label, filled.Blanks[0].AtMost!.Value));
    }

    [Fact]
    public void The_documents_print_the_rule_beside_wording_that_could_misstate_it() => Assert.Contains(
        Method("stage review|rank quoted down # 价低者得").Describe(), one => one.Zh == "价低者得。即：排序时，投标报价高者在前。");

    private static StepMethod Method(string steps) => new()
    {
        Transaction = TransactionKind.Works,
        Name = "测试办法",
        Steps = [.. steps.Split('|')],
        Marks = steps.Contains("stage scoring", StringComparison.Ordinal) ? Table : null,
    };

    /// <summary>R marks a bid rejected in the preliminary review, and L one rejected in the detailed review.</summary>
    private static MethodBids Bids(string prices) => new()
    {
        Ceiling = Money.FromYuan(1_000),
        Bids =
        [
            .. prices.Split(' ').Select((word, at) => new MethodBid
            {
                Bidder = $"{(char)('A' + at)}",
                Price = Money.FromYuan(long.Parse(word.TrimEnd('L', 'R'), CultureInfo.InvariantCulture)),
                Conforming = !word.EndsWith('R'),
                RejectedLate = word.EndsWith('L'),
            }),
        ],
    };

    private static string Order(MethodResult result) =>
        string.Join(' ', result.Ranking.GroupBy(one => one.Rank, one => one.Bid.Bidder).Select(tied => string.Join('=', tied)));
}
