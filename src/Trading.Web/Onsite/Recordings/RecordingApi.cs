using Trading.Application.Onsite.Recordings;
using Trading.Application.Parties;
using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Venues;
using Trading.Proofs.Records;
using Trading.Web.Onsite.Calls;
using Trading.Web.Platform.Api;

namespace Trading.Web.Onsite.Recordings;

/// <summary>Endpoints of audio and video recordings (docs/concepts/onsite/recordings.md).</summary>
internal sealed class RecordingApi(
    IRecordingService recorder, IGrainFactory grains, IRecordingQuery recordings, RecordingAccess recordingAccess,
    TimeProvider clock, HttpCommandAdapter commands, CommandPipeline pipeline)
    : IApiService
{
    public const string SealedMediaType = "application/vnd.bidseal";

    private const string BasePath = "/api/tenders/{tender}/recordings";

    private static readonly RoleAccessRule KeyHolders = RoleAccessRule.Of(RecordingKeyShareHolders.Roles);
    private static readonly (string, string) SeatQuery = ("seat", "the seat's code");

    private static readonly CommandRoute Commands = new(BasePath + "/acts/", call => call.Tender.Value);

    /// <summary>
    /// The roles that may list recording segments and the gaps between them. Playing a segment also requires the
    /// agreement of two key-share holders.
    /// </summary>
    public static RoleAccessRule Readers { get; } = RoleAccessRule.Of(Role.Reception, Role.Organisation, Role.Attestation, Role.Supervisor, Role.Auditor);

    public static IEnumerable<ApiEndpoint> All =>
    [
        new CommandRoute("/api/recordings/acts/", _ => IKeepersGrain.Key).For<AppointKeepers>(),
        ApiEndpoint.Get("recording_terms", "/api/recordings/terms", RoleAccessRule.LoggedIn, "录音录像的密封资料",
            "Returns the sealing terms for a seat's recording segments to the person checked in there.",
            ApiEndpoint.Use<RecordingApi>(api => api.Terms))
            with { Answer = typeof(PieceTerms), Query = [SeatQuery] },
        ApiEndpoint.Post("send_piece", "/api/recordings/pieces", RoleAccessRule.LoggedIn, "上传录音录像片段", "Uploads a seat's sealed recording segment; idempotent.",
            ApiEndpoint.Use<RecordingApi>(api => api.UploadSegment)) with
        {
            Answer = typeof(RecordedPiece), MediaType = SealedMediaType, BodyLimit = PieceTerms.SeatBytes,
            Query =
            [
                SeatQuery,
                ("from", "when it begins, as 2027-01-21T02:00:00.000Z"),
                ("until", "when it ends"),
                ("centre", "as the terms name it; the first one where nothing is said")
            ],
        },
        ApiEndpoint.Get("recordings", BasePath, Readers, "录音录像清单",
            "A tender's recording segments with their digests, and the gaps between them.",
            ApiEndpoint.Use<RecordingApi>(api => api.List)) with { Answer = typeof(RecordingList) },
        ApiEndpoint.Get(
            "recording_root", BasePath + "/root", RoleAccessRule.Anybody, "录音录像校验码",
            "After the result: the root digest of all segments, and the seconds recorded and missing.",
            ApiEndpoint.Use<RecordingApi>(api => api.Root))
            with { Answer = typeof(PublishedRoot) },
        ApiEndpoint.Get(
            "recording_kit", BasePath + "/kit", KeyHolders, "调阅与换封所需数据",
            "Returns a key-share holder's envelopes, active playbacks and next re-encryption step.",
            ApiEndpoint.Use<RecordingApi>(api => api.Kit))
            with { Answer = typeof(RecordingKit) },
        ApiEndpoint.Get("sealed_piece", BasePath + "/pieces/{digest}", KeyHolders, "取得密封的片段",
            "Downloads a sealed segment as stored, for a key-share holder.",
            ApiEndpoint.Use<RecordingApi>(api => api.DownloadSegment)) with { MediaType = SealedMediaType },
        Commands.For<RequestPlayback>(),
        Commands.For<AllowPlayback>(),
        ApiEndpoint.ForCommand<PlaybackPiece, PlayPiece>(
            BasePath + "/acts/", ApiEndpoint.Use<RecordingApi>(api => api.Play)) with { Answer = typeof(KeptPiece) },
        Commands.For<OfferShares>(),
        Commands.For<RenewEnvelopes>(),
        .. CallRecordingApi.All,
    ];

    public static bool MayRead(CurrentUser visitor, CentreId? centre) => Readers.Roles.Any(role => visitor.Is(role) && visitor.As(role).Serves(centre));

    public static async Task<SeatRecordingSegment> ReadSegment(ApiRequestContext call, CentreId? centre, string seat)
    {
        var (from, until) = (TimeOf(call, "from"), TimeOf(call, "until"));
        ApiResults.LimitBody(call.Http, PieceTerms.SeatBytes);
        using var file = new MemoryStream();
        await call.Http.Request.Body.CopyToAsync(file, call.Aborted);
        return new SeatRecordingSegment(centre, seat, from, until, file.GetBuffer().AsMemory(0, (int)file.Length));
    }

    private async Task<IResult> Terms(ApiRequestContext call)
    {
        var (terms, refusal) = await recorder.Terms(call.Actor, SeatOf(call));
        return refusal is null ? ApiResults.Json(terms) : ApiResults.Refused(refusal);
    }

    private async Task<IResult> UploadSegment(ApiRequestContext call)
    {
        var sent = await ReadSegment(call, call.Centres.ByDivision(call.Query("centre")), SeatOf(call));
        var (piece, refusal) = await recorder.AcceptSegment(call.Actor, sent, call.Aborted);
        return refusal is null ? ApiResults.Json(piece) : ApiResults.Refused(refusal);
    }

    private async Task<IResult> List(ApiRequestContext call)
    {
        var state = await Grain(call).Whole();
        call.Actor.RequireCentre(!state.Takes.IsEmpty ? state.Centre
            : (await grains.GetGrain<ITenderGrain>(call.Tender.Value).View() ?? throw new RefusedException(ApiRefusals.NotFound)).Centre);
        return ApiResults.Json(await recordings.Of(call.Tender));
    }

    /// <summary>
    /// Returns the Merkle root of a tender's recordings. Responds with 404 until the result is published, whether or
    /// not segments exist.
    /// </summary>
    private Task<IResult> Root(ApiRequestContext call) =>
        Task.FromResult(recorder.Find(call.Tender)?.Published is { } root ? ApiResults.Json(root) : ApiResults.Refused(ApiRefusals.NotFound));

    private async Task<IResult> Kit(ApiRequestContext call)
    {
        var (state, holders, holderNumber) = await recordingAccess.Require(call.Tender, call.Actor);
        return ApiResults.Json(RecordingKit.Of(state, holders, holderNumber, clock.GetUtcNow()));
    }

    private async Task<IResult> DownloadSegment(ApiRequestContext call)
    {
        var (digest, (state, _, _)) = (call.RouteDigest("digest"), await recordingAccess.Require(call.Tender, call.Actor));
        return state.Find(digest) is null ? ApiResults.Refused(RecordingRefusal.PieceUnknown)
            : recordings.OpenEncryptedSegment(digest) is { } file ? ApiResults.File(call.Http, file, SealedMediaType, $"{digest}.bidseal")
            : ApiResults.Refused(RecordingRefusal.PieceNotStored);
    }

    private async Task<IResult> Play(ApiRequestContext call)
    {
        var source = commands.Source<PlaybackPiece>(call);
        var result = await pipeline.Execute<PlaybackPiece, PlayPiece>(call.Tender.Value, source, call.Aborted);
        if (!result.Answer.IsAccepted)
        {
            return HttpCommandAdapter.Respond(result);
        }

        // Check access again. A retried command returns its earlier result without running the handler's checks, and
        // the caller may no longer be a key-share holder.
        var (state, _, _) = await recordingAccess.Require(call.Tender, call.Actor);
        var piece = (await source.Parse()).Body.Piece;
        await call.LogAccess(state.Tender, null, piece);
        return ApiResults.Json(state.Find(piece));
    }

    private IRecordingsGrain Grain(ApiRequestContext call) => grains.GetGrain<IRecordingsGrain>(call.Tender.Value);

    private static string SeatOf(ApiRequestContext call) => call.Query("seat") is { } code && Workstation.IsCode(code) ? code
        : throw new RefusedException(ApiRefusals.Malformed("query/seat", "expected the code of a seat"));

    private static DateTimeOffset TimeOf(ApiRequestContext call, string name) =>
        UtcTime.TryParse(call.Query(name), out var time) && time.Year is >= 2000 and <= 2100 ? time
            : throw new RefusedException(ApiRefusals.Malformed($"query/{name}", "expected a time from 2000 to 2100 as 2027-01-21T02:00:00.000Z"));
}
