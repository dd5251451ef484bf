namespace Trading.Grains.Shell;

/// <summary>Sends commands to grains, and retries when the outcome is unknown.</summary>
public static class GrainCommandExtensions
{
    /// <summary>The maximum number of attempts before the caller must retry later.</summary>
    public const int AttemptLimit = 4;

    /// <summary>
    /// Sends a command with the receive time from its ticket. The ticket ensures that commands reach the grain in order
    /// of receive time.
    /// </summary>
    /// <inheritdoc cref="Send{TCommand}(IDecidingGrain{TCommand}, CommandEnvelope{TCommand})"/>
    public static Task<CommandOutcome> Send<TCommand>(
        this IDecidingGrain<TCommand> grain, IReceiveTimeTicket ticket, CommandId id, Actor actor, TCommand command) where TCommand : class
    {
        var envelope = CommandContentDigests.Precompute(new CommandEnvelope<TCommand>(id, actor, ticket.ReceivedAt, command));
        return ticket.SendInOrder(() => grain.Send(envelope));
    }

    /// <summary>
    /// Executes the command, and retries it with the same id after a <see cref="RetryCommandException"/>.
    /// </summary>
    /// <exception cref="RetryCommandException">The last attempt also failed.</exception>
    public static async Task<CommandOutcome> Send<TCommand>(this IDecidingGrain<TCommand> grain, CommandEnvelope<TCommand> envelope)
        where TCommand : class
    {
        envelope = CommandContentDigests.Precompute(
            envelope.Origin is null && CommandOriginScope.Of(envelope.Actor) is { } origin
                ? envelope with { Origin = origin }
                : envelope);
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await grain.Execute(envelope);
            }
            catch (RetryCommandException) when (attempt < AttemptLimit)
            {
                // Retry: the grain's next activation finds the command's outcome in the journal.
            }
        }
    }
}
