using System.Text;
using Trading.IO;
using Trading.Proofs.Records;
using Trading.Silo.Storage;

namespace Trading.Silo.Outages;

/// <summary>
/// The last time the platform was known to be available. It is stored in a file, and also in a shared database, where a
/// standby can read it.
/// </summary>
/// <param name="path">The path of the file that stores the time.</param>
/// <param name="databases">The centre's databases.</param>
internal sealed class LastAvailableTimeStore(string path, IDatabases databases)
{
    private const string Store = "alive";

    private static readonly string[] Migrations = ["create table if not exists alive (id integer primary key check (id = 1), at integer not null)"];

    private readonly Database? _shared = databases is SqliteDatabases ? null : databases.Open(Store, Migrations);

    /// <summary>Returns the last time that the platform was available; null if it is missing or unreadable.</summary>
    public DateTimeOffset? Read()
    {
        try
        {
            DateTimeOffset? fromFile = File.Exists(path) && UtcTime.TryParse(File.ReadAllText(path), out var at) ? at : null;
            return _shared?.Read(connection => connection.ReadNumberAsync("select at from alive")) is { } shared and > 0
                && DateTimeOffset.FromUnixTimeMilliseconds(shared) is var fromDatabase && !(fromFile > fromDatabase) ? fromDatabase : fromFile;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Replaces the file atomically, so that a crash leaves the old or the new time.</summary>
    public void WriteFile(DateTimeOffset at)
    {
        using var file = AtomicFile.Beside(path);
        file.Stream.Write(Encoding.UTF8.GetBytes(UtcTime.Format(at)));
        file.Commit(path, flushToDisk: false);
    }

    public async Task WriteShared(DateTimeOffset at)
    {
        if (_shared is not null)
        {
            await _shared.WriteAsync(connection => connection.RunAsync(
                "insert into alive (id, at) values (1, @at) on conflict (id) do update set at = excluded.at", ("@at", at.ToUnixTimeMilliseconds())));
        }
    }
}
