using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Shell;

/// <summary>
/// A command's result as stored in the journal. It is encrypted like an event body, because it contains the salts that
/// blind the events in the public log. It also holds the sender's address and session, which are saved in the same
/// transaction as the events but are never hashed, published or erased.
/// </summary>
/// <param name="Sender">
/// The command's sender, address and session; null if they are not recorded for this command.
/// </param>
/// <param name="IsOfRequest">
/// True if the digests are a <see cref="RequestFingerprint"/> of the client's request. Null if they cover the full
/// command, including server-supplied data.
/// </param>
internal sealed record StoredCommandOutcome(
    ImmutableArray<RecordedAct> Events, Dictionary<string, string> Fields, CommandSenderInfo? Sender = null, bool? IsOfRequest = null)
{
    public static StoredCommand ToStoredCommand<TCommand>(
        CommandEnvelope<TCommand> envelope, CommandContentDigests content, CommandOutcome outcome)
        where TCommand : class =>
        new(
            envelope.Id,
            content.Digest,
            JsonSerializer.Serialize(
                new StoredCommandOutcome(
                    outcome.Events,
                    content.Fields,
                    CommandSenderInfo.Of(envelope),
                    envelope.Request is null ? null : true),
                GrainJson.Options));

    public static StoredCommandOutcome Read(StoredCommand stored) => JsonSerializer.Deserialize<StoredCommandOutcome>(stored.Answer, GrainJson.Options)
        ?? throw new InvalidDataException($"The stored answer of command {stored.Id} is empty.");

    /// <summary>Returns the stored results of all commands of a stream, in any order.</summary>
    public static async IAsyncEnumerable<StoredCommandOutcome> AllOf(IJournal journal, StreamId stream, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await foreach (var command in journal.Commands(stream, cancellation))
        {
            yield return Read((await journal.FindCommand(stream, command, cancellation))!);
        }
    }

    /// <summary>
    /// Handles a repeated command id. Returns the stored result if the command's content is unchanged, and otherwise a
    /// refusal that names the changed fields.
    /// </summary>
    public static CommandOutcome Replay(StoredCommand stored, CommandContentDigests content)
    {
        var outcome = Read(stored);
        return stored.Content == content.Digest
            ? new CommandOutcome(null, outcome.Events)
            : CommandOutcome.Of(CommonGrainRefusals.CommandIdReused.With(
                "differs", content.DifferenceTo(new CommandContentDigests(stored.Content, outcome.Fields))));
    }
}

/// <summary>
/// A command's sender, address and session. The resulting event may not name the sender: an auction offer, for example,
/// carries only a bidder number.
/// </summary>
internal sealed record CommandSenderInfo(PartyId Party, Digest Certificate, Role Role, CommandOrigin Origin)
{
    public static CommandSenderInfo? Of<TCommand>(CommandEnvelope<TCommand> envelope) where TCommand : class =>
        envelope.Origin is { } origin
        && DataProvenanceRequirement.Current.IsInForceAt(envelope.ReceivedAt)
        && !envelope.Command.GetType().IsDefined(typeof(UnnamedAttribute), inherit: false)
            ? new CommandSenderInfo(envelope.Actor.Party, envelope.Actor.Certificate, envelope.Actor.Role, origin)
            : null;
}
