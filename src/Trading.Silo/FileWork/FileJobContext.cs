using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Trading.Grains.Shell;
using Trading.Silo.Documents;
using Trading.Silo.Tendering.Clearings;

namespace Trading.Silo.FileWork;

/// <summary>What one run of a <see cref="FileJob"/> may use on its node.</summary>
internal sealed class FileJobContext(IServiceProvider node, IJobDocuments documents, ILogger log)
{
    private volatile FileJobStatus _progress = new(0, 0);
    private StagedDocument? _output;

    public IJobDocuments Documents => documents;

    public BidCheckFileSource Files { get; } = new(documents, node.GetRequiredService<SiloOptions>());

    public ILogger Log => log;

    public FileJobStatus Progress => _progress;

    /// <summary>Returns a service that both the leader and joined nodes register.</summary>
    public T Get<T>() where T : notnull => node.GetRequiredService<T>();

    public void Report(int done, int total) => _progress = new FileJobStatus(done, total);

    /// <summary>Writes the job's <see cref="FileJobStatus.Output"/>.</summary>
    public async Task WriteOutput(Stream content, CancellationToken cancellation) =>
        _output = await Get<StagingArea>().Add(PartyId.Platform, content, cancellation);

    public FileJobStatus Finish(FileJobResult result) =>
        Progress with { Result = result, Staged = documents.Staged, Output = _output };

    public Task DiscardFiles() => Get<StagingArea>().Discard([.. documents.Staged, _output]);
}
