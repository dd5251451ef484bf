using Trading.Grains.Acts;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Rounds;

/// <summary>
/// Base type of the events in a random draw's three rounds (docs/spec/sealing.md). Each party first commits to a
/// secret. It then submits encrypted shares from which the others can recover that secret. Finally it reveals the
/// secret.
/// </summary>
public abstract record RoundEvent : DrawEvent
{
    /// <summary>
    /// Reconstructs the command that produced this event, so that it can be replayed. Returns null unless this is the
    /// first event that the command produced.
    /// </summary>
    internal virtual DrawCommand? ToCommand() => null;
}

/// <summary>
/// Round 1 of a draw: a party signed a <c>draw-commit/1</c> statement. It commits the party to its random secret, and
/// to the encrypted shares from which the others can recover that secret.
/// </summary>
/// <param name="EncryptionCertificate">The certificate to which the other parties encrypt their shares.</param>
[ReplayCheck("commitments")]
public sealed record PartyCommitted(int Party, SignedText Statement, string Certificate, string EncryptionCertificate) : RoundEvent
{
    internal override CommitSecret ToCommand() => new(Statement, Certificate, EncryptionCertificate);
}

/// <summary>All parties to a draw have committed, so the text of its <c>draw/1</c> record is now final.</summary>
[ReplayCheck("commitments")]
public sealed record RecordFixed(string Record) : RoundEvent;

/// <summary>
/// Round 2 of a draw: a party submitted encrypted shares of its secret (draw-envelope/1). With these, the other parties
/// can jointly recover the secret if the party does not reveal it.
/// </summary>
[ReplayCheck("envelopes")]
public sealed record EnvelopeHandedIn(int Party, SignedText Statement) : RoundEvent
{
    internal override HandInEnvelope ToCommand() => new(Statement);
}

/// <summary>
/// A party decrypted its share of another party's unrevealed secret. Enough shares recover that secret.
/// </summary>
[ReplayCheck("reveals")]
public sealed record ShareOpened(int Party, int OpenedBy, string Share) : RoundEvent
{
    internal override RecoverSecret ToCommand() => new(Party, Share);
}

/// <summary>Round 3 of a draw: a party's secret was revealed.</summary>
/// <param name="Recovered">
/// Whether the party withheld its secret and the other parties recovered it from their shares.
/// </param>
[ReplayCheck("reveals")]
public sealed record SecretRevealed(int Party, Digest Reveal, bool Recovered) : RoundEvent
{
    internal override RevealSecret? ToCommand() => Recovered ? null : new(Reveal);
}

/// <summary>
/// A random draw was voided because a party broke its protocol. The event includes the evidence, because otherwise a
/// party could void any draw whose result it disliked.
/// </summary>
/// <param name="Party">The party at fault.</param>
/// <param name="Cause">The cause code.</param>
/// <param name="Envelope">
/// The party's signed recovery envelope, if the draw was voided because it is malformed. This envelope lets the other
/// parties recover a secret that the party withholds.
/// </param>
/// <param name="Reveal">
/// The revealed secret, if the draw was voided because the secret does not match the party's envelope.
/// </param>
[ReplayCheck("reveals")]
public sealed record RoundsVoided(int Party, string Cause, SignedText? Envelope = null, Digest? Reveal = null) : RoundEvent
{
    internal override DrawCommand? ToCommand()
    {
        if (Envelope is { } envelope)
        {
            return new HandInEnvelope(envelope);
        }

        if (Reveal is { } reveal)
        {
            return new RevealSecret(reveal);
        }

        if (Cause == DrawRoundRules.Withheld)
        {
            return new RecoverSecret(Party, DrawRoundRules.NoShare);
        }

        return null;
    }
}
