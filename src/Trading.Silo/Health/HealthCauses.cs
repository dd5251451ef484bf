using Microsoft.Extensions.Diagnostics.HealthChecks;
using Trading.Grains.House;

namespace Trading.Silo.Health;

/// <summary>Carries a <see cref="HealthCause"/> in a check's result or exception.</summary>
internal static class HealthCauses
{
    private const string Key = "cause";

    public static HealthCheckResult Because(this HealthCheckResult result, string cause) =>
        new(result.Status, result.Description, data: new Dictionary<string, object> { [Key] = cause });

    public static IOException Because(this IOException error, string cause)
    {
        error.Data[Key] = cause;
        return error;
    }

    public static string? Of(Exception? error) => error?.Data[Key] as string;

    public static string? Of(HealthReportEntry entry) => entry.Data.GetValueOrDefault(Key) as string ?? Of(entry.Exception);
}
