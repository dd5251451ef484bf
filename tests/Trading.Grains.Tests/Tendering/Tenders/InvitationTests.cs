using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Tenders.Support.ShortlistScenarios;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Invited tenders (邀请招标) and tenders that follow a shortlist: choosing or drawing invitees, and keeping them
/// confidential.
/// </summary>
public sealed class InvitationTests
{
    private const string Works = "works-invited/2026";

    private const string Procured = "procurement-invited/2026";

    private const string DrawArticle = "政府采购货物和服务招标投标管理办法 第十四条";

    private static readonly ImmutableArray<string> TwoWitnesses = ["测试甲", "测试乙"];

    private static readonly LotTerms WorksTerms = TestTenderTerms.LotTerms with { Bond = Money.Zero };

    private static readonly Dictionary<string, (string Pack, ProcurementMethod? After, ListInvitees List, Refusal Refusal, string? Article)> InvalidLists = new()
    {
        ["an open tender"] = ("works/2026", null, Chosen(0, 1, 2), TenderRefusal.NotOfThisMethod, "docs/concepts/methods/invitations.md"),
        ["two for works"] = (Works, null, Chosen(0, 1), TenderRefusal.TooFewInvitees, "招标投标法 第十七条"),
        ["a draw for works"] = (Works, null, Chosen(0, 1, 2, 3, 4, 5) with { Take = 3 }, TenderRefusal.InviteesNotDrawn, "发改法规规〔2022〕1117号"),
        ["chosen in procurement"] = (Procured, null, Chosen(0, 1, 2), TenderRefusal.InviteeSourceOther, DrawArticle),
        ["three of five who were recommended"] = (Procured, null, Drawn(InviteeSource.Recommended, 5), TenderRefusal.InviteePoolTooSmall, DrawArticle),
        ["three of five from the pool"] = (Procured, null, Drawn(InviteeSource.Pool, 5), TenderRefusal.InviteePoolTooSmall, DrawArticle),
        ["two of six"] = (Procured, null, Drawn(InviteeSource.Pool, 6) with { Take = 2 }, TenderRefusal.TooFewInvitees, DrawArticle),
        ["no number"] = (Procured, null, Drawn(InviteeSource.Pool, 6) with { Take = null }, TenderRefusal.TooFewInvitees, DrawArticle),
        ["the greatest number"] = (Procured, null, Drawn(InviteeSource.Pool, 6) with { Take = int.MaxValue }, TenderRefusal.InviteePoolTooSmall, DrawArticle),
        ["one witness twice"] = (Procured, null, Drawn(InviteeSource.Pool, 6) with { Witnesses = ["测试甲", "测试甲"] }, TenderRefusal.InviteeWitnessesMissing, DrawArticle),
        ["a list that no lot made"] = (Procured, null, Drawn(InviteeSource.Shortlist, 5), TenderRefusal.InviteeSourceOther, DrawArticle),
        ["others after a prequalification"] = ("works/2026", ProcurementMethod.Prequalification, Chosen(0, 1, 2), TenderRefusal.InviteeSourceOther, "招标投标法实施条例 第三十六条"),
        ["a draw for an open tender after one"] =
            ("procurement/2026", ProcurementMethod.Prequalification, Drawn(InviteeSource.Shortlist, 5), TenderRefusal.InviteesNotDrawn, "政府采购货物和服务招标投标管理办法 第二十一条"),
        ["one company twice"] = (Works, null, Chosen(0, 1, 1), TenderRefusal.InviteesMalformed, null),
        ["the tenderee itself"] = (Works, null, Chosen() with { Parties = [.. Of(0, 1), new(TestParticipants.TendereeCode)] }, TenderRefusal.InviteesMalformed, null),
        ["a mistyped code"] = (Works, null, Chosen() with { Parties = [.. Of(0, 1), new(new PartyId("91440300MA5TEST00O"))] }, TenderRefusal.InviteesMalformed, null),
        ["recommended without a reason"] =
            (Procured, null, Drawn(InviteeSource.Recommended, 6) with { Parties = [.. Of(0, 1, 2, 3, 4), new(TestParticipants.Code(106))] }, TenderRefusal.InviteesMalformed, null),
        ["one more than the limit"] = (Works, null, Chosen([.. Enumerable.Range(0, ListInvitees.MaximumInvitees + 1)]), TenderRefusal.InviteesMalformed, null),
        ["no list at all"] = (Works, null, Chosen() with { Parties = null }, TenderRefusal.TooFewInvitees, "招标投标法 第十七条"),
    };

    public static TheoryData<string> Faults => [.. InvalidLists.Keys];

    [Theory]
    [MemberData(nameof(Faults))]
    public void An_unlawful_invitee_list_is_refused_with_its_article(string fault)
    {
        var (pack, after, list, expected, article) = InvalidLists[fault];

        var refusal = Refusal(Registered(pack, after), Tenderee, list);

        Assert.Equal((expected.Code, article), (refusal.Code, refusal.Article));
    }

    [Fact]
    public void A_list_of_five_prequalified_suppliers_is_enough_for_drawing_three_invitees() =>
        Assert.True(LotOf(Registered(Procured, ProcurementMethod.Prequalification).When(Tenderee, Drawn(InviteeSource.Shortlist, 5))).Invitation.AwaitsDraw());

    [Fact]
    public void A_tender_with_drawn_invitees_cannot_be_published_before_the_draw_and_its_invitee_list_cannot_be_replaced()
    {
        var registered = Registered(Procured).At(TestTenderTerms.Published);
        var listed = registered.When(Tenderee, Drawn(InviteeSource.Pool, 6));
        var drawn = TenderStageFixture.Draw(listed);

        Assert.Equal(["list_invitees"], TasksOf(registered, Tenderee));
        Assert.All(new[] { registered, listed }, scenario => scenario.AssertRefused(TenderRefusal.InviteesMissing, TenderStageFixture.Host, Notice(UnitPriced)));
        Assert.Empty(TasksOf(registered, TenderStageFixture.Host));
        Assert.All(new[] { 1, 2, 3 }, party => Assert.Equal(["commit_draw"], TasksOf(listed, TenderStageFixture.DrawActor(party))));
        Assert.All(new[] { listed, drawn }, scenario => scenario.AssertRefused(TenderRefusal.InviteesListedAlready, Tenderee, Drawn(InviteeSource.Pool, 7)));
        drawn.AssertRefused(TenderRefusal.WrongStage, TenderStageFixture.Host, TenderStageFixture.Commit(listed, 1));
        Assert.Equal(["publish_tender"], TasksOf(drawn, TenderStageFixture.Host));
        Assert.Single(drawn.Then(TenderStageFixture.Host, Notice(UnitPriced)));
    }

    [Fact]
    public void Companies_are_invited_in_the_drawn_order_and_public_data_does_not_reveal_how_many_were_eligible()
    {
        var few = TenderStageFixture.Draw(Registered(Procured).When(Tenderee, Drawn(InviteeSource.Pool, 6)));
        var many = TenderStageFixture.Draw(Registered(Procured).When(Tenderee, Drawn(InviteeSource.Pool, 100) with { Take = 9 }));

        var order = LotOf(few).Invitation.Draw.Result!.Order;
        Assert.Equal(Enumerable.Range(1, 100), order.Order());
        Assert.Equal(order.Where(place => place <= 6).Take(3).Select(place => TestParticipants.Code(100 + place)), LotOf(few).Invitation.Invited().Select(one => one.Party));
        Assert.Equal(9, LotOf(many).Invitation.Invited().Count());
        // The signatures are removed before comparing, because they differ on each run.
        Assert.Equal(StripSignatures(PublicDataOf(few)), StripSignatures(PublicDataOf(many)));
    }

    [Theory]
    [InlineData(Works, null, InviteeSource.Chosen, "招标投标法 第十七条")]
    [InlineData("works/2026", ProcurementMethod.Prequalification, InviteeSource.Shortlist, "招标投标法实施条例 第三十六条")]
    [InlineData("works/2026", ProcurementMethod.Proposals, InviteeSource.Shortlist, "招标投标法实施条例 第三十条")]
    public void An_uninvited_bidder_is_refused_and_has_no_task(string pack, ProcurementMethod? after, InviteeSource source, string article)
    {
        var scenario = Published(Registered(pack, after).When(Tenderee, Chosen(0, 1, 2) with { Source = source }), WorksTerms);
        SubmitBid BidOf(int n) => TestBids.Submit(TestParticipants.Bidders[n], documents: scenario.State.Notice!.DocumentsSm3);

        var refusal = Refusal(scenario, TenderStageFixture.BidderActor(3), BidOf(3));

        Assert.Equal((nameof(TenderRefusal.NotInvited), article), (refusal.Code, refusal.Article));
        Assert.Empty(TasksOf(scenario, TenderStageFixture.BidderActor(3)));
        Assert.Equal(["submit_bid"], TasksOf(scenario, TenderStageFixture.BidderActor(2)));
        Assert.IsType<BidSubmitted>(Assert.Single(scenario.Then(TenderStageFixture.BidderActor(2), BidOf(2))));
    }

    [Fact]
    public void An_invitees_reply_is_hidden_from_other_invitees_and_declining_does_not_prevent_bidding()
    {
        var published = Published(Registered(Works).When(Tenderee, Chosen(0, 1, 2, 3)), WorksTerms);
        var (accept, decline) = (new AnswerInvitation(TestTenderTerms.Lot, Accepts: true), new AnswerInvitation(TestTenderTerms.Lot, Accepts: false));
        var answered = published.When(TenderStageFixture.BidderActor(0), accept).When(TenderStageFixture.BidderActor(1), accept).When(TenderStageFixture.BidderActor(1), decline);
        IEnumerable<bool?> VisibleTo(Actor actor) => InvitationViews.For(answered.State, actor).SelectMany(list => list.Lines).Select(line => line.Reply?.Accepts);

        Assert.Equal([true, false, null, null], VisibleTo(Tenderee));
        Assert.Equal([false], VisibleTo(TenderStageFixture.BidderActor(1)));
        Assert.Equal([null], VisibleTo(TenderStageFixture.BidderActor(2)));
        Assert.Equal(PublicDataOf(published), PublicDataOf(answered));
        var opened = TenderStageFixture.Begin(TenderStageFixture.Close(QuotationScenarios.Submitted(answered, 3)));
        Assert.Equal([true, false, null, null], TenderViews.Of(opened.State)!.Lots[0].Invitation!.List!.Lines.Select(line => line.Reply?.Accepts));

        answered.AssertRefused(TenderRefusal.NotedAlready, TenderStageFixture.BidderActor(0), accept);
        answered.AssertRefused(TenderRefusal.NotInvited, TenderStageFixture.BidderActor(4), accept);
        TenderStageFixture.Published.AssertRefused(TenderRefusal.NotOfThisMethod, TenderStageFixture.BidderActor(0), accept);
        Assert.IsType<Decision<TenderEvent>.Refused>(answered.At(TestTenderTerms.Deadline).Decide(TenderStageFixture.BidderActor(2), accept));
        answered.When(TenderStageFixture.BidderActor(1), accept).When(TenderStageFixture.BidderActor(1), decline).When(TenderStageFixture.BidderActor(1), accept)
            .AssertRefused(TenderRefusal.TooManyInvitationReplies, TenderStageFixture.BidderActor(1), decline);
    }

    [Fact]
    public void The_invitee_list_becomes_public_only_when_the_bid_opening_begins()
    {
        var listed = Registered(Works).When(Tenderee, Chosen(0, 1, 2, 3));
        var published = Published(listed, WorksTerms);
        var (closed, failed) = (TenderStageFixture.Close(QuotationScenarios.Submitted(published, 3)), TenderStageFixture.Close(QuotationScenarios.Submitted(published, 2)));
        ImmutableArray<InviteeLine>? VisibleTo(TenderScenario scenario, Actor actor) => InvitationViews.For(scenario.State, actor).SingleOrDefault()?.Lines;

        foreach (var scenario in new[] { listed, published, closed, failed })
        {
            Assert.All(TestParticipants.Bidders, bidder => Assert.DoesNotContain(bidder.Party.Value, PublicDataOf(scenario), StringComparison.Ordinal));
            Assert.All(new[] { TenderStageFixture.Host, TenderStageFixture.CustodianActor(1), TenderStageFixture.BidderActor(4), TestParticipants.Stranger.As(Role.Tenderee) }, actor => Assert.Null(VisibleTo(scenario, actor)));
            Assert.All(new[] { Tenderee, TestParticipants.Supervisor.As(Role.Supervisor) }, actor => Assert.Equal(4, VisibleTo(scenario, actor)!.Value.Length));
        }

        Assert.Null(VisibleTo(listed, TenderStageFixture.BidderActor(0)));
        Assert.Equal([TestParticipants.Bidders[0].Party], VisibleTo(published, TenderStageFixture.BidderActor(0))!.Value.Select(line => line.Party));
        Assert.Equal(4, TenderViews.Of(TenderStageFixture.Begin(closed).State)!.Lots[0].Invitation!.List!.Lines.Length);
    }

    [Theory]
    [InlineData("quotation/2026", ProcurementMethod.Prequalification)]
    [InlineData("works-proposals/2026", ProcurementMethod.Prequalification)]
    [InlineData("procurement/2026", ProcurementMethod.Framework)]
    public void Registration_is_refused_if_its_procurement_method_cannot_follow_the_earlier_shortlisting_procedure(string pack, ProcurementMethod after) =>
        TenderScenario.Empty.AssertRefused(TenderRefusal.NotOfThisMethod, TestParticipants.Reception.As(Role.Reception), Registration(pack, after));

    private static string StripSignatures(string json) => string.Concat(json.Split("\"value\":\"").Select((part, i) => i == 0 ? part : part[part.IndexOf('"', StringComparison.Ordinal)..]));

    private static ListInvitees Chosen(params int[] bidders) => new(TestTenderTerms.Lot, InviteeSource.Chosen, Of(bidders));

    private static ListInvitees Drawn(InviteeSource source, int listed) => new(TestTenderTerms.Lot, source, Of([.. Enumerable.Range(0, listed)]), 3, TwoWitnesses);
}
