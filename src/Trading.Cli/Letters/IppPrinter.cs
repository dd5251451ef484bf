using System.Globalization;
using System.Net.Http.Headers;
using SixLabors.Fonts;

namespace Trading.Cli.Letters;

/// <summary>
/// Prints to a local network printer with the Internet Printing Protocol (RFC 8011). If a job stops, waits for it to
/// resume, because the printer may only be out of paper.
/// </summary>
internal sealed class IppPrinter(CliEnvironment host, HttpClient http, Uri printer) : ILetterPrinter
{
    /// <summary>How long a job may stall before the copy counts as failed.</summary>
    public static readonly TimeSpan JobTimeout = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private const int Stopped = 6, Cancelled = 7, Aborted = 8, Completed = 9;

    /// <summary>The response size limit, in bytes.</summary>
    public const int MaxResponseBytes = 1024 * 1024;

    public async Task<ILetterPage> NewPage(FontFamily font, CancellationToken cancellation)
    {
        var (_, attributes) = await SendRequest(IppMessage.PrinterAttributes, null, null, cancellation);
        var formats = attributes["document-format-supported"].ToArray();
        return formats.Length == 0 || formats.Contains(IppMessage.Pdf) ? new PdfPage(font)
            : formats.Contains(PwgRaster.MediaType) && PwgRaster.For(attributes) is { } raster ? new RasterPage(font, raster)
            : throw new CliException(
                $"The printer accepts neither PDF nor a compatible PWG Raster format, only {string.Join(", ", formats)}; use another printer or --folder.");
    }

    public async Task<string?> Print(PendingLetter letter, byte[] document, CancellationToken cancellation)
    {
        var sent = await SendRequest(IppMessage.PrintJob, null, document, cancellation);
        if (sent.Status is < 0 or >= 0x100
            || !int.TryParse(
                sent.Attributes["job-id"].FirstOrDefault(),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var number))
        {
            return $"the printer rejected the print job (status {sent.Status:x4}{Explain(sent.Status)})";
        }

        var (state, until, lastReasons) = (StateOf(sent.Attributes), host.Time.GetUtcNow() + JobTimeout, "");
        while (state is not (Completed or Cancelled or Aborted))
        {
            if (host.Time.GetUtcNow() >= until)
            {
                await SendRequest(IppMessage.CancelJob, number, null, cancellation);
                return $"the printer did not finish in {(int)JobTimeout.TotalMinutes} minutes ({lastReasons})";
            }

            await Task.Delay(PollInterval, cancellation);
            var jobAttributes = (await SendRequest(IppMessage.JobAttributes, number, null, cancellation)).Attributes;
            state = StateOf(jobAttributes);
            var reasons = state != Stopped
                ? ""
                : string.Join(
                    ", ",
                    jobAttributes["job-state-reasons"]
                        .Concat(
                            (await SendRequest(
                                IppMessage.PrinterAttributes,
                                null,
                                null,
                                cancellation)).Attributes["printer-state-reasons"])
                        .Where(reason => reason != "none").Distinct());
            if (reasons != lastReasons && reasons.Length > 0)
            {
                host.Warn($"the printer needs attention ({reasons}); printing resumes once this is fixed.");
            }

            lastReasons = reasons;
        }

        return state == Completed ? null : "the print job was cancelled at the printer";
    }

    private static string Explain(int status) => status switch
    {
        >= 0x401 and <= 0x403 => ": this computer is not allowed to print",
        0x406 => ": there is no printer at this path",
        0x40A or 0x411 => ": it cannot read the document's format",
        0x40B => ": it cannot print one-sided A4",
        0x506 or 0x507 => ": it is busy or not accepting jobs",
        _ => "",
    };

    private static int StateOf(ILookup<string, string> attributes) =>
        int.TryParse(attributes["job-state"].FirstOrDefault(), NumberStyles.None, CultureInfo.InvariantCulture, out var state) ? state : 0;

    private async Task<(int Status, ILookup<string, string> Attributes)> SendRequest(
        short operation, int? job, byte[]? document, CancellationToken cancellation)
    {
        // IPP is HTTP, on port 631 by default.
        var address = new UriBuilder(printer)
        {
            Scheme = printer.Scheme is "ipps" or "https" ? "https" : "http",
            Port = printer.IsDefaultPort || printer.Port < 0 ? 631 : printer.Port
        }.Uri;
        using var request = new HttpRequestMessage(HttpMethod.Post, address)
        {
            Content = new ByteArrayContent(IppMessage.Write(operation, printer.ToString(), job, document))
        };
        request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/ipp");
        try
        {
            using var response = await http.SendAsync(request, cancellation);
            return response.IsSuccessStatusCode
                ? IppMessage.Read(await response.Content.ReadAsByteArrayAsync(cancellation))
                : throw new CliException(
                    $"The printer {printer} returned HTTP status {(int)response.StatusCode}; check its control panel.");
        }
        catch (Exception e) when (e is HttpRequestException || e is TaskCanceledException && !cancellation.IsCancellationRequested)
        {
            throw new CliException($"The printer {printer} cannot be reached.");
        }
        catch (FormatException e)
        {
            throw new CliException(
                $"The --printer address did not respond as an Internet Printing Protocol (IPP) printer: {e.Message}.");
        }
    }
}
