using Trading.Client.Messages;
using Trading.Grains.Auctions;
using Trading.Grains.Frameworks;
using Trading.Grains.Journal;
using Trading.Grains.Rounds;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Web.Identity;

namespace Trading.Web.Api;

/// <summary>The way of an act to a grain to which the platform adds little: stamped, completed, decided, answered.</summary>
internal static class GrainActs
{
    /// <summary>Acts on what closes at a moment: they must be decided as they came, whoever dies.</summary>
    private static readonly Type[] Closing = [typeof(AuctionCommand), typeof(SelectionCommand), typeof(DrawCommand), typeof(FrameworkCommand)];

    /// <param name="stream">The grain's stream, by which its acts are stamped.</param>
    /// <param name="prepare">What the platform adds to what was sent.</param>
    /// <param name="undo">What it takes back where the grain refuses; null where there is nothing.</param>
    public static async Task<IResult> Serve<TContent, TCommand, TFamily>(
        ApiCall call, StreamId stream, IDecidingGrain<TFamily> grain, Func<ApiCall, TContent, Task<TCommand>> prepare,
        Func<ApiCall, TCommand, Task>? undo = null)
        where TCommand : TFamily
        where TFamily : class
    {
        var request = await call.Act<TContent>();
        using var ticket = Closing.Contains(typeof(TFamily)) ? await call.Stamp(stream, request.CommandId) : call.Get<IStampDesk>().Take(stream.Value);
        var command = await prepare(call, request.Command);
        var answer = await grain.Send(ticket, request.CommandId, call.Actor, command);
        if (answer.Refusal is not { } refusal)
        {
            return Answers.Json(new ActAnswer(answer.Events, call.Get<ReceiptSigner>().Issue(stream, answer)));
        }

        await (undo?.Invoke(call, command) ?? Task.CompletedTask);
        return Answers.Refused(refusal);
    }
}
