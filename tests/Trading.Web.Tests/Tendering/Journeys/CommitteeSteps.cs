using Microsoft.Playwright;
using Trading.Demo;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

/// <summary>
/// Drives an evaluation committee through a whole evaluation. The first member is the chair and uses a browser, trying
/// invalid input first. The other members mostly follow the demo's scripted behaviour through the API.
/// </summary>
internal sealed class CommitteeSteps(TenderApiScenario scenario, SharedBrowserScope browser, List<TestUser> committee, List<TestUser> bidders)
{
    private const string Ground = "law.response";

    private static readonly (TenderId Id, LotId Lot) Target = (TenderApiScenario.Id, TenderApiScenario.Lot);

    private static readonly string Room = $"/tenders/{Target.Id}/lots/{Target.Lot}/evaluation";

    private readonly TestUser _leader = committee[0];

    public async Task Evaluate()
    {
        var user = await UserBrowser.Open(browser, scenario.Host);
        await user.LogIn(UserBrowser.KeysOf(_leader), "-", "/desk");
        await Declare(user);
        await Replace();
        await Review(user);
        await Read(user);
        await EnterScores(user);
        await Report(user);
        await Sign(user);
        await RecordFees();
        Assert.Empty(user.Errors);
    }

    /// <summary>
    /// Opens the evaluation page from the dashboard and declares no conflict of interest. Also checks that a missing
    /// choice shows an error and that cancelling the signature keeps the input.
    /// </summary>
    private async Task Declare(UserBrowser user)
    {
        var page = user.Page;
        await page.Locator("[data-command=declare_interest]").GetByRole(AriaRole.Link, new() { Name = "进入评标室" }).ClickAsync();
        await page.WaitForURLAsync($"**{Room}*");
        await user.ChooseKeyFiles(UserBrowser.KeysOf(_leader));
        await page.Locator("#declare_interest dt").Filter(new() { HasText = "测试投标人" }).AssertCount(bidders.Count);
        Assert.Equal(404, await page.EvaluateAsync<int>("fetch('prices').then((answer) => answer.status)"));
        await AssertFormError(page, "declare_interest", "请先选择");
        await page.CheckAsync("#declare_interest-has_interest-true");
        await page.Locator("#declare_interest [data-do]").ClickAsync();
        await page.Locator("#declare_interest-reason-error:visible").WaitForAsync();
        await page.CheckAsync("#declare_interest-has_interest-false");
        await page.Locator("#declare_interest [data-do]").ClickAsync();
        await page.Locator("dialog.step-up").GetByRole(AriaRole.Button, new() { Name = "取消" }).ClickAsync();
        await page.Locator("#declare_interest [data-error]:visible").WaitForAsync();
        await user.SaveScreenshot("room-declare");
        await SubmitForm(user, "declare_interest");
    }

    /// <summary>A member declares a conflict of interest, and the host replaces that member.</summary>
    private async Task Replace()
    {
        var spare = await scenario.Host.NewParty("测试专家九", "P00000000000000009", PartyKind.Expert, Role.Expert);
        await committee[1].Client.DeclareInterest(Target.Id, Target.Lot, "曾在投标人处任职");
        using (var withdrawn = await BrowserLikeHttpClient.Of(scenario.Host, committee[1]))
        {
            Assert.Contains("您已回避，不再参加本标段的评标", await withdrawn.Http.GetStringAsync(Room), StringComparison.Ordinal);
        }

        scenario.Host.Clock.Advance(SeatView.AwayAfter);
        var host = await UserBrowser.Open(browser, scenario.Host);
        await host.LogInAndOpen(UserBrowser.KeysOf(scenario.Organiser), Room);
        var page = host.Page;

        // The clock was advanced past the idle limit, so the evaluation page shows three members as absent.
        await page.Locator(".seats .state.bad").Filter(new LocatorFilterOptions { HasText = "不在" }).AssertCount(3);
        await page.SelectOptionAsync("#replace_member-number", "2");
        await page.CheckAsync("#replace_member-cause-interest");
        await page.FillAsync("#replace_member-reason", "该评委声明有利害关系");
        var successor = await Eventually.WaitFor("the spare expert in the form", async () =>
        {
            var option = page.Locator($"#replace_member-person option[value*='{spare.Identity.Certificate.Id}']");
            if (await option.CountAsync() == 0)
            {
                await page.ReloadAsync();
                return null;
            }

            return option;
        });
        await page.SelectOptionAsync("#replace_member-person", (await successor.GetAttributeAsync("value"))!);
        await page.SelectOptionAsync("#replace_member-ground", "complex");
        await host.ChooseKeyFiles(UserBrowser.KeysOf(scenario.Organiser));
        await host.SaveScreenshot("room-replace");
        await SubmitForm(host, "replace_member");
        committee[1] = spare;
        Assert.Empty(host.Errors);
        await ApproveAppointment();
    }

    /// <summary>The supervisor approves the successor, who was not drawn.</summary>
    private async Task ApproveAppointment()
    {
        var keys = UserBrowser.KeysOf(scenario.Supervisor);
        var supervisor = await UserBrowser.Open(browser, scenario.Host);
        await supervisor.LogInAndOpen(keys, $"/tenders/{Target.Id}/lots/{Target.Lot}/trouble");
        await supervisor.Page.Locator("[data-hold]").AssertContainsText("测试专家九");
        var form = supervisor.Page.Locator("[data-command=answer_hold]");
        await form.Locator("[data-name=is_approved] [value=true]").CheckAsync();
        await form.Locator("[data-name=reason]").FillAsync("同意直接确定");
        await supervisor.ChooseKeyFiles(keys);
        await supervisor.SaveScreenshot("answer-hold");
        await form.Locator("[data-do]").ClickAsync();
        await supervisor.Confirm();
        await supervisor.Page.Locator("[data-hold]").AssertCount(0);
        Assert.Empty(supervisor.Errors);
    }

    /// <summary>
    /// Runs the conformity review. The committee finds one bid non-conforming and gets its bidder's response. The chair
    /// then closes the review, giving a reason to continue with two bids.
    /// </summary>
    private async Task Review(UserBrowser user)
    {
        var page = user.Page;
        await AwardApiScenario.SimulateCommittee([.. committee.Skip(1)]).RunUntil("vote_for_leader");
        await page.Locator("#vote_for_leader").WaitForAsync();
        await page.CheckAsync("#vote_for_leader-leader-1");
        await SubmitForm(user, "vote_for_leader");

        // Split the vote for chair so that nobody has a majority. The page must show the vote count.
        foreach (var (member, leader) in new[] { (1, 1), (2, 3), (3, 3), (4, 5) })
        {
            await committee[member].Client.Execute(Target.Id, new VoteForLeader(Target.Lot, leader));
        }

        await page.Locator("[data-election]").GetByText("第 1 号 2 票").WaitForAsync();
        await user.SaveScreenshot("room-second-round");
        await page.CheckAsync("#vote_for_leader-leader-1");
        await SubmitForm(user, "vote_for_leader");
        await AwardApiScenario.SimulateCommittee([.. committee.Skip(1)]).RunUntil("review_bids");
        var accused = bidders[2].Party;
        foreach (var member in committee.Skip(1))
        {
            ReviewFault[] faults = member == committee[4] ? [] : [new(accused.Value, Ground, "工期不响应")];
            await member.Client.Review(Target.Id, Target.Lot, [.. faults]);
        }

        await page.Locator("#review_bids").WaitForAsync();
        await page.OpenTab("clarify");
        await Correct(user, bidders[1]);

        // The chair sees the abnormally low price, with a prepared question. No recipient is preselected.
        await page.Locator("#low_prices").GetByText("尚未请投标人说明").WaitForAsync();
        Assert.Equal("", await page.InputValueAsync("#ask_clarification-bidder"));
        await page.ClickAsync("#low_prices [data-question]");
        Assert.Equal((accused.Value, true), (await page.InputValueAsync("#ask_clarification-bidder"), await page.IsCheckedAsync("#ask_clarification-about_price")));
        await page.OpenTab("review");

        // The correction's cell opens the faulty row of the bill, whichever file of that bid was read last.
        foreach (var bidder in new[] { bidders[1].Party, accused })
        {
            await page.Cell("law.signed", bidder).DispatchEventAsync("click");
            await page.WaitForFile(bidder.Value, ".");
        }

        await page.Cell("law.correction", bidders[1].Party).DispatchEventAsync("click");
        await page.Pane().FrameLocator("iframe").Locator("tr[aria-current]").AssertContainsText("侧平石安砌");
        await page.Fail(Ground, accused, "");
        await page.Locator("#review_bids").GetByText("不平衡报价").First.WaitForAsync();
        await page.PassRest();
        await page.Locator("#review_bids [data-do]").ClickAsync();
        await page.Locator("#review_bids [data-error]").AssertContainsText("请写明不通过的理由");
        await page.Locator("#review_bids textarea:focus").FillAsync("承诺工期超过招标文件的要求");
        await user.SaveScreenshot("room-review");
        await SubmitForm(user, "review_bids");

        // The review cannot close until the bidder has had a chance to respond.
        await page.OpenTab("close");
        await page.CheckAsync("#close_review-is_sufficient-true");
        await page.FillAsync("#close_review-reason", "两家报价差距明显，仍具有竞争性");
        await page.Locator("#close_review [data-do]").ClickAsync();
        await user.Confirm();
        await page.Locator("#close_review [data-error]:visible").WaitForAsync();
        await page.OpenTab("clarify");
        await page.SelectOptionAsync("#ask_clarification-bidder", accused.Value);
        await page.FillAsync("#ask_clarification-reason", "请说明承诺工期");
        await page.FillAsync("#ask_clarification-minutes", "0");
        await page.Locator("#ask_clarification [data-do]").ClickAsync();
        await page.Locator("#ask_clarification-minutes-error:visible").WaitForAsync();
        await page.FillAsync("#ask_clarification-minutes", "30");
        await SubmitForm(user, "ask_clarification", "测试投标人3");

        var asked = await UserBrowser.Open(browser, scenario.Host);
        await asked.LogInAndOpen(UserBrowser.KeysOf(bidders[2]), "/desk");
        await asked.Page.Locator("[data-command=answer_clarification] textarea").FillAsync("以投标函所载工期为准");
        await asked.Page.Locator("[data-command=answer_clarification] [data-name=files]").SetInputFilesAsync(
            new FilePayload { Name = "施工进度计划.pdf", MimeType = "application/pdf", Buffer = "%PDF-1.7"u8.ToArray() });
        await asked.ChooseKeyFiles(UserBrowser.KeysOf(bidders[2]));
        await asked.Page.Locator("[data-command=answer_clarification] [data-do]").ClickAsync();
        await asked.Finish(asked.Page.Locator("[data-command=answer_clarification]"));
        await asked.GoTo($"/tenders/{TenderApiScenario.Id}/enquiries#clarifications");
        await asked.Page.Locator("#clarifications").GetByText("以投标函所载工期为准").WaitForAsync();
        await asked.AssertNoOverflow("my-clarifications");

        await page.Locator("#clarifications").AssertContainsText("以投标函所载工期为准");
        await page.OpenTab("clarify");
        await page.GetByRole(AriaRole.Link, new() { Name = "施工进度计划.pdf" }).WaitForAsync();
        Assert.Equal("两家报价差距明显，仍具有竞争性", await page.InputValueAsync("#close_review-reason"));
        await page.OpenTab("close");
        await user.SaveScreenshot("room-close");
        await SubmitForm(user, "close_review");
    }

    /// <summary>
    /// Corrects a multiplication error in a bid: the chair approves the corrected price, and the bidder is asked to
    /// confirm it and accepts.
    /// </summary>
    private async Task Correct(UserBrowser user, TestUser bidder)
    {
        var page = user.Page;
        await page.Locator("#corrections").GetByText("等待评标委员会审定").WaitForAsync();
        await page.SelectOptionAsync("#decide_correction-bidder", new SelectOptionValue { Index = 1 });
        await page.CheckAsync("#decide_correction-is_confirmed-true");
        await page.FillAsync("#decide_correction-reason", "已对照清单原件");
        await SubmitForm(user, "decide_correction", "测试投标人", "开标报价", "%");
        await page.Locator("#corrections").AssertContainsText("评标委员会同意修正");
        await page.Locator("#corrections").AssertContainsText("尚未请投标人确认");
        await page.ClickAsync("#ask_clarification [data-do]");
        await page.Locator("#ask_clarification-bidder-error").AssertContainsText("请先选择一家投标人");
        await page.ClickAsync("#corrections [data-question]");
        Assert.Equal((bidder.Party.Value, true), (await page.InputValueAsync("#ask_clarification-bidder"), await page.IsCheckedAsync("#ask_clarification-confirms_price")));
        await user.SaveScreenshot("room-corrections");
        await SubmitForm(user, "ask_clarification", "测试投标人2", "请确认修正后的报价");

        var asked = await UserBrowser.Open(browser, scenario.Host, width: 360);
        await asked.LogInAndOpen(UserBrowser.KeysOf(bidder), "/desk");
        var form = asked.Page.Locator("[data-command=answer_clarification]");
        await form.Locator("textarea").FillAsync("同意按单价修正");
        await asked.ChooseKeyFiles(UserBrowser.KeysOf(bidder));
        await form.Locator("[data-do]").ClickAsync();
        await form.GetByText("请选择是否接受修正后的报价").WaitForAsync();
        await asked.AssertNoOverflow("confirm-price-phone");
        await form.Locator("[data-name=price] input").First.CheckAsync();
        await form.Locator("[data-do]").ClickAsync();
        await asked.Finish(form);
        await asked.GoTo($"/tenders/{TenderApiScenario.Id}/enquiries#clarifications");
        await asked.Page.Locator("#clarifications").GetByText("同意按单价修正").WaitForAsync();
        await asked.AssertNoOverflow("my-clarifications-phone");
        Assert.Empty(asked.Errors);

        await page.Locator("#corrections").AssertContainsText("投标人已经确认");
        await page.OpenTab("clarify");
    }

    /// <summary>Shows two bids side by side: a PDF, and a workbook as a table with its bid checking findings.</summary>
    private async Task Read(UserBrowser user)
    {
        var page = user.Page;
        await page.Locator("#commit_sheet").WaitForAsync();
        await page.WaitForFile(bidders[0].Party.Value, "施工组织设计.pdf");
        await page.ClickAsync("[data-layout=two]");
        await page.SelectOptionAsync("#right", bidders[1].Party.Value);
        await page.WaitForFile(bidders[1].Party.Value, ".", "right");
        await page.Pane("right").Locator("#file").SelectOptionAsync(new SelectOptionValue { Label = "已标价工程量清单.xlsx" });
        await page.Pane("right").FrameLocator("iframe").Locator("#sheets").GetByText("表-08").ClickAsync();
        await page.Pane("right").FrameLocator("iframe").Locator("tr.red:has-text('侧平石安砌') + tr.found").WaitForAsync();
        await user.SaveScreenshot("room-papers");

        await page.ClickAsync("[data-layout=one]");
        var saved = await page.RunAndWaitForDownloadAsync(() => page.Pane().Locator("#download").ClickAsync());
        Assert.Equal("测试投标人1公司 施工组织设计.pdf", saved.SuggestedFilename);

        var prices = await user.NewTab();
        await prices.GoTo((await page.GetByRole(AriaRole.Link, new() { Name = "按清单项目比价" }).GetAttributeAsync("href"))!);
        await prices.Page.Locator(".item-prices th.bidder").Filter(new() { HasText = "测试投标人" }).AssertCount(bidders.Count);
        await prices.Page.Locator(".item-prices th.bidder").Filter(new() { HasText = "已否决" }).AssertContainsText("测试投标人3");
        await prices.Page.Locator(".item-prices td.low").First.WaitForAsync();
        await prices.AssertNoOverflow("room-prices");
        await prices.Page.SetViewportSizeAsync(360, 860);
        await prices.AssertNoOverflow("room-prices-phone");
        await prices.Page.CloseAsync();
    }

    private async Task EnterScores(UserBrowser user)
    {
        var page = user.Page;
        var cells = page.Locator("#commit_sheet [data-mark]");
        await cells.First.WaitForAsync();
        // The server's HTML must contain no score cells. The page script builds them, because forty bids and sixty
        // items would need 2,400 cells.
        Assert.DoesNotContain("data-mark=", await page.EvaluateAsync<string>("fetch(location.href).then((answer) => answer.text())"), StringComparison.Ordinal);
        await cells.First.FocusAsync();
        await cells.First.EvaluateAsync(
            """
            (cell) => {
              const clipboardData = new DataTransfer();
              clipboardData.setData('text/plain', '27.5\t9\r\n28\t2\r\n');
              cell.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
            }
            """);
        await page.ClickAsync("[data-layout=table]");
        Assert.Equal(["36.5", "30"], await page.Locator("[data-sum]").AllInnerTextsAsync());
        await user.SaveScreenshot("room-marks");
        foreach (var wrong in new[] { "", "30.01", "-1", "abc", "1.234" })
        {
            await cells.First.FillAsync(wrong);
            await page.Locator("#commit_sheet [data-do]").ClickAsync();
            await page.Locator("#commit_sheet [data-error]:visible").WaitForAsync();
        }

        // Make the first score an outlier, like the last score pasted above, so that both are flagged later.
        await cells.First.FillAsync("２．５");
        var late = await user.NewTab();
        await late.GoTo(Room);
        await late.Page.Locator("#commit_sheet [data-mark]").First.AssertValue("２．５");
        await late.ChooseKeyFiles(UserBrowser.KeysOf(_leader));
        await late.Page.Locator("#commit_sheet [data-do]").ClickAsync();
        await late.Page.Locator("dialog.step-up").WaitForAsync();

        await page.ReloadAsync();
        await cells.First.AssertValue("２．５");
        await user.ChooseKeyFiles(UserBrowser.KeysOf(_leader));
        await page.Locator("#commit_sheet [data-do]").ClickAsync();
        await page.Locator("dialog.step-up .signed-summary").AssertContainsText("施工组织设计 2.5 分");
        await user.Finish(page.Locator("#commit_sheet"), page.Locator("[data-cards]"));

        // The second tab submits after the score sheet was already submitted. The resulting error must stay visible
        // when the page refreshes its content.
        await late.Confirm();
        await late.Page.Locator("[data-cards] > :not([data-key]) [data-command=commit_sheet] [data-error]:visible").WaitForAsync();
        await late.Page.Locator("[data-command=commit_sheet] [data-error]").AssertContainsText("不得更改");
        await late.Page.CloseAsync();

        var supervisor = await UserBrowser.Open(browser, scenario.Host, width: 360);
        await supervisor.LogInAndOpen(UserBrowser.KeysOf(scenario.Supervisor), Room);
        Assert.DoesNotContain("各评委评分", await supervisor.Page.InnerTextAsync("main"), StringComparison.Ordinal);
        await AwardApiScenario.SimulateCommittee([.. committee.Skip(1)]).Finish(async () =>
            !(await scenario.Supervisor.Client.Evaluation(Target.Id, Target.Lot)).Marks.IsEmpty);
        await supervisor.Page.GetByText("各评委评分").WaitForAsync();
        await supervisor.AssertNoOverflow("room-supervisor-phone");
        Assert.Empty(supervisor.Errors);
    }

    /// <summary>
    /// Resolves two scores flagged as outliers, then files the evaluation report. The chair corrects one score, which
    /// the law allows for an outlier, and explains the other.
    /// </summary>
    private async Task Report(UserBrowser user)
    {
        var page = user.Page;
        var findings = page.Locator("[data-command=answer_finding]:has([value=amend])");
        var outlier = findings.Filter(new LocatorFilterOptions { HasText = "施工组织设计" });
        await outlier.WaitForAsync();
        // Findings about a rejected bid no longer need an answer.
        await page.Locator("[data-command=answer_finding]").Filter(new LocatorFilterOptions { HasText = "不平衡报价" }).AssertCount(0);
        await outlier.Locator("[value=amend]").CheckAsync();
        await outlier.Locator("[data-mark]").FillAsync("31");
        await outlier.Locator("[data-do]").ClickAsync();
        await outlier.Locator(".amended .error:visible").WaitForAsync();
        await outlier.Locator("[data-mark]").FillAsync("20");
        await outlier.Locator("[data-do]").ClickAsync();
        await outlier.Locator(".explained .error:visible").WaitForAsync();
        await outlier.Locator("[data-reason]").FillAsync("漏看了进度计划");
        await user.SaveScreenshot("room-findings");
        await outlier.Locator("[data-do]").ClickAsync();
        await user.Confirm();
        await Eventually.WaitFor("the mark as changed", async () =>
            (await _leader.Client.Evaluation(Target.Id, Target.Lot)).Marks.Any(mark => mark is { Expert: "1", Item: "plan" } && mark.Mark.ToString() == "20")
                ? outlier : null);

        var kept = findings.Filter(new LocatorFilterOptions { HasText = "项目班子" });
        await kept.Locator("[data-do]").ClickAsync();
        await kept.Locator(".explained .error:visible").WaitForAsync();
        await kept.Locator("[data-reason]").FillAsync("项目经理同时在建两个项目");
        await kept.Locator("[data-do]").ClickAsync();
        await page.GetByText("项目经理同时在建两个项目").WaitForAsync();

        await AwardApiScenario.SimulateCommittee(committee).RunUntil("file_report");
        await page.Locator("#file_report").WaitForAsync();
        await page.FillAsync("#file_report-reason", "签订合同前核对项目经理在岗情况");
        await SubmitForm(user, "file_report");
    }

    /// <summary>
    /// Collects the signatures on the evaluation report. Three members agree, one dissents in writing, and the chair
    /// records that the fifth refuses to sign without a reason. The evaluation still completes.
    /// </summary>
    private async Task Sign(UserBrowser user)
    {
        var page = user.Page;
        await page.GetByText("签订合同前核对项目经理在岗情况").WaitForAsync();
        await user.SaveScreenshot("room-report");
        await page.CheckAsync("#sign_report-agrees-true");
        await SubmitForm(user, "sign_report", "测试投标人", " 元");
        await committee[1].Client.SignReport(Target.Id, Target.Lot, []);

        var other = await UserBrowser.Open(browser, scenario.Host, width: 360);
        await other.LogInAndOpen(UserBrowser.KeysOf(committee[2]), Room);
        await other.ChooseKeyFiles(UserBrowser.KeysOf(committee[2]));
        await other.Page.CheckAsync("#sign_report-agrees-false");
        await other.Page.Locator("#sign_report [data-do]").ClickAsync();
        await other.Page.Locator("#sign_report-reason-error:visible").WaitForAsync();
        await other.Page.FillAsync("#sign_report-reason", "第二名的施工组织设计更优\n请复核");
        await other.AssertNoOverflow("room-dissent-phone");
        await SubmitForm(other, "sign_report");
        Assert.Empty(other.Errors);

        await committee[3].Client.SignReport(Target.Id, Target.Lot, []);

        // The fifth member does not sign the report. The chair can record the refusal only after a waiting period.
        await page.Locator("#note_silence").AssertCount(0);
        scenario.Host.Clock.Advance(TimeSpan.FromMinutes(20));
        await user.GoTo(Room);
        await user.ChooseKeyFiles(UserBrowser.KeysOf(_leader));
        scenario.Host.Clock.Advance(TimeSpan.FromMinutes(20));
        await page.CheckAsync("#note_silence-member-5");
        await page.FillAsync("#note_silence-reason", "该评委拒绝签字，也不说明理由");
        await SubmitForm(user, "note_silence");
        Assert.Equal(EvaluationStage.Completed, (await scenario.Supervisor.Client.Evaluation(Target.Id, Target.Lot)).Stage);
        await user.GoTo("/expert");
        await page.Locator("section[aria-labelledby=signed] tbody tr").AssertCount(1);
    }

    /// <summary>Records the members' fees (评审费), which then appear on the report page.</summary>
    private async Task RecordFees()
    {
        var payer = await UserBrowser.Open(browser, scenario.Host, width: 360);
        await payer.LogInAndOpen(UserBrowser.KeysOf(scenario.Tenderee), $"/tenders/{Target.Id}/lots/{Target.Lot}/report");
        var (page, form) = (payer.Page, payer.Page.Locator("#note_fees"));
        await page.FillAsync("#note_fees-fees-1-amount", "一千二");
        await form.Locator("[data-do]").ClickAsync();
        await page.Locator("#note_fees-fees-1-amount-error:visible").WaitForAsync();
        await page.FillAsync("#note_fees-fees-1-amount", "１200.5");
        await page.FillAsync("#note_fees-fees-5-amount", "800");
        await payer.DoubleClick("#note_fees [data-do]");
        await UserBrowser.WaitForSuccess(page.Locator("#fees").GetByText("2,000.50"), form.Locator(".error"));
        Assert.Equal("1,200.50", await page.InputValueAsync("#note_fees-fees-1-amount"));
        await payer.AssertNoOverflow("fees-phone");
        Assert.Empty(payer.Errors);
    }

    /// <summary>Submits an action form with a double click and waits until it reports success.</summary>
    private static async Task SubmitForm(UserBrowser user, string command, params string[] facts)
    {
        await user.DoubleClick($"#{command} [data-do]");
        foreach (var fact in facts)
        {
            await user.Page.Locator("dialog .case-facts").AssertContainsText(fact);
        }

        await user.Finish(user.Page.Locator($"#{command}"), user.Page.Locator("[data-cards]"));
    }

    private static async Task AssertFormError(IPage page, string command, string words)
    {
        await page.Locator($"#{command} [data-do]").ClickAsync();
        await page.Locator($"#{command} .error:visible").WaitForAsync();
        await page.Locator($"#{command} .error:visible").AssertContainsText(words);
    }
}
