using System.Collections.Immutable;

namespace Trading.Evaluation.Scoring;

/// <summary>A stage at which people add to the table of bids.</summary>
internal enum MethodStage
{
    /// <summary>The preliminary review (初步评审) of the envelopes opened so far.</summary>
    Review,

    Scoring,

    /// <summary>The opening of the second envelopes.</summary>
    Prices,

    /// <summary>The detailed review (详细评审). Its rejections do not change the steps before it.</summary>
    DetailedReview,
}

/// <summary>Adds scores or prices to the table, or removes the bids that the committee rejected.</summary>
internal sealed record StageStep(MethodStage Stage) : MethodStep
{
    /// <summary>The further grounds for rejection that belong to the detailed review.</summary>
    public ImmutableArray<string> Grounds { get; init; } = [];

    public override void Apply(BidTable table)
    {
        switch (Stage)
        {
            case MethodStage.Review:
                table.Remaining.RemoveAll(row => table.IsRejected(row) && !IsRejectedLate(table, row));
                break;
            case MethodStage.DetailedReview:
                RemoveLateRejections(table);
                break;
            case MethodStage.Prices:
                table.OpenPrices();
                break;
            default:
                AddScores(table);
                break;
        }
    }

    protected override string Describe(bool inChinese) => (Stage, inChinese) switch
    {
        (MethodStage.Review, true) => "对已开启的内容进行初步评审，未通过的投标不参加以下各步",
        (MethodStage.Review, false) => "Bids that fail the preliminary review of what was opened take no further part",
        (MethodStage.Scoring, true) => "评标委员会按评分表为余下的投标评分",
        (MethodStage.Scoring, false) => "The committee scores the remaining bids",
        (MethodStage.Prices, true) => "开启余下投标的报价信封，其他报价信封不予开启",
        (MethodStage.Prices, false) => "The price envelopes of the remaining bids are opened; the others stay sealed",
        (_, true) => $"因低于成本{(Grounds.IsEmpty ? "" : "、评审标准中列入详细评审的其他情形")}或者在初步评审结束之后被否决的投标到此退出，以上算出的数值不因此改变",
        _ => $"Bids rejected as below cost{string.Concat(Grounds.Select(id => $", under {id}"))} or after the "
            + "preliminary review leave here, and the values computed above stay unchanged",
    };

    private static bool IsRejectedLate(BidTable table, BidRow row) =>
        row.Facts is { RejectedLate: true, Price: { } quoted } && !(quoted > table.Input.Ceiling)
        && table.Method is StepMethod method && (method.LateGrounds is not null || table.Input.KeepsBenchmark);

    private void RemoveLateRejections(BidTable table)
    {
        foreach (var row in table.Remaining.Where(table.IsRejected))
        {
            row.Explain(ScoreStep.Of(
                Id, [row.Bidder], "在详细评审中被否决；此前算出的数值不变", "Rejected in the detailed review; earlier values stand"));
        }

        table.Remaining.RemoveAll(table.IsRejected);
    }

    private void AddScores(BidTable table)
    {
        if (table.Marks.FirstOrDefault(mark => !table.ByBidder.ContainsKey(mark.Bidder)) is { } orphan)
        {
            throw new ArgumentException($"marks: {orphan.Expert} marked {orphan.Bidder}, who has no bid.", nameof(table));
        }

        // The input may still contain scores for bids that were rejected after scoring. Ignore those scores.
        var bidders = table.Remaining.ConvertAll(row => row.Bidder);
        var counted = bidders.ToHashSet();
        ExpertMark[] marks = [.. table.Marks.Where(mark => counted.Contains(mark.Bidder))];
        string[] experts = [.. table.Marks.Select(mark => mark.Expert).Distinct()];
        var method = table.Method.Marking!;
        if (table.IsPreview && (experts.Length == 0 || !method.Check(experts, bidders, marks).IsEmpty))
        {
            table.IsWaiting = true;
            return;
        }

        if (experts.Length == 0)
        {
            throw new ArgumentException("marks: this method ranks by marks, and there are none.", nameof(table));
        }

        table.Result = table.Result with { Points = method.Combine(experts, bidders, marks) };
        foreach (var points in table.Result.Points)
        {
            table.ByBidder[points.Bidder].Points = points;
        }

        if (Source is not null)
        {
            table.ExplainScores();
        }
    }
}
