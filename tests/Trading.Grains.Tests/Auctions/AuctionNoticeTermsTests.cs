using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Notifications;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Auctions.AuctionFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Auctions.Auction, Trading.Grains.Auctions.AuctionCommand, Trading.Grains.Auctions.AuctionEvent, Trading.Grains.Auctions.AuctionRules>;

namespace Trading.Grains.Tests.Auctions;

/// <summary>Tests the optional terms of an auction notice, and amendments made by supplementary notice.</summary>
public sealed class AuctionNoticeTermsTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);
    private static readonly DateTimeOffset Closing = Sale.ListingEnd.AddDays(-2);

    [Fact]
    public void Late_applications_and_deposits_are_refused_and_a_pause_extends_the_application_deadline()
    {
        var open = Announced(Sale with { ApplicationDeadline = Closing, DepositDeadline = Closing });
        var apply = new ApplyToBid(Bidder(1).Pem);
        open.AssertRefused(ByBidder(1, apply, Closing), AuctionRefusal.AuctionApplicationsClosed);
        open.When(ByHost(new PauseAuction("核查"), Noon)).When(ByHost(new ResumeAuction(), Noon + Tick)).When(ByBidder(1, apply, Closing));
        open.When(BySystem(new NoteInterruption(Closing) { Outage = new(OutageCause.Down, Closing.AddMinutes(-5), Closing.AddMinutes(5)) }, Closing.AddMinutes(5)))
            .When(ByBidder(1, apply, Closing.AddMinutes(5)));

        var applied = open.When(ByBidder(1, apply, Closing - Tick));
        applied.AssertRefused(Admit(Deposit with { ArrivedAt = Closing }), AuctionRefusal.DepositArrivedLate);
        applied.AssertRefused(Admit(Deposit), AuctionRefusal.DepositArrivedLate);
        applied.When(Admit(Deposit with { ArrivedAt = Closing - Tick }));
    }

    [Fact]
    public void A_guarantee_counts_as_a_deposit_only_if_the_notice_allows_guarantees_and_it_expires_after_the_auction()
    {
        var (apply, last) = (ByBidder(1, new ApplyToBid(Bidder(1).Pem), Noon), BeijingDay.Of(Moments.End));
        var guarantee = Admit(Deposit with { GuaranteeUntil = last.AddDays(1) });
        Announced(Sale).When(apply).AssertRefused(guarantee, AuctionRefusal.AuctionGuaranteeRefused);
        var applied = Announced(Sale with { AcceptsGuarantees = true }).When(apply);
        applied.AssertRefused(Admit(Deposit with { GuaranteeUntil = last }), AuctionRefusal.AuctionGuaranteeRefused);
        applied.When(guarantee);
    }

    [Fact]
    public void The_ten_day_listing_period_includes_its_first_day_only_if_the_terms_say_so()
    {
        var land = Sale with { Pack = "land/2026", ListingStart = Noon.AddDays(21), ListingEnd = Noon.AddDays(30) };
        Unannounced.AssertRefused(ByHost(new AnnounceAuction(land), Noon), AuctionRefusal.AuctionClockShort);
        Announced(land with { CountsFirstDay = true });
        Unannounced.AssertRefused(ByHost(new AnnounceAuction(land with { CountsFirstDay = true, ListingEnd = Noon.AddDays(29) }), Noon), AuctionRefusal.AuctionClockShort);
        Assert.Equal(["deposit", "application_deadline"], AuctionTermsChecker.Of(land with { Deposit = Money.FromYuan(6_000_001) }).Select(one => one.Field));
        Assert.Empty(AuctionTermsChecker.Of(land with { ApplicationDeadline = Noon.AddDays(28) }));
    }

    [Theory]
    [InlineData(2, 13)]
    [InlineData(1, 13)]
    [InlineData(6, 19)]
    public void Ten_working_days_include_the_first_and_the_last_if_the_terms_say_so(int first, int tenth)
    {
        // March 2026 has no holiday. The first is a Sunday, which does not count.
        var (at, end) = (TestTenderTerms.Beijing(2026, 3, first, 9, 0), TestTenderTerms.Beijing(2026, 3, tenth, 17, 0));
        var terms = Sale with { ListingStart = at, ListingEnd = end, CountsFirstDay = true };
        var announce = ByHost(new AnnounceAuction(terms), at);

        Assert.IsType<AuctionAnnounced>(Unannounced.AssertSingleEvent(announce));
        Unannounced.AssertRefused(announce with { Law = LawInForce.OfRelease with { Rules = 10 } }, AuctionRefusal.AuctionClockShort);
        Assert.All(
            [terms with { ListingEnd = end.AddDays(-1) }, terms with { CountsFirstDay = null }],
            other => Unannounced.AssertRefused(ByHost(new AnnounceAuction(other), at), AuctionRefusal.AuctionClockShort));
    }

    [Fact]
    public void A_price_can_be_per_any_unit()
    {
        var sand = new PriceBasis(Rational.Parse("52340.5")) { Measure = "立方米" };
        var terms = Sale with { Ladder = new(Money.FromYuan(18), new Money(50)), Basis = sand };

        // The third offer is 19 yuan: 19 × 52,340.5 = 994,469.50.
        var sold = Assert.IsType<AssetSold>(Listed(terms).AssertSingleEvent(BySystem(new CloseAuction(), Moments.End)));
        Assert.Equal((new Money(99_446_950), "元/立方米"), (sold.Price, sand.Unit(isEnglish: false)));
        Assert.All(
            [
                sand with { AreaUnit = AreaUnit.Mu }, sand with { Area = null }, sand with { Measure = " " },
                sand with { Measure = new('吨', 21) }, sand with { Rise = new(5) },
            ],
            wrong => Unannounced.AssertRefused(
                ByHost(new AnnounceAuction(terms with { Basis = wrong }), Noon), AuctionRefusal.AuctionTermsMalformed));
    }

    [Theory]
    [InlineData(60, null, new long[] { 2_450_000, 2_572_500, 2_701_125, 2_836_181, 2_977_990 })]
    [InlineData(42, 24, new long[] { 4_900_000, 2_572_500, 1_350_563 })]
    public void A_rising_rent_compounds_and_the_price_is_the_sum_of_its_steps(int months, int? after, long[] fen)
    {
        // The second offer is 24,500 yuan a year. Each rise of 5% gives 25,725, 27,011.25, 28,361.8125, 29,779.903125.
        var basis = new PriceBasis(LeaseMonths: months, Period: RentPeriod.Year) { Rise = new(5, AfterMonths: after) };
        var lease = Sale with { Pack = "lease/2026", Ladder = new(Money.FromYuan(24_000), Money.FromYuan(500)), Basis = basis };

        var sold = (AssetSold)Listed(lease, offers: 2).AssertSingleEvent(BySystem(new CloseAuction(), Moments.End));

        var steps = basis.RentSteps(sold.UnitPrice!.Value).ToList();
        Assert.Equal(fen, steps.Select(step => step.Amount.Fen));
        Assert.Equal((fen.Sum(), 1, months), (sold.Price.Fen, steps[0].FirstMonth, steps[^1].LastMonth));
        Assert.All(
            new RentRise[] { new(0), new(101), new(Rational.Parse("0.001")), new(5, 11), new(5, AfterMonths: 0) },
            rise => Assert.Equal("basis", (lease with { Basis = basis with { Rise = rise } }).Fault()));
    }

    [Fact]
    public void The_total_rent_is_unit_price_times_area_times_years_and_is_rounded_only_at_the_end()
    {
        var lease = Sale with
        {
            Pack = "lease/2026", Ladder = new(Money.FromYuan(301), Money.FromYuan(1)),
            Basis = new(Rational.Parse("45.55"), AreaUnit.SquareMetre, 18, RentPeriod.Year),
        };
        Unannounced.AssertRefused(ByHost(new AnnounceAuction(lease with { Basis = new(LeaseMonths: 241) }), Noon), AuctionRefusal.AuctionTermsMalformed);
        var listed = Listed(lease, offers: 1);
        listed.AssertRefused(Offer(listed.State, 2, PriceLadder.Highest, Closing), AuctionRefusal.OfferBeyondLimit);

        // Unit price × area × years: 301 × 45.55 × 1.5 = 20,565.825 yuan, rounded once to the fen.
        var sold = Assert.IsType<AssetSold>(listed.AssertSingleEvent(BySystem(new CloseAuction(), Moments.End)));
        Assert.Equal((new Money(2_056_583), Money.FromYuan(301)), (sold.Price, sold.UnitPrice));
    }

    [Fact]
    public void A_supplementary_notice_can_correct_terms_but_not_reduce_bidders_rights()
    {
        var paused = Signed(Announced(Sale), Noon).When(ByHost(new PauseAuction("核查"), Noon));
        var changes = new NoticeChanges(Start: Money.FromYuan(7_000_000), ListingEnd: Sale.ListingEnd);
        var proposed = paused.When(Amend(changes));
        var amended = proposed.When(AmendmentSignature(proposed.State, Noon.AddDays(3))).State;
        Assert.Equal((changes.Start!.Value, Sale.ListingEnd, null), (amended.Terms!.Ladder.Start, amended.Moments!.Asking, amended.Paused));
        Assert.Equal(Sale.Seller, Assert.Single(amended.Consents).Key);
        var shown = Assert.Single(AuctionRoom.Of(amended, Noon)!.Amendments!.Value);
        Assert.Equal((Sale.Ladder.Start, changes.Start), (shown.Before.Start, shown.After.Start));
        Assert.Equal((Sale.ListingEnd.AddDays(3), Sale.ListingEnd), (shown.Before.ListingEnd, shown.After.ListingEnd));

        paused.AssertRefused(Amend(new(ListingEnd: Sale.ListingEnd - Tick)), AuctionRefusal.AuctionDateTooEarly);
        paused.AssertRefused(Amend(new(Deposit: Sale.Deposit + new Money(1))), AuctionRefusal.AuctionTermFixed);
        Announced(Sale with { ApplicationDeadline = Noon.AddDays(8) }).When(Amend(changes));
        Announced(Sale with { ApplicationDeadline = Noon.AddDays(8) - Tick }).AssertRefused(Amend(changes), AuctionRefusal.AuctionAmendedTooLate);
        Listed().AssertRefused(Amend(changes), AuctionRefusal.AuctionTermFixed);
        Assert.Equal(AuctionStage.Listing, Listed().When(Amend(new(ListingEnd: Sale.ListingEnd.AddDays(5)))).State.StageAt(Moments.End));

        static CommandEnvelope<AuctionCommand> Amend(NoticeChanges changes) => ByHost(new AmendAuction("更正", changes), Noon.AddDays(3));
    }

    [Fact]
    public void A_joint_bid_partner_must_confirm_its_share_and_cannot_also_bid_alone()
    {
        Announced(Sale).AssertRefused(JointApplication(), AuctionRefusal.JointBidInvalid);
        var applied = Announced(Sale with { AllowsJointBids = true }).When(JointApplication());
        var (join, alone) = (ByBidder(3, new JoinBid(Bidder(2).Party, 40), Noon), ByBidder(3, new ApplyToBid(Bidder(3).Pem), Noon));
        applied.AssertRefused(Admit(Deposit), AuctionRefusal.JointBidUnconfirmed);
        applied.AssertRefused(ByBidder(3, new JoinBid(Bidder(2).Party, 41), Noon), AuctionRefusal.BidderUnknown);
        applied.When(alone).AssertRefused(join, AuctionRefusal.BidderAppliedAlready);
        applied.When(join).When(Admit(Deposit)).AssertRefused(alone, AuctionRefusal.BidderAppliedAlready);
        Assert.Single(applied.When(ByBidder(2, new ApplyToBid(Bidder(2).Pem), Noon)).When(Admit(Deposit)).State.Bidders);
    }

    [Theory]
    [InlineData(PostQualification.Refund, null, DepositDisposition.Free)]
    [InlineData(PostQualification.Forfeit, null, DepositDisposition.Held)]
    [InlineData(PostQualification.Forfeit, false, DepositDisposition.Free)]
    [InlineData(PostQualification.Forfeit, true, DepositDisposition.Forfeited)]
    public async Task Under_earlier_rules_a_winner_cannot_default_before_its_review_and_a_failure_voids_the_sale_at_once(PostQualification term, bool? isUpheld, DepositDisposition disposition)
    {
        var (sold, at) = (Listed(Sale with { PostQualification = term }).When(BySystem(new CloseAuction(), Moments.End)), Moments.End.AddDays(30));
        sold.AssertRefused(ByBidder(3, new SignLetter(Bidder(3).SignStatement(sold.State.Deal!), Bidder(3).Pem), at), AuctionRefusal.BuyerNotReviewed);
        sold.AssertRefused(ByHost(new RecordDefault("未签"), at), AuctionRefusal.BuyerNotReviewed);
        sold.When(Review(true, at)).AssertRefused(ByHost(new RecordDefault("未签"), at), AuctionRefusal.LetterNotDue);
        var reviewed = sold.When(Review(false, at));
        var scenario = isUpheld is { } upheld ? reviewed.When(BySupervisor(new DecideForfeiture(upheld, "已复核"), at)) : reviewed;
        await AssertVerifies(scenario);
        var failed = scenario.State;
        Assert.Equal((AuctionStage.Defaulted, disposition), (failed.StageAt(at), DepositDispositionRules.Of(failed, failed.Bidders[3], at)));
    }

    [Fact]
    public void A_buyer_with_an_overdue_instalment_can_be_declared_in_default_only_after_missing_a_payment_demands_deadline()
    {
        var sold = Listed(Sale with { CureDays = 3 }, law: LawInForce.OfRelease).When(BySystem(new CloseAuction(), Moments.End));
        var signed = new[] { (Bidder(3), Role.Bidder), (TestParticipants.Tenderee, Role.Tenderee) }.Aggregate(sold, (scenario, side) =>
            scenario.When(By(side.Item1.As(side.Item2), new SignLetter(side.Item1.SignStatement(sold.State.Deal!), side.Item1.Pem), Moments.End)));
        var due = BeijingDay.EndOf(new(2026, 5, 25));
        var record = new RecordDefault("未付款") { Duty = new(due) };
        signed.AssertRefused(ByHost(record, due - Tick), AuctionRefusal.InstalmentNotOverdue);
        signed.AssertRefused(ByHost(record, due), AuctionRefusal.DefaultNeedsDemand);

        var (demanded, end) = (signed.When(ByHost(new DemandPerformance("请付款") { Duty = new(due) }, due)), BeijingDay.EndOf(new(2026, 5, 29)));
        Assert.Equal(3, Assert.Single(AuctionNotifications.Demands(demanded.State, due)).Bidder.Number);
        demanded.AssertRefused(ByHost(record, end - Tick), AuctionRefusal.DefaultNeedsDemand);
        demanded.AssertRefused(ByHost(record with { Duty = new(end) }, end), AuctionRefusal.DefaultNeedsDemand);
        demanded.When(ByHost(record, end));
    }

    [Fact]
    public void An_identity_number_is_refused_in_public_terms_and_texts()
    {
        // A fictitious identity number whose district does not exist. It also passes the checksum of a company credit
        // code.
        const string Number = "329999197506010296";
        Unannounced.AssertRefused(ByHost(new AnnounceAuction(Sale with { Priority = [new(Number)] }), Noon), AuctionRefusal.AuctionTermsMalformed);
        Assert.Equal(SignatureRefusal.IdentityNumberExposed, Tell($"身份证{Number}。"));
        Assert.Null(Tell($"账号 6{Number}"));

        static Refusal? Tell(string text)
        {
            var act = ByHost(new TellRoom(text), Noon);
            var told = Assert.IsType<Decision<AuctionEvent>.Accepted>(AuctionRules.Decide(Announced(Sale).State, act)).Events.Single();
            return PublicTextRules.Check(act, told, EventCodec<AuctionEvent>.Instance.Encode(told), Id);
        }
    }

    [Fact]
    public Task The_archive_of_an_auction_that_uses_every_optional_step_passes_verification() => AssertVerifies(WithEveryStep());

    internal static Story WithEveryStep()
    {
        var scenario = Announced(Sale with { AllowsJointBids = true, PostQualification = PostQualification.Refund, CureDays = 3 })
            .When(ByHost(new AmendAuction("更正名称", new(Name: "测试资产二号")), Noon));
        scenario = scenario.When(AmendmentSignature(scenario.State, Noon))
            .When(JointApplication()).When(ByBidder(3, new JoinBid(Bidder(2).Party, 40), Noon)).When(Admit(Deposit));
        scenario = StandingOfferTests.Void(scenario.When(OfferOf(60_000_000)), 1, Closing).When(OfferOf(6_000_000));
        scenario = scenario.When(BySystem(new CloseAuction(), Moments.End)).When(Review(true, Moments.End))
            .When(ByHost(new DemandPerformance("请签署"), Moments.End.AddDays(10))).When(ByHost(new RecordDefault("未签"), Moments.End.AddDays(14)));
        return Established(scenario.When(ByBidder(2, new AnswerAuctionHearing(1, false, "没有收到"), Moments.End.AddDays(15))));

        static CommandEnvelope<AuctionCommand> OfferOf(long yuan) => ByBidder(2, new MakeOffer(Bidder(2).SignStatement(new OfferRecord(Id, 1, yuan * 100, 0, Closing))), Closing);
    }

    private static Story Announced(AuctionTerms terms) => Admitted(terms, bidders: 0, LawInForce.OfRelease);

    private static CommandEnvelope<AuctionCommand> JointApplication() => ByBidder(2, new ApplyToBid(Bidder(2).Pem) { Partners = [new(Bidder(3).Party, 40)] }, Noon);

    private static CommandEnvelope<AuctionCommand> Admit(FrozenDeposit deposit) => By(TestParticipants.Reception.As(Role.Reception), new AdmitBidder(1, deposit), Closing);

    private static CommandEnvelope<AuctionCommand> Review(bool isQualified, DateTimeOffset at) => By(TestParticipants.Reception.As(Role.Reception), new ReviewBuyer(isQualified, "已审查"), at);
}
