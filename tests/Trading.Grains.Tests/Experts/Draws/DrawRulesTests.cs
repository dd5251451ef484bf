using System.Collections.Immutable;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using static Trading.Grains.Tests.Draws.ExpertDrawFixture;

namespace Trading.Grains.Tests.Draws;

public sealed class DrawRulesTests
{
    [Fact]
    public void Experts_are_drawn_within_a_day_before_the_evaluation()
    {
        var open = new OpenDraw(Conditions);
        Unopened.AssertRefused(By(1, open, Meeting.AddDays(-1).AddMilliseconds(-1)), DrawRefusal.DrawTooEarly);
        Assert.IsType<DrawOpened>(Unopened.AssertSingleEvent(By(1, open, Meeting.AddDays(-1))));
        Assert.IsType<DrawOpened>(Unopened.AssertSingleEvent(By(1, open, Meeting.AddMilliseconds(-1))));
        Unopened.AssertRefused(By(1, open, Meeting), DrawRefusal.DrawTooLate);
    }

    [Fact]
    public void Only_the_centre_can_open_a_draw_its_terms_must_be_valid_and_the_countersignature_must_match_them()
    {
        Unopened.AssertRefused(By(3, new OpenDraw(Conditions)), DrawRefusal.DrawRoleOther);
        Unopened.AssertRefused(By(1, new CountersignDraw(default)), DrawRefusal.DrawUnknown);
        foreach (var (wrong, field) in new[]
        {
            (Conditions with { Take = 0 }, "take"), (Conditions with { Reserve = -1 }, "reserve"), (Conditions with { Specialty = "工程" }, "specialty"),
            (Conditions with { Place = "" }, "place"), (Conditions with { Recused = default }, "recused"),
        })
        {
            Assert.Equal(field, Unopened.AssertRefused(By(1, new OpenDraw(wrong)), DrawRefusal.DrawTermsMalformed).Facts["field"]);
        }

        Opened.AssertRefused(By(1, new OpenDraw(Conditions)), DrawRefusal.DrawOpenedAlready);
        Opened.AssertRefused(By(3, new CountersignDraw((Conditions with { Take = 1 }).ToDigest())), DrawRefusal.DrawTermsOther);

        // The signature must be the countersigner's and cover exactly this draw and its conditions. A missing signature
        // is accepted, because older clients do not send one.
        foreach (var wrong in new[] { SignTerms(Conditions with { Take = 1 }), SignTerms(Conditions, "D2") })
        {
            Opened.AssertRefused(By(3, new CountersignDraw(Conditions.ToDigest(), wrong)), TenderRefusal.StatementDiffers);
        }

        Opened.AssertRefused(By(3, new CountersignDraw(Conditions.ToDigest(), SignTerms(Conditions, signer: TestParticipants.Host))), TenderRefusal.CertificateNotActors);
        Assert.Null(Assert.IsType<DrawCountersigned>(Opened.AssertSingleEvent(By(3, new CountersignDraw(Conditions.ToDigest())))).Signed);
        Opened.AssertRefused(By(1, Commit(1)), DrawRefusal.DrawStageOther);
        Assert.Equal(DrawStage.Freezing, Countersigned.State.Stage);
    }

    [Fact]
    public void A_draws_conditions_can_be_rejected_with_a_reason_but_not_after_they_are_countersigned()
    {
        Opened.AssertRefused(By(2, new RefuseTerms("人数有误")), DrawRefusal.DrawRoleOther);
        foreach (var wrong in new[] { "", "一行\n两行", new string('字', 501) })
        {
            Opened.AssertRefused(By(3, new RefuseTerms(wrong)), DrawRefusal.DrawReasonNeeded);
        }

        var refused = Opened.When(By(3, new RefuseTerms(new string('字', 500)))).State;
        Assert.Equal((DrawStage.Void, DrawRules.TermsRefused), (refused.Stage, DrawRoom.Of(refused)!.Void!.Cause));
        Countersigned.AssertRefused(By(1, new RefuseTerms("人数有误")), DrawRefusal.DrawStageOther);
    }

    [Fact]
    public void Unavailable_experts_are_replaced_strictly_in_draw_order()
    {
        var draw = Calling;
        var order = draw.State.Places!.Indices.AddRange(draw.State.Places.Reserves);
        Assert.Equal(order.Take(2), draw.State.Waiting);
        draw.AssertRefused(By(1, new NoteAnswer(order[0], SeatAnswer.Accepts)), DrawRefusal.DrawRoleOther);
        draw.AssertRefused(ByNotifier(new NoteAnswer(order[2], SeatAnswer.Accepts)), DrawRefusal.SeatNotCalled);
        draw.AssertRefused(ByNotifier(new NoteAnswer(order[0], SeatAnswer.Declines)), DrawRefusal.DrawReasonNeeded);
        draw.AssertRefused(ByNotifier(new NoteAnswer(order[0], SeatAnswer.Recused)), DrawRefusal.DrawRoleOther);

        draw = draw.When(ByNotifier(new NoteAnswer(order[0], SeatAnswer.Declines, "出差"))).When(ByNotifier(new NoteAnswer(order[1], SeatAnswer.Accepts)));
        Assert.Equal([order[2]], draw.State.Waiting);
        draw.AssertRefused(ByNotifier(new NoteAnswer(order[0], SeatAnswer.Accepts)), DrawRefusal.SeatAnsweredAlready);
        draw = draw.When(ByNotifier(new NoteAnswer(order[2], SeatAnswer.Silent))).When(ByNotifier(new NoteAnswer(order[3], SeatAnswer.Accepts)));

        // An expert who accepted turns out to work for a bidder.
        draw = draw.When(BySystem(new NoteAnswer(order[1], SeatAnswer.Recused)));
        Assert.Equal((order[4], order[3]), (Assert.Single(draw.State.Waiting), Assert.Single(draw.State.Accepted)));
        Assert.Equal(new CallCount(5, 1, 3) { Refused = 2 }, DrawRoom.Of(draw.State)!.Calls);
    }

    [Fact]
    public void A_notified_expert_who_does_not_answer_in_time_loses_the_seat_automatically()
    {
        var (first, second) = (Calling.State.Waiting.First(), Calling.State.Waiting.Last());
        var silent = new NoteAnswer(first, SeatAnswer.Silent);
        Calling.AssertRefused(BySystem(silent, Meeting), DrawRefusal.AnswerTimeRuns);
        Calling.AssertRefused(By(1, new NoteTold(first)), DrawRefusal.DrawRoleOther);
        Calling.AssertRefused(ByNotifier(new NoteTold(Calling.State.Outcome.Reserves[0])), DrawRefusal.SeatNotCalled);

        var notified = Calling.When(ByNotifier(new NoteTold(first)));
        var until = Noon + DrawRules.AnswerTime;
        Assert.Equal(new AwaitedAnswer(first, until), Assert.Single(notified.State.Awaited));
        notified.AssertRefused(ByNotifier(new NoteTold(first)), DrawRefusal.SeatToldAlready);
        notified.AssertRefused(BySystem(silent, until.AddMilliseconds(-1)), DrawRefusal.AnswerTimeRuns);
        notified.AssertRefused(BySystem(new NoteAnswer(first, SeatAnswer.Accepts), until), DrawRefusal.DrawRoleOther);
        Assert.Equal([second, Calling.State.Outcome.Reserves[0]], notified.When(BySystem(silent, until)).State.Waiting);

        // An answer that was already recorded wins over the timeout.
        var accepted = notified.When(ByNotifier(new NoteAnswer(first, SeatAnswer.Accepts)));
        accepted.AssertRefused(BySystem(silent, until), DrawRefusal.SeatAnsweredAlready);
        Assert.Empty(accepted.State.Awaited);
    }

    [Fact]
    public void A_notified_expert_needs_no_call_but_the_reserve_does_after_a_timeout()
    {
        var (first, seats) = (Calling.State.Waiting.First(), Calling.State.Waiting.Count());
        var notified = Calling.When(ByNotifier(new NoteTold(first)));
        var timedOut = notified.When(BySystem(new NoteAnswer(first, SeatAnswer.Silent), Noon + DrawRules.AnswerTime));

        Assert.Equal((seats, seats - 1, seats), (Due(Calling.State), Due(notified.State), Due(timedOut.State)));

        static int Due(Draw draw) => DrawCalls.Of(draw, ByNotifier(new PrintSheet()).Actor)!.CountDue();
    }

    [Fact]
    public void A_draw_is_widened_to_the_parent_specialty_only_if_the_requested_specialty_has_too_few_experts()
    {
        var widened = CountersignedOn(Widened);
        PoolFrozen Frozen(int own) => Assert.IsType<PoolFrozen>(widened.AssertSingleEvent(BySystem(new FreezePool(Pool.Size, Pool.Root, 0, null, Own: own))));
        Assert.Equal(4, Frozen(Widened.LeastPool() - 1).Own);
        var needless = Assert.IsType<DrawEnded>(widened.AssertSingleEvent(BySystem(new FreezePool(Pool.Size, Pool.Root, 0, null, Own: Widened.LeastPool()))));
        Assert.Equal((DrawRules.WideningNeedless, 5), (needless.Cause, needless.Found));
        var few = Assert.IsType<DrawEnded>(widened.AssertSingleEvent(BySystem(new FreezePool(4, Pool.Root, 0, null, Own: 3))));
        Assert.Equal((DrawRules.PoolTooSmall, 4), (few.Cause, few.Found));
    }

    [Fact]
    public void Only_the_first_expert_drawn_from_an_employer_keeps_the_seat()
    {
        var pool = new PoolSnapshot(Enumerable.Range(1, 8).Select(n =>
            new PoolEntry(ExpertEntry.Of(Expert(n, n <= 5 ? TestParticipants.Code(55) : null), Specialty).ToLine(), Digest.OfUtf8($"salt {n}"))));
        var names = DrawnNames.Of("D1", pool, new DrawOutcome([0, 1, 2], [3, 4, 5, 6, 7]));
        var shared = names.Names.Where(name => ExpertEntry.Parse(name.Entry).Employer is not null).Select(name => name.Index).ToArray();
        Assert.Equal(shared.Skip(1), OneExpertPerEmployerRule.SkippedPositions(names));

        var draw = Sealed;
        var order = draw.State.Places!.Indices.AddRange(draw.State.Places.Reserves);
        draw = draw.When(BySystem(new PassOver([order[0], order[2]])));
        Assert.Equal([order[1], order[3]], draw.State.Called);
        draw.AssertRefused(BySystem(new PassOver([order[1]])), DrawRefusal.DrawStageOther);
    }

    [Fact]
    public void Only_the_draws_notifier_receives_the_contact_details()
    {
        Assert.Equal("AAAA", DrawCalls.Of(Calling.State, ByNotifier(new PrintSheet()).Actor)!.Contacts);
        Assert.Null(DrawCalls.Of(Sealed.State, ByNotifier(new PrintSheet()).Actor));
        Assert.Null(DrawCalls.Of(Calling.State, By(1, new PrintSheet()).Actor));
        Assert.Null(DrawCalls.Of(Calling.State, TestParticipants.Stranger.As(Role.Notifier)));
    }

    [Fact]
    public void Reprinting_the_draw_sheet_needs_both_key_share_holders()
    {
        Drawn.AssertRefused(By(1, new PrintSheet()), DrawRefusal.DrawStageOther);
        Sealed.AssertRefused(By(3, new PrintSheet()), DrawRefusal.DrawRoleOther);
        var printed = Sealed.When(By(1, new PrintSheet()));
        printed.AssertRefused(By(1, new PrintSheet()), DrawRefusal.DrawReasonNeeded);
        var asked = printed.When(By(1, new PrintSheet("打印机卡纸")));
        Assert.Equal(("打印机卡纸", 1), (asked.State.Reprint!.Reason, asked.State.Sheet!.Number));
        asked.AssertRefused(By(1, new PrintSheet("打印机卡纸")), DrawRefusal.ReprintNeedsOther);
        Assert.Null(AvailableDrawActions.Of(asked.State, By(1, new PrintSheet()).Actor, Noon)!.Option);
        var again = asked.When(By(3, new PrintSheet())).State;
        Assert.Equal((2, "打印机卡纸", null), (again.Sheet!.Number, again.Sheet.Reason, again.Reprint));
    }

    [Theory]
    [InlineData(3, true)]
    [InlineData(4, true)]
    [InlineData(5, false)]
    public void Too_small_a_pool_ends_the_draw(int size, bool isTooSmall)
    {
        // A draw for two seats and three reserves needs five candidates. Drawing from fewer would amount to
        // hand-picking the experts.
        var frozen = Countersigned.AssertSingleEvent(BySystem(new FreezePool(size, Pool.Root, 1, Pool.Root)));
        Assert.Equal(isTooSmall, frozen is DrawEnded { Cause: DrawRules.PoolTooSmall } ended && ended.Found == size);
    }

    /// <summary>
    /// One reason for the system to end a draw is that it can no longer tell which experts an earlier draw picked for
    /// the same committee, because that draw's list is sealed.
    /// </summary>
    [Fact]
    public void The_system_can_void_a_draw_only_after_it_is_countersigned_and_before_the_drawn_names_are_sealed()
    {
        var end = BySystem(new EndDraw("EARLIER_DRAW_FORGOTTEN"));
        foreach (var draw in new[] { Countersigned, Frozen, Drawn })
        {
            Assert.Equal(DrawStage.Void, draw.When(end).State.Stage);
        }

        Opened.AssertRefused(end, DrawRefusal.DrawStageOther);
        Sealed.AssertRefused(end, DrawRefusal.DrawStageOther);
    }

    [Fact]
    public void Only_the_three_draw_parties_may_contribute_secrets_and_the_secrets_determine_the_result()
    {
        Frozen.AssertRefused(BySystem(Commit(1)), DrawRefusal.DrawRoleOther);
        var stranger = By(2, Commit(2)) with { Actor = TestParticipants.Stranger.As(Role.Tenderee) };
        Frozen.AssertRefused(stranger, DrawRefusal.DrawPartyOther);
        Committed.AssertRefused(By(1, Commit(1)), TenderRefusal.DrawRoundOver);

        var draw = Drawn.State;
        Assert.Equal(DrawCore.Draw(DrawRecord.Parse(draw.Rounds.Record!), draw.Rounds.Secrets), draw.Outcome);
        Assert.Equal((2, 3, DrawStage.Sealing), (draw.Places!.Indices.Length, draw.Places.Reserves.Length, draw.Stage));
    }

    [Fact]
    public void A_party_that_misses_its_round_deadline_voids_the_draw_and_is_identified()
    {
        var ended = Committed.When(By(1, new HandInEnvelope(TestParticipants.Host.SignStatement(Envelope())))).When(
            By(1, new RecoverSecret(2, DrawRoundRules.NoShare), Noon + DrawRoundRules.Patience));
        Assert.Equal(DrawStage.Void, ended.State.Stage);
        Assert.Equal(new VoidDraw(2, DrawRoundRules.Withheld, Noon + DrawRoundRules.Patience), DrawRoom.Of(ended.State)!.Void);
        ended.AssertRefused(By(1, Commit(1)), DrawRefusal.DrawStageOther);

        static Proofs.Records.DrawEnvelopeRecord Envelope() => DrawEnvelope.Seal(
            "D1", 1, Digest.OfUtf8("secret 1"), 2, new Dictionary<int, Proofs.Certificates.Certificate> { [2] = TestParticipants.Tenderee.Encrypt, [3] = TestParticipants.Supervisor.Encrypt });
    }

    [Fact]
    public void Unsealing_the_expert_list_needs_both_key_shares_and_is_allowed_from_30_minutes_before_the_meeting()
    {
        var seal = Seal(Drawn.State);
        Drawn.AssertRefused(BySystem(seal with { Header = seal.Header.Replace("names", "price", StringComparison.Ordinal) }), DrawRefusal.DrawHeaderWrong);
        var sealedDraw = Sealed;
        var (early, inTime) = (Meeting - DrawRules.UnsealingTime - TimeSpan.FromMilliseconds(1), Meeting - DrawRules.UnsealingTime);
        sealedDraw.AssertRefused(By(3, KeyShareRelease(sealedDraw.State, 3), early), DrawRefusal.UnsealTooEarly);
        sealedDraw.AssertRefused(By(3, KeyShareRelease(sealedDraw.State, 1), inTime), DrawRefusal.NamesHalfWrong);
        sealedDraw.AssertRefused(By(3, new ReleaseHalf("…"), inTime), DrawRefusal.NamesHalfWrong);
        sealedDraw.AssertRefused(By(2, KeyShareRelease(sealedDraw.State, 1), inTime), DrawRefusal.DrawRoleOther);

        var oneShare = sealedDraw.When(By(3, KeyShareRelease(sealedDraw.State, 3), inTime));
        oneShare.AssertRefused(By(3, KeyShareRelease(sealedDraw.State, 3), inTime), DrawRefusal.HalfReleasedAlready);
        var bothShares = oneShare.When(By(1, KeyShareRelease(sealedDraw.State, 1), inTime));
        var names = Names(sealedDraw.State);
        bothShares.AssertRefused(BySystem(new UnsealNames(names with { Names = names.Names.Reverse().ToImmutableArray() }), inTime), DrawRefusal.NamesWrong);
        bothShares.AssertRefused(
            BySystem(new UnsealNames(names with { Names = names.Names.SetItem(0, names.Names[0] with { Entry = "expert\tE9999" }) }), inTime),
            DrawRefusal.NamesWrong);
        Assert.Equal(DrawStage.Unsealed, bothShares.When(BySystem(new UnsealNames(names), inTime)).State.Stage);
    }

    [Fact]
    public void The_draw_room_view_contains_no_expert_name_or_number()
    {
        var unsealed = Sealed.When(By(3, KeyShareRelease(Sealed.State, 3), Meeting)).When(By(1, KeyShareRelease(Sealed.State, 1), Meeting));
        foreach (var draw in new[] { Drawn, Sealed, unsealed, unsealed.When(BySystem(new UnsealNames(Names(Sealed.State)), Meeting)) })
        {
            var shown = System.Text.Json.JsonSerializer.Serialize(DrawRoom.Of(draw.State), GrainJson.Options);
            Assert.DoesNotContain("测试专家", System.Text.RegularExpressions.Regex.Unescape(shown), StringComparison.Ordinal);
            Assert.DoesNotContain("E000", shown, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Unapproved_suspended_recused_and_already_drawn_experts_are_excluded_with_a_reason()
    {
        var good = new PoolMember(Expert(1), default) { ApprovedUntil = Meeting };
        PoolMember[] members =
        [
            good,
            good with { Expert = Expert(2), ApprovedUntil = Noon },
            good with { Expert = Expert(3), SuspendedUntil = Noon.AddMilliseconds(1) },
            good with { Expert = Expert(4, TestParticipants.TendereeCode) },
            good with { Expert = Expert(5) },
            good with { Expert = Expert(6), SuspendedUntil = Noon },
        ];
        var found = DrawCandidates.Of(Conditions, members, new PreviouslyDrawnExperts([Expert(5).Party], []), Noon);
        Assert.Equal(["E0001", "E0006"], found.Eligible.Select(one => one.Number.Value));
        Assert.Equal(
            [("E0002", DrawCandidates.NotApproved), ("E0003", DrawCandidates.Suspended), ("E0004", DrawCandidates.Recused), ("E0005", DrawCandidates.Drawn)],
            found.Excluded.Select(one => (one.Number.Value, one.Reason!)));
        Assert.All(found.Excluded.Concat(found.Eligible), entry => Assert.Equal(entry, ExpertEntry.Parse(entry.ToLine())));
    }
}
