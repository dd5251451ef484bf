using Trading.Grains.Auctions;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Application.Auctions;

/// <summary>
/// Signs offer receipts in batches. Receipts requested while a batch is being signed form the next batch and share one
/// signature. If no signing is in progress, a receipt is signed immediately.
/// </summary>
public sealed class OfferReceiptSigner(ISm2PrivateKey centreKey)
{
    private readonly Lock _gate = new();
    private Batch _open = new();
    private Task _signing = Task.CompletedTask;

    /// <summary>
    /// Adds a receipt to the current batch, waits until the batch is signed, and returns the signed receipt as text.
    /// </summary>
    /// <param name="offer">The text of an accepted open offer, which the receipt then carries.</param>
    public async Task<string> Issue(OfferReceiptRecord record, string? offer = null)
    {
        Batch batch;
        int index;
        lock (_gate)
        {
            (batch, index) = (_open, _open.Records.Count);
            batch.Records.Add(record);
            if (index == 0)
            {
                _signing = Sign(batch, _signing);
            }
        }

        var receipt = (await batch.Signed.Task)[index];
        return (offer is null ? receipt : OfferReceipts.Attach(receipt, offer)).ToText();
    }

    private async Task Sign(Batch batch, Task previous)
    {
        // Always yield, because the caller still holds the lock. While this method waits for the previous batch to be
        // signed, more receipts can join this batch.
        await previous.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        lock (_gate)
        {
            _open = new Batch();
        }

        try
        {
            batch.Signed.SetResult(OfferReceipt.Sign(batch.Records, centreKey));
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            // Fail only this batch's callers, so that the next batch is still signed.
            batch.Signed.SetException(e);
        }
    }

    private sealed class Batch
    {
        public List<OfferReceiptRecord> Records { get; } = [];

        public TaskCompletionSource<IReadOnlyList<OfferReceipt>> Signed { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
