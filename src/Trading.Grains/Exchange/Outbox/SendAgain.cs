using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Outbox;

/// <summary>
/// 重新报送: sends a data exchange message again. Used if the receiver lost the message, or refused it and the data has
/// since been corrected.
/// </summary>
[Act("重新报送", "Sends a message again that its receiver refused or lost.")]
[By(Role.Reception, Role.Organisation)]
public sealed record SendAgain(string Key) : OutboxCommand
{
    internal override Decision<OutboxEvent> Decide(OutboxState state, CommandEnvelope<OutboxCommand> act)
    {
        if (!state.Messages.ContainsKey(Key ?? ""))
        {
            return OutboxRefusal.MessageUnknown;
        }

        if (state.Again.Contains(Key!))
        {
            return OutboxRefusal.GoesAgainAlready;
        }

        // The recipients of a private outbox are confidential, so answer as if the message did not exist. The system
        // retries such messages automatically.
        if (state.IsPrivate)
        {
            return OutboxRefusal.MessageUnknown;
        }

        return new AskedAgain(Key!) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>Staff requested that a message be resent (重新报送).</summary>
[Title("重新报送", "Data report queued again")]
public sealed record AskedAgain(string Key) : OutboxEvent
{
    internal override OutboxState Evolve(OutboxState state) => state with { Again = state.Again.Add(Key) };
}
