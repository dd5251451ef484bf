using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation.Clearing;

namespace Trading.Evaluation.Similarity;

/// <summary>
/// Finds bids with the same wrong value in the same item (S9). With more than two bids, errors common to all are ignored, because the tender's files
/// may have caused them.
/// </summary>
internal static class SharedErrorDetector
{
    public static void Check(ImmutableArray<ClearingReport> reports, CollusionIndicatorCollector indicators)
    {
        var errors = reports.Select(report => report.Findings
            .Where(finding =>
            finding is { Found: not null, IsUnconfirmed: not true } && indicators.Limits.ErrorRules.Contains(
            finding.Rule) && !(indicators.AllowsForChance && IsRoundingError(finding)))
            .Select(finding => (finding.Rule, finding.Case, finding.Unit, finding.Subject, finding.Found)).ToHashSet()).ToArray();
        var common = errors.Length > 2 ? errors.Skip(1).Aggregate(errors[0].ToHashSet(), (all, next) =>
        {
            all.IntersectWith(next);
            return all;
        }) : [];
        for (var one = 0; one < errors.Length; one++)
        {
            errors[one].ExceptWith(common);
            for (var other = one + 1; other < errors.Length; other++)
            {
                if (errors[one].Count < indicators.Limits.SameErrorsFrom || indicators.IsSettled("S9", "same_errors", one, other))
                {
                    continue;
                }

                var same = errors[one].Where(errors[other].Contains).ToArray();
                if (same.Length >= indicators.Limits.SameErrorsFrom)
                {
                    indicators.AddPair("S9", "same_errors", one, other,
                        indicators.Limits.SameErrorsFrom.ToString(CultureInfo.InvariantCulture),
                        same.Length.ToString(CultureInfo.InvariantCulture),
                        same.Select(error => $"{error.Rule} {error.Unit} {error.Subject}: {error.Found}"));
                }
            }
        }
    }

    /// <summary>
    /// Whether a finding is an arithmetic error of less than one yuan. Such errors do not suggest collusion, because
    /// pricing software rounds the same way for all its users.
    /// </summary>
    private static bool IsRoundingError(Finding finding) => finding.Rule[0] == 'C'
        && ParseNumber(finding.Expected) is { } expected && ParseNumber(finding.Found) is { } found && Math.Abs(expected - found) < 1;

    private static decimal? ParseNumber(string? text) =>
        decimal.TryParse(text, NumberStyles.Number, CultureInfo.InvariantCulture, out var number) ? number : null;
}
