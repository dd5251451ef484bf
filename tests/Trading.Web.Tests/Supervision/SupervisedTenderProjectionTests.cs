using System.Text.Json;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Tendering.Tenders;
using Trading.Silo.Tests;
using Trading.Web.Supervision;
using Trading.Web.Tests.Platform.Rooms;

namespace Trading.Web.Tests.Supervision;

/// <summary>
/// Tests the supervision dashboard's projection on a real journal, through the reader that withholds bid events until
/// the opening.
/// </summary>
public sealed class SupervisedTenderProjectionTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    [InlineData(5)]
    public async Task Before_the_opening_bids_do_not_change_the_dashboard(int bids)
    {
        using var centre = new ScriptedJournalFixture();
        await centre.Append(ScriptedTenderEvents.Notice());
        var (tenders, dashboard) = await RunProjection(
            centre, ScriptedTenderEvents.Deadline.AddMinutes(40), _ => centre.Append([.. ScriptedTenderEvents.Bids(bids), .. ScriptedTenderEvents.OpeningStartEvents(bids).Take(3)]));

        using var empty = new ScriptedJournalFixture();
        await empty.Append(ScriptedTenderEvents.Notice());
        var (without, other) = await RunProjection(empty, ScriptedTenderEvents.Deadline.AddMinutes(40));

        Assert.Equal(without.Changes.Version, tenders.Changes.Version);
        Assert.Equal(Json(other.Build()), Json(dashboard.Build()));
    }

    [Fact]
    public async Task The_dashboard_shows_bid_counts_once_the_opening_begins()
    {
        using var centre = new ScriptedJournalFixture();
        await centre.Append([.. ScriptedTenderEvents.Notice(), .. ScriptedTenderEvents.Bids(5), .. ScriptedTenderEvents.OpeningStartEvents(5), ScriptedTenderEvents.Released(0)]);
        var (_, dashboard) = await RunProjection(centre, ScriptedTenderEvents.Deadline.AddMinutes(10));

        var tile = Assert.Single(dashboard.Build().Openings);
        Assert.Equal((OpeningPhase.BidderRelease, 5, 1, 0), (tile.Phase, tile.Bids, tile.Released, tile.LocksOpen));
        Assert.Equal(ScriptedTenderEvents.Deadline.AddMinutes(31), tile.CountsTo);
    }

    [Fact]
    public async Task A_dashboard_updated_live_matches_one_rebuilt_after_a_restart()
    {
        using var centre = new ScriptedJournalFixture();
        var now = ScriptedTenderEvents.Deadline.AddMinutes(10);
        var (_, live) = await RunProjection(centre, now, _ => centre.Append(
            [.. ScriptedTenderEvents.Notice(), .. ScriptedTenderEvents.Bids(5), .. ScriptedTenderEvents.OpeningStartEvents(5), ScriptedTenderEvents.Released(0)]));

        var (_, restarted) = await RunProjection(centre, now);

        Assert.Equal(5, Assert.Single(live.Build().Openings).Bids);
        Assert.Equal(Json(live.Build().Openings), Json(restarted.Build().Openings));
    }

    [Fact]
    public async Task An_archived_tender_leaves_the_dashboard()
    {
        using var centre = new ScriptedJournalFixture();
        await centre.Append(ScriptedTenderEvents.Notice());

        var (tenders, _) = await RunProjection(centre, ScriptedTenderEvents.Deadline.AddDays(20), _ => centre.Append(
            [.. ScriptedTenderEvents.Bids(5), .. ScriptedTenderEvents.OpeningStartEvents(5), .. ScriptedTenderEvents.Custody(), ScriptedTenderEvents.Opened(5),
             .. ScriptedTenderEvents.Confirmed(), .. ScriptedTenderEvents.Award()]));

        Assert.Empty(tenders.All);
    }

    [Theory]
    [InlineData("works/2026", "招标投标法 第二十四条")]
    [InlineData("procurement/2026", "政府采购法 第三十五条")]
    public async Task The_dashboard_cites_the_article_from_the_tenders_rule_pack(string pack, string article)
    {
        using var centre = new ScriptedJournalFixture();
        await centre.Append(ScriptedTenderEvents.Notice().Select(one => one is TenderRegistered registered ? registered with { RulePack = pack } : one));
        var (_, dashboard) = await RunProjection(centre, ScriptedTenderEvents.Published);

        Assert.Equal(article, Assert.Single(dashboard.Build().Running).Article);
    }

    [Fact]
    public async Task Waiting_for_a_newer_version_completes_at_once_or_on_the_next_change()
    {
        using var centre = new ScriptedJournalFixture();
        await centre.Append(ScriptedTenderEvents.Notice());
        var next = Task.CompletedTask;
        await RunProjection(centre, ScriptedTenderEvents.Deadline, tenders =>
        {
            Assert.True(tenders.Changes.WaitForNewer(tenders.Changes.Version - 1).IsCompleted);
            next = tenders.Changes.WaitForNewer(tenders.Changes.Version);
            Assert.False(next.IsCompleted);
            return centre.Append(new LotFailed(ScriptedTenderEvents.Lot, "招标投标法 第二十八条") { At = ScriptedTenderEvents.Deadline, By = Actor.Platform });
        });

        Assert.True(next.IsCompleted);
    }

    private static async Task<(SupervisedTenderProjection Tenders, SupervisionDashboardBuilder Board)> RunProjection(
        ScriptedJournalFixture centre, DateTimeOffset now, Func<SupervisedTenderProjection, Task>? meanwhile = null)
    {
        using var running = new RunningTenderProjection(centre.Runtime);
        var tenders = new SupervisedTenderProjection(centre.Runtime, running, centre.EventReader, new BuiltInLawProvider());
        await Task.WhenAll(running.StartAsync(default), tenders.StartAsync(default), running.CatchUp());
        await (running.All.IsEmpty ? Task.CompletedTask : tenders.Changes.WaitForNewer(0));
        await (meanwhile?.Invoke(tenders) ?? Task.CompletedTask);
        await Task.WhenAll(running.CatchUp(), tenders.CatchUp());
        await Task.WhenAll(running.StopAsync(default), tenders.StopAsync(default));
        return (tenders, new SupervisionDashboardBuilder(tenders, new EmptySupervisedDrawsStub(), new EmptyComplaintsStub(), new TestClock(now)));
    }

    private static string Json<T>(T value) => JsonSerializer.Serialize(value, GrainJson.Options);
}
