using System.Globalization;
using Trading.Silo.Storage;

namespace Trading.Silo.Backups;

/// <summary>The time of a node's last backup without damage.</summary>
internal static class LastBackup
{
    private const string FileName = "last-backup.txt";

    public static DateTimeOffset? Read(string data) =>
        DateTimeOffset.TryParse(TextFile.Lines(Path.Combine(data, FileName)).FirstOrDefault(), CultureInfo.InvariantCulture, out var at)
            ? at : null;

    public static void Record(string data, DateTimeOffset at)
    {
        try
        {
            TextFile.Replace(Path.Combine(data, FileName), at.ToString("O", CultureInfo.InvariantCulture));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The backup of a full or read-only disk is still good. Health keeps reporting the previous one.
        }
    }
}
