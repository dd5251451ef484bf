using System.Collections.Immutable;
using Trading.Evaluation.PriceMethods;

namespace Trading.Evaluation.Scoring;

/// <summary>The table of bids that the steps of a method work on, during one run.</summary>
internal sealed class BidTable
{
    private bool _arePricesOpen;

    public BidTable(EvaluationMethod method, MethodBids input, IReadOnlyCollection<ExpertMark> marks, IEnumerable<BidRow> rows)
    {
        (Method, Input, Marks, Rows) = (method, input, marks, [.. rows]);
        (Remaining, ByBidder) = ([.. Rows], Rows.ToDictionary(row => row.Bidder));
        Values = new StepValues(this);
    }

    public EvaluationMethod Method { get; }

    public MethodBids Input { get; }

    public IReadOnlyCollection<ExpertMark> Marks { get; }

    /// <summary>All bids, in input order.</summary>
    public ImmutableArray<BidRow> Rows { get; }

    public Dictionary<string, BidRow> ByBidder { get; }

    /// <summary>The bids that no step has removed, in input order.</summary>
    public List<BidRow> Remaining { get; }

    public StepValues Values { get; }

    /// <summary>The part of the result that all bids share.</summary>
    public MethodResult Result { get; set; } = new([], []);

    /// <summary>Whether missing prices or scores end the run, instead of being an error.</summary>
    public bool IsPreview { get; init; }

    /// <summary>Whether the run has stopped because people have yet to supply something.</summary>
    public bool IsWaiting { get; set; }

    public BidTable Run(ImmutableArray<MethodStep> steps)
    {
        if (!Method.HasTwoOpenings)
        {
            OpenPrices();
        }

        if (Input.KeepsBenchmark && Method is StepMethod)
        {
            steps = DetailedReviewPlacement.AddTo(steps);
        }

        // Translated steps run even without bids, because recorded results contain their empty price calculation.
        for (var at = 0; at < steps.Length && !IsWaiting && (Remaining.Count > 0 || steps[at].Source is null); at++)
        {
            Values.BeginStep();
            steps[at].Apply(this);
            Values.AskAhead(steps.Skip(at + 1));
        }

        return this;
    }

    /// <summary>
    /// Whether the bid is rejected for what has been opened so far. A rejected bid that has a price passed the review
    /// of its first envelope, so a defect in a price envelope never changes which envelopes are opened.
    /// </summary>
    public bool IsRejected(BidRow row) => _arePricesOpen
        ? row.Result.Standing != BidStanding.Scored
        : row.Result is { Standing: BidStanding.NotConforming, Price: null };

    /// <exception cref="ArgumentException">A price should have stayed sealed, or a draw is invalid.</exception>
    public void OpenPrices()
    {
        if (Rows.FirstOrDefault(row => row.Result is { Standing: BidStanding.NotPassed, Price: not null }) is { } opened)
        {
            throw new ArgumentException(
                $"bids: {opened.Bidder} did not pass the first envelope, so its price stays sealed; leave its price_yuan out.");
        }

        _arePricesOpen = true;
        Remaining.RemoveAll(row => row.Result.Price is null);
        if (Method is StepMethod && Remaining.Count > 0)
        {
            Values.AddDraws();
        }
    }

    public void Exclude(IReadOnlyCollection<BidRow> rows, MethodStep step)
    {
        var reason = step.Source is null ? null : step.Sentence();
        var standing = reason is null ? BidStanding.NotPassed : BidStanding.Excluded;
        string[] names = [.. step.NamesRead().Distinct()];
        foreach (var row in rows)
        {
            var isRejected = row.Result.Standing == BidStanding.NotConforming;
            row.Result = row.Result with { Standing = isRejected ? row.Result.Standing : standing, Exclusion = reason };
            row.Explain(reason is null ? [] : [ExplainExclusion(row, reason, names)]);
        }

        Remaining.RemoveAll(rows.ToHashSet().Contains);
    }

    /// <param name="row">The bid that the step explains; null if all bids share it.</param>
    public void Explain(BidRow? row, ScoreStep step)
    {
        row?.Explain(step);
        Result = row is null ? Result with { Steps = Result.Steps.Add(step) } : Result;
    }

    public void ExplainScores()
    {
        var (explain, own) = (MarkExplanation.For(Method.Marking!), Marks.ToLookup(mark => mark.Bidder));
        Remaining.ForEach(row => row.Explain(explain(row.Points!, own[row.Bidder]).AsSpan()));
    }

    public MethodResult ToResult() => LowPriceReview.Apply(
        Result with
        {
            Bids = [.. Rows.Select(row => row.Result)],
            Missing = Values.Missing,
            Established = Values.Established,
            Ignored = [.. IgnoredInputs.Of(Method, Input)],
        },
        Method.AbnormallyLow ?? (Method.Transaction.IsProcurement() ? new AbnormallyLow() : null),
        Method.CostReview,
        Input,
        Facts());

    public Dictionary<string, MethodBid> Facts() => Rows.ToDictionary(row => row.Bidder, row => row.Facts);

    private ScoreStep ExplainExclusion(BidRow row, MethodSentence reason, string[] names)
    {
        var (chinese, english) = ($"按评标办法排除：{reason.Zh}", $"Excluded: {reason.En}");
        foreach (var name in names)
        {
            if (Values.Known(name, row) is { } value)
            {
                var shown = ScoreStep.ShowAny(value);
                (chinese, english) = ($"{chinese}；{StepNames.InChinese(name)}为 {shown}", $"{english}; {name} is {shown}");
            }
        }

        return ScoreStep.Of("excluded", [], chinese, english);
    }
}
