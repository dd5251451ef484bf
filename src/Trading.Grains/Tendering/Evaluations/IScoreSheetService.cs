using Trading.Grains.Openings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Keeps committee members' score sheets secret until all are submitted, then decrypts them together. Members encrypt
/// their sheets with a session key that this service generates. Only this service holds the key, in memory. Like a bid
/// opening's key, it is backed up as two key shares (sealing.md C.3). Errors in a sheet are reported only to its
/// author.
/// </summary>
public interface IScoreSheetService
{
    /// <summary>
    /// Creates the session key with which a lot's committee encrypts its score sheets. Repeated calls return the same
    /// session until a tender event has recorded it.
    /// </summary>
    ValueTask<OpeningSession> BeginSession(
        TenderId tender, LotId lot, Certificate attestation, Certificate supervisor, DateTimeOffset at,
        CancellationToken cancellation = default);

    /// <summary>
    /// Validates an encrypted score sheet and returns its digest, for comparison with the digest that the member
    /// signed.
    /// </summary>
    /// <param name="member">The submitting member, whose certificate the score sheet must name.</param>
    /// <param name="envelope">The encrypted score sheet, as base64-encoded EnvelopedData.</param>
    /// <exception cref="OpeningRefusedException">
    /// The committee has no session, or its session key is not in memory.
    /// </exception>
    ValueTask<SheetCheck> Check(
        TenderId tender, LotId lot, Actor member, string envelope, CancellationToken cancellation = default);

    /// <summary>Checks a sealed correction of one score, as <see cref="Check"/> does for a sheet.</summary>
    /// <exception cref="OpeningRefusedException">
    /// The committee has no session, or its session key is not in memory.
    /// </exception>
    ValueTask<SheetCheck> CheckCorrection(TenderId tender, LotId lot, Actor member, string envelope);

    /// <summary>
    /// Opens the score sheets if all members have submitted theirs, and destroys the session key if the evaluation is
    /// over.
    /// </summary>
    void CheckProgress(TenderId tender, LotId lot);

    /// <summary>Accepts a holder's key share after a restart. The two shares together restore the key.</summary>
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
