using Trading.Evaluation.Papers;
using Trading.Web.Tendering.Viewer;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>A place that a bidder marked as its answer to a criterion: a page, or a heading in the file.</summary>
internal sealed record BidderMark(BidFileLocation Place, int Page, string? Heading)
{
    /// <summary>
    /// Returns the heading's position if the file has it, and otherwise the page. Only words of the file itself reach
    /// the reader, so a mark cannot carry a message past blind scoring.
    /// </summary>
    public ViewerLocation Locate(BidText? text)
    {
        var file = ViewerFile.IdOf(Place.Part.Content, Place.Paper.Number);
        var headings =
            from paper in (Heading is null ? [] : text?.Places ?? []).Index()
            where ViewerFile.IdOf(paper.Item.Part.Content, paper.Item.Paper.Number) == file
            from found in PageSearch.Item([text!.Papers[paper.Index]], Heading!)
            orderby found.Words == SearchedText.Tidy(Heading!) descending
            select ViewerLocation.Of(text!, found with { Paper = paper.Index });
        return headings.FirstOrDefault() ?? new(file, Page);
    }
}
