using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Trading.Application.Platform;
using Trading.Grains.Codes;
using Trading.Grains.Ocds;
using Trading.Grains.Shell;
using Trading.Grains.Trades;
using Trading.Web.Platform.Api;

namespace Trading.Web.Exchange;

/// <summary>Publishes the centre's releases in the Open Contracting Data Standard 1.1.</summary>
internal sealed class OcdsApi(
    ITradeExportReader trades, TimeProvider clock, IDealCodeIndex dealCodes, OcdsPublisher ocdsPublisher)
    : IApiService
{
    public const string Media = "application/json";

    /// <summary>
    /// The number of OCDS releases per page. Building each release may require loading a different tender.
    /// </summary>
    private const int PageSize = 50;

    private static readonly JsonSerializerOptions RelaxedJsonOptions = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Returns a page of releases. A full page never changes; only the last page grows.</summary>
    public async Task<IResult> Releases(ApiRequestContext call)
    {
        var after = call.Query("after") is { } text
            ? call.Parse(
                "query/after",
                text,
                t =>
                    long.TryParse(t, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                        ? number
                        : throw new FormatException("Expected a number."))
            : 0;
        var publisher = PublisherOf(call);
        var steps = trades.Steps(after, PageSize);
        var found = new Dictionary<(TenderId, LotId), Dictionary<string, OcdsRelease>>();
        var releases = new List<OcdsRelease>();
        foreach (var step in steps)
        {
            if (!found.TryGetValue((step.Tender, step.Lot), out var known))
            {
                known = found[(step.Tender, step.Lot)] = await trades.Find(step.Tender, call.Aborted) is { } tender
                    ? OcdsReleaseBuilder.Of(tender, step.Lot, publisher).ToDictionary(release => release.Id) : [];
            }

            if (known.Values.FirstOrDefault(release => release.IsOf(step.Event)) is { } release)
            {
                releases.Add(release);
            }
        }

        var path = $"{publisher.Site.TrimEnd('/')}/api/ocds/releases";
        return Text(OcdsPackageBuilder.Package(
            publisher, after == 0 ? path : $"{path}?after={after}", releases, clock.GetUtcNow(),
            steps.Length == PageSize ? $"{path}?after={steps[^1].Number}" : null));
    }

    public async Task<IResult> Record(ApiRequestContext call)
    {
        var publisher = PublisherOf(call);
        var ocid = call.Route("ocid", text => text);
        if (!ocid.StartsWith(publisher.Prefix + "-", StringComparison.Ordinal) || !DealCode.TryParse(ocid[(publisher.Prefix.Length + 1)..], out var code)
            || dealCodes.Find(code) is not { Tender: { } tender, Lot: { } lot } || await trades.Find(tender, call.Aborted) is not { } traded)
        {
            throw new RefusedException(ApiRefusals.NotFound);
        }

        return Text(OcdsPackageBuilder.RecordPackage(
            publisher,
            $"{publisher.Site.TrimEnd('/')}/api/ocds/records/{Uri.EscapeDataString(ocid)}",
            OcdsReleaseBuilder.Of(traded, lot, publisher)));
    }

    /// <summary>Returns the OCDS publisher, or refuses with 404 if the centre has no registered OCDS prefix.</summary>
    private OcdsPublisher PublisherOf(ApiRequestContext call) =>
        ocdsPublisher is { IsRegistered: true } publisher
            ? publisher
            : throw new RefusedException(ApiRefusals.NotFound);

    private static IResult Text(JsonObject package) => Results.Text(package.ToJsonString(RelaxedJsonOptions), Media, Encoding.UTF8);
}
