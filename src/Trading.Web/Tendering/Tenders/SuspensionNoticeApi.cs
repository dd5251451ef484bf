using System.Globalization;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Api;

namespace Trading.Web.Tendering.Tenders;

/// <summary>Serves written suspension (暂停) notices. A notice may name the complainant, so it is restricted to its addressees.</summary>
internal sealed class SuspensionNoticeApi(
    IGrainFactory grains, IDocumentStore documents, OpenedBidFileReader bidFiles)
    : IApiService
{
    public static RoleAccessRule Readers { get; } = RoleAccessRule.Of(
        Role.Supervisor, Role.Auditor, Role.Tenderee, Role.Agency, Role.Reception, Role.Organisation, Role.Attestation);

    public async Task<IResult> Notice(ApiRequestContext call)
    {
        var number = call.Route(
            "stop",
            text =>
                int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var read)
                    ? read
                    : throw new FormatException("A stop has a whole number."));
        var view = await grains.GetGrain<ITenderGrain>(call.Tender.Value).View();
        var stop = view?.Stops.FirstOrDefault(one => one.Number == number);
        var isOpen = view is not null && call.InEachRole.Any(actor => TenderAccessRules.Includes(view, actor));
        var content = isOpen && stop?.File is { } file ? await documents.Open(file, call.Aborted) : null;
        if (content is null)
        {
            throw new RefusedException(ApiRefusals.NotFound);
        }

        await call.LogAccess(call.Tender, lot: null, stop!.File!.Value);
        var kind = await bidFiles.KindOf(stop.File.Value, call.Aborted);
        return kind == "pdf" ? ApiResults.InlineFile(call.Http, content, "application/pdf")
            : ApiResults.File(call.Http, content, "application/octet-stream", $"暂停通知书.{kind}");
    }
}
