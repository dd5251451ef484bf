using Microsoft.Extensions.DependencyInjection;
using Trading.Application.Agencies.Selections;
using Trading.Application.Experts.Draws;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Auctions;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Resources;
using Trading.Web.Portal.Departments;
using Trading.Web.Portal.Projects;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

/// <summary>
/// Tests the work queue of the centre's departments. It must show the right due time and legal article just before and
/// after each deadline, and reveal nothing about sealed bids.
/// </summary>
public sealed class DepartmentQueueTests
{
    private static readonly DateTimeOffset Due = new(2026, 3, 23, 2, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(-86_400_001, nameof(Urgency.Later))]
    [InlineData(-86_400_000, nameof(Urgency.Soon))]
    [InlineData(-1, nameof(Urgency.Soon))]
    [InlineData(0, nameof(Urgency.Overdue))]
    [InlineData(1, nameof(Urgency.Overdue))]
    public void A_task_is_urgent_within_a_day_of_its_due_time_and_overdue_from_then_on(long milliseconds, string urgency) =>
        Assert.Equal(urgency, DueTime.UrgencyOf(Due, Due.AddMilliseconds(milliseconds)).ToString());

    [Theory]
    [InlineData(TransactionKind.Works, "招标投标法 第二十八条")]
    [InlineData(TransactionKind.Procurement, "政府采购货物和服务招标投标管理办法 第三十三条")]
    public void A_step_cites_the_article_of_the_tenders_law(TransactionKind kind, string article)
    {
        var step = new NextStep(TenderApiScenario.Lot, Role.Bidder, "submit_bid", "递交投标文件", Due, "招标投标法 第二十八条");

        Assert.Equal(article, NextStepLine.Of([step])[0].BasisIn(new PageLocalizer(Language.Chinese).Of(kind)));
    }

    [Fact]
    public void A_task_without_a_due_time_has_no_urgency() =>
        Assert.Equal(Urgency.None, DueTime.UrgencyOf(null, Due));

    [Fact]
    public async Task The_work_queue_hides_submitted_bids_and_shows_the_opening_task_once_the_bid_deadline_is_reached()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var before = await ReadQueue(host);
        await (await scenario.Seal(await scenario.NewBidder(1), 1, 900_000_000)).Submit();
        Assert.Equal(before, await ReadQueue(host));

        host.Clock.MoveTo(TenderApiScenario.Deadline.AddMilliseconds(-1));
        Assert.Contains("递交投标文件", await ReadQueue(host), StringComparison.Ordinal);
        host.Clock.MoveTo(TenderApiScenario.Deadline);
        var after = await ReadQueue(host);
        Assert.DoesNotContain("递交投标文件", after, StringComparison.Ordinal);
        Assert.Contains("开始开标 Organisation 招标投标法 第三十四条 Overdue", after, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_work_queue_shows_an_auctions_current_stage_deadline_and_after_the_sale_its_statutory_deadlines()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(2);
        await AssertListed(room => true);
        Assert.Equal((null, AuctionApiScenario.ListingStart), Assert.Single(await ReadDeadlines()));

        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(1);
        host.Clock.MoveTo(AuctionApiScenario.ListingEnd.AddHours(1));
        var sold = (await scenario.WaitForStage(AuctionStage.Sold)).Outcome!;
        await AssertListed(room => room.Outcome is not null);
        var duties = sold.Duties.Select(duty => ((string?)duty.Id, duty.Until)).ToList();
        Assert.Contains(("letter", sold.LetterUntil!.Value), duties);
        Assert.Equal(duties, await ReadDeadlines());

        // The duty to sign the sale confirmation letter is still listed one day after it is due. Sixty days after, the
        // queue is empty.
        host.Clock.MoveTo(sold.LetterUntil.Value.AddDays(1));
        Assert.Contains(("letter", sold.LetterUntil.Value), await ReadDeadlines());
        host.Clock.MoveTo(sold.LetterUntil.Value.AddDays(60));
        Assert.Empty(await ReadDeadlines());

        // The auction list is eventually consistent.
        async Task AssertListed(Predicate<AuctionRoom> condition)
        {
            await host.WaitUntilIdle();
            Assert.Contains(host.App.Services.GetRequiredService<IAuctionIndex>().All, condition);
        }

        async Task<List<(string?, DateTimeOffset)>> ReadDeadlines()
        {
            await scenario.Room;
            return [.. AuctionDeadlineRow.Of(host.App.Services.GetRequiredService<IAuctionIndex>().All, host.Clock.GetUtcNow()).Select(clock => (clock.Duty?.Id, clock.Due))];
        }
    }

    [Fact]
    public void Every_dashboard_task_has_labels_and_either_a_form_or_a_page()
    {
        foreach (var (command, _, _, _) in TaskLabels.All)
        {
            var task = new DashboardTask(TenderApiScenario.Id, "", null, Role.Organisation, new OpenTask(TenderApiScenario.Lot, command, null, null, null));
            Assert.True(task.Form != TaskInputKind.Page || task.Page is not null, command);
        }

        Assert.All(TaskLabels.All.Concat(DrawTaskLabels.Tasks.All).Concat(SelectionTaskLabels.Tasks.All), row => Assert.True(row is not ((_, "", _, _) or (_, _, "", _) or (_, _, _, "")), row.Command));
    }

    /// <summary>Waits for the read models to catch up, then returns the rows of the department queue as text.</summary>
    private static async Task<string> ReadQueue(CentreHost host)
    {
        await host.WaitUntilIdle();
        using var scope = host.App.Services.CreateScope();
        var queue = scope.ServiceProvider.GetRequiredService<DepartmentQueueBuilder>();
        var rows = await queue.Rows();
        Assert.Contains(rows, row => row.Stage > LotStage.Registered);
        return string.Join('\n', rows.Select(row => $"{row.Stage} {row.Next?.Step.Title} {row.Next?.Step.Owner} {row.Next?.Step.Article} {row.Urgency}"));
    }
}
