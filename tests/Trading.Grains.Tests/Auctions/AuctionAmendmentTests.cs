using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Auctions.AuctionFixture;

namespace Trading.Grains.Tests.Auctions;

/// <summary>Tests when a supplementary notice applies, and what ends with the terms that it replaces.</summary>
public sealed class AuctionAmendmentTests
{
    private static readonly NoticeChanges Cut = new(Start: Money.FromYuan(600_000));
    private static readonly DateTimeOffset At = Moments.Listing;

    [Fact]
    public void A_lower_starting_price_does_not_apply_until_the_seller_signs_it()
    {
        var proposed = Signed(Admitted(law: LawInForce.OfRelease), Noon).When(Amend(Cut));
        var centre = new SignTerms(Consent(TestParticipants.Host, proposed.State.ProposedAmendment!.Terms));

        proposed.AssertRefused(Offer(proposed.State, 1, Cut.Start, At), AuctionRefusal.OfferBeyondStart);
        proposed.AssertRefused(ByHost(centre, At), AuctionRefusal.TermsSignedAlready);
        Assert.Equal(["unsigned_amendments Yellow"], WarningsOf(proposed, At));

        var signed = proposed.When(AmendmentSignature(proposed.State, At)).When(ByHost(centre, At));
        Assert.Equal(Cut.Start, signed.When(Offer(signed.State, 1, at: At)).State.Top!.Price);
        Assert.Empty(WarningsOf(signed, At));
    }

    [Fact]
    public void A_proposal_cannot_be_signed_after_an_offer_or_with_too_little_time_left()
    {
        var proposed = Admitted(law: LawInForce.OfRelease).When(Amend(Cut));
        var offered = proposed.When(Offer(proposed.State, 1, at: At));

        Assert.Equal(Cut.Start, AmendmentRules.AwaitingSeller(proposed.State, At)!.After.Start);
        Assert.Null(AmendmentRules.AwaitingSeller(offered.State, At));
        offered.AssertRefused(AmendmentSignature(offered.State, At), AuctionRefusal.AuctionTermFixed);
        proposed.AssertRefused(AmendmentSignature(proposed.State, Moments.Quiet.AddDays(-4)), AuctionRefusal.AuctionAmendedTooLate);
    }

    [Fact]
    public async Task An_unsigned_proposal_lapses_with_its_warning_and_the_sale_follows_the_published_terms()
    {
        var proposed = Admitted(law: LawInForce.OfRelease).When(Amend(Cut));
        var offered = proposed.When(Offer(proposed.State, 1, at: At));
        var tooLate = Moments.Quiet.AddDays(-4);

        Assert.Null(AmendmentRules.AwaitingSeller(proposed.State, tooLate));
        Assert.Empty(WarningsOf(proposed, tooLate));
        Assert.Empty(WarningsOf(offered, At));

        var sold = offered.When(BySystem(new CloseAuction(), Moments.End));
        Assert.Equal(Sale.Ladder.Start, Assert.IsType<AssetSold>(sold.State.Result).Price);
        await AssertVerifies(sold);
    }

    [Fact]
    public void Only_a_postponement_applies_without_the_seller()
    {
        var open = Admitted(law: LawInForce.OfRelease);

        Assert.IsType<AuctionAmended>(open.AssertSingleEvent(Amend(new(ListingEnd: Sale.ListingEnd.AddDays(1)))));
        Assert.IsType<AmendmentProposed>(open.AssertSingleEvent(Amend(new(ApplicationDeadline: At.AddDays(2)))));
    }

    [Fact]
    public async Task A_reserve_ends_with_its_terms_and_the_seller_seals_a_new_one()
    {
        var reserved = SealedPriceFixture.Reserved(Sale.Ladder.Start, offers: 0, LawInForce.OfRelease);
        var proposed = reserved.When(Amend(new(Name: "测试资产的一半", Start: Money.FromYuan(1_500_000))));
        var halved = proposed.When(AmendmentSignature(proposed.State, At));
        halved.AssertRefused(Offer(halved.State, 1, at: At), AuctionRefusal.ReserveNotSealed);
        halved.AssertRefused(reserved.Acts[^1].Act with { ReceivedAt = At }, AuctionRefusal.SealedPriceWrong);

        var resealed = halved.When(SealedPriceFixture.BySeller(SealedPriceFixture.Reserve(halved.State, Money.FromYuan(2_000_000)), At));
        var offered = resealed.When(Offer(resealed.State, 1, Money.FromYuan(2_500_000), At));
        var sold = SealedPriceFixture.Open(offered, Moments.End).When(BySystem(new CloseAuction(), Moments.End));

        Assert.Equal(Money.FromYuan(2_500_000), Assert.IsType<AssetSold>(sold.State.Result).Price);
        Assert.NotNull(offered.When(Amend(new(ListingEnd: Sale.ListingEnd.AddDays(1)))).State.Sealed.Reserve);
        await AssertVerifies(sold);
    }

    [Fact]
    public async Task Under_earlier_rules_a_change_applies_at_once_and_keeps_the_reserve()
    {
        var law = LawInForce.OfRelease with { Rules = 10 };
        var amended = SealedPriceFixture.Reserved(Sale.Ladder.Start, offers: 0, law).When(Amend(Cut) with { Law = law });

        Assert.Equal(Cut.Start, amended.State.Terms!.Ladder.Start);
        Assert.NotNull(amended.State.Sealed.Reserve);
        await AssertVerifies(SealedPriceFixture.Open(amended.When(Offer(amended.State, 1, at: At)), Moments.End)
            .When(BySystem(new CloseAuction(), Moments.End)));
    }

    [Fact]
    public async Task After_a_postponement_a_guarantee_must_be_renewed_and_a_sale_on_an_expired_one_is_reported()
    {
        var (last, end) = (new DateOnly(2026, 3, 19), Moments.End.AddDays(10));
        var admitted = Admitted(Sale with { AcceptsGuarantees = true }, bidders: 0, LawInForce.OfRelease)
            .When(ByBidder(1, new ApplyToBid(Bidder(1).Pem), Noon))
            .When(By(TestParticipants.Reception.As(Role.Reception), new AdmitBidder(1, Deposit with { GuaranteeUntil = last }), Noon));
        var postponed = admitted.When(Offer(admitted.State, 1, at: At)).When(Amend(new(ListingEnd: Sale.ListingEnd.AddDays(10))));
        var late = Offer(postponed.State, 1, at: BeijingDay.EndOf(last).ToUniversalTime());

        Assert.Empty(WarningsOf(admitted, At));
        Assert.Equal(["guarantees_too_short Yellow"], WarningsOf(postponed, At));
        postponed.When(late with { ReceivedAt = late.ReceivedAt.AddMilliseconds(-1) });
        postponed.When(late with { Law = LawInForce.OfRelease with { Rules = 10 } });
        postponed.AssertRefused(late, AuctionRefusal.AuctionGuaranteeExpired);
        postponed.AssertRefused(BySystem(new NoteGuaranteeRenewal(1, last), At), AuctionRefusal.AuctionGuaranteeRefused);
        Assert.Equal(["buyers_unsecured Red"], WarningsOf(postponed.When(BySystem(new CloseAuction(), end)), end));

        var renewed = postponed.When(BySystem(new NoteGuaranteeRenewal(1, last.AddDays(30)), At)).When(late)
            .When(BySystem(new CloseAuction(), end));
        Assert.Empty(WarningsOf(renewed, end));
        await AssertVerifies(renewed);
    }

    private static CommandEnvelope<AuctionCommand> Amend(NoticeChanges changes) => ByHost(new AmendAuction("更正", changes), At);
}
