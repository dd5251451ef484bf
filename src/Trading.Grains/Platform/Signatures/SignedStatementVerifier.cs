using System.Collections.Immutable;
using System.Text;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Signatures;

/// <summary>
/// The result of verifying a signed statement: the parsed statement and its certificate, or the refusal from the first
/// failed check.
/// </summary>
internal readonly record struct SignedStatementResult<T>(Refusal? Refusal, T Record, Certificate Certificate) where T : class;

/// <summary>
/// Checks signed statements. The certificate must be the login certificate, carry the party's code and permit signing;
/// the single signature must match the text; and the text must be well-formed. The certificate chain is not checked
/// here, but at the party's registration and at login.
/// </summary>
internal static class SignedStatementVerifier
{
    /// <summary>Verifies and parses a statement whose only signer must be the command's sender.</summary>
    public static SignedStatementResult<T> Read<TCommand, T>(
        CommandEnvelope<TCommand> envelope, SignedText signed, string pem, Func<string, T> parse)
        where T : class =>
        Read(envelope.Actor, envelope.ReceivedAt, signed, pem, parse);

    /// <inheritdoc cref="Read{TCommand, T}(CommandEnvelope{TCommand}, SignedText, string, Func{string, T})"/>
    public static SignedStatementResult<T> Read<T>(Actor actor, DateTimeOffset at, SignedText signed, string pem, Func<string, T> parse) where T : class
    {
        var certificate = ReadCertificate(pem);
        if (certificate is null)
        {
            return new(SignatureRefusal.CertificateMalformed, null!, null!);
        }

        var refusal = certificate.Id != actor.Certificate ? SignatureRefusal.CertificateNotActors
            : CheckHolder(certificate, actor, CertificateUsage.Sign, at)
            ?? CheckSignature(signed, certificate);
        var record = refusal is null ? TryParse(signed.Text, parse) : null;
        return new(refusal ?? (record is null ? SignatureRefusal.StatementMalformed : null), record!, certificate);
    }

    /// <summary>
    /// Checks that the certificate belongs to the caller's party, allows the given usage and is valid at the given
    /// time.
    /// </summary>
    public static Refusal? CheckHolder(Certificate certificate, Actor actor, CertificateUsage usage, DateTimeOffset at) =>
        actor.Party.IsIndividual() && actor.Role == Role.Bidder && CitizenIdNumber.MayBeIn(certificate) ? SignatureRefusal.IdentityNumberExposed
        : certificate.CreditCode is null && actor.Bound?.Contains(certificate.Id) == true
            ? CheckUse(certificate, usage, at)
            : CheckHolder(certificate, actor.Party, usage, at, actor.Successors);

    /// <summary>
    /// Checks that the certificate belongs to the party and is valid for this use and time. A natural person's
    /// certificate has no credit code.
    /// </summary>
    /// <param name="successors">The credit codes of the party's legal successors.</param>
    public static Refusal? CheckHolder(
        Certificate certificate, PartyId party, CertificateUsage usage, DateTimeOffset at, ImmutableArray<PartyId>? successors = null) =>
        !IsIssuedTo(certificate, party, successors) ? SignatureRefusal.CertificateOfAnother : CheckUse(certificate, usage, at);

    private static Refusal? CheckUse(Certificate certificate, CertificateUsage usage, DateTimeOffset at) =>
        !certificate.Usage.HasFlag(usage) ? SignatureRefusal.CertificateUsage.With("expected", usage)
        : at < certificate.NotBefore || at >= certificate.NotAfter.AddSeconds(1) ? SignatureRefusal.CertificateNotValid
        : null;

    /// <summary>Whether a certificate was issued to this party or to its legal successor.</summary>
    public static bool IsIssuedTo(Certificate certificate, PartyId party, ImmutableArray<PartyId>? successors) =>
        !CreditCode.IsValid(party.Value) || certificate.CreditCode == party.Value || successors?.Any(one => one.Value == certificate.CreditCode) == true;

    /// <summary>
    /// Whether the certificate was issued to a legal successor of the caller's organisation, rather than to the
    /// organisation itself.
    /// </summary>
    public static bool BelongsToSuccessor(Certificate certificate, Actor actor) =>
        IsIssuedTo(certificate, actor.Party, actor.Successors) && !IsIssuedTo(certificate, actor.Party, successors: null);

    /// <summary>
    /// Returns a refusal unless the text has exactly one signature and that signature is valid for this certificate.
    /// </summary>
    public static Refusal? CheckSignature(SignedText signed, Certificate certificate) =>
        signed.Signatures.IsDefault || signed.Signatures is not [var only] || only.Certificate != certificate.Id
            ? SignatureRefusal.SignatureMissing
            : Verifies(signed.Text, only, certificate) ? null : SignatureRefusal.SignatureInvalid;

    public static bool Verifies(string text, RecordSignature signature, Certificate certificate) =>
        certificate.PublicKey.Verify(Encoding.UTF8.GetBytes(text), signature.Value);

    /// <summary>Parses a PEM certificate; returns null if it is invalid.</summary>
    public static Certificate? ReadCertificate(string? pem)
    {
        try
        {
            return pem is null || pem.Length > 2 * Certificate.MaximumSize ? null : Certificate.FromPem(pem);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>Parses a statement; returns null if it is malformed.</summary>
    public static T? TryParse<T>(string? text, Func<string, T> parse) where T : class
    {
        try
        {
            return text is null ? null : parse(text);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>Returns a refusal that names the first field that differs, or null if all match.</summary>
    public static Refusal? CheckFieldsMatch(params ReadOnlySpan<(string Field, bool Agrees)> fields)
    {
        foreach (var (field, agrees) in fields)
        {
            if (!agrees)
            {
                return SignatureRefusal.StatementDiffers.With("field", field);
            }
        }

        return null;
    }

    /// <summary>The id of a PEM certificate's key; the default digest where it cannot be read.</summary>
    public static Digest IdOf(string pem) => ReadCertificate(pem)?.Id ?? default;
}
