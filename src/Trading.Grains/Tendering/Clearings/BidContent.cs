using System.Collections.Immutable;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Evaluation.Similarity;
using Trading.Grains.Evaluations;
using Trading.Grains.Packages;
using Trading.Grains.Tenders;
using Trading.Parsing;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Clearings;

/// <summary>Everything that bid checking reads from one bid's files.</summary>
/// <param name="BillName">The workbook's path in the package; null without one.</param>
/// <param name="Bill">The encoded <see cref="ProjectBillReading"/>.</param>
internal sealed record BidContent(
    string? BillName, byte[] Bill, ImmutableArray<ComparedDocument> Documents, ImmutableArray<PackageFact> Facts,
    ImmutableArray<UnreadFile> Unread)
{
    /// <summary>Reads one opened bid's files for bid checking.</summary>
    /// <param name="hasBill">
    /// Whether the tender has a bill. Without one, only the workbook's properties are read.
    /// </param>
    public static async Task<BidContent> Read(
        Lot lot, BidVerdict verdict, bool hasBill, ClearingPack pack, IBidCheckFileSource files, BudgetedBidFileReader reader,
        CancellationToken cancellation)
    {
        var all = verdict.Parts.First(part => part.Part is "all" or BidEnvelopeParts.Price);
        await using var content = await Open(all.ContentSm3!.Value);
        var package = await BidPartFiles.Open(all.Part, all.ContentSm3.Value, content, pack.Reader, reader, cancellation);
        var (name, bill) = await ReadBill(package, hasBill, lot.Terms!.Clearing?.Columns, cancellation);
        var authoringFacts = package.Index?.Files.Any(file => file.Name == AuthoringMetadataReader.Name) == true
            ? (await package.ParseWhole("making", AuthoringMetadataReader.Read, cancellation)).Value : null;

        // The technical bid is a separate part of the bid if it is scored anonymously or before prices are opened.
        // Otherwise use the main part.
        var part = lot.PartsFound(verdict.Bidder).FirstOrDefault(part => part.Part == BlindCodeAssigner.Part) ?? all;
        await using var separate = part == all ? null : await Open(part.ContentSm3!.Value);
        var technicalFiles = separate is null ? package
            : await BidPartFiles.Open(part.Part, part.ContentSm3!.Value, separate, pack.Reader, reader, cancellation);
        var technical = await TechnicalBidText.ReadAsync(technicalFiles, cancellation);
        var pictures = new List<PackageFact>();
        foreach (var source in new[] { package, technicalFiles }.Distinct().Where(_ => pack.ReadsPictures))
        {
            pictures.AddRange(await BidImageReader.ReadAsync(source, cancellation));
        }

        var (documents, damaged) = pack.Reader.ComparesEachDocument
            ? await ComparedDocumentReader.ReadAsync(technicalFiles, technical.Readings, cancellation)
            : ([new("", null, technical.Text ?? "")], []);
        if (pack.Reader.ComparesEachDocument && separate is not null)
        {
            var others = await ComparedDocumentReader.ReadAsync(package, [], cancellation);
            documents.AddRange(others.Documents);
            damaged.AddRange(others.Damaged);
        }

        await package.Keep(cancellation);
        await (separate is null ? Task.CompletedTask : technicalFiles.Keep(cancellation));

        // Mask file names in an anonymous evaluation, because they could identify the bidder.
        documents = lot.Terms.IsBlind == true ? documents.ConvertAll(one => one with { Name = "*" }) : documents;
        PackageFact[] device = package.Index?.Device is { } id ? [new(FactKind.Browser, PersonalDataMasker.MaskPrefix + id)] : [];
        return new BidContent(name, bill, [.. documents], [.. authoringFacts ?? [], .. device, .. technical.Facts, .. pictures],
        [
            .. technical.Unread.Concat(TechnicalBidText.TruncateUnread([.. reader.Unread.DistinctBy(file => file.File), .. damaged]))
                .Select(file => lot.Terms.IsBlind == true ? file.Anonymise() : file with { Bidder = verdict.Bidder.Value }),
        ]);

        // Earlier editions read each file three times, which is faster from a local copy.
        async Task<Stream> Open(Digest digest) =>
            (pack.Reader.ReadsEachFileOnce ? await files.OpenInPlace(digest, cancellation) : null)
            ?? await files.Open(digest, cancellation);
    }

    private static async Task<(string? Name, byte[] Bill)> ReadBill(
        BidPartFiles package, bool hasBill, BillColumns? columns, CancellationToken cancellation)
    {
        var candidates = package.Index is { IsPaper: false, Bills: var bills } ? bills : [];
        var file = candidates.IsEmpty ? (Name: package.Part, Size: package.Content.Length)
            : (Name: candidates[0].Path, Size: candidates.Sum(one => Math.Clamp(one.Length, 0, PricedBillLocator.MaximumBytes)));
        var (read, failure) = await package.Run(
            "bill", file, (package.Part, package.Edition, hasBill, columns), static (content, job) =>
            {
                using var workbook = new MemoryStream();
                var name = PricedBillLocator.Copy(content, job.Part, workbook, job.Edition);
                workbook.Position = 0;
                return (name, FieldCodec.Encode(LotClearing.ReadWorkbook(workbook, job.hasBill, job.Edition, job.columns)));
            }, cancellation);
        return failure is not null ? (file.Name, FileParsers.SkippedBill) : read;
    }
}
