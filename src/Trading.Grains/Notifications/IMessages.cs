using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Notifications;

/// <summary>消息通知: a person's own addresses, choice and messages. There is no way to those of another, but for what <see cref="Outbox"/> shows.</summary>
public interface IMessages
{
    /// <summary>Whether a mail server or a gateway is set for it. Else its messages stay in the embedded outbox, and its addresses need no code.</summary>
    bool IsConnected(MessageChannel channel);

    Task<Contacts> ContactsOf(Actor person);

    /// <summary>The last ones, the newest first.</summary>
    Task<ImmutableArray<MessageDelivery>> Deliveries(Actor person, CancellationToken cancellation);

    /// <summary>Those that ask for one act in one matter, the newest first.</summary>
    Task<ImmutableArray<MessageDelivery>> Deliveries(Actor person, string matter, string command, CancellationToken cancellation);

    /// <summary>发件箱: what staff may know of a tender's messages; null where there is no such tender.</summary>
    Task<OutboxView?> Outbox(TenderId tender, CancellationToken cancellation);
}

/// <summary>One message to one person by one channel.</summary>
/// <param name="Id">The same in every attempt.</param>
/// <param name="Text">Empty where it is not shown: a code is learnt at its address alone.</param>
public sealed record MessageDelivery(string Id, MessageChannel Channel, MessageTopic Topic, string Template, bool IsEnglish, string Subject, string Text, string Link, DateTimeOffset QueuedAt)
{
    public MessageState State { get; init; }

    public int Attempts { get; init; }

    /// <summary>When it is tried next; once it is over, when that was.</summary>
    public DateTimeOffset At { get; init; }

    /// <inheritdoc cref="Notification.Part"/>
    public string? Part { get; init; }
}

public enum MessageState
{
    Queued,

    /// <summary>It waits for the end of the person's quiet hours.</summary>
    Held,

    /// <summary>The mail server or gateway did not take it, and it is tried again.</summary>
    Retrying,

    /// <summary>The mail server or gateway has taken it.</summary>
    Sent,

    /// <summary>None is set: it lies in the embedded outbox.</summary>
    Kept,

    /// <summary>The mail server or gateway refuses the address.</summary>
    Refused,

    /// <summary>Its time ran out before it was taken.</summary>
    Expired,

    /// <summary>The person's certificate, role or address is gone, or it chose otherwise since.</summary>
    Cancelled,
}

/// <summary>A tender's messages for staff. Nothing in it depends on who follows or bids before the opening, not even a count.</summary>
/// <param name="Batches">What all followers were sent, the newest first; also where there was none.</param>
/// <param name="IsOpened">Whether a lot was opened in public.</param>
/// <param name="Deliveries">To the bidders that such an opening named, without their texts.</param>
public sealed record OutboxView(TenderId Tender, string Name, CentreId? Centre, ImmutableArray<MessageBatch> Batches, bool IsOpened, ImmutableArray<BidderDelivery> Deliveries);

public sealed record MessageBatch(DateTimeOffset QueuedAt, Wording Subject, Wording Text);

public sealed record BidderDelivery(PartyId Bidder, MessageDelivery Delivery);
