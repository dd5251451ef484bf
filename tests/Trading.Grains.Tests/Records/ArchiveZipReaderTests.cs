using System.IO.Compression;
using System.Text;
using Trading.Grains.Records;

namespace Trading.Grains.Tests.Records;

/// <summary>
/// Tests that the reader rejects malformed or malicious zip archives with an explanatory error, using bounded memory
/// and time.
/// </summary>
public sealed class ArchiveZipReaderTests
{
    private const long MaxAllocatedBytes = 1L << 20;

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(21)]
    [InlineData(22)]
    [InlineData(100_000)]
    public void A_file_that_is_not_a_zip_is_refused(int size) =>
        Assert.Throws<InvalidDataException>(() => ArchiveZipReader.Open(new MemoryStream(new byte[size])));

    [Theory]
    [InlineData("../record.txt")]
    [InlineData("/record.txt")]
    [InlineData("a/../record.txt")]
    [InlineData("a//b")]
    [InlineData("a/./b")]
    [InlineData("a\\b")]
    [InlineData("C:record.txt")]
    [InlineData("folder/")]
    [InlineData("档案.txt")]
    [InlineData("a\nb")]
    public void Path_traversal_is_refused(string path) =>
        Assert.Contains("plain relative path", GetOpenError(Zip((path, [1]))), StringComparison.Ordinal);

    [Fact]
    public void A_path_over_300_characters_is_refused()
    {
        using var opened = ArchiveZipReader.Open(Zip((new string('a', 300), [1])));
        Assert.Single(opened.Paths);
        Assert.Contains("plain relative path", GetOpenError(Zip((new string('a', 301), [1]))), StringComparison.Ordinal);
    }

    [Fact]
    public void A_duplicate_path_is_refused() =>
        Assert.Contains("record.txt appears twice in the archive", GetOpenError(Zip(("record.txt", [1]), ("record.txt", [2]))), StringComparison.Ordinal);

    [Theory]
    [InlineData("")]
    [InlineData("E4403/")]
    public void Folder_entries_added_by_repacking_are_ignored(string top)
    {
        using var archive = ArchiveZipReader.Open(Zip(($"{top}log/", []), ($"{top}log/key.txt", [1]), ($"{top}record.txt", [2])));
        Assert.Equal(["log/key.txt", "record.txt"], archive.Paths.Order(StringComparer.Ordinal));
        Assert.Equal([2], archive.ReadBytes("record.txt"));
    }

    [Fact]
    public async Task Files_extracted_concurrently_are_intact()
    {
        var files = Enumerable.Range(0, 4).Select(seed => (Path: $"opened/{seed}.bin", Bytes: new byte[1 << 19])).ToArray();
        foreach (var (file, seed) in files.Select((file, seed) => (file, seed)))
        {
            new Random(seed).NextBytes(file.Bytes);
        }

        using var record = TenderArchive.Open(new YieldingStream(Zip([.. files.Select(file => (file.Path, file.Bytes))]).ToArray()));
        var opened = await Task.WhenAll(files.Select(file => record.OpenSeekableAsync(file.Path)));

        foreach (var (file, stream) in files.Zip(opened))
        {
            Assert.Equal(file.Bytes, Assert.IsType<MemoryStream>(stream).ToArray());
        }
    }

    [Fact]
    public void A_zip_bomb_is_refused_by_its_declared_size()
    {
        var bomb = new byte[ZipFieldPatcher.BombSize];
        var zip = Zip(("events.jsonl", bomb)).ToArray();
        ZipFieldPatcher.SetCentralField(zip, 24, uint.MaxValue - 1);

        Assert.Contains("times its compressed size", GetOpenError(new MemoryStream(zip)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_zip_bomb_that_understates_its_size_is_read_only_to_that_size()
    {
        var zip = Zip(("events.jsonl", new byte[ZipFieldPatcher.BombSize])).ToArray();
        ZipFieldPatcher.SetCentralField(zip, 24, 1_000);
        using var withWrongChecksum = ArchiveZipReader.Open(new MemoryStream([.. zip]));
        Assert.Throws<InvalidDataException>(() => withWrongChecksum.ReadBytes("events.jsonl"));

        using var truthful = new ZipArchive(Zip(("events.jsonl", new byte[1_000])));
        ZipFieldPatcher.SetCentralField(zip, 16, truthful.Entries[0].Crc32);
        using var archive = ArchiveZipReader.Open(new MemoryStream(zip));

        var before = GC.GetAllocatedBytesForCurrentThread();
        var read = archive.ReadBytes("events.jsonl");

        Assert.Equal(1_000, read.Length);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, MaxAllocatedBytes);
    }

    [Fact]
    public void A_text_file_over_the_size_limit_is_refused_before_it_is_read()
    {
        using var archive = ArchiveZipReader.Open(Zip(CompressionLevel.NoCompression, ("events.jsonl", new byte[ArchiveLimits.TextBytes + 1])));

        var before = GC.GetAllocatedBytesForCurrentThread();
        var refused = Assert.Throws<InvalidDataException>(() => archive.ReadText("events.jsonl"));

        Assert.Contains($"{ArchiveLimits.TextBytes}", refused.Message, StringComparison.Ordinal);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1 << 20);
    }

    [Fact]
    public void An_archive_over_the_file_count_limit_is_refused()
    {
        using var opened = ArchiveZipReader.Open(ZipWithEntries(ArchiveLimits.Files));
        Assert.Equal(ArchiveLimits.Files, opened.Paths.Count);

        var zip = ZipWithEntries(ArchiveLimits.Files + 1);
        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Contains($"{ArchiveLimits.Files} files", GetOpenError(zip), StringComparison.Ordinal);

        // The small allocation shows that the zip's central directory was never loaded.
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1 << 20);
    }

    [Fact]
    public void An_oversized_central_directory_is_refused()
    {
        var zip = Zip(("record.txt", [1])).ToArray();
        ZipFieldPatcher.SetEndField(zip, 12, (uint)ArchiveLimits.DirectoryBytes + 1);

        Assert.Contains($"{ArchiveLimits.DirectoryBytes} bytes", GetOpenError(new MemoryStream(zip)), StringComparison.Ordinal);
    }

    [Fact]
    public void Overlapping_entries_are_refused()
    {
        var zip = Zip(CompressionLevel.NoCompression, ("a", new byte[5_000]), ("b", new byte[5_000])).ToArray();
        ZipFieldPatcher.SetCentralField(zip, 20, 11_000);

        Assert.Contains("overlap", GetOpenError(new MemoryStream(zip)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_truncated_zip_is_refused()
    {
        var zip = Zip(("record.txt", Encoding.UTF8.GetBytes("text")), ("events.jsonl", new byte[500])).ToArray();
        for (var length = 0; length < zip.Length; length++)
        {
            Assert.Throws<InvalidDataException>(() => ArchiveZipReader.Open(new MemoryStream(zip[..length])));
        }
    }

    /// <summary>A changed byte must produce a reported error, never an unexpected exception.</summary>
    [Fact]
    public async Task Flipping_any_byte_of_an_invalid_archive_causes_no_unexpected_exception()
    {
        var zip = Zip(("record.txt", Encoding.UTF8.GetBytes("text")), ("events.jsonl", Encoding.UTF8.GetBytes("{}\n"))).ToArray();
        for (var at = 0; at < zip.Length; at++)
        {
            var flipped = zip.ToArray();
            flipped[at] ^= 0x55;
            try
            {
                using var record = TenderArchive.Open(new MemoryStream(flipped));
                var results = new List<ArchiveCheckResult>();
                await foreach (var result in ArchiveVerifier.VerifyAsync(record))
                {
                    results.Add(result);
                }

                Assert.Contains(results, result => result.IsFailed);
            }
            catch (InvalidDataException)
            {
                // This outcome is also acceptable: the corrupted zip was rejected on opening, before any verification
                // check ran.
            }
        }
    }

    [Theory]
    [InlineData(new byte[] { 0xff, 0xfe, 0x41 }, "not UTF-8")]
    [InlineData(new byte[] { 0xc3 }, "not UTF-8")]
    public void Text_that_is_not_UTF_8_is_refused(byte[] text, string cause)
    {
        using var archive = ArchiveZipReader.Open(Zip(("record.txt", text)));
        Assert.Contains(cause, Assert.Throws<InvalidDataException>(() => archive.ReadText("record.txt")).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{\"line\": {}}\n", "canonical")]
    [InlineData("{\"b\":1,\"a\":2}\n", "canonical")]
    [InlineData("[]\n", "")]
    [InlineData("{\"leaf_salt\":\"00\",\"line\":{}}\n", "")]
    [InlineData("{}", "no line feed")]
    public void An_events_file_that_is_not_canonical_JSON_Lines_is_refused(string lines, string cause)
    {
        using var record = TenderArchive.Open(Zip(("events.jsonl", Encoding.UTF8.GetBytes(lines))));
        Assert.Contains(cause, Assert.ThrowsAny<Exception>(() => record.Events.Length).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_zip_without_archive_files_fails_every_check_and_names_the_missing_file()
    {
        using var record = TenderArchive.Open(Zip(("readme.txt", [1])));
        var results = new List<ArchiveCheckResult>();
        await foreach (var result in ArchiveVerifier.VerifyAsync(record))
        {
            results.Add(result);
        }

        // No check may pass or be skipped as not applicable.
        Assert.All(results, result => Assert.Equal(CheckOutcome.Failed, result.Outcome));
        Assert.Contains("record.txt", results[0].Detail, StringComparison.Ordinal);
    }

    private static string GetOpenError(Stream zip) => Assert.Throws<InvalidDataException>(() => ArchiveZipReader.Open(zip)).Message;

    private static MemoryStream ZipWithEntries(int files)
    {
        var zip = new MemoryStream();
        using (var archive = new ZipArchive(zip, ZipArchiveMode.Create, leaveOpen: true))
        {
            for (var i = 0; i < files; i++)
            {
                archive.CreateEntry($"{i}");
            }
        }

        return zip;
    }

    private static MemoryStream Zip(params (string Path, byte[] Content)[] files) => Zip(CompressionLevel.Optimal, files);

    private static MemoryStream Zip(CompressionLevel level, params (string Path, byte[] Content)[] files)
    {
        var zip = new MemoryStream();
        using (var archive = new ZipArchive(zip, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (path, content) in files)
            {
                using var entry = archive.CreateEntry(path, level).Open();
                entry.Write(content);
            }
        }

        return new MemoryStream(zip.ToArray());
    }

    /// <summary>Yields before each read, like a busy disk, so that concurrent reads interleave.</summary>
    private sealed class YieldingStream(byte[] bytes) : MemoryStream(bytes)
    {
        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            await Task.Yield();
            return Read(buffer.Span);
        }
    }

    /// <summary>Falsifies fields in the central directory of a small zip.</summary>
    private static class ZipFieldPatcher
    {
        public const int BombSize = 4 << 20;

        public static void SetCentralField(byte[] zip, int offset, uint value) => Write(zip, [0x50, 0x4b, 1, 2], offset, value);

        public static void SetEndField(byte[] zip, int offset, uint value) => Write(zip, [0x50, 0x4b, 5, 6], offset, value);

        private static void Write(byte[] zip, ReadOnlySpan<byte> signature, int offset, uint value)
        {
            var at = zip.AsSpan().LastIndexOf(signature);
            BitConverter.TryWriteBytes(zip.AsSpan(at + offset), value);
        }
    }
}
