using Microsoft.Net.Http.Headers;
using Trading.Application.Platform;
using Trading.Grains.Dossiers;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Api;

namespace Trading.Web.Dossiers;

/// <summary>How a part of a dossier and its files are found and given, to a reader and in a case alike.</summary>
internal sealed class VolumeAnswers(IDossiers dossiers) : IApiService
{
    public const string Part = "/lots/{lot}/volumes/{number}";

    public const string File = Part + "/files/{file}";

    public const string Zip = "application/zip";

    private const string Bytes = "application/octet-stream";

    /// <summary>An endpoint that answers with <see cref="Give"/>.</summary>
    public static ApiEndpoint OfFile(ApiEndpoint endpoint) => endpoint with { MediaType = Bytes, OtherMediaTypes = ["application/pdf"] };

    /// <summary>The part that the path names.</summary>
    public Task<IOpenVolume> Open(ApiCall call, Dossier dossier) =>
        dossiers.Open(dossier.Of(call.Lot)?.Volume(DossierApi.Number(call, "number")) ?? throw new RefusedException(DossierRefusal.VolumeUnknown), call.Aborted);

    /// <summary>The file that the path names.</summary>
    public static ManifestFile FileOf(ApiCall call, IOpenVolume volume) =>
        volume.Manifest.Files.ElementAtOrDefault(DossierApi.Number(call, "file") - 1) ?? throw new RefusedException(Problems.NotFound);

    /// <summary>A PDF for the browser's viewer, all else to be saved.</summary>
    public static IResult Give(ApiCall call, Stream content, string path) => path.EndsWith(".pdf", StringComparison.Ordinal)
        ? PaperNames.Framed(call.Http, content, Path.GetFileName(path))
        : Answers.File(call.Http, content, Bytes, Path.GetFileName(path));

    /// <summary>The zip, written while it is sent.</summary>
    public static IResult Whole(ApiCall call, IOpenVolume volume)
    {
        var (response, manifest) = (call.Http.Response, volume.Manifest);
        response.Headers[HeaderNames.XContentTypeOptions] = "nosniff";

        // A zip writes its few headers without awaiting, which the response's own stream refuses.
        return Results.Stream(
            _ => volume.Write(response.BodyWriter.AsStream(leaveOpen: true), call.Aborted), Zip,
            FormattableString.Invariant($"{manifest.Tender}-{manifest.Lot}-{manifest.Number}.dossier.zip"));
    }
}
