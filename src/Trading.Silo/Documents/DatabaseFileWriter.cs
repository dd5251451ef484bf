using System.Data.Common;
using Trading.Silo.Storage;

namespace Trading.Silo.Documents;

/// <summary>
/// Buffers an upload and writes a few pieces per transaction, so that a slow connection never holds a transaction open
/// or blocks other writers.
/// </summary>
internal sealed class DatabaseFileWriter(Database database, GroupCommitWriter writes, string name, long at) : IFileWriter
{
    /// <summary>The maximum number of pieces written in one transaction.</summary>
    private const int MaxPiecesPerTransaction = 4;

    private readonly List<byte[]> _pieces = [];
    private readonly MemoryStream _last = new();
    private long _at = at;
    private bool _hasBegun;

    public async ValueTask Write(ReadOnlyMemory<byte> piece)
    {
        while (piece.Length > 0)
        {
            if (_last.Length == DatabaseFileStorage.PieceSize)
            {
                FinishPiece();
                if (_pieces.Count == MaxPiecesPerTransaction)
                {
                    await Save(isLast: false).ConfigureAwait(false);
                }
            }

            var fits = Math.Min(piece.Length, DatabaseFileStorage.PieceSize - (int)_last.Length);
            _last.Write(piece.Span[..fits]);
            piece = piece[fits..];
        }
    }

    public ValueTask Flush()
    {
        FinishPiece();
        return _pieces.Count > 0 ? new ValueTask(Save(isLast: true)) : ValueTask.CompletedTask;
    }

    public void Dispose() => _last.Dispose();

    private void FinishPiece()
    {
        if (_last.Length > 0)
        {
            _pieces.Add(_last.ToArray());
            _last.SetLength(0);
        }
    }

    private async Task Save(bool isLast)
    {
        _at = await (isLast ? writes.Write(Add) : database.WriteAsync(async connection =>
        {
            // Commit without waiting for the disk. The final commit does wait, which also makes the earlier commits
            // durable.
            await connection.RunAsync("set local synchronous_commit = off");
            return await Add(connection);
        })).ConfigureAwait(false);
        _hasBegun = true;
        _pieces.Clear();
    }

    private async Task<long> Add(DbConnection connection)
    {
        var id = await FileChunkQueries.IdOf(connection, name)
            ?? throw new FileNotFoundException($"There is no file {name} in the database.");
        if (!_hasBegun)
        {
            await connection.RunAsync(
                "delete from piece where file = @file and at >= @at", ("@file", id), ("@at", _at));
        }

        var end = _at;
        foreach (var piece in _pieces)
        {
            await FileChunkQueries.Add(connection, id, end, piece);
            end += piece.Length;
        }

        return end;
    }
}
