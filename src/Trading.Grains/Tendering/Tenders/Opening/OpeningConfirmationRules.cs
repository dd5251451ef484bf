using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// Rules for objections raised during the opening (异议, 实施条例 第四十四条) and for signing the opening record (签字确认).
/// </summary>
internal static class OpeningConfirmationRules
{
    /// <summary>The maximum number of objections by one bidder in one opening.</summary>
    public const int MaximumObjections = 20;

    /// <summary>The maximum length of an objection or answer, in characters.</summary>
    public const int MaxTextLength = 2_000;

    /// <summary>
    /// Whether a random draw must still be held: the evaluation method or blind scoring requires a draw, and at least
    /// one bid was opened.
    /// </summary>
    public static bool NeedsDraw(Lot lot) =>
        lot is { Opening: { Draw.Result: null, OrderDraw.Result: null, Verdicts: { } opened } } && DrawOf(lot) is not null
        && opened.Verdicts.Any(verdict => verdict.IsOpened);

    /// <summary>
    /// Returns the random draw that the current bid opening requires, even if it has not been held yet. The draw picks
    /// either the benchmark price's random inputs or the order of bids for blind scoring. Returns null if none is
    /// required.
    /// </summary>
    public static LotDraw? DrawOf(Lot lot) =>
        BenchmarkDrawInputs.IsDrawn(lot) ? lot.Opening!.Draw
            : BlindBidOrdering.HasOwnDraw(lot) ? lot.Opening!.OrderDraw : null;

    /// <summary>Whether the user signed this version of the opening record.</summary>
    public static bool HasConfirmed(Opening opening, Digest recordDigest, Actor actor) =>
        IsConfirmed(opening, recordDigest, one => actor.Is(one.By.Certificate));

    public static bool IsConfirmed(Opening opening, Digest recordDigest, Func<OpeningConfirmed, bool> by) =>
        opening.Confirmations.Any(one =>
            by(one) && SignedStatementVerifier.TryParse(one.Statement.Text, OpeningRecord.Parse)?.RecordSm3 == recordDigest);

    public static bool IsValidText(string? text) => !string.IsNullOrWhiteSpace(text) && text.Length <= MaxTextLength;
}
