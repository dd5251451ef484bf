using Trading.Grains.Auctions;
using Trading.Grains.Cards;
using Trading.Grains.Deposits;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tests.Ledgers;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Auctions.AuctionFixture;

namespace Trading.Grains.Tests.Auctions;

public sealed class AuctionWarningTests
{
    [Theory]
    [InlineData(300_000, null)]
    [InlineData(300_001, WarningLevel.Yellow)]
    public void A_pause_longer_than_the_bidding_countdown_raises_a_warning(int milliseconds, WarningLevel? level)
    {
        var paused = Bidding().When(BySupervisor(new PauseAuction("核查"), Moments.Bidding)).State;
        AssertWarning("paused_beyond_timer_minutes", level, paused, null, Moments.Bidding.AddMilliseconds(milliseconds));
    }

    [Theory]
    [InlineData(500, null)]
    [InlineData(-501, WarningLevel.Yellow)]
    [InlineData(1000, WarningLevel.Yellow)]
    [InlineData(1001, WarningLevel.Red)]
    [InlineData(-1001, WarningLevel.Red)]
    public void A_clock_offset_in_either_direction_raises_a_warning(int milliseconds, WarningLevel? level) => AssertWarning(
        "clock_offset_seconds", level, Bidding().State, new ClockOffsetReading(Noon, TimeSpan.FromMilliseconds(milliseconds)), Moments.Bidding);

    [Fact]
    public void An_offer_recorded_outside_the_bidding_period_raises_a_red_warning()
    {
        var timed = Bidding().State;
        foreach (var (at, level) in new[] { (Moments.End.AddMilliseconds(-1), (WarningLevel?)null), (Moments.End, WarningLevel.Red), (Moments.Asking, WarningLevel.Red) })
        {
            // Create the event directly, because no command accepts an offer outside the bidding period. The warning
            // exists to detect a system malfunction.
            var offer = new OfferAccepted(1, timed.Top!.Price + Sale.Ladder.Step, at + Sale.Times.Timer, null, null) { At = at, By = Actor.Withheld };
            AssertWarning("offers_out_of_time", level, Auction.Evolve(timed, offer), null, at);
        }
    }

    [Fact]
    public void A_termination_raises_a_warning_which_is_red_after_an_offer()
    {
        var termination = ByHost(new TerminateAuction("撤回"), Moments.Quiet);

        Assert.Equal(["offers_at_termination Yellow"], WarningsOf(Admitted().When(termination), Moments.End));
        Assert.Equal(["offers_at_termination Red"], WarningsOf(Listed().When(termination), Moments.End));
    }

    [Theory]
    [InlineData(4, false)]
    [InlineData(6, true)]
    public void A_warning_that_an_event_ends_is_recorded_only_if_it_was_red(int days, bool isRecorded)
    {
        var (waiting, at) = (SealedPriceFixture.Reserved(Sale.Ladder.Start), Moments.End.AddDays(days));
        var terminated = waiting.When(BySupervisor(new TerminateAuction("无法启封"), at));

        var ended = RecordedWarnings.Ended(waiting.State, terminated.State, at).Select(one => one.Row.Id);

        Assert.Equal(isRecorded ? ["result_waiting_days"] : [], ended);
    }

    [Fact]
    public void A_seller_that_does_not_seal_its_reserve_raises_a_warning_once_the_listing_has_begun()
    {
        var unsealed = Admitted(SealedPriceFixture.WithReserve);

        Assert.Empty(WarningsOf(unsealed, Moments.Listing));
        Assert.Equal(["reserve_unsealed_days Yellow"], WarningsOf(unsealed.When(BySystem(new CloseAuction(), Moments.End)), Moments.End));
    }

    [Fact]
    public void An_applicant_that_is_rejected_or_paid_and_was_left_out_raises_a_warning()
    {
        var applied = Admitted(bidders: 0).When(ByBidder(1, new ApplyToBid(Bidder(1).Pem), Noon));
        var rejection = By(TestParticipants.Reception.As(Role.Reception), new TurnAwayBidder(1, "材料不全"), Noon);
        var ledger = LedgerView.Of(LedgerFixture.Open.State);
        var paid = new DepositReconciliation([new(Bidder(1).Party, Sale.Deposit, "流水 1", Noon)], [], ledger);

        Assert.Equal(["bidders_turned_away Yellow"], WarningsOf(applied.When(rejection), Noon));
        Assert.Empty(AuctionWarnings.Of(applied.State, null, Moments.Quiet, new([], [], ledger)));
        Assert.Empty(AuctionWarnings.Of(applied.State, null, Moments.Quiet.AddMilliseconds(-1), paid));
        Assert.Equal("paid_applicants_left_out", Assert.Single(AuctionWarnings.Of(applied.State, null, Moments.Quiet, paid)).Rule.Id);
    }

    [Fact]
    public void A_refund_by_hand_raises_a_warning_until_a_bank_line_shows_it()
    {
        var held = LedgerFixture.Open.Paid("1", "2026-11-16 10:00:00", 200_000, LedgerFixture.A);
        var debit = LedgerFixture.Import([LedgerFixture.Line("2", "2026-11-20 10:00:00", -200_000)]);
        var paid = held.When(LedgerFixture.By(LedgerFixture.FirstOfficer, debit))
            .When(LedgerFixture.By(Actor.Platform, new MatchManualPayments(["1"])));

        Assert.Equal(["manual_refunds_unproven"], Warnings(held.State));
        Assert.Empty(Warnings(paid.State));

        static string[] Warnings(Ledger ledger)
        {
            var refund = new ManualRefund(new(LedgerFixture.A, LedgerFixture.RequiredDeposit, "1", Noon), Noon);
            var deposits = new DepositReconciliation([], [refund], LedgerView.Of(ledger));
            return [.. AuctionWarnings.Of(Admitted().State, null, Noon, deposits).Select(warning => warning.Rule.Id)];
        }
    }

    private static void AssertWarning(string rule, WarningLevel? level, Auction auction, ClockOffsetReading? clock, DateTimeOffset now)
    {
        var found = AuctionWarnings.Of(AuctionRoom.Of(auction, now)!, clock, now);
        (string, WarningLevel)[] expected = level is { } one ? [(rule, one)] : [];
        Assert.Equal(expected, found.Select(warning => (warning.Rule.Id, warning.Level)));
    }
}
