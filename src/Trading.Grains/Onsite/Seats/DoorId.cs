using System.Globalization;
using Trading.Grains.Settings;
using Trading.Grains.Shell;

namespace Trading.Grains.Workstations;

/// <summary>
/// Identifies a centre's entry log for one day, such as <c>first.2027-03-23</c> or <c>440305.2027-03-23</c>.
/// </summary>
/// <param name="Centre">
/// The centre to which the entry log belongs; null for the installation's first (default) centre.
/// </param>
/// <param name="Day">The date of the entry log, in Beijing time.</param>
public readonly record struct DoorId(CentreId? Centre, DateOnly Day)
{
    /// <summary>Parses an id from its text form.</summary>
    /// <exception cref="FormatException">The text is malformed.</exception>
    public static DoorId Parse(string text) =>
        text.Split('.') is [var centre, var date]
        && DateOnly.TryParseExact(date, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
        && day.Year is >= 2000 and <= 2100
            ? new DoorId(centre == InstalledCentre.FirstWord ? null : CentreId.Create(centre), day)
            : throw new FormatException("A door is a centre and a day, such as first.2027-03-23.");

    public override string ToString() => $"{InstalledCentre.IdentifierOf(Centre)}.{Day.ToString("O", CultureInfo.InvariantCulture)}";
}
