using Trading.Silo.Documents;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Documents;

/// <summary>Writes that share a transaction succeed or fail independently.</summary>
public abstract class GroupCommitWriterTests : IDisposable
{
    private readonly TestStores _stores;

    private protected GroupCommitWriterTests(TestDatabaseKind kind) => _stores = new TestStores(kind);

    public void Dispose() => _stores.Dispose();

    [StoreFact]
    public async Task A_failed_write_does_not_affect_others_in_the_same_transaction()
    {
        var notes = _stores.Databases.Open("notes", ["create table if not exists note (id integer primary key)"]);
        var writes = new GroupCommitWriter(notes);
        using var begun = new SemaphoreSlim(0);

        // The other writes queue up while the first is blocked.
        var first = writes.Write(_ =>
        {
            begun.Wait();
            return Task.CompletedTask;
        });
        var others = Enumerable.Range(1, 20).Select(id => writes.Write(async connection =>
        {
            await connection.RunAsync("insert into note (id) values (@id)", ("@id", id == 7 ? 6 : id));
            return id == 9 ? throw new InvalidOperationException("refused") : id;
        })).ToArray();
        begun.Release();
        await first;
        await Assert.ThrowsAnyAsync<IOException>(() => others[6]);
        await Assert.ThrowsAsync<InvalidOperationException>(() => others[8]);
        Assert.Equal(18, (await Task.WhenAll(others.Where((_, i) => i is not (6 or 8)))).Length);
        Assert.Equal(18, notes.Read(connection => connection.ReadNumber("select count(*) from note")));
        notes.Close();
    }
}

public sealed class SqliteGroupCommitWriterTests() : GroupCommitWriterTests(TestDatabaseKind.Sqlite);

[OnPostgres]
public sealed class PostgresGroupCommitWriterTests() : GroupCommitWriterTests(TestDatabaseKind.Postgres);
