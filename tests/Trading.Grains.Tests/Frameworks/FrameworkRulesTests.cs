using System.Collections.Immutable;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Auctions;
using Trading.Grains.Frameworks;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tests.Outages;
using Trading.Grains.Tests.Support;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using static Trading.Grains.Frameworks.FrameworkRefusal;
using static Trading.Grains.Tests.Frameworks.FrameworkAgreementFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Frameworks.Framework, Trading.Grains.Frameworks.FrameworkCommand, Trading.Grains.Frameworks.FrameworkEvent, Trading.Grains.Frameworks.FrameworkRules>;

namespace Trading.Grains.Tests.Frameworks;

/// <summary>
/// Framework agreements (框架协议) under 财政部令第110号: admission, the three call-off methods, exit, suspension and
/// the summary.
/// </summary>
public sealed class FrameworkRulesTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);
    private static readonly DateTimeOffset Later = RoundEnd.AddDays(1);
    private static readonly Story Empty = Story.Initial("K1");
    private static readonly Story Direct = Signed(CallOffWay.Direct);
    private static readonly Story ByRotation = Signed(CallOffWay.Rotation);
    private static readonly Story Rounds = Signed(CallOffWay.SecondRound);
    internal static readonly Story Round =
        Rounds.When(ByPurchaser(new OpenSecondRound(TenPrinters, Yuan(1), RoundEnd)));
    private static readonly Story Awarded = Direct.When(ByPurchaser(new PlaceCallOff(TenPrinters, A.Party)));
    private static readonly Story Joined = Opened().Enter(A);
    private static readonly StopFramework Stop = new("测财监 1 号", "处理投诉");
    private static readonly BuyOutside Outside = new(TenPrinters, new Outsider(TestParticipants.Stranger.Party, "路人公司，测试路 9 号", "测试牌 P1", Yuan(979)), new(2026, 9, 29), Digest.OfUtf8("proof"));

    /// <summary>
    /// A closed framework agreement (one limited to shortlisted suppliers) taken through its whole life cycle, from
    /// admission to the final summary.
    /// </summary>
    internal static readonly Story FullLifecycle = Shortlisted(CallOffWay.SecondRound).When(Shortlisted(CallOffWay.SecondRound).ApplyCommand(A))
        .When(ByOrganiser(new RefuseEntrant(A.Party, "型号与响应文件不符"))).Enter(A).Enter(B).Enter(C).When(ByOrganiser(new NoteAgreementsFiled(new(2026, 9, 29))))
        .When(ByPurchaser(new OpenSecondRound(TenPrinters, Yuan(1), RoundEnd))).When(ByPurchaser(new OpenSecondRound(TenPrinters, Yuan(1), RoundEnd))).Offer(A, 990).When(ByPurchaser(Outside))
        .When(ByPlatform(new CloseSecondRound(1), RoundEnd)).When(ByPlatform(new CloseSecondRound(2), RoundEnd)).Sign(A, at: Later)
        .When(By(C, Role.Bidder, new LeaveFramework("不想做了"), Later)).When(ByOrganiser(new AnswerExit(C.Party, IsAgreed: false, "不是正当理由"), Later)).Remove(B.Party, Later)
        .When(ByOrganiser(new SupplementFramework(Printer, "供货不及", Shortlist("T2", Later, (D.Party, 970), (B.Party, 975))), Later)).Enter(D, Later)
        .When(BySupervisor(Stop, Later)).When(BySupervisor(new ResumeFramework(), Later)).When(ByOrganiser(new SummariseFramework(), Expiry));

    /// <summary>Invalid commands, each with its starting state, expected refusal and legal article.</summary>
    private static readonly Dictionary<string, (Story Given, CommandEnvelope<FrameworkCommand> Act, Refusal Refusal, string? Article)> InvalidCommands = new()
    {
        ["a supplier begins one"] = (Empty, By(A, Role.Bidder, Begin(Open)), FrameworkRoleOther, null),
        ["it begins twice"] = (Joined, ByOrganiser(Begin(Open)), FrameworkBegunAlready, null),
        ["a call-off under none"] = (Empty, ByPurchaser(new PlaceCallOff(TenPrinters, A.Party)), FrameworkUnknown, null),
        ["from another's tender"] = (Story.Initial("F-T1"), ByPurchaser(Begin(Closed, ThreeSuppliers)), FrameworkPartyOther, null),
        ["from a tender without a shortlist"] = (Story.Initial("F-T1"), ByOrganiser(Begin(Closed, ThreeSuppliers with { Lots = [] })), FrameworkNotShortlisted, "第九条"),
        ["a second one from the same tender"] = (Empty, ByOrganiser(Begin(Closed, ThreeSuppliers)), FrameworkMalformed, null),
        ["an open one under a tender's number"] = (Story.Initial("F-T1"), ByOrganiser(Begin(Open)), FrameworkMalformed, null),
        ["an item for which nobody competed"] = (
            Story.Initial("F-T1"), ByOrganiser(Begin(Closed with { Items = Closed.Items.Add(Closed.Items[0] with { Id = new("2") }) }, ThreeSuppliers)), FrameworkMalformed, null),
        ["a term that began yesterday"] = (Empty, ByOrganiser(Begin(Open with { From = new(2026, 9, 28) })), FrameworkMalformed, null),
        ["a name of 301 characters"] = (Empty, ByOrganiser(Begin(Open with { Name = new('名', FrameworkLimits.Line + 1) })), FrameworkMalformed, null),
        ["an open one on the ground of a closed one"] = (Empty, ByOrganiser(Begin(Open with { Ground = "catalogue" })), FrameworkGroundUnknown, "第十条"),
        ["one supplier for services whose users choose"] = (
            Story.Initial("F-T1"), ByOrganiser(Begin(Closed with { Ground = "public_service" }, Shortlist("T1", Noon, (A.Party, 1_000)))), FrameworkNeedsChoice, "第三条"),
        ["goods for a year and a day"] = (Empty, ByOrganiser(Begin(Open with { Until = new(2027, 9, 29) })), FrameworkTermTooLong, "第十五条"),
        ["services for two years and a day"] = (Empty, ByOrganiser(Begin(Open with { IsOfGoods = false, Until = new(2028, 9, 29) })), FrameworkTermTooLong, "第十五条"),
        ["an open one with turns"] = (Empty, ByOrganiser(Begin(Open with { Way = CallOffWay.Rotation })), OpenFrameworkIsDirect, "第四十二条"),
        ["services bought outside"] = (Story.Initial("F-T1"), ByOrganiser(Begin(Closed with { IsOfGoods = false }, ThreeSuppliers)), OutsideNotAllowed, "第三十七条"),
        ["a shortlist above the ceiling"] = (Story.Initial("F-T1"), ByOrganiser(Begin(Closed, Shortlist("T1", Noon, (A.Party, 1_101)))), FrameworkAboveCeiling, "第十三条"),
        ["an outsider signs a closed one"] = (Direct, Direct.ApplyCommand(D), EntrantUnknown, "第九条"),
        ["another price than was offered"] = (Direct, Direct.ApplyCommand(A, Direct.AgreementOf(A) with { Lines = [new(Printer, "P2", Yuan(1_001))] }), AgreementDiffers, "第二十九条"),
        ["another price than the notice's"] = (Joined, Joined.ApplyCommand(B, Joined.AgreementOf(B) with { Lines = [new(Printer, "P1", Yuan(1_099))] }), AgreementDiffers, "第三十八条"),
        ["an application for another"] = (Joined, Joined.ApplyCommand(B, Joined.AgreementOf(C)), FrameworkPartyOther, null),
        ["an application twice"] = (Joined.When(Joined.ApplyCommand(B)), Joined.ApplyCommand(B), EntrantWaits, null),
        ["an application after the term"] = (Joined, Joined.ApplyCommand(B, at: Expiry), FrameworkStageOther, "第十五条"),
        ["who was removed applies again"] = (Joined.Remove(A.Party), Joined.ApplyCommand(A), EntrantNoReturn, "第十九条"),
        ["an admission that nobody asked for"] = (Joined, Joined.AdmitCommand(B), EntrantAsksNothing, null),
        ["an admission signed for something else"] = (
            Joined.When(Joined.ApplyCommand(B)), ByOrganiser(new AdmitEntrant(B.Party, Joined.SignatureOf(Organiser, Joined.State.TermsSm3))), SignatureRefusal.StatementDiffers, null),
        ["a purchaser removes"] = (Direct, ByPurchaser(new RemoveEntrant(A.Party, RemovalGround.Banned, "理由")), FrameworkPartyOther, null),
        ["a purchaser that is not named"] = (
            Empty.When(ByOrganiser(Begin(Open with { Purchasers = [Organiser.Party] }))).Enter(A), ByPurchaser(new PlaceCallOff(TenPrinters, A.Party)), PurchaserNotCovered, "第十四条"),
        ["a call-off before the term"] = (
            Empty.When(ByOrganiser(Begin(Open with { From = new(2026, 9, 30) }))).Enter(A), ByPurchaser(new PlaceCallOff(TenPrinters, A.Party)), FrameworkStageOther, "第十五条"),
        ["a call-off after the term"] = (Direct, ByPurchaser(new PlaceCallOff(TenPrinters, A.Party), Expiry), FrameworkStageOther, "第十五条"),
        ["a call-off of nothing"] = (Direct, ByPurchaser(new PlaceCallOff(TenPrinters with { Quantity = 0 }, A.Party)), FrameworkMalformed, null),
        ["a call-off from who has not signed"] = (Shortlisted(), ByPurchaser(new PlaceCallOff(TenPrinters, A.Party)), EntrantUnknown, "第十七条"),
        ["a call-off from who was removed"] = (Direct.Remove(A.Party), ByPurchaser(new PlaceCallOff(TenPrinters, A.Party)), EntrantUnknown, "第十七条"),
        ["a call-off above the agreed price"] = (Direct, ByPurchaser(new PlaceCallOff(TenPrinters, A.Party, Yuan(1_000) + new Money(1))), AboveAgreedPrice, "第十三条"),
        ["a call-off that is not small"] = (Direct, ByPurchaser(new PlaceCallOff(TenPrinters with { Quantity = 101 }, A.Party)), CallOffTooLarge, "第三条"),
        ["a call-off to one who had its turn"] = (ByRotation.When(ByPurchaser(new PlaceCallOff(TenPrinters))), ByPurchaser(new PlaceCallOff(TenPrinters, B.Party)), CallOffOutOfTurn, "第三十四条"),
        ["a turn at a price that must be declined"] = (ByRotation, ByPurchaser(new PlaceCallOff(TenPrinters, null, Yuan(1))), FrameworkMalformed, null),
        ["a choice where there are rounds"] = (Rounds, ByPurchaser(new PlaceCallOff(TenPrinters, A.Party)), CallOffWayOther, "第三十二条"),
        ["a round where one chooses"] = (Direct, ByPurchaser(new OpenSecondRound(TenPrinters, Yuan(1), RoundEnd)), CallOffWayOther, "第三十二条"),
        ["a round that is a tick too short"] = (Rounds, ByPurchaser(new OpenSecondRound(TenPrinters, Yuan(1), RoundEnd - Tick)), RoundTooShort, "第三十三条"),
        ["a round beyond the term"] = (Rounds, ByPurchaser(new OpenSecondRound(TenPrinters, Yuan(1), Expiry + Tick), Expiry.AddDays(-10)), FrameworkMalformed, null),
        ["an offer of an outsider"] = (Round, Round.OfferCommand(D, 900), EntrantUnknown, "第九条"),
        ["an offer at the end"] = (Round, Round.OfferCommand(A, 900, RoundEnd), RoundIsOver, "第三十三条"),
        ["an offer that is no better"] = (Round.Offer(A, 970), Round.OfferCommand(B, 970), AuctionRefusal.OfferNotBetter, null),
        ["an offer of nothing"] = (Round, Round.OfferCommand(B, 0), FrameworkMalformed, null),
        ["a round closed a tick early"] = (Round, ByPlatform(new CloseSecondRound(1), RoundEnd - Tick), RoundRuns, "第三十三条"),
        ["a contract before the result"] = (Round, Round.SignCommand(A), CallOffUnknown, null),
        ["another supplier signs"] = (Awarded, Awarded.SignCommand(B), FrameworkPartyOther, null),
        ["one side signs twice"] = (Awarded.When(Awarded.SignCommand(A)), Awarded.SignCommand(A), CallOffSignedAlready, null),
        ["a contract with who was removed"] = (Awarded.Remove(A.Party), Awarded.SignCommand(Purchaser), EntrantUnknown, "第十七条"),
        ["a signed call-off is cancelled"] = (Awarded.Sign(A), ByPurchaser(new EndCallOff(1, "不要了")), CallOffUnknown, null),
        ["outside where the terms forbid it"] = (Joined, ByPurchaser(Outside), OutsideNotAllowed, "第三十七条"),
        ["outside at the lowest agreed price"] = (Direct, ByPurchaser(Outside with { Outsider = Outside.Outsider with { Price = Yuan(980) } }), OutsideNotCheaper, "第三十七条"),
        ["outside from an entrant"] = (Direct, ByPurchaser(Outside with { Outsider = Outside.Outsider with { Party = A.Party } }), OutsideNotCheaper, "第三十七条"),
        ["new entrants by the first tender"] = (Direct.Remove(A.Party), ByOrganiser(new SupplementFramework(Printer, "供货不及", ThreeSuppliers)), FrameworkNotShortlisted, "第九条"),
        ["who was removed is shortlisted again"] = (
            Direct.Remove(A.Party), ByOrganiser(new SupplementFramework(Printer, "供货不及", Shortlist("T2", Later, (A.Party, 900))), Later), EntrantNoReturn, "第十九条"),
        ["a stop of 31 days"] = (Direct, BySupervisor(Stop with { Until = new(2026, 10, 30) }), FrameworkStopTooLong, "第五十七条"),
        ["a stop lifted by another authority"] = (Direct.When(BySupervisor(Stop)), By(TestParticipants.Stranger, Role.Supervisor, new ResumeFramework()), FrameworkPartyOther, null),
        ["a stop lifted on its last day"] = (Direct.When(BySupervisor(Stop)), ByPlatform(new ResumeFramework(), TestTenderTerms.Beijing(2026, 10, 30, 0, 0) - Tick), FrameworkNotHeld, null),
        ["a summary within the term"] = (Direct, ByOrganiser(new SummariseFramework(), Expiry - Tick), FrameworkStageOther, null),
        ["a summary while a round runs"] = (Round, ByOrganiser(new SummariseFramework(), Expiry), RoundRuns, null),
        ["a call-off when the record is full"] = (
            new Story(Direct.State with { Events = FrameworkLimits.Events }, []), ByPurchaser(new PlaceCallOff(TenPrinters, A.Party)), FrameworkFull, null),
    };

    public static TheoryData<string> BadInput => [.. InvalidCommands.Keys];

    [Theory]
    [MemberData(nameof(BadInput))]
    public void An_invalid_command_is_refused_with_the_expected_code_and_legal_article(string input)
    {
        var (given, command, refusal, article) = InvalidCommands[input];

        Assert.Contains(article ?? "", given.AssertRefused(command, refusal).Article ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public void Values_exactly_at_the_limits_are_accepted()
    {
        Empty.When(ByOrganiser(Begin(Open with { Until = new(2027, 9, 28), Name = new('名', FrameworkLimits.Line) })));
        Empty.When(ByOrganiser(Begin(Open with { Until = new(2027, 9, 29), LongerBecause = "供货周期长" })));
        Direct.When(ByPurchaser(new PlaceCallOff(TenPrinters with { Quantity = 100 }, A.Party, Yuan(1_000)), Expiry - Tick));
        Direct.When(BySupervisor(Stop)).When(ByPlatform(new ResumeFramework(), TestTenderTerms.Beijing(2026, 10, 30, 0, 0)));
    }

    [Fact]
    public void A_suppliers_application_must_be_answered_in_seven_working_days_and_the_admission_published_in_two()
    {
        var (applied, answered) = (Opened().When(Opened().ApplyCommand(A)), TestTenderTerms.Beijing(2026, 10, 14, 16, 0));

        var task = applied.TasksOf(Organiser, Role.Tenderee).Single(one => one.IsDuty);
        Assert.Equal(("admit_entrant", BeijingDay.EndOf(new(2026, 10, 14))), (task.Command, task.Due));
        Assert.Equal(new DateOnly(2026, 10, 16), FrameworkPack.Current.Due("entry_notice", answered, WorkingCalendar.OfRelease).LastDay);
        Assert.Empty(FrameworkView.Of(applied.State, Noon).Entrants);
        Assert.Equal(A.Party, Assert.Single(FrameworkView.Of(applied.When(applied.AdmitCommand(A, answered)).State, answered).Catalogue[0].Lines).Supplier);
    }

    [Fact]
    public void Each_offer_is_capped_at_the_suppliers_agreed_price_and_the_lowest_offer_wins()
    {
        var offered = Round.Offer(A, 990);

        Assert.Equal("980.00", offered.AssertRefused(offered.OfferCommand(B, 985), AboveAgreedPrice).Facts["agreed"]);
        Assert.Equal((A.Party, Yuan(990)), Winner(offered, RoundEnd));

        // B offers at the last moment, which gives A five minutes to respond.
        var (again, end) = (offered.Offer(B, 980, RoundEnd - Tick), RoundEnd.AddMinutes(5) - Tick);
        again.AssertRefused(ByPlatform(new CloseSecondRound(1), end - Tick), RoundRuns);
        Assert.Equal((B.Party, Yuan(980)), Winner(again, end));
        Assert.Equal((A.Party, Yuan(990)), Winner(again.Remove(B.Party, RoundEnd), end));
        Assert.Null(Assert.IsType<CallOffEnded>(Round.AssertSingleEvent(ByPlatform(new CloseSecondRound(1), RoundEnd))).Reason);

        static (PartyId, Money) Winner(Story scenario, DateTimeOffset at) =>
            Assert.IsType<CallOffAwarded>(scenario.AssertSingleEvent(ByPlatform(new CloseSecondRound(1), at))) is var award ? (award.Supplier, award.Price) : default;
    }

    [Fact]
    public void New_suppliers_can_be_admitted_only_when_fewer_than_seven_of_the_original_ten_remain()
    {
        var ten = Story.Initial("F-T1").When(ByOrganiser(Begin(Closed, Shortlist("T1", Noon, [.. Enumerable.Range(201, 10).Select(number => (TestParticipants.Code(number), 1_000L))]))));
        var seven = ten.Remove(TestParticipants.Code(201)).Remove(TestParticipants.Code(202)).Remove(TestParticipants.Code(203));
        var supplement = ByOrganiser(new SupplementFramework(Printer, "供货不及", Shortlist("T2", Later, (TestParticipants.Code(201), 900), (D.Party, 990))), Later);

        Assert.Equal("7", seven.AssertRefused(supplement, EnoughEntrantsLeft).Facts["left"]);
        var after = seven.Remove(TestParticipants.Code(204)).When(supplement);
        Assert.Equal([TestParticipants.Code(201)], after.State.Supplements[0].PassedOver.AsEnumerable());
        Assert.Equal((7, false), (after.State.LeftOf(Printer), after.State.IsShortOf(Printer)));
        Assert.Equal(Yuan(990), after.Enter(D, Later).State.LineOf(D.Party, Printer)!.Price);
    }

    [Fact]
    public void Orders_rotate_by_rank_and_skip_removed_suppliers_and_a_supplier_keeps_its_turn_if_the_purchaser_cancels()
    {
        var next = ByPurchaser(new PlaceCallOff(TenPrinters));
        var one = ByRotation.When(next);

        Assert.Equal([B.Party, A.Party, C.Party, B.Party], Awards(one.When(next).When(next).When(next)));
        Assert.Equal([B.Party, C.Party, B.Party], Awards(one.Remove(A.Party).When(next).When(next)));
        Assert.Equal([B.Party, B.Party, A.Party], Awards(one.When(ByPurchaser(new EndCallOff(1, "预算取消"))).When(next).When(next)));
        Assert.Equal([B.Party, A.Party], Awards(one.When(By(B, Role.Bidder, new EndCallOff(1, "缺货"))).When(next)));

        static IEnumerable<PartyId> Awards(Story scenario) => scenario.Events.OfType<CallOffAwarded>().Select(award => award.Supplier);
    }

    [Fact]
    public void A_supplier_may_leave_and_rejoin_an_open_framework_but_needs_consent_to_leave_a_closed_one_and_cannot_rejoin()
    {
        var leave = By(A, Role.Bidder, new LeaveFramework("停产"));
        var (left, asked) = (Joined.When(leave), Awarded.When(leave));

        Assert.Null(left.State.LineOf(A.Party, Printer));
        Assert.NotNull(left.Enter(A).State.LineOf(A.Party, Printer));
        left.Remove(A.Party).AssertRefused(left.ApplyCommand(A), EntrantNoReturn);
        Assert.NotNull(asked.When(ByOrganiser(new AnswerExit(A.Party, IsAgreed: false, "不是正当理由"))).State.LineOf(A.Party, Printer));
        var gone = asked.When(ByOrganiser(new AnswerExit(A.Party, IsAgreed: true, "确已停产")));
        gone.AssertRefused(gone.ApplyCommand(A), EntrantNoReturn);
        Assert.Empty(gone.Sign(A).State.Open);
    }

    [Fact]
    public void A_product_change_takes_effect_when_the_organiser_signs_and_leaves_earlier_call_offs_unchanged()
    {
        var applied = Awarded.When(Awarded.ApplyCommand(A, Awarded.AgreementOf(A) with { Lines = [new(Printer, "测试牌 P2", Yuan(1_000))] }));
        var after = applied.When(applied.AdmitCommand(A)).State;

        Assert.Equal(("测试牌 P1", "测试牌 P2", "测试牌 P1"), (applied.State.LineOf(A.Party, Printer)!.Product, after.LineOf(A.Party, Printer)!.Product, after.Open[1].Award!.Product));
    }

    [Fact]
    public void A_purchase_outside_the_framework_is_marked_late_if_not_reported_within_one_working_day() => Assert.Equal(
        [false, true], new[] { -Tick, TimeSpan.Zero }.Select(by => ((BoughtOutside)Direct.AssertSingleEvent(ByPurchaser(Outside, TestTenderTerms.Beijing(2026, 10, 1, 0, 0) + by))).IsLate));

    [Fact]
    public void A_suspension_blocks_commands_that_grant_rights_and_hides_their_tasks()
    {
        string[] allowedCommands = ["apply_to_framework", "leave_framework", "note_agreements_filed", "remove_entrant", "resume_framework"];
        foreach (var (before, command) in FullLifecycle.Acts.Skip(1).Concat(Awarded.When(ByPurchaser(new EndCallOff(1, "预算取消"))).Acts.TakeLast(2)).Where(one => one.Before.Stop is null))
        {
            var stopped = new Story(before, []).When(BySupervisor(Stop, command.ReceivedAt));
            var isBlocked = FrameworkRules.Decide(stopped.State, command) is Decision<FrameworkEvent>.Refused { Refusal.Code: nameof(FrameworkHeld) };

            Assert.Equal(!allowedCommands.Contains(GrainJson.NameOf(command.Command.GetType())), isBlocked);
            Assert.All(FrameworkTask.Of(stopped.State, command.Actor, WorkingCalendar.OfRelease, command.ReceivedAt), task => Assert.Contains(task.Command, allowedCommands));
        }
    }

    [Fact]
    public void A_suspension_postpones_the_deadlines_of_bidding_rounds_and_mandatory_tasks()
    {
        var (stop, resume) = (BySupervisor(Stop), BySupervisor(new ResumeFramework(), Noon.AddHours(25)));

        Assert.Equal(RoundEnd.AddDays(2), Round.When(stop).When(resume).State.Open[1].Round!.Until);
        Assert.Equal(BeijingDay.EndOf(new(2026, 10, 29)), Awarded.TasksOf(A, Role.Bidder).Single(task => task.IsDuty).Due);
        Assert.Equal(BeijingDay.EndOf(new(2026, 10, 30)), Awarded.When(stop).When(resume).TasksOf(A, Role.Bidder, Noon.AddDays(2)).Single(task => task.IsDuty).Due);
    }

    [Fact]
    public void Every_accepted_user_command_was_listed_among_that_users_tasks() => Assert.All(
        FullLifecycle.Acts.Concat(Awarded.When(By(A, Role.Bidder, new EndCallOff(1, "缺货"))).Acts).Where(one => one.Before.Begun is not null && one.Act.Actor != Actor.Platform),
        one => Assert.Contains(GrainJson.NameOf(one.Act.Command.GetType()), FrameworkTask.Of(one.Before, one.Act.Actor, WorkingCalendar.OfRelease, one.Act.ReceivedAt).Select(task => task.Command)));

    [Fact]
    public void Signature_filing_and_summary_tasks_have_their_statutory_due_dates()
    {
        Assert.Equal(BeijingDay.EndOf(new(2026, 10, 29)), Shortlisted().TasksOf(A, Role.Bidder).Single(task => task.IsDuty).Due);
        Assert.Equal(
            [("note_agreements_filed", BeijingDay.EndOf(new(2026, 10, 14))), ("summarise_framework", BeijingDay.EndOf(new(2026, 12, 14)))],
            Direct.TasksOf(Organiser, Role.Tenderee, Expiry).Where(task => task.IsDuty).Select(task => (task.Command, task.Due!.Value)));
        Assert.Empty(Direct.TasksOf(D, Role.Bidder));
    }

    [Fact]
    public void The_summary_counts_awarded_call_offs_and_omits_cancelled_ones()
    {
        var scenario = Awarded.Sign(A).When(ByPurchaser(new PlaceCallOff(TenPrinters, A.Party, Yuan(900)))).When(ByPurchaser(new PlaceCallOff(TenPrinters, B.Party)))
            .When(By(B, Role.Bidder, new EndCallOff(3, "缺货"))).When(ByPurchaser(Outside));

        var summary = Assert.IsType<FrameworkSummarised>(scenario.AssertSingleEvent(ByOrganiser(new SummariseFramework(), Expiry)));
        Assert.Equal([new(A.Party, 2, Yuan(19_000)), new Tally(TestParticipants.Stranger.Party, 1, Yuan(9_790))], summary.Suppliers.AsEnumerable());
        Assert.Equal(new Tally(Purchaser.Party, 3, Yuan(28_790)), Assert.Single(summary.Purchasers));
    }

    [Fact]
    public void Offers_are_anonymous_to_others_while_the_round_runs()
    {
        var running = Round.Offer(A, 990).Offer(B, 970);
        var over = running.When(ByPlatform(new CloseSecondRound(1), RoundEnd));

        Assert.Equal([null, null], Names(running, null));
        Assert.Equal([null, A.Party], Names(running, A.Party));
        Assert.Equal([B.Party, A.Party], Names(over, null));

        static IEnumerable<PartyId?> Names(Story scenario, PartyId? viewer) => CallOffView.Of(scenario.State, scenario.State.Open[1], viewer).Round!.Offers.Select(offer => offer.Supplier);
    }

    [Fact]
    public void An_application_is_visible_only_to_its_supplier_the_organiser_and_the_supervisor()
    {
        var state = Joined.When(Joined.ApplyCommand(B)).State;

        Assert.Equal(
            [1, 1, 1, 0, 0],
            new[] { B.As(Role.Bidder), Organiser.As(Role.Tenderee), TestParticipants.Supervisor.As(Role.Supervisor), A.As(Role.Bidder), Purchaser.As(Role.Tenderee) }
                .Select(actor => OwnFrameworkView.Of(state, actor, WorkingCalendar.OfRelease, Noon).Requests.Length));
    }

    /// <summary>
    /// The state keeps only totals for finished call-offs (orders under the framework agreement). The cost of handling
    /// a command, and of writing or loading a snapshot, therefore does not grow with their number.
    /// </summary>
    [Fact]
    public void Finished_call_offs_leave_only_totals_in_the_state()
    {
        var signed = Awarded.Sign(A);
        var (one, withCallOffs) = (signed.Events[^4..].Cast<CallOffEvent>(), signed.Events.Aggregate(FrameworkWithCallOffs.Empty(signed.State.Id), (all, next) => all.Apply(next)));

        var many = Enumerable.Range(2, 4_999).SelectMany(number => one.Select(each => each with { Number = number })).Aggregate(withCallOffs, (all, next) => all.Apply(next));
        Assert.Equal((5_000, CallOffStage.Signed, Yuan(50_000_000)), (many.CallOffs.Count, many.Find(2_500)!.Stage, many.Framework.Sold[A.Party].Amount));
        Assert.InRange(Snapshot(many.Framework).Length - Snapshot(withCallOffs.Framework).Length, 0, 30);
    }

    [Fact]
    public void A_state_restored_from_its_snapshot_gives_the_same_decision() => Assert.All(FullLifecycle.Acts, one => Assert.Equal(
        Encoded(FrameworkRules.Decide(one.Before, one.Act)),
        Encoded(FrameworkRules.Decide(JsonSerializer.Deserialize<Framework>(Snapshot(one.Before), StateJson.Options)!, one.Act))));

    [Fact]
    public void Agreement_terms_and_orders_are_refused_above_the_documented_limits()
    {
        static Decision<FrameworkEvent> Begun(FrameworkTerms terms) => FrameworkRules.Decide(Empty.State, ByOrganiser(Begin(terms)));

        LimitAssertions.AssertLimit(0, FrameworkMalformed, days => Begun(Open with { Until = Open.From.AddYears(5).AddDays(days - 1), LongerBecause = "供货周期长" }));
        LimitAssertions.AssertLimit(50, FrameworkMalformed, count => Begun(Open with { Items = LimitAssertions.Many(count, n => Open.Items[0] with { Id = new($"{n}") }) }));
        LimitAssertions.AssertLimit(1_000, FrameworkMalformed, count => Begun(Open with { Purchasers = LimitAssertions.Many(count, TestParticipants.Code) }));
        LimitAssertions.AssertLimit(0, fen => FrameworkRules.IsPrice(Yuan(100_000_000) + new Money(fen)));
        LimitAssertions.AssertLimit(1_000_000, FrameworkMalformed, units => FrameworkRules.Decide(
            Direct.State, ByPurchaser(new PlaceCallOff(TenPrinters with { Quantity = units }, A.Party, new Money(1)))));
        LimitAssertions.AssertLimit(30, FrameworkMalformed, days => FrameworkRules.Decide(
            Rounds.State, ByPurchaser(new OpenSecondRound(TenPrinters, Yuan(1), Noon.AddDays(days)))));
    }

    [Fact]
    public void Suppliers_offers_and_suspensions_have_their_documented_limits()
    {
        static Decision<FrameworkEvent> ApplyWithOthers(params IEnumerable<Entrant> others) => FrameworkRules.Decide(
            Joined.State with { Suppliers = others.ToImmutableDictionary(one => one.Party) }, Joined.ApplyCommand(B));

        LimitAssertions.AssertLimit(50, FrameworkMalformed, count => FrameworkRules.Decide(
            Joined.State, Joined.ApplyCommand(B, Joined.AgreementOf(B) with { Agents = LimitAssertions.Many(count, TestParticipants.Code) })));
        LimitAssertions.AssertLimit(1_000, FrameworkFull, count => ApplyWithOthers(LimitAssertions.Many(count - 1, n => new Entrant(TestParticipants.Code(1_000 + n)))));
        LimitAssertions.AssertLimit(20, FrameworkFull, count => ApplyWithOthers(new Entrant(B.Party) { Applications = count - 1 }));
        var offered = Enumerable.Range(0, 50).Aggregate(Round, (scenario, n) => scenario.Offer(A, 990 - n));
        offered.AssertRefused(offered.OfferCommand(A, 900), FrameworkFull);
        Enumerable.Range(0, 20).Aggregate(Direct, (scenario, _) => scenario.When(BySupervisor(Stop)).When(BySupervisor(new ResumeFramework())))
            .AssertRefused(BySupervisor(Stop), FrameworkFull);
    }

    [Fact]
    public void A_framework_agreement_cannot_take_its_suppliers_from_a_tender_that_is_suspended_or_already_used()
    {
        var (nothing, begin) = (Story.Initial("F-T1"), Begin(Closed, ThreeSuppliers));
        var (reduced, supplement) = (Direct.Remove(A.Party), new SupplementFramework(Printer, "供货不及", Shortlist("T2", Later, (D.Party, 970))));

        nothing.AssertRefused(ByOrganiser(begin with { IsTenderSuspended = true }), FrameworkHeld);
        nothing.AssertRefused(ByOrganiser(begin with { IsTenderUsed = true }), FrameworkBegunAlready);
        reduced.AssertRefused(ByOrganiser(supplement with { IsTenderSuspended = true }, Later), FrameworkHeld);
        Assert.IsType<FrameworkSupplemented>(reduced.AssertSingleEvent(ByOrganiser(supplement, Later)));
    }

    [Fact]
    public void Every_event_type_has_a_golden_file_and_a_title_and_applies_in_any_state()
    {
        var events = FullLifecycle.Events.AddRange(Awarded.Events).Add(Round.AssertSingleEvent(Outage))
            .Add(Round.When(Outage with { Law = LawInForce.OfRelease }).AssertSingleEvent(Resumption));
        GoldenFiles.Write("framework", events);
        GoldenFiles.Check<FrameworkEvent>("framework");
        Assert.All(EventCodec<FrameworkEvent>.Instance.Types, type => Assert.Contains(type, AuditTrailTitles.Types));
        Assert.All(FullLifecycle.Acts, one => Assert.All(events, each => Assert.Equal(one.Before.Events + 1, FrameworkRules.Evolve(one.Before, each).Events)));
    }

    [Fact]
    public void An_outage_extends_a_bidding_round() =>
        Assert.Equal(RoundEnd.AddHours(3), Round.When(Outage).State.Open[1].Round!.Until);

    [Fact]
    public void After_a_long_outage_a_round_ends_four_working_hours_after_the_announced_time()
    {
        var paused = Round.When(Outage with { Law = LawInForce.OfRelease });

        Round.AssertRefused(Resumption, OutageRefusal.NotPaused);
        paused.AssertRefused(ByPlatform(new CloseSecondRound(1), RoundEnd.AddDays(9)), RoundRuns);
        Assert.Equal(Resumption.ReceivedAt.AddHours(4.5), paused.When(Resumption).State.Open[1].Round!.Until);
    }

    private static CommandEnvelope<FrameworkCommand> Resumption =>
        BySupervisor(new AnnounceFrameworkResumption(), OfficeDay.MorningAfter(RoundEnd));

    private static CommandEnvelope<FrameworkCommand> Outage =>
        ByPlatform(new InterruptFramework(new(OutageCause.Down, RoundEnd.AddHours(-1), RoundEnd.AddHours(2))), RoundEnd.AddHours(2));

    private static string Snapshot(Framework state) => JsonSerializer.Serialize(state, StateJson.Options);

    private static IEnumerable<string> Encoded(Decision<FrameworkEvent> decision) =>
        Assert.IsType<Decision<FrameworkEvent>.Accepted>(decision).Events.Select(one => EventCodec<FrameworkEvent>.Instance.Encode(one).Body);
}
