using Trading.Application.Pipeline;
using Trading.Client.Messages;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Evaluations;

/// <summary>
/// Checks a committee member's encrypted score sheet. Once every member has submitted a sheet, triggers the decryption
/// of all sheets.
/// </summary>
internal sealed class CommitSheetHandler(IGrainFactory grains, IScoreSheetService evaluations, OpenedBidFileReader bidFiles)
    : ICommandHandler<CommitSheetRequest, CommitSheet>
{
    public bool HasReceipt => false;

    public async Task<CommitSheet> Prepare(CommandContext context, CommitSheetRequest request, CancellationToken cancellation)
    {
        var check = await evaluations.Check(context.Tender, request.Lot, context.Actor, request.Envelope, cancellation);
        return new CommitSheet(request.Lot, request.Statement, request.Certificate, request.Envelope, check)
        {
            Unread = await FindUnreadableFile(context, request.Lot, cancellation),
        };
    }

    public Task Complete(CommandContext context, CommitSheetRequest request, CommandOutcome answer)
    {
        evaluations.CheckProgress(context.Tender, request.Lot);
        return Task.CompletedTask;
    }

    private async Task<UnreadableBlindFile?> FindUnreadableFile(CommandContext context, LotId lot, CancellationToken cancellation)
    {
        var evaluation = await grains.GetGrain<ITenderGrain>(context.Key).EvaluationFor(lot, context.Actor);
        foreach (var (at, bid) in evaluation?.HasFinalBlindSheet() == true ? evaluation.Readable().Index() : [])
        {
            foreach (var part in bid.Parts)
            {
                if (await bidFiles.FindUnreadable(part, cancellation) is { } file)
                {
                    return new UnreadableBlindFile((at % evaluation!.Bids.Length) + 1, file + 1, part.Source?.Item);
                }
            }
        }

        return null;
    }
}
