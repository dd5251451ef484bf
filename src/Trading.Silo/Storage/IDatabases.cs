namespace Trading.Silo.Storage;

/// <summary>
/// A node's system of record: files in its data directory (<see cref="SqliteDatabases"/>) or a shared PostgreSQL database
/// (<see cref="PostgresDatabases"/>). Each store gets its own <see cref="Database"/>.
/// </summary>
public interface IDatabases : IDisposable
{
    /// <summary>Whether the store exists.</summary>
    bool Exists(string store);

    /// <inheritdoc cref="Exists"/>
    Task<bool> ExistsAsync(string store) => Task.FromResult(Exists(store));

    /// <summary>Opens a store, creating or migrating its tables.</summary>
    /// <param name="store">The store's name, such as <c>journal</c>.</param>
    /// <param name="steps">The store's schema migrations, in SQLite's dialect (<see cref="SchemaMigrations"/>).</param>
    /// <param name="patience">The write lock's timeout; null for the default.</param>
    /// <exception cref="IOException">The database cannot be opened.</exception>
    /// <exception cref="InvalidDataException">
    /// The store's schema was written by a later release of this program.
    /// </exception>
    Database Open(string store, string[] steps, TimeSpan? patience = null);

    /// <summary>
    /// Copies a consistent snapshot of the authoritative stores to SQLite files, while writes continue.
    /// </summary>
    /// <param name="folder">The target folder.</param>
    /// <param name="documents">
    /// Copies the document files as of the same moment as the databases. Document deletions are blocked while its
    /// <c>TakeSnapshot</c> runs.
    /// </param>
    internal void CopyTo(string folder, IPointInTimeCopy documents);

    /// <summary>
    /// Imports stores from the SQLite files in a folder. The target databases must not be in use and must not already
    /// hold a centre's data.
    /// </summary>
    internal void ImportFrom(string folder, IReadOnlyList<AuthoritativeTables> stores);
}
