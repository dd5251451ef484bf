using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders;

public sealed class EvaluationResultAnonymizerTests
{
    private static readonly string[] Bidders = ["A", "B"];

    /// <summary>
    /// Scores range only from 0 to 2 so that ties are common. The case with eleven members covers two-digit seat
    /// numbers, because as text "10" sorts before "2".
    /// </summary>
    [Theory]
    [InlineData(DropScope.PerItem, 5)]
    [InlineData(DropScope.PerBidder, 5)]
    [InlineData(DropScope.PerBidder, 11)]
    public void Anonymized_results_do_not_depend_on_the_members_seat_order_and_keep_the_same_points(DropScope scope, int members)
    {
        var random = new Random(57);
        var method = new MarkMethod
        {
            Items = [new("plan", ScoreGroup.Technical, 2), new("record", ScoreGroup.Business, 2)], DropFrom = 5, DropScope = scope,
        };
        string[] seats = [.. Enumerable.Range(1, members).Select(number => $"{number}")];
        var compared = 0;
        for (var run = 0; run < 200; run++)
        {
            var scores = seats.Select(_ => random.GetItems([0, 1, 2], 4)).ToArray();
            var reported = Result(scores);
            random.Shuffle(scores);
            var (reseated, published) = (Result(scores), EvaluationResultAnonymizer.Of(method, reported));

            Assert.Equal(
                reported.Points.Select(one => (one.Technical, one.Business)),
                method.Combine(seats, Bidders, published.Marks).Select(one => (one.Technical, one.Business)));
            AssertSame(published, EvaluationResultAnonymizer.Of(method, published));
            if (scope == DropScope.PerItem || Dropped(reported).SequenceEqual(Dropped(reseated)))
            {
                AssertSame(published, EvaluationResultAnonymizer.Of(method, reseated));
                compared++;
            }
        }

        Assert.InRange(compared, 50, 200);

        EvaluationResult Result(int[][] scores)
        {
            ExpertMark[] marks =
            [
                .. scores.SelectMany((own, seat) =>
                    own.Select((score, at) => new ExpertMark(seats[seat], Bidders[at / 2], method.Items[at % 2].Id, score))),
            ];
            return new(null, null, [.. marks], method.Combine(seats, Bidders, marks), []);
        }
    }

    [Fact]
    public void Anonymized_votes_keep_their_count_but_not_the_voters_seat_numbers()
    {
        var result = new EvaluationResult(null, null, [], [], [])
        {
            Rejections = [new(TenderStageFixture.BidderActor(0).Party, [new("law.response", "", [2, 4, 5], [1, 3], ["c", "a", "b"])])],
        };

        AssertSame(
            new RejectionGround("law.response", "", [1, 2, 3], [4, 5], ["a", "b", "c"]),
            EvaluationResultAnonymizer.Of(method: null, result).Rejections!.Value[0].Grounds[0]);
    }

    [Theory]
    [InlineData(7)]
    [InlineData(8)]
    public void Members_scores_are_always_anonymised_in_views_and_from_rules_revision_8_also_in_the_published_event(int rules)
    {
        var (before, sample) = (CommitteeFixture.Completed.State, TenderStageFixture.Candidates.State.Lots[TestTenderTerms.Lot].Award.Published!);
        var reported = before.Lots[TestTenderTerms.Lot].Award.Completed!.Result;
        var anonymous = EvaluationResultAnonymizer.Of(before.Lots[TestTenderTerms.Lot], reported);
        var act = new CommandEnvelope<TenderCommand>(CommandId.Create("c"), sample.By, sample.At, CommitteeFixture.Completed.ResultPublication(sample.Until))
        {
            Law = LawInForce.OfRelease with { Rules = rules },
        };
        var after = Assert.IsType<Decision<TenderEvent>.Accepted>(TenderRules.Decide(before, act)).Events.Aggregate(before, Tender.Evolve);

        Assert.NotEqual(reported.Marks.AsEnumerable(), anonymous.Marks);
        AssertSame(rules < 8 ? reported : anonymous, after.Lots[TestTenderTerms.Lot].Award.Published!.Result);
        AssertSame(anonymous, TenderViews.Of(after)!.Lots[0].Result!.Evaluation!);
        Assert.Equal(anonymous.Marks.AsEnumerable(), ScoreExplanationInputs.Of(after, TestTenderTerms.Lot, null)!.Marks);
    }

    private static IEnumerable<string> Dropped(EvaluationResult result) =>
        from points in result.Points
        from member in new[] { points.Items[0].DroppedHighest, points.Items[0].DroppedLowest }
        from mark in result.Marks
        where mark.Expert == member && mark.Bidder == points.Bidder
        select mark.Mark.ToString();

    private static void AssertSame<T>(T expected, T found) where T : notnull =>
        Assert.Equal(CanonicalJson.DigestOf(expected), CanonicalJson.DigestOf(found));
}
