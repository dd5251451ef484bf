using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Notifications;

/// <summary>填写接收地址: replaces the channel's address with a new, unverified one.</summary>
/// <param name="Salt">A random value that prevents guessing the address from the command digest in the journal.</param>
[Act("填写接收地址", "The caller enters an address of its own, and is sent a code there.")]
[By(IsForItself = true)]
public sealed record EnterAddress(MessageChannel Channel, string Address, string Salt) : ContactCommand
{
    /// <summary>Re-entering an address within this time counts as a double click and sends no new code.</summary>
    private static readonly TimeSpan DoubleClickWindow = TimeSpan.FromMinutes(1);

    internal override Decision<ContactEvent> Decide(UserContactSettings contacts, CommandEnvelope<ContactCommand> act)
    {
        if (ContactAddressParser.Read(Channel, Address) != Address)
        {
            return ContactRefusal.WrongFor(Channel);
        }

        var isRepeated = contacts.Of(Channel) is { } known
            && known.Address == Address
            && (known.IsConfirmed || act.ReceivedAt < known.Since + DoubleClickWindow);
        if (isRepeated)
        {
            return Nothing;
        }

        if (contacts.LastEntries.Count(at => at.AddDays(1) > act.ReceivedAt) >= MessageLimits.CodesOfPerson)
        {
            return ContactRefusal.TooManyAddresses;
        }

        return new AddressEntered(Channel, contacts.Entered + 1, Address) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A user entered a new contact address for a channel.</summary>
/// <param name="Address">
/// The contact address. It is erased from this event once the user removes or replaces it (个人信息保护法 第四十七条).
/// </param>
[Title("填写接收地址", "Address entered")]
[Visible(Visibility.Restricted)]
public sealed record AddressEntered(MessageChannel Channel, int Number, [property: Private] string? Address) : ContactEvent
{
    internal override UserContactSettings Evolve(UserContactSettings contacts) => contacts with
    {
        Entered = Number,
        LastEntries = [.. contacts.LastEntries.Add(At).TakeLast(MessageLimits.CodesOfPerson)],
        Addresses = contacts.Without(Channel).Addresses is var others && Address is null
            ? others
            : others.Add(new ContactAddress(Channel, Address!, Number, At)),
    };
}

/// <summary>Removes a contact address (删除接收地址) and cancels its pending messages.</summary>
[Act("删除接收地址", "Removes one of the caller's addresses and cancels its pending messages.")]
[By(IsForItself = true)]
public sealed record RemoveAddress(MessageChannel Channel) : ContactCommand
{
    internal override Decision<ContactEvent> Decide(UserContactSettings contacts, CommandEnvelope<ContactCommand> act) =>
        contacts.Of(Channel) is null ? Nothing : new AddressRemoved(Channel) { At = act.ReceivedAt, By = act.Actor };
}

[Title("删除接收地址", "Address removed")]
[Visible(Visibility.Restricted)]
public sealed record AddressRemoved(MessageChannel Channel) : ContactEvent
{
    internal override UserContactSettings Evolve(UserContactSettings contacts) => contacts.Without(Channel);
}
