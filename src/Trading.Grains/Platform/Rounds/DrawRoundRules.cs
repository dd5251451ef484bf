using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Rounds;

/// <summary>
/// Rules of a random draw's three rounds (docs/spec/sealing.md). Each party commits to a secret, submits an envelope
/// with encrypted shares of it, and then reveals it. Withholding a secret gains nothing, because the other parties can
/// recover it from the envelope. A malformed envelope voids the draw, and its sender is recorded as at fault.
/// </summary>
internal static class DrawRoundRules
{
    /// <summary>The cause code of a draw voided by a malformed envelope.</summary>
    public const string EnvelopeMalformed = "ENVELOPE_MALFORMED";

    /// <summary>
    /// The cause code of a draw voided because a party did not complete its round and the others could not recover its
    /// secret.
    /// </summary>
    public const string Withheld = "WITHHELD";

    /// <summary>
    /// The value that a party submits instead of a secret share if it cannot decrypt the share or never received it.
    /// </summary>
    public const string NoShare = "none";

    /// <summary>
    /// The time that a party has to complete its round, after which the others may report it as unresponsive.
    /// </summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    /// <summary>Validates a party's step in any kind of random draw, and returns its events or a refusal.</summary>
    /// <param name="createRecord">
    /// Builds the <c>draw/1</c> record for the given parties. Called once all parties have committed.
    /// </param>
    public static Decision<RoundEvent> DecideStep(
        DrawRoundCommandContext context, DrawCommand step, Func<ImmutableArray<DrawParty>, DrawRecord> createRecord) =>
        step switch
        {
            CommitSecret c => Commit(context, new DrawRoundCommitment(c.Statement, c.Certificate, c.EncryptionCertificate), createRecord),
            HandInEnvelope c => SubmitEnvelope(context, c.Statement),
            RevealSecret c => Reveal(context, c.Reveal),
            RecoverSecret c => Recover(context, c.Party, c.Share),
            _ => throw new ArgumentOutOfRangeException(nameof(step), step, "No step of the rounds."),
        };

    /// <summary>
    /// Handles round 1 of a random draw, in which a party commits to its secret without revealing it.
    /// </summary>
    /// <param name="createRecord">
    /// Builds the <c>draw/1</c> record for the given parties. Called once all parties have committed.
    /// </param>
    public static Decision<RoundEvent> Commit(
        DrawRoundCommandContext context, DrawRoundCommitment commitment, Func<ImmutableArray<DrawParty>, DrawRecord> createRecord)
    {
        var (rounds, number) = (context.Rounds, context.Number);
        if (rounds.Commits.ContainsKey(number) || rounds.Record is not null)
        {
            return IsReaddressing(context, commitment) ? CreateCommitEvent(context, commitment) : DrawRoundRefusal.DrawRoundOver;
        }

        var read = SignedStatementVerifier.Read(context.Actor, context.At, commitment.Statement, commitment.Certificate, DrawCommitRecord.Parse);
        var refusal = read.Refusal
            ?? CheckEncryption(context.Actor, context.At, commitment.EncryptionCertificate)
            ?? SignedStatementVerifier.CheckFieldsMatch(
                ("draw", read.Record.Draw == context.Draw),
                ("party", read.Record.Party == number),
                ("role", read.Record.Role == DrawParties.DrawRoleOf(context.Actor.Role)))
            ?? (rounds.Commits.Keys.Any(other => rounds.CommitmentOf(other) == read.Record.Commit) ? DrawRoundRefusal.DrawCommitmentEqual : null);
        if (refusal is not null)
        {
            return refusal;
        }

        var committed = CreateCommitEvent(context, commitment);
        var all = rounds.Commits.SetItem(number, committed);
        return all.Count < DrawParties.Names.Length ? committed : ImmutableArray.Create<RoundEvent>(
            committed,
            new RecordFixed(createRecord([.. all.Select(PartyOf)]).ToText()) { At = context.At, By = context.Actor });
    }

    /// <summary>
    /// Handles round 2 of a draw, in which a party submits an envelope with encrypted shares of its secret. The
    /// envelope must match the digest that the party committed to in round 1.
    /// </summary>
    public static Decision<RoundEvent> SubmitEnvelope(DrawRoundCommandContext context, SignedText statement)
    {
        var (rounds, number) = (context.Rounds, context.Number);
        if (CheckParty(context) is { } wrongParty)
        {
            return wrongParty;
        }

        if (rounds.Envelopes.ContainsKey(number))
        {
            return DrawRoundRefusal.DrawRoundOver;
        }

        if (rounds.Record is null)
        {
            return DrawRoundRefusal.DrawRoundNotBegun;
        }

        var commit = rounds.Commits[number];

        // If the party changed its signing key after committing, the signature is not verified. The encrypted shares
        // must still match the digest in the commitment, which the old key signed.
        var hasSameKey = context.Actor.Certificate == commit.By.Certificate;
        if (hasSameKey)
        {
            var certificate = SignedStatementVerifier.ReadCertificate(commit.Certificate)!;
            if (SignedStatementVerifier.CheckSignature(statement, certificate) is { } wrongSignature)
            {
                return wrongSignature;
            }
        }
        else if (statement.Signatures is not [var only] || only.Certificate != context.Actor.Certificate)
        {
            return SignatureRefusal.SignatureMissing;
        }

        var matchesCommitment = statement.Sm3() == DrawCommitRecord.Parse(commit.Statement.Text).EnvelopeSm3;
        if (SignedStatementVerifier.CheckFieldsMatch(("envelope-sm3", matchesCommitment)) is { } mismatch)
        {
            return mismatch;
        }

        if (DrawEnvelopeVerifier.IsWellFormed(rounds, context.Draw, number, statement.Text))
        {
            return new EnvelopeHandedIn(number, statement) { At = context.At, By = context.Actor };
        }

        if (new RuleSwitches(context.Rules).RefusesMisaddressedEnvelope && !rounds.Readdressed.Contains(number))
        {
            return DrawRoundRefusal.DrawEnvelopeMisaddressed;
        }

        return CreateVoidEvent(context, number, EnvelopeMalformed, statement);
    }

    /// <summary>
    /// Handles the draw's third round, in which a party reveals its secret. It also checks that the encrypted shares
    /// that the party submitted in round 2 were shares of this same secret.
    /// </summary>
    public static Decision<RoundEvent> Reveal(DrawRoundCommandContext context, Digest reveal)
    {
        var (rounds, number) = (context.Rounds, context.Number);
        if (CheckParty(context) is { } wrongParty)
        {
            return wrongParty;
        }

        if (rounds.Reveals.ContainsKey(number))
        {
            return DrawRoundRefusal.DrawRoundOver;
        }

        if (!rounds.IsRevealing)
        {
            return DrawRoundRefusal.DrawRoundNotBegun;
        }

        if (DrawCommitment.Of(reveal, context.Draw) != rounds.CommitmentOf(number))
        {
            return DrawRoundRefusal.DrawRevealWrong;
        }

        return DecideReveal(context, number, reveal, isRecovered: false, []);
    }

    /// <summary>
    /// Handles the recovery of a secret that one party to a draw has not revealed. Each other party submits its share
    /// of that secret, after completing its own step of the round. A sender that cannot decrypt its share sends "none"
    /// after the timeout (<see cref="Patience"/>). The draw is then void, and the party that did not reveal its secret
    /// is recorded as at fault.
    /// </summary>
    public static Decision<RoundEvent> Recover(DrawRoundCommandContext context, int party, string? share)
    {
        var (rounds, number) = (context.Rounds, context.Number);
        var hasDoneOwnPart = rounds.IsRevealing ? rounds.Reveals.ContainsKey(number) : rounds.Envelopes.ContainsKey(number);
        var stateRefusal = CheckParty(context)
            ?? (rounds.Reveals.ContainsKey(party) || rounds.HasShare(party, number) ? DrawRoundRefusal.DrawRoundOver
                : rounds.Record is null || share != NoShare && !rounds.IsRevealing || !hasDoneOwnPart ? DrawRoundRefusal.DrawRoundNotBegun
                : null);
        if (stateRefusal is not null)
        {
            return stateRefusal;
        }

        if (share == NoShare)
        {
            return party == number || !rounds.Commits.ContainsKey(party) || !rounds.IsRevealing && rounds.Envelopes.ContainsKey(party)
                    ? DrawRoundRefusal.DrawShareWrong
                : context.At < rounds.LastStep!.Value + Patience
                    ? DrawRoundRefusal.DrawStillInTime.With("until", UtcText.Of(rounds.LastStep.Value + Patience))
                : CreateVoidEvent(context, party, Withheld);
        }

        if (party == number || !rounds.Envelopes.ContainsKey(party)
            || !StrictBase64.TryDecode(share ?? "", out var message) || !DrawEnvelopeVerifier.IsShare(rounds, party, number, message))
        {
            return DrawRoundRefusal.DrawShareWrong;
        }

        var opened = new ShareOpened(party, number, share!) { At = context.At, By = context.Actor };
        var messages = rounds.Shares.Where(one => one.Party == party).ToDictionary(one => one.OpenedBy, one => Convert.FromBase64String(one.Share));
        messages[number] = message;
        return messages.Count < DrawParties.Needed ? opened
            : DrawEnvelopeVerifier.Recover(rounds, party, messages) is { } reveal ? DecideReveal(context, party, reveal, isRecovered: true, [opened])
            : ImmutableArray.Create<RoundEvent>(opened, CreateVoidEvent(context, party, EnvelopeMalformed));
    }

    /// <summary>
    /// Whether a party is committing again only to correct the recipients of its encrypted secret shares. A party that
    /// commits early has to guess the other parties' certificates, so it may correct them once. The secret must stay
    /// the same, so the draw's result cannot change.
    /// </summary>
    private static bool IsReaddressing(DrawRoundCommandContext context, DrawRoundCommitment commitment)
    {
        var (rounds, number) = (context.Rounds, context.Number);
        if (rounds.Record is null || CheckParty(context) is not null || rounds.Envelopes.ContainsKey(number)
            || rounds.Readdressed.Contains(number) || commitment.EncryptionCertificate != rounds.Commits[number].EncryptionCertificate)
        {
            return false;
        }

        var first = DrawCommitRecord.Parse(rounds.Commits[number].Statement.Text);
        var read = SignedStatementVerifier.Read(context.Actor, context.At, commitment.Statement, commitment.Certificate, DrawCommitRecord.Parse);
        return read.Refusal is null && read.Record.EnvelopeSm3 != first.EnvelopeSm3
            && (read.Record.Draw, read.Record.Party, read.Record.Role, read.Record.Commit) == (first.Draw, first.Party, first.Role, first.Commit);
    }

    private static PartyCommitted CreateCommitEvent(DrawRoundCommandContext context, DrawRoundCommitment commitment) =>
        new(context.Number, commitment.Statement, commitment.Certificate, commitment.EncryptionCertificate) { At = context.At, By = context.Actor };

    private static Decision<RoundEvent> DecideReveal(
        DrawRoundCommandContext context, int party, Digest reveal, bool isRecovered, ImmutableArray<RoundEvent> before) =>
        before.Add(DrawEnvelopeVerifier.MatchesReveal(context.Rounds, party, reveal)
            ? new SecretRevealed(party, reveal, isRecovered) { At = context.At, By = context.Actor }
            : CreateVoidEvent(context, party, EnvelopeMalformed, reveal: reveal));

    private static RoundsVoided CreateVoidEvent(DrawRoundCommandContext context, int party, string cause, SignedText? envelope = null, Digest? reveal = null) =>
        new(party, cause, envelope, reveal) { At = context.At, By = context.Actor };

    private static Refusal? CheckParty(DrawRoundCommandContext context) =>
        !context.Rounds.Commits.TryGetValue(context.Number, out var commit) ? DrawRoundRefusal.DrawRoundNotBegun
        : !context.Actor.Is(commit.By.Certificate) ? DrawRoundRefusal.DrawNotParty
        : null;

    /// <summary>
    /// Returns a refusal if the caller's encryption certificate cannot be used in the draw, otherwise null.
    /// </summary>
    internal static Refusal? CheckEncryption(Actor actor, DateTimeOffset at, string? pem) =>
        SignedStatementVerifier.ReadCertificate(pem) is not { } certificate
            ? SignatureRefusal.CertificateMalformed
            : SignedStatementVerifier.CheckHolder(certificate, actor, CertificateUsage.Encrypt, at);

    private static DrawParty PartyOf(KeyValuePair<int, PartyCommitted> commit)
    {
        var record = DrawCommitRecord.Parse(commit.Value.Statement.Text);
        return new DrawParty(commit.Key, record.Role, record.Commit);
    }
}
