using System.Data.Common;
using Trading.Silo.Storage;

namespace Trading.Silo.Documents;

/// <summary>Queries on files stored in a database as contiguous pieces.</summary>
internal static class FileChunkQueries
{
    /// <summary>Returns a file's id, or null if it does not exist.</summary>
    public static Task<string?> IdOf(DbConnection connection, string name) => connection.ReadRowAsync(
        "select id from file where name = @name and aside = 0", row => row.GetString(0), ("@name", name));

    /// <summary>Returns a file's id and length, or null if it does not exist.</summary>
    public static async Task<(string Id, long Length)?> Find(DbConnection connection, string name) =>
        await IdOf(connection, name) is { } id
            ? (id, await connection.ReadNumberAsync(
                "select sum(length(bytes)) from piece where file = @file", ("@file", id)))
            : null;

    /// <summary>Returns the last piece that starts at or before an offset, or null.</summary>
    /// <exception cref="FileNotFoundException">The file was deleted or replaced during the read.</exception>
    public static async Task<FileChunk?> Read(DbConnection connection, string id, long at) =>
        await connection.ReadRowAsync(
            "select at, bytes from piece where file = @file and at <= @at order by at desc limit 1",
            row => new FileChunk(row.GetInt64(0), row.Bytes(1)!), ("@file", id), ("@at", at))
        ?? (await connection.ReadNumberAsync("select count(*) from file where id = @file", ("@file", id)) > 0
            ? null : throw new FileNotFoundException($"The file {id} was deleted while it was read."));

    public static Task Add(DbConnection connection, string id, long at, byte[] bytes) => connection.RunAsync(
        "insert into piece (file, at, bytes) values (@file, @at, @bytes)", ("@file", id), ("@at", at), ("@bytes", bytes));
}
