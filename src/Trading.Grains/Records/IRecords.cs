using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Records;

/// <summary>The closed records of tenders: made once when the last lot was closed, kept as documents of the store.</summary>
public interface IRecords
{
    /// <summary>The record in its public or restricted form; null while the tender's record is not closed, or not written yet.</summary>
    ValueTask<ClosedRecord?> Find(TenderId tender, bool restricted, CancellationToken cancellation = default);

    /// <summary>Completes when a closed tender's archive has been written, or after the timeout.</summary>
    Task WaitUntilWritten(TenderId tender, TimeSpan timeout, CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Whose public record has this digest; null where none of this centre has.</summary>
    ValueTask<TenderId?> OwnerOf(Digest digest, CancellationToken cancellation = default);
}

/// <summary>A record's zip in the document store.</summary>
/// <param name="Digest">SM3 of the zip, by which the document store has it.</param>
/// <param name="Size">Its bytes.</param>
public sealed record ClosedRecord(Digest Digest, long Size);
