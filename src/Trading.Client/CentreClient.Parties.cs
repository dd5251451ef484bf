using System.Collections.Immutable;
using System.Text;
using Trading.Client.Messages;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>
    /// Requests a pair of TEST ONLY certificates from the centre's test CA. The private keys are not sent.
    /// </summary>
    /// <param name="subject">The holder's name, at most 64 characters.</param>
    /// <param name="code">
    /// A company's unified social credit code, or the party number of an individual, which starts with P.
    /// </param>
    /// <param name="signing">The new signing key. It signs the request as proof of possession.</param>
    /// <param name="encryption">The new public encryption key.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<(Certificate Signing, Certificate Encryption)> Certify(
        string subject, string code, ISm2PrivateKey signing, Sm2PublicKey encryption, CancellationToken cancellation = default)
    {
        var text = new CertifyRecord(subject, code, [.. signing.PublicKey.Spki], [.. encryption.Spki], Now).ToText();
        var request = new CertifyRequest(text, signing.Sign(Encoding.UTF8.GetBytes(text)));
        var answer = await Send<CertifyAnswer>(HttpMethod.Post, "api/test-ca/certificates", Json(request), cancellation);
        return (Certificate.FromPem(answer.Signing), Certificate.FromPem(answer.Encryption));
    }

    /// <summary>Registers a party with a signed statement. No login is required.</summary>
    /// <param name="identity">The party's first user.</param>
    /// <param name="encryption">The party's encryption certificates, with the main one first.</param>
    /// <param name="contact">The contact details. The statement contains only their salted digest.</param>
    /// <param name="id">The idempotency key; null generates one.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public Task<ActAnswer> Register(
        ClientIdentity identity, PartyKind kind, string name, IReadOnlyCollection<Certificate> encryption, PartyContact contact,
        CommandId? id = null, CancellationToken cancellation = default)
    {
        Span<byte> bytes = stackalloc byte[Digest.Size];
        _entropy(bytes);
        var salt = new Digest(bytes);
        var statement = new RegisterRecord(
            kind, identity.Party.Value, name, identity.Certificate.Id, [.. encryption.Select(c => c.Id)], contact.Sm3(salt), Now);
        var request = new RegisterPartyRequest(
            identity.Sign(statement), identity.Certificate.ToPem(), [.. encryption.Select(c => c.ToPem())], contact, salt);
        return PostCommand($"api/parties/{identity.Party}/acts/register_party", request, id, cancellation);
    }

    /// <summary>Adds a certificate to the caller's party, for another user or another encryption key.</summary>
    public Task<ActAnswer> AddCertificate(
        Certificate certificate, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand(
            $"api/parties/{Identity.Party}/acts/add_certificate", new AddCertificateRequest(certificate.ToPem()), id, cancellation);

    /// <summary>
    /// Confirms that a certificate without a unified social credit code belongs to an organisation. Called by the
    /// centre's reception staff.
    /// </summary>
    public Task<ActAnswer> BindCertificate(
        PartyId party, Certificate certificate, string basis, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/parties/{party}/acts/bind_certificate", new BindCertificateRequest(certificate.ToPem(), basis), id, cancellation);

    /// <summary>
    /// Replaces a signing key that is still valid (密钥接替). Log in again with the new key afterwards.
    /// </summary>
    public Task<ActAnswer> SucceedKey(ClientIdentity next, CommandId? id = null, CancellationToken cancellation = default)
    {
        var statement = next.Sign(new SucceedRecord(Identity.Party.Value, Identity.Certificate.Id, next.Certificate.Id, Now)).With(Identity.Key);
        return PostCommand($"api/parties/{Identity.Party}/acts/succeed_key", new SucceedKeyRequest(statement, next.Certificate.ToPem()), id, cancellation);
    }

    /// <summary>Requests the replacement of a key that can no longer sign. No login is required.</summary>
    /// <param name="next">The new key.</param>
    /// <param name="former">The certificate id of the key to be replaced.</param>
    /// <param name="id">The idempotency key; null generates one.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public Task<ActAnswer> AskSuccession(ClientIdentity next, Digest former, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand(
            $"api/parties/{next.Party}/acts/ask_succession",
            new SucceedKeyRequest(
                next.Sign(new SucceedRecord(next.Party.Value, former, next.Certificate.Id, Now)),
                next.Certificate.ToPem()),
            id,
            cancellation);

    /// <summary>Lists the key replacements that await confirmation by one of the caller's roles.</summary>
    public Task<ImmutableArray<WaitingSuccession>> Successions(CancellationToken cancellation = default) =>
        Send<ImmutableArray<WaitingSuccession>>(HttpMethod.Get, "api/successions", null, cancellation);

    /// <summary>Confirms a key replacement. Verify the holder's identity in person first.</summary>
    public Task<ActAnswer> ConfirmSuccession(WaitingSuccession waiting, CommandId? id = null, CancellationToken cancellation = default) => Execute(
        waiting.Party, new ConfirmSuccession(waiting.Number, Identity.Sign(waiting.Statement).Signatures[0], Identity.Certificate.ToPem()), id, cancellation);

    /// <summary>Lists the new custodian keys of a tender that the caller can confirm.</summary>
    public Task<ImmutableArray<CustodianKeyToConfirm>> CustodianKeys(TenderId tender, CancellationToken cancellation = default) =>
        Send<ImmutableArray<CustodianKeyToConfirm>>(HttpMethod.Get, $"api/tenders/{tender}/custodian-keys", null, cancellation);

    /// <summary>Confirms a custodian's new key. The caller must be the tenderee or another custodian.</summary>
    public Task<ActAnswer> ConfirmCustodianKey(
        TenderId tender, CustodianKeyToConfirm key, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand(
            $"api/tenders/{tender}/acts/confirm_custodian_key",
            new ConfirmCustodianKeyRequest(key.Custodian, Identity.Sign(key.Statement).Signatures[0], Identity.Certificate.ToPem()), id, cancellation);

    /// <summary>Grants a role without naming a centre.</summary>
    public Task<ActAnswer> GrantRole(PartyId party, Digest certificate, Role role, CommandId? id, CancellationToken cancellation) =>
        GrantRole(party, certificate, role, id, centre: null, cancellation);

    /// <summary>Grants a role, as security administrator.</summary>
    /// <param name="party">The party to which the person belongs.</param>
    /// <param name="certificate">The person's signing certificate.</param>
    /// <param name="id">The idempotency key; null generates one.</param>
    /// <param name="centre">
    /// The centre in which the role applies, or <see cref="CentreId.All"/>; null for the first centre.
    /// </param>
    /// <param name="cancellation">Cancels the operation.</param>
    public Task<ActAnswer> GrantRole(
        PartyId party, Digest certificate, Role role, CommandId? id = null, CentreId? centre = null, CancellationToken cancellation = default) =>
        Execute(party, new GrantRole(certificate, role, centre), id, cancellation);

    /// <summary>Sends a party command unchanged, such as <see cref="RevokeCertificate"/> or a role change.</summary>
    public Task<ActAnswer> Execute(
        PartyId party, PartyCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/parties/{party}/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    /// <summary>Returns a party's public details.</summary>
    public Task<PublicParty> Party(PartyId party, CancellationToken cancellation = default) =>
        Send<PublicParty>(HttpMethod.Get, $"api/parties/{party}", null, cancellation);

    /// <summary>
    /// Returns the certificates and roles of the caller's party. A security administrator may read any party's.
    /// </summary>
    public Task<PartyView> Registration(PartyId party, CancellationToken cancellation = default) =>
        Send<PartyView>(HttpMethod.Get, $"api/parties/{party}/registration", null, cancellation);

    /// <summary>The CA certificates the centre trusts.</summary>
    public async Task<ImmutableArray<Certificate>> Issuers(CancellationToken cancellation = default) =>
        [.. Certificate.ReadAll(await GetText("api/issuers", cancellation))];
}
