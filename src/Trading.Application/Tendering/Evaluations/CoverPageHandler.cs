using Trading.Application.Pipeline;
using Trading.Grains.Evaluations;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Evaluations;

/// <summary>
/// Handles the masking of a page in an anonymised bid. The request must identify the file by its anonymous handle, not
/// its real digest, because masking a known bidder's page would reveal which anonymous bid is that bidder's.
/// </summary>
internal sealed class CoverPageHandler(IGrainFactory grains, OpenedBidFileReader bidFiles) : ICommandHandler<CoverPage, CoverPage>
{
    public async Task<CoverPage> Prepare(CommandContext context, CoverPage request, CancellationToken cancellation)
    {
        var evaluation = await grains.GetGrain<ITenderGrain>(context.Key).EvaluationFor(request.Lot, context.Actor);
        if (evaluation is not { IsBlind: true } || request.Page is not { } page)
        {
            return request with { IsUnreadable = null };
        }

        var part = evaluation.Readable().SelectMany(bid => bid.Parts).FirstOrDefault(one => one.Content == page.Content);
        var found = part is null ? null : await bidFiles.PageOf(part, page.Paper, page.Page, cancellation);
        return request with
        {
            Page = found ?? page with { Content = default },
            IsUnreadable = found is { Page: null } && await bidFiles.IsUnreadable(part!, page.Paper, cancellation) ? true : null,
        };
    }
}
