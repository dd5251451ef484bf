using System.Collections.Immutable;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;

namespace Trading.Grains.Packages;

/// <summary>
/// Finds the priced bill in a submission, which is either the workbook itself or a package that contains it.
/// </summary>
public static class PricedBillLocator
{
    /// <summary>
    /// The maximum number of bytes copied. A longer workbook is truncated, and its reader reports the limit.
    /// </summary>
    public const int MaximumBytes = (64 << 20) + 1;

    /// <summary>
    /// The maximum number of files parsed to find the bill of quantities when several file names match equally well.
    /// </summary>
    private const int MaxCandidates = 10;

    private static readonly ImmutableArray<string> FirstEditionKeywords = ["已标价工程量清单", "工程量清单", ""];
    private static readonly ImmutableArray<string> NameKeywords = ["已标价工程量清单", "已标价", "投标报价清单", "工程量清单", "投标报价", "报价", "清单", ""];
    private static readonly ImmutableArray<string> DraftKeywords = ["初稿", "草稿", "底稿", "备份", "作废", "旧", "招标"];

    /// <summary>
    /// Workbook extensions other than .xlsx that a bill of quantities may have. The .xls format is readable from
    /// <c>ReaderEdition.Third</c> onwards.
    /// </summary>
    private static readonly ImmutableArray<string> OtherExtensions = [".xls", ".et", ".xlsm", ".xlsb", ".ods"];

    /// <summary>
    /// Copies the bill to a stream and returns its name. Returns null, and copies nothing, if there is no workbook.
    /// </summary>
    /// <param name="packageName">The name to return if the package is itself the bill.</param>
    /// <param name="destination">The destination: an empty seekable stream.</param>
    public static string? Copy(Stream package, string packageName, Stream destination, ReaderEdition edition = ReaderEdition.Third)
    {
        if ((edition.ReadsXls && WorkbookFormat.IsCompound(package))
            || (edition.ReadsMoreBillFormats && WorkbookFormat.IsXml(package)))
        {
            Copy(package, destination);
            return packageName;
        }

        try
        {
            using var opened = BidPackage.Open(package, edition);
            if (opened.Files.Any(file => file.Path == "[Content_Types].xml"))
            {
                package.Position = 0;
                Copy(package, destination);
                return packageName;
            }

            var candidates = FindCandidates(opened.Files, edition);
            var bill = candidates.Length < 2 ? candidates.FirstOrDefault() : ChooseByContent(candidates, destination, edition);
            if (bill is not null)
            {
                destination.SetLength(0);
                using var content = new ZipEntryStream(bill.Entry);
                Copy(content, destination);
            }

            return bill?.Path;
        }
        catch (Exception e) when (BidPackage.IsDamage(e))
        {
            // The package is not a zip, or is damaged or encrypted. Report that no workbook was found, because any
            // bytes already copied are incomplete.
            return null;
        }
    }

    /// <summary>
    /// Returns the files whose names most suggest a priced bill of quantities, in order of preference. If one name
    /// matches better than all others, only that file is returned.
    /// </summary>
    internal static ImmutableArray<BidPackageFile> FindCandidates(ImmutableArray<BidPackageFile> files, ReaderEdition edition)
    {
        if (!edition.FindsBillByContent)
        {
            return
            [
                .. files.Where(file => IsXlsx(file) && !file.Name.StartsWith("~$", StringComparison.Ordinal))
                    .OrderBy(file => RankOf(file, FirstEditionKeywords)).ThenBy(file => file.Path, StringComparer.Ordinal).Take(1),
            ];
        }

        // Prefer a file whose name marks it as the bill of quantities, even if it is in an old file format. Otherwise a
        // different workbook could be mistaken for the bill.
        return files.Where(file => IsXlsx(file) || (edition.ReadsXls && HasBillExtension(file.Name, edition))
                || (RankOf(file, NameKeywords) < NameKeywords.Length - 1 && HasOtherExtension(file)))
            .GroupBy(file => (RankOf(file, NameKeywords), DraftKeywords.Any(word => file.Name.Contains(word, StringComparison.Ordinal))))
            .OrderBy(group => group.Key).FirstOrDefault()?
            .OrderBy(file => !IsXlsx(file)).ThenBy(file => file.Path, StringComparer.Ordinal).Take(MaxCandidates).ToImmutableArray()
            ?? [.. files.Where(file => edition.ReadsMoreBillFormats && IsOtherFormat(file)).Take(1)];
    }

    /// <summary>
    /// Whether the given reader version can read a file with this extension as a bill of quantities. The version must
    /// be <c>ReaderEdition.Third</c> or later.
    /// </summary>
    internal static bool HasBillExtension(string name, ReaderEdition edition) =>
        edition.ReadsMoreBillFormats ? TenderBillCheck.IsReadable(name) : TenderBillCheck.IsWorkbook(name);

    /// <summary>
    /// Whether a file looks like a bill of quantities in an unsupported format. Such a file is selected only if there
    /// is no better candidate, so that the report can say which file is unsupported.
    /// </summary>
    private static bool IsOtherFormat(BidPackageFile file) => file.Name.Contains("工程量清单", StringComparison.Ordinal)
        || Path.GetExtension(file.Name).ToUpperInvariant() is ".CJZ" or ".JSTB" or ['.', 'G', 'B', 'Q', ..];

    /// <summary>
    /// Prefers a priced bill, then an unpriced bill, then any other workbook. The first file wins a tie.
    /// </summary>
    private static BidPackageFile ChooseByContent(ImmutableArray<BidPackageFile> candidates, Stream destination, ReaderEdition edition)
    {
        var (best, bestScore) = (candidates[0], 0);
        foreach (var file in candidates)
        {
            destination.SetLength(0);
            using (var content = new ZipEntryStream(file.Entry))
            {
                Copy(content, destination);
            }

            var bill = ProjectBillReader.Read(destination, edition).Bill;
            var score = bill is null ? 0
                : bill.Units.Any(unit => unit.Items.Any(item =>
                    item.UnitPrice.Value is { } price && (price != 0 || !edition.TreatsZeroAsUnpriced)))
                    ? 2
                    : 1;
            (best, bestScore) = score > bestScore ? (file, score) : (best, bestScore);
        }

        return best;
    }

    private static int RankOf(BidPackageFile file, ImmutableArray<string> names) =>
        names.IndexOf(names.First(name => file.Name.Contains(name, StringComparison.Ordinal)));

    private static bool IsXlsx(BidPackageFile file) => file.Name.EndsWith(".xlsx", StringComparison.OrdinalIgnoreCase);

    private static bool HasOtherExtension(BidPackageFile file) => OtherExtensions.Any(kind => file.Name.EndsWith(kind, StringComparison.OrdinalIgnoreCase));

    private static void Copy(Stream from, Stream to)
    {
        var buffer = new byte[1 << 16];
        var left = MaximumBytes;
        for (int read; left > 0 && (read = from.Read(buffer.AsSpan(0, Math.Min(left, buffer.Length)))) > 0; left -= read)
        {
            to.Write(buffer.AsSpan(0, read));
        }
    }
}
