using System.Collections.Immutable;
using System.Globalization;
using System.Net;

namespace Trading.Evaluation.Similarity;

/// <summary>
/// Thresholds and ignore lists for collusion indicators. Codes such as S2 identify the detection rule that uses a
/// value. Red and yellow are severities, red being the higher. The rule pack holds the defaults, which tender documents
/// may override.
/// </summary>
/// <param name="HardwareFrom">
/// S2: how many of the processor, main board and disk ids two bids must share for a red indicator.
/// </param>
/// <param name="CreatedSeconds">S4: the window in seconds within which file creation times match.</param>
/// <param name="AddressSeconds">
/// S5: bidders that use the same IP address within this many seconds of each other get a red indicator.
/// </param>
/// <param name="SamePriceShare">S8: the minimum share of equal unit prices.</param>
/// <param name="SamePriceFrom">S8: the minimum number of comparable items.</param>
/// <param name="SameErrorsFrom">S9: the minimum number of identical errors.</param>
/// <param name="ErrorRules">S9: the rules whose findings count as human errors.</param>
/// <param name="ProgressionSpread">
/// S10: bid totals count as a progression if the relative standard deviation of the steps between them is below this
/// value. The steps may be measured as amounts or as percentage increases.
/// </param>
/// <param name="ProgressionFrom">S10: the minimum number of bids in a progression.</param>
/// <param name="RatioFrom">S10: the minimum number of items with the same price ratio.</param>
/// <param name="RatioShare">
/// S10: the minimum share of comparable items that have the same price ratio in two bids.
/// </param>
/// <param name="Similar">S11: the minimum Jaccard index for a red indicator.</param>
/// <param name="Alike">S11: the minimum Jaccard index for a yellow indicator.</param>
/// <param name="OwnText">
/// S11: the minimum number of characters, excluding quotations from the tender, that a text needs for its Jaccard index
/// to be meaningful.
/// </param>
/// <param name="CommonRun">S11: the minimum length of a shared passage, excluding text from the tender.</param>
/// <param name="CompanionFrom">S15: the minimum number of past bids without a win.</param>
/// <param name="CompanionShare">
/// S15: the minimum share of a bidder's past bids that were made alongside the same other bidder.
/// </param>
/// <param name="Ignored">Values to ignore, by kind, because many computers, people or networks share them.</param>
public sealed record SimilarityLimits(
    int HardwareFrom,
    int CreatedSeconds,
    int AddressSeconds,
    Rational SamePriceShare,
    int SamePriceFrom,
    int SameErrorsFrom,
    ImmutableArray<string> ErrorRules,
    Rational ProgressionSpread,
    int ProgressionFrom,
    int RatioFrom,
    Rational RatioShare,
    Rational Similar,
    Rational Alike,
    int OwnText,
    int CommonRun,
    int CompanionFrom,
    Rational CompanionShare,
    ImmutableSortedDictionary<FactKind, ImmutableArray<string>> Ignored)
{
    /// <summary>
    /// Whether a metadata value from a bid is on the list of values that collusion checks ignore. Call this before the
    /// value is hashed.
    /// </summary>
    public bool Ignores(PackageFact fact) => Ignored.TryGetValue(fact.Kind, out var ignored) && ignored.Any(known => Matches(fact, known));

    /// <summary>
    /// Returns a copy with more entries in the lists of metadata values that collusion detection ignores.
    /// </summary>
    internal SimilarityLimits Ignoring(ImmutableSortedDictionary<FactKind, ImmutableArray<string>> more) => this with
    {
        Ignored = Ignored.SetItems(more.Select(one => KeyValuePair.Create(one.Key, Ignored.GetValueOrDefault(one.Key, []).AddRange(one.Value)))),
    };

    /// <summary>Returns the first validation error, or null.</summary>
    internal string? Fault()
    {
        var shares = new[] { SamePriceShare, RatioShare, Similar, Alike, CompanionShare };
        if (shares.Any(share => share.Sign <= 0 || share > 1))
        {
            return "a share of the similarity lies above 0 and up to 1";
        }

        if (ProgressionSpread.Sign < 0 || CreatedSeconds < 0 || AddressSeconds < 0 || OwnText < 0)
        {
            return "a number of the similarity is negative";
        }

        var thresholds = new[] { HardwareFrom, SamePriceFrom, SameErrorsFrom, RatioFrom, CompanionFrom };
        if (thresholds.Any(from => from < 1))
        {
            return "a number from which on something counts is at least 1";
        }

        if (ProgressionFrom < 3)
        {
            return "a progression has at least three bids";
        }

        if (CommonRun < TextSimilarity.MinRunLength)
        {
            return $"a common run has at least {TextSimilarity.MinRunLength} characters";
        }

        return null;
    }

    private static bool Matches(PackageFact fact, string known) => fact.Kind switch
    {
        FactKind.NetworkCard => (fact.Maker ?? fact.Value).Replace('-', ':').StartsWith(known, StringComparison.OrdinalIgnoreCase),
        FactKind.Created => DateTimeOffset.TryParse(known, CultureInfo.InvariantCulture, out var at) && fact.At == at,
        FactKind.Processor => fact.Value.StartsWith(known, StringComparison.OrdinalIgnoreCase),
        FactKind.Address => IPAddress.TryParse(fact.Value, out var address) && IPNetwork.Parse(known).Contains(address),
        _ => fact.Value.Trim().Equals(known, StringComparison.OrdinalIgnoreCase),
    };
}
