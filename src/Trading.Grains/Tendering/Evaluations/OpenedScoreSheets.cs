using System.Collections.Immutable;
using Trading.Evaluation.Scoring;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Reads the scores from the members' decrypted score sheets. Replaces each anonymous bid code with the bidder that it
/// stands for.
/// </summary>
internal static class OpenedScoreSheets
{
    private static readonly LotComputationCache<ImmutableArray<ExpertMark>> _marks = new(Read);

    /// <summary>
    /// Returns the scores of the valid bids. Sheets were parsed when opened, so a parse error here means corrupt data.
    /// </summary>
    public static ImmutableArray<ExpertMark> ScoresOf(Tender tender, Lot lot) => _marks.Of(tender, lot);

    private static ImmutableArray<ExpertMark> Read(Tender tender, Lot lot)
    {
        var marked = EvaluatedBidSelector.BiddersToScore(tender, lot).Select(bidder => bidder.Value).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. lot.Evaluation!.Seats
                .SelectMany(seat => ResolveBlindCodes(
                    tender,
                    lot,
                    seat.Sheets.SelectMany(sheet => ScoreSheetSchema.ScoresOf(seat.Number, MarksRecord.Parse(sheet)))))
                .Where(mark => marked.Contains(mark.Bidder)),
        ];
    }

    /// <summary>Replaces the blind codes in scores with bidders.</summary>
    public static IEnumerable<ExpertMark> ResolveBlindCodes(Tender tender, Lot lot, IEnumerable<ExpertMark> marks) =>
        ResolveBlindCodes(BlindCodeAssigner.AllCodes(tender, lot), marks);

    /// <summary>
    /// Replaces the anonymous bid codes in the scores with the bidders that they stand for. A code is valid either for
    /// one scoring criterion or for all criteria.
    /// </summary>
    public static IEnumerable<ExpertMark> ResolveBlindCodes(IEnumerable<BlindCode> codes, IEnumerable<ExpertMark> marks)
    {
        var bidderOf = Decoder(codes);
        return marks.Select(mark => mark with { Bidder = bidderOf(mark.Bidder, mark.Item) });
    }

    /// <summary>Returns the members' reasons, with bidders instead of blind codes.</summary>
    public static ImmutableArray<MemberReasons> ReasonsOf(Tender tender, Lot lot)
    {
        var bidderOf = Decoder(BlindCodeAssigner.AllCodes(tender, lot));
        return
        [
            .. lot.Evaluation!.Seats.Where(seat => !seat.Reasons.IsEmpty).Select(seat => new MemberReasons(
                seat.Number, [.. seat.Reasons.Select(one => one with { Bidder = bidderOf(one.Bidder, one.Item) })])),
        ];
    }

    private static Func<string, string, string> Decoder(IEnumerable<BlindCode> codes)
    {
        var names = codes.ToDictionary(code => (code.Code, code.Item), code => code.Bidder.Value);
        return (code, item) => names.GetValueOrDefault((code, item)) ?? names.GetValueOrDefault((code, null), code);
    }
}
