using System.Collections.Immutable;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Papers;
using Trading.Grains.Packages;
using Trading.Parsing;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Clearings;

/// <summary>A file in a bid's package.</summary>
/// <param name="Number">
/// The file's index in <see cref="BidPackage.Files"/>, as listed by the given reader edition.
/// </param>
internal sealed record PackageEntry(int Number, string Path, long Length, ReaderEdition Edition)
{
    public string Name => Path[(Path.LastIndexOf('/') + 1)..];

    /// <summary>Unpacks the file into memory and parses it. Runs in a worker.</summary>
    /// <returns>The parsed value, or the default value if the zip entry is damaged or encrypted.</returns>
    public T? Parse<T>(Stream package, Func<MemoryStream, T> parse)
    {
        try
        {
            using var opened = BidPackage.Open(package, Edition);
            using var content = new ZipEntryStream(opened.Files[Number].Entry);
            return parse(FileParsers.CopyToMemory(content, Math.Max(0, Length)));
        }
        catch (Exception e) when (BidPackage.IsDamage(e))
        {
            return default;
        }
    }
}

/// <summary>The list of files in a bid package.</summary>
/// <param name="IsPaper">
/// Whether the zip is itself a single document rather than a package of files; see <see cref="BidPackage.IsPaper"/>.
/// </param>
/// <param name="Bills">The files that may be the priced bill, the likeliest first.</param>
internal sealed record PackageIndex(ImmutableArray<PackageEntry> Files, bool IsPaper, ImmutableArray<PackageEntry> Bills)
{
    /// <summary>The device identifier in the manifest, if there is one.</summary>
    public string? Device { get; private init; }

    /// <summary>
    /// Lists the files in a bid's zip package; returns null if the stream is not a readable zip. Runs in a worker
    /// process.
    /// </summary>
    public static PackageIndex? Read(Stream package, ReaderEdition edition)
    {
        try
        {
            using var opened = BidPackage.Open(package, edition);
            var files = opened.Files.Select((file, number) => new PackageEntry(number, file.Path, file.Length, edition)).ToImmutableArray();
            return new(files, opened.IsPaper, [.. PricedBillLocator.FindCandidates(opened.Files, edition).Select(bill => files[opened.Files.IndexOf(bill)])])
            {
                Device = edition.ReadsDevice ? opened.ReadDevice() : null,
            };
        }
        catch (Exception e) when (BidPackage.IsDamage(e))
        {
            return null;
        }
    }
}

/// <summary>One opened part of a bid. Each of its files is parsed in a job of its own, so a bad one does not affect the others.</summary>
internal sealed record BidPartFiles(string Part, Stream Content, ReaderEdition Edition, BudgetedBidFileReader Reader)
{
    /// <summary>The largest file that is unpacked.</summary>
    public const long MaximumBytes = 256 << 20;

    /// <summary>
    /// The file name ("bid document") that reports use for a whole bid part rather than one of its files.
    /// </summary>
    public const string WholeBid = "投标文件";

    /// <summary>The list of the part's files; null if the part is not a readable zip.</summary>
    public PackageIndex? Index { get; private init; }

    /// <summary>The results of earlier and current steps; null if none are kept.</summary>
    public KeptReading? Kept { get; private init; }

    public BidFileContents Files => field ??= new(this);

    /// <param name="digest">The digest of the content, under which its results are kept.</param>
    public static async Task<BidPartFiles> Open(
        string part, Digest digest, Stream content, ReaderEdition edition, BudgetedBidFileReader reader,
        CancellationToken cancellation)
    {
        var files = new BidPartFiles(part, content, edition, reader)
        {
            Kept = reader.Factory.Kept is { } readings ? await readings.Load(digest, cancellation) : null,
        };
        return files with { Index = (await files.ParseWhole("index", PackageIndex.Read, cancellation)).Value };
    }

    public static string StepOf(string operation, PackageEntry file) => $"{operation} {file.Number}";

    /// <summary>Keeps the results of the steps that have run.</summary>
    public Task Keep(CancellationToken cancellation) =>
        Kept is null ? Task.CompletedTask : Reader.Factory.Kept!.Keep(Kept, cancellation);

    /// <summary>Returns the files of a readable kind and size, in path order.</summary>
    public IEnumerable<PackageEntry> ReadableFiles(Func<string, bool> isReadable) => (Index?.Files ?? [])
        .Where(file => file.Length is > 0 and <= MaximumBytes && isReadable(file.Name))
        .OrderBy(file => file.Path, StringComparer.Ordinal);

    public Task<(T? Value, UnreadReason? Failure)> ParseWhole<T>(string step, ParserJob<ReaderEdition, T> job, CancellationToken cancellation) =>
        Run(step, (WholeBid, Content.Length), Edition, job, cancellation);

    public Task<(T? Value, UnreadReason? Failure)> Parse<T>(
        string step, PackageEntry file, ParserJob<PackageEntry, T> job, CancellationToken cancellation) =>
        Run(StepOf(step, file), (file.Path, file.Length), file, job, cancellation);

    public Task<(T? Value, UnreadReason? Failure)> Run<TArguments, T>(
        string step, (string Name, long Size) file, TArguments arguments, ParserJob<TArguments, T> job,
        CancellationToken cancellation) =>
        Run(step, file, arguments, budget => Reader.Factory.Queue.Run(Content, arguments, job, cancellation, budget));

    /// <summary>Runs a step within the bid's limits, unless its result for these arguments is kept.</summary>
    public Task<(T? Value, UnreadReason? Failure)> Run<TArguments, T>(
        string step, (string Name, long Size) file, TArguments arguments,
        Func<ParserBudget, Task<ParserJobResult<T>>> parse) => Reader.Run(
        $"{Part} {step}", file, Content.Length,
        budget => Kept?.GetOrRead(KeptReading.KeyOf(step, arguments), () => parse(budget)) ?? parse(budget));
}
