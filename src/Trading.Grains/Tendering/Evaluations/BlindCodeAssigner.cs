using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Evaluations;

/// <summary>A bid's blind scoring code and its bidder.</summary>
/// <param name="Code">The 18-character anonymous code that replaces the bidder's credit code on a score sheet.</param>
/// <param name="Item">The criterion to which the code applies; null for all.</param>
public sealed record BlindCode(string Code, PartyId Bidder, string? Item = null);

/// <summary>
/// Assigns the anonymous codes that replace bidders' names when the tender documents require blind scoring of technical
/// bids (暗标). The codes are derived from the committee's random key, so their order says nothing about the bidders. The
/// bidder behind each code is disclosed with the score sheets, once the scores are final.
/// </summary>
internal static class BlindCodeAssigner
{
    /// <summary>
    /// The name of the bid part that committee members score anonymously. The part must not identify its bidder.
    /// </summary>
    public const string Part = "technical";

    /// <summary>
    /// Returns the anonymous codes of all bids under evaluation; empty if scoring is not blind. If the bids are
    /// shuffled separately for each criterion, each bid has one code per criterion.
    /// </summary>
    public static ImmutableArray<BlindCode> CodesOf(Tender tender, Lot lot)
    {
        if (lot.Evaluation is not { BlindKeys: [.., var key] } evaluation)
        {
            return [];
        }

        // If the earlier anonymous codes have been disclosed, give new codes to the same set of bidders. A replacement
        // member then scores the same bids as the other members did.
        var bidders = !evaluation.Unblinded.IsEmpty ? evaluation.Unblinded.Select(code => code.Bidder).Distinct()
            : lot.Terms!.Evaluation.HasTwoOpenings ? EvaluatedBidSelector.BiddersToScore(tender, lot)
            : EvaluatedBidSelector.BeforeReview(tender, lot).Select(bid => bid.Bidder);
        var offset = (evaluation.BlindKeys.Length - 1) * CodesPerKey;
        IEnumerable<BlindCode> Numbered(IEnumerable<PartyId> ordered, string? item) =>
            ordered.Select((bidder, index) => new BlindCode(string.Create(CultureInfo.InvariantCulture, $"BLIND{offset + index + 1:D13}"), bidder, item));
        return BlindBidOrdering.KeyOf(lot) is { } orderingKey
            ? [.. BlindBidOrdering.Of(lot, orderingKey.Value, bidders).SelectMany(order => Numbered(order.Bidders, order.Item))]
            : [.. Numbered(bidders.OrderBy(bidder => Digest(key, bidder), StringComparer.Ordinal), null)];
    }

    /// <summary>
    /// Returns every anonymous bid code of the evaluation with its bidder: both the already disclosed codes and the
    /// current ones.
    /// </summary>
    public static IEnumerable<BlindCode> AllCodes(Tender tender, Lot lot) => (lot.Evaluation?.Unblinded ?? []).Union(CodesOf(tender, lot));

    /// <summary>
    /// Returns the parts of a bid that are scored anonymously, for lots that do not shuffle the bids separately for
    /// each criterion. Each part's digest is replaced by an HMAC, because the real digest appears beside the bidder in
    /// the opening record.
    /// </summary>
    public static IEnumerable<OpenedPart> PartsOf(Lot lot, PartyId bidder) =>
        from part in EvaluationViews.BlindPartsOf(lot, bidder)
        let handle = new Digest(Sm3.Hmac(lot.Evaluation!.BlindKeys[^1].AsSpan(), Encoding.UTF8.GetBytes($"part\n{bidder.Value}\n{part.Content}")))
        select part with
        {
            Content = handle,
            Covered = part.Covered?.Select(page => page with { Content = handle }).ToImmutableArray(),
            Source = new PartSource(part.Content, null, [], part.Covered),
        };

    /// <summary>Whether a document is a technical part of this lot that is still to be scored blind.</summary>
    public static bool Withholds(Lot lot, Digest content) =>
        lot is { Terms.IsBlind: true, Stage: <= LotStage.Evaluating, Evaluation: not { Unblinded.IsEmpty: false } }
        && (lot.Openings.FirstOrDefault()?.Verdicts?.Verdicts ?? []).Any(verdict =>
            EvaluationViews.PartsOf(lot, verdict.Bidder).Any(part => part.Part == Part && part.Content == content));

    /// <summary>
    /// How many anonymous bid codes are reserved for each key that is used to assign them. No lot has this many bids.
    /// </summary>
    private const int CodesPerKey = 1_000_000;

    private static string Digest(Digest key, PartyId bidder)
    {
        var hmac = new HmacSm3(key.AsSpan());
        hmac.Append(Encoding.UTF8.GetBytes(bidder.Value));
        return Convert.ToHexString(hmac.Finish());
    }
}
