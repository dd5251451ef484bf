using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Notifications;

/// <summary>
/// 消息通知: a user's own addresses, preferences and messages. Only <see cref="Outbox"/> exposes anything about other
/// users.
/// </summary>
public interface IUserMessageQuery
{
    /// <summary>
    /// Whether the channel has a mail server or gateway. If not, messages stay in the embedded outbox and addresses
    /// need no verification.
    /// </summary>
    bool IsConnected(MessageChannel channel);

    Task<UserContactSettings> ContactsOf(Actor person);

    /// <summary>Returns the user's latest messages, newest first.</summary>
    Task<ImmutableArray<MessageDelivery>> Deliveries(Actor person, CancellationToken cancellation);

    /// <summary>
    /// Returns the user's messages that ask them to perform the given command in the given tender, auction or other
    /// procedure, newest first.
    /// </summary>
    Task<ImmutableArray<MessageDelivery>> Deliveries(Actor person, string matter, string command, CancellationToken cancellation);

    /// <summary>发件箱: returns the staff view of a tender's messages; null for an unknown tender.</summary>
    Task<OutboxView?> Outbox(TenderId tender, CancellationToken cancellation);
}

/// <summary>The delivery of one message to one user over one channel, with its status.</summary>
/// <param name="Id">The delivery's id, which stays the same across retries.</param>
/// <param name="Text">
/// The message body; empty if it is hidden from the viewer. A verification code is always hidden here, so that it can
/// be read only at the address being verified.
/// </param>
public sealed record MessageDelivery(
    string Id,
    MessageChannel Channel,
    MessageTopic Topic,
    string Template,
    bool IsEnglish,
    string Subject,
    string Text,
    string Link,
    DateTimeOffset QueuedAt)
{
    public MessageState State { get; init; }

    public int Attempts { get; init; }

    /// <summary>The time of the next attempt, or of the final outcome.</summary>
    public DateTimeOffset At { get; init; }

    /// <inheritdoc cref="Notification.Part"/>
    public string? Part { get; init; }
}

public enum MessageState
{
    Queued,

    /// <summary>The message is delayed until the recipient's quiet hours end.</summary>
    Held,

    /// <summary>The mail server or gateway did not accept the message, which will be retried.</summary>
    Retrying,

    /// <summary>The mail server or gateway accepted the message.</summary>
    Sent,

    /// <summary>
    /// No mail server or gateway is configured for the channel, so the message is only stored in the server's built-in
    /// outbox.
    /// </summary>
    Kept,

    /// <summary>The mail server or gateway refuses the address.</summary>
    Refused,

    /// <summary>The message expired before it was accepted.</summary>
    Expired,

    /// <summary>
    /// The delivery was cancelled because the user's certificate, role or address was removed, or their preferences
    /// changed.
    /// </summary>
    Cancelled,
}

/// <summary>
/// The staff view of the messages sent for a tender. Before the bid opening it reveals nothing about who follows the
/// tender or has bid, not even how many.
/// </summary>
/// <param name="Batches">
/// The messages for users who follow the tender, newest first. A message is listed even if nobody was following the
/// tender.
/// </param>
/// <param name="IsOpened">Whether a lot was opened in public.</param>
/// <param name="Deliveries">
/// The deliveries to bidders that were named at a public opening, without the message text.
/// </param>
public sealed record OutboxView(
    TenderId Tender,
    string Name,
    CentreId? Centre,
    ImmutableArray<MessageBatch> Batches,
    bool IsOpened,
    ImmutableArray<BidderDelivery> Deliveries);

public sealed record MessageBatch(DateTimeOffset QueuedAt, Wording Subject, Wording Text);

public sealed record BidderDelivery(PartyId Bidder, MessageDelivery Delivery);
