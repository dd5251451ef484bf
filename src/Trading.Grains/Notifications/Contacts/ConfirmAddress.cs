using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Notifications;

/// <summary>
/// Records an attempt to verify a contact address (验证接收地址). The server has already checked the code; wrong codes are
/// recorded to limit guessing.
/// </summary>
/// <param name="Number">The sequence number of the contact address whose verification code was checked.</param>
[Act("验证接收地址", "Verifies the caller's address with the code sent to it.")]
[By(IsForItself = true)]
public sealed record ConfirmAddress(MessageChannel Channel, int Number, bool IsRight) : ContactCommand
{
    internal override Decision<ContactEvent> Decide(UserContactSettings contacts, CommandEnvelope<ContactCommand> act)
    {
        if (contacts.Of(Channel) is not { } address || address.Number != Number)
        {
            return ContactRefusal.AddressCodeEnded;
        }

        if (address.IsConfirmed)
        {
            return Nothing;
        }

        if (!address.IsCodeValidAt(act.ReceivedAt))
        {
            return ContactRefusal.AddressCodeEnded;
        }

        if (IsRight)
        {
            return new AddressConfirmed(Channel) { At = act.ReceivedAt, By = act.Actor };
        }

        return new AddressCodeMissed(Channel) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("验证接收地址", "Address confirmed")]
[Visible(Visibility.Restricted)]
public sealed record AddressConfirmed(MessageChannel Channel) : ContactEvent
{
    internal override UserContactSettings Evolve(UserContactSettings contacts) => contacts.Change(Channel, address => address with { IsConfirmed = true });
}

[Title("接收地址的验证码不对", "Wrong verification code entered for an address")]
[Visible(Visibility.Restricted)]
public sealed record AddressCodeMissed(MessageChannel Channel) : ContactEvent
{
    internal override UserContactSettings Evolve(UserContactSettings contacts) =>
        contacts.Change(Channel, address => address with { WrongCodes = address.WrongCodes + 1 });
}
