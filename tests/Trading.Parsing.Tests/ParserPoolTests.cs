using System.Diagnostics;
using System.Security.Cryptography;
using Trading.Evaluation.Papers;

namespace Trading.Parsing.Tests;

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class ParserPoolTests
{
    private static readonly ParserBudget Small = new(TimeSpan.FromSeconds(1), 128 << 20);

    [Theory]
    [InlineData("deep-pages.pdf", 60, ParserFailure.Crash)]
    [InlineData("repeated-forms.pdf", 1, ParserFailure.TimeLimit)]
    [InlineData("many-letters.pdf", 60, ParserFailure.MemoryLimit)]
    public async Task A_bad_file_fails_with_its_cause_and_the_next_file_is_read(string name, int seconds, ParserFailure expected)
    {
        var queue = NewPool().Requests;
        var bad = await queue.Run(
            new MemoryStream(PathologicalFileBuilder.All[name]()), name, PaperReader.Read, default, new(TimeSpan.FromSeconds(seconds), 256 << 20));
        var plain = await queue.Run(new MemoryStream(PathologicalFileBuilder.All["plain.pdf"]()), name, PaperReader.Read, default);

        Assert.Equal(expected, bad.Failure);
        Assert.Equal("Construction plan", plain.Value!.Text.Trim());
    }

    [Fact]
    public async Task Each_job_has_its_own_memory_limit_even_if_the_parser_swallows_the_failure()
    {
        var queue = NewPool().Requests;

        Assert.True((await queue.Run(Stream.Null, 1 << 20, Allocate, default, Small)).Value);
        Assert.True((await queue.Run(Stream.Null, 900 << 20, Allocate, default, ParserBudget.For(64 << 20))).Value);
        Assert.Equal(ParserFailure.MemoryLimit, (await queue.Run(Stream.Null, 900 << 20, Allocate, default, ParserBudget.For(0))).Failure);

        static bool Allocate(Stream file, int bytes) => Record.Exception(() => GC.KeepAlive(new byte[bytes])) is null;
    }

    [Fact]
    public async Task Idle_waiting_does_not_count_against_a_parsers_time_limit()
    {
        var parsed = await NewPool().Requests.Run(
            Stream.Null, Small.Time * 1.5, static (_, time) => Task.Delay(time).Wait(Timeout.Infinite), default, Small);

        Assert.True(parsed.Value);
    }

    [Fact]
    public async Task A_worker_reads_and_writes_its_parents_streams_at_any_position()
    {
        var (content, copy) = (RandomNumberGenerator.GetBytes((17 << 20) + 1), new MemoryStream());

        var next = await ParserQueue.Requests.Write(new MemoryStream(content), 70_000, copy, static (file, from, output) =>
        {
            file.CopyTo(output);
            (file.Position, output.Position) = (from, 3);
            output.WriteByte((byte)(file.ReadByte() ^ 1));
            return output.ReadByte();
        }, default);

        content[3] = (byte)(content[70_000] ^ 1);
        Assert.Equal(content, copy.ToArray());
        Assert.Equal(content[4], next.Value);
    }

    [Fact]
    public async Task A_worker_runs_at_lower_priority_and_does_not_inherit_settings_from_the_environment()
    {
        Environment.SetEnvironmentVariable("Test__Secret", "secret");

        var (secret, niceness) = (await NewPool().Requests.Run(
            Stream.Null, "Test__Secret", static (_, name) => (Environment.GetEnvironmentVariable(name), LinuxNativeMethods.GetPriority(0, 0)), default)).Value;

        Assert.Null(secret);
        Assert.Equal(Math.Min(19, LinuxNativeMethods.GetPriority(0, 0) + 5), niceness);
    }

    [Fact]
    public async Task A_worker_that_is_killed_is_replaced_and_its_job_repeated()
    {
        var queue = NewPool().Requests;
        var first = (await queue.Run(Stream.Null, 0, DieIfProcess, default)).Value;

        var second = await queue.Run(Stream.Null, first, DieIfProcess, default);

        Assert.Null(second.Failure);
        Assert.NotEqual(first, second.Value);

        static int DieIfProcess(Stream file, int id)
        {
            (id == Environment.ProcessId ? Process.GetCurrentProcess() : null)?.Kill();
            return Environment.ProcessId;
        }
    }

    [Theory]
    [InlineData("/no/such/program")]
    [InlineData("false")]
    public async Task A_worker_that_cannot_start_throws_instead_of_marking_the_file_unreadable(string program)
    {
        var command = WorkerStartInfoFactory.Create();
        var (queue, working) = (new ParserPool(new(), () => command).Requests, command.FileName);

        command.FileName = program;
        await Assert.ThrowsAsync<ParserUnavailableException>(() => queue.Run(new MemoryStream([7]), 0, LastByte, default));
        command.FileName = working;
        Assert.Equal(7, (await queue.Run(new MemoryStream([7]), 0, LastByte, default)).Value);
    }

    [Fact]
    public async Task Storage_failures_and_shutdown_throw_instead_of_marking_the_file_unreadable()
    {
        using var shutdown = new CancellationTokenSource();
        var (broken, slow) = (new BlockingFile(), new BlockingFile());
        broken.Release.SetException(new IOException("disk"));
        await Assert.ThrowsAsync<IOException>(() => ParserQueue.Requests.Run(broken, 0, LastByte, default));

        var running = ParserQueue.Requests.Run(slow, 0, LastByte, shutdown.Token);
        await slow.Reached.Task;
        await shutdown.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    [Fact(Timeout = 120_000)]
    public async Task Stalled_file_parsing_in_one_lot_does_not_block_another_lot_and_two_stalled_lots_do_not_block_user_requests()
    {
        var pool = NewPool();
        var (first, second) = (new ParserQueue(pool, isBackground: true), new ParserQueue(pool, isBackground: true));
        var files = Enumerable.Range(0, 10).Select(_ => new BlockingFile()).ToList();
        var stuck = files[..5].ConvertAll(file => first.Run(file, 0, LastByte, TestContext.Current.CancellationToken));
        Assert.Equal(7, (await second.Run(new MemoryStream([7]), 0, LastByte, TestContext.Current.CancellationToken)).Value);

        stuck.AddRange(files[5..].Select(file => second.Run(file, 0, LastByte, TestContext.Current.CancellationToken)));
        Assert.Equal(8, (await pool.Requests.Run(new MemoryStream([8]), 0, LastByte, TestContext.Current.CancellationToken)).Value);

        files.ForEach(file => file.Release.SetResult());
        Assert.All(await Task.WhenAll(stuck), parsed => Assert.Null(parsed.Failure));
    }

    private static ParserPool NewPool() => new(new ParserOptions(), WorkerStartInfoFactory.Create);

    private static int LastByte(Stream file, int unused)
    {
        file.Seek(-1, SeekOrigin.End);
        return file.ReadByte();
    }

    /// <summary>A file whose second block arrives only when the test releases it.</summary>
    private sealed class BlockingFile() : MemoryStream(new byte[Frame.BlockSize + 1])
    {
        public TaskCompletionSource Reached { get; } = new();

        public TaskCompletionSource Release { get; } = new();

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            if (Position > 0)
            {
                Reached.SetResult();
                await Release.Task.WaitAsync(cancellationToken);
            }

            return Read(buffer.Span);
        }
    }
}
