using System.IO.Compression;
using System.Net.Sockets;
using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Clearings;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Parsing;
using Trading.Proofs.Primitives;
using Trading.Silo.Documents;
using Trading.Silo.FileWork;
using Trading.Silo.FileWork.Child;
using Trading.Silo.Tendering.Clearings;
using Trading.Silo.Tests.Clearings;

namespace Trading.Silo.Tests.FileWork;

/// <summary>A real node. Each parser job returns what it read, and which process fed it.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class ChildParsedFileTests : IAsyncLifetime
{
    private static readonly byte[] Content = RandomNumberGenerator.GetBytes(700_001);

    private readonly TestFolder _folder = new();
    private IHost _node = null!;

    private static (Digest, int) ReadByChild => (Digest.Of(Content), FileWorkChild.Shared.Current.Id);

    private IBidCheckFileSource Files => Get<IBidCheckFileSource>();

    public async ValueTask InitializeAsync()
    {
        _node = await BidCheckServiceTests.Start(_folder, withService: false);
        Get<BidCheckFileSource>().DeleteLeftovers();
    }

    public async ValueTask DisposeAsync()
    {
        await _node.StopAsync();
        _node.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(CompressionLevel.NoCompression, 0)]
    [InlineData(CompressionLevel.Fastest, 1)]
    public async Task The_child_feeds_a_bids_file_from_the_stored_bid_or_from_its_one_copy(CompressionLevel level, int copies)
    {
        var part = new OpenedPart("all", await Store(Zip(level)));
        await using var file = await Get<OpenedBidFileReader>().OpenRanges(part, 1, default);

        Assert.Equal(ReadByChild, await Read(ParserQueue.Requests, file!));
        Assert.Equal(ReadByChild, await Read(new ParserQueue(), file!));
        Assert.Equal(copies, Directory.GetFiles(_folder.File("clearing")).Length);
    }

    [Fact]
    public async Task The_child_reads_all_that_was_written_to_a_temporary_file_and_fills_another()
    {
        await using var written = Files.Spool();
        await using var output = Files.Spool();
        await written.WriteAsync(Content);

        var feeder = await ParserQueue.Requests.Write(written, 0, output, Copy, default);

        output.Position = 0;
        Assert.Equal(ReadByChild, (await Sm3.HashAsync(output), feeder.Value));
    }

    [Fact]
    public async Task The_node_feeds_a_job_whose_output_only_it_can_reach()
    {
        await using var file = await Files.OpenInPlace(await Store(Content), default);
        using var output = new MemoryStream();

        var feeder = await ParserQueue.Requests.Write(file!, 0, output, Copy, default);

        Assert.Equal(Environment.ProcessId, feeder.Value);
        Assert.Equal(Content, output.ToArray());
    }

    [Fact]
    public async Task A_sandboxed_queue_keeps_its_own_sandboxed_worker_in_the_child()
    {
        await using var file = (await Files.OpenInPlace(await Store(Content), default))!;
        var (queue, other) = (ParserQueue.CreateSandboxed(1), ParserQueue.CreateSandboxed(1));

        Assert.Equal(ReadByChild, await Read(queue, file));
        var (worker, isSandboxed) = await Describe(queue);
        Assert.True(isSandboxed);
        Assert.Equal(worker, (await Describe(queue)).Worker);
        Assert.NotEqual(worker, (await Describe(other)).Worker);

        async Task<(int Worker, bool IsSandboxed)> Describe(ParserQueue parsers) =>
            (await parsers.Run(file, 0, static (_, _) => (Environment.ProcessId, !CanOpenSocket()), default)).Value;
    }

    [Fact]
    public async Task The_childs_workers_are_no_further_below_the_node_than_the_child_is()
    {
        await using var file = (await Files.OpenInPlace(await Store(Content), default))!;
        var expected = (FileWorkChild.Shared.Current.Id, Math.Min(19, LinuxNativeMethods.GetPriority(0, 0) + 5));

        Assert.Equal(expected, await Describe(ParserQueue.Requests));
        Assert.Equal(expected, await Describe(ParserQueue.CreateSandboxed(1)));

        async Task<(int Parent, int Niceness)> Describe(ParserQueue parsers) => (await parsers.Run(
            file, 0, static (_, _) => (LinuxNativeMethods.ParentId(), LinuxNativeMethods.GetPriority(0, 0)), default)).Value;
    }

    [Fact]
    public async Task Damage_in_storage_is_thrown_and_a_crash_is_reported_as_the_files_failure()
    {
        var digest = await Store(Content);
        await using var file = (await Files.OpenInPlace(digest, default))!;
        var crashed = await ParserQueue.Requests.Run<int, int>(file, 0, static (_, _) => throw new FormatException(), default);
        Assert.Equal(ParserFailure.Crash, crashed.Failure);

        await Damage(digest);

        await Assert.ThrowsAsync<InvalidDataException>(() => Read(ParserQueue.Requests, file));
    }

    [Fact]
    public async Task The_integrity_scan_finds_damage_in_a_document_that_the_child_reads()
    {
        var (scanner, digest) = (Get<DocumentIntegrityScanner>(), await Store(Content));
        Assert.True(await scanner.IsIntact(digest, default));

        await Damage(digest);

        Assert.False(await scanner.IsIntact(digest, default));
        Assert.Equal([digest], scanner.Damaged);
    }

    [Fact]
    public async Task A_grain_refuses_a_job_that_names_a_method()
    {
        var job = new ParseFileJob(new(await Store(Content), Copy: null), [], Output: null, Sandbox: null);

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(
            () => Get<FileJobDispatcher>().Run<ParseFileResult>(job, default));

        Assert.Equal("A grain does not run a ParseFileJob.", refusal.Message);
    }

    private static async Task<(Digest, int)> Read(ParserQueue queue, Stream file) => (await queue.Run(
        file, 0, static (bytes, _) => (Sm3.HashAsync(bytes).Result, LinuxNativeMethods.ParentId()), default)).Value;

    private static int Copy(Stream file, int unused, Stream output)
    {
        file.CopyTo(output);
        return LinuxNativeMethods.ParentId();
    }

    private static bool CanOpenSocket()
    {
        try
        {
            using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private static byte[] Zip(CompressionLevel level)
    {
        using var packed = new MemoryStream();
        using (var zip = new ZipArchive(packed, ZipArchiveMode.Create))
        {
            foreach (var (name, bytes) in new[] { ("1.dwg", new byte[300_000]), ("2.dwg", Content) })
            {
                using var entry = zip.CreateEntry(name, level).Open();
                entry.Write(bytes);
            }
        }

        return packed.ToArray();
    }

    private T Get<T>() where T : notnull => _node.Services.GetRequiredService<T>();

    private async Task<Digest> Store(byte[] bytes) =>
        (await Get<IDocumentStore>().Put(DocumentClass.Restricted, PartyId.Platform, new MemoryStream(bytes))).Digest;

    private async Task Damage(Digest document)
    {
        var path = Directory.EnumerateFiles(_folder.Path, document.ToString(), SearchOption.AllDirectories).Single();
        var bytes = await File.ReadAllBytesAsync(path);
        bytes[^5_000] ^= 1;
        await File.WriteAllBytesAsync(path, bytes);
    }
}
