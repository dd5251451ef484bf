using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Credit;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Credit;

/// <summary>
/// Removes public access to the credit list documents in which earlier releases published citizens' ID numbers. It runs
/// before the node serves requests. The documents cannot be redacted, because the journal refers to them by digest.
/// </summary>
internal sealed partial class CreditListPrivacyMigration(
    IJournal journal, IDocumentStore documents, ILogger<CreditListPrivacyMigration> log) : IHostedService
{
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var stream = StreamId.Of(ICreditBookGrain.Kind, ICreditBookGrain.Key);
        await foreach (var recorded in journal.Read(stream, 1, cancellationToken))
        {
            if (EventCodec<CreditEvent>.Instance.Decode(recorded) is not CreditListLoaded { Screened: not true } list)
            {
                continue;
            }

            if (await IsPublic(list.File, cancellationToken))
            {
                await documents.Restrict(list.File, cancellationToken);
            }

            if (await IsPublic(list.Rows, cancellationToken) && !await IsClean(list.Rows, cancellationToken))
            {
                await documents.Restrict(list.Rows, cancellationToken);
                CreditDocumentRestricted(log, list.Rows, list.List);
            }
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private async Task<bool> IsPublic(Digest digest, CancellationToken cancellation) =>
        await documents.Describe(digest, cancellation) is { Class: DocumentClass.Public };

    /// <summary>
    /// Whether a credit list's document is free of citizens' ID numbers. Returns false for an unreadable document
    /// instead of throwing, so that the document is restricted and the node still starts.
    /// </summary>
    private async Task<bool> IsClean(Digest rows, CancellationToken cancellation)
    {
        try
        {
            using var text = new StreamReader(await documents.Open(rows, cancellation) ?? throw new FileNotFoundException());
            while (await text.ReadLineAsync(cancellation) is { } line)
            {
                if (CitizenIdNumber.Matches(line.Split('\t')[0]))
                {
                    return false;
                }
            }

            return true;
        }
        catch (Exception exception) when (exception is IOException or InvalidDataException)
        {
            return false;
        }
    }

    [LoggerMessage(EventId = 4201, Level = LogLevel.Warning, Message =
        "Document {Digest} of credit list {List} contains citizens' ID numbers or cannot be read; it is no longer public")]
    private static partial void CreditDocumentRestricted(ILogger log, Digest digest, string list);
}
