using System.Globalization;
using Trading.Client;
using Trading.Connectors.Messaging;
using Trading.Grains.Draws;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Cli.Calls;

/// <summary>Calls a draw's pending experts and records the outcomes on the server.</summary>
internal sealed class PendingExpertCaller(CentreClient client, DrawId draw, ISm2PrivateKey key, IExpertNotifier notifier)
{
    /// <summary>
    /// The number of times an expert is called before the next reserve is tried. Unanswered calls are repeated
    /// (无人接听的再打一次).
    /// </summary>
    public const int MaxAttempts = DrawRules.CallAttempts;

    /// <summary>Makes one pass over the pending experts.</summary>
    /// <returns>The number of experts who have not yet answered or must still be notified of a cancellation.</returns>
    public async Task<int> CallPending(CancellationToken cancellation)
    {
        var calls = await client.DrawCalls(draw, cancellation);
        var contacts = DecryptContacts(calls);
        var secret = Digest.Of(contacts.ToCanonicalJson());
        foreach (var (place, phone) in contacts.Contacts)
        {
            // Derive the call ids from the digest of the secret phone list. The ids are then the same after a restart,
            // so existing calls are polled instead of dialled again.
            var ids = Enumerable.Range(1, MaxAttempts).Select(attempt =>
                Digest.OfUtf8(string.Create(CultureInfo.InvariantCulture, $"{secret} {place} {attempt}")).ToString()[..32]).ToList();
            if (calls.ToDismiss.Contains(place))
            {
                ids.ForEach(notifier.DeleteCall);
                await NotifyCancellation(calls, place, phone, secret, cancellation);
            }
            else if (calls.ToRemind.Contains(place))
            {
                await Remind(calls, place, phone, secret, cancellation);
            }
            else if (!calls.Waiting.Contains(place))
            {
                // The expert has answered, or has timed out and the server has moved on to the next reserve.
                ids.ForEach(notifier.DeleteCall);
            }
            else if (await CallUntilAnswered(calls, place, phone, ids, cancellation) is { } answer)
            {
                // Report only an acceptance or a refusal. The server marks the expert as unreachable automatically
                // after the second unanswered attempt.
                if (answer.Answer != SeatAnswer.Silent)
                {
                    await client.Execute(draw, new NoteAnswer(place, answer.Answer, answer.Reason), cancellation: cancellation);
                }

                ids.ForEach(notifier.DeleteCall);
            }
            else if (calls.Awaited.All(one => one.Place != place) && !ids.Exists(notifier.IsUndelivered))
            {
                // An undelivered call starts no time limit, and stays in the notifier's inbox.
                await client.Execute(draw, new NoteTold(place), cancellation: cancellation);
            }
        }

        var after = await client.DrawCalls(draw, cancellation);
        return after.Waiting.Length + after.ToDismiss.Length;
    }

    /// <summary>Reminds an expert an hour before the meeting. An expert who now declines is replaced.</summary>
    private async Task Remind(DrawCalls calls, int place, string phone, Digest secret, CancellationToken cancellation)
    {
        var id = Digest.OfUtf8(string.Create(CultureInfo.InvariantCulture, $"{secret} {place} reminded")).ToString()[..32];
        var call = new ExpertCall(id, phone, calls.Meeting, calls.Place, DrawCalls.ReminderWords(calls.Meeting, calls.Place));
        if (await notifier.PlaceOrPollCall(call with { Sms = SmsTemplates.ExpertReminder }, cancellation) is { } answer)
        {
            await client.Execute(
                draw,
                answer.Answer == SeatAnswer.Declines
                    ? new NoteAnswer(place, answer.Answer, answer.Reason)
                    : new NoteReminded(place),
                cancellation: cancellation);
            notifier.DeleteCall(id);
        }
    }

    /// <summary>Notifies an invited expert of a cancellation. Any outcome of the call counts as notified.</summary>
    private async Task NotifyCancellation(DrawCalls calls, int place, string phone, Digest secret, CancellationToken cancellation)
    {
        var id = Digest.OfUtf8(string.Create(CultureInfo.InvariantCulture, $"{secret} {place} dismissed")).ToString()[..32];
        var call = new ExpertCall(id, phone, calls.Meeting, calls.Place, DrawCalls.DismissalWords(calls.Meeting));
        if (await notifier.PlaceOrPollCall(call with { Sms = SmsTemplates.ExpertDismissal }, cancellation) is not null)
        {
            await client.Execute(draw, new NoteDismissed(place), cancellation: cancellation);
            notifier.DeleteCall(id);
        }
    }

    /// <summary>Returns the draw's current view.</summary>
    public Task<DrawRoom> ReadDrawView(CancellationToken cancellation) => client.Draw(draw, cancellation);

    /// <summary>
    /// Phones an expert until the expert answers, making one attempt for each id in <c>ids</c>. Returns the answer,
    /// <c>Silent</c> if every attempt went unanswered, or null while a call is in progress.
    /// </summary>
    private async Task<CallAnswer?> CallUntilAnswered(DrawCalls calls, int place, string phone, IEnumerable<string> ids, CancellationToken cancellation)
    {
        CallAnswer? answer = null;
        foreach (var id in ids)
        {
            answer = await notifier.PlaceOrPollCall(
                new ExpertCall(
                    id, phone, calls.Meeting, calls.Place, DrawCalls.InvitationWords(calls.Meeting, calls.Place)),
                cancellation);
            if (answer is not { Answer: SeatAnswer.Silent })
            {
                break;
            }

            // Use the call's id as the idempotency key, so that polling counts an attempt only once.
            await client.Execute(draw, new NoteTry(place), CommandId.Create(id), cancellation);
        }

        return answer;
    }

    private ExpertContacts DecryptContacts(DrawCalls calls)
    {
        try
        {
            return CentreClient.OpenContacts(calls, key);
        }
        catch (CentreNotTrustedException)
        {
            throw new CliException(
                "This key cannot decrypt the experts' phone numbers; "
                + "give the encryption key named in the draw's conditions.");
        }
    }
}
