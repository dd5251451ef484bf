using System.Collections.Immutable;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Notifications;

/// <summary>
/// 联系方式: a user's addresses and message preferences, hidden from everyone else, including colleagues and staff.
/// </summary>
public sealed record UserContactSettings(string Key)
{
    /// <summary>The user; null before the first event.</summary>
    public Recipient? Person { get; init; }

    /// <summary>The user's contact addresses, at most one per channel.</summary>
    public ImmutableArray<ContactAddress> Addresses { get; init; } = [];

    public NotificationPreferences Choice { get; init; } = NotificationPreferences.Usual;

    /// <summary>The total number of addresses ever entered.</summary>
    public int Entered { get; init; }

    /// <summary>The times at which the user most recently entered addresses, used to enforce the daily limit.</summary>
    public ImmutableArray<DateTimeOffset> LastEntries { get; init; } = [];

    public static string KeyOf(Recipient person) => Digest.OfUtf8($"contacts\n{person.Party}\n{person.Key}").ToString();

    public ContactAddress? Of(MessageChannel channel) => Addresses.FirstOrDefault(one => one.Channel == channel);

    /// <summary>
    /// Returns the user's address for messages about this topic on this channel, such as email. Returns null if no such
    /// message should be sent.
    /// </summary>
    /// <param name="isConnected">
    /// Whether the channel has an external provider. If so, an unconfirmed address receives only its verification code.
    /// </param>
    public ContactAddress? For(MessageTopic topic, MessageChannel channel, bool isConnected) =>
        Of(channel) is { } address
        && (topic == MessageTopic.Code
            ? !address.IsConfirmed
            : (address.IsConfirmed || !isConnected) && Choice.IsEnabled(topic, channel))
            ? address
            : null;

    internal UserContactSettings Without(MessageChannel channel) => this with { Addresses = Addresses.RemoveAll(one => one.Channel == channel) };

    internal UserContactSettings Change(MessageChannel channel, Func<ContactAddress, ContactAddress> change) =>
        this with { Addresses = [.. Addresses.Select(one => one.Channel == channel ? change(one) : one)] };
}

/// <summary>A user's address for one channel, such as an email address or mobile number.</summary>
/// <param name="Number">The one-based sequence number among all addresses that the user has entered.</param>
public sealed record ContactAddress(MessageChannel Channel, string Address, int Number, DateTimeOffset Since)
{
    public bool IsConfirmed { get; init; }

    public int WrongCodes { get; init; }

    /// <summary>Whether the verification code is still valid.</summary>
    public bool IsCodeValidAt(DateTimeOffset now) => !IsConfirmed && now < Since + MessageLimits.CodeLifetime && WrongCodes < MessageLimits.WrongCodes;

    /// <summary>Omits the address, which must not be logged.</summary>
    public override string ToString() => $"{Channel} {Number}";
}
