using Trading.Grains.Law;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// No single participant can change the winner, the price or a deposit. docs/development/testing.md describes the model
/// and how to run more sequences.
/// </summary>
public sealed class SingleParticipantTests(ITestOutputHelper output)
{
    /// <summary>The last revision of the rules under which one participant could steer a result.</summary>
    private const int SteerableRevision = 10;

    public static TheoryData<string> Scenarios => new(Scenario.Names);

    [Theory]
    [MemberData(nameof(Scenarios))]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void An_honest_run_reaches_the_right_outcome_and_its_archives_verify(string name)
    {
        var scenario = Scenario.Of(name);
        var run = scenario.States[^1].Copy();

        Assert.Null(scenario.Judge(run, verifiesArchives: true));
        Assert.True(run.IsFinished);
        Assert.Equal(run.Facts.Ranking[0].Bidder, run.ReadOutcome().Winner);
    }

    [Fact]
    public void No_single_participant_changes_the_winner_the_price_or_a_deposit()
    {
        var search = new Search(
            Setting("TRADING_RULES", LawInForce.CurrentRules), Setting("TRADING_SEED", 1),
            Setting("TRADING_ARCHIVE_EVERY", 53));

        var sequences = GeneratedCases.Count(112, "TRADING_SEQUENCES");
        for (var number = 1; number <= sequences; number++)
        {
            search.Run(number, Scenario.Names);
        }

        output.WriteLine($"Ran {sequences} sequences and verified the archives of {search.VerifiedRuns}.");
        Assert.True(search.Counterexamples is [], string.Join('\n', search.Counterexamples));
    }

    /// <summary>The search found each of these sequences, which proves that its checks can fail.</summary>
    [Theory]
    [InlineData("signatures", "procurement host; sign_report#4 replace_member")]
    [InlineData("payment", "land A; sign_paper#2 note_payment")]
    [InlineData("winner", "works chair; review_bids#4 decide_correction is_recalculated=some price=7000000")]
    [InlineData("winner", "procurement chair; commit_sheet#4 commit_sheet A=0")]
    [InlineData("winner", "procurement representative; commit_sheet#2 commit_sheet B=30")]
    [InlineData("deposit", "land-unopposed tenderee; sign_letter#1 silence")]
    [InlineData("price", "land-unopposed host; wait#1 amend_auction changes_one_amount=True")]
    [InlineData("winner", "land reception; wait#2 turn_away_bidder")]
    [InlineData("no alert", "land reception; prepare_refunds#1 review_buyer is_qualified=False")]
    [InlineData("winner", "procurement-forgery tenderee; publish_candidates#1 open_hearing bidder=B ground=Upheld")]
    [InlineData("deposit", "works-excuse A; open_hearing#1 answer_hearing")]
    [InlineData("winner", "procurement-forgery other-bureau; open_hearing#1 decide_hearing is_established=False")]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void A_sequence_that_steered_the_result_under_earlier_rules_no_longer_does(string kind, string text)
    {
        Assert.Equal(kind, Judge(text, SteerableRevision)?.Kind);
        Assert.Null(Judge(text, LawInForce.CurrentRules));
    }

    [Theory]
    [InlineData("works tenderee; publish_candidates#1 note_fees fees.0.amount=500")]
    [InlineData("procurement supervisor; release_refunds#1 order_reevaluation decision=some scope=some")]
    [InlineData("procurement representative; sign_live_set#1 terminate_lot ground=task_cancelled")]
    public void The_archives_of_an_unusual_but_lawful_run_verify(string text)
    {
        var sequence = Sequence.Parse(text);
        var scenario = Scenario.Of(sequence.Scenario);
        var run = scenario.Play(sequence);

        Assert.Null(scenario.Judge(run, verifiesArchives: true));
        Assert.True(run.IsFinished);
        Assert.Equal(sequence.Moves.Count, run.Steps.Count(step => step.IsDeviation));
    }

    private static Violation? Judge(string text, int rules)
    {
        var sequence = Sequence.Parse(text);
        var scenario = Scenario.Of(sequence.Scenario, rules);
        return scenario.Judge(scenario.Play(sequence), verifiesArchives: false);
    }

    private static int Setting(string name, int fallback) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? int.Parse(text, null) : fallback;
}
