using Trading.Grains.Acts;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Journal;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Support;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using static Trading.Grains.Tests.Draws.ExpertDrawFixture;

namespace Trading.Grains.Tests.Draws;

public sealed class DrawEventTests
{
    [Fact]
    public void Stored_events_stay_readable()
    {
        GoldenFiles.Write("draw", DrawEvents());
        GoldenFiles.Write("experts", ExpertEvents());
        GoldenFiles.Check<DrawEvent>("draw");
        GoldenFiles.Check<ExpertEvent>("experts");
    }

    [Fact]
    public void Every_draw_event_type_has_an_audit_title_and_can_be_applied_after_any_other_event()
    {
        Assert.All(EventCodec<DrawEvent>.Instance.Types.Concat(EventCodec<ExpertEvent>.Instance.Types), type => Assert.Contains(type, AuditTrailTitles.Types));
        var events = DrawEvents().ToArray();
        Assert.Equal(EventCodec<DrawEvent>.Instance.Types.Count(), events.Select(e => e.GetType()).Distinct().Count());
        foreach (var a in events)
        {
            foreach (var b in events)
            {
                Assert.NotNull(DrawRules.Evolve(DrawRules.Evolve(DrawRules.Initial("D1"), a), b));
            }
        }
    }

    [Fact]
    public void Expert_identities_appear_only_in_the_private_part_of_events()
    {
        foreach (var e in DrawEvents())
        {
            Assert.DoesNotContain("E000", EventCodec<DrawEvent>.Instance.Encode(e).Body, StringComparison.Ordinal);
        }

        var entered = EventCodec<ExpertEvent>.Instance.Encode(ExpertEvents().First());
        Assert.DoesNotContain("E000", entered.Body, StringComparison.Ordinal);
        Assert.Contains("E0001", entered.Private!, StringComparison.Ordinal);
    }

    private static IEnumerable<DrawEvent> DrawEvents()
    {
        DrawEvent[] of(CommandEnvelope<DrawCommand> command, DeciderScenario<Draw, DrawCommand, DrawEvent, DrawRules> before) =>
            [.. Assert.IsType<Decision<DrawEvent>.Accepted>(DrawRules.Decide(before.State, command)).Events];
        yield return Unopened.AssertSingleEvent(By(1, new OpenDraw(Conditions)));
        yield return Opened.AssertSingleEvent(By(3, new CountersignDraw(Conditions.ToDigest())));
        yield return Countersigned.AssertSingleEvent(BySystem(new FreezePool(Pool.Size, Pool.Root, 0, null)));
        foreach (var e in of(By(3, Commit(3)), Frozen.When(By(1, Commit(1))).When(By(2, Commit(2)))))
        {
            yield return e;
        }

        yield return new EnvelopeHandedIn(1, Drawn.State.Rounds.Envelopes[1]) { At = Noon, By = Actor.Platform };
        yield return new ShareOpened(1, 2, "AAAA") { At = Noon, By = Actor.Platform };
        yield return new RoundsVoided(1, DrawRoundRules.Withheld) { At = Noon, By = Actor.Platform };
        yield return Drawn.State.Rounds.Reveals[1];
        yield return Drawn.State.Places!;
        yield return Sealed.State.Sealed!;
        yield return new PlacesPassedOver([3]) { At = Noon, By = Actor.Platform };
        yield return new ContactsSealed("AAAA") { At = Noon, By = Actor.Platform };
        yield return Calling.AssertSingleEvent(ByNotifier(new NoteTold(Calling.State.Waiting.First())));
        yield return Calling.AssertSingleEvent(ByNotifier(new NoteAnswer(Calling.State.Waiting.First(), SeatAnswer.Declines, "出差")));
        yield return Sealed.AssertSingleEvent(By(1, new PrintSheet()));
        yield return Sealed.When(By(1, new PrintSheet())).AssertSingleEvent(By(3, new PrintSheet("打印机卡纸")));
        yield return Sealed.AssertSingleEvent(By(3, KeyShareRelease(Sealed.State, 3), Meeting));
        yield return new NamesUnsealed(Pool.Root, Names(Sealed.State)) { At = Meeting, By = Actor.Platform };
        yield return Opened.AssertSingleEvent(By(2, new JoinDraw(TestParticipants.Tenderee.EncryptPem)));
        var asked = Sealed.When(By(1, new AskAppointment("complex", "随机抽取的专家没有同类工程经验")));
        yield return asked.Events[^1];
        yield return of(By(3, AppointmentTests.Agreement(new AskAppointment("complex", "随机抽取的专家没有同类工程经验"))), asked)[0];
        yield return asked.AssertSingleEvent(By(3, new RefuseAppointment("可以从上一级专业抽取")));
        yield return Sealed.AssertSingleEvent(By(3, new CancelMeeting("评审改期")));
        yield return new LetterSealed(Pool.Root, Sealed.State.Sealed!.Header) { At = Noon, By = Actor.Platform };
        yield return new LetterHalfSent(2, 1, TestParticipants.Reception.EncryptPem, "卡纸", "AAAA") { At = Noon, By = Actor.Platform };
        yield return new LetterNoted(1, LetterStep.HandedOver, "测试接收人") { At = Noon, By = Actor.Platform };
        yield return new SeatTried(3) { At = Noon, By = Actor.Platform };
        yield return new AnswerUndone(3) { At = Noon, By = Actor.Platform };
        yield return new SeatReminded(3) { At = Noon, By = Actor.Platform };
        yield return new ExpertCheckedIn(3, CheckInKind.Seen) { At = Noon, By = Actor.Platform };
        yield return new SeatDismissed(3) { At = Noon, By = Actor.Platform };
        yield return new DrawHeld(1, "测试监〔2026〕3号") { At = Noon, By = Actor.Platform };
        yield return new DrawResumed(1) { At = Noon, By = Actor.Platform };
        yield return new DrawResumptionAnnounced(Noon.AddHours(1), [new(1, Meeting)]) { At = Noon, By = Actor.Platform };
        yield return new DrawInterrupted(new(OutageCause.Down, Noon.AddHours(-1), Noon), [new(1, Meeting)]) { At = Noon, By = Actor.Platform };
        yield return new PoolEscrowed(Pool.Root, Sealed.State.Sealed!.Header) { At = Noon, By = Actor.Platform };
        yield return Frozen.AssertSingleEvent(BySystem(new NotePoolLost()));
        yield return new PoolShareReleased(1) { At = Noon, By = Actor.Platform };
        yield return new MeetingMoved(Meeting) { At = Noon, By = Actor.Platform };
        yield return Countersigned.AssertSingleEvent(BySystem(new FreezePool(1, Pool.Root, 0, null)));
    }

    private static IEnumerable<ExpertEvent> ExpertEvents()
    {
        var by = TestParticipants.Reception.As(Role.Reception);
        yield return new ExpertsEntered(1, [Expert(1)]) { At = Noon, By = by };
        yield return new ExpertsInvited([new ExpertInvitation(Expert(1).Number, Digest.OfUtf8("code"))], Meeting) { At = Noon, By = by };
        yield return new InvitationsRevoked([Expert(1).Number]) { At = Noon, By = by };
        yield return new ExpertBound(Expert(1).Number, Expert(1).Party, Expert(1).Certificate) { At = Noon, By = by };
        yield return new BindingRequired(Meeting) { At = Noon, By = by };
        yield return new ExpertsApproved([Expert(1).Number], Meeting) { At = Noon, By = by };
        yield return new ExpertSuspended(Expert(1).Number, Meeting, "测试") { At = Noon, By = by };
        yield return new ExpertAssessed(Expert(1).Number, 1, 3, "迟到", null) { At = Noon, By = by };
        yield return new AssessmentAppealed(Expert(1).Number, 1, "交通事故") { At = Noon, By = by };
        yield return new AppealDecided(Expert(1).Number, 1, false, "属实") { At = Noon, By = by };
        yield return new ExpertRemoved(Expert(1).Number, "测试") { At = Noon, By = by };
        yield return new ExpertDisqualified(1, Expert(1).Number, Expert(1).Name, "测试", "测试设计院") { At = Noon, By = by };
        yield return new UnitTold(1, "测试设计院", new(2026, 3, 23)) { At = Noon, By = by };
        yield return new RefusalNoted(Experts.RecordedRefusalTests.Recorded) { At = Noon, By = Actor.Platform };
        yield return new RefusalDisputed(Experts.RecordedRefusalTests.Recorded) { At = Noon, By = Actor.Platform };
        yield return new MeetingNoted(Expert(1).Number, new HeldMeeting(Conditions.Tender, Conditions.Lot, TestParticipants.TendereeCode, Meeting))
        {
            At = Noon, By = Actor.Platform,
        };
        yield return new ExpertsCounted([new SpecialtyCount(Specialty, 12)]) { At = Noon, By = Actor.Platform };
        yield return new ShareOffered(1, "north", [Specialty], Noon, Meeting) { At = Noon, By = by };
        yield return new ShareAgreed(1) { At = Noon, By = by };
        yield return new ShareEnded(1, "测试") { At = Noon, By = by };
    }
}
