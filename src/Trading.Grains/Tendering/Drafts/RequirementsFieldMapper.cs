using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Drafts;

/// <summary>
/// Converts the mandatory requirements, such as ★ clauses, to and from draft rows of <c>kind|clause|requirement</c>. A
/// bid that fails one of them is rejected.
/// </summary>
internal static class RequirementsFieldMapper
{
    public const string Field = "requirements";

    /// <summary>
    /// Converts each row of the requirements table into a ground for rejecting a bid. These are appended to
    /// <c>existingGrounds</c>, which come from the draft's older <c>review</c> table.
    /// </summary>
    public static ImmutableArray<ReviewGround>? Read(
        DraftFieldReader reader, string field, ImmutableArray<ReviewGround>? existingGrounds)
    {
        var grounds = (existingGrounds ?? []).RemoveAll(CanRepresent);
        foreach (var row in reader.Rows(field))
        {
            if (row is not [var word, { Length: > 0 } clause, { Length: > 0 } text]
                || ReviewCriteriaFieldMapper.Kinds.FirstOrDefault(one => one.Word == word)
                    is not { Word: not null } kind)
            {
                return reader.AddError(
                    field,
                    "每行须有类别、招标文件条款与要求。",
                    "Each row needs a category, a clause of the tender documents and a requirement.",
                    existingGrounds);
            }

            grounds = grounds.Add(GroundOf(kind.Kind, clause, text));
        }

        if (grounds.IsEmpty)
        {
            return null;
        }

        if (grounds.CountBy(one => one.Id).Any(one => one.Value > 1))
        {
            return reader.AddError(field, "同一项要求写了两遍。", "A requirement is listed twice.", existingGrounds);
        }

        if (PreliminaryReviewRules.FindInvalidGround(grounds) is not null)
        {
            return reader.AddError(
                field,
                $"最多 {PreliminaryReviewRules.MaximumGrounds} 项要求，每项不能过长。",
                $"List at most {PreliminaryReviewRules.MaximumGrounds} requirements, and shorten any very long one.",
                existingGrounds);
        }

        return grounds;
    }

    public static IEnumerable<(string Field, string Value)> Write(ImmutableArray<ReviewGround>? grounds) =>
        (grounds ?? []).Where(CanRepresent).Select(LineOf).ToArray() is [_, ..] lines ? [(Field, string.Join('\n', lines))] : [];

    /// <summary>
    /// Whether a ground for rejection can be written as a row of the requirements table and read back unchanged.
    /// </summary>
    public static bool CanRepresent(ReviewGround ground) => ground.Requirement is { } text && ground == GroundOf(ground.Kind, ground.Source, text)
        && new[] { ground.Source, text }.All(cell => cell == cell.Trim() && cell.AsSpan().IndexOfAny('|', '\n') < 0);

    /// <summary>
    /// Converts one requirement row to a ground for rejection. The id is a hash of the wording rather than a row
    /// number, so that bidders' page references for each requirement stay valid when a row is inserted.
    /// </summary>
    private static ReviewGround GroundOf(GroundKind kind, string clause, string text) =>
        ReviewGround.Requiring($"req.{Digest.OfUtf8(text).ToString()[..12]}", kind, clause, text);

    private static string LineOf(ReviewGround ground) =>
        $"{ReviewCriteriaFieldMapper.Kinds.First(kind => kind.Kind == ground.Kind).Word}|{ground.Source}|{ground.Requirement}";
}
