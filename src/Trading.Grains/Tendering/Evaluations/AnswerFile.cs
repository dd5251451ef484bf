using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>What the platform found of a file that a bidder's answer names.</summary>
/// <param name="Size">In bytes.</param>
/// <param name="Kind">What its content is, whatever its name says: <c>pdf</c>, <c>png</c> and so on; <c>bin</c> where that is not known.</param>
public sealed record AnswerFile(Digest Sm3, long Size, string Kind)
{
    /// <summary>The longest file of an answer, in bytes.</summary>
    public const long MaximumBytes = 50L * 1024 * 1024;

    /// <summary>What a committee can read.</summary>
    public static ImmutableArray<string> Kinds { get; } = ["pdf", "ofd", "xlsx", "docx", "png", "jpg"];

    /// <summary>The files that a signed answer names; none where it cannot be read.</summary>
    public static ImmutableArray<AttachedFile> NamedIn(SignedText answer) =>
        Statements.TryParse(answer.Text, ClarificationRecord.Parse)?.Files ?? Statements.TryParse(answer.Text, ResponseRecord.Parse)?.Files ?? [];

    /// <summary>The files that came with an answer, a response in the talks or an objection; none for any other event.</summary>
    public static ImmutableArray<AnswerFile> In(object? @event) =>
        (@event as ClarificationAnswered)?.Files ?? (@event as RoundAnswered)?.Files ?? (@event as WrittenObjectionStated)?.Files ?? [];

    /// <summary>The refusal of the first file that cannot go with an answer, or null.</summary>
    /// <param name="named">As the signed answer names them.</param>
    /// <param name="found">In the same order.</param>
    internal static Refusal? Check(ImmutableArray<AttachedFile> named, ImmutableArray<AnswerFile>? found) =>
        !named.Select(file => file.Sm3).SequenceEqual((found ?? []).Select(file => file.Sm3)) ? Statements.Differs(("file", false))
        : (found ?? []).FirstOrDefault(file => file.Size is < 1 or > MaximumBytes || !Kinds.Contains(file.Kind)) is { } wrong
            ? EvaluationRefusal.AnswerFileUnusable.With("name", named.First(file => file.Sm3 == wrong.Sm3).Name)
                .With("kind", wrong.Kind).With("size", wrong.Size)
        : null;
}

/// <summary>A file of an answer as the committee sees it, and as the report lists it.</summary>
/// <param name="Name">The bidder's own.</param>
public sealed record AnsweredFile(string Name, Digest Sm3, long Size, string Kind)
{
    internal static ImmutableArray<AnsweredFile> Of(ImmutableArray<AttachedFile> attached, ImmutableArray<AnswerFile>? files) =>
        [.. attached.Zip(files ?? [], (named, found) => new AnsweredFile(named.Name, found.Sm3, found.Size, found.Kind))];
}
