using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Grains.Openings;

/// <summary>
/// Decrypts the bids at an opening (sealing.md C.3). The service generates the session key and is its only holder, in
/// memory. It validates the secrets that bidders and custodians release, decrypts all bids together once enough key
/// shares have arrived, and then destroys the key. Decisions on the results are left to the tender's rules.
/// </summary>
public interface IBidOpeningService
{
    /// <summary>
    /// Creates the session key for a bid opening. Repeated calls return the same session until the opening is recorded.
    /// The private key is backed up as two shares, one encrypted to the attestation officer and one to the supervisor.
    /// A single share reveals nothing.
    /// </summary>
    /// <exception cref="OpeningRefusedException">
    /// A key-share holder's certificate is not valid for encryption.
    /// </exception>
    ValueTask<OpeningSession> BeginSession(
        TenderId tender, LotId lot, Certificate attestation, Certificate supervisor, DateTimeOffset at,
        CancellationToken cancellation = default);

    /// <summary>
    /// Decrypts the statement (release/1) in which a bidder submits its decryption secrets, one for each part of its
    /// bid. Checks each secret, in order, against the header of that part's sealed file.
    /// </summary>
    /// <exception cref="OpeningRefusedException">
    /// The lot has no opening session, the session key is not in memory, or the bid does not exist.
    /// </exception>
    ValueTask<ImmutableArray<ReleaseCheck>> CheckRelease(
        TenderId tender, LotId lot, PartyId bidder, SignedText release, CancellationToken cancellation = default);

    /// <summary>
    /// Checks the unencrypted copies that a bidder submits when decryption fails. Each must match the cryptographic
    /// commitment in the file sealed before the deadline.
    /// </summary>
    ValueTask<ImmutableArray<ReleaseCheck>> CheckCopies(
        TenderId tender, LotId lot, PartyId bidder, ImmutableArray<HandedInCopy> copies, CancellationToken cancellation = default);

    /// <summary>
    /// Decrypts a custodian's key shares (share/1) and checks each against its entry in the sealed file's header.
    /// </summary>
    /// <exception cref="OpeningRefusedException">
    /// The lot has no opening session, or the session key is not in memory.
    /// </exception>
    ValueTask<ImmutableArray<ShareCheck>> CheckShares(
        TenderId tender, LotId lot, SignedText shares, CancellationToken cancellation = default);

    /// <summary>
    /// Checks a <c>secret/1</c> statement, in which a bidder supplies the decryption secrets that are normally rebuilt
    /// from the custodians' key shares. Decrypts each secret and checks it against its sealed file. The bidder must
    /// already have submitted its own secret for that file.
    /// </summary>
    /// <exception cref="OpeningRefusedException">
    /// The lot has no opening session, or the session key is not in memory.
    /// </exception>
    ValueTask<ImmutableArray<ReleaseCheck>> CheckSecret(
        TenderId tender, LotId lot, PartyId bidder, SignedText secret, CancellationToken cancellation = default);

    /// <summary>
    /// If enough custodians have submitted their key shares, decrypts all bids in the background and records the result
    /// for each.
    /// </summary>
    void OpenWhenReady(TenderId tender, LotId lot);

    /// <summary>
    /// The PEM certificate used to restore an opening's session key after a server restart. Key-share holders encrypt
    /// their shares to it. Its private key exists only in this process.
    /// </summary>
    string ReopeningCertificate { get; }

    /// <summary>Accepts a holder's key share after a restart. The two shares together restore the key.</summary>
    /// <param name="half">The key share, encrypted as CMS EnvelopedData to <see cref="ReopeningCertificate"/>.</param>
    /// <exception cref="OpeningRefusedException">The share is wrong, or there is no key to restore.</exception>
    ValueTask SubmitKeyShare(
        TenderId tender, LotId lot, Role keeper, ReadOnlyMemory<byte> half, CancellationToken cancellation = default);

    /// <summary>
    /// Whether the session key is in memory; false after a restart until both key shares are submitted.
    /// </summary>
    bool HasKey(TenderId tender, LotId lot);

    /// <summary>Whether the holder's share is in memory and awaits the other one.</summary>
    bool HasKeyShare(TenderId tender, LotId lot, Role holder) => false;
}

/// <summary>Thrown when the opening service refuses a request. It carries the refusal for the caller.</summary>
public sealed class OpeningRefusedException(Refusal refusal) : RefusedException(refusal);
