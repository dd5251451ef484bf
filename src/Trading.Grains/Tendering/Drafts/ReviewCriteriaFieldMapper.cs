using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Drafts;

/// <summary>
/// Converts two tables to and from draft fields. One lists the grounds for rejection that the tender documents add
/// (实施条例 第四十九条). The other lists the criteria scored automatically from the values in a bid's opening list.
/// </summary>
internal static class ReviewCriteriaFieldMapper
{
    public const string Grounds = "review";

    public const string Objective = "objective";

    public static readonly (string Word, GroundKind Kind)[] Kinds =
        [("form", GroundKind.Form), ("qualification", GroundKind.Qualification), ("response", GroundKind.Response)];

    public static ImmutableArray<ReviewGround>? GroundsOf(DraftFieldReader reader, string field, ImmutableArray<ReviewGround>? published)
    {
        if (KeepsPublishedValue(reader, field))
        {
            return published;
        }

        var grounds = ImmutableArray.CreateBuilder<ReviewGround>();
        foreach (var row in reader.Rows(field))
        {
            if (row.Length is < 4 or > 5 || Kinds.FirstOrDefault(one => one.Word == row[1]) is not { Word: not null } kind)
            {
                return reader.AddError(
                    field, "否决条款每行须有类别、招标文件条款与内容。", "Each row needs a code, a category, a clause of the tender documents and a description.", published);
            }

            grounds.Add(new ReviewGround(
                row[0].Length > 0 ? row[0] : $"own.{Digest.OfUtf8(row[3]).ToString()[..12]}", kind.Kind, row[2], row[3],
                row.Length == 5 ? row[4] : null));
        }

        return grounds.Count == 0 ? null
            : PreliminaryReviewRules.FindInvalidGround(grounds.ToImmutable()) is { } fault ? reader.AddError(
                field, "否决条款须写明条款号和内容，各不相同，且不与法定否决条款重复。",
                $"Invalid rejection ground: {fault}. Codes must be unique, use letters and digits, and differ from the statutory codes.", published)
            : grounds.ToImmutable();
    }

    /// <summary>
    /// Reads the criteria that are scored automatically from values that bidders declare. Consecutive rows for the same
    /// criterion are its score bands, in order.
    /// </summary>
    public static ImmutableArray<ObjectiveItem>? ObjectiveOf(DraftFieldReader reader, string field, ImmutableArray<ObjectiveItem>? published)
    {
        if (KeepsPublishedValue(reader, field))
        {
            return published;
        }

        var items = ImmutableArray.CreateBuilder<ObjectiveItem>();
        foreach (var row in reader.Rows(field))
        {
            if (row is not [var item, var figure, var from, var to, var points]
                || !(TryParseBound(from, out var minimum) || ObjectiveStep.IsGrade(from))
                || !TryParseBound(to, out var maximum)
                || !Rational.TryParse(points, out var mark))
            {
                return reader.AddError(
                    field, "客观分每行须有评分项、开标一览表的整数栏目、从、到与得分；从、到可以留空；按信用等级计分的，“从”写等级（如 A）。",
                    "Each row needs a criterion, an integer field of the opening list, optional lower and upper bounds, and a score. For a credit rating, enter the rating, such as A, as the lower bound.",
                    published);
            }

            var step = new ObjectiveStep(mark, minimum, maximum, ObjectiveStep.IsGrade(from) ? from : null);
            if (items.Count > 0 && items[^1] is var last && last.Item == item && last.Field == figure)
            {
                items[^1] = last with { Steps = last.Steps.Add(step) };
            }
            else
            {
                items.Add(new ObjectiveItem(item, figure, [step]));
            }
        }

        return items.Count == 0 ? null : items.ToImmutable();
    }

    /// <summary>
    /// Validates the table of automatically scored criteria. Each criterion and each bid summary field that it names
    /// must exist in the lot's terms.
    /// </summary>
    public static void Check(DraftFieldReader reader, string field, LotTerms terms)
    {
        if (terms.Objective is not null && ObjectiveScoreCalculator.ErrorOf(terms) is { } fault)
        {
            reader.AddError(
                field,
                fault == "items" ? "客观分的评分项不得重复，也不能占去全部评分项。"
                    : $"客观分不可用：{fault}。它须是评分项的代码，所依据的栏目须是开标一览表中的整数（按等级计分的是文字，每个等级一行），得分不超过该项满分。",
                fault == "items" ? "List each objective criterion once. At least one scoring criterion must not be objective."
                    : $"Invalid objective criterion: {fault}. It must use a scoring criterion's code, refer to an integer field of the opening list (or a text field for ratings, each listed once), and not exceed its maximum score.",
                0);
        }
    }

    /// <summary>
    /// Writes the table of rejection grounds and the table of automatically scored criteria as draft fields. If a table
    /// is too long or would not be read back unchanged, writes a placeholder that means "keep the published table".
    /// </summary>
    public static IEnumerable<(string Field, string Value)> Write(LotTerms terms)
    {
        if (terms.Review?.RemoveAll(RequirementsFieldMapper.CanRepresent).RemoveRange(ItemListFieldMapper.DerivedIn(terms)) is { IsEmpty: false } grounds)
        {
            var text = string.Join('\n', grounds.Select(one =>
                $"{one.Id}|{Kinds.First(kind => kind.Kind == one.Kind).Word}|{one.Source}|{one.Zh}" + (one.En is null ? "" : $"|{one.En}")));
            yield return (
                Grounds,
                DraftFields.IsValidValue(Grounds, text)
                    && GroundsOf(ReaderOf(Grounds, text), Grounds, null) is { } read
                    && read.SequenceEqual(grounds)
                    ? text : DraftFields.AsPublished);
        }

        if (terms.Objective is { IsEmpty: false } items)
        {
            var text = string.Join('\n', items.SelectMany(item => item.Steps.Select(step =>
                $"{item.Item}|{item.Field}|{step.Grade ?? Write(step.AtLeast)}|{Write(step.AtMost)}|{step.Mark}")));
            yield return (Objective, DraftFields.IsValidValue(Objective, text) ? text : DraftFields.AsPublished);
        }
    }

    /// <summary>
    /// Whether an amendment leaves a table as it was published. True if the draft's field holds the <c>AsPublished</c>
    /// placeholder, or is empty and had no initial value. False if the author cleared the table.
    /// </summary>
    private static bool KeepsPublishedValue(DraftFieldReader reader, string field) =>
        reader.Raw(field) == DraftFields.AsPublished || reader.Raw(field).Length == 0 && !reader.HadInitialValue(field);

    private static DraftFieldReader ReaderOf(string field, string text) => new(new Dictionary<string, string> { [field] = text });

    private static bool TryParseBound(string text, out long? value)
    {
        value = long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var figure) ? figure : null;
        return value is not null || text.Length == 0;
    }

    private static string Write(long? value) => value?.ToString(CultureInfo.InvariantCulture) ?? "";
}
