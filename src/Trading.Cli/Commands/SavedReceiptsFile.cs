using System.Collections.Immutable;
using System.Globalization;
using Trading.Cli.Files;
using Trading.Grains.Records;
using Trading.Proofs.Records;

namespace Trading.Cli.Commands;

/// <summary>
/// A file of saved receipts to compare with a public archive. If the file contains several receipts, those that belong
/// to other procedures are skipped.
/// </summary>
internal sealed record SavedReceiptsFile(string Path, ImmutableArray<IReceipt> Receipts)
{
    public static async Task<SavedReceiptsFile> ReadAsync(string path, CancellationToken cancellation) =>
        new(path, await InputFileReader.ReadAsync(path, "a receipt", Proofs.Records.Receipts.Parse, cancellation));

    /// <summary>Reads a file with exactly one receipt of the given kind; returns null if no file is named.</summary>
    /// <param name="act">What the receipt must be for, for the error message.</param>
    public static async Task<T?> ReadOneAsync<T>(string? path, string act, CancellationToken cancellation) where T : class, IReceipt
    {
        if (path is null)
        {
            return null;
        }

        return (await ReadAsync(path, cancellation)).Receipts is [T only]
            ? only : throw new CliException($"{path} must contain exactly one receipt, for a {act}.");
    }

    /// <summary>Checks the receipts and prints a line for each.</summary>
    /// <returns>A description of the first mismatch, or null if every checked receipt matches the archive.</returns>
    public string? CheckAndPrint(TextWriter output, PublishedRecord archive)
    {
        if (Receipts is [var only])
        {
            return CheckAndPrint(output, archive, only, Path);
        }

        var relevant = Receipts.Where(receipt => ArchiveReceiptMatcher.IsSameProcedure(archive, receipt)).ToList();
        var faults = relevant.ConvertAll(receipt => CheckAndPrint(output, archive, receipt, string.Create(
            CultureInfo.InvariantCulture,
            $"{Path}, {Receipts.IndexOf(receipt) + 1} of {Receipts.Length} ({receipt.Received.UtcDateTime:yyyy-MM-dd'T'HH:mm:ss'Z'})")));
        if (relevant.Count < Receipts.Length)
        {
            output.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"left out  {Path}: {Receipts.Length - relevant.Count} receipts for other procedures"));
        }

        return relevant.Count == 0 ? "none of its receipts is for this archive" : faults.Find(fault => fault is not null);
    }

    private static string? CheckAndPrint(TextWriter output, PublishedRecord archive, IReceipt receipt, string name)
    {
        var fault = ArchiveReceiptMatcher.FindMismatch(archive, receipt);
        output.WriteLine($"{(fault is null ? "holds" : "FAILED")}  {name}: {fault ?? ArchiveReceiptMatcher.DescribeMatch(archive, receipt)}");
        return fault;
    }
}
