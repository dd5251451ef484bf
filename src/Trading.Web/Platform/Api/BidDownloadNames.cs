using Microsoft.Net.Http.Headers;
using Trading.Application.Parties;
using Trading.Grains.Evaluations;
using Trading.Grains.Tenders;

namespace Trading.Web.Platform.Api;

/// <summary>
/// Builds download file names for bid files. Each name starts with the bidder's name, because every bid contains files
/// with the same names, such as the bid letter (投标函.pdf).
/// </summary>
internal sealed class BidDownloadNames(OpenedBidFileReader bidFiles, IGrainFactory grains, UserDirectory people) : IApiService
{
    /// <summary>
    /// Returns the download name of one file in a bid part, or of the whole bid part if no file is given.
    /// </summary>
    public async Task<string> Of(ApiRequestContext call, OpenedPart part, OpenedBidFile? paper = null)
    {
        var extension = paper?.Extension ?? (part.IsBlind == true ? "zip" : await bidFiles.KindOf(part.Content, call.Aborted));
        var fileName = paper is { IsWhole: false } ? Path.GetFileName(paper.Name) : part.Part == "all" ? $"投标文件.{extension}" : $"投标文件-{part.Part}.{extension}";
        return await BidLabelOf(call, part) is { } label ? $"{label} {fileName}" : fileName;
    }

    /// <summary>
    /// Returns a PDF for display in the browser's viewer, with the file name to use if the user saves it.
    /// </summary>
    public static IResult InlinePdf(HttpContext http, Stream content, string name)
    {
        var disposition = new ContentDispositionHeaderValue("inline");
        disposition.SetHttpFileName(name);
        http.Response.Headers.ContentDisposition = disposition.ToString();
        return ApiResults.InlineFile(http, content, "application/pdf");
    }

    /// <summary>
    /// Returns the prefix that identifies a bid in a download name: the bidder's name, or the bid's anonymous number
    /// during blind scoring. Returns null if the caller is not on the committee, or if two bids have identical content.
    /// </summary>
    private async Task<string?> BidLabelOf(ApiRequestContext call, OpenedPart part)
    {
        if (await grains.GetGrain<ITenderGrain>(call.Tender.Value).EvaluationFor(call.Lot, call.Actor) is not { } room
            || room.OfItem(part.Source?.Item).Bids
                .Index()
                .Where(one => one.Item.Parts.Any(other => other.Content == part.Content))
                .ToArray() is not [var (at, bid)])
        {
            return null;
        }

        return room.IsBlind ? $"{part.Source?.Item} 暗标 {at + 1}".TrimStart() : (await people.View(bid.Bidder, call.Aborted))?.Name ?? bid.Bidder.Value;
    }
}
