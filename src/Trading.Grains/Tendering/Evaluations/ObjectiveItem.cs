using System.Collections.Immutable;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A criterion that is scored automatically (客观评审因素). The tender documents say what score each number or grade in a
/// bid's opening list earns. The score is computed once and applies to all committee members.
/// </summary>
/// <param name="Item">The scoring criterion's id.</param>
/// <param name="Field">The opening list's field: an integer, or text for grades.</param>
/// <param name="Steps">
/// The score bands. The first band that matches the bidder's value gives the score; if none matches, the score is 0.
/// </param>
public sealed record ObjectiveItem(string Item, string Field, ImmutableArray<ObjectiveStep> Steps)
{
    /// <summary>The maximum number of score bands per criterion.</summary>
    public const int MaximumSteps = 100;

    public Rational MarkOf(long value) => Steps.FirstOrDefault(step => step.Holds(value))?.Mark ?? Rational.Zero;

    /// <summary>
    /// Returns the score for the public credit rating (公共信用评价等级) that the bidder entered. The same score table applies
    /// to all bidders, regardless of region, ownership and size (招标投标领域信用管理暂行办法 第二十一条、第二十四条).
    /// </summary>
    public Rational MarkOf(string grade) =>
        Steps.FirstOrDefault(step =>
            step.Grade == string.Concat(grade.Select(ToHalfWidth))
                .Trim()
                .TrimEnd('级')
                .TrimEnd()
                .ToUpperInvariant())?.Mark
        ?? Rational.Zero;

    internal Rational MarkOf(JsonElement value) => value.ValueKind == JsonValueKind.String ? MarkOf(value.GetString()!) : MarkOf(value.GetInt64());

    /// <summary>Converts a full-width character from a Chinese keyboard to ASCII.</summary>
    private static char ToHalfWidth(char letter) => letter is >= '！' and <= '～' ? (char)(letter - 0xFEE0) : letter;
}

/// <summary>One step of an objective criterion: the score for a range of values or for a grade.</summary>
/// <param name="AtLeast">Lowest value, inclusive; null if there is none.</param>
/// <param name="AtMost">Highest value, inclusive; null if there is none.</param>
/// <param name="Grade">
/// The public credit rating that earns this score, such as <c>A</c> or <c>BB+</c>. Used instead of numeric bounds.
/// </param>
public sealed record ObjectiveStep(Rational Mark, long? AtLeast = null, long? AtMost = null, string? Grade = null)
{
    /// <summary>Whether a text is one to three capital letters with an optional plus or minus.</summary>
    public static bool IsGrade(string text) =>
        text.TrimEnd('+', '-') is { Length: >= 1 and <= 3 } letters
        && text.Length - letters.Length <= 1
        && letters.All(char.IsAsciiLetterUpper);

    public bool Holds(long value) => !(value < AtLeast) && !(value > AtMost);
}

/// <summary>Computes the objective scores, which no member enters.</summary>
internal static class ObjectiveScoreCalculator
{
    /// <summary>Returns the first error in a lot's objective criteria, or null.</summary>
    public static string? ErrorOf(LotTerms terms)
    {
        ImmutableArray<ObjectiveItem> items = terms.Objective ?? [];
        return items.DistinctBy(one => one.Item).Count() != items.Length ? "items"
            : items.FirstOrDefault(one => !IsUsable(terms, one))?.Item
            // At least one criterion must be left for the committee to score.
            ?? (items.Length > 0 && items.Length == terms.Evaluation.Marking?.Items.Length ? "items" : null);
    }

    public static bool IsObjective(LotTerms terms, string item) => terms.Objective?.Any(one => one.Item == item) == true;

    /// <summary>Returns the objective scores of the ranked bids, in their order.</summary>
    public static ImmutableArray<ObjectiveMark> Of(Tender tender, Lot lot) => lot.Terms?.Objective is not { } items ? [] :
    [
        .. from bidder in EvaluatedBidSelector.BiddersToScore(tender, lot)
           let list = lot.Opening!.Verdicts!.VerdictOf(bidder)!.OpeningList!.Value
           from item in items
           select new ObjectiveMark(bidder, item.Item, item.MarkOf(list.GetProperty(item.Field))),
    ];

    private static bool IsUsable(LotTerms terms, ObjectiveItem one) =>
        terms.Evaluation.Marking is { } marks
        && marks.Items.FirstOrDefault(item => item.Id == one.Item)
            is { Choices: null, Quantity: null, Minimum: null, DecidedBy: ScoreDecider.Members } criterion
        && one.Steps is { IsDefaultOrEmpty: false, Length: <= ObjectiveItem.MaximumSteps }
        && terms.OpeningList.Fields.FirstOrDefault(field => field.Name == one.Field)?.Kind switch
        {
            OpeningListFieldKind.Integer => one.Steps.All(step => step.Grade is null),
            OpeningListFieldKind.Text => one.Steps.All(step => step is { Grade: { } grade, AtLeast: null, AtMost: null } && ObjectiveStep.IsGrade(grade))
                && one.Steps.DistinctBy(step => step.Grade).Count() == one.Steps.Length,
            _ => false,
        }
        && one.Steps.All(step => step.Mark.Sign >= 0 && step.Mark <= criterion.Maximum
            && step.Mark == step.Mark.HalfUp(marks.MarkDecimals) && !(step.AtLeast > step.AtMost));
}
