using Trading.Application.Platform;
using Trading.Application.Tendering.Evaluations;
using Trading.Grains.Collusion;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>Serves a lot's evaluation room.</summary>
internal sealed class EvaluationApi(
    MemberLocationMonitor locationMonitor, IGrainFactory grains, ReviewFlagReader flags, AlertReader alertReader, IOpenedLotIndex lots) : IApiService
{
    public async Task<IResult> Room(ApiRequestContext call)
    {
        await locationMonitor.RecordLocation(call.Http, call.Actor, call.Tender, call.Lot);
        var room = await grains.GetGrain<ITenderGrain>(call.Tender.Value).EvaluationFor(call.Lot, call.Actor)
            ?? throw new RefusedException(ApiRefusals.NotFound);
        if (room.IsBarred())
        {
            return ApiResults.Refused(EvaluationRefusal.MemberNotPresent);
        }

        var alerts = room.Stage is EvaluationStage.Review or EvaluationStage.Summary
            ? await alertReader.Read(lots.Find(call.Tender, call.Lot), call.Aborted) : [];
        room = await alertReader.AddTo(call.Tender, call.Actor, room, alerts);
        room = (await flags.AddTo(call.Tender, room, alerts)).WithoutSources();
        return ApiResults.Json(
            LegacyCliCompatibility.IsLegacyLibrary(call.Http.Request) ? ForLegacyLibrary(room) : room);
    }

    /// <summary>
    /// An old library signs a report only if it can recompute the digest from the fields that it knows.
    /// </summary>
    private static EvaluationView ForLegacyLibrary(EvaluationView room)
    {
        if (room.Report is not { IsSubjectToLotLimit: true } report)
        {
            return room;
        }

        var known = report with { IsSubjectToLotLimit = null };
        return room with { Report = known, ReportSm3 = known.ToDigest() };
    }
}
