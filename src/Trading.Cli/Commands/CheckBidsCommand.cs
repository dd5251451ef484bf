using System.CommandLine;
using System.Globalization;
using Trading.Cli.Clearing;
using Trading.Cli.Files;
using Trading.Cli.Help;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Parsing;
using Trading.Proofs.Primitives;

namespace Trading.Cli.Commands;

/// <summary>
/// Checks a lot's priced bills (清标) offline. Findings are for the committee to judge, so they do not fail the command.
/// </summary>
internal sealed class CheckBidsCommand : CliCommand
{
    private readonly Argument<string> _tender = CommonOptions.File("TENDER.xlsx", "the tender's bill, .xlsx, .xls or provincial .xml");
    private readonly Option<string[]> _bids = CommonOptions.Many("--bid", "NAME=FILE", "a bidder and its priced bill");
    private readonly Option<string[]> _prices = CommonOptions.Many("--price", "NAME=YUAN",
        "a bidder and its price in the opening list");
    private readonly Option<string[]> _texts = CommonOptions.Many("--text", "NAME=FILE", "its technical bid: PDF, OFD, .docx or plain text");
    private readonly Option<string[]> _making = CommonOptions.Many("--making", "NAME=FILE", "the 文件制作信息.json of its package");
    private readonly Option<string[]> _known = CommonOptions.Many("--known", "FILE",
        "the tender documents and templates: PDF, Word or plain text");
    private readonly Option<string?> _ceiling = CommonOptions.Text("--ceiling", "FILE", "the priced bill of the ceiling");
    private readonly Option<string?> _method = CommonOptions.Text("--method", "FILE", "the bid checking options set by the tender documents, as JSON");
    private readonly Option<string?> _coefficient = CommonOptions.Text(
        "--coefficient", "K", "the values drawn for the benchmark in --method: 0.03, or K1=0.97,Q=0.7");
    private readonly Option<string?> _facts = CommonOptions.Text("--facts", "FILE",
        "metadata on how the bid packages were created, as JSON");
    private readonly Option<string?> _past = CommonOptions.Text("--past", "FILE", "the bidders of past tenders, as JSON");
    private readonly Option<string?> _to = CommonOptions.Text("--to", "FOLDER", "the output folder for the JSON reports and the workbook");
    private readonly Option<bool> _force = CommonOptions.Force();

    public CheckBidsCommand(CliEnvironment host)
        : base(
            host,
            "clear",
            "Compares bidders' priced bills of quantities with the tender's bill and with each other; the reports are reproducible.",
            "trading clear 工程量清单.xlsx --bid A=a.xlsx --bid B=b.xlsx --method method.json --to report")
    {
        _bids.Required = true;
        _bids.DefaultValueFactory = null;
        Configure(_tender, _bids, _prices, _texts, _making, _known, _ceiling, _method, _coefficient, _facts, _past, _to, _force);
    }

    protected override async Task RunAsync(ParseResult arguments, CancellationToken cancellation)
    {
        var bids = NameValueOptionParser.Read("--bid", arguments.GetRequiredValue(_bids));
        var lot = await new BidCheckInputFiles(bids)
        {
            Tender = arguments.GetRequiredValue(_tender),
            Ceiling = arguments.GetValue(_ceiling),
            Method = arguments.GetValue(_method),
            Coefficient = arguments.GetValue(_coefficient),
            Prices = NameValueOptionParser.Read("--price", arguments.GetValue(_prices)!),
            Texts = NameValueOptionParser.Read("--text", arguments.GetValue(_texts)!),
            Making = NameValueOptionParser.Read("--making", arguments.GetValue(_making)!),
            Known = arguments.GetValue(_known)!,
            Facts = arguments.GetValue(_facts),
            Past = arguments.GetValue(_past),
        }.ReadAsync(cancellation);
        var bytes = bids.Sum(bid => new FileInfo(bid.Value).Length);
        var cleared = await ConsoleProgress.RunAsync(Host, "clearing", bytes, progress =>
            CheckBids(lot, [.. bids.Values], progress is null ? null : new BidCountProgress(progress, bytes, bids.Count), cancellation));

        var reports = new List<(string Name, byte[] Content)> { ("lot.json", cleared.Report.ToCanonicalJson()) };
        reports.AddRange(cleared.Bids.Select((report, i) =>
            (string.Create(CultureInfo.InvariantCulture, $"bid-{i + 1:00}.json"), report.ToCanonicalJson())));
        BidCheckReportPrinter.Write(Host.Out, cleared, lot.Method.Apply(lot.Corrections), [.. reports.Select(report => Sm3.Hash(report.Content))]);
        if (arguments.GetValue(_to) is { } folder)
        {
            reports.Add(("clearing.xlsx", ClearingTables.Workbook(cleared, ClearingPack.Works2026)));
            await SaveAsync(folder, reports, arguments.GetValue(_force), cancellation);
        }
    }

    private static async Task<ClearedLot> CheckBids(ClearingLot lot, string[] paths, IProgress<int>? progress, CancellationToken cancellation)
    {
        var (bills, unread, done) = (new byte[paths.Length][], lot.UnreadFiles.ToList(), 0);
        await Parallel.ForAsync(0, paths.Length, cancellation, async (i, cancelled) =>
        {
            bills[i] = await LocalDocumentReader.ReadBill(paths[i], lot.Bids[i].Bidder, lot.Method.Columns, unread, cancelled);
            progress?.Report(Interlocked.Increment(ref done));
        });
        try
        {
            return LotClearing.Compare(
                lot with { UnreadFiles = [.. unread] }, ClearingPack.Works2026, i => FieldCodec.Decode<ProjectBillReading>(bills[i]),
                cancellation: cancellation);
        }
        catch (ArgumentException e) when (e.ParamName == "draw")
        {
            throw new CliException(
                "--coefficient is not valid for the benchmark price formula in "
                + $"--method: {e.Message.Split(" (Parameter")[0]}");
        }
        catch (AggregateException e) when (e.InnerExceptions is [var first, ..])
        {
            throw new CliException(first.Message);
        }
    }

    private async Task SaveAsync(
        string folder, List<(string Name, byte[] Content)> reports, bool replaces, CancellationToken cancellation)
    {
        Directory.CreateDirectory(folder);
        foreach (var (name, content) in reports)
        {
            await using var file = AtomicOutputFile.Create(Host, Path.Combine(folder, name), replaces);
            await file.Stream.WriteAsync(content, cancellation);
            await file.CommitAsync(cancellation);
        }
    }

    /// <summary>Converts the number of checked bids into progress in bytes.</summary>
    private sealed class BidCountProgress(IProgress<long> progress, long bytes, int count) : IProgress<int>
    {
        public void Report(int value) => progress.Report(bytes * value / count);
    }
}
