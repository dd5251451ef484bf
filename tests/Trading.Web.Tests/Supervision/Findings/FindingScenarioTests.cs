using System.Net;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Trading.Evaluation;
using Trading.Grains.Cards;
using Trading.Grains.Documents;
using Trading.Grains.Findings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Supervision.Findings;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Supervision.Findings;

/// <summary>
/// Tests the supervision alerts that the system raises automatically. The scenario follows one tender in March 2027,
/// from its notice until a bidder answers the committee's question about an alert.
/// </summary>
public sealed class FindingScenarioTests
{
    private const string HallAddress = "203.0.113.7";
    private const string OfficeAddress = "198.51.100.9";

    private static readonly DateTimeOffset Day = new(2027, 3, 1, 1, 0, 0, TimeSpan.Zero);
    private static readonly TenderId SecondTender = TenderId.Create("SZ2027-002");
    private static readonly string Tender = $"tenders/{TenderApiScenario.Id}";

    [ChromiumFact]
    public async Task Automatic_checks_raise_alerts_on_the_notice_and_bids_and_the_committee_asks_for_clarification()
    {
        await using var host = await CentreHost.StartFromData(Directory.CreateTempSubdirectory("trading-web-").FullName, Day.AddHours(-1), "--ForwardedHeaders_Enabled=true");
        var scenario = new TenderApiScenario(host) { HasLegacyTerms = true, Day = Day, ManagerOf = _ => "测试项目经理" };
        await scenario.Publish();
        Assert.Contains("资金来源", (await WaitForAlert(host, TenderApiScenario.Id, "notice_gaps")).Finding.Fact.Chinese, StringComparison.Ordinal);
        await AssertMissingAgencyLeaderRaisesOneReminder(scenario);

        var bidders = await Bid_from_a_crowded_hall_and_release_in_one_office(scenario);
        Assert.Contains("异议没有在法定期限内答复", (await WaitForAlert(host, SecondTender, "tenderee_other")).Finding.Fact.Chinese, StringComparison.Ordinal);
        Assert.Equal(2, (await WaitForAlert(host, TenderApiScenario.Id, "same_maker")).Finding.Concerns.Length);
        Assert.Equal(3, (await WaitForAlert(host, TenderApiScenario.Id, "same_staff")).Finding.Concerns.Length);
        Assert.Empty((await Eventually.WaitFor("the clearing", async () => (await ReadFindings(host)).Answers.FirstOrDefault(one => one is { Row: "same_source", Gap: null }))).Hits);

        await using var browser = await ChromiumLauncher.OpenScope();
        await RecordRegistryComparison(await UserBrowser.Open(browser, host), scenario, bidders[0]);
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0], "review_bids");
        await AssertClarificationFromHint(await UserBrowser.Open(browser, host), scenario, committee, bidders[0]);

        // A restart rechecks everything but raises only new alerts.
        var before = (await Alerts(host).Of(TenderApiScenario.Id, default)).Length;
        await host.Restart();
        var page = await scenario.Officer.Client.Upload(new MemoryStream("%PDF-1.4 permit"u8.ToArray()), DocumentClass.Restricted);
        using var officer = await BrowserLikeHttpClient.Of(host, scenario.Officer);
        Assert.Null(await SaveComparison(officer, new(TenderApiScenario.Lot, bidders[1].Party, RegistrySubject.Permit, "测试平台", "许可证 001", "查无此证", true, page)));
        await WaitForAlert(host, TenderApiScenario.Id, "forged_paper");
        Assert.Equal(before + 1, (await Alerts(host).Of(TenderApiScenario.Id, default)).Length);
        using var member = await BrowserLikeHttpClient.Of(host, committee[0]);
        Assert.Equal(HttpStatusCode.NotFound, await member.Get(FindingApi.AddressOf(TenderApiScenario.Id, TenderApiScenario.Lot, page)));
    }

    private static async Task AssertMissingAgencyLeaderRaisesOneReminder(TenderApiScenario scenario)
    {
        var (id, reception, tenderee) = (SecondTender, scenario.Reception, scenario.Tenderee.Identity);
        var agency = await scenario.Host.NewParty("测试招标代理机构", CentreHost.Code(2), PartyKind.Agency, Role.Agency);
        await reception.Client.Execute(id, new RegisterTender("测试桥梁工程", tenderee.Party, agency.Party, "works/2026", true, "发改测试 2 号", [new LotPlan(TenderApiScenario.Lot, "一标段", Money.FromYuan(10_000_000))]));
        await reception.Client.Execute(id, new HandOver(reception.Identity.Sign((await reception.Client.FindTask(id, null, "hand_over"))!.Text!), Role.Organisation, reception.Identity.Certificate.ToPem()));
        var documents = (await reception.Client.Tender(TenderApiScenario.Id)).Documents! with
        {
            Authority = new TenderAuthority("测试监督部门"), Particulars = new NoticeParticulars("桥梁", "全长 80 米", "财政资金", "测试区", "市政资质") { Period = "300 日" },
        };
        var ends = Day.AddDays(22);
        var schedule = new ScheduleRecord(id.Value, 1, null, Notice.DigestOf(documents), Day.AddMinutes(-10), Day.AddHours(1), Day.AddDays(8), ends, ends, 30, "网上开标大厅");
        await scenario.Organiser.Client.Execute(id, new PublishTender(documents, tenderee.Sign(scenario.Policy with { Tender = id.Value }), tenderee.Sign(schedule), [tenderee.Certificate.ToPem()]));

        var alert = await WaitForAlert(scenario.Host, id, "agency_unnamed");
        Assert.Equal(alert.ShownAt, Assert.Single(alert.Pushes).At);
        Assert.Equal(alert.Id, Assert.Single((await agency.Client.Cards(id)).Cards).Id);

        documents = documents with { Particulars = documents.Particulars with { AgencyLeader = "测试负责人" } };
        var changed = schedule with { Number = 2, Supersedes = schedule.Sm3(), Documents = Notice.DigestOf(documents) };
        await scenario.Organiser.Client.Execute(id, new AmendDocuments(documents, tenderee.Sign(changed), "补充项目负责人。", [tenderee.Certificate.ToPem()]));
        await Eventually.WaitFor("the correction", async () => (await Alerts(scenario.Host).Find(alert.Id, default))!.Corrected);

        await reception.Client.StateParticulars(id, new("测试区", "测试法人", "财政", "80 米", "测试部门", "市政", "测试人", "000", true, "2702-990305-04-01-123456"));
        await WaitForAlert(scenario.Host, id, "codes_wrong");
    }

    /// <summary>
    /// Three bidders submit from a hall's IP address, which six other parties also use. Two of them then decrypt from
    /// an office's IP address, which nobody else uses. Also files an objection to the second tender and leaves it
    /// unanswered.
    /// </summary>
    private static async Task<TestUser[]> Bid_from_a_crowded_hall_and_release_in_one_office(TenderApiScenario scenario)
    {
        async Task<TestUser> From(string address, TestUser someone)
        {
            var client = scenario.Host.Client(new ForwardedForHandler(address));
            await client.Login(someone.Identity);
            return someone with { Client = client };
        }

        scenario.Host.Clock.Advance(TimeSpan.FromHours(2));
        var all = new List<TestUser>();
        for (var number = 1; number <= 9; number++)
        {
            all.Add(await scenario.NewBidder(number));
            var inHall = await From(HallAddress, all[^1]);
            if (number <= 3)
            {
                await (await scenario.Seal(inHall, 1, 880_000_000 + (number * number * 7_000_000))).Submit();
            }
        }

        await all[8].Client.Object(SecondTender, null, ["资格条件过高。"]);
        using var officer = await BrowserLikeHttpClient.Of(scenario.Host, scenario.Officer);
        var rules = (await officer.Http.GetFromJsonAsync<TenderFindings>($"api/{Tender}/findings", GrainJson.Options))!.Coverage.Rules;
        Assert.Equal(RuleGap.NotOpened, Assert.Single(rules.Single(rule => rule.Row == "same_source").Gaps).Why);
        Assert.Null((await officer.Read($"{Tender}/findings")).QuerySelector("#compare"));
        var page = await scenario.Officer.Client.Upload(new MemoryStream("%PDF-1.4 early"u8.ToArray()), DocumentClass.Restricted);
        var early = new RegistryComparison(TenderApiScenario.Lot, all[0].Party, RegistrySubject.Record, "测试平台", "三项", "两项", true, page);
        Assert.Equal(("ComparedBidUnopened", "ComparedBidUnopened"), (await SaveComparison(officer, early), await SaveComparison(officer, early with { Bidder = all[8].Party })));
        Assert.Equal("ComparisonPageWrong", await SaveComparison(officer, early with { Page = default }));

        await scenario.Open([await From(OfficeAddress, all[0]), await From(OfficeAddress, all[1]), all[2]]);
        return [.. all.Take(3)];
    }

    private static async Task RecordRegistryComparison(UserBrowser userBrowser, TenderApiScenario scenario, TestUser bidder)
    {
        await userBrowser.LogInAndOpen(UserBrowser.SigningKeyOf(scenario.Officer), $"/{Tender}/findings");
        await userBrowser.Page.SelectOptionAsync("#bid", $"{TenderApiScenario.Lot} {bidder.Party}");
        await userBrowser.Page.FillAsync("#stated", "市政一级 <b>");
        await userBrowser.Page.FillAsync("#registry", "测试监管平台");
        await userBrowser.Page.FillAsync("#published", "市政二级");
        await userBrowser.Page.SelectOptionAsync("#differs", "true");
        foreach (var (bytes, expectedText) in new[] { (RegistryComparison.PageBytes + 1, "不能为空，不超过 5 MB"), (RegistryComparison.PageBytes, "市政一级 <b>") })
        {
            await userBrowser.Page.SetInputFilesAsync("#file", new FilePayload { Name = "page.pdf", MimeType = "application/pdf", Buffer = Encoding.ASCII.GetBytes("%PDF-1.4".PadRight(bytes)) });
            await userBrowser.Page.ClickAsync("#compare button");
            await userBrowser.Page.GetByText(expectedText).WaitForAsync();
        }

        await userBrowser.Page.GetByText("31 条规则中").WaitForAsync();
        await userBrowser.SaveScreenshot("findings");
        await userBrowser.Page.SetViewportSizeAsync(360, 800);
        await userBrowser.AssertNoOverflow("findings-phone");
        Assert.DoesNotContain(await Alerts(scenario.Host).Of(TenderApiScenario.Id, default), alert => alert.Row.Id == "facts_differ");
    }

    private static async Task AssertClarificationFromHint(UserBrowser userBrowser, TenderApiScenario scenario, IReadOnlyList<TestUser> committee, TestUser bidder)
    {
        var leader = committee[(await committee[0].Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Leader!.Value - 1];
        await userBrowser.LogInAndOpen(UserBrowser.SigningKeyOf(leader), $"/{Tender}/lots/{TenderApiScenario.Lot}/evaluation");
        await userBrowser.Page.OpenTab("clarify");
        await userBrowser.Page.ClickAsync("#hints [data-question*='市政']");
        await userBrowser.SaveScreenshot("hints");
        await userBrowser.DoubleClick("#ask_clarification [data-do]");
        await userBrowser.Confirm();
        await UserBrowser.WaitForSuccess(userBrowser.Page.Locator("#hints").GetByText("等待答复"), userBrowser.Page.Locator("#ask_clarification [data-error]"));
        await bidder.Client.AnswerClarification(TenderApiScenario.Id, TenderApiScenario.Lot, 1, ["资质已于上月升级。"]);
        await userBrowser.Page.Locator("#hints").GetByText("资质已于上月升级。").WaitForAsync();
        await userBrowser.Page.SetViewportSizeAsync(360, 800);
        await userBrowser.AssertNoOverflow("hints-phone");
        Assert.Empty(userBrowser.Errors);

        await scenario.Officer.Client.Note(new ConductNote(TenderApiScenario.Id, "unsigned", "投标函第 2 页没有签字。", TenderApiScenario.Lot, [bidder.Party]));
        using var other = await BrowserLikeHttpClient.Of(scenario.Host, committee.First(member => member != leader));
        var hints = await Eventually.WaitFor("the hint that was noted", async () =>
            await other.Http.GetFromJsonAsync<LotHints>($"api/{Tender}/lots/{TenderApiScenario.Lot}/hints", GrainJson.Options) is { Hints.Length: 2 } both ? both : null);
        var hint = hints.Hints.Single(one => one.Row == "facts_differ");
        Assert.Equal(hint.Bidders[0].Question, hint.Bidders[0].Asked!.Text);
        Assert.Equal(HttpStatusCode.OK, await other.Get(FindingApi.AddressOf(TenderApiScenario.Id, TenderApiScenario.Lot, hint.Page!.Value)));
        using var tenderee = await BrowserLikeHttpClient.Of(scenario.Host, scenario.Tenderee);
        Assert.Equal(HttpStatusCode.NotFound, await tenderee.Get($"api/{Tender}/lots/{TenderApiScenario.Lot}/hints"));
    }

    private static Task<string?> SaveComparison(BrowserLikeHttpClient officer, RegistryComparison comparison) =>
        officer.Post($"api/{Tender}/findings/acts/keep_comparison", new { command_id = Guid.NewGuid().ToString("N"), command = comparison });

    private static IAlertService Alerts(CentreHost host) => host.App.Services.GetRequiredService<IAlertService>();

    private static Task<FindingRegister> ReadFindings(CentreHost host) => host.App.Services.GetRequiredService<IGrainFactory>().GetGrain<IFindingsGrain>(TenderApiScenario.Id.Value).Book();

    private static Task<Card> WaitForAlert(CentreHost host, TenderId tender, string row) =>
        Eventually.WaitFor($"the card {row}", async () => (await Alerts(host).Of(tender, default)).SingleOrDefault(alert => alert.Row.Id == row));

    /// <summary>Adds the client's address to each request, as the reverse proxy would.</summary>
    private sealed class ForwardedForHandler(string address) : DelegatingHandler(new HttpClientHandler())
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            request.Headers.Add("X-Forwarded-For", address);
            return base.SendAsync(request, cancellationToken);
        }
    }
}
