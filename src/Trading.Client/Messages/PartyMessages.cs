using System.Collections.Immutable;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Client.Messages;

/// <summary>主体登记; the certificates trusted at the moment are the platform's to add.</summary>
public sealed record RegisterPartyRequest(
    SignedText Statement, string SigningCertificate, ImmutableArray<string> EncryptionCertificates, PartyContact Contact,
    Digest ContactSalt)
{
    /// <summary>True to use the contact's e-mail address and mobile number for the registrant's notifications.</summary>
    public bool? Notify { get; init; }
}

/// <summary>Another certificate of the caller's own party, PEM.</summary>
public sealed record AddCertificateRequest(string Certificate);

/// <summary>Reception's confirmation that a certificate without a credit code belongs to an organisation.</summary>
/// <param name="Certificate">PEM.</param>
/// <param name="Basis">The evidence that reception checked; public, at most 500 characters.</param>
public sealed record BindCertificateRequest(string Certificate, string Basis);

/// <summary>密钥接替: succeed/1 with the new key's signature, and the old one's where that holds.</summary>
/// <param name="Certificate">Of the new key, PEM.</param>
public sealed record SucceedKeyRequest(SignedText Statement, string Certificate);

/// <summary>A new key that waits for offices of the caller.</summary>
/// <param name="Number">The request's, with its party.</param>
/// <param name="Former">The name in the old certificate.</param>
/// <param name="Successor">The name in the new one.</param>
/// <param name="Statement">The text to sign, which is that of the request.</param>
/// <param name="Confirmed">Offices that have confirmed it.</param>
/// <param name="Offices">Those of the caller for which it waits.</param>
public sealed record WaitingSuccession(
    PartyId Party, string Name, int Number, string Former, string Successor, string Statement, DateTimeOffset AskedAt, DateTimeOffset Until,
    ImmutableArray<Role> Confirmed, ImmutableArray<Role> Offices);

/// <summary>确认保管人的新密钥; how its person came to it is the platform's to add.</summary>
/// <param name="Signature">Under <see cref="CustodianKeyToConfirm.Statement"/>.</param>
/// <param name="Certificate">The signer's, PEM.</param>
public sealed record ConfirmCustodianKeyRequest(int Custodian, RecordSignature Signature, string Certificate);

/// <summary>A custodian whose person goes on with a new key, which tenderee and custodians confirm.</summary>
public sealed record CustodianKeyToConfirm(int Custodian, string Name, string Statement);

/// <summary>What anybody may know of a registered party.</summary>
public sealed record PublicParty(PartyId Id, string Name, PartyKind Kind);
