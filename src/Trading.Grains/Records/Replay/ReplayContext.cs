using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Records;

/// <summary>
/// Supplies the data needed to reconstruct the command that produced an archived event. Every input to a decision is in
/// the event or in the state before it. An archive therefore stores no commands, and the verifier need not trust what
/// the centre says was requested.
/// </summary>
internal sealed class ReplayContext(TenderArchive record, Tender before, int eventIndex) : IReplayContext
{
    private static readonly string PlaceholderSecret = default(Digest).ToBase64();

    public Tender Before => before;

    public string PemOf(TenderEvent act) => record.CertificateAt(act.By.Certificate, act.At)?.ToPem() ?? "";

    /// <summary>
    /// Returns the decryption secrets of the bids' confidential parts, from the event that follows <c>BidsOpened</c>.
    /// If the archive withholds that event, returns well-formed placeholders so that the opening can still be replayed.
    /// The withheld event is then compared by type only.
    /// </summary>
    public IEnumerable<KeptSecret> SecretsStoredAfter(BidsOpened opened)
    {
        if (eventIndex + 1 >= record.Acts.Length || record.Acts[eventIndex + 1] is not { Shown.Line.Type: "secrets_kept" } next)
        {
            return [];
        }

        return next.Event is SecretsKept kept
            ? kept.Secrets
            : OpeningVerdictRules.SecretsNeeded(before.Lots[opened.Lot], opened.Verdicts)
                .Where(needed => needed.Part != DecryptionFailureAttribution.PublicPart)
                .Select(needed => new KeptSecret(needed.Bidder, needed.Part, PlaceholderSecret, PlaceholderSecret));
    }

    /// <summary>
    /// Reads the key that shuffles bids for blind scoring, and the commitment to that key, from the next two events. If
    /// the archive withholds the key, returns zeros in its place. <see cref="BlindBidOrderChecks"/> verifies separately
    /// that the key matches the commitment.
    /// </summary>
    public BlindKeys? BlindKeysAfter() => record.Acts.ElementAtOrDefault(eventIndex + 1) is { Event: BlindKeyCommitted committed }
        ? new BlindKeys(
            committed.Commitment,
            record.Acts.ElementAtOrDefault(eventIndex + 2) is { Event: BlindKeyKept kept }
                ? kept.Last
                : default(Digest))
        : null;
}
