using System.Collections.Immutable;
using Trading.Evaluation.Clearing;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Web.Tendering.Evaluations;

namespace Trading.Web.Tests.Tendering.Journeys;

public sealed class UnexaminedContentTests
{
    private const string Bill = ReviewCheckKinds.Bill, Correction = ReviewCheckKinds.Correction, Collusion = ReviewCheckKinds.Collusion;

    private static readonly PartyId Skipping = new("A"), Complete = new("B");

    [Theory]
    [InlineData("own_letter", Bill)]
    [InlineData("no_letter", Bill)]
    [InlineData("own_products", Bill)]
    [InlineData("xml", Bill)]
    [InlineData("unread_tender_sheets", Bill)]
    [InlineData("no_total", Bill, Correction)]
    [InlineData("no_summary", Bill, Correction)]
    [InlineData("no_quantity", Correction)]
    [InlineData("carried", Correction)]
    [InlineData("shared_prices", Collusion)]
    [InlineData("unread", Bill, Correction, Collusion)]
    [InlineData("no_resource_uses")]
    [InlineData("no_ceiling")]
    [InlineData("no_rates")]
    [InlineData("no_facts")]
    [InlineData("no_bill")]
    public void A_skipped_check_holds_back_its_bid_in_the_rows_that_rely_on_it(string reason, params string[] expected) =>
        AssertHeldBack(ClearingPack.Works2026.SkippedChecks.First(check => check.Reason == reason), expected);

    [Fact]
    public void An_unknown_reason_holds_back_its_bid() => AssertHeldBack(new("new_reason", "F2–F12, S8", "新", "New"), [Bill, Collusion]);

    [Fact]
    public void A_bid_without_a_report_is_not_examined() => Assert.Empty(UnexaminedContent.Unknown.BidsExaminedBy(Bill));

    private static void AssertHeldBack(SkippedCheck check, string[] expected)
    {
        var content = new UnexaminedContent(
            ImmutableDictionary<PartyId, ImmutableArray<SkippedCheck>>.Empty.Add(Skipping, [check]).Add(Complete, []));

        foreach (var kind in new[] { Bill, Correction, Collusion })
        {
            PartyId[] held = expected.Contains(kind) ? [Skipping] : [];
            Assert.Equal(held, content.LeftBy(kind)[check]);
            Assert.Equal(held, new[] { Skipping, Complete }.Except(content.BidsExaminedBy(kind)));
        }
    }
}
