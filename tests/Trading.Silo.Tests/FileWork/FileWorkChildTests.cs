using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using System.Runtime.InteropServices;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Trading.Grains.Tenders;
using Trading.Parsing;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;
using Trading.Silo.Documents;
using Trading.Silo.FileWork;
using Trading.Silo.FileWork.Child;
using Trading.Silo.Storage;
using Trading.Silo.Tendering.Openings;
using Trading.Silo.Tests.Openings;

namespace Trading.Silo.Tests.FileWork;

/// <summary>A node's jobs in a real child process. Each test has its own child, which it may kill.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class FileWorkChildTests : IAsyncLifetime
{
    private const int KillSignal = 9, StopSignal = 19;

    private readonly TestFolder _data = new();
    private readonly TestClock _clock = new();
    private readonly BidOpenerFixture _bids = new();
    private readonly WriteProbe _probe = new(_ => throw new IOException("The probe found the store full."));
    private readonly WatchedStorage _storage = (WatchedStorage)DispatchProxy.Create<IFileStorage, WatchedStorage>();
    private FileWorkChild _child = null!;
    private OpenBidJob _job = null!;

    private NodeDocuments Documents =>
        new((IFileStorage)_storage, _bids.Files.Index, _bids.Files.ForJobs.Keys, 1 << 20) { Probe = _probe };

    public async ValueTask InitializeAsync()
    {
        Directory.CreateDirectory(_data.File("clearing"));
        (_child, _storage.Inner) = (new FileWorkChild(_clock), _bids.Files.ForJobs.Storage);
        _job = BidOpenerFixture.JobOf(
            await _bids.SealAndStore("summary", BidOpenerFixture.GoodList),
            await _bids.SealAndStore("all", BidOpenerFixture.Documents));
    }

    public async ValueTask DisposeAsync()
    {
        await _child.Current.Kill();
        _bids.Dispose();
        _data.Dispose();
    }

    [Fact]
    public async Task The_child_opens_a_folders_bids_itself_and_all_its_threads_have_a_low_priority()
    {
        await AssertOpens();

        Assert.DoesNotContain(nameof(IFileStorage.Open), _storage.Calls);
        Assert.DoesNotContain(nameof(IFileStorage.Write), _storage.Calls);
        var expected = Math.Min(19, NicenessOf("/proc/self")!.Value + 5);
        Assert.All(
            Directory.GetDirectories($"/proc/{_child.Current.Id}/task").Select(NicenessOf).Where(found => found is not null),
            found => Assert.Equal(expected, found));
    }

    [Fact]
    public async Task Through_its_node_the_child_opens_bids_and_tells_a_damaged_file_from_an_unreachable_store()
    {
        _storage.PathOf = _ => null;
        await AssertOpens();
        Assert.Contains(nameof(IFileStorage.Write), _storage.Calls);

        _storage.AfterCall = _ => throw new IOException("The bucket is unreachable.");
        await Assert.ThrowsAsync<IOException>(() => Run(new VerifyFileJob(_job.Bid.Parts[1].File)));

        _storage.AfterCall = _ => { };
        await File.WriteAllBytesAsync(_bids.PathOf(_job.Bid.Parts[1].File), [1]);
        var verdict = ((OpenBidResult)(await Run(_job)).Result!).Opened.Verdict;
        Assert.Equal(DecryptionFailureAttribution.DamagedInStorage, verdict.Cause);
    }

    [Fact]
    public async Task A_killed_child_gives_no_verdict_leaves_no_file_and_is_replaced()
    {
        var first = _child.Current;
        using var process = Process.GetProcessById(first.Id);
        AfterSecondFileIsCreated(process.Kill);

        await Assert.ThrowsAsync<ParserUnavailableException>(() => Run(_job));

        Assert.Empty(await TemporaryFiles());
        _storage.AfterCall = _ => { };
        await AssertOpens();
        Assert.NotSame(first, _child.Current);
    }

    [Fact]
    public async Task A_job_that_only_reads_is_repeated_once_after_its_child_is_killed()
    {
        var (job, kills) = (new VerifyFileJob(_job.Bid.Parts[1].File), 1);
        _storage.AfterCall = call =>
        {
            if (call == nameof(IFileStorage.LocalPathOf) && kills-- > 0)
            {
                Assert.Equal(0, Signal(_child.Current.Id, KillSignal));
            }
        };
        Assert.True((await NewRunner().Run<VerifyFileResult>(job, default)).IsIntact);

        kills = 2;
        await Assert.ThrowsAsync<ParserUnavailableException>(() => NewRunner().Run<VerifyFileResult>(job, default));
    }

    [Fact]
    public async Task A_child_that_stops_answering_is_killed_and_gives_no_verdict()
    {
        var process = _child.Current;
        Assert.Equal(0, Signal(process.Id, StopSignal));
        using var server = new ChildJobServer(
            Documents, (_, _) => throw new NotSupportedException(), _ => throw new NotSupportedException(), NullLogger.Instance);
        var run = process.Run(_job, new(_data.Path, 1 << 20, new()), server, (_, _) => { }, default);

        _clock.Advance(FileWorkProcess.Patience);

        await Assert.ThrowsAsync<ParserUnavailableException>(() => run);
        Assert.False(Directory.Exists($"/proc/{process.Id}"));
    }

    [Fact]
    public async Task An_abandoned_job_leaves_no_file_and_the_child_keeps_running()
    {
        var (process, hasWritten) = (_child.Current, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        AfterSecondFileIsCreated(hasWritten.SetResult);
        var running = Start(_job);
        await hasWritten.Task;

        await running.Abandon();

        Assert.Empty(await TemporaryFiles());
        Assert.Same(process, _child.Current);
    }

    [Fact]
    public async Task A_disk_that_the_child_finds_full_gives_no_verdict_and_makes_the_node_probe_its_store()
    {
        _storage.PathOf = name => UploadWriter.IsTemporaryName(name) ? "/dev/full" : _storage.Inner.LocalPathOf(name);
        await _probe.RunIfSuspect();

        await Assert.ThrowsAsync<IOException>(() => Run(_job));

        await Assert.ThrowsAsync<IOException>(_probe.RunIfSuspect);
        Assert.Empty(await TemporaryFiles());
    }

    [Fact]
    public async Task A_secret_that_no_quorum_released_stays_in_the_node()
    {
        _job = _job with
        {
            Releases = _job.Releases!.ToDictionary(part => part.Key, part => part.Value with
            {
                Shares = [],
                Secret = Shamir.Combine(
                    part.Value.Shares.Select(share => (share.Custodian, share.Message[2..].ToArray())).ToArray()),
            }),
        };

        await AssertOpens();

        // Only a child asks where a file is.
        Assert.DoesNotContain(nameof(IFileStorage.LocalPathOf), _storage.Calls);
    }

    [DllImport("libc", EntryPoint = "kill")]
    private static extern int Signal(int process, int signal);

    /// <returns>Null if the thread has ended.</returns>
    private static int? NicenessOf(string folder)
    {
        try
        {
            var line = File.ReadAllText(Path.Combine(folder, "stat"));
            return int.Parse(line[(line.LastIndexOf(')') + 2)..].Split(' ')[16], CultureInfo.InvariantCulture);
        }
        catch (IOException)
        {
            return null;
        }
    }

    private void AfterSecondFileIsCreated(Action act) => _storage.AfterCall = call =>
    {
        if (call == nameof(IFileStorage.Create) && _storage.Calls.Count(one => one == call) == 2)
        {
            act();
        }
    };

    private RunningFileJob Start(FileJob job) => NewRunner().Start(job);

    private FileJobRunner NewRunner() => new(
        new ServiceCollection().BuildServiceProvider(), Documents, journal: null!, new SiloOptions { Data = _data.Path },
        _child, NullLogger<FileJobRunner>.Instance);

    private async Task<FileJobStatus> Run(FileJob job)
    {
        using var running = Start(job);
        return await running.Outcome;
    }

    private async Task AssertOpens()
    {
        var status = await Run(_job);
        Assert.True(((OpenBidResult)status.Result!).Opened.Verdict.IsOpened);
        foreach (var staged in status.Staged)
        {
            await _bids.Files.CommitStaged(staged, default);
        }

        Assert.True(await _bids.Files.IsIntact(
            Digest.Of(BidOpenerFixture.Documents), BidOpenerFixture.Documents.Length, default));
    }

    private async Task<IEnumerable<string>> TemporaryFiles() =>
        (await _storage.Inner.ListNames()).Where(UploadWriter.IsTemporaryName);

    /// <summary>Passes calls on to a real storage, and lets a test choose what its paths are.</summary>
    internal class WatchedStorage : DispatchProxy
    {
        public IFileStorage Inner { get; set; } = null!;

        public ConcurrentQueue<string> Calls { get; } = [];

        public Func<string, string?>? PathOf { get; set; }

        public Action<string> AfterCall { get; set; } = _ => { };

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            var result = targetMethod!.Name == nameof(IFileStorage.LocalPathOf) && PathOf is { } pathOf
                ? pathOf((string)args![0]!)
                : targetMethod.Invoke(Inner, args);
            Calls.Enqueue(targetMethod.Name);
            AfterCall(targetMethod.Name);
            return result;
        }
    }
}
