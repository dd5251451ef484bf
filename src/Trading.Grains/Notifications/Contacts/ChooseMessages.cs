using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Notifications;

/// <summary>Sets a user's notification preferences (选择通知方式).</summary>
[Act("选择通知方式", "The caller chooses channels, language and quiet hours of its messages.")]
[By(IsForItself = true)]
public sealed record ChooseMessages(NotificationPreferences Choice) : ContactCommand
{
    internal override Decision<ContactEvent> Decide(UserContactSettings contacts, CommandEnvelope<ContactCommand> act) =>
        !Choice.IsValid() ? ContactRefusal.MessageChoiceWrong
        : Choice with { Muted = contacts.Choice.Muted } == contacts.Choice && Choice.Muted.SequenceEqual(contacts.Choice.Muted) ? Nothing
        : new MessagesChosen(Choice) { At = act.ReceivedAt, By = act.Actor };
}

[Title("选择通知方式", "Notification preferences changed")]
[Visible(Visibility.Restricted)]
public sealed record MessagesChosen(NotificationPreferences Choice) : ContactEvent
{
    internal override UserContactSettings Evolve(UserContactSettings contacts) => contacts with { Choice = Choice };
}
