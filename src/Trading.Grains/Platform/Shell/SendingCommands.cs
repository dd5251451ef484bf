namespace Trading.Grains.Shell;

/// <summary>Sends a command as a careful caller does: the same command again where its outcome is not known.</summary>
public static class SendingCommands
{
    /// <summary>Times one command is sent before the caller is told to do it later.</summary>
    public const int AttemptLimit = 4;

    /// <summary>Sends a stamped command in the order of the stamps.</summary>
    /// <inheritdoc cref="Send{TCommand}(IDecidingGrain{TCommand}, Act{TCommand})"/>
    public static Task<Answer> Send<TCommand>(
        this IDecidingGrain<TCommand> grain, IStampTicket ticket, CommandId id, Actor actor, TCommand command) where TCommand : class
    {
        var act = CommandContent.Ahead(new Act<TCommand>(id, actor, ticket.ReceivedAt, command));
        return ticket.InTurn(() => grain.Send(act));
    }

    /// <summary>Executes the act; repeats it, with the same id, after <see cref="RetryCommandException"/>.</summary>
    /// <exception cref="RetryCommandException">The last attempt's.</exception>
    public static async Task<Answer> Send<TCommand>(this IDecidingGrain<TCommand> grain, Act<TCommand> act)
        where TCommand : class
    {
        act = CommandContent.Ahead(act.Origin is null && OriginScope.Of(act.Actor) is { } origin ? act with { Origin = origin } : act);
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await grain.Execute(act);
            }
            catch (RetryCommandException) when (attempt < AttemptLimit)
            {
                // A new activation reads the journal and knows.
            }
        }
    }
}
