using System.Collections.Immutable;
using Trading.Evaluation.Clearing;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>
/// Says what bid checking left for a person to examine in each row of the review. Every skipped check counts, unless
/// its reason is listed here as leaving nothing to read.
/// </summary>
/// <param name="skips">The skipped checks of each bid whose report is known.</param>
internal sealed class UnexaminedContent(ImmutableDictionary<PartyId, ImmutableArray<SkippedCheck>> skips)
{
    /// <summary>The rules whose findings can correct a price.</summary>
    private static readonly string[] CorrectingRules = ["C1", "C2", "C4", "C9", "F14"];

    public static UnexaminedContent Unknown { get; } = new([]);

    /// <summary>A token that changes when a report arrives or is replaced.</summary>
    public string Version => $"-{skips.Count}-{skips.Values.Sum(checks => checks.Length)}";

    /// <summary>Returns the bids of which a kind of check has left nothing unexamined.</summary>
    /// <param name="kind">One of <see cref="ReviewCheckKinds"/>.</param>
    public IEnumerable<PartyId> BidsExaminedBy(string kind) =>
        skips.Where(bid => !bid.Value.Any(check => HoldsBack(kind, check))).Select(bid => bid.Key);

    /// <summary>Returns the skipped checks that a person must make up for, each with its bids.</summary>
    public ILookup<SkippedCheck, PartyId> LeftBy(string kind) => (
        from bid in skips
        from check in bid.Value
        where HoldsBack(kind, check)
        orderby check.Reason, bid.Key.Value
        select (Check: check, Bidder: bid.Key)).ToLookup(one => one.Check, one => one.Bidder);

    private static bool HoldsBack(string kind, SkippedCheck check) => !LeavesNothingToRead(check) && kind switch
    {
        ReviewCheckKinds.Bill => CoversGroup(check, 'R') || CoversGroup(check, 'F'),
        ReviewCheckKinds.Correction => CorrectingRules.Any(check.Covers),
        ReviewCheckKinds.Collusion => CoversGroup(check, 'S'),
        _ => true,
    };

    /// <summary>Whether there was nothing to compare. A bill that should exist but does not has its own alert.</summary>
    private static bool LeavesNothingToRead(SkippedCheck check) => check.IsInapplicable() || check.Reason is
        "no_bill" or "no_codes" or "no_rates" or "no_standard" or "no_opening_price"
        or "no_facts" or "no_pictures" or "few_prices" or "few_ratios" or "few_totals" or "short_texts";

    private static bool CoversGroup(SkippedCheck check, char letter) => check.Rules.Split(", ").Any(range => range[0] == letter);
}
