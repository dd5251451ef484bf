using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Api;

namespace Trading.Web.Tenders;

/// <summary>Serves the attachments of objections to a result.</summary>
internal static class ObjectionApi
{
    public static async Task<IResult> Download(ApiCall call)
    {
        var digest = call.RouteDigest("digest");
        var files = await Readable(call.Get<IGrainFactory>(), call.Tender, call.InEachRole);
        return await AnswerFiles.Send(call, null, files.FirstOrDefault(one => one.File.Sm3 == digest)?.File);
    }

    public static async Task<IEnumerable<ObjectionFile>> Readable(IGrainFactory grains, TenderId tender, IEnumerable<Actor> roles) =>
        (await Task.WhenAll(roles.Select(grains.GetGrain<ITenderGrain>(tender.Value).ViewFor)))
        .SelectMany(view => view?.ObjectionFiles ?? []).Distinct();
}
