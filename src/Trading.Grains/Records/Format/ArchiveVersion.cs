using System.Text.Json;
using System.Text.RegularExpressions;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Records;

/// <summary>
/// Distinguishes an archive written by a later release from a forged one. The version is stored in the zip comment,
/// because released verifiers reject any additional file or manifest line. It is unsigned: changing it can stop a
/// verification, but never make one pass.
/// </summary>
public static partial class ArchiveVersion
{
    /// <summary>The zip comment of the archives that this release writes.</summary>
    public static string Comment { get; } = $"Trading {ProductVersion.Current}";

    /// <summary>Throws if the zip comment shows that a later release wrote the archive.</summary>
    /// <exception cref="NewerArchiveException">The comment names a later major or minor version.</exception>
    internal static void RequireKnown(string comment)
    {
        var own = ProductVersion.Current;
        if (VersionComment().Match(comment) is { Success: true } match && Version.Parse(match.Groups[1].Value) is var version
            && new Version(version.Major, version.Minor) > new Version(own.Major, own.Minor))
        {
            throw new NewerArchiveException($"was written by version {version}");
        }
    }

    /// <summary>
    /// Throws if the archive's events use a newer rules revision than this release knows. This detects a newer archive
    /// even if repacking removed the version from its zip comment.
    /// </summary>
    /// <exception cref="NewerArchiveException">An event records a later revision.</exception>
    internal static void RequireKnownRules(PublishedRecord record)
    {
        if (LatestRules(record) is var revision && !LawInForce.OfRelease.Switches.Includes(revision))
        {
            throw new NewerArchiveException($"follows revision {revision} of the rules");
        }
    }

    private static int LatestRules(PublishedRecord record)
    {
        try
        {
            return record.Events.Max(shown =>
                shown.Body is { ValueKind: JsonValueKind.Object } body && body.TryGetProperty("law", out var law)
                    ? law.GetProperty("rules").GetInt32()
                    : 0);
        }
        catch (Exception e) when (ArchiveAssert.IsCausedByArchive(e))
        {
            // Ignore a malformed event here; the archive checks report it later.
            return 0;
        }
    }

    [GeneratedRegex(@"\ATrading ([0-9]{1,6}\.[0-9]{1,6}\.[0-9]{1,6})\z")]
    private static partial Regex VersionComment();
}
