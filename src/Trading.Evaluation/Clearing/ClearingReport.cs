using System.Collections.Immutable;

namespace Trading.Evaluation.Clearing;

/// <summary>The report from checking one bid.</summary>
/// <param name="Pack">The rule pack used, such as <c>clearing/works-2026@1</c>.</param>
/// <param name="Parameters">The parameters used.</param>
/// <param name="Facts">The ceilings and opening price used.</param>
/// <param name="Total">
/// The total on the bill's cover, or null if it is missing or not in whole fen. If the tender has no bill of
/// quantities, this is the price recorded at the bid opening.
/// </param>
/// <param name="Findings">The findings, ordered by rule and then by cell.</param>
public sealed record ClearingReport(
    string Pack, ClearingParameters Parameters, ClearingFacts Facts, Money? Total, ImmutableArray<Finding> Findings)
{
    /// <summary>
    /// The checks that could not run. Null if the report was made with a rule pack older than revision 10.
    /// </summary>
    public ImmutableArray<SkippedCheck>? Skipped { get; init; }

    /// <summary>The result of each conformity and arithmetic rule. Null before pack revision 12.</summary>
    public ImmutableArray<BidCheckOutcome>? Checks { get; init; }

    /// <summary>
    /// Whether the bill could not be read. If so, a lack of findings does not mean that the bill is correct.
    /// </summary>
    public bool IsBillUnread() => Skipped?.Any(check => check.Reason == "unread") == true;

    /// <summary>Counts the red findings.</summary>
    public int Reds() => Findings.Count(finding => finding.Severity == Severity.Red);

    /// <summary>
    /// Serialises the report as canonical JSON: sorted names, no white space, numbers as integers or strings. The report's digest is computed over
    /// these bytes.
    /// </summary>
    public byte[] ToCanonicalJson() => EvaluationJson.WriteCanonical(this);

    /// <summary>Reads what <see cref="ToCanonicalJson"/> wrote.</summary>
    /// <exception cref="FormatException">The JSON is malformed.</exception>
    public static ClearingReport Parse(ReadOnlySpan<byte> json) => EvaluationJson.ReadCanonical<ClearingReport>(json);
}
