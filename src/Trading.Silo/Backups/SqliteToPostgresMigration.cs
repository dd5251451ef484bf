using Trading.Silo.Journal;
using Trading.Silo.Leases;
using Trading.Silo.Storage;

namespace Trading.Silo.Backups;

/// <summary>Migrates a stopped centre from SQLite to PostgreSQL atomically.</summary>
public static class SqliteToPostgresMigration
{
    /// <summary>
    /// The suffix added to the SQLite files after the migration, so that a server started without the PostgreSQL
    /// setting cannot use their outdated data.
    /// </summary>
    public const string Moved = ".moved";

    /// <summary>Moves the centre's SQLite stores into PostgreSQL.</summary>
    /// <param name="options">The centre's data directory and the target database.</param>
    /// <exception cref="LeaseHeldException">The centre's server is still running.</exception>
    /// <exception cref="InvalidDataException">There is nothing to move, or the target is not empty.</exception>
    public static void Run(SiloOptions options)
    {
        using var from = new SqliteDatabases(options.Data);
        if (!from.Exists(SqlJournal.Store))
        {
            throw new InvalidDataException($"No SQLite journal was found in {options.Data}. Check --data. Nothing was changed.");
        }

        using IDatabases to = new PostgresDatabases(
            options.Database
                ?? throw new UnusableDatabaseException(
                    "--move requires --database with the target's connection string."));
        if (to.Exists(SqlJournal.Store))
        {
            throw new InvalidDataException($"The database {to} already contains a centre. Move into an empty database. Nothing was changed.");
        }

        using var lease = OfflineMaintenance.HoldLease(options, from);
        foreach (var stored in AuthoritativeTables.All)
        {
            // Opening and closing applies schema migrations and checkpoints the write-ahead log.
            from.Open(stored.Store, stored.Steps).Close();
        }

        to.ImportFrom(options.Data, AuthoritativeTables.All);
        foreach (var stored in AuthoritativeTables.All)
        {
            var path = Path.Combine(options.Data, stored.Store + ".db");
            File.Move(path, path + Moved);
        }
    }
}
