using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Contracts;
using Trading.Grains.Law;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Auctions.AuctionFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Auctions.Auction, Trading.Grains.Auctions.AuctionCommand,
    Trading.Grains.Auctions.AuctionEvent, Trading.Grains.Auctions.AuctionRules>;

namespace Trading.Grains.Tests.Auctions;

/// <summary>Tests that one officer's word neither forfeits a deposit, removes a bidder nor voids a sale.</summary>
public sealed class AuctionHearingTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);
    private static readonly DateTimeOffset Later = Moments.End.AddDays(40);
    private static readonly Actor Reception = TestParticipants.Reception.As(Role.Reception);
    private static readonly Actor Seller = TestParticipants.Tenderee.As(Role.Tenderee);

    [Fact]
    public async Task An_accused_challenger_keeps_bidding_and_buys_once_the_allegation_is_dismissed()
    {
        var accused = Accuse(Listed(law: LawInForce.OfRelease), 1, Moments.Asking).When(ByBidder(1, new GoOn(), Moments.Asking));
        var sold = accused.When(Offer(accused.State, 1, Money.FromYuan(9_000_000))).When(BySystem(new CloseAuction(), Moments.End));
        sold.AssertRefused(Signature(sold, Bidder(1), Role.Bidder, Later), AuctionRefusal.BuyerNotReviewed);

        var cleared = sold.When(Decision(false, Later));

        cleared.AssertRefused(ByHost(new RecordDefault("未签"), Later), AuctionRefusal.LetterNotDue);
        Assert.Equal((1, Money.FromYuan(9_000_000)), (cleared.State.Deal!.Number, ((AssetSold)cleared.State.Result!).Price));
        Assert.Equal(["qualifications_disputed Yellow"], WarningsOf(cleared, Later));
        await AssertVerifies(cleared.When(Signature(cleared, Bidder(1), Role.Bidder, Later)));
    }

    [Fact]
    public void Only_the_accused_and_the_supervisor_learn_of_a_hearing_while_bidding_runs()
    {
        var (listed, at) = (Listed(law: LawInForce.OfRelease), Moments.Listing.AddDays(1));
        var accused = Accuse(listed, 1, at);

        Assert.Equal(RoomJson(listed), RoomJson(accused));
        Assert.Equal(1, Assert.Single(AuctionNotifications.Allegations(accused.State, at)).Bidder.Number);
        Assert.Equal(
            [true, true, false, false],
            new[] { Bidder(1).As(Role.Bidder), TestParticipants.Supervisor.As(Role.Supervisor), Bidder(2).As(Role.Bidder), Seller }
                .Select(actor => AuctionActions.Of(accused.State, actor, at)!.Hearings is not null));
        accused.AssertRefused(Answer(2, admits: true, at), AuctionRefusal.AuctionHearingUnknown);

        string RoomJson(Story story) => System.Text.Json.JsonSerializer.Serialize(AuctionRoom.Of(story.State, at), GrainJson.Options);
    }

    [Fact]
    public async Task A_finding_waits_for_the_answer_or_its_deadline_and_then_disqualifies_the_bidder()
    {
        var accused = Accuse(Listed(law: LawInForce.OfRelease), 1, Moments.Listing.AddDays(1));
        var until = BeijingDay.EndOf(new(2026, 3, 9));
        var denied = accused.When(Answer(1, admits: false, until - Tick));

        accused.AssertRefused(Decision(true, until - Tick), AuctionRefusal.AuctionAnswerDue);
        accused.AssertRefused(By(Reception, new TurnAwayBidder(1, "另有不实"), until), AuctionRefusal.AuctionHearingPending);
        denied.AssertRefused(Answer(1, admits: true, until), AuctionRefusal.AuctionHearingUnknown);
        Assert.False(accused.When(Decision(true, until)).State.Bidders[1].IsAdmitted);
        var found = denied.When(Decision(true, until - Tick));
        Assert.False(found.State.Bidders[1].IsAdmitted);
        await AssertVerifies(found.When(BySystem(new CloseAuction(), Moments.End)));
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void An_admission_does_not_free_a_bidder_from_its_offer(int number, bool staysAdmitted)
    {
        var at = Moments.Listing.AddDays(1);
        var admitted = Accuse(Listed(offers: 1, law: LawInForce.OfRelease), number, at).When(Answer(number, admits: true, at));
        Assert.Equal(staysAdmitted, admitted.State.Bidders[number].IsAdmitted);
    }

    [Fact]
    public void An_allegation_ends_when_its_bidder_loses_and_cannot_be_established_between_the_end_and_the_result()
    {
        var accused = Accuse(Listed(law: LawInForce.OfRelease), 1, Moments.Listing.AddDays(1));
        accused.AssertRefused(Decision(true, Moments.End), AuctionRefusal.AuctionStageOther);

        var sold = accused.When(BySystem(new CloseAuction(), Moments.End));

        Assert.False(sold.State.AwaitsReview);
        sold.AssertRefused(Decision(true, Later), AuctionRefusal.AuctionHearingUnknown);
    }

    [Fact]
    public void A_party_has_at_most_ten_hearings()
    {
        var heard = Enumerable.Range(1, 10).Aggregate(Admitted(law: LawInForce.OfRelease), (story, number) =>
            Accuse(story, 1, Noon).When(BySupervisor(new DecideAuctionHearing(number, false, "不成立"), Noon)));
        heard.AssertRefused(By(Reception, new TurnAwayBidder(1, "材料不实"), Noon), AuctionRefusal.TooManyAuctionHearings);
    }

    [Theory]
    [InlineData(PostQualification.Refund, true, AuctionStage.Defaulted, DepositDisposition.Free)]
    [InlineData(PostQualification.Forfeit, true, AuctionStage.Defaulted, DepositDisposition.Forfeited)]
    [InlineData(PostQualification.Forfeit, false, AuctionStage.Sold, DepositDisposition.Held)]
    public async Task A_failed_review_takes_effect_only_with_the_supervisors_finding(
        PostQualification term, bool isUpheld, AuctionStage stage, DepositDisposition deposit)
    {
        var failed = Sold(Sale with { PostQualification = term })
            .When(By(Reception, new ReviewBuyer(false, "业绩不符"), Moments.End)).When(Answer(3, admits: true, Moments.End));
        Assert.Equal((AuctionStage.Sold, DepositDisposition.Held), Standing(failed));
        failed.AssertRefused(By(Reception, new ReviewBuyer(true, "合格"), Later), AuctionRefusal.AuctionHearingPending);

        foreach (var decision in new[] { Decision(isUpheld, Later), BySupervisor(new DecideForfeiture(isUpheld, "已复核"), Later) })
        {
            var decided = failed.When(decision);
            Assert.Equal(((stage, deposit), false), (Standing(decided), decided.State.AwaitsReview));
            await AssertVerifies(decided);
        }
    }

    [Fact]
    public void The_supervisor_is_warned_of_an_overdue_review_and_may_then_do_it()
    {
        var (sold, due) = (Sold(Sale with { PostQualification = PostQualification.Refund }), BeijingDay.EndOf(new(2026, 3, 25)));
        var review = new ReviewBuyer(true, "符合公告条件");

        Assert.Empty(WarningsOf(sold, due - Tick));
        Assert.Equal(["review_overdue_days Red"], WarningsOf(sold, due));
        sold.AssertRefused(BySupervisor(review, due - Tick), AuctionRefusal.AuctionRoleOther);
        Assert.False(sold.When(BySupervisor(review, due)).State.AwaitsReview);
    }

    [Fact]
    public async Task A_default_needs_the_buyers_admission_or_a_finding_and_ends_if_the_buyer_signs()
    {
        var alleged = Sold(Sale).When(ByHost(new RecordDefault("未签"), Later));
        Assert.Equal((AuctionStage.Sold, DepositDisposition.Held), Standing(alleged));
        Assert.Equal(["letter_overdue_days Yellow", "defaults_alleged Yellow"], WarningsOf(alleged, Later));
        alleged.When(Signature(alleged, Bidder(3), Role.Bidder, Later))
            .AssertRefused(Decision(true, Later.AddDays(9)), AuctionRefusal.AuctionHearingUnknown);

        foreach (var proven in new[] { alleged.When(Answer(3, admits: true, Later)), Established(alleged) })
        {
            Assert.Equal((AuctionStage.Defaulted, DepositDisposition.Forfeited), Standing(proven));
            await AssertVerifies(proven);
        }
    }

    [Fact]
    public void A_seller_cannot_leave_the_sale_by_admitting_its_default()
    {
        var admitted = Confirmed().When(ByHost(new RecordDefault("未提交合同", Sale.Seller), Later))
            .When(By(Seller, new AnswerAuctionHearing(1, true, "属实"), Later));
        Assert.Equal((AuctionStage.Confirmed, DepositDisposition.Held), Standing(admitted));
        Assert.Equal((AuctionStage.Defaulted, DepositDisposition.Free), Standing(Established(admitted)));
    }

    [Fact]
    public void A_buyer_is_late_with_the_contract_only_five_days_after_the_seller_offered_it()
    {
        var (confirmed, due) = (Confirmed(), BeijingDay.EndOf(BeijingDay.Of(Later).AddDays(5)));
        confirmed.AssertRefused(ByHost(new DemandPerformance("请签约"), Later), AuctionRefusal.SaleContractNotOffered);
        confirmed.AssertRefused(ByHost(new RecordDefault("未签约"), Later), AuctionRefusal.SaleContractNotOffered);

        var record = new RecordDefault("未签约") { Duty = new(null) { OfferedAt = Later } };
        confirmed.AssertRefused(ByHost(record, due - Tick), AuctionRefusal.LetterNotDue);

        // The seller withdraws its offer, or the buyer signs, before the supervisor decides.
        var (alleged, finding) = (confirmed.When(ByHost(record, due)), new DecideAuctionHearing(1, true, "属实"));
        alleged.AssertRefused(BySupervisor(finding, due.AddDays(9)), AuctionRefusal.SaleContractNotOffered);
        alleged.AssertRefused(
            BySupervisor(finding with { Duty = new(due.AddDays(1)) }, due.AddDays(9)), AuctionRefusal.InstalmentNotOverdue);
    }

    [Theory]
    [InlineData(Role.Tenderee, Role.Bidder, true)]
    [InlineData(Role.Tenderee, Role.Tenderee, false)]
    [InlineData(Role.Bidder, Role.Bidder, false)]
    public void Only_the_seller_offers_a_contract_and_withdraws_its_offer(Role drafts, Role withdraws, bool isOffered)
    {
        var basis = new ContractBasis(null, null, Id, "", "", Sale.Seller, null, Bidder(3).Party, Sale.Deposit, null, null, true);
        ContractEvent[] events =
        [
            new ContractEntered(basis) { At = Noon, By = Actor.Platform },
            new PaperDrafted(1, new SalePaper("合同", [], []), []) { At = Later, By = Side(drafts) },
            new PaperWithdrawn(1, "不同意") { At = Later, By = Side(withdraws) },
        ];

        var duty = BuyerDuty.Of(BuyerObligations.Of(events.Aggregate(ContractRules.Initial(Id), ContractRules.Evolve), Sale.Deposit));

        Assert.Equal(isOffered ? new BuyerDuty(null) { OfferedAt = Later } : null, duty);

        static Actor Side(Role role) => role == Role.Bidder ? Bidder(3).As(role) : Seller;
    }

    [Fact]
    public void Only_the_authority_that_the_notice_names_decides()
    {
        var alleged = Sold(Sale with { Authority = TestParticipants.Supervisor.Party }).When(ByHost(new RecordDefault("未签"), Later));
        var other = TestParticipants.Stranger.As(Role.Supervisor);

        alleged.AssertRefused(Decision(false, Later) with { Actor = other }, AuctionRefusal.AuctionAuthorityOther);
        Assert.Empty(AuctionHearingRules.PendingFor(alleged.State, other));
        Assert.NotNull(Established(alleged).State.Default);
    }

    [Fact]
    public async Task Under_earlier_rules_an_officers_word_still_takes_effect_at_once()
    {
        var law = LawInForce.OfRelease with { Rules = 10 };
        var listed = Accuse(Listed(law: law), 1, Moments.Asking);
        var signed = BothSign(listed.When(BySystem(new CloseAuction(), Moments.End)));

        var defaulted = signed.When(ByHost(new RecordDefault("未签约"), Later) with { Law = law });

        Assert.False(listed.State.Bidders[1].IsAdmitted);
        Assert.Equal((AuctionStage.Defaulted, DepositDisposition.Forfeited), Standing(defaulted));
        await AssertVerifies(defaulted);
    }

    /// <summary>Returns an auction that was sold to bidder 3.</summary>
    private static Story Sold(AuctionTerms terms) =>
        Listed(terms, law: LawInForce.OfRelease).When(BySystem(new CloseAuction(), Moments.End));

    private static Story Confirmed() => BothSign(Sold(Sale));

    private static Story BothSign(Story sold) => sold.When(Signature(sold, Bidder(3), Role.Bidder, Moments.End))
        .When(Signature(sold, TestParticipants.Tenderee, Role.Tenderee, Moments.End));

    private static Story Accuse(Story story, int number, DateTimeOffset at) =>
        story.When(By(Reception, new TurnAwayBidder(number, "材料不实"), at));

    private static CommandEnvelope<AuctionCommand> Answer(int bidder, bool admits, DateTimeOffset at) =>
        ByBidder(bidder, new AnswerAuctionHearing(1, admits, "陈述"), at);

    private static CommandEnvelope<AuctionCommand> Decision(bool isEstablished, DateTimeOffset at) =>
        BySupervisor(new DecideAuctionHearing(1, isEstablished, "已核查"), at);

    private static CommandEnvelope<AuctionCommand> Signature(Story sold, TestPerson signer, Role role, DateTimeOffset at) =>
        By(signer.As(role), new SignLetter(signer.SignStatement(sold.State.Deal!), signer.Pem), at);

    private static (AuctionStage, DepositDisposition) Standing(Story story) =>
        (story.State.StageAt(Later), DepositDispositionRules.Of(story.State, story.State.Bidders[3], Later));
}
