using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Evaluation.Similarity;

namespace Trading.Grains.Clearings;

/// <summary>
/// Collects the digests and texts of the files in one part of a bid, for comparison with other bids. This allows
/// identical files to be detected even if they are not in the technical bid.
/// </summary>
internal static class ComparedDocumentReader
{
    /// <summary>
    /// The maximum number of files per bid part that are compared by digest. The largest files are chosen first.
    /// </summary>
    public const int MaximumFiles = 200;

    /// <summary>Returns a placeholder entry for a bid part that is a single document rather than a package.</summary>
    public static PackageEntry Whole(BidPartFiles package) => new(-1, BidPartFiles.WholeBid, package.Content.Length, package.Edition);

    /// <summary>Reads the digests and texts of a bid part's files for comparison with other bids.</summary>
    /// <param name="technical">The part's files that were already read as the technical bid.</param>
    /// <returns>
    /// The documents, and the files outside the technical bid that could not be opened. Scans are not among those,
    /// because every honest bid has scanned certificates.
    /// </returns>
    public static async Task<(List<ComparedDocument> Documents, List<UnreadFile> Damaged)> ReadAsync(
        BidPartFiles package, OrderedDictionary<PackageEntry, PaperReading> technical, CancellationToken cancellation)
    {
        var failed = package.Reader.Unread.Select(file => file.File).ToHashSet();
        var matched = package.ReadableFiles(name => package.Index is { IsPaper: false } && IsDocument(name))
            .Where(file => file.Length >= ComparedDocument.MinimumBytes && !failed.Contains(file.Path))
            .OrderByDescending(file => file.Length).Take(MaximumFiles).ToList();
        var (documents, damaged, length) = (new List<ComparedDocument>(), new List<UnreadFile>(), 0);
        foreach (var file in technical.Keys.Union(matched))
        {
            var digest = matched.Contains(file)
                ? (await package.Files.Read(file, FileAspects.Digest, cancellation)).Content?.Digest
                : null;
            if (!technical.TryGetValue(file, out var reading) && PaperReader.Reads(file.Name) && length < PaperReader.MaximumText)
            {
                reading = await TechnicalBidText.Extract(package, file, cancellation);
                length += reading.Content?.Text.Length ?? 0;
                if (reading.Reason == UnreadReason.Damaged && package.Edition.ReportsDamagedDocuments)
                {
                    damaged.Add(TechnicalBidText.ToUnreadFile(file.Path, UnreadReason.Damaged));
                }
            }

            if (digest is not null || reading?.Content is not null)
            {
                documents.Add(ComparedDocument.Of(file.Path, digest, reading) with { IsTechnical = technical.ContainsKey(file) });
            }
        }

        return (documents, damaged);
    }

    /// <summary>
    /// Whether a file is compared as a document. Bills of quantities, pictures and authoring metadata have their own
    /// checks.
    /// </summary>
    public static bool IsDocument(string name) => name != AuthoringMetadataReader.Name && !TenderBillCheck.IsReadable(name)
        && Path.GetExtension(name).ToLowerInvariant() is not (".jpg" or ".jpeg" or ".png");
}
