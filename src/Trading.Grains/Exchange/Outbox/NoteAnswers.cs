using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Outbox;

/// <summary>Base type of outbox commands.</summary>
public abstract record OutboxCommand
{
    private protected OutboxCommand()
    {
    }

    internal abstract Decision<OutboxEvent> Decide(OutboxState state, CommandEnvelope<OutboxCommand> act);
}

/// <summary>
/// Base type of outbox events, which are public unless the destination is confidential. The JSON format is permanent
/// and is checked against golden files.
/// </summary>
public abstract record OutboxEvent : IActEvent
{
    private protected OutboxEvent()
    {
    }

    public required DateTimeOffset At { get; init; }

    public required Actor By { get; init; }

    /// <summary>Applies the event. Accepts any state and never throws.</summary>
    internal abstract OutboxState Evolve(OutboxState state);
}

/// <summary>Records the receiver's responses to sent messages (记录接收方答复).</summary>
/// <param name="Seen">
/// How many of the source stream's events have been processed, counting only events that can produce a message.
/// </param>
/// <param name="IsPrivate">Whether the destination is private.</param>
[Act("记录接收方答复", "Records a receiver's responses to the messages sent.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record NoteAnswers(ImmutableArray<SentMessage> Messages, int Seen, bool IsPrivate = false) : OutboxCommand
{
    /// <summary>Maximum messages per command.</summary>
    public const int Limit = 200;

    internal override Decision<OutboxEvent> Decide(OutboxState state, CommandEnvelope<OutboxCommand> act)
    {
        if (Messages.IsDefault
            || Messages.Length > Limit
            || !Messages.All(message => message is { IsValid: true })
            || Seen < 0)
        {
            return OutboxRefusal.AnswerMalformed;
        }

        if (Messages.IsEmpty && Seen <= state.Seen)
        {
            return OutboxRefusal.NothingNew;
        }

        if (IsPrivate)
        {
            return new PrivatelyAnswered(Messages, Seen) { At = act.ReceivedAt, By = act.Actor };
        }

        return new MessagesAnswered(Messages, Seen) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>The receiver accepted or rejected the sent messages (报送结果).</summary>
[Title("报送结果", "Data report delivery recorded")]
public sealed record MessagesAnswered(ImmutableArray<SentMessage> Messages, int Seen) : OutboxEvent
{
    internal override OutboxState Evolve(OutboxState state) => state.WithResponses(Messages, Seen);
}

/// <summary>
/// A receiver of confidential messages accepted or rejected the messages sent to it. The event is visible only to the
/// system.
/// </summary>
[Title("发送结果", "Notification delivery recorded")]
[Visible(Visibility.Restricted)]
public sealed record PrivatelyAnswered(ImmutableArray<SentMessage> Messages, int Seen) : OutboxEvent
{
    internal override OutboxState Evolve(OutboxState state) => state.WithResponses(Messages, Seen) with { IsPrivate = true };
}
