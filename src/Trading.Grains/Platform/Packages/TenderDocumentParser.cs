using Trading.Evaluation.DocumentReading;
using Trading.Parsing;

namespace Trading.Grains.Packages;

/// <summary>
/// Reads tender documents in the parser workers, with LibreOffice and OCR where they are available. A bad file is listed
/// as not read; only a fault of the server throws <see cref="ParserUnavailableException"/>.
/// </summary>
public sealed class TenderDocumentParser(ParserQueue queue, OfficeConverter? office, IPageRecognizer? ocr)
{
    /// <summary>
    /// A long typed document is a small file, so it gets this much more time than its size would give.
    /// </summary>
    private static readonly TimeSpan ExtraTime = TimeSpan.FromSeconds(50);

    public bool CanRecognize => ocr is not null;

    /// <summary>Creates the empty streams for unpacked and converted files.</summary>
    internal Func<Stream> Spool { get; init; } = () => new MemoryStream();

    public TenderDocumentParser WithoutOcr() => new(queue, office, ocr: null) { Spool = Spool };

    /// <summary>Reads a file's content and finds the terms in it.</summary>
    public async Task<TenderReading> Read(
        Stream file, string name, Action<ReadingProgress>? progress, CancellationToken cancellation) =>
        await Extract(await ReadContent(file, name, progress, cancellation), cancellation);

    /// <param name="file">A seekable stream, which is left open.</param>
    public async Task<DocumentContent> ReadContent(
        Stream file, string name, Action<ReadingProgress>? progress, CancellationToken cancellation)
    {
        var content = await Parse(file, name, progress, cancellation);
        var scans = ocr is null ? null : new ScannedPageReader(ocr, progress);
        var (parts, conversions) = (new List<DocumentContent>(), 0);
        foreach (var member in content.Files)
        {
            var part = new DocumentContent(
                [member], content.Blocks.RemoveAll(block => block.File != member.Name),
                content.Unread.RemoveAll(unread => unread.File != member.Name));
            var converts = member.Format == SourceFormat.BinaryWord && office is not null;
            if (converts && ++conversions > DocumentLimits.Conversions)
            {
                part = DocumentContent.NotRead(member.Name, UnreadCause.TooLarge);
            }
            else if (converts || scans?.HasWork(part) == true)
            {
                await using var unpacked = member.Name == name ? null : Spool();
                await (unpacked is null ? Task.CompletedTask : Unpack(file, name, member.Name, unpacked, cancellation));
                part = converts
                    ? await Convert(unpacked ?? file, part, scans, progress, cancellation)
                    : await scans!.Complete(unpacked ?? file, part, cancellation);
            }

            parts.Add(part);
        }

        var unopened = content.Unread.RemoveAll(unread => content.Files.Any(member => member.Name == unread.File));
        return DocumentContent.Join([.. parts, DocumentContent.Empty with { Unread = unopened }]);
    }

    /// <summary>Finds the terms in the content of one or more files.</summary>
    public async Task<TenderReading> Extract(DocumentContent content, CancellationToken cancellation)
    {
        var result = await queue.Run(
            Stream.Null, content,
            static (_, content) => TenderTermExtractor.Extract(content) with { Content = DocumentContent.Empty },
            cancellation, BudgetFor(0));
        var stopped = content.Files.Select(file => new UnreadPart(file.Name, [], UnreadCause.ParserStopped));
        return result.Value is { } reading
            ? reading with { Content = content }
            : new(content with { Unread = [.. content.Unread, .. stopped] }, [], [], [], [], [], []);
    }

    private static ParserBudget BudgetFor(long size) =>
        ParserBudget.For(size) with { Time = ParserBudget.For(size).Time + ExtraTime };

    private async Task<DocumentContent> Parse(
        Stream file, string name, Action<ReadingProgress>? progress, CancellationToken cancellation)
    {
        using var reports = new ProgressStream(progress);
        var result = await queue.Write(
            file, name, reports,
            static (file, name, output) =>
                DocumentReader.Read(file, name, report => ProgressStream.Send(output, report)),
            cancellation, BudgetFor(file.Length));
        return result.Value ?? DocumentContent.NotRead(name, UnreadCause.ParserStopped);
    }

    /// <param name="unpacked">Stays empty if the member cannot be unpacked.</param>
    private async Task Unpack(Stream zip, string name, string member, Stream unpacked, CancellationToken cancellation)
    {
        var result = await queue.Write(
            zip, (Name: name, Member: member), unpacked,
            static (zip, path, output) =>
            {
                DocumentReader.Unpack(zip, path.Name, path.Member, output);
                return true;
            },
            cancellation, BudgetFor(zip.Length));
        unpacked.SetLength(result.Value ? unpacked.Length : 0);
    }

    private async Task<DocumentContent> Convert(
        Stream word, DocumentContent part, ScannedPageReader? scans, Action<ReadingProgress>? progress,
        CancellationToken cancellation)
    {
        var name = part.Files[0].Name;
        await using var pdf = Spool();
        try
        {
            if (!await office!.ToPdf(queue, word, pdf, cancellation))
            {
                return DocumentContent.NotRead(name, UnreadCause.Damaged);
            }
        }
        catch (ParserUnavailableException)
        {
            // A broken installation counts as a missing one, so that the other files are still read.
            return part;
        }

        var content = await Parse(pdf, name, progress, cancellation);
        content = scans?.HasWork(content) == true ? await scans.Complete(pdf, content, cancellation) : content;

        // LibreOffice does not break pages exactly as Word does.
        return content with
        {
            Files = [.. content.Files.Select(file => part.Files[0] with { Pages = file.Pages })],
        };
    }

    /// <summary>Carries progress from a worker, as the job's output. Each write is one report.</summary>
    private sealed class ProgressStream(Action<ReadingProgress>? progress) : MemoryStream
    {
        public static void Send(Stream output, ReadingProgress report)
        {
            output.Position = 0;
            output.Write(FieldCodec.Encode(report));
        }

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            progress?.Invoke(FieldCodec.Decode<ReadingProgress>(buffer.ToArray()));
            return ValueTask.CompletedTask;
        }
    }
}
