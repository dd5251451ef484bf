using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Records;
using Trading.Grains.Tests.Records;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Auctions.AuctionFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Auctions.Auction, Trading.Grains.Auctions.AuctionCommand, Trading.Grains.Auctions.AuctionEvent,
    Trading.Grains.Auctions.AuctionRules>;

namespace Trading.Grains.Tests.Auctions;

/// <summary>Bidder 3 leads with 6,100,000 yuan, and the offers of the listing's third day were lost.</summary>
public sealed class RestoredOfferTests
{
    private static readonly DateTimeOffset Lost = Moments.Listing.AddDays(2), Next = Lost.AddDays(1);

    private static readonly ServiceOutage Period =
        new(OutageCause.Down, Lost.AddHours(-1), Lost.AddHours(1)) { IsRestore = true, IsProven = true };

    [Fact]
    public void A_lost_offer_leads_again_with_its_own_time_and_wins_unless_it_is_outbid()
    {
        var restored = Restore(Listed(), ReceiptOf(1, 7_000_000), Next);

        Assert.Equal((4L, 1, Lost), (restored.State.Top!.Height, restored.State.Top.Number, restored.State.Top.At));
        restored.AssertRefused(Offer(restored.State, 2, Money.FromYuan(6_150_000), Next), AuctionRefusal.OfferNotBetter);
        Assert.Equal((1, Money.FromYuan(7_000_000)), SaleOf(restored));
    }

    [Fact]
    public void In_the_timed_auction_rivals_stay_in_and_get_their_time_to_answer()
    {
        var at = Moments.End.AddSeconds(-1);
        var restored = Restore(Bidding(), ReceiptOf(1, 7_000_000), at);
        var bidding = at + AuctionTimes.Usual.Asking;

        Assert.Equal(bidding + AuctionTimes.Usual.Timer, restored.State.Moments!.End);
        Assert.Equal((2, Money.FromYuan(7_050_000)), SaleOf(restored.When(Offer(restored.State, 2, at: bidding))));
    }

    [Fact]
    public void An_offer_is_restored_once_even_if_it_is_then_voided()
    {
        var receipt = ReceiptOf(1, 7_000_000);
        var voided = Restore(Pause(Listed(law: LawInForce.OfRelease), Next), receipt, Next)
            .When(ByHost(new VoidOffer(4, "误报"), Next)).When(BySupervisor(new VoidOffer(4, "误报"), Next));

        Assert.Equal(3, Restore(voided, receipt, Next).State.Top!.Height);
    }

    [Theory]
    [InlineData(6_050_000, -1, 3)]
    [InlineData(6_100_000, 1, 3)]
    [InlineData(6_100_000, -1, 1)]
    public void An_offer_that_is_no_higher_leads_only_if_it_was_the_first_at_that_price(int yuan, int minutes, int leader)
    {
        var listed = Listed();

        var restored = Restore(listed, ReceiptOf(1, yuan, listed.State.Top!.At.AddMinutes(minutes)), Next);

        Assert.Equal(leader, restored.State.Top!.Number);
    }

    [Fact]
    public void An_outbid_lost_offer_still_counts_its_bidder()
    {
        var alone = Listed(Sale with { SingleBuys = false }, offers: 1);
        alone = alone.When(Offer(alone.State, 1, Money.FromYuan(6_500_000), Next));

        Assert.Equal((1, Money.FromYuan(6_500_000)), SaleOf(Restore(alone, ReceiptOf(2, 6_050_000), Next)));
    }

    [Fact]
    public void A_receipt_restores_nothing_without_its_own_offer_and_bidder_or_after_the_result()
    {
        var (listed, genuine) = (Listed(), ReceiptOf(1, 7_000_000));
        var bare = OfferReceipt.Sign([genuine.Record], TestParticipants.CentreKey.SignKey)[0];
        OfferReceipt[] wrong =
        [
            bare,
            OfferReceipts.Attach(bare, OfferReceipts.OfferOf(ReceiptOf(1, 9_000_000))!.ToText()),
            ReceiptOf(4, 7_000_000),
            ReceiptOf(1, 7_000_000, Noon.AddSeconds(-1)),
        ];

        Assert.All(wrong, one => listed.AssertRefused(BySystem(new RestoreOffer(one.ToText()), Next), AuctionRefusal.OfferNotRestorable));
        listed.When(BySystem(new CloseAuction(), Moments.End))
            .AssertRefused(BySystem(new RestoreOffer(genuine.ToText()), Moments.End), AuctionRefusal.OfferNotRestorable);
        listed.AssertRefused(ByBidder(1, new RestoreOffer(genuine.ToText()), Next), AuctionRefusal.AuctionRoleOther);
    }

    [Fact]
    public void The_supervisor_ends_the_pause_and_the_host_may_once_the_supervisor_is_overdue()
    {
        var paused = Pause(Listed(), Next);
        var due = paused.State.Paused!.Pause!.Due;

        Assert.Equal(AuctionStage.Paused, paused.State.StageAt(Moments.End.AddDays(9)));
        paused.AssertRefused(ByHost(new ResumeAuction(), due.AddTicks(-1)), AuctionRefusal.AuctionLossUnconfirmed);
        paused.When(ByHost(new ResumeAuction(), due));
        paused.When(BySupervisor(new ResumeAuction(), Next));
    }

    [Fact]
    public async Task The_archive_verifies_with_the_restored_and_the_outbid_receipt_but_not_with_a_higher_one()
    {
        var receipt = ReceiptOf(1, 7_000_000);
        var paused = Pause(Signed(Listed(law: LawInForce.OfRelease), Moments.Listing.AddHours(3)), Next);
        var sold = Sell(Restore(paused, receipt, Next).When(BySupervisor(new ResumeAuction(), Next)));

        await AssertVerifies(sold);
        using var archive = ArchiveKinds.Open(new MemoryStream(new AuctionArchiveFixture(sold).Write(restricted: false)));
        Assert.Equal(
            [true, true, false],
            new[] { receipt, ReceiptOf(2, 6_950_000), ReceiptOf(2, 7_050_000) }.Select(one => ArchiveReceiptMatcher.FindMismatch(archive, one) is null));
    }

    [Fact]
    public async Task An_archive_whose_restored_offer_has_a_forged_receipt_fails()
    {
        var sold = Sell(Restore(Signed(Listed(), Moments.Listing.AddHours(3)), ReceiptOf(1, 7_000_000, signer: Bidder(1)), Next));

        Assert.Contains("signatures", (await Record.ExceptionAsync(() => AssertVerifies(sold)))?.Message, StringComparison.Ordinal);
    }

    private static Story Pause(Story story, DateTimeOffset at) =>
        story.When(BySystem(new NoteInterruption(Period.Since) { Outage = Period }, at));

    private static Story Restore(Story story, OfferReceipt receipt, DateTimeOffset at) =>
        story.When(BySystem(new RestoreOffer(receipt.ToText()), at));

    private static Story Sell(Story story) => story.When(BySystem(new CloseAuction(), story.State.Moments!.End));

    private static (int, Money) SaleOf(Story story) =>
        Assert.IsType<AssetSold>(Sell(story).State.Result) is var sold ? (sold.Number, sold.Price) : default;

    private static OfferReceipt ReceiptOf(int number, int yuan, DateTimeOffset? at = null, TestPerson? signer = null)
    {
        var offer = new OfferRecord(Id, number, Money.FromYuan(yuan).Fen, 3, at ?? Lost);
        var record = new OfferReceiptRecord(Id, "c1", offer.Sm3(), offer.Time, OfferReceiptRecord.Accepted, Digest.OfUtf8(offer.ToText() + "event"));
        return OfferReceipts.Attach(OfferReceipt.Sign([record], (signer ?? TestParticipants.CentreKey).SignKey)[0], offer.ToText());
    }
}
