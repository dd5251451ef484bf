using System.Globalization;
using Trading.Cli.Clearing;
using Trading.Cli.Files;
using Trading.Grains.Records;
using Trading.Proofs.Certificates;

namespace Trading.Cli.Commands;

/// <summary>Opens a public archive of any kind and prints the result of each check.</summary>
internal static class ArchiveCheckRunner
{
    public static PublishedRecord Open(string path, IReadOnlyCollection<Certificate>? roots)
    {
        try
        {
            return ArchiveKinds.Open(InputFileReader.Open(path), CreateTempFile, roots);
        }
        catch (Exception e) when (e is InvalidDataException or IOException)
        {
            throw new CliException($"{path} is not a readable archive: {e.Message}");
        }
    }

    /// <summary>
    /// Reads the trusted CA certificates from the given files. Returns null if no files are given, in which case the
    /// archive's own CA certificates are used.
    /// </summary>
    public static async Task<IReadOnlyCollection<Certificate>?> ReadTrustedRoots(string[]? paths, CancellationToken cancellation) =>
        paths is { Length: > 0 } given ? await KeyFileReader.ReadBundlesAsync(given, Certificate.ReadAll, "a certificate for an SM2 key", cancellation) : null;

    /// <summary>Runs all checks and prints a line for each.</summary>
    public static async Task<List<ArchiveCheckResult>> CheckAndPrint(TextWriter output, PublishedRecord archive, CancellationToken cancellation)
    {
        var results = new List<ArchiveCheckResult>();
        await foreach (var result in ArchiveVerifier.VerifyAsync(archive).WithCancellation(cancellation))
        {
            cancellation.ThrowIfCancellationRequested();
            results.Add(result);
            output.WriteLine(FormatResult(result));
        }

        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{results.Count} checks: {Count(CheckOutcome.Held)} hold, {Count(CheckOutcome.Failed)} failed, "
            + $"{Count(CheckOutcome.NotApplicable)} not applicable to this record")
            + (Count(CheckOutcome.NotYet) is > 0 and var later ? string.Create(CultureInfo.InvariantCulture, $", {later} not yet checkable") : ""));
        return results;

        int Count(CheckOutcome outcome) => results.Count(result => result.Outcome == outcome);
    }

    /// <summary>The error for the first failed check; null if none failed.</summary>
    public static CliException? FailureOf(string path, List<ArchiveCheckResult> results) =>
        results.Find(result => result.IsFailed) is not { } first ? null : new CliException(string.Create(
            CultureInfo.InvariantCulture,
            $"{path} failed verification: check {first.Number} ({first.Id}) failed; "
            + $"ask the centre and the supervisor to explain."));

    /// <summary>Formats one check's result.</summary>
    public static string FormatResult(ArchiveCheckResult result) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{result.Number,3}  {FormatOutcome(result.Outcome)}  {result.Chinese} {result.English}: {BidCheckReportPrinter.Printable(result.Detail)}");

    /// <summary>Creates a temporary file, deleted on close, for a sealed file too large for memory.</summary>
    public static FileStream CreateTempFile() => new(
        Path.Combine(Path.GetTempPath(), Path.GetRandomFileName()),
        new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.ReadWrite,
            Options = FileOptions.DeleteOnClose | FileOptions.Asynchronous,
        });

    private static string FormatOutcome(CheckOutcome outcome) => outcome switch
    {
        CheckOutcome.Held => "holds            ",
        CheckOutcome.Failed => "FAILED           ",
        CheckOutcome.NotApplicable => "not applicable   ",
        CheckOutcome.NotYet => "not yet checkable",
        _ => throw new ArgumentOutOfRangeException(nameof(outcome)),
    };
}
