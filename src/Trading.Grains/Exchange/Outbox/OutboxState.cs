using System.Collections.Immutable;

namespace Trading.Grains.Outbox;

/// <summary>
/// The outbox (发件箱) state for one destination and one stream, such as a tender. Only the responses are stored, because
/// the messages can be rebuilt from the journal. The responses show what still has to be sent, so an outage causes
/// neither lost messages nor needless resends.
/// </summary>
/// <param name="Key">The destination, a dot and the subject's stream: <c>national.tender-T1</c>.</param>
public sealed record OutboxState(string Key)
{
    /// <summary>The destination's latest response to each message, by message key.</summary>
    public ImmutableSortedDictionary<string, SentMessage> Messages { get; init; } =
        ImmutableSortedDictionary.Create<string, SentMessage>(StringComparer.Ordinal);

    /// <summary>Keys of the messages to resend.</summary>
    public ImmutableSortedSet<string> Again { get; init; } = ImmutableSortedSet.Create<string>(StringComparer.Ordinal);

    /// <summary>
    /// How many of the source stream's events the outbox has processed. Only events that produce messages are counted.
    /// </summary>
    public int Seen { get; init; }

    /// <summary>Whether the messages sent to this outbox's destination are confidential.</summary>
    public bool IsPrivate { get; init; }

    internal OutboxState WithResponses(ImmutableArray<SentMessage> messages, int seen) => this with
    {
        Messages = Messages.SetItems(messages.Select(message => KeyValuePair.Create(message.Key, message))),
        Again = Again.Except(messages.Select(message => message.Key)),
        Seen = Math.Max(Seen, seen),
    };

    /// <summary>Whether the receiver has responded to this version of a message and no resend is pending.</summary>
    public bool IsDone(string key, int version) =>
        Messages.GetValueOrDefault(key) is { Version: var last } && (last > version || last == version && !Again.Contains(key));
}
