using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Law;

namespace Trading.Silo.Revocations;

/// <summary>Settings for downloading certificate revocation lists (CRLs).</summary>
public sealed record RevocationOptions
{
    /// <summary>
    /// The maximum number of partitioned CRLs downloaded in one update. A partitioned CRL covers only some of a CA's
    /// certificates, and each certificate names its own.
    /// </summary>
    public const int PartitionLimit = 2_000;

    /// <summary>
    /// Space-separated HTTP or LDAP URLs of complete CRLs. A test centre with no CRL source configured uses its test
    /// CA's CRL.
    /// </summary>
    public string Lists { get; init; } = "";

    /// <summary>
    /// A folder of CRL files. It is read on the same daily schedule as the CRL downloads (<c>Hours</c>).
    /// </summary>
    public string Folder { get; init; } = "";

    /// <summary>
    /// Space-separated allowlist of CRL servers, such as <c>ldap://ldap.example.com:389</c>. A CRL named in a
    /// registered certificate is downloaded only if its server is listed.
    /// </summary>
    public string Hosts { get; init; } = "";

    /// <summary>Daily download times in Beijing time. They are fixed so that downloads reveal no user activity.</summary>
    public string Hours { get; init; } = "02:00 08:00 14:00 20:00";

    /// <summary>Timeout of a CRL download.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Time without a new CRL before administrators are warned. The previous CRL stays in use.</summary>
    public TimeSpan Grace { get; init; } = TimeSpan.FromDays(3);

    /// <summary>Whether any source of CRLs is configured.</summary>
    public bool HasSources() => Lists.Length + Folder.Length + Hosts.Length > 0;

    /// <summary>Returns the latest scheduled download time at or before an instant.</summary>
    /// <exception cref="InvalidDataException">
    /// <c>Revocations:Hours</c> is empty or contains an invalid time.
    /// </exception>
    internal DateTimeOffset LastScheduledTime(DateTimeOffset now)
    {
        var hours = Hours.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(text =>
            TimeOnly.TryParseExact(text, "HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out var hour) ? hour.ToTimeSpan()
            : throw new InvalidDataException($"Revocations:Hours contains {text}; expected a time such as 08:00.")).ToImmutableArray();
        var today = new DateTimeOffset(now.ToOffset(BeijingDay.Offset).Date, BeijingDay.Offset);
        return hours.IsEmpty ? throw new InvalidDataException("Revocations:Hours must contain at least one time.")
            : hours.SelectMany(hour => new[] { today + hour, today.AddDays(-1) + hour }).Where(at => at <= now).Max();
    }
}
