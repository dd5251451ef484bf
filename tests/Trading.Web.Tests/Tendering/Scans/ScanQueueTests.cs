using Microsoft.Extensions.Logging.Abstractions;
using Trading.Evaluation.Papers;
using Trading.Grains.Tenders;
using Trading.Parsing;
using Trading.Proofs.Primitives;
using Trading.Scans;
using Trading.Silo.Tests;
using Trading.Web.Tendering.Scans;

namespace Trading.Web.Tests.Tendering.Scans;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class ScanQueueTests
{
    private static readonly ScanOutcome Read = new(TimeSpan.FromSeconds(2), []);

    private readonly TestClock _clock = new();

    [Theory]
    [InlineData(true, LotStage.Opened, false)]
    [InlineData(true, LotStage.BidderRelease, true)]
    [InlineData(false, LotStage.Opened, true)]
    public void Only_urgent_pages_outside_a_decryption_window_compete_for_processors(
        bool isUrgent, LotStage otherLot, bool isIdle) =>
        Assert.Equal(isIdle, ScanWorkers.HasIdlePriority(isUrgent, [LotStage.Evaluating, otherLot]));

    [Fact]
    public void Marked_pages_come_first_and_then_the_bids_take_turns()
    {
        var backlog = new ScanBacklog(_clock);
        Add(backlog, "a", 3);
        Add(backlog, "b", 3, marked: [3, 99]);
        Assert.Equal("b3 a1 a2 b1 a3 b2", string.Join(' ', Drain(backlog, Read).Select(NameOf)));
    }

    [Fact]
    public void Marking_every_page_gives_no_more_priority_and_pages_beyond_the_limit_stay_unread()
    {
        var (backlog, pages) = (new ScanBacklog(_clock), ScanBacklog.MaxPagesPerBid + 1);
        Add(backlog, "a", pages, [.. Enumerable.Range(1, pages)]);
        Assert.Equal(ScanBacklog.MaxMarkedPages, Drain(backlog, Read).Count(step => step.IsUrgent));
        Assert.Equal(new ScanProgress(pages, pages - 1, Pending: 0), Add(backlog, "a", pages));
    }

    [Fact]
    public void Failed_pages_stay_unread_and_use_up_the_bids_time()
    {
        var backlog = new ScanBacklog(_clock);
        Add(backlog, "a", 500);
        Assert.Equal(ScanBacklog.MaxMinutesPerBid, Drain(backlog, new(TimeSpan.FromMinutes(1))).Count);
        Assert.Equal(new ScanProgress(500, Read: 0, Pending: 0), Add(backlog, "a", 500));
    }

    [Theory]
    [InlineData(ScanBacklog.MaxBytes, 24, 1)]
    [InlineData(ScanBacklog.MaxBytes, 25, 0)]
    [InlineData(2_000, 1, 0)]
    public void Text_is_forgotten_after_a_day_or_when_memory_is_full(long memory, int hours, int kept)
    {
        var backlog = new ScanBacklog(_clock, memory);
        Add(backlog, "a", 1);
        Drain(backlog, Read);
        _clock.Advance(TimeSpan.FromHours(hours));
        Add(backlog, "b", 1);
        backlog.Trim();
        Assert.Equal(kept, Add(backlog, "a", 1).Read);
    }

    [Fact]
    public async Task Each_node_reads_a_page_at_the_same_time()
    {
        var (started, all) = (0, new TaskCompletionSource());
        using var queue = QueueOf(new Workers(WaitForTheOthers) { Nodes = 3 });
        Assert.Equal(3, (await Settle(queue, "a", 3)).Read);

        Task WaitForTheOthers(ScanStep step, CancellationToken cancellation)
        {
            _ = Interlocked.Increment(ref started) == 3 && all.TrySetResult();
            return all.Task.WaitAsync(TimeSpan.FromMinutes(1), cancellation);
        }
    }

    [Fact]
    public void Large_type_is_a_heading_even_in_pieces_and_beside_a_sentence()
    {
        ScanLine[] lines =
        [
            new("营业", 0, 90, [], []), new("执照", 0, 90, [], []), new("扫码登录，", 0, 20, [], []),
            new("了解更多。", 1, 20, [], []),
        ];
        Assert.Equal("营业执照", Assert.Single(RecognizedPage.Merge(PaperPage.Of(1, ""), lines).Headings));
    }

    [Fact]
    public async Task Missing_libraries_are_reported_and_tried_again_later()
    {
        var workers = new Workers((_, _) => Task.CompletedTask) { IsBroken = true };
        using var queue = QueueOf(workers);
        Assert.Equal(new ScanProgress(2, 0, 0) { IsUnavailable = true }, await Settle(queue, "a", 2));

        workers.IsBroken = false;
        _clock.Advance(ScanQueue.Pause);
        Assert.Equal(new ScanProgress(2, 2, 0), await Settle(queue, "a", 2));
    }

    [Fact]
    public async Task A_page_that_ends_its_worker_pauses_only_its_own_file()
    {
        using var queue = QueueOf(new((step, _) =>
            NameOf(step) == "a1" ? throw new IOException() : Task.CompletedTask));
        Assert.Equal(new ScanProgress(2, 0, 0) { IsPaused = true }, await Settle(queue, "a", 2));
        Assert.Equal(new ScanProgress(2, 2, 0), await Settle(queue, "b", 2));

        _clock.Advance(ScanQueue.Pause);
        Assert.Equal(new ScanProgress(2, 1, 0) { IsPaused = true }, await Settle(queue, "a", 2));
    }

    [Fact]
    public async Task A_starved_page_gives_way_to_a_new_bid_and_is_read_afterwards()
    {
        var (starved, pages) = (new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously), 6);
        using var queue = QueueOf(new((step, stop) =>
            !step.IsUrgent && starved.TrySetResult() ? Task.Delay(Timeout.Infinite, stop) : Task.CompletedTask));
        var first = Settle(queue, "a", pages);
        await starved.Task;

        Assert.Equal(1, (await Settle(queue, "b", 1)).Read);
        Assert.Equal(pages, (await first).Read);
    }

    [Fact]
    public async Task Stopping_the_host_ends_the_running_page_and_begins_no_other()
    {
        var (running, begun) = (new TaskCompletionSource<CancellationToken>(), 0);
        using var queue = QueueOf(new((_, stop) =>
        {
            begun++;
            running.TrySetResult(stop);
            return Task.Delay(Timeout.Infinite, stop);
        }));
        queue.Request(Digest.OfUtf8("a"), [SourceOf("a", 3)]);
        var page = await running.Task;

        await queue.StopAsync(CancellationToken.None);

        Assert.Equal((true, true, 1), (page.IsCancellationRequested, queue.WaitUntilIdle().IsCompleted, begun));
    }

    private static string NameOf(ScanStep step) => $"{step.File.Source.Key}{step.Page}";

    private static ScanSource SourceOf(string name, int pages) => new(
        name, new([.. Enumerable.Range(1, pages).Select(page => PaperPage.Of(page, "") with { IsScan = true })], true),
        _ => Task.FromResult<Stream?>(null));

    private static ScanProgress Add(ScanBacklog backlog, string name, int pages, params int[] marked) =>
        backlog.Request(Digest.OfUtf8(name), [SourceOf(name, pages) with { Marked = marked }]).Progress;

    private static List<ScanStep> Drain(ScanBacklog backlog, ScanOutcome outcome)
    {
        var steps = new List<ScanStep>();
        while (backlog.Next() is { } step)
        {
            step.File.Begin(step.Page);
            step.File.Finish(step.Page, outcome);
            steps.Add(step);
        }

        return steps;
    }

    private static async Task<ScanProgress> Settle(ScanQueue queue, string name, int pages)
    {
        queue.Request(Digest.OfUtf8(name), [SourceOf(name, pages)]);
        await queue.WaitUntilIdle();
        return queue.Request(Digest.OfUtf8(name), [SourceOf(name, pages)]).Progress;
    }

    private ScanQueue QueueOf(Workers workers) => new(workers, new(), _clock, NullLogger<ScanQueue>.Instance);

    private sealed class Workers(Func<ScanStep, CancellationToken, Task> work) : IScanWorkers
    {
        public bool IsBroken { get; set; }

        public int Nodes { get; init; } = 1;

        public Task SelfTest(CancellationToken cancellation) =>
            IsBroken ? throw new ParserUnavailableException("No library.") : Task.CompletedTask;

        public async Task<ScanOutcome> Run(ScanStep step, CancellationToken cancellation)
        {
            await work(step, cancellation);
            return Read;
        }
    }
}
