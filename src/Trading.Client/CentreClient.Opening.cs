using System.Collections.Immutable;
using System.Text;
using Trading.Client.Messages;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>
    /// Signs, as a key custodian, the list of valid bid files that was frozen at the deadline (the live set).
    /// </summary>
    public async Task<ActAnswer> SignLiveSet(TenderId tender, LotId lot, CancellationToken cancellation = default)
    {
        var text = await GetTextToSign(tender, lot, "sign_live_set", cancellation);
        Expect(LiveSetRecord.Parse(text) is var record && record.Tender == tender.Value && record.Lot == lot.Value, "live set");
        return await Execute(
            tender, new SignLiveSet(lot, Identity.Sign(text), Identity.Certificate.ToPem()), cancellation: cancellation);
    }

    /// <summary>
    /// Signs, as a key custodian, the statement that ends the period in which bidders can release their bids for
    /// decryption.
    /// </summary>
    public async Task<ActAnswer> SignWindowShut(TenderId tender, LotId lot, CancellationToken cancellation = default)
    {
        var text = await GetTextToSign(tender, lot, "sign_window_shut", cancellation);
        Expect(WindowShutRecord.Parse(text) is var record && record.Tender == tender.Value && record.Lot == lot.Value, "window-shut");
        return await Execute(
            tender, new SignWindowShut(lot, Identity.Sign(text), Identity.Certificate.ToPem()), cancellation: cancellation);
    }

    /// <summary>
    /// Begins a lot's bid opening. Called by the opening's host: an officer of the centre, or the tenderee's agency.
    /// The attestation officer and the supervisor each hold a share of the opening's session key.
    /// </summary>
    public Task<ActAnswer> BeginOpening(
        TenderId tender, LotId lot, Certificate attestation, Certificate supervisor, CommandId? id = null,
        CancellationToken cancellation = default) =>
        PostCommand(
            $"api/tenders/{tender}/acts/begin_opening",
            new BeginOpeningRequest(lot, attestation.ToPem(), supervisor.ToPem()), id, cancellation);

    /// <summary>
    /// Begins a lot's bid opening. This overload takes the full request, so that its optional settings can be set.
    /// </summary>
    public Task<ActAnswer> BeginOpening(
        TenderId tender, BeginOpeningRequest request, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/tenders/{tender}/acts/begin_opening", request, id, cancellation);

    /// <summary>
    /// Bidder: fetches the data needed for decryption. Verifies the centre's signature on the session key, the
    /// custodians' signatures on the frozen bid list, and the inclusion of the bidder's files.
    /// </summary>
    public async Task<ReleaseKit> FetchForRelease(TenderId tender, LotId lot, CancellationToken cancellation = default)
    {
        await Execute(tender, new FetchForRelease(lot), cancellation: cancellation);
        return await FetchVerifiedReleaseKit(tender, lot, cancellation);
    }

    /// <summary>
    /// Lets a bidder have its bid opened when the custodians' key shares have failed (the task <c>hand_in_secret</c>).
    /// For each bid part, submits the secret that those shares would have reconstructed. The secrets come from the seal
    /// records that the bidder saved when encrypting the bid.
    /// </summary>
    /// <exception cref="CentreNotTrustedException">
    /// The server's data failed verification; no secret was sent.
    /// </exception>
    public async Task<ActAnswer> HandInSecret(
        TenderId tender, LotId lot, IReadOnlyCollection<SealRecord> records, CancellationToken cancellation = default)
    {
        var kit = await FetchVerifiedReleaseKit(tender, lot, cancellation);
        var session = Certificate.FromPem(kit.SessionCertificate);
        var parts = ImmutableArray.CreateBuilder<SecretPart>();
        foreach (var part in kit.Parts)
        {
            var header = ParseHeader(part.Header);
            var record = records.FirstOrDefault(r => r.PlaintextDigest == header.Meta.PlaintextDigest)
                ?? throw new InvalidOperationException($"No seal record matches part {part.Part}.");
            var message = SecretEnvelope.Message(StanzaRole.Custodian, 0, record.Secrets.T);
            parts.Add(new SecretPart(part.Part, Digest.Of(message), [.. SessionEnvelope.Seal(message, session, _entropy)]));
        }

        var statement = new SecretRecord(
            tender.Value, lot.Value, Identity.Party.Value, kit.Parts[0].Version, kit.LiveSet.Sm3(), session.Id,
            parts.ToImmutable(), Now);
        return await PostCommand(
            $"api/tenders/{tender}/acts/hand_in_secret",
            new HandInSecretRequest(lot, Identity.Sign(statement), Identity.Certificate.ToPem()), null, cancellation);
    }

    private async Task<ReleaseKit> FetchVerifiedReleaseKit(TenderId tender, LotId lot, CancellationToken cancellation)
    {
        var kit = await Send<ReleaseKit>(HttpMethod.Get, $"api/tenders/{tender}/lots/{lot}/release-kit", null, cancellation);
        await CheckSession(kit.Session, kit.SessionCertificate, tender, lot, cancellation);

        var policy = kit.Policy is { } text ? PolicyRecord.Parse(text) : await Policy(tender, cancellation);
        var live = LiveSetRecord.Parse(kit.LiveSet.Text);
        Expect(live.Tender == tender.Value && live.Lot == lot.Value && live.Policy == Digest.OfUtf8(policy.ToText()), "live set");
        var custodians = policy.Custodians.Select(c => Certificate.FromDer(c.SignCertificate.AsSpan()).PublicKey);
        Expect(kit.LiveSet.Check(custodians, policy.Threshold.Needed) is null, "custodians' signatures under the live set");
        Expect(BidEnvelopeParts.AreOfOneOpening(policy.Parts, kit.Parts.Select(part => part.Part)), "parts to release");
        foreach (var part in kit.Parts)
        {
            var leaf = LiveSet.LeafHash(new LiveFile(Identity.Party.Value, part.Version, part.Part, part.File));
            Expect(
                part.Count == live.Count && new InclusionProof(part.Index, part.Count, part.Path).Check(leaf, live.Root),
                $"path of part {part.Part} in the live set");
        }

        return kit;
    }

    /// <summary>
    /// Releases all parts of the caller's bid for decryption at the opening. Any one of the bidder's keys for which the
    /// bid was encrypted can be used.
    /// </summary>
    /// <exception cref="CentreNotTrustedException">
    /// The server's data failed verification; no secret was sent.
    /// </exception>
    public Task<ActAnswer> Release(TenderId tender, LotId lot, ISm2PrivateKey key, CancellationToken cancellation = default) =>
        Release(
            tender, lot,
            (part, header) => StanzaOpener.Open(header, StanzaRole.Bidder, key)
                ?? throw new InvalidOperationException($"This key does not open part {part}."),
            cancellation);

    /// <summary>
    /// Submits the bidder's decryption secret for every part of its bid without using its private decryption key, for
    /// example because that key is lost. The secrets come from the recovery files (seal records) saved when the bid was
    /// encrypted.
    /// </summary>
    public Task<ActAnswer> Release(
        TenderId tender, LotId lot, IReadOnlyCollection<SealRecord> records, CancellationToken cancellation = default) =>
        Release(
            tender, lot,
            (part, header) => records.FirstOrDefault(r => r.PlaintextDigest == header.Meta.PlaintextDigest) is { } record
                ? SecretEnvelope.Message(StanzaRole.Bidder, 0, record.Secrets.B)
                : throw new InvalidOperationException($"No seal record matches part {part}."),
            cancellation);

    /// <summary>
    /// Submits unencrypted copies of the caller's bid instead of releasing the sealed files for decryption. The
    /// tender's opening policy must allow such copies.
    /// </summary>
    /// <param name="tender">The tender.</param>
    /// <param name="lot">The lot.</param>
    /// <param name="copies">
    /// The padded plaintext of every bid part (see <see cref="PaddedPlaintext"/>), in the order in which the tender's
    /// opening policy lists the parts.
    /// </param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<ActAnswer> HandInCopies(
        TenderId tender, LotId lot, IReadOnlyList<(string Part, Stream Plaintext)> copies, CancellationToken cancellation = default)
    {
        await Execute(tender, new FetchForRelease(lot), cancellation: cancellation);
        var handedIn = ImmutableArray.CreateBuilder<HandedInCopy>();
        foreach (var (part, plaintext) in copies)
        {
            handedIn.Add(new HandedInCopy(part, await Upload(plaintext, DocumentClass.Restricted, null, cancellation)));
        }

        return await PostCommand(
            $"api/tenders/{tender}/acts/hand_in_copy", new HandInCopyRequest(lot, handedIn.ToImmutable()), null, cancellation);
    }

    /// <summary>
    /// Submits a custodian's key shares, but only for bids whose bidders have already sent their own decryption
    /// secrets. The <c>window-shut/1</c> statement, which ends the bidders' decryption period, lists those bids.
    /// </summary>
    public async Task<ActAnswer> ReleaseShares(
        TenderId tender, LotId lot, ISm2PrivateKey key, CancellationToken cancellation = default)
    {
        var kit = await Send<CustodyKit>(HttpMethod.Get, $"api/tenders/{tender}/lots/{lot}/custody-kit", null, cancellation);
        var session = await CheckSession(kit.Session, kit.SessionCertificate, tender, lot, cancellation);
        var policy = await Policy(tender, cancellation);
        var custodian = policy.Custodians
            .FirstOrDefault(c => Certificate.FromDer(c.SignCertificate.AsSpan()).Id == Identity.Certificate.Id)
            ?? throw new InvalidOperationException("This certificate is not a custodian's of this tender.");
        if (custodian.ReadEncryptCertificate().Id != key.PublicKey.Id)
        {
            // Reject any other key. Another custodian's key would decrypt that custodian's shares, and the server would
            // record them as invalid shares from the caller.
            throw new InvalidOperationException("This is not the encryption key that the policy names for this custodian.");
        }

        var shut = WindowShutRecord.Parse(kit.WindowShut);
        var released = shut.Bids.Where(b => b.State == ReleaseState.Released).Select(b => b.Bidder).ToHashSet(StringComparer.Ordinal);
        Expect(shut.Tender == tender.Value && shut.Lot == lot.Value, "window-shut");
        Expect(kit.Files.All(file => released.Contains(file.Bidder.Value)), "list of released bids");

        var files = kit.Files
            .OrderBy(f => f.Bidder.Value, StringComparer.Ordinal).ThenBy(f => f.Part, StringComparer.Ordinal)
            .Select(f => (File: f, Message: DecryptShare(f, key)))
            .ToArray();
        byte[] payload = [.. files.SelectMany(f => f.Message)];
        var statement = new ShareRecord(
            tender.Value, lot.Value, custodian.Number, Digest.OfUtf8(kit.WindowShut), session.Id,
            [.. files.Select(f => new BidShare(f.File.Bidder.Value, f.File.Part, Digest.Of(f.Message)))],
            [.. SessionEnvelope.Seal(payload, session, _entropy)], Now);
        return await PostCommand(
            $"api/tenders/{tender}/acts/release_shares",
            new ReleaseSharesRequest(lot, Identity.Sign(statement), Identity.Certificate.ToPem()), null, cancellation);
    }

    /// <summary>Key-share holder: submits its share of the session key after a server restart.</summary>
    public async Task<ActAnswer> ReopenSession(
        TenderId tender, LotId lot, ISm2PrivateKey key, CancellationToken cancellation = default)
    {
        var kit = await Send<KeeperKit>(HttpMethod.Get, $"api/tenders/{tender}/lots/{lot}/keeper-kit", null, cancellation);
        var share = SessionEnvelope.Open(Convert.FromBase64String(kit.Envelope), key)
            ?? throw new InvalidOperationException("This key cannot decrypt the stored key share.");
        var sent = SessionEnvelope.Seal(share, Certificate.FromPem(kit.Certificate), _entropy);
        return await PostCommand($"api/tenders/{tender}/acts/reopen_session", new ReopenSessionRequest(lot, sent), null, cancellation);
    }

    private async Task<ActAnswer> Release(
        TenderId tender, LotId lot, Func<string, SealedHeader, byte[]> messageOf, CancellationToken cancellation)
    {
        var kit = await FetchForRelease(tender, lot, cancellation);
        var session = Certificate.FromPem(kit.SessionCertificate);
        var parts = ImmutableArray.CreateBuilder<ReleasedPart>();
        foreach (var part in kit.Parts)
        {
            var message = messageOf(part.Part, ParseHeader(part.Header));
            parts.Add(new ReleasedPart(
                part.Part, Digest.Of(message), [.. SessionEnvelope.Seal(message, session, _entropy)]));
        }

        var statement = new ReleaseRecord(
            tender.Value, lot.Value, Identity.Party.Value, kit.Parts[0].Version, kit.LiveSet.Sm3(), session.Id,
            parts.ToImmutable(), Now);
        return await PostCommand(
            $"api/tenders/{tender}/acts/release_bid",
            new ReleaseBidRequest(lot, Identity.Sign(statement), Identity.Certificate.ToPem()), null, cancellation);
    }

    /// <summary>
    /// Decrypts the custodian's key share from one sealed file's header. Returns zeros if decryption fails, so that one
    /// bad file never blocks other bids. The opening then determines who caused the failure (sealing.md B.3, step 3).
    /// </summary>
    private static byte[] DecryptShare(CustodyKitFile file, ISm2PrivateKey key)
    {
        var header = ParseHeader(file.Header);
        return header.Custodians.Any(stanza => stanza.KeyId == key.PublicKey.Id)
            ? StanzaOpener.Open(header, StanzaRole.Custodian, key) ?? new byte[SealLimits.Release]
            : throw new InvalidOperationException($"The file of {file.Bidder}, part {file.Part}, has no stanza for this key.");
    }

    private static SealedHeader ParseHeader(string text) =>
        SealedHeader.TryParse(Encoding.ASCII.GetBytes(text), out var header, out var fault)
            ? header
            : throw new CentreNotTrustedException($"The centre gave a header that cannot be read: {fault}.");

    /// <summary>
    /// Returns the certificate of the lot's session key. First verifies that the centre signed an announcement of that
    /// key for this lot.
    /// </summary>
    private async Task<Certificate> CheckSession(
        SignedText announcement, string pem, TenderId tender, LotId lot, CancellationToken cancellation)
    {
        var centre = await Centre(cancellation);
        var certificate = Certificate.FromPem(pem);
        var record = SessionRecord.Parse(announcement.Text);
        Expect(announcement.Check([centre.PublicKey]) is null, "centre's signature under the session key");
        Expect(
            record.Tender == tender.Value && record.Lot == lot.Value
                && certificate.PublicKey.Spki.SequenceEqual(record.Session.AsSpan()),
            "session key");
        return certificate;
    }

    private async Task<PolicyRecord> Policy(TenderId tender, CancellationToken cancellation) => PolicyRecord.Parse(
        (await Tender(tender, cancellation)).Policy ?? throw new CentreNotTrustedException("The tender has no policy."));

    private async Task<string> GetTextToSign(TenderId tender, LotId lot, string command, CancellationToken cancellation) =>
        (await FindTask(tender, lot, command, cancellation))?.Text
            ?? throw new InvalidOperationException($"There is nothing to sign: {command} is not open to you now.");

    private static void Expect(bool condition, string what)
    {
        if (!condition)
        {
            throw new CentreNotTrustedException($"The centre's response failed verification: {what}. Nothing was sent.");
        }
    }
}
