using Trading.Application.Platform;
using Trading.Grains.Log;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Grains.TimeStamps;
using Trading.Proofs.Log;
using Trading.Web.Identity;

namespace Trading.Web.Api;

/// <summary>The published log as static files, and proofs by blinded leaf: asking by leaf tells nobody which act it stands for.</summary>
internal static class LogApi
{
    public static Task<IResult> Key(ApiCall call) => Task.FromResult(Answers.Text($"{call.Get<IPublicLog>().Key}\n"));

    public static Task<IResult> Keys(ApiCall call)
    {
        var now = call.Get<IPublicLog>().Key;
        return Task.FromResult(Answers.Text(string.Concat(
            call.Get<CentreKeys>().FormerLogKeys.Reverse().Select(key => new NoteKey(now.Name, key)).Prepend(now).Select(key => $"{key}\n"))));
    }

    public static async Task<IResult> Stamps(ApiCall call) =>
        Answers.Json(await call.Get<IGrainFactory>().GetGrain<IStampGrain>(IStampGrain.Key).View());

    public static async Task<IResult> Revocations(ApiCall call) => Answers.Json(await call.Get<IRevocations>().Book());

    public static async Task<IResult> Checkpoint(ApiCall call) =>
        Answers.Text((await call.Get<IPublicLog>().Checkpoint(call.Aborted)).ToString());

    public static async Task<IResult> Tile(ApiCall call)
    {
        var path = call.Http.Request.RouteValues["path"] as string ?? "";
        var tile = await call.Get<IPublicLog>().Tile($"tile/{path}", call.Aborted)
            ?? throw new RefusedException(Problems.NotFound);
        return Results.Bytes(tile, "application/octet-stream");
    }

    public static async Task<IResult> Proof(ApiCall call)
    {
        var proof = await call.Get<IPublicLog>().ProofOf(call.RouteDigest("leaf"), call.Aborted)
            ?? throw new RefusedException(Problems.NotYetPublished);
        return Answers.Text(proof.ToText());
    }
}
