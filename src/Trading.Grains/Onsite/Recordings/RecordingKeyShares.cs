using System.Collections.Immutable;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Recordings;

/// <summary>
/// The cryptographic operations that key-share holders run on their own computers. One holder passes shares to another
/// in a single encrypted envelope, which contains a 16-byte id and a key share for each take (recording run).
/// </summary>
public static class RecordingKeyShares
{
    /// <summary>
    /// The length in bytes of the id of a take (one recording run). The id is written in hexadecimal.
    /// </summary>
    public const int TakeBytes = 16;

    private const int EntryBytes = TakeBytes + SealLimits.Release;

    /// <summary>
    /// Decrypts one holder's key shares and re-encrypts them for another holder. Skips any share that <c>key</c> cannot
    /// decrypt.
    /// </summary>
    public static string EncryptForHolder(IEnumerable<OwnTake> takes, int holder, ISm2PrivateKey key, Certificate to, Entropy entropy)
    {
        byte[] entries =
        [
            .. takes.SelectMany(take =>
                DecryptOwnShare(take, holder, key) is { } message
                    ? [.. Convert.FromHexString(take.Take), .. message]
                    : Array.Empty<byte>())
        ];
        return Convert.ToBase64String(SessionEnvelope.Seal(entries, to, entropy));
    }

    /// <summary>
    /// Decrypts the key shares received from another holder and groups them by take (recording run). The result is
    /// empty if the private key is wrong.
    /// </summary>
    public static ILookup<string, byte[]> Receive(string shares, ISm2PrivateKey key) =>
        (SessionEnvelope.Open(Convert.FromBase64String(shares), key) ?? []).Chunk(EntryBytes).Where(entry => entry.Length == EntryBytes)
            .ToLookup(entry => Convert.ToHexStringLower(entry.AsSpan(0, TakeBytes)), entry => entry[TakeBytes..]);

    /// <summary>
    /// Recovers the secret that protects one recording run by combining the caller's key share with another holder's.
    /// To verify the secret, it recomputes the caller's share and compares the two. Returns null if a share is missing
    /// or wrong.
    /// </summary>
    public static byte[]? RecoverSecret(OwnTake take, int holder, ISm2PrivateKey key, ILookup<string, byte[]> received)
    {
        if (DecryptOwnShare(take, holder, key) is not { } own || received[take.Take].FirstOrDefault() is not { } other || other[1] == holder || other[1] == 0)
        {
            return null;
        }

        var secret = Shamir.Combine([(holder, own[2..]), (other[1], other[2..])]);
        return ShareOf(take, secret, holder).AsSpan().SequenceEqual(own.AsSpan(2)) ? secret : null;
    }

    /// <summary>
    /// Derives a new holder's key share from the recovered secret and encrypts it, as if that holder had been appointed
    /// when the recording was made.
    /// </summary>
    public static TakeEnvelope Renew(OwnTake take, byte[] secret, int holder, Certificate certificate) =>
        new(take.Take, Convert.ToBase64String(SecretEnvelope.Build(take.Context, StanzaRole.Custodian, holder, ShareOf(take, secret, holder), certificate)));

    internal static bool IsEnvelopeFor(string text, RecordingKeyShareHolder holder) =>
        new byte[text.Length] is var bytes && Convert.TryFromBase64String(text, bytes, out var length)
        && SignedStatementVerifier.ReadCertificate(holder.Certificate) is { } certificate
        && Envelope.Decode(bytes.AsSpan(0, length))?.IsFor(certificate) == true;

    private static byte[]? DecryptOwnShare(OwnTake take, int holder, ISm2PrivateKey key) =>
        SecretEnvelope.Open(Convert.FromBase64String(take.Envelope), key, StanzaRole.Custodian, holder);

    private static byte[] ShareOf(OwnTake take, byte[] secret, int holder) =>
        Shamir.Share(take.Context, secret, Shamir.CustodianPurpose, RecordingKeyShareHolders.Needed, RecordingKeyShareHolders.Roles.Length)[holder - 1];
}

/// <summary>A holder's encrypted key share, in base64, for one take (recording run).</summary>
public sealed record OwnTake(string Take, Digest Context, KeeperKeys Keys, string Envelope);

/// <summary>
/// The data that a key-share holder needs to decrypt a tender's recordings, or to encrypt their key shares for another
/// holder.
/// </summary>
/// <param name="Keeper">The caller's number as a key-share holder (1 to 3).</param>
/// <param name="Certificates">The holders' encryption certificates in order, PEM.</param>
/// <param name="Takes">The takes (recording runs) for which the caller holds an encrypted key share.</param>
/// <param name="Playbacks">
/// The active playback requests. Key shares are included only in the caller's own requests.
/// </param>
/// <param name="Renewal">The re-encryption step that the caller must perform next; null if there is none.</param>
public sealed record RecordingKit(
    int Keeper,
    ImmutableArray<string> Certificates,
    ImmutableArray<OwnTake> Takes,
    ImmutableArray<Playback> Playbacks,
    RenewalStep? Renewal)
{
    public static RecordingKit Of(TenderRecordings state, RecordingKeyShareHolders holders, int holder, DateTimeOffset now) => new(
        holder,
        [.. holders.People.Select(one => one.Certificate)],
        [
            .. state.Takes.Values.Where(take => take.Keys.SharedWith(holders.Keys).Contains(holder))
                .Select(take => new OwnTake(take.Take, take.Context, take.Keys, take.Envelopes[holder - 1]))
        ],
        [.. state.Playbacks.Where(one => one.IsActive(holders, now)).Select(one => one.Keeper == holder ? one : one with { Shares = null })],
        RenewalStep.Of(state, holders.Keys, holder));
}
