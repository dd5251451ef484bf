using System.Text.Json.Serialization;
using Trading.Connectors.Messaging;
using Trading.Grains.Draws;

namespace Trading.Cli.Calls;

/// <summary>
/// A notification to a drawn expert. It gives the time and place, but identifies neither the project nor other experts.
/// </summary>
/// <param name="Id">An opaque idempotency key.</param>
/// <param name="To">The telephone number.</param>
/// <param name="Text">The message to send or read aloud.</param>
internal sealed record ExpertCall(string Id, string To, DateTimeOffset Meeting, string Place, string Text)
{
    /// <summary>
    /// The SMS template that is used instead of <c>Text</c> when the notification is sent through an SMS provider.
    /// </summary>
    [JsonIgnore]
    public SmsTemplate Sms { get; init; } = SmsTemplates.ExpertInvitation;
}

/// <summary>The outcome of a call.</summary>
/// <param name="Reason">The expert's reason for declining.</param>
internal sealed record CallAnswer(SeatAnswer Answer, string? Reason);

/// <summary>
/// Contacts drawn experts by SMS or voice call (通知). It runs in the office of the person responsible for calling them.
/// </summary>
internal interface IExpertNotifier
{
    /// <summary>
    /// Places a call to an expert the first time it is invoked, and polls that call on later invocations. Returns the
    /// outcome, or null while the call is pending.
    /// </summary>
    Task<CallAnswer?> PlaceOrPollCall(ExpertCall call, CancellationToken cancellation);

    /// <summary>Whether a pending call could not be delivered, so that a person must make it.</summary>
    bool IsUndelivered(string id) => false;

    /// <summary>Deletes a call's local state once the server has its outcome.</summary>
    void DeleteCall(string id)
    {
    }
}
