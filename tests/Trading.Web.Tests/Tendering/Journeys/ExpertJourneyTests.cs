using System.Globalization;
using System.IO.Compression;
using System.Net;
using DocumentFormat.OpenXml.Packaging;
using Microsoft.Data.Sqlite;
using Microsoft.Playwright;
using Trading.Demo;
using Trading.Demo.BidDocuments;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Deposits;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Survey;

namespace Trading.Web.Tests.Tendering.Journeys;

/// <summary>
/// Browser test in which five committee members evaluate eight bids. One bidder paid no deposit, one lacks a safety
/// licence, and two collude.
/// </summary>
[Trait(TestTier.Gate, "true")]
public sealed class ExpertJourneyTests
{
    private const string Deposit = "terms:deposit", Licence = "notice:2", Collusion = "law.unlawful";

    private static readonly string Room = $"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/evaluation";

    private readonly List<TestUser> _bidders = [];

    private PartyId Unpaid => _bidders[2].Party;

    private PartyId Unlicensed => _bidders[4].Party;

    private PartyId[] Colluders => [_bidders[5].Party, _bidders[6].Party];

    [ChromiumFact]
    public async Task The_evaluation_page_shows_a_missing_deposit_a_missing_licence_and_collusion_to_every_member()
    {
        await using var host = await CentreHost.StartNew(
            "--Log:Interval=00:00:01", "--Limits:DoorRequestsPerMinute=100000", "--Limits:RequestsPerMinute=100000");
        var (scenario, ledger) = await OpenBids(host);
        var award = new AwardApiScenario(scenario);
        var committee = await award.RunToCommittee(_bidders[0], "review_bids");
        await Eventually.WaitFor("bid checking", async () => await View(committee[0]) is { Findings.IsEmpty: false } room ? room : null);
        await using var browser = await ChromiumLauncher.OpenScope();
        var members = await Task.WhenAll(committee.Select(member => OpenRoomAs(browser, host, member)));
        var chair = members[0];

        await CheckLateStatementResetsPass(chair, ledger);
        await CheckViewerSize(chair);
        await Task.WhenAll(members.Select(Review));
        var supervisor = await OpenRoomAs(browser, host, scenario.Supervisor);
        await Discuss(members[1], chair, supervisor);
        await CloseReview(chair, committee[0], host);

        await CheckDraftSurvivesOutage(chair, committee[0]);
        await CheckDraftSync(chair, await OpenRoomAs(browser, host, committee[0]), host, committee, scenario.Supervisor);
        await Task.WhenAll(members[..4].Select(Score));
        Assert.True(await View(scenario.Supervisor) is { Marks.IsEmpty: true, Reasons.IsEmpty: true });
        await members[1].Page.Locator("#calculation").AssertCount(0);
        await Score(members[4], 4);
        await members[1].Page.Locator("#calculation .rank").AssertCount(4);
        await supervisor.Page.Locator(".score-reason").AssertContainsText("管线保护措施具体 施工组织设计.pdf 第 1 页");
        await supervisor.AssertNoOverflow("workspace-supervisor");
        await AnswerFindings(chair, committee[0], scenario.Supervisor);
        await SubmitForm(chair, "file_report");
        await Task.WhenAll(members.Select(async user =>
        {
            await user.Page.OpenTab("report");
            await user.Page.CheckAsync("#sign_report-agrees-true");
            await SubmitForm(user, "sign_report");
        }));

        Assert.All(members, user => Assert.True(user.Errors.Count == 0, string.Join('\n', user.Errors)));
        await Task.WhenAll(members[1..].Append(supervisor).Select(user => user.Page.CloseAsync()));
        await CheckReevaluationNotice(chair, scenario);
        await award.Appoint(committee);
        await award.RunToResult(_bidders[0], committee);
        await ApproveChangedFirstPlace(scenario);
        await award.RunToAward();
        await Eventually.WaitFor("the drafts' deletion", async () => await StoredDrafts(host) == 0 ? "" : null);
        using var archive = TenderArchive.Open(await award.Archive(isRestricted: true));
        Assert.Empty((await DemoRunnerTests.Verify(archive)).Where(check => check.IsFailed).Select(check => check.Detail));
    }

    /// <summary>The tenderee ordered the re-evaluation, so another first place waits for the supervisor.</summary>
    private static async Task ApproveChangedFirstPlace(TenderApiScenario scenario)
    {
        var supervisor = scenario.Supervisor.Client;
        foreach (var hold in (await supervisor.Mine(TenderApiScenario.Id)).Holds ?? [])
        {
            Assert.Equal(HeldActKind.Reevaluation, Assert.Single(hold.Acts).Kind);
            await supervisor.Execute(TenderApiScenario.Id, new AnswerHold(hold.Lot, hold.Number, IsApproved: true, "评分畸低属实"));
        }
    }

    private static async Task CheckReevaluationNotice(UserBrowser user, TenderApiScenario scenario)
    {
        await user.Page.Locator("[data-evaluation-over]").AssertCount(1);

        // The room's reload is held until the committee is gone, so that it returns a page without cards.
        var reload = new TaskCompletionSource<IRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        await user.Page.RouteAsync(url => url.Contains("part=room", StringComparison.Ordinal), route => reload.TrySetResult(route));
        await user.Page.DispatchEventAsync("[data-room]", "done");
        var held = await reload.Task.WaitAsync(TimeSpan.FromMinutes(1));
        await scenario.Tenderee.Client.Execute(TenderApiScenario.Id, new OrderReevaluation(TenderApiScenario.Lot, "marks", "测试：评分畸低"));
        await user.Page.Locator(".link-lost:visible").AssertContainsText("已决定重新评审，下一步由交易中心组织科组建");
        await user.Page.Locator("[data-evaluation-over]").AssertCount(0);
        await user.Page.RunAndWaitForRequestFinishedAsync(() => held.ContinueAsync(), new() { Predicate = request => request == held.Request });
        await user.Page.EvaluateAsync("() => new Promise(resolve => requestIdleCallback(resolve))");
        Assert.Empty(user.Errors);
        await user.Page.CloseAsync();
    }

    private async Task CheckLateStatementResetsPass(UserBrowser user, DepositLedgerScenario ledger)
    {
        var page = user.Page;
        await page.WaitForEvidence();
        await page.ClickAsync("[data-layout=table]");
        await page.Cell(Deposit, Unpaid).AssertContainsText("尚无银行对账结果");
        await page.Locator("[data-matrix] [data-cell=pass]").AssertCount(0);
        await page.ClickAsync("#review_bids [data-do]");
        await page.Locator("#review_bids [data-error]").AssertContainsText("还没有作出结论");

        // Neither the button nor its key passes a row that nothing has checked.
        Assert.True(await page.IsDisabledAsync($"[data-matrix] [data-confirm='{Deposit}']"));
        await page.Cell(Deposit, _bidders[0].Party).ClickAsync();
        await page.Keyboard.PressAsync("a");
        await page.Locator("[data-matrix] [data-cell=pass]").AssertCount(0);
        await page.ClickAsync($"[data-entry='{Unpaid}'] [data-verdict=pass]");
        await page.ClickAsync("[data-layout=table]");
        await page.Cell(Deposit, Unpaid).AssertContainsText("✓");
        await ledger.Import();
        await page.Cell(Deposit, Unpaid).AssertContainsText("需核对");
        await page.Locator("[data-matrix] [data-cell=pass]").AssertCount(0);
        await page.ClickAsync($"[data-matrix] [data-confirm='{Deposit}']");
        await page.Locator($"[data-row='{Deposit}'] [data-cell=pass]").AssertCount(7);
        await AssertLayout(user, "matrix");
    }

    private async Task CheckViewerSize(UserBrowser user)
    {
        var page = user.Page;
        async Task<float> Share() =>
            await page.Locator("[data-side=left] iframe").BoundingBoxAsync() is { } box ? box.Width * box.Height / (1366 * 768) : 0;

        await page.Cell(Collusion, Colluders[0]).ClickAsync();
        await page.WaitForFile(Colluders[0].Value, ".");
        Assert.InRange(await Share(), 0.55, 1);
        await AssertLayout(user, "collusion");
        await page.ClickAsync("[data-full-screen]");
        Assert.InRange(await Share(), 0.9, 1);
        await page.ClickAsync("[data-layout=two]");
        await page.WaitForFile("tender", ".", "right");
        await user.SaveScreenshot("workspace-two-panes");
        await page.Keyboard.PressAsync("Escape");
        await page.SelectOptionAsync("#right", _bidders[3].Party.Value);
        await page.Cell(Licence, Colluders[0]).DispatchEventAsync("click");
        await page.Pane("right").FrameLocator("iframe").Locator("mark.current").AssertContainsText("安");
        await page.Pane("right").Locator("#places b").AssertContainsText("安全生产许可证");
        await page.ClickAsync("[data-layout=table]");
    }

    private async Task Review(UserBrowser user, int seat)
    {
        var page = user.Page;
        await page.WaitForEvidence();
        await page.ClickAsync("[data-layout=table]");
        await page.Cell(Deposit, Unpaid).AssertContainsText("未缴纳");
        await page.Cell(Licence, Unlicensed).AssertContainsText("待评 请查阅证明材料");
        await page.Cell(Licence, _bidders[3].Party).AssertContainsText("待评 请查阅证明材料");
        Assert.True(await page.IsDisabledAsync($"[data-matrix] [data-confirm='{Licence}']"));
        await page.Cell("law.signed", Unlicensed).AssertContainsText("投标人的电子签章完好");
        await page.Cell("law.response", Unlicensed).AssertContainsText("其余文字请人工阅读");
        await page.Cell("terms:duration", Unlicensed).AssertContainsText("未核对投标函");
        Assert.Equal(
            ["law.consortium", "law.correction", "law.price", Collusion, Deposit, "terms:duration"],
            await page.Locator("[data-matrix] [data-confirm]").EvaluateAllAsync<string[]>(
                "(all) => all.filter((one) => one.textContent === '确认').map((one) => one.dataset.confirm).sort()"));
        await page.Locator("[data-sign-count]").AssertVisible();

        // Clicking the licence criterion opens that bid's licence in the viewer. For the next bid, no licence is found.
        await page.Cell(Licence, _bidders[3].Party).ClickAsync();
        await page.Pane().Locator("#places button").First.AssertContainsText("商务文件");
        await page.Keyboard.PressAsync("y");
        await page.Pane().GetByText("系统没有找到").WaitForAsync();
        await page.Keyboard.PressAsync("n");
        await page.Keyboard.InsertTextAsync("未提供安全生产许可证");
        await user.SaveScreenshot($"workspace-licence-{seat}");

        await page.ConfirmRows();
        Assert.Equal(
            [Unpaid.Value, Colluders[0].Value, Colluders[1].Value],
            await page.Locator("[data-matrix] [data-cell=flagged]").EvaluateAllAsync<string[]>("(all) => all.map((one) => one.dataset.bidder)"));
        await page.Fail(Deposit, Unpaid, "未缴纳投标保证金");
        await page.Fail(Collusion, Colluders[0], "项目经理为同一人");
        await page.Fail(Collusion, Colluders[1], "项目经理为同一人");
        await page.ClickAsync("#review_bids [data-do]");
        await page.Locator(".plain-summary").AssertContainsText("4 家通过，4 家不通过");
        await user.SaveScreenshot($"workspace-confirm-{seat}");
        await user.Finish(page.Locator("#review_bids"), page.Locator("[data-cards]"));
    }

    private static async Task Discuss(UserBrowser author, UserBrowser reader, UserBrowser supervisor)
    {
        const string Message = "请组长就<b>项目经理</b>发出澄清";
        await author.Page.OpenTab("discussion");
        await author.Page.FillAsync("#post_discussion-reason", Message);
        await author.Page.ClickAsync("#post_discussion [data-do]");
        await reader.Page.Locator("[data-tab=discussion] b").AssertContainsText("1");
        await supervisor.Page.Locator("#discussion").AssertContainsText(Message);
        await author.Page.Locator("#discussion").AssertContainsText(Message);
        await author.SaveScreenshot("workspace-discussion");

        // With local storage cleared, the page reloads the member's signed review from the server and shows each
        // rejection reason in the correct row.
        await author.Page.EvaluateAsync("localStorage.clear()");
        var other = await author.NewTab();
        await other.GoTo(Room);
        await other.Page.OpenTab("review");
        await other.Page.Locator("[data-matrix] [data-cell=fail]").AssertCount(4);
        await other.Page.Locator($"[data-row='{Licence}'] [data-cell=fail], [data-row='{Deposit}'] [data-cell=fail]").AssertCount(2);
        await other.Page.CloseAsync();
    }

    private async Task CloseReview(UserBrowser user, TestUser chair, CentreHost host)
    {
        var rejections = (await View(chair)).Rejections;
        Assert.Equal(
            [(Unpaid, "law.response", 5), (Unlicensed, "law.qualification", 5), (Colluders[0], Collusion, 5), (Colluders[1], Collusion, 5)],
            rejections.Select(one => (one.Bidder, one.Grounds.Single().Ground, one.Grounds[0].For.Length)));
        foreach (var (at, rejection) in rejections.Index())
        {
            await chair.Client.Execute(TenderApiScenario.Id, new AskClarification(TenderApiScenario.Lot, rejection.Bidder, "请说明。", host.Clock.GetUtcNow().AddHours(1)));
            await _bidders.Single(one => one.Party == rejection.Bidder).Client.AnswerClarification(TenderApiScenario.Id, TenderApiScenario.Lot, at + 1, ["情况属实。"], null);
        }

        await user.Page.OpenTab("close");
        await user.Page.Locator("#close_review .notice.warn").AssertCount(0);
        await user.Page.Locator("#close_review [data-signs]").AssertContainsText("第四十条");
        foreach (var sign in await user.Page.Locator("#answer_finding .form-entry:has([data-finding^=sign]) textarea").AllAsync())
        {
            await sign.FillAsync("已逐项复核。");
        }

        await SubmitForm(user, "answer_finding");
        await user.Page.Locator("#close_review [data-signs] a[href='#answer_finding']").AssertCount(0);
        await AssertLayout(user, "close");
        await SubmitForm(user, "close_review");
    }

    private async Task CheckDraftSurvivesOutage(UserBrowser user, TestUser member)
    {
        var (page, bid) = (user.Page, _bidders[1].Party.Value);
        var entry = page.Locator($"#commit_sheet [data-entry='{bid}']");
        await entry.WaitForAsync();
        await page.WaitForFile(_bidders[0].Party.Value, "施工组织设计.pdf");

        // Simulate a new tab by clearing session storage. This keeps the autosaved input but forgets which document was
        // open.
        await page.EvaluateAsync("sessionStorage.clear()");
        await page.ReloadAsync();
        await page.WaitForFile(_bidders[0].Party.Value, "施工组织设计.pdf");
        await page.Context.SetOfflineAsync(true);
        await entry.Locator("input").FillAsync("25.5");
        await entry.Locator("textarea").FillAsync("管线保护措施具体");
        await page.Locator(".link-lost").AssertVisible();
        await page.Context.SetOfflineAsync(false);
        await page.WaitForFile(bid, "施工组织设计.pdf");
        user.Errors.RemoveAll(one => one.Contains("ERR_INTERNET_DISCONNECTED", StringComparison.Ordinal));
        await entry.Locator("[data-cite]").ClickAsync();

        await page.ReloadAsync();
        await user.ChooseKeyFiles(UserBrowser.KeysOf(member));
        await page.WaitForFile(bid, "施工组织设计.pdf");
        await entry.Locator("[data-citation]:visible").AssertContainsText("施工组织设计.pdf 第 1 页");
        Assert.Equal("25.5", await entry.Locator("input").InputValueAsync());
        Assert.DoesNotMatch(@"25\.5|管线保护", await page.EvaluateAsync<string>("JSON.stringify(localStorage)"));
        await AssertLayout(user, "score");
    }

    private async Task CheckDraftSync(UserBrowser first, UserBrowser second, CentreHost host, IReadOnlyList<TestUser> committee, TestUser supervisor)
    {
        var (entry, path) = ($"#commit_sheet [data-entry='{_bidders[1].Party}']", $"api{Room}/draft");
        foreach (var user in new[] { first, second })
        {
            await user.Page.Locator("[data-sync-draft]").DispatchEventAsync("click");
            await user.Page.Locator("[data-draft-status=saved]").WaitForAsync();
        }

        Assert.Equal("25.5", await second.Page.InputValueAsync($"{entry} input"));
        Assert.Equal("管线保护措施具体", await second.Page.InputValueAsync($"{entry} textarea"));
        await second.SaveScreenshot("workspace-draft");
        await second.Page.CloseAsync();

        using var own = await BrowserLikeHttpClient.Of(host, committee[0]);
        using var colleague = await BrowserLikeHttpClient.Of(host, committee[1]);
        using var outsider = await BrowserLikeHttpClient.Of(host, supervisor);
        var stored = (await own.Http.GetFromJsonAsync<MemberDraft>(path))!;
        Assert.Equal(-1, Convert.FromBase64String(stored.Content!).AsSpan().IndexOf("commit_sheet"u8));
        Assert.NotEqual(stored.Content, (await colleague.Http.GetFromJsonAsync<MemberDraft>(path))!.Content);
        Assert.Equal(HttpStatusCode.Forbidden, await outsider.Get(path));
        Assert.InRange(await StoredDrafts(host), 1, 5);
    }

    private static async Task<long> StoredDrafts(CentreHost host)
    {
        await using var database = new SqliteConnection($"Data Source={Path.Combine(host.Data, "member_drafts.db")};Pooling=False");
        await database.OpenAsync();
        await using var count = new SqliteCommand("select count(*) from member_draft", database);
        return (long)(await count.ExecuteScalarAsync())!;
    }

    /// <summary>Scores the four remaining bids on both items, pressing Enter to move to the next cell.</summary>
    private static async Task Score(UserBrowser user, int seat)
    {
        await user.Page.OpenTab("score");
        await user.Page.Locator("#commit_sheet [data-mark]").First.FocusAsync();
        foreach (var score in new[] { 24m, 25.5m, 23m, 26m, 8m, 7m, 9m, 8m })
        {
            await user.Page.Keyboard.InsertTextAsync((score + (seat / 10m)).ToString(CultureInfo.InvariantCulture));
            await user.Page.Keyboard.PressAsync("Enter");
        }

        await SubmitForm(user, "commit_sheet");
    }

    private static async Task AnswerFindings(UserBrowser user, TestUser chair, TestUser supervisor)
    {
        await supervisor.Client.Execute(TenderApiScenario.Id, new AddressCommittee(TenderApiScenario.Lot, "请说明对串通投标线索的处理。", AsksExplanation: true));
        await user.Page.Locator("#answer_finding").AssertContainsText("线索的处理");
        var answers = await user.Page.Locator("#answer_finding textarea").AllAsync();
        Assert.InRange(answers.Count, 2, 20);
        foreach (var answer in answers)
        {
            await answer.FillAsync("已逐项复核。");
        }

        await AssertLayout(user, "findings");
        await SubmitForm(user, "answer_finding");
        Assert.All((await View(chair)).Findings.Where(one => one.Finding.Member is null or 1), one => Assert.Equal("已逐项复核。", one.Answer));
    }

    private async Task<(TenderApiScenario Play, DepositLedgerScenario Ledger)> OpenBids(CentreHost host)
    {
        int AuthorOf(TestUser bidder) => bidder.Party == Colluders[1] ? 6 : _bidders.IndexOf(bidder) + 1;
        var scenario = new TenderApiScenario(host)
        {
            Bill = DemoBill.Published(),
            ManagerOf = bidder => $"测试经理{AuthorOf(bidder)}",
            Review = [new ReviewGround("quality", GroundKind.Response, "招标文件 4.2", "★未承诺工程质量合格。")],
            Qualifications = "具有市政公用工程施工总承包资质\n具有有效的安全生产许可证\n项目负责人为注册建造师", Period = "300 日历天",
        };
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        var ledger = new DepositLedgerScenario(scenario);
        await ledger.Open();
        for (var number = 1; number <= 8; number++)
        {
            _bidders.Add(await scenario.NewBidder(number));
            await IrregularPaymentTests.RegisterBasicAccount(scenario, _bidders[^1], $"6217000{number - 1}");
        }

        decimal[] percents = [79.3m, 81.7m, 78.1m, 82.2m, 80.4m, 80.9m, 82.6m, 77.8m];
        foreach (var (at, bidder) in _bidders.Index())
        {
            var (name, bill) = ($"测试投标人{at + 1}公司", DemoBill.Priced(percents[at]));
            var price = new Money((long)(bill.Cover.Total.Value!.Value * 100));
            var summary = new BidSummary(price, 300, "合格", scenario.ManagerOf(bidder));
            var commercial = CommercialDocument.Write(name, summary);
            var files = Zip(
                ("商务文件.docx", bidder.Party == Unlicensed ? WithoutLicence(commercial) : commercial),
                ("施工组织设计.pdf", ConstructionPlan.Write($"测试投标人{AuthorOf(bidder)}公司")),
                (BidLetter.FileName, BidLetter.Write(name, summary, bidder.Identity)),
                ("已标价工程量清单.xlsx", DemoBill.Workbook(bill)));
            await (await scenario.Seal(bidder, 1, price.Fen, files)).Submit();
            host.Clock.Advance(TimeSpan.FromHours(1));
            if (bidder.Party != Unpaid)
            {
                ledger.Pay("2026-03-20 10:00:00", "200000", name, $"6217000{at}", $"投标保证金 {await ledger.CodeOf(bidder)}");
            }
        }

        await scenario.Open(_bidders);
        return (scenario, ledger);
    }

    private static byte[] WithoutLicence(byte[] commercial)
    {
        using var stream = new MemoryStream();
        stream.Write(commercial);
        using (var word = WordprocessingDocument.Open(stream, isEditable: true))
        {
            word.MainDocumentPart!.Document!.Descendants<DocumentFormat.OpenXml.Wordprocessing.TableRow>()
                .Single(row => row.InnerText.Contains("安全生产许可证", StringComparison.Ordinal)).Remove();
        }

        return stream.ToArray();
    }

    private static byte[] Zip(params (string Name, byte[] Content)[] files)
    {
        using var stream = new MemoryStream();
        using (var zip = new ZipArchive(stream, ZipArchiveMode.Create))
        {
            foreach (var (name, content) in files)
            {
                using var entry = zip.CreateEntry(name).Open();
                entry.Write(content);
            }
        }

        return stream.ToArray();
    }

    private static Task<EvaluationView> View(TestUser person) => person.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot);

    private static async Task<UserBrowser> OpenRoomAs(SharedBrowserScope browser, CentreHost host, TestUser person)
    {
        var user = await UserBrowser.Open(browser, host);
        user.Page.Download += (_, file) => user.Errors.Add($"{file.SuggestedFilename} was downloaded.");
        await BrowserPageChecks.Install(user.Page.Context);
        await user.Page.SetViewportSizeAsync(1366, 768);

        // An expert has one certificate, which must also be enough to save a draft.
        await user.LogInAndOpen(UserBrowser.SigningKeyOf(person), Room);
        await user.ChooseKeyFiles(UserBrowser.SigningKeyOf(person));
        return user;
    }

    private static async Task SubmitForm(UserBrowser user, string command)
    {
        await user.Page.ClickAsync($"#{command} [data-do]");
        await user.Finish(user.Page.Locator($"#{command}"), user.Page.Locator($"[data-command={command}]"));
    }

    private static async Task AssertLayout(UserBrowser user, string name)
    {
        foreach (var width in new[] { 360, 1366 })
        {
            await user.Page.SetViewportSizeAsync(width, 768);
            await user.AssertNoOverflow($"workspace-{name}-{width}");
        }

        user.Errors.AddRange((await BrowserPageChecks.CheckAccessibility(user.Page)).Select(rule => $"{name}: {rule}"));
    }
}
