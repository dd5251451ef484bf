using Trading.Application.Platform;
using Trading.Grains.Documents;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Web.Api;

namespace Trading.Web.Records;

/// <summary>The closed record, record/1: the public form for anybody, the restricted one for supervisor and auditor.</summary>
internal static class RecordApi
{
    public static Task<IResult> Public(ApiCall call) => Send(call, isRestricted: false);

    public static async Task<IResult> Restricted(ApiCall call)
    {
        await call.RequireTenderAudience();
        return await Send(call, isRestricted: true);
    }

    private static async Task<IResult> Send(ApiCall call, bool isRestricted)
    {
        var record = await call.Get<IRecords>().Find(call.Tender, isRestricted, call.Aborted)
            ?? throw new RefusedException(Problems.NotFound);
        var content = await call.Get<IDocumentStore>().Open(record.Digest, call.Aborted)
            ?? throw new RefusedException(Problems.NotFound);
        if (isRestricted)
        {
            await call.Viewed(call.Tender, lot: null, record.Digest);
        }

        return Answers.File(call.Http, content, "application/zip", $"{call.Tender}{(isRestricted ? "-restricted" : "")}.record.zip");
    }
}
