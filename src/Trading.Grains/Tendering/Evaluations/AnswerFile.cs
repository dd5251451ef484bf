using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Server-determined metadata of a file attached to a clarification answer, negotiation response or objection.
/// </summary>
/// <param name="Size">The file size in bytes.</param>
/// <param name="Kind">
/// The type detected from the content, such as <c>pdf</c> or <c>png</c>; <c>bin</c> if unknown.
/// </param>
public sealed record AnswerFile(Digest Sm3, long Size, string Kind)
{
    /// <summary>The maximum size of an attachment, in bytes.</summary>
    public const long MaximumBytes = 50L * 1024 * 1024;

    /// <summary>The file types that a committee can read.</summary>
    public static ImmutableArray<string> Kinds { get; } = ["pdf", "ofd", "xlsx", "docx", "png", "jpg"];

    /// <summary>Returns the files that a signed answer names; empty if it cannot be parsed.</summary>
    public static ImmutableArray<AttachedFile> NamedIn(SignedText answer) =>
        SignedStatementVerifier.TryParse(answer.Text, ClarificationRecord.Parse)?.Files
        ?? SignedStatementVerifier.TryParse(answer.Text, ResponseRecord.Parse)?.Files
        ?? [];

    /// <summary>
    /// Returns the attachments of a clarification, negotiation response or objection; empty for other events.
    /// </summary>
    public static ImmutableArray<AnswerFile> In(object? @event) =>
        (@event as ClarificationAnswered)?.Files ?? (@event as RoundAnswered)?.Files ?? (@event as WrittenObjectionStated)?.Files ?? [];

    /// <summary>Returns the refusal for the first invalid attachment, or null.</summary>
    /// <param name="named">The files listed in the signed answer.</param>
    /// <param name="found">The files' metadata, in the same order.</param>
    internal static Refusal? Check(ImmutableArray<AttachedFile> named, ImmutableArray<AnswerFile>? found) =>
        !named.Select(file => file.Sm3).SequenceEqual((found ?? []).Select(file => file.Sm3)) ? SignedStatementVerifier.CheckFieldsMatch(("file", false))
        : (found ?? []).FirstOrDefault(file => file.Size is < 1 or > MaximumBytes || !Kinds.Contains(file.Kind)) is { } wrong
            ? EvaluationRefusal.AnswerFileUnusable.With("name", named.First(file => file.Sm3 == wrong.Sm3).Name)
                .With("kind", wrong.Kind).With("size", wrong.Size)
        : null;
}

/// <summary>
/// A file attached to a bidder's answer, as shown to the committee and listed in the evaluation report.
/// </summary>
/// <param name="Name">The bidder's file name.</param>
public sealed record AnsweredFile(string Name, Digest Sm3, long Size, string Kind)
{
    internal static ImmutableArray<AnsweredFile> Of(ImmutableArray<AttachedFile> attached, ImmutableArray<AnswerFile>? files) =>
        [.. attached.Zip(files ?? [], (named, found) => new AnsweredFile(named.Name, found.Sm3, found.Size, found.Kind))];
}
