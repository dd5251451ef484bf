using System.Globalization;
using Trading.Parsing;

namespace Trading.Grains.Records;

/// <summary>Assertions for archive checks, with their failure messages.</summary>
internal static class ArchiveAssert
{
    /// <summary>
    /// The error message used when an archive hides an event's content, although no confidential event can occur at
    /// that point in the procedure.
    /// </summary>
    public const string StandsWhereItCannot = "its content is withheld, but no confidential event of this type can occur at this stage";

    public static void That(bool condition, Func<string> getMessage)
    {
        if (!condition)
        {
            throw new CheckFailedException(getMessage());
        }
    }

    public static void Same<T>(T expected, T found, string label) =>
        That(EqualityComparer<T>.Default.Equals(expected, found), () =>
        {
            var message = string.Create(CultureInfo.InvariantCulture, $"{label}: expected {expected}, found {found}");

            // Use a generic message for composite values, whose printed members would make it unreadable.
            return message.Contains(" { ", StringComparison.Ordinal) ? $"{label}: the recorded value differs from the expected one" : message;
        });

    /// <summary>
    /// Whether an exception should be reported as a defect of the archive. Almost all are, because a malicious archive
    /// can trigger any exception and must never pass as a result. The only exclusions are lack of memory, cancellation,
    /// an unavailable parser and a newer archive version.
    /// </summary>
    public static bool IsCausedByArchive(Exception e) =>
        e is not (OutOfMemoryException or OperationCanceledException or ParserUnavailableException or NewerArchiveException);
}
