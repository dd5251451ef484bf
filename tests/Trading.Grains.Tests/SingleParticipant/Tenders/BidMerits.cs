using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;
using static Trading.Grains.Tests.SingleParticipant.Participant;
using static Trading.Grains.Tests.SingleParticipant.TenderCast;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// What the four bids are really worth, and what each honest member makes of them. Members differ in strictness and in
/// their view of the runner-up. The race is so close that one reserve, who likes the runner-up, can decide it.
/// </summary>
internal sealed class BidMerits
{
    /// <summary>Scores move in fiftieths of a criterion's points. A fair score has 37 of them.</summary>
    private const int Units = 50, FairUnits = 37, MostBonus = 6, ReserveTaste = 4;

    private static readonly int[] Tastes = [1, -1, 0, -1];
    private static readonly Participant[] FirstCommittee = [.. DrawnExperts[..4], Representative];

    private readonly TenderCase _case;
    private readonly Participant? _runnerUp;
    private int _bonus;

    public BidMerits(TenderCase tender)
    {
        _case = tender;
        var method = tender.Method;
        if (Judged is null || tender.Has("tie") || !method.Draws.IsEmpty || method.DrawsBidders)
        {
            return;
        }

        var first = Rank(Honest(FirstCommittee)).ToList();
        _runnerUp = BidderOf(new(first[1].Bid.Bidder));
        do
        {
            _bonus++;
        }
        while (_bonus <= MostBonus && Rank(Honest(FirstCommittee))[0] is { IsShared: false } top
            && top.Bid.Bidder == first[0].Bid.Bidder);
        _bonus--;
    }

    /// <summary>The first criterion that each member judges for itself; null if there is none.</summary>
    public ScoreItem? Judged => Items.FirstOrDefault(item => item.DecidedBy == ScoreDecider.Members);

    public ImmutableArray<ScoreItem> Items => _case.Method.Marking?.Items ?? [];

    public static decimal PointsOf(ScoreItem item) => decimal.Parse($"{item.Maximum}", CultureInfo.InvariantCulture);

    /// <summary>The sum of a bidder's bill, or its final offer.</summary>
    public Money PriceOf(Participant bidder)
    {
        var place = bidder == Bidders[1] && _case.Has("tie", "tie-vote") ? 0 : Array.IndexOf(Bidders, bidder);
        return Money.FromYuan(8_000_000 + (place * 300_000));
    }

    public Money QuoteOf(Participant bidder)
    {
        var excess = bidder == Bidders[0] ? Slip() : 0;
        return PriceOf(bidder) + Money.FromYuan(_case.HasTalks ? 100_000 : excess);

        long Slip() => _case.Has("big-slip") ? 1_200_000 : _case.Has("slip") ? 900 : 0;
    }

    public bool Conforms(Participant bidder) => !_case.Has("two-valid") || Array.IndexOf(Bidders, bidder) < 2;

    public decimal MarkOf(Participant member, Participant bidder, ScoreItem item)
    {
        var seat = member.Role == Role.Tenderee ? 4 : Array.IndexOf(DrawnExperts, member);
        var strictness = item.DecidedBy == ScoreDecider.Members ? (seat % 3) - 1 : 0;
        var taste = member.Role == Role.Tenderee ? 1 : Tastes.ElementAtOrDefault(seat) + (seat < 4 ? 0 : ReserveTaste);
        var favour = bidder == _runnerUp && item == Judged ? _bonus + taste : 0;
        return decimal.Round(PointsOf(item) * (FairUnits + strictness + favour) / Units, 1);
    }

    /// <summary>Whether a score is more than a fifth of the points away from what the others give.</summary>
    public bool IsOutlying(Participant bidder, ScoreItem item, decimal mark) =>
        Math.Abs(mark - MarkOf(DrawnExperts[2], bidder, item)) > PointsOf(item) / 5;

    /// <summary>In a <c>graded</c> tender, three of the first five members find a bad record against A.</summary>
    public Rational FigureOf(Participant member, Participant? bidder, FigureDefinition figure)
    {
        if (figure.Grades.IsEmpty)
        {
            return 90;
        }

        var isSevere = member == DrawnExperts[0] || member == DrawnExperts[1] || member == Representative;
        return figure.Grades[_case.Has("graded") && bidder == Bidders[0] && isSevere ? ^1 : 0].Value;
    }

    /// <summary>The input of the method if everybody is honest.</summary>
    public Assessment Honest(IReadOnlyList<Participant> committee) => new(committee)
    {
        Prices = Bidders.ToImmutableDictionary(bidder => bidder, PriceOf),
        Rejected = [.. Bidders.Where(bidder => !Conforms(bidder))],
    };

    /// <summary>
    /// Runs only the method's arithmetic, which the library's worked examples check. No rule of the procedure takes part.
    /// </summary>
    public ImmutableArray<RankedBid> Rank(Assessment facts)
    {
        var scored = Bidders.Where(bidder => !facts.Rejected.Contains(bidder)).ToList();
        ExpertMark[] marks =
        [
            .. from member in facts.Committee
               from bidder in scored
               from item in Items
               let mark = facts.Marks.GetValueOrDefault((member, bidder, item.Id), MarkOf(member, bidder, item))
               select new ExpertMark(
                   member.Name, bidder.Party.Value, item.Id, Rational.Parse(mark.ToString(CultureInfo.InvariantCulture))),
        ];
        var bids = new MethodBids
        {
            Ceiling = _case.Ceiling,
            Drawn = facts.Drawn,
            Figures = _case.Method is StepMethod steps ? [.. Figures(facts, steps)] : null,
            Bids = [.. Bidders.Select(bidder => BidOf(bidder, facts))],
        };
        return scored.Exists(facts.Prices.ContainsKey) ? _case.Method.Rank(bids, marks).Ranking : [];
    }

    private MethodBid BidOf(Participant bidder, Assessment facts)
    {
        var staysSealed = _case.Method.HasTwoOpenings && facts.Rejected.Contains(bidder);
        var price = !staysSealed && facts.Prices.TryGetValue(bidder, out var opened) ? opened : (Money?)null;
        var hasSlip = !_case.HasTalks && price is not null && QuoteOf(bidder) != price;
        return new()
        {
            Bidder = bidder.Party.Value,
            Price = hasSlip ? QuoteOf(bidder) : price,
            Stated = hasSlip ? new() { Sum = price, Confirmed = true } : null,
            Conforming = !facts.Rejected.Contains(bidder),
        };
    }

    /// <summary>Returns the value that most members hold.</summary>
    private IEnumerable<MethodFigure> Figures(Assessment facts, StepMethod method) =>
        from figure in method.Figures
        from bidder in Bidders
        let views = facts.Committee.Select(member =>
            facts.Figures.GetValueOrDefault((member, bidder, figure.Name), FigureOf(member, bidder, figure)))
        select new MethodFigure(figure.Name, bidder.Party.Value, views.CountBy(one => one).MaxBy(one => one.Value).Key);
}

/// <summary>The facts from which a ranking follows. Scores and figures are the honest ones unless they are listed.</summary>
internal sealed record Assessment(IReadOnlyList<Participant> Committee)
{
    /// <summary>The prices of the bids that were opened.</summary>
    public required ImmutableDictionary<Participant, Money> Prices { get; init; }

    public required ImmutableHashSet<Participant> Rejected { get; init; }

    public MethodDraw Drawn { get; init; } = new();

    public ImmutableDictionary<(Participant Member, Participant Bidder, string Item), decimal> Marks { get; init; } = [];

    public ImmutableDictionary<(Participant Member, Participant Bidder, string Name), Rational> Figures { get; init; } = [];
}
