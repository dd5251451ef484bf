using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Silo.Schedules;

namespace Trading.Silo.Documents;

/// <summary>
/// Encrypts the restricted documents that are still in plaintext, once after each start. It needs no checkpoint,
/// because a file's length shows whether it is encrypted. That also covers files copied back from an old backup.
/// </summary>
internal sealed partial class DocumentEncryptionService(
    FileDocumentStore store, JobScheduler jobs, ILogger<DocumentEncryptionService> log)
    : BackgroundService
{
    /// <summary>Makes one pass over all restricted documents, and returns how many it encrypted.</summary>
    internal async Task<int> Run(CancellationToken cancellation)
    {
        var count = 0;
        await foreach (var digest in store.RestrictedDocuments().ConfigureAwait(false))
        {
            cancellation.ThrowIfCancellationRequested();
            try
            {
                count += await store.Converter.Encrypt(digest, cancellation).ConfigureAwait(false) ? 1 : 0;
            }
            catch (InvalidDataException e)
            {
                DamagedDocumentSkipped(log, e.Message);
            }
        }

        return count;
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        jobs.Run("document-encryption", Encrypt, stoppingToken);

    private async Task Encrypt(JobRun run)
    {
        if (await Run(run.Cancellation).ConfigureAwait(false) is > 0 and var count)
        {
            EncryptionFinished(log, count);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Finished encrypting {Count} restricted documents.")]
    private static partial void EncryptionFinished(ILogger log, int count);

    [LoggerMessage(Level = LogLevel.Error,
        Message = "A damaged document was left unencrypted; restore it from a backup. {Cause}")]
    private static partial void DamagedDocumentSkipped(ILogger log, string cause);
}
