using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Bills;
using Trading.Parsing;

namespace Trading.Grains.Packages;

/// <summary>
/// A preview of a package as others will see it after the opening, so that the bidder can fix it before sealing.
/// </summary>
/// <param name="Files">The file paths in sorted order, at most <see cref="Most"/>.</param>
/// <param name="Left">The number of files not listed.</param>
/// <param name="Bill">The file that bid checking will use as the priced bill; null if there is none.</param>
/// <param name="Total">
/// The total price on the cover sheet of the bill of quantities. Null if the bill is unreadable or its cover has no
/// total in whole fen.
/// </param>
/// <param name="Faults">The errors in reading the bill, or the single reason why it was unreadable.</param>
public sealed record BidPackagePreview(ImmutableArray<string> Files, int Left, string? Bill, Money? Total, ImmutableArray<BillFault> Faults)
{
    /// <summary>The maximum number of files listed.</summary>
    public const int Most = 2_000;

    private const string WholePackageName = "";

    /// <summary>
    /// The files that the centre cannot unpack, at most <see cref="Most"/>: encrypted files, files with an unsupported
    /// compression method, and archives within the package.
    /// </summary>
    public ImmutableArray<string> Unreadable { get; init; } = [];

    /// <summary>Builds the preview of a bid package.</summary>
    /// <param name="package">The package to be sealed, as a seekable stream.</param>
    /// <returns>The preview, or null if the package is neither a zip nor a workbook.</returns>
    public static async Task<BidPackagePreview?> ReadAsync(Stream package, CancellationToken cancellation = default)
    {
        var parsed = await ParserQueue.Requests.Run(package, 0, static (package, _) => Read(package), cancellation);
        return parsed.Failure is { } failure ? new([], 0, WholePackageName, null, [failure.ToBillError()]) : parsed.Value;
    }

    private static BidPackagePreview? Read(Stream package)
    {
        ImmutableArray<string> files, unreadable;
        var isSingleFile = WorkbookFormat.IsCompound(package) || WorkbookFormat.IsXml(package);
        try
        {
            using var opened = isSingleFile ? null : BidPackage.Open(package);
            files = opened is null || opened.IsPaper ? [] : [.. opened.Files.Select(file => file.Path).Order(StringComparer.Ordinal)];
            unreadable =
                [.. (opened?.Files ?? []).Where(file => !CanUnpack(file)).Select(file => file.Path).Take(Most)];
        }
        catch (Exception e) when (BidPackage.IsDamage(e))
        {
            return null;
        }

        using var spool = new MemoryStream();
        var bill = PricedBillLocator.Copy(package, WholePackageName, spool, ReaderEdition.Sixth);
        var reading = bill is null ? null : ProjectBillReader.Read(spool);
        if (reading?.Bill is null && isSingleFile)
        {
            return null; // A Word document has the same container as an .xls workbook.
        }

        return new BidPackagePreview(
            [.. files.Take(Most)], Math.Max(0, files.Length - Most), bill, reading?.Bill?.Cover.Total.Money,
            [.. (reading?.Faults ?? []).Where(fault => !fault.IsNote)])
        {
            Unreadable = unreadable,
        };
    }

    private static bool CanUnpack(BidPackageFile file)
    {
        if (file.Entry.IsEncrypted
            || Path.GetExtension(file.Name).ToUpperInvariant() is ".7Z" or ".RAR" or ".ZIP" or ".TAR" or ".GZ")
        {
            return false;
        }

        try
        {
            using var content = new ZipEntryStream(file.Entry);
            content.ReadByte();
            return true;
        }
        catch (Exception e) when (BidPackage.IsDamage(e))
        {
            return false;
        }
    }
}
