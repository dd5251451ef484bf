using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Parties;

/// <summary>Registers a party (主体登记). Registration is free and open to anybody (电子招标投标办法 第九条).</summary>
/// <param name="Statement">
/// The registration statement in the format register/1, signed with the key of the signing certificate.
/// </param>
/// <param name="SigningCertificate">The party's signing certificate, in PEM format.</param>
/// <param name="EncryptionCertificates">
/// The party's encryption certificates in PEM format, in the order in which the statement lists them. The second
/// certificate is a backup.
/// </param>
/// <param name="Contact">The contact person.</param>
/// <param name="ContactSalt">The salt of the statement's contact digest.</param>
/// <param name="Trust">The trusted certificate authorities; set by the server.</param>
[Act("主体登记", "Registers a party by a signed register/1 statement.")]
[By(Role.Public)]
public sealed record RegisterParty(
    SignedText Statement,
    string SigningCertificate,
    ImmutableArray<string> EncryptionCertificates,
    PartyContact Contact,
    Digest ContactSalt,
    Trust Trust) : PartyCommand
{
    /// <summary>
    /// True if another party already uses this individual buyer's certificate to log in; set by the server.
    /// </summary>
    public bool? IsHeldElsewhere { get; init; }

    internal override Decision<PartyEvent> Decide(Party party, CommandEnvelope<PartyCommand> act)
    {
        var (statement, cause) = ReadStatement(Statement.Text);
        if (statement is null)
        {
            return PartyRefusal.StatementMalformed.With("cause", cause);
        }

        if (statement.Code != party.Id.Value)
        {
            return PartyRefusal.StatementOfOther.With("code", statement.Code);
        }

        // A natural person is identified by a number that the platform assigns, instead of by a credit code.
        var isBuyer = statement.Kind == PartyKind.Bidder && party.Id.IsIndividual() && Contact.IdentityNumber is not null;
        var isNatural = isBuyer || (statement.Kind == PartyKind.Expert && party.Id.IsIndividual());
        if (!isNatural && (!CreditCode.IsValid(party.Id.Value) || CitizenIdNumber.IsValid(party.Id.Value)))
        {
            return PartyRefusal.CreditCodeInvalid.With("code", party.Id);
        }

        var code = isNatural ? null : party.Id.Value;

        // A centre's own certificates must contain its credit code, because they are used to vouch for other parties'
        // certificates that lack one.
        var trust = TrustedIssuers.Of(Trust) with { Bound = statement.Kind == PartyKind.Centre ? [] : party.BoundAt(act.ReceivedAt), IsForBuyer = isBuyer };
        var (signing, refusal) = trust.Validate(SigningCertificate, CertificateUsage.Sign, code, act.ReceivedAt);
        if (signing is null)
        {
            return refusal!;
        }

        if (EncryptionCertificates.Length > Party.EncryptionLimit)
        {
            return PartyRefusal.TooManyCertificates.With("limit", Party.EncryptionLimit);
        }

        var encryption = ImmutableArray.CreateBuilder<Certificate>();
        foreach (var pem in EncryptionCertificates)
        {
            (var taken, refusal) = trust.Validate(pem, CertificateUsage.Encrypt, code, act.ReceivedAt);
            if (taken is null)
            {
                return refusal!;
            }

            encryption.Add(taken);
        }

        if (statement.Sign != signing.Id || !statement.Encrypt.SequenceEqual(encryption.Select(c => c.Id)))
        {
            return PartyRefusal.CertificatesDiffer;
        }

        // Signing and encryption need separate keys (双证书), because encryption keys are held in escrow. One key may do
        // both only if the CA allowed both uses in a single certificate.
        if (encryption.Any(one => one.Id == signing.Id && !one.Equals(signing)))
        {
            return PartyRefusal.StatementMalformed.With("cause", "one key signs and encrypts under two different certificates");
        }

        if (Statement.Check(signing.PublicKey) is { } fault)
        {
            return PartyRefusal.SignatureInvalid.With("cause", fault);
        }

        if (isBuyer && CheckIndividual(statement, signing) is { } invalid)
        {
            return invalid;
        }

        if (!Contact.IsWithinLimits() || Contact.Sm3(ContactSalt) != statement.Contact)
        {
            return PartyRefusal.ContactDiffers;
        }

        return new PartyRegistered(
            party.Id,
            statement.Name,
            statement.Kind,
            Statement,
            TakenCertificate.Of(signing),
            [.. encryption.Select(TakenCertificate.Of)],
            trust.Fingerprints,
            Contact,
            ContactSalt)
        {
            At = act.ReceivedAt, By = act.Actor,
            HasStrictCover = statement.Kind == PartyKind.Centre && act.Law is { Switches.CountersignsCover: true }
                ? true
                : null,
        };
    }

    /// <summary>
    /// Validates an individual buyer's registration. The party id and the digest of the contact details are public, and
    /// must not help anyone to guess the buyer's ID card number. So the id must not contain the date of birth, and the
    /// digest's salt must look random.
    /// </summary>
    private Refusal? CheckIndividual(RegisterRecord statement, Certificate signing) =>
        IsHeldElsewhere == true ? PartyRefusal.BindingConflict
        : !CitizenIdNumber.IsValid(Contact.IdentityNumber) || !signing.CommonName.Contains(statement.Name, StringComparison.Ordinal)
            || statement.Code.Contains(Contact.IdentityNumber![6..14], StringComparison.Ordinal)
            || ContactSalt.ToArray().Distinct().Count() < Digest.Size / 2 ? PartyRefusal.IndividualInvalid
        : null;

    private static (RegisterRecord? Statement, string Cause) ReadStatement(string text)
    {
        try
        {
            return (RegisterRecord.Parse(text), "");
        }
        catch (RecordException e)
        {
            return (null, e.Message);
        }
    }
}

/// <summary>A party registered (主体登记).</summary>
/// <param name="Code">The party's id.</param>
/// <param name="Name">The party's name, as given in the signed statement.</param>
/// <param name="Kind">The party's kind, as given in the signed statement.</param>
/// <param name="Statement">The signed registration statement, in the format register/1.</param>
/// <param name="Signing">The certificate whose key signed the registration statement.</param>
/// <param name="Encryption">Encryption keys.</param>
/// <param name="Issuers">Fingerprints of the issuers that were trusted then.</param>
/// <param name="Contact">The party's contact person; null once this personal data has been erased.</param>
/// <param name="ContactSalt">
/// The salt of the contact digest in the statement. It is erased together with the contact, after which the digest
/// reveals nothing.
/// </param>
[Title("主体登记", "Party registered")]
public sealed record PartyRegistered(
    PartyId Code,
    string Name,
    PartyKind Kind,
    SignedText Statement,
    TakenCertificate Signing,
    ImmutableArray<TakenCertificate> Encryption,
    ImmutableArray<Digest> Issuers,
    [property: Private] PartyContact? Contact = null,
    [property: Private] Digest? ContactSalt = null) : PartyEvent
{
    /// <summary>
    /// True if this centre has stricter rules for standing in for an absent officer; otherwise null. Under those rules,
    /// a stand-in's appointment must be countersigned, and it cannot include the attestation or notifier role.
    /// </summary>
    public bool? HasStrictCover { get; init; }

    internal override Party Evolve(Party party) => party with
    {
        RegisteredAt = At,
        Name = Name,
        Kind = Kind,
        HasStrictCover = HasStrictCover == true,
        Certificates = party.Certificates.SetItems(
            Encryption.Prepend(Signing).Select(taken => KeyValuePair.Create(taken.Id, new PartyCertificate(taken, At)))),
    };
}
