using Trading.Silo.Documents;
using Trading.Silo.Journal;
using Trading.Silo.Log;

namespace Trading.Silo.Storage;

/// <summary>
/// Describes one store that holds primary data (journal, public log or document index). Backups and moves to another
/// database copy these tables.
/// </summary>
/// <param name="Store">The store's name.</param>
/// <param name="Steps">The store's schema migrations (<see cref="SchemaMigrations"/>).</param>
/// <param name="Names">The names of the store's tables.</param>
internal sealed record AuthoritativeTables(string Store, string[] Steps, params string[] Names)
{
    /// <summary>
    /// All stores that hold primary data, in restore order. The journal is restored last, because an installation
    /// counts as existing as soon as it has a journal.
    /// </summary>
    public static readonly AuthoritativeTables[] All =
    [
        new(SqlPublicLog.Store, SqlPublicLog.Migrations, "leaf", "tile", "head"),
        new(DocumentIndex.Store, DocumentIndex.Migrations, DocumentIndex.Tables),
        new(SqlJournal.Store, JournalSchema.Migrations, "event", "command", "data_key", "recovery_point"),
    ];
}
