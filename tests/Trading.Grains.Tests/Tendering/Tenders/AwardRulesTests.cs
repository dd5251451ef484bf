using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders;

public sealed class AwardRulesTests
{
    private static readonly Actor _tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
    private static readonly Actor _officer = TestParticipants.Officer.As(Role.Attestation);

    private static string? CodeOf(Decision<TenderEvent> decision) => (decision as Decision<TenderEvent>.Refused)?.Refusal.Code;

    [Fact]
    public void Errors_in_confirming_the_opening_record_are_checked_in_the_documented_order() => CommandDefects.AssertRefusedInOrder(
        new CommandTestCase(
            TenderStageFixture.Drawn,
            TenderStageFixture.Host,
            OpeningRecord.Parse(TenderStageFixture.ConfirmBy(TenderStageFixture.Drawn, TestParticipants.Host).Statement.Text),
            TestParticipants.Host,
            testCase => new ConfirmOpening(TestTenderTerms.Lot, testCase.Statement, testCase.Pem)),
        CommandDefects.NotRegistered,
        CommandDefects.LotUnknown,
        CommandDefects.RoleNotAllowed,
        CommandDefects.WrongStage(LotStage.CustodianRelease),
        new(TenderRefusal.CertificateMalformed, testCase => testCase with { Pem = "" }),
        new(TenderRefusal.SignatureMissing, testCase => testCase with { Tamper = signed => signed with { Signatures = [] } }),
        CommandDefects.MismatchedField<OpeningRecord>(record => record with { RecordSm3 = default }),
        new(TenderRefusal.AlreadySigned, testCase => testCase.WithScenario(scenario => scenario.When(TenderStageFixture.Host, TenderStageFixture.ConfirmBy(scenario, TestParticipants.Host)))));

    [Fact]
    public void Host_and_attestation_officer_must_confirm_the_same_opening_record()
    {
        var host = TenderStageFixture.Drawn.When(TenderStageFixture.Host, TenderStageFixture.ConfirmBy(TenderStageFixture.Drawn, TestParticipants.Host));
        var objected = host.When(TenderStageFixture.BidderActor(0), new RaiseObjection(TestTenderTerms.Lot, "异议"));
        objected.AssertRefused(TenderRefusal.ObjectionUnanswered, _officer, TenderStageFixture.ConfirmBy(objected, TestParticipants.Officer));
        var answered = objected.When(_tenderee, new AnswerObjection(TestTenderTerms.Lot, 1, "答复"));
        var officer = answered.When(_officer, TenderStageFixture.ConfirmBy(answered, TestParticipants.Officer));

        Assert.Equal(LotStage.Opened, officer.State.Lots[TestTenderTerms.Lot].Stage);
        Assert.Equal(
            LotStage.Evaluating,
            officer.When(TenderStageFixture.Host, TenderStageFixture.ConfirmBy(officer, TestParticipants.Host)).State.Lots[TestTenderTerms.Lot].Stage);
    }

    [Fact]
    public void The_opening_record_cannot_be_confirmed_before_the_price_coefficient_is_drawn() =>
        TenderStageFixture.Opened.AssertRefused(TenderRefusal.CoefficientNotDrawn, TenderStageFixture.Host, TenderStageFixture.ConfirmBy(TenderStageFixture.Opened, TestParticipants.Host));

    [Fact]
    public void Objections_are_raised_by_bidders_and_answered_once()
    {
        var raised = TenderStageFixture.Opened.When(TenderStageFixture.BidderActor(0), new RaiseObjection(TestTenderTerms.Lot, "异议"));
        var answer = new AnswerObjection(TestTenderTerms.Lot, 1, "答复");

        TenderStageFixture.Opened.AssertRefused(TenderRefusal.NoLiveBid, TestParticipants.Stranger.As(Role.Bidder), new RaiseObjection(TestTenderTerms.Lot, "异议"));
        TenderStageFixture.Opened.AssertRefused(TenderRefusal.ReasonMissing, TenderStageFixture.BidderActor(0), new RaiseObjection(TestTenderTerms.Lot, ""));
        raised.AssertRefused(TenderRefusal.ObjectionUnknown, _tenderee, answer with { Number = 2 });
        raised.When(_tenderee, answer).AssertRefused(TenderRefusal.ObjectionUnknown, _tenderee, answer);
        var full = Enumerable.Range(0, OpeningConfirmationRules.MaximumObjections)
            .Aggregate(TenderStageFixture.Opened, (scenario, _) => scenario.When(TenderStageFixture.BidderActor(0), new RaiseObjection(TestTenderTerms.Lot, "异议")));
        full.AssertRefused(TenderRefusal.TooManyObjections, TenderStageFixture.BidderActor(0), new RaiseObjection(TestTenderTerms.Lot, "异议"));
    }

    [Fact]
    public void An_objection_can_refer_only_to_an_entry_that_exists_in_the_openings_live_feed()
    {
        var feed = TenderStageFixture.Opened.State.Lots[TestTenderTerms.Lot].Opening!.Feed;
        var frames = feed.Select(line => new ShownFrame(line.Number, line.Sm3)).ToArray();
        RaiseObjection ObjectTo(ShownFrame? frame) => new(TestTenderTerms.Lot, "异议", frame);

        foreach (var frame in new[] { null, frames[0], frames[^1] })
        {
            var raised = TenderStageFixture.Opened.When(TenderStageFixture.BidderActor(0), ObjectTo(frame));
            Assert.Equal(frame, raised.State.Lots[TestTenderTerms.Lot].Opening!.Objections[^1].Raised.Frame);
        }

        foreach (var unknownFrame in new[]
        {
            frames[0] with { Number = 0 }, frames[^1] with { Number = frames.Length + 1 }, frames[0] with { Sm3 = frames[1].Sm3 },
            frames[1] with { Number = 1 },
        })
        {
            TenderStageFixture.Opened.AssertRefused(TenderRefusal.FrameUnknown, TenderStageFixture.BidderActor(0), ObjectTo(unknownFrame));
        }

        TenderStageFixture.Opened.AssertRefused(
            TenderRefusal.ReasonMissing, TenderStageFixture.BidderActor(0), ObjectTo(frames[0] with { Number = 0 }) with { Text = "" });
        var full = Enumerable.Range(0, OpeningConfirmationRules.MaximumObjections)
            .Aggregate(TenderStageFixture.Opened, (scenario, _) => scenario.When(TenderStageFixture.BidderActor(0), ObjectTo(null)));
        full.AssertRefused(TenderRefusal.TooManyObjections, TenderStageFixture.BidderActor(0), ObjectTo(frames[0] with { Number = 0 }));
    }

    [Fact]
    public void Opening_feed_entries_are_numbered_consecutively_from_one_and_form_a_hash_chain()
    {
        var feed = TenderStageFixture.Recorded.State.Lots[TestTenderTerms.Lot].Opening!.Feed;

        Assert.Equal(Enumerable.Range(1, feed.Count), feed.Select(line => line.Number));
        Assert.Equal(feed.Count, feed.Select(line => line.Sm3).Distinct().Count());
        var first = TenderStageFixture.Recorded.Events.First(one => one is OpeningBegan);
        Assert.Equal(OpeningFeedHashLink.After(null, 1, first).ToDigest(), feed[0].Sm3);
        Assert.NotEqual(
            OpeningFeedHashLink.After(feed[0].Sm3, 2, first).ToDigest(), OpeningFeedHashLink.After(feed[1].Sm3, 2, first).ToDigest());
    }

    [Fact]
    public void The_opening_record_digest_changes_if_an_objection_cites_an_entry_of_the_live_opening_feed()
    {
        var line = TenderStageFixture.Opened.State.Lots[TestTenderTerms.Lot].Opening!.Feed[0];
        Digest RecordDigestWith(ShownFrame? frame)
        {
            var raised = TenderStageFixture.Opened.When(TenderStageFixture.BidderActor(0), new RaiseObjection(TestTenderTerms.Lot, "异议", frame));
            return OpeningRecordTable.Of(raised.State, raised.State.Lots[TestTenderTerms.Lot]).ToDigest();
        }

        Assert.NotEqual(RecordDigestWith(null), RecordDigestWith(new ShownFrame(line.Number, line.Sm3)));
    }

    [Theory]
    [InlineData(FewOpened.Evaluate, LotStage.Evaluating)]
    [InlineData(FewOpened.Retender, LotStage.Failed)]
    public void The_documents_decide_whether_a_lot_with_fewer_than_three_opened_bids_continues(FewOpened few, LotStage stage)
    {
        var scenario = TenderStageFixture.Begun;
        scenario = scenario.When(TenderStageFixture.BidderActor(0), TenderStageFixture.Release(scenario, 0)).When(TenderStageFixture.BidderActor(1), TenderStageFixture.Release(scenario, 1))
            .When(TenderStageFixture.BidderActor(2), new FetchForRelease(TestTenderTerms.Lot)).At(TestTenderTerms.Deadline.AddMinutes(30)).When(TenderStageFixture.Host, new CloseWindow(TestTenderTerms.Lot));
        scenario = TenderStageFixture.Draw(TenderStageFixture.Open(TenderStageFixture.AfterWindowClosed(scenario)));
        scenario = scenario with
        {
            State = scenario.State with
            {
                Lots = scenario.State.Lots.SetItem(
                    TestTenderTerms.Lot, scenario.State.Lots[TestTenderTerms.Lot] with { Terms = TestTenderTerms.LotTerms with { FewOpened = few } }),
            },
        };

        Assert.Equal(stage, TenderStageFixture.Confirm(scenario).State.Lots[TestTenderTerms.Lot].Stage);
    }

    [Fact]
    public void A_bid_above_the_ceiling_is_read_out_and_not_ranked()
    {
        var scenario = TenderStageFixture.AfterWindowClosed();
        scenario = scenario.When(TenderStageFixture.CustodianActor(1), TenderStageFixture.ReleaseShares(scenario, 1)).When(TenderStageFixture.CustodianActor(2), TenderStageFixture.ReleaseShares(scenario, 2));
        var verdicts = TenderStageFixture.Verdicts(scenario);
        var high = verdicts.Verdicts.SetItem(0, verdicts.Verdicts[0] with { OpeningList = TestBids.OpeningList(1_000_000_001) });
        var atCeiling = verdicts.Verdicts.SetItem(0, verdicts.Verdicts[0] with { OpeningList = TestBids.OpeningList(1_000_000_000) });
        int CountRanked(System.Collections.Immutable.ImmutableArray<BidVerdict> all)
        {
            var opened = scenario.When(Actor.Platform, verdicts with { Verdicts = all });
            return EvaluatedBidSelector.Of(opened.State, opened.State.Lots[TestTenderTerms.Lot]).Count();
        }

        Assert.Equal(2, CountRanked(high));
        Assert.Equal(3, CountRanked(atCeiling));
    }

    [Theory]
    [InlineData(26, false)]
    [InlineData(27, true)]
    public void A_late_public_notice_is_accepted_with_a_warning_but_refused_under_earlier_rules(int day, bool isLate)
    {
        var scenario = TenderStageFixture.Evaluated.At(TestTenderTerms.Beijing(2026, 3, day, 15, 0));
        var publish = scenario.ResultPublication(TestTenderTerms.Beijing(2026, 3, 31, 0, 0));
        var earlier = scenario with { Law = scenario.State.Law with { Rules = 6 } };

        Assert.Equal(isLate, Grains.Supervision.TenderWarnings.Of(scenario.When(_tenderee, publish).State, scenario.Now).Any(one => one.Rule.Id == "publicity_late"));
        Assert.Equal(isLate ? nameof(TenderRefusal.PublicityTooLate) : null, CodeOf(earlier.Decide(_tenderee, publish)));
    }

    /// <summary>
    /// The report is dated 2026-03-23, so the public notice must begin by the 26th and last three whole days.
    /// </summary>
    [Theory]
    [InlineData(23, 27, null)]
    [InlineData(23, 26, nameof(TenderRefusal.PublicityTooShort))]
    [InlineData(26, 30, null)]
    public void A_public_notice_shorter_than_three_whole_days_is_refused(int from, int until, string? refusal) => Assert.Equal(
        refusal,
        CodeOf(TenderStageFixture.Evaluated.At(TestTenderTerms.Beijing(2026, 3, from, 15, 0))
            .Decide(_tenderee, TenderStageFixture.Evaluated.ResultPublication(TestTenderTerms.Beijing(2026, 3, until, 0, 0)))));

    [Theory]
    [InlineData(-1, nameof(TenderRefusal.PublicityRunning))]
    [InlineData(0, null)]
    public void An_award_is_refused_until_the_public_notice_period_ends(int milliseconds, string? refusal) => Assert.Equal(
        refusal,
        CodeOf(TenderStageFixture.Candidates.At(TestTenderTerms.Beijing(2026, 3, 27, 0, 0).AddMilliseconds(milliseconds)).Decide(_tenderee, TenderStageFixture.Award(TenderStageFixture.Candidates))));

    [Fact]
    public void A_state_controlled_project_must_be_awarded_to_the_first_ranked_candidate()
    {
        var over = TenderStageFixture.Candidates.At(TestTenderTerms.Beijing(2026, 3, 27, 0, 0));
        var free = over with { State = over.State with { Registration = over.State.Registration! with { StateControlled = false } } };

        over.AssertRefused(TenderRefusal.NotFirstRanked, _tenderee, TenderStageFixture.Award(over, 1));
        Assert.Single(free.Then(_tenderee, TenderStageFixture.Award(over, 1)));
        over.AssertRefused(TenderRefusal.StatementDiffers, _tenderee, TenderStageFixture.Award(over, 0, fen: 1));
        over.AssertRefused(TenderRefusal.PartyNotAllowed, TestParticipants.Stranger.As(Role.Tenderee), TenderStageFixture.Award(over));
        var stranger = TenderStageFixture.Award(over) with
        {
            Statement = TestParticipants.Tenderee.SignStatement(new AwardRecord(TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, TestParticipants.Stranger.Party.Value, 1, over.Now)),
        };
        over.AssertRefused(TenderRefusal.NotCandidate, _tenderee, stranger);
    }

    [Fact]
    public void Commands_are_refused_after_the_archive_is_closed()
    {
        TenderStageFixture.Recorded.AssertRefused(TenderRefusal.WrongStage, _officer, new CloseRecord(TestTenderTerms.Lot));
        TenderStageFixture.Recorded.AssertRefused(TenderRefusal.DeskElsewhere, TenderStageFixture.Host, CommitteeFixture.Form());
    }
}
