using System.Text;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Similarity;
using Trading.Grains.Packages;

namespace Trading.Grains.Clearings;

/// <summary>
/// Reads the authoring metadata file (文件制作信息), in which a bidder's software describes the computer that produced the
/// bid (docs/spec/bills.md, section 4). A missing or unreadable file yields no facts.
/// </summary>
public static class AuthoringMetadataReader
{
    /// <summary>The file name, in any folder of the package.</summary>
    public const string Name = "文件制作信息.json";

    private const int MaximumBytes = 1 << 20;

    /// <summary>
    /// Reads the authoring metadata from a bid package; empty if the file is missing or unreadable. Runs in a parser
    /// worker.
    /// </summary>
    public static PackageFact[] Read(Stream package, ReaderEdition edition)
    {
        try
        {
            using var opened = BidPackage.Open(package, edition);
            if (opened.Files.FirstOrDefault(file => file.Name == Name && file.Length <= MaximumBytes) is not { } found)
            {
                return [];
            }

            // Read into a fixed-size buffer, because the length that a zip entry declares cannot be trusted.
            var bytes = new byte[MaximumBytes];
            using var content = new ZipEntryStream(found.Entry);
            var length = content.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            return [.. PackageFacts.ParseOwn(Encoding.UTF8.GetString(bytes, 0, length)) ?? []];
        }
        catch (Exception e) when (BidPackage.IsDamage(e))
        {
            return [];
        }
    }
}
