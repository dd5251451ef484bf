using Microsoft.Extensions.Caching.Memory;
using Trading.Documents.Word;
using Trading.Grains.Clearings;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Packages;
using Trading.Parsing;
using Trading.Proofs.Records;
using Trading.Web.Tendering.Evaluations;

namespace Trading.Web.Tendering.Viewer;

/// <summary>Converts Word files to PDF for the viewer, and caches the results as encrypted temporary files.</summary>
internal sealed class WordToPdfCache(
    ParserOptions options, IBidCheckFileSource files, IBidFileWorkers workers, IHostApplicationLifetime lifetime)
    : IDisposable
{
    private const long CachedBytes = 2L << 30;

    private static readonly MemoryCacheEntryOptions FailureEntry = new() { Size = 1, AbsoluteExpirationRelativeToNow = TimeSpan.FromHours(1) };

    private static readonly MemoryCacheEntryOptions FiguresEntry = new() { Size = 1 };

    private readonly OfficeConverter? _converter = OfficeConverter.Find(options.LibreOffice);
    private readonly MemoryCache _failed = new(new MemoryCacheOptions { SizeLimit = 10_000 });
    private readonly MemoryCache _figures = new(new MemoryCacheOptions { SizeLimit = 10_000 });
    private readonly SeekableCopyCache _bids = new(CachedBytes);
    private readonly SeekableCopyCache _published = new(CachedBytes);

    public bool IsInstalled => _converter is not null;

    /// <summary>Marks a Word file as available in PDF form, if LibreOffice is installed to convert it.</summary>
    public ViewerFile MarkIfConvertible(ViewerFile file, string extension) =>
        IsInstalled && extension is "docx" or "doc" or "wps" ? file with { Format = file.Format ?? "doc", Converted = true } : file;

    /// <summary>
    /// Opens a bid's Word file converted to PDF. The cache key covers the whole bid part, so an anonymized or redacted
    /// file never shares a conversion with its original.
    /// </summary>
    public Task<ConvertedWordFile?> Open(BidFileLocation place, CancellationToken cancellation) => Open(
        _bids, $"{CanonicalJson.DigestOf(place.Part)} {place.Paper.Number}",
        stopping => workers.ConvertToPdf(place.Part, place.Paper.Number, stopping), cancellation);

    /// <summary>Opens a published Word file converted to PDF.</summary>
    /// <param name="key">Identifies the content that <paramref name="open"/> returns.</param>
    /// <param name="open">Opens the Word file. It may run after the request has ended.</param>
    /// <returns>Null if the file cannot be converted.</returns>
    public Task<ConvertedWordFile?> OpenPublished(
        string key, Func<CancellationToken, Task<Stream?>> open, CancellationToken cancellation) =>
        Open(_published, key, stopping => ConvertPublished(open, stopping), cancellation);

    public void Dispose()
    {
        _bids.Dispose();
        _published.Dispose();
        _failed.Dispose();
        _figures.Dispose();
    }

    private async Task<ConvertedWordFile?> Open(
        SeekableCopyCache copies, string key,
        Func<CancellationToken, Task<(Stream Pdf, FigureComparison Figures)?>> convert, CancellationToken cancellation)
    {
        if (_failed.TryGetValue(key, out _) || await copies.Open(key, Convert, cancellation) is not { } pdf)
        {
            return null;
        }

        return new(pdf, _figures.Get<FigureComparison>(key) ?? FigureComparison.NotCompared);

        async Task<Stream?> Convert()
        {
            if (await convert(lifetime.ApplicationStopping) is not { } converted)
            {
                _failed.Set(key, true, FailureEntry);
                return null;
            }

            _figures.Set(key, converted.Figures, FiguresEntry);
            return converted.Pdf;
        }
    }

    private async Task<(Stream Pdf, FigureComparison Figures)?> ConvertPublished(
        Func<CancellationToken, Task<Stream?>> open, CancellationToken stopping)
    {
        await using var document = await open(stopping);
        FigureComparison? figures = null;
        var pdf = document is null ? null : await files.WriteTemporary(async output =>
        {
            await using var scratch = files.Spool();
            figures = await WordConversion.Run(_converter!, ParserQueue.Public, document, scratch, output, stopping);
            return figures is not null;
        });
        return pdf is null ? null : (pdf, figures!);
    }
}

/// <summary>A Word file as PDF, with the result of comparing their figures. The caller disposes the stream.</summary>
internal sealed record ConvertedWordFile(Stream Pdf, FigureComparison Figures);
