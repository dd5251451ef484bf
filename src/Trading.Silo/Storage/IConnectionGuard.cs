using System.Data.Common;

namespace Trading.Silo.Storage;

/// <summary>
/// Examines the server behind each new PostgreSQL connection before its first use. A failover breaks every connection,
/// so no statement reaches another server unchecked, and statements on pooled connections cost nothing more.
/// </summary>
internal interface IConnectionGuard
{
    Task Inspect(DbConnection connection);

    /// <exception cref="IOException">An inspection has failed. This lasts until the node restarts.</exception>
    void ThrowIfRejected();
}
