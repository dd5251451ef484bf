using System.Collections.Immutable;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Evaluation.Similarity;
using Trading.Grains.Packages;
using Trading.Grains.Tenders;
using Trading.Parsing;

namespace Trading.Grains.Clearings;

/// <summary>
/// Reads the published tender documents for bid checking. Bids are checked against these documents, and text that
/// bidders copied from them does not count as similarity between bids.
/// </summary>
internal sealed class TenderDocumentReader(Tender tender, ReaderEdition edition, IBidCheckFileSource files, BidFileReaderFactory lotReader)
{
    public BudgetedBidFileReader Reader { get; } = lotReader.For(bidder: null);

    /// <summary>Returns the readable texts of a tender's documents.</summary>
    public static async Task<ImmutableArray<PaperText>> TextsOf(Tender tender, IBidCheckFileSource files, CancellationToken cancellation) =>
        (await new TenderDocumentReader(tender, ClearingPack.Works2026.Reader, files, new BidFileReaderFactory()).ReadTexts(cancellation)).Texts;

    /// <summary>
    /// Returns the bills whose cover has the lot's code or name, or all bills if the tender has one lot.
    /// </summary>
    public async Task<ImmutableArray<ProjectBillReading>> ReadBills(Lot lot, CancellationToken cancellation)
    {
        var readings = await Read(
            "bill", edition.ReadsXls ? MayBeBill : IsWorkbook,
            static (workbook, job) => ProjectBillReader.Read(workbook, job.Edition, job.Columns), cancellation, lot.Terms?.Clearing?.Columns);
        if (edition.RanksTenderBills)
        {
            return RankBills(lot, readings);
        }

        return
        [
            .. readings.Select(one => one.Result).Where(reading => reading.Bill is { } bill
                && (tender.Lots.Count == 1 || bill.Cover.Section.Text == lot.Id.Value || bill.Cover.Section.Text == lot.Plan.Name)),
        ];
    }

    /// <summary>Extracts the text of every document except workbooks, and lists those that could not be read in full.</summary>
    public async Task<(ImmutableArray<PaperText> Texts, ImmutableArray<UnreadFile> Unread)> ReadTexts(CancellationToken cancellation)
    {
        var readings = await Read(
            "text", name => PaperReader.Reads(name, edition), static (document, job) => PaperReader.Extract(document, job.Name, job.Edition),
            cancellation);
        readings.AddRange(
            from file in tender.Notice!.Documents.Files
            where !PaperReader.Reads(file.Name, edition) && !MayBeBill(file.Name)
            select (file.Name, (PaperReading)UnreadReason.UnsupportedFormat));
        var unread = readings.Where(one => one.Result.Reason is not null)
            .Select(one => new UnreadFile(one.Name, one.Result.Reason!.Value) { IsTenderDocument = true });
        return ([.. readings.Select(one => one.Result.Content).OfType<PaperText>()], [.. unread]);
    }

    /// <summary>
    /// Reads the pictures in the tender documents. Bidders may copy these pictures, so they do not count as similarity
    /// between bids.
    /// </summary>
    public async Task<IEnumerable<PackageFact>> ReadPictures(CancellationToken cancellation) =>
        (await Read("pictures", PaperPictures.Reads, static (document, job) => PaperPictures.Read(document, job.Name), cancellation))
        .SelectMany(one => one.Result);

    /// <summary>
    /// Returns the lot's bills of quantities, most likely first. File names are matched too, because exported forms
    /// seldom name their lot.
    /// </summary>
    private ImmutableArray<ProjectBillReading> RankBills(Lot lot, List<(string Name, ProjectBillReading Result)> readings)
    {
        return
        [
            .. from one in readings
               let bill = one.Result.Bill
               where bill is not null && (tender.Lots.Count == 1 || IsOfLot(bill.Cover.Section.Text, one.Name))
               let items = bill.Units.Sum(unit => unit.Items.Length)
               let isNamed = TenderBillCheck.IsNamed(one.Name)
               where items > 0 && (isNamed || bill.Cover.Kind != BillKind.Bid) // excludes empty forms and priced budgets
               orderby isNamed descending, items descending
               select one.Result,
        ];

        bool IsOfLot(string section, string file) => tender.LotsInOrder.Any(one => MatchesLot(one, section)) ? MatchesLot(lot, section)
            : tender.LotsInOrder.Where(one => file.Contains(one.Plan.Name, StringComparison.Ordinal)).MaxBy(one => one.Plan.Name.Length)?.Id == lot.Id;

        static bool MatchesLot(Lot one, string section) => section == one.Id.Value || section == one.Plan.Name;
    }

    private bool MayBeBill(string name) => PricedBillLocator.HasBillExtension(name, edition);

    private static bool IsWorkbook(string name) => name.EndsWith(".xlsx", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Parses each matching document. Those that exceed the parser's resource limits are omitted, and
    /// <see cref="Reader"/> lists them.
    /// </summary>
    private async Task<List<(string Name, T Result)>> Read<T>(
        string step, Func<string, bool> isReadable, ParserJob<(string Name, ReaderEdition Edition, BillColumns? Columns), T> job,
        CancellationToken cancellation, BillColumns? columns = null)
    {
        var found = new List<(string, T)>();
        foreach (var (number, file) in tender.Notice!.Documents.Files.Index().Where(one => isReadable(one.Item.Name)))
        {
            await using var document = await files.Open(file.Digest, cancellation);
            if (await Reader.Run($"{step} {number}", (file.Name, document.Length), document, (file.Name, edition, columns), job, cancellation)
                is (var result, null))
            {
                found.Add((file.Name, result!));
            }
        }

        return found;
    }
}
