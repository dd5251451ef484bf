using System.Security.Cryptography;
using Trading.Grains.Shell;

namespace Trading.Silo.Schedules;

internal static class AutomaticCommands
{
    /// <summary>
    /// Sends a procedure's automatic step under its fixed id. Clients choose their ids freely, so a participant may
    /// have used this one to block the step. It then gets a random id, and only the rules keep it from happening twice.
    /// </summary>
    public static async Task SendStep<TCommand>(
        this IDecidingGrain<TCommand> grain, IReceiveTimeTicket ticket, string id, TCommand command)
        where TCommand : class
    {
        var outcome = await grain.Send(ticket, CommandId.Create(id), Actor.Platform, command);
        var isUsedByParticipant = outcome.Refusal is { } refusal
            && refusal.Code == CommonGrainRefusals.CommandIdReused.Code
            && refusal.Facts["differs"].Split(", ").Contains("role");
        if (isUsedByParticipant)
        {
            await grain.Send(ticket, CommandId.Create(RandomNumberGenerator.GetHexString(32)), Actor.Platform, command);
        }
    }
}
