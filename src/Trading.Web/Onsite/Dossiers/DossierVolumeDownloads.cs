using Microsoft.Net.Http.Headers;
using Trading.Application.Platform;
using Trading.Grains.Dossiers;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Platform.Api;

namespace Trading.Web.Onsite.Dossiers;

/// <summary>
/// Finds and serves dossier volumes and their files. Shared by the endpoints for direct downloads and for downloads
/// under an authority's access case.
/// </summary>
internal sealed class DossierVolumeDownloads(IDossierService dossiers) : IApiService
{
    public const string Part = "/lots/{lot}/volumes/{number}";

    public const string File = Part + "/files/{file}";

    public const string Zip = "application/zip";

    private const string Bytes = "application/octet-stream";

    /// <summary>Declares the media types of an endpoint that responds with <see cref="SendFile"/>.</summary>
    public static ApiEndpoint WithFileMediaTypes(ApiEndpoint endpoint) => endpoint with { MediaType = Bytes, OtherMediaTypes = ["application/pdf"] };

    /// <summary>Opens the dossier volume whose lot and number are given in the request's route.</summary>
    public Task<IDossierVolumeReader> Open(ApiRequestContext call, Dossier dossier) =>
        dossiers.Open(
            dossier.Of(call.Lot)?.Volume(DossierApi.ParseRouteNumber(call, "number"))
                ?? throw new RefusedException(DossierRefusal.VolumeUnknown),
            call.Aborted);

    /// <summary>
    /// Returns the manifest entry of the file whose number, starting at 1, is given in the request's route.
    /// </summary>
    public static ManifestFile FileOf(ApiRequestContext call, IDossierVolumeReader volume) =>
        volume.Manifest.Files.ElementAtOrDefault(DossierApi.ParseRouteNumber(call, "file") - 1) ?? throw new RefusedException(ApiRefusals.NotFound);

    /// <summary>Serves a PDF inline, and any other file as a download.</summary>
    public static IResult SendFile(ApiRequestContext call, Stream content, string path) => path.EndsWith(".pdf", StringComparison.Ordinal)
        ? BidDownloadNames.InlinePdf(call.Http, content, Path.GetFileName(path))
        : ApiResults.File(call.Http, content, Bytes, Path.GetFileName(path));

    /// <summary>Streams a volume as a zip.</summary>
    public static IResult SendZip(ApiRequestContext call, IDossierVolumeReader volume)
    {
        var (response, manifest) = (call.Http.Response, volume.Manifest);
        response.Headers[HeaderNames.XContentTypeOptions] = "nosniff";

        // Write through BodyWriter, because the zip writer writes its headers synchronously and the response stream
        // forbids synchronous writes.
        return Results.Stream(
            _ => volume.Write(response.BodyWriter.AsStream(leaveOpen: true), call.Aborted), Zip,
            FormattableString.Invariant($"{manifest.Tender}-{manifest.Lot}-{manifest.Number}.dossier.zip"));
    }
}
