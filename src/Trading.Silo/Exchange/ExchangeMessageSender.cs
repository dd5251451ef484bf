using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Trading.Grains.Journal;
using Trading.Grains.Outbox;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Exchange;

/// <summary>A message that cannot be sent yet.</summary>
/// <param name="Fault">
/// The error that blocks the message, or null if the message is only waiting for an earlier message.
/// </param>
internal sealed record BlockedMessage(string Title, MessageFault? Fault);

/// <summary>
/// Sends a tender's, auction's or alert's outgoing messages in order, skipping those that the receiver has already
/// answered. Records the responses in the journal.
/// </summary>
internal sealed partial class ExchangeMessageSender(
    IOutboxDestination destination, DestinationProjection projection, IGrainFactory grains, ICommandSequencer sequencer, ILogger log)
{
    private static readonly TimeSpan BusyDelay = TimeSpan.FromMilliseconds(200);

    public static string OneLine(string text)
    {
        var line = new string([.. text.Select(c => char.IsControl(c) ? ' ' : c)]).Trim();
        return line.Length <= SentMessage.TextLimit ? line : line[..SentMessage.TextLimit];
    }

    /// <summary>Sends a stream's pending messages in order.</summary>
    /// <param name="onResponse">Called after each response.</param>
    /// <returns>The first message that cannot be sent, or null.</returns>
    public async Task<BlockedMessage?> Send(StreamId subject, Action onResponse, CancellationToken cancellation)
    {
        var (progress, state) = await Load(subject, cancellation);
        var messages = await destination.MessagesOf(subject, progress.Position, cancellation);
        var (answered, unaccepted) = (new List<SentMessage>(), new HashSet<string>());
        BlockedMessage? blocked = null;
        var seen = 0;
        try
        {
            foreach (var message in messages)
            {
                if (await SendIfReady(message) == Delivery.Taken)
                {
                    unaccepted.Remove(message.Key);
                }
                else
                {
                    unaccepted.Add(message.Key);
                }
            }

            seen = blocked is null ? progress.Events : 0;
            return blocked;
        }
        finally
        {
            // Record the responses received so far, even if an outage interrupted the sending.
            if (answered.Count > 0 || seen > state.Seen)
            {
                await Record(subject, answered, seen, cancellation);
            }
        }

        async Task<Delivery?> SendIfReady(OutboxMessage message)
        {
            if (state.IsDone(message.Key, message.Version))
            {
                return state.Messages[message.Key].Delivery;
            }

            if (!message.Faults.IsEmpty || message.After.Any(unaccepted.Contains))
            {
                blocked ??= new BlockedMessage(message.Title, message.Faults.FirstOrDefault());
                return null;
            }

            if (answered.Count == NoteAnswers.Limit)
            {
                await Record(subject, answered, 0, cancellation);
                answered.Clear();
            }

            var (delivery, answer) = await destination.Send(message, cancellation);
            onResponse();
            answered.Add(new SentMessage(
                message.Key, message.Version, Digest.Of(message.Content.Span), delivery, OneLine(message.Title),
                answer is null ? null : OneLine(answer)));
            return delivery;
        }
    }

    private async Task<(ReportDeliveryProgress Progress, OutboxState State)> Load(StreamId subject, CancellationToken cancellation)
    {
        while (true)
        {
            var progress = projection.Of(subject);
            var state = await RetryWhileBusy(grains.GetGrain<IOutboxGrain>(KeyOf(subject)).View, cancellation);
            if (progress.IsKnownTo(state))
            {
                return (progress, state);
            }

            await Task.Delay(BusyDelay, cancellation);
        }
    }

    private async Task Record(StreamId subject, List<SentMessage> answered, int seen, CancellationToken cancellation)
    {
        var id = CommandId.Create(RandomNumberGenerator.GetHexString(32, lowercase: true));
        var command = new NoteAnswers([.. answered], seen, destination.IsPrivate);
        var answer = await RetryWhileBusy(
            async () =>
            {
                using var ticket = sequencer.IssueTicket(StreamId.Of(IOutboxGrain.Kind, KeyOf(subject)).Value);
                return await grains.GetGrain<IOutboxGrain>(KeyOf(subject)).Send(ticket, id, Actor.Platform, command);
            },
            cancellation);
        if (answer.Refusal is { } refusal && refusal.Code != OutboxRefusal.NothingNew.Code)
        {
            ResponseNotRecorded(log, subject.Value, refusal.Code);
        }
    }

    private string KeyOf(StreamId subject) => new OutboxKey(destination.Name, subject).ToString();

    /// <summary>
    /// Retries a call while this node is overloaded, so that local load is not reported as an outage of the receiver.
    /// </summary>
    private static async Task<T> RetryWhileBusy<T>(Func<Task<T>> call, CancellationToken cancellation)
    {
        while (true)
        {
            try
            {
                return await call();
            }
            catch (Exception e) when (e is TimeoutException or RetryCommandException or GrainBusyException)
            {
                await Task.Delay(BusyDelay, cancellation);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Could not record the receiver's response for {Subject}: {Code}")]
    private static partial void ResponseNotRecorded(ILogger log, string subject, string code);
}
