using System.Globalization;
using Trading.Connectors.Messaging;
using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Grains.Notifications;

namespace Trading.Cli.Calls;

/// <summary>
/// Notifies experts by SMS. Each invitation is also written to the outbox folder, where it awaits the expert's reply
/// and prevents a second SMS after a restart. If an SMS is refused, the notification is left in that folder so that
/// staff can telephone the expert.
/// </summary>
internal sealed class SmsNotifier(CliEnvironment host, SmsClient sms, OutboxNotifier outbox) : IExpertNotifier
{
    public async Task<CallAnswer?> PlaceOrPollCall(ExpertCall call, CancellationToken cancellation)
    {
        if (!outbox.Contains(call.Id))
        {
            var outcome = await Send(call, cancellation);
            switch (outcome.Result)
            {
                case SendResult.Deferred or SendResult.Unreachable:
                    throw new CliException(
                        $"The SMS provider did not accept a message to an expert ({outcome.Cause}); run the command "
                        + "again. The experts' replies so far are saved.");
                case SendResult.Refused or SendResult.RecipientThrottled:
                    outbox.MarkUndelivered(call.Id);
                    host.Warn(
                        $"no SMS was sent ({outcome.Cause}); telephone the expert now, "
                        + $"at the number in the outbox file {call.Id}.json.");
                    break;
                case SendResult.Taken when call.Sms != SmsTemplates.ExpertInvitation:
                    // Reminders and cancellations need no reply.
                    return new CallAnswer(SeatAnswer.Silent, null);
            }
        }

        return await outbox.PlaceOrPollCall(call, cancellation);
    }

    public bool IsUndelivered(string id) => outbox.IsUndelivered(id);

    public void DeleteCall(string id) => outbox.DeleteCall(id);

    private async Task<SendOutcome> Send(ExpertCall call, CancellationToken cancellation)
    {
        var values = new Dictionary<string, string>
        {
            ["time"] = call.Meeting.ToOffset(BeijingDay.Offset).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture),
            [SmsTemplate.Place] = call.Place,
        };
        return ContactAddressParser.Read(MessageChannel.Sms, call.To) is { } phone
            ? await sms.Send(phone, call.Sms.Name, values, cancellation)
            : new SendOutcome(SendResult.Refused, "not a mainland mobile number");
    }
}
