using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Demo;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Parties;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Experts;

/// <summary>Forming a committee from drawn experts. Conflicts of interest use the employers recorded in the pool.</summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class CommitteeDrawTests
{
    [Fact]
    public async Task Experts_named_before_the_bid_opening_are_rechecked_for_conflicts_when_the_opening_begins()
    {
        var tender = await TenderApiScenario.Start(SavedStage.BidsSubmitted);
        await using var host = tender.Host;
        var bidders = tender.Bidders;
        host.Clock.MoveTo(TenderApiScenario.Deadline.AddHours(-5));

        // All but two experts work for a bidder or its parent, so any draw produces a conflict.
        var parent = PartyId.Create(CentreHost.Code(750));
        await DeclareControllers(bidders[0], parent);
        await FillPool(tender, [.. ExpertDrawScenario.Experts.Select((one, i) => i > 1 ? one with { Employer = i % 2 == 0 ? bidders[0].Party : parent } : one)]);
        var scenario = new ExpertDrawScenario(tender);
        scenario = new ExpertDrawScenario(tender) { Conditions = scenario.Conditions with { Meeting = TenderApiScenario.Deadline.AddMinutes(20), Reserve = 9 } };
        await scenario.Begin();
        await scenario.Draw();
        host.Clock.MoveTo(TenderApiScenario.Deadline.AddMinutes(-5));
        await scenario.Release(1);
        await scenario.Release(3);
        await scenario.WaitForStage(DrawStage.Unsealed);
        Assert.Contains(await Seated(host), one => one.Employer is not null);

        await ActionFormBrowserTests.Begin(tender);
        await host.WaitUntilIdle();
        var free = await Seated(host);
        Assert.Equal(2, free.Length);
        Assert.All(free, one => Assert.Null(one.Employer));
    }

    [Fact]
    public async Task The_committee_form_preselects_drawn_experts_takes_their_employers_from_the_expert_pool_and_logs_access()
    {
        var tender = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = tender.Host;
        var bidders = tender.Bidders;
        await new AwardApiScenario(tender).Confirm(bidders[0]);
        var people = new List<TestUser>();
        for (var number = 1; number <= 10; number++)
        {
            people.Add(await host.NewParty($"测试在册专家{number}", $"P{number:D17}", PartyKind.Expert, Role.Expert));
        }

        // Simulate experts imported from a list, who have placeholder party ids and no certificates yet.
        await FillPool(tender, [.. people.Select((_, i) => PartyId.Create($"P{100 + i:D17}")).Select((party, i) => ExpertDrawScenario.Experts[i] with
        {
            Party = party, Certificate = Expert.NoCertificate(party), Name = $"测试在册专家{i + 1}", Employer = PartyId.Create(CentreHost.Code(700 + i)),
        })]);
        var meeting = host.Clock.GetUtcNow().AddHours(2);
        var scenario = new ExpertDrawScenario(tender);
        var notifier = await host.NewStaff("测试通知员", Role.Notifier);
        scenario = new ExpertDrawScenario(tender)
        {
            Conditions = scenario.Conditions with { Meeting = meeting, Take = 5, Reserve = 3 }, Notifier = notifier,
        };
        await scenario.Begin();
        await scenario.Draw();

        // Four of the eight drawn experts decline, which leaves one seat vacant. The tenderee's representative will take it.
        await host.WaitUntilIdle();
        for (var call = 0; call < 8; call++)
        {
            var place = (await notifier.Client.DrawCalls(ExpertDrawScenario.Id)).Waiting[0];
            NoteAnswer answer = call < 4 ? new(place, SeatAnswer.Declines, "出差") : new(place, SeatAnswer.Accepts);
            await notifier.Client.Execute(ExpertDrawScenario.Id, answer);
        }

        Assert.Empty(await GetPreselected(host, tender.Organiser));
        Assert.Empty(await GetAccessReasons(host, tender.Organiser));
        host.Clock.MoveTo(meeting);
        await scenario.Release(1);
        await scenario.Release(3);
        await scenario.WaitForStage(DrawStage.Unsealed);

        var seated = await BindCertificates(tender, await Seated(host), people);
        var ticked = await Eventually.WaitFor("the drawn to be ticked", async () => await GetPreselected(host, tender.Organiser) is { Length: > 0 } found ? found : null);
        Assert.Equal(
            seated.Select(one => (one.Certificate.ToString(), one.Employer!.Value.Value)).Order(), ticked.Order());
        Assert.Equal(["组建评标委员会"], (await GetAccessReasons(host, tender.Organiser)).Distinct());

        // The officer submits the members without employers, so the server must take the employers from the expert
        // pool.
        var members = DemoCommittee.ChooseMembers(
            [.. seated.Select(one => people.Single(person => person.Party == one.Party).Identity), tender.Tenderee.Identity], tender.Tenderee.Party);
        Task<ActAnswer> Form() => tender.Organiser.Client.FormCommittee(
            TenderApiScenario.Id, TenderApiScenario.Lot, members, tender.Officer.Encryption, tender.Supervisor.Encryption);

        // Make one committee member's employer the controller of a bidder. The committee must be refused until that
        // control is removed.
        await DeclareControllers(bidders[1], seated[0].Employer!.Value);
        Assert.Equal(nameof(TenderRefusal.CommitteeConflict), (await Assert.ThrowsAsync<CentreRefusedException>(Form)).Problem.Code);
        await DeclareControllers(bidders[1]);
        Assert.Equal((true, true), await AsksForSupplement());
        await Form();
        Assert.Equal((false, false), await AsksForSupplement());
        var formed = (await host.App.Services.GetRequiredService<IGrainFactory>().GetGrain<ITenderGrain>(TenderApiScenario.Id.Value).EvaluationDossier(TenderApiScenario.Lot))!;
        Assert.Equal(
            seated.Select(one => (one.Certificate, one.Employer)),
            formed.Members.Where(one => one.Kind == MemberKind.Expert).Select(one => (one.Certificate, one.Employer)));

        async Task<(bool Inbox, bool Today)> AsksForSupplement()
        {
            await host.WaitUntilIdle();
            using var browser = await BrowserLikeHttpClient.Of(host, tender.Organiser);
            return (await Asks("desk"), await Asks("today"));

            async Task<bool> Asks(string page) =>
                (await browser.Read(page)).Body!.TextContent.Contains("补充抽取专家", StringComparison.Ordinal);
        }
    }

    /// <summary>
    /// Checks that experts without certificates cannot form a committee, because members must be able to log in. Then
    /// has each drawn expert bind a certificate through an invitation for their expert number.
    /// </summary>
    private static async Task<List<ExpertEntry>> BindCertificates(TenderApiScenario tender, ExpertEntry[] drawn, List<TestUser> people)
    {
        var (tenderee, bound) = (tender.Tenderee, new List<ExpertEntry>());
        var refused = await Assert.ThrowsAsync<CentreRefusedException>(() => tender.Organiser.Client.FormCommittee(
            TenderApiScenario.Id, TenderApiScenario.Lot,
            [
                .. drawn.Select(one => new CommitteeMember(one.Certificate, one.Party, MemberKind.Expert, null)),
                new CommitteeMember(tenderee.Identity.Certificate.Id, tenderee.Party, MemberKind.TendereeRepresentative, tenderee.Party),
            ],
            tender.Officer.Encryption, tender.Supervisor.Encryption));
        Assert.Equal(nameof(ExpertRefusal.SeatUnbound), refused.Problem.Code);
        await tender.Reception.Client.Login(tender.Reception.Identity);
        foreach (var one in drawn)
        {
            var person = people.Where((_, i) => one.Name == $"测试在册专家{i + 1}").Single();
            await Bind(tender, person, one.Number, $"DOOR-0000-0000-000{one.Name[^1]}");
            bound.Add(one with { Party = person.Party, Certificate = person.Identity.Certificate.Id });
        }

        return bound;
    }

    /// <summary>
    /// Has reception invite a pool expert, then has the given user accept the invitation, which links the user's
    /// certificate to that expert.
    /// </summary>
    private static async Task Bind(TenderApiScenario tender, TestUser person, ExpertNumber number, string code)
    {
        await tender.Reception.Client.Execute(ExpertDrawScenario.Pool, new InviteExperts(
            [new ExpertInvitation(number, InvitationCode.DigestOf(code)!.Value)], tender.Host.Clock.GetUtcNow().AddDays(1)));
        await person.Client.Login(person.Identity);
        await person.Client.BindExpert((await person.Client.Invitation(code)).Pool, code);
    }

    [Fact]
    public async Task Two_draws_for_one_committee_select_at_most_one_expert_per_employer()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        host.Clock.MoveTo(ExpertDrawScenario.Meeting.AddHours(-20));

        // Two experts per employer.
        await FillPool(tender, [.. ExpertDrawScenario.Experts.Select((one, i) => one with { Employer = PartyId.Create(CentreHost.Code(700 + (i / 2))) })]);
        var scenario = new ExpertDrawScenario(tender);
        var terms = scenario.Conditions with { Take = 1, Reserve = 1, OnePerEmployer = true };
        scenario = new ExpertDrawScenario(tender) { Conditions = terms };
        await scenario.Begin();
        await scenario.Draw();
        var second = new ExpertDrawScenario(tender) { Number = DrawId.Create("SZ2026-001-E2"), Conditions = terms };
        await second.Begin();

        // The second draw excludes every expert who shares an employer with the first draw's two experts: two or four
        // of the twelve.
        Assert.Contains(((await second.Room).Pool!.Size, (await second.Room).Pool!.Excluded), new[] { (10, 2), (8, 4) });
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_expert_selected_by_two_draws_is_dropped_from_the_second_once_both_results_are_unsealed(bool isRestarted)
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        host.Clock.MoveTo(ExpertDrawScenario.Meeting.AddHours(-20));

        // The first draw selects all four experts in the pool. The second draw cannot exclude them, because their names
        // are unknown when its candidate list is fixed. Either the first draw has not run yet, or a restart has cleared
        // its result from memory.
        await FillPool(tender, [.. ExpertDrawScenario.Experts.Take(4)]);
        var terms = new ExpertDrawScenario(tender).Conditions with { Take = 2, Reserve = 2 };
        var first = new ExpertDrawScenario(tender) { Conditions = terms };
        await first.Begin();
        if (isRestarted)
        {
            await first.Draw();
            await host.Restart();
            await tender.Reception.Client.Login(tender.Reception.Identity);
            await tender.Officer.Client.Login(tender.Officer.Identity);

            // One expert from the first draw gets a new party id before the second draw, and must still be recognised
            // as the same person.
            var person = await host.NewParty(ExpertDrawScenario.Experts[0].Name, "P00000000000000900", PartyKind.Expert, Role.Expert);
            await Bind(tender, person, ExpertDrawScenario.Experts[0].Number, "DOOR-0000-0000-0009");
        }

        await FillPool(tender, [.. ExpertDrawScenario.Experts.Skip(4).Take(2)]);
        var second = new ExpertDrawScenario(tender) { Number = DrawId.Create("SZ2026-001-E2"), Conditions = terms with { Take = 3, Reserve = 3 } };
        await second.Begin();
        Assert.Equal([ExpertDrawScenario.Id], (await second.Room).Pool!.Unknown!.Value.AsEnumerable());
        await second.Draw();
        if (!isRestarted)
        {
            await first.Draw();
        }

        host.Clock.MoveTo(ExpertDrawScenario.Meeting);
        foreach (var scenario in new[] { second, first })
        {
            await scenario.Release(1);
            await scenario.Release(3);
            await scenario.WaitForStage(DrawStage.Unsealed);
        }

        await host.WaitUntilIdle();
        var seated = await Seated(host, second.Number);
        Assert.Equal(["TEST-E0005", "TEST-E0006"], seated.Select(one => one.Number.Value).Order(StringComparer.Ordinal));
        Assert.Equal(1, (await second.Room).Missing);
        Assert.Equal(2, (await Seated(host)).Length);
    }

    private static async Task FillPool(TenderApiScenario tender, ImmutableArray<Expert> experts)
    {
        (tender.Organiser.Client.Role, tender.Tenderee.Client.Role, tender.Supervisor.Client.Role) = (Role.Organisation, Role.Tenderee, Role.Supervisor);
        await tender.Reception.Client.Execute(ExpertDrawScenario.Pool, new EnterExperts(experts));
        await tender.Officer.Client.Execute(
            ExpertDrawScenario.Pool, new ApproveExperts([.. experts.Select(one => one.Number)], ExpertDrawScenario.Meeting.AddYears(1)));
    }

    private static async Task<ExpertEntry[]> Seated(CentreHost host, DrawId? draw = null) =>
        [.. (await host.App.Services.GetRequiredService<IGrainFactory>().GetGrain<IDrawGrain>((draw ?? ExpertDrawScenario.Id).Value).Dossier())!.SeatedExperts];

    /// <summary>Has a company declare the parties that control it.</summary>
    private static async Task DeclareControllers(TestUser company, params PartyId[] controllers)
    {
        await company.Client.Login(company.Identity);
        await company.Client.Execute(company.Party, new StateControl([.. controllers], "测试负责人"));
    }

    private static async Task<(string Certificate, string Employer)[]> GetPreselected(CentreHost host, TestUser officer)
    {
        using var client = await BrowserLikeHttpClient.Of(host, officer);
        var experts = (await client.Read("desk")).QuerySelectorAll("[data-name=members] [data-content*=expert]")
            .Select(row => (Row: row, Sent: JsonNode.Parse(row.GetAttribute("data-content")!)!)).ToArray();
        Assert.NotEmpty(experts);
        Assert.All(experts, one => Assert.DoesNotContain($"专家编号 {one.Sent["party"]}", one.Row.TextContent, StringComparison.Ordinal));
        return
        [
            .. from one in experts
               where one.Row.QuerySelector("[checked]") is not null && one.Row.QuerySelector("[data-name=employer]") is null
               select ($"{one.Sent["certificate"]}", $"{one.Sent["employer"]}"),
        ];
    }

    /// <summary>The reasons logged for accessing drawn names.</summary>
    private static async Task<string?[]> GetAccessReasons(CentreHost host, TestUser officer) =>
    [
        .. (await host.App.Services.GetRequiredService<IAccessHistory>().Newest(officer.Party, 200)).OfType<AccessEvent.ContentViewed>()
            .Where(access => access.Door == "drawn_names").Select(access => access.Reason),
    ];
}
