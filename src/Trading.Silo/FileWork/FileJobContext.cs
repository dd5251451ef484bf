using Microsoft.Extensions.Logging;
using Trading.Grains.Journal;
using Trading.Silo.Documents;
using Trading.Silo.Tendering.Clearings;

namespace Trading.Silo.FileWork;

/// <summary>What one run of a <see cref="FileJob"/> may use on its node.</summary>
internal sealed class FileJobContext(IJobDocuments documents, IJournal journal, SiloOptions options, ILogger log)
{
    private volatile FileJobStatus _progress = new(0, 0);

    public IJobDocuments Documents => documents;

    public BidCheckFileSource Files { get; } = new(documents, options);

    public IJournal Journal => journal;

    public ILogger Log => log;

    public FileJobStatus Progress => _progress;

    public void Report(int done, int total) => _progress = new FileJobStatus(done, total);
}
