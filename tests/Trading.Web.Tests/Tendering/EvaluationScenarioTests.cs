using System.Collections.Immutable;
using System.Net;
using System.Net.Http.Headers;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Demo;
using Trading.Evaluation.Scoring;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering;

/// <summary>
/// Tests bid evaluation through the API: validation and secrecy of score sheets, recovery after a restart, and access
/// to the evaluation report.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class EvaluationScenarioTests
{
    private static readonly (TenderId Id, LotId Lot) Target = (TenderApiScenario.Id, TenderApiScenario.Lot);

    [Fact]
    public async Task Score_sheets_are_validated_kept_secret_and_opened_together_even_across_a_restart()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0]);
        var room = await committee[0].Client.Evaluation(Target.Id, Target.Lot);
        var marks = (from bid in room.Bids from item in room.Items!.Items select new Mark(bid.Bidder.Value, item.Id, 5.5m)).ToImmutableArray();

        // An invalid sheet is refused with its error, and nothing is recorded.
        (string Problem, ImmutableArray<Mark> Marks)[] wrong =
        [
            ("Missing", marks.RemoveAt(0)),
            ("OutOfRange", marks.SetItem(0, marks[0] with { Value = 30.01m })),
            ("TooFine", marks.SetItem(0, marks[0] with { Value = 5.555m })),
            ("Unknown", marks.Add(new Mark(CentreHost.Code(900), "plan", 1m))),
        ];
        foreach (var (problem, sheet) in wrong)
        {
            var refused = await Assert.ThrowsAsync<CentreRefusedException>(() => committee[0].Client.CommitSheet(Target.Id, Target.Lot, sheet));
            Assert.Equal(nameof(EvaluationRefusal.MarksMalformed), refused.Problem.Code);
            Assert.Contains(problem, string.Join(' ', refused.Problem.Facts), StringComparison.OrdinalIgnoreCase);
        }

        await committee[0].Client.CommitSheet(Target.Id, Target.Lot, marks);
        await committee[1].Client.CommitSheet(Target.Id, Target.Lot, [.. marks.Select(mark => mark with { Value = 6m })]);
        Assert.Equal(
            nameof(EvaluationRefusal.SheetSigned),
            (await Assert.ThrowsAsync<CentreRefusedException>(() => committee[0].Client.CommitSheet(Target.Id, Target.Lot, marks))).Problem.Code);

        // No score is visible in the journal, to the supervisor or to another member.
        await foreach (var recorded in host.App.Services.GetRequiredService<IJournal>().Read(StreamId.Of("tender", Target.Id.Value)))
        {
            Assert.False(recorded.Type.StartsWith("sheet", StringComparison.Ordinal) && recorded.Body.Contains("plan", StringComparison.Ordinal));
        }

        Assert.Empty((await scenario.Supervisor.Client.Evaluation(Target.Id, Target.Lot)).Marks);
        Assert.Empty((await committee[2].Client.Evaluation(Target.Id, Target.Lot)).Marks);

        // A restart loses the in-memory session key. Scoring is refused until the attestation officer and the
        // supervisor restore the key from their two key shares.
        await host.Restart();
        Assert.Equal(
            "SessionClosed",
            (await Assert.ThrowsAsync<CentreRefusedException>(() => committee[2].Client.CommitSheet(Target.Id, Target.Lot, marks))).Problem.Code);
        await scenario.Officer.Client.ReopenSession(Target.Id, Target.Lot, scenario.Officer.EncryptionKey);
        await scenario.Supervisor.Client.ReopenSession(Target.Id, Target.Lot, scenario.Supervisor.EncryptionKey);
        await AwardApiScenario.SimulateCommittee(committee).RunUntil("file_report");

        var open = await scenario.Supervisor.Client.Evaluation(Target.Id, Target.Lot);
        Assert.Equal((EvaluationStage.Summary, 5 * marks.Length), (open.Stage, open.Marks.Length));
        Assert.Contains(open.Marks, mark => mark is { Expert: "1", Item: "plan" } && mark.Mark.ToString() == "5.5");

        // The committee and supervisor can now see the score calculation. Others must wait until the candidates are published.
        var scores = $"tenders/{Target.Id}/lots/{Target.Lot}/scores";
        foreach (var (person, status) in new (TestUser?, int)[] { (scenario.Supervisor, 200), (committee[0], 200), (committee[4], 200), (scenario.Organiser, 404), (bidders[0], 404), (null, 404) })
        {
            Assert.Equal((status, status), (await Status(host, scores, person), await Status(host, $"api/{scores}/marks.json", person)));
        }
    }

    /// <summary>
    /// The evaluation method is public because bidders need it to prepare their bids. The bid and score downloads still
    /// return 404.
    /// </summary>
    [Fact]
    public async Task Anyone_can_download_the_method_once_the_notice_is_published()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var scores = $"api/tenders/{Target.Id}/lots/{Target.Lot}/scores";
        using var http = new HttpClient { BaseAddress = host.Url };

        var method = EvaluationMethod.Parse(await http.GetStringAsync($"{scores}/method.json"));

        Assert.Equal((await scenario.Tenderee.Client.Tender(Target.Id)).Documents!.Lots.Single().Evaluation.ToJson(), method.ToJson());
        Assert.Equal((404, 404), (await Status(host, $"{scores}/bids.json", null), await Status(host, $"{scores}/marks.json", null)));
    }

    private static async Task<int> Status(CentreHost host, string address, TestUser? person)
    {
        using var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = person is null ? null
            : new AuthenticationHeaderValue("Bearer", (await person.Client.Login(person.Identity)).Token);
        using var answer = await http.GetAsync(address);
        return (int)answer.StatusCode;
    }

    [Fact]
    public async Task Only_authorised_users_read_the_report_page_and_workbook_and_every_access_is_logged()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        var award = new AwardApiScenario(scenario);
        var committee = await award.RunToCommittee(bidders[0]);
        await AwardApiScenario.SimulateCommittee(committee).RunUntil("sign_report");
        var report = $"tenders/{Target.Id}/lots/{Target.Lot}/report";
        Assert.Equal((200, 404, 404), (await Status(host, report, committee[1]), await Status(host, report, scenario.Organiser), await Status(host, report, scenario.Tenderee)));

        await award.RunToResult(bidders[0], committee);
        foreach (var (person, status) in new[] { (scenario.Organiser, 200), (scenario.Officer, 200), (scenario.Tenderee, 200), (scenario.Supervisor, 200), (bidders[0], 403) })
        {
            Assert.Equal((status, status), (await Status(host, report, person), await Status(host, $"api/{report}.xlsx", person)));
        }

        using var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", (await scenario.Tenderee.Client.Login(scenario.Tenderee.Identity)).Token);
        var html = await http.GetStringAsync(report);
        Assert.Contains("测试专家4", html, StringComparison.Ordinal);
        Assert.Contains("测试投标人1公司", html, StringComparison.Ordinal);
        Assert.Contains("下浮系数开标后从1%、2%、3%中公开抽取", html, StringComparison.Ordinal);

        var accessCount = 0;
        await foreach (var recorded in host.App.Services.GetRequiredService<IJournal>().ReadAll())
        {
            accessCount += recorded.Type == "content_viewed" && recorded.Body.Contains("\"door\":\"report\"", StringComparison.Ordinal) ? 1 : 0;
        }

        Assert.Equal(1 + (4 * 2) + 1, accessCount);

        // Re-evaluation (重新评审) by the same committee: both reports are kept, and the archive verifies.
        await scenario.Tenderee.Client.Execute(Target.Id, new OrderReevaluation(Target.Lot, "marks", "测试：评分畸低，未说明理由"));
        await award.Appoint(committee);
        await AwardApiScenario.SimulateCommittee(committee).Finish(async () => await scenario.Tenderee.Client.FindTask(Target.Id, Target.Lot, "publish_candidates") is not null);
        Assert.Contains("测试：评分畸低，未说明理由", WebUtility.HtmlDecode(await http.GetStringAsync(report)), StringComparison.Ordinal);
        Assert.DoesNotContain("测试：评分畸低，未说明理由", WebUtility.HtmlDecode(await http.GetStringAsync($"{report}?former=0")), StringComparison.Ordinal);
        using var record = TenderArchive.Open(await award.RunFromResult());
        Assert.Empty((await DemoRunnerTests.Verify(record)).Where(result => result.IsFailed).Select(result => $"{result.Number} {result.Detail}"));
    }

    /// <summary>
    /// The committee rejects one bid and finds that the remaining bids are not competitive, so the lot fails. The
    /// public and restricted archives must both pass verification.
    /// </summary>
    [Fact]
    public async Task A_lot_fails_when_the_committee_reports_no_competition_and_its_archives_still_verify()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        var award = new AwardApiScenario(scenario);
        var committee = await award.RunToCommittee(bidders[0], next: "review_bids");
        foreach (var member in committee)
        {
            await member.Client.Review(Target.Id, Target.Lot, new ReviewFault(bidders[1].Party.Value, "law.response", "工期不响应"));
        }

        await committee[0].Client.Execute(Target.Id, new AskClarification(
            Target.Lot, bidders[1].Party, "请说明工期", host.Clock.GetUtcNow().AddHours(1)));
        Assert.Single((await bidders[1].Client.Mine(Target.Id)).Clarifications);
        Assert.Empty((await bidders[0].Client.Mine(Target.Id)).Clarifications);
        await AnswerWithAttachment(host, scenario, bidders, committee);
        await AssertAnswerIsPrivate(host, bidders[1], bidders[0]);
        await committee[0].Client.Execute(Target.Id, new CloseReview(Target.Lot, new Competition(false, "两家报价均接近最高限价")));
        await AwardApiScenario.SimulateCommittee(committee).Finish(async () =>
            (await scenario.Tenderee.Client.Tender(Target.Id)).Lots.Single(lot => lot.Id == Target.Lot).Stage == LotStage.Failed);
        await AssertAnswerIsPrivate(host, bidders[1], bidders[0]);

        foreach (var (zip, isRestricted) in new[] { (await award.Archive(isRestricted: false), false), (await award.Download(isRestricted: true), true) })
        {
            using var record = TenderArchive.Open(zip);
            var plan = Digest.Of("%PDF-1.7 施工进度计划"u8);
            Assert.Equal(isRestricted, record.Archive.Contains(ArchivePaths.Document(plan)));
            Assert.Empty((await DemoRunnerTests.Verify(record)).Where(result => result.IsFailed).Select(result => $"{result.Number} {result.Detail}"));
        }
    }

    /// <summary>
    /// Asserts that a bidder can read the committee's clarification request and its own answer, and that another bidder
    /// cannot.
    /// </summary>
    private static async Task AssertAnswerIsPrivate(CentreHost host, TestUser asked, TestUser other)
    {
        using var own = await BrowserLikeHttpClient.Of(host, asked);
        var page = WebUtility.HtmlDecode(await own.Http.GetStringAsync($"tenders/{Target.Id}/enquiries"));
        Assert.Contains("请说明工期", page, StringComparison.Ordinal);
        Assert.Contains("以投标函为准", page, StringComparison.Ordinal);
        Assert.Contains("施工进度计划.pdf", page, StringComparison.Ordinal);
        Assert.Equal("%PDF-1.7 施工进度计划"u8.ToArray(), await own.Http.GetByteArrayAsync(
            $"api/tenders/{Target.Id}/lots/{Target.Lot}/answer-files/{Digest.Of("%PDF-1.7 施工进度计划"u8)}"));
        Assert.Contains($"/tenders/{Target.Id}/enquiries#clarifications", await own.Http.GetStringAsync("projects"), StringComparison.Ordinal);

        using var stranger = await BrowserLikeHttpClient.Of(host, other);
        Assert.DoesNotContain("请说明工期", WebUtility.HtmlDecode(await stranger.Http.GetStringAsync($"tenders/{Target.Id}/enquiries")), StringComparison.Ordinal);
        Assert.DoesNotContain("#clarifications", await stranger.Http.GetStringAsync("projects"), StringComparison.Ordinal);
    }

    /// <summary>
    /// Answers a clarification request with a PDF attachment. Asserts that a committee member can download it, that the
    /// download is logged, and that the tenderee, other bidders and the public cannot.
    /// </summary>
    private static async Task AnswerWithAttachment(CentreHost host, TenderApiScenario scenario, IReadOnlyList<TestUser> bidders, IReadOnlyList<TestUser> committee)
    {
        var content = "%PDF-1.7 施工进度计划"u8.ToArray();
        var plan = await bidders[1].Client.Upload(new MemoryStream(content), DocumentClass.Restricted);
        var text = await bidders[1].Client.Upload(new MemoryStream("名为 PDF 的文本"u8.ToArray()), DocumentClass.Restricted);
        await AssertRefused("AnswerFileUnusable", () => Answer(bidders[1], new AttachedFile(text, "计划.pdf")));
        await AssertRefused("NotFound", () => Answer(bidders[1], new AttachedFile(Digest.OfUtf8("nobody's"), "计划.pdf")));
        await Answer(bidders[1], new AttachedFile(plan, "施工进度计划.pdf"));

        var address = $"/api/tenders/{Target.Id}/lots/{Target.Lot}/answer-files/{plan}";
        using var member = await BrowserLikeHttpClient.Of(host, committee[2]);
        var room = WebUtility.HtmlDecode(await member.Http.GetStringAsync($"tenders/{Target.Id}/lots/{Target.Lot}/evaluation"));
        Assert.Contains($"href=\"{address}\"", room, StringComparison.Ordinal);
        Assert.Contains("施工进度计划.pdf", room, StringComparison.Ordinal);
        Assert.Equal(content, await member.Http.GetByteArrayAsync(address));
        Assert.True(await host.App.Services.GetRequiredService<IJournal>().ReadAll().AnyAsync(recorded =>
            recorded.Type == "content_viewed" && recorded.Body.Contains("\"door\":\"answer_file\"", StringComparison.Ordinal)));

        await AssertRefused("NotFound", () => committee[2].Client.AnswerFile(Target.Id, Target.Lot, text));
        await AssertRefused("NotFound", () => scenario.Tenderee.Client.AnswerFile(Target.Id, Target.Lot, plan));
        await AssertRefused("NotFound", () => bidders[0].Client.AnswerFile(Target.Id, Target.Lot, plan));
        using var http = new HttpClient { BaseAddress = host.Url };
        Assert.Equal(HttpStatusCode.NotFound, (await http.GetAsync($"api/documents/{plan}")).StatusCode);

        static Task Answer(TestUser bidder, AttachedFile file) =>
            bidder.Client.AnswerClarification(Target.Id, Target.Lot, 1, ["以投标函为准"], files: [file]);

        static async Task AssertRefused(string code, Func<Task> action) =>
            Assert.Equal(code, (await Assert.ThrowsAsync<CentreRefusedException>(action)).Problem.Code);
    }

    [Fact]
    public async Task Outsiders_cannot_tell_whether_a_committee_exists()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        var stranger = await host.NewParty("测试专家九", "P00000000000000009", Trading.Proofs.Records.PartyKind.Expert, Trading.Grains.Shell.Role.Expert);
        await AssertNotFound(stranger);
        await new AwardApiScenario(scenario).RunToCommittee(bidders[0]);
        await AssertNotFound(stranger);
        await AssertNotFound(scenario.Tenderee);

        static async Task AssertNotFound(TestUser person) => Assert.Equal(
            404, (await Assert.ThrowsAsync<CentreRefusedException>(() => person.Client.Evaluation(Target.Id, Target.Lot))).Problem.Status);
    }
}
