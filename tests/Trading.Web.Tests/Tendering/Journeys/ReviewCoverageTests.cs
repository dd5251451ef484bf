using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Tendering.Evaluations;

namespace Trading.Web.Tests.Tendering.Journeys;

public sealed class ReviewCoverageTests
{
    private static readonly PartyId First = new("A"), Second = new("B");

    private static readonly ReviewRow Row = new("row", EvaluationRulePack.For(TransactionKind.Procurement).Grounds[0], "要求");

    [Fact]
    public void A_row_without_a_check_has_examined_no_bid() => Assert.Empty(ReviewCoverage.Of(Row, _ => [First, Second]));

    [Fact]
    public void A_bid_is_examined_only_if_every_check_of_the_row_examined_it() => Assert.Equal(
        [Second],
        ReviewCoverage.Of(
            Row with { Checks = [ReviewCheckKinds.Ceiling, ReviewCheckKinds.Deposit] },
            check => check == ReviewCheckKinds.Ceiling ? [First, Second] : [Second]));

    [Theory]
    [InlineData("工期不超过 90 天", "90", true)]
    [InlineData("工期不超过 90 天", "91", false)]
    [InlineData("工期不超过 90 天", "三个月", false)]
    [InlineData("工期按合同约定", "90", false)]
    public void A_duration_is_examined_only_if_it_and_its_limit_could_be_read(string notice, string offered, bool expected) =>
        Assert.Equal(
            expected, ReviewCriteria.IsShortEnough(Row with { Checks = [ReviewCheckKinds.Duration], Notice = notice }, offered));
}
