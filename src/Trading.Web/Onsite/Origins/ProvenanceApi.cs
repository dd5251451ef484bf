using System.Text.Json;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Grains.Origins;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Origins;

/// <summary>
/// The endpoint that lists who performed each action on a tender, when and from which IP address (数据来源). It is for
/// supervisors and attestation staff (docs/concepts/onsite/provenance.md).
/// </summary>
internal sealed class ProvenanceApi(IGrainFactory grains) : IApiService
{
    private const string EndpointName = "tender_sources";

    public static RoleAccessRule Readers { get; } = RoleAccessRule.Of(Role.Supervisor, Role.Attestation);

    public static IEnumerable<ApiEndpoint> All =>
    [
        ApiEndpoint.Get(EndpointName, "/api/tenders/{tender}/sources", Readers, "数据来源",
            "Lists the user, time and source of each action on a tender; available from the opening, and access is logged.",
            ApiEndpoint.Use<ProvenanceApi>(api => api.Table))
            with { Answer = typeof(TenderOrigins) },
    ];

    /// <summary>
    /// Logs the access and returns the user, time and source of each action on a tender. This data is secret until at
    /// least one lot has been opened or has ended. Until then, the method returns an empty table and logs nothing.
    /// </summary>
    public static async Task<TenderOrigins> ReadAndLog(HttpContext http, Actor reader, TenderId tender)
    {
        if (await http.RequestServices.GetRequiredService<ICommandOriginQuery>().Of(tender, http.RequestAborted) is not { } rows)
        {
            return new TenderOrigins(IsSealed: true, []);
        }

        var content = Digest.Of(JsonSerializer.SerializeToUtf8Bytes(rows, GrainJson.Options));
        await http.RequestServices.GetRequiredService<AccessLog>().Record(
            http,
            new AuthenticatedUser(reader.Party, reader.Certificate),
            new AccessEvent.ContentViewed(reader.Role, EndpointName, tender.Value, Content: content) { At = default });
        return new TenderOrigins(IsSealed: false, rows);
    }

    private async Task<IResult> Table(ApiRequestContext call)
    {
        var tender = await grains.GetGrain<ITenderGrain>(call.Tender.Value).View() ?? throw new RefusedException(ApiRefusals.NotFound);
        call.Actor.RequireCentre(tender.Centre);
        return ApiResults.Json(await ReadAndLog(call.Http, call.Actor, tender.Id));
    }
}
