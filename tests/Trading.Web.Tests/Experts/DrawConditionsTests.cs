using System.Net.Http.Headers;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Drafts;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Records;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Specialties;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Experts;

/// <summary>
/// Tests special conditions of expert draws: experts shared by other regions, exclusion of recent committee members,
/// and supplementary draws when the reserves run out.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class DrawConditionsTests
{
    private const string North = "north";

    [Fact]
    public async Task Experts_shared_by_another_region_join_the_local_pool_and_the_archive_verifies()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var notifier = await host.NewStaff("测试通知员", Role.Notifier);
        var scenario = new ExpertDrawScenario(tender) { Notifier = notifier };
        scenario = new ExpertDrawScenario(tender) { Notifier = notifier, Conditions = scenario.Conditions with { Lent = [North], Reserve = 12 } };
        await scenario.FillPool();

        // The other region's experts deliberately reuse the local pool's expert numbers, and one person is in both
        // pools.
        Expert[] lent =
        [
            .. ExpertDrawScenario.Experts.Take(5).Select((one, i) => one with { Party = PartyId.Create($"P{i + 100:D17}"), Certificate = Digest.OfUtf8($"north {i}") }),
            ExpertDrawScenario.Experts[11],
        ];
        await tender.Reception.Client.Execute(North, new EnterExperts([.. lent]));
        await tender.Officer.Client.Execute(North, new ApproveExperts([.. lent.Select(one => one.Number)], ExpertDrawScenario.Meeting.AddYears(1)));
        await AssertRefused(nameof(DrawRefusal.DrawPoolNotLent), scenario.Begin);
        await tender.Officer.Client.Execute(North, new OfferShare(
            ExpertDrawScenario.Pool, ["A08"], host.Clock.GetUtcNow(), ExpertDrawScenario.Meeting.AddDays(1)));
        await AssertRefused(nameof(DrawRefusal.DrawPoolNotLent), scenario.Begin);
        await tender.Reception.Client.Execute(North, new AgreeToShare(1));

        await scenario.Begin();
        Assert.Equal((17, 1), ((await scenario.Room).Pool!.Size, (await scenario.Room).Pool!.Excluded));
        await scenario.Draw();
        await host.WaitUntilIdle();
        Assert.NotNull((await scenario.Room).Calls);
        var calls = await notifier.Client.DrawCalls(ExpertDrawScenario.Id);
        Assert.All(CentreClient.OpenContacts(calls, notifier.EncryptionKey).Contacts, one => Assert.NotEmpty(one.Phone));

        host.Clock.MoveTo(ExpertDrawScenario.Meeting);
        await scenario.Release(1);
        await scenario.Release(3);
        await scenario.WaitForStage(DrawStage.Unsealed);
        var names = (await tender.Organiser.Client.DrawnNames(ExpertDrawScenario.Id, "测试")).Names.Select(name => ExpertEntry.Parse(name.Entry)).ToList();
        Assert.Contains(names, one => one.LentBy == North);
        Assert.Contains(names, one => one.LentBy is null);
        using var record = ArchiveKinds.Open(await WaitForArchive(tender));
        var results = await ArchiveVerifier.VerifyAsync(record).ToListAsync();
        Assert.Empty(results.Where(one => one.IsFailed).Select(one => $"{one.Number} {one.Detail}"));
        Assert.Contains("1 listed_twice", results.Single(one => one.Id == "excluded").Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_draw_is_void_if_the_other_region_stops_sharing_its_experts_before_the_pool_is_frozen()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var scenario = new ExpertDrawScenario(tender);
        await scenario.FillPool();
        await tender.Reception.Client.Execute(North, new OfferShare(ExpertDrawScenario.Pool, ["A08"], host.Clock.GetUtcNow(), ExpertDrawScenario.Meeting));
        await tender.Officer.Client.Execute(North, new AgreeToShare(1));
        await tender.Reception.Client.Execute(North, new EnterExperts(ExpertDrawScenario.Experts));
        await tender.Officer.Client.Execute(North, new ApproveExperts([.. ExpertDrawScenario.Experts.Select(one => one.Number)], ExpertDrawScenario.Meeting.AddYears(1)));
        await tender.Organiser.Client.OpenDraw(ExpertDrawScenario.Id, scenario.Conditions with { Lent = [North], LentAlone = true });
        await tender.Officer.Client.Execute(North, new EndShare(1, "对方停止共享"));
        await tender.Supervisor.Client.CountersignDraw(ExpertDrawScenario.Id);
        await scenario.WaitForStage(DrawStage.Void);
        Assert.Equal(DrawRules.PoolNotLent, (await scenario.Room).Void!.Cause);
    }

    [Fact]
    public async Task A_specialty_is_widened_to_its_parent_only_if_it_has_too_few_experts()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;

        // Four experts have the specialty but six are needed. The others have a sibling specialty.
        var scenario = new ExpertDrawScenario(tender) { PoolExperts = [.. ExpertDrawScenario.Experts.Select((one, i) => i < 4 ? one : one with { Specialties = ["A080102"] })] };
        await scenario.FillPool();
        var widened = scenario.Conditions with { Widening = "本专业仅有四名专家" };
        var second = new ExpertDrawScenario(tender) { Number = DrawId.Create("SZ2026-001-E2") };
        await AssertRefused(nameof(DrawRefusal.DrawPoolTooSmall), () => tender.Organiser.Client.OpenDraw(ExpertDrawScenario.Id, scenario.Conditions));
        await AssertRefused(nameof(DrawRefusal.NothingToWiden), () => tender.Organiser.Client.OpenDraw(second.Number, widened with { Specialty = "A080102" }));

        await tender.Organiser.Client.OpenDraw(second.Number, widened);
        await tender.Supervisor.Client.CountersignDraw(second.Number);
        await second.WaitForStage(DrawStage.Rounds);
        Assert.Equal((12, 4), ((await second.Room).Pool!.Size, (await second.Room).Pool!.Own));
        await second.Draw();
        foreach (var page in new[] { $"draws/{second.Number}", $"draws/{second.Number}/sheet" })
        {
            Assert.Contains("本专业仅有四名专家", await Page(host, tender.Supervisor, page), StringComparison.Ordinal);
        }
    }

    [ChromiumFact]
    public async Task The_form_offers_the_parent_specialty_if_experts_are_too_few_and_accepts_several_specialties()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var scenario = new ExpertDrawScenario(tender) { PoolExperts = [.. ExpertDrawScenario.Experts.Select((one, i) => i < 4 ? one : one with { Specialties = ["A080102"] })] };
        await scenario.FillPool();
        await using var browser = await ChromiumLauncher.OpenScope();
        var officer = await UserBrowser.Open(browser, host, width: 360);
        await officer.LogInAndOpen(UserBrowser.KeysOf(tender.Organiser), $"/staff/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/draw");
        var page = officer.Page;
        Assert.False(await page.IsVisibleAsync("#widening"));
        await page.ClickAsync("[data-add-part]");
        await page.FillAsync("#specialty-2", "B01");
        await officer.AssertNoOverflow("draw-parts");
        await page.ClickAsync("[data-remove-part]");
        await page.FillAsync("#specialty", ExpertDrawScenario.Specialty);
        await page.FillAsync("#meeting", DraftContentMapper.Write(ExpertDrawScenario.Meeting)[..16]);
        await officer.ChooseKeyFiles(UserBrowser.KeysOf(tender.Organiser));
        await officer.DoubleClick("#open button[type=submit]");
        await officer.Confirm();
        await page.GetByText("现有 4 人，须有 8 人").WaitForAsync();
        await page.FillAsync("#widening", "本专业仅有四名专家");
        await officer.AssertNoOverflow("draw-widening");
        await page.FillAsync("#take", "2");
        await page.FillAsync("#reserve", "2");
        await officer.DoubleClick("#open button[type=submit]");
        await officer.Confirm();
        await page.GetByText("本专业的备选专家已经足够").WaitForAsync();
        await page.FillAsync("#take", "4");
        await page.FillAsync("#reserve", "0");
        await officer.DoubleClick("#open button[type=submit]");
        await officer.Confirm();
        await page.GetByText("理由：本专业仅有四名专家").WaitForAsync();
        Assert.Empty(officer.Errors);
    }

    [Fact]
    public async Task Exhausted_reserves_lead_to_a_supplementary_draw_that_excludes_experts_already_drawn()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var notifier = await host.NewStaff("测试通知员", Role.Notifier);
        var scenario = new ExpertDrawScenario(tender) { Notifier = notifier };
        await scenario.Open();
        await scenario.Draw();
        var supplement = scenario.Conditions with { Supplements = ExpertDrawScenario.Id, Reserve = 1 };
        var second = DrawId.Create("SZ2026-001-E2");
        await AssertRefused(nameof(DrawRefusal.NothingToSupplement), () => tender.Organiser.Client.OpenDraw(second, supplement));
        await host.WaitUntilIdle();
        Assert.NotNull((await scenario.Room).Calls);
        while ((await notifier.Client.DrawCalls(ExpertDrawScenario.Id)).Waiting is [var place, ..])
        {
            await notifier.Client.Execute(ExpertDrawScenario.Id, new NoteAnswer(place, SeatAnswer.Silent));
        }

        var address = $"/staff/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/draw?supplements={ExpertDrawScenario.Id}";
        await host.WaitUntilIdle();
        Assert.Contains(address, await Page(host, tender.Organiser, "desk"), StringComparison.Ordinal);
        Assert.Contains(address, await Page(host, tender.Organiser, $"draws/{ExpertDrawScenario.Id}"), StringComparison.Ordinal);
        Assert.DoesNotContain(address, await Page(host, tender.Supervisor, $"draws/{ExpertDrawScenario.Id}"), StringComparison.Ordinal);
        Assert.Contains($"data-supplements=\"{ExpertDrawScenario.Id}\"", await Page(host, tender.Organiser, address[1..]), StringComparison.Ordinal);

        await AssertRefused(nameof(DrawRefusal.NothingToSupplement), () => tender.Organiser.Client.OpenDraw(second, supplement with { Take = 4 }));
        await tender.Organiser.Client.OpenDraw(second, supplement);
        await tender.Supervisor.Client.CountersignDraw(second);
        await host.WaitUntilIdle();
        var room = await tender.Supervisor.Client.Draw(second);
        Assert.Equal((7, 5), (room.Pool!.Size, room.Pool.Excluded));
        Assert.Equal(ExpertDrawScenario.Id, Assert.Single(room.Terms.After));
        Assert.DoesNotContain(address, await Page(host, tender.Organiser, "desk"), StringComparison.Ordinal);
        await AssertRefused(nameof(DrawRefusal.NothingToSupplement), () => tender.Organiser.Client.OpenDraw(DrawId.Create("SZ2026-001-E3"), supplement));
    }

    [Fact]
    public async Task An_expert_draw_is_refused_if_its_meeting_precedes_the_bid_opening_or_it_excludes_a_named_person()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var scenario = new ExpertDrawScenario(tender);

        // Try to force an early draw by stating a false evaluation time, weeks before the bid opening.
        await AssertRefused(nameof(DrawRefusal.MeetingBeforeOpening), () => tender.Organiser.Client.OpenDraw(
            scenario.Number, scenario.Conditions with { Meeting = host.Clock.GetUtcNow().AddHours(1) }));
        await scenario.FillPool();
        await AssertRefused(nameof(DrawRefusal.RecusedIsPerson), () => tender.Organiser.Client.OpenDraw(
            scenario.Number, scenario.Conditions with { Recused = [ExpertDrawScenario.Experts[0].Party] }));
    }

    [Fact]
    public async Task Recent_committee_members_are_excluded_if_the_conditions_require_it()
    {
        var tender = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = tender.Host;
        var bidders = tender.Bidders;
        await tender.Reception.Client.Execute(ExpertDrawScenario.Pool, new EnterExperts(ExpertDrawScenario.Experts));
        await tender.Officer.Client.Execute(
            ExpertDrawScenario.Pool, new ApproveExperts([.. ExpertDrawScenario.Experts.Select(one => one.Number)], ExpertDrawScenario.Meeting.AddYears(1)));

        // The members of this committee are the first four experts of the pool.
        await new AwardApiScenario(tender).RunToCommittee(bidders[0]);
        var open = new ExpertDrawScenario(tender).Conditions with
        {
            Meeting = host.Clock.GetUtcNow().AddHours(10), Reserve = 1, Meetings = new RecentMeetings(1, 30, LastCommittee: true),
        };
        await host.WaitUntilIdle();
        Assert.Equal(4, (await Pool(tender)).Members.Count(member => member.Meetings.Length == 1));
        var indicators = host.App.Services.GetRequiredService<IExpertDrawIndex>().IndicatorsOf(TenderApiScenario.Id, TenderApiScenario.Lot);
        Assert.Equal((1, 0), (indicators.MostForTenderee, indicators.EarlyLooks));
        await host.Restart();
        await tender.Organiser.Client.Login(tender.Organiser.Identity);
        await tender.Supervisor.Client.Login(tender.Supervisor.Identity);
        (tender.Organiser.Client.Role, tender.Supervisor.Client.Role) = (Role.Organisation, Role.Supervisor);
        await tender.Organiser.Client.OpenDraw(ExpertDrawScenario.Id, open);
        await tender.Supervisor.Client.CountersignDraw(ExpertDrawScenario.Id);
        await host.WaitUntilIdle();
        var room = await tender.Supervisor.Client.Draw(ExpertDrawScenario.Id);
        Assert.Equal((8, 4), (room.Pool!.Size, room.Pool.Excluded));
        Assert.Equal(tender.Tenderee.Party, room.Terms.Meetings!.Tenderee);
    }

    [Fact]
    public async Task Pages_show_specialty_names_once_a_classification_is_entered()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        await new ExpertDrawScenario(tender).Open();
        Assert.DoesNotContain("测试房屋建筑", await Page(host, tender.Organiser, $"draws/{ExpertDrawScenario.Id}"), StringComparison.Ordinal);
        await tender.Reception.Client.Execute(new EnterSpecialties("测试分类", [new Specialty(ExpertDrawScenario.Specialty, "测试房屋建筑")]));
        await host.WaitUntilIdle();
        foreach (var page in new[] { $"draws/{ExpertDrawScenario.Id}", "draws", $"draws/{ExpertDrawScenario.Id}/sheet", "specialties?words=房屋" })
        {
            Assert.Contains("测试房屋建筑", await Page(host, tender.Organiser, page), StringComparison.Ordinal);
        }
    }

    private static async Task<ExpertPage> Pool(TenderApiScenario tender) => await tender.Officer.Client.ExpertPool(ExpertDrawScenario.Pool);

    /// <summary>Waits for the archive that includes the unsealed names.</summary>
    private static Task<MemoryStream> WaitForArchive(TenderApiScenario tender) => Eventually.WaitFor("the record", async () =>
    {
        try
        {
            await using var content = await tender.Supervisor.Client.DrawRecord(ExpertDrawScenario.Id, "核验");
            var zip = new MemoryStream();
            await content.CopyToAsync(zip);
            using var record = Assert.IsType<ExpertDrawArchive>(ArchiveKinds.Open(new MemoryStream(zip.ToArray())));
            return record.IsUnsealed ? zip : null;
        }
        catch (CentreRefusedException e) when (e.Problem.Status == 404)
        {
            return null;
        }
    });

    private static async Task<string> Page(CentreHost host, TestUser? user, string page)
    {
        using var http = new HttpClient { BaseAddress = host.Url };
        if (user is not null)
        {
            http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", (await user.Client.Login(user.Identity)).Token);
        }

        return System.Net.WebUtility.HtmlDecode(await http.GetStringAsync(page));
    }

    private static async Task AssertRefused(string code, Func<Task> act) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<CentreRefusedException>(act)).Problem.Code);
}
