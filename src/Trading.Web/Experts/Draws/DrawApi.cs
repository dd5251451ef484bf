using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Documents;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Records;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Web.Api;
using Trading.Web.Identity;

namespace Trading.Web.Draws;

/// <summary>Expert pools and draws: what anybody may see, what the parties need, and the names once they are open.</summary>
internal static class DrawApi
{
    public static async Task<IResult> Disqualified(ApiCall call) => Answers.Json(await Pool(call).Disqualified(withUnits: false));

    /// <summary>Evidence for points, for whom they concern; the look is recorded.</summary>
    public static async Task<IResult> Evidence(ApiCall call)
    {
        var digest = call.RouteDigest("digest");
        var content = await Pool(call).ShowsEvidence(call.Actor, digest) ? await call.Get<IDocumentStore>().Open(digest, call.Aborted) : null;
        if (content is null)
        {
            throw new RefusedException(Problems.NotFound);
        }

        await call.Viewed(tender: null, lot: null, digest);
        return Answers.File(call.Http, content, "application/octet-stream", $"{digest}.bin");
    }

    /// <summary>There is no person in an agreement, so no look is recorded.</summary>
    public static async Task<IResult> Shares(ApiCall call) => Answers.Json(await Pool(call).Shares());

    public static async Task<IResult> Search(ApiCall call)
    {
        var search = await call.Body<PoolSearch>();
        var page = await Pool(call).ViewFor(call.Actor, search.Words, search.Page, search.List, search.Count)
            ?? throw new RefusedException(Problems.NotFound);
        await LookedAtPool(call);
        return Answers.Json(page);
    }

    /// <summary>Records, before it is answered, that somebody sees persons of a pool.</summary>
    internal static ValueTask LookedAtPool(ApiCall call) => call.Get<AccessLog>().Record(
        call.Http, new Person(call.Actor.Party, call.Actor.Certificate), new AccessEvent.ContentViewed(call.Actor.Role, "expert_pool") { At = default });

    public static Task<IResult> List(ApiCall call) => Task.FromResult(Answers.Json(call.Get<IDraws>().Page(0, 500).ToImmutableArray()));

    public static async Task<IResult> Room(ApiCall call) =>
        await Grain(call).View() is { } room ? Answers.Json(room) : throw new RefusedException(Problems.NotFound);

    public static async Task<IResult> Actions(ApiCall call) =>
        await Grain(call).ActionsOf(call.Actor) is { } actions ? Answers.Json(actions) : throw new RefusedException(Problems.NotFound);

    public static async Task<IResult> Calls(ApiCall call) =>
        await Grain(call).CallsFor(call.Actor) is { } calls ? Answers.Json(calls) : throw new RefusedException(Problems.NotFound);

    /// <summary>The newest public record, record/1: there is no name in it.</summary>
    public static Task<IResult> Record(ApiCall call) => Task.FromResult(Zip(call, call.Get<IDrawRecords>().Open(IdOf(call)), ""));

    /// <summary>The record with the names of an opened list; whoever asks has a reason, as for the names alone.</summary>
    public static async Task<IResult> RestrictedRecord(ApiCall call)
    {
        _ = await Looked(call, "restricted_draw_record");
        return Zip(call, await call.Get<IDrawRecords>().OpenRestricted(IdOf(call), call.Aborted), "-restricted");
    }

    public static async Task<IResult> Letter(ApiCall call) =>
        await Grain(call).LetterFor(call.Actor) is { } job ? Answers.Json(job) : throw new RefusedException(Problems.NotFound);

    public static async Task<IResult> Names(ApiCall call)
    {
        // Who was left out, and why, is no matter of this committee.
        return (await Looked(call, DrawSigns.Door)).Unsealed?.Names is { } names
            ? Answers.Json(names with { Excluded = null })
            : throw new RefusedException(Problems.NotFound);
    }

    private static async Task<Draw> Looked(ApiCall call, string what) =>
        await call.Get<DrawnNamesAccess>().Enter(
            call.Http, new Person(call.Actor.Party, call.Actor.Certificate), call.Actor.Role, IdOf(call), what, (await call.Body<ViewNamesRequest>()).Reason)
        ?? throw new RefusedException(Problems.NotFound);

    private static IResult Zip(ApiCall call, Stream? record, string form) => Answers.File(
        call.Http, record ?? throw new RefusedException(Problems.NotFound), "application/zip", $"{IdOf(call)}{form}.record.zip");

    private static DrawId IdOf(ApiCall call) => call.Route("draw", DrawId.Create);

    private static IDrawGrain Grain(ApiCall call) => call.Get<IGrainFactory>().GetGrain<IDrawGrain>(IdOf(call).Value);

    private static IExpertPoolGrain Pool(ApiCall call) => call.Get<IGrainFactory>().GetGrain<IExpertPoolGrain>(call.Pool);
}
