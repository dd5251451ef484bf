using Trading.Evaluation;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Tenders.Support.AwardSteps;

namespace Trading.Grains.Tests.Tenders;

public sealed class AmendmentImpactTests
{
    private static TenderScenario WithBid => TenderStageFixture.Published.When(TenderStageFixture.BidderActor(0), TestBids.Submit(TestParticipants.Bidders[0]));

    [Fact]
    public void A_change_that_would_invalidate_sealed_bids_is_refused_whether_or_not_any_exist()
    {
        var plain = TestTenderTerms.LotTerms with { Bond = Money.Zero };
        var rated = OptionalTermsValidator.WithFields(plain with { Pricing = Support.OptionalTermsFixture.Rate(PriceForm.PercentOff, 20_000_000) });
        (LotTerms Before, LotTerms After, string Field)[] changes =
        [
            (plain, rated, "price_form"),
            (rated, rated with { Pricing = Support.OptionalTermsFixture.Rate(PriceForm.PercentOff, 19_000_000) }, "price_base"),
            (plain, OptionalTermsValidator.WithFields(plain with { Reservation = new(ReservedFor.Sme), Industry = "建筑业" }), "reserved"),
            (plain, plain with { TakesConsortia = false }, "consortia"),
            (plain, plain with { OpeningList = rated.OpeningList }, "list"),
        ];
        foreach (var (before, after, field) in changes)
        {
            var published = ShortlistScenarios.Published(ShortlistScenarios.Registered(TestTenderTerms.Registration.RulePack), before);
            var refusal = ShortlistScenarios.Refusal(published, TenderStageFixture.Host, Amend(published, after));
            Assert.Equal((TenderRefusal.AmendmentInvalidatesBids.Code, field), (refusal.Code, refusal.Facts["field"]));
            Assert.Single(published.After(TimeSpan.FromMilliseconds(-1)).Then(TenderStageFixture.Host, Amend(published, after)));
            Assert.Single(UnderRevision6(published).Then(TenderStageFixture.Host, Amend(published, after)));
        }

        WithBid.AssertRefused(TenderRefusal.AmendmentInvalidatesBids, TenderStageFixture.Host, Amend(WithBid, rated));
    }

    [Fact]
    public void Lowering_the_ceiling_requires_bidders_to_resubmit_and_never_forfeits_their_deposit()
    {
        var amendment = Amend(WithBid, TestTenderTerms.LotTerms with { Ceiling = TestTenderTerms.LotTerms.Ceiling - new Money(1) });
        var amended = WithBid.When(TenderStageFixture.Host, amendment);
        var confirmation = TestParticipants.Bidders[0].SignStatement(new ConfirmRecord(TestTenderTerms.Id.Value, Party(0).Value, 2,
            amended.State.Notice!.DocumentsSm3, amended.Now));

        Assert.All([WithBid, TenderStageFixture.Published], scenario =>
            Assert.True(scenario.Then(TenderStageFixture.Host, amendment) is [DocumentsAmended { NewBids: [_] }]));
        amended.AssertRefused(TenderRefusal.NewBidRequired, TenderStageFixture.BidderActor(0),
            new ConfirmAmendment(TestTenderTerms.Lot, confirmation, TestParticipants.Bidders[0].Pem));
        Assert.Contains("replace_bid", TasksOf(amended, TenderStageFixture.BidderActor(0)));
        Assert.DoesNotContain("replace_bid", TasksOf(amended, TenderStageFixture.BidderActor(1)));
        Assert.Equal(BidConduct.Withdrawn,
            BidConductClassifier.Of(amended.State, LotOf(amended), LotOf(amended).Bids[Party(0)], Attribution.Bidder, today: default).Conduct);
        var opening = LotOf(amended) with { Opening = LotOf(TenderStageFixture.Begun).Opening };
        Assert.Equal((DecryptionFailureAttribution.NotReleased, Attribution.Platform),
            DecryptionFailureAttribution.FixedCause(amended.State, opening, opening.Bids[Party(0)]));
    }

    [Fact]
    public void An_amendment_cannot_remove_award_safeguards_such_as_the_required_hearing() =>
        Assert.Equal("requires_hearing", ShortlistScenarios.Refusal(WithBid, TenderStageFixture.Host,
            NoticeCompletenessTests.Amend(WithBid, TestTenderTerms.Documents with { RequiresHearing = null })).Facts["field"]);

    private static AmendDocuments Amend(TenderScenario scenario, LotTerms terms) =>
        NoticeCompletenessTests.Amend(scenario, TestTenderTerms.Documents with { Lots = [terms] });
}
