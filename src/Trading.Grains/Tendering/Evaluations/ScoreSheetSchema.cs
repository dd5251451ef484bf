using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The required content of a score sheet: one score within range for each ranked bid and subjective criterion.
/// </summary>
/// <param name="Items">The subjectively scored criteria, in the order of the tender documents.</param>
/// <param name="Bidders">The bidders' ids, or their codes in blind scoring.</param>
public sealed record ScoreSheetSchema(MarkMethod Items, ImmutableArray<string> Bidders)
{
    /// <summary>The fixed scores that every member must enter for bidders that missed their demonstration.</summary>
    public ImmutableArray<ObjectiveMark> Prescribed { get; init; } = [];

    public static ScoreSheetSchema Of(Tender tender, Lot lot)
    {
        var terms = lot.Terms!;
        var marks = terms.Evaluation.Marking!;
        var items = Subjective(terms);
        var evaluation = lot.Evaluation;
        if (evaluation?.HasFinalBlindSheet == true)
        {
            items = [.. items.Where(item => IsBlind(items, item) == evaluation.MarksBlind)];
        }

        var codes = evaluation is { HasFinalBlindSheet: true, MarksBlind: false } ? [] : BlindCodeAssigner.CodesOf(tender, lot);
        return new ScoreSheetSchema(
            marks with { Items = items },
            codes.IsEmpty
                ? [.. EvaluatedBidSelector.BiddersToScore(tender, lot).Select(bidder => bidder.Value)]
                : [.. codes.Select(code => code.Code).Distinct()])
        {
            Prescribed = DemonstrationRules.AbsentEntries(lot),
        };
    }

    /// <summary>
    /// Returns the schema of one member's score sheet. If a rejected bid is readmitted after the member's sheet was
    /// opened, the schema covers only the readmitted bid.
    /// </summary>
    public ScoreSheetSchema For(Seat seat) => seat.Kept is not { } kept ? this
        : this with { Bidders = [.. Bidders.Where(bidder => !kept.Contains(bidder, StringComparison.Ordinal))] };

    /// <summary>
    /// Returns a schema for a single score: one bidder on one criterion. If this schema lacks that bidder or criterion,
    /// the returned schema expects no scores.
    /// </summary>
    public ScoreSheetSchema ForSingleScore(string bidder, string item) =>
        this with { Items = Items with { Items = Items.Items.RemoveAll(one => one.Id != item) }, Bidders = Bidders.RemoveAll(one => one != bidder) };

    /// <summary>
    /// Whether some criteria cannot be scored blind (暗标), because they need commercial documents that name the bidder.
    /// </summary>
    public static bool HasNonBlindItems(LotTerms terms) => BlindItems(terms).Length < Subjective(terms).Length;

    /// <summary>Returns the criteria that are scored blind (暗标).</summary>
    public static ImmutableArray<ScoreItem> BlindItems(LotTerms terms)
    {
        var items = Subjective(terms);
        return items.RemoveAll(item => !IsBlind(items, item));
    }

    private static ImmutableArray<ScoreItem> Subjective(LotTerms terms) =>
    [
        .. (terms.Evaluation.Marking?.Items ?? []).Where(item => !ObjectiveScoreCalculator.IsObjective(terms, item.Id))
    ];

    /// <summary>
    /// Whether a criterion is scored blind. Technical criteria are, or all criteria if none is technical. A criterion
    /// that the committee decides jointly is never scored blind, because its evidence names the bidder.
    /// </summary>
    private static bool IsBlind(ImmutableArray<ScoreItem> items, ScoreItem item) =>
        item.DecidedBy == ScoreDecider.Members
        && (item.Group == ScoreGroup.Technical || !items.Any(one => one is { Group: ScoreGroup.Technical, DecidedBy: ScoreDecider.Members }));

    /// <summary>
    /// Returns the first score that is missing, unknown, out of range or has too many decimals; null if the sheet is
    /// valid.
    /// </summary>
    public MarkFault? ErrorOf(int member, MarksRecord sheet)
    {
        ExpertMark[] marks = [.. ScoresOf(member, sheet)];
        return Items.Check([Number(member)], Bidders, marks).FirstOrDefault() ?? (
            from prescribed in Prescribed
            join mark in marks on (prescribed.Bidder.Value, prescribed.Item) equals (mark.Bidder, mark.Item)
            where mark.Mark != prescribed.Mark
            select new MarkFault(MarkProblem.OutOfRange, mark.Expert, mark.Bidder, mark.Item)).FirstOrDefault();
    }

    /// <summary>Returns a sheet's scores, labelled with the member's seat number.</summary>
    public static IEnumerable<ExpertMark> ScoresOf(int member, MarksRecord sheet) => sheet.Marks.Select(mark =>
        new ExpertMark(Number(member), mark.Bidder, mark.Item, Rational.Parse(DecimalText.Format(mark.Value))));

    /// <summary>Formats a seat number as the member's id in results.</summary>
    public static string Number(int member) => member.ToString(CultureInfo.InvariantCulture);
}
