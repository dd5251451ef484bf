using System.Collections.Immutable;
using System.Reflection;
using Trading.Silo.Documents;

namespace Trading.Silo.FileWork;

/// <summary>
/// Work on stored documents that any node can do. A job names its files by digest, only reads and adds documents, and
/// may run more than once.
/// </summary>
internal abstract record FileJob
{
    /// <summary>The key of the job's grain.</summary>
    internal abstract string Key { get; }

    internal virtual bool MayLeaveLeader => true;

    /// <summary>False for a job that must run in the node's own process (docs/decisions/0055).</summary>
    internal virtual bool RunsInChild => true;

    /// <summary>False for a job that a node may only give to its own child.</summary>
    internal virtual bool MayArriveByGrain => true;

    /// <summary>
    /// Omits the content, because Orleans logs the arguments of failed calls and a job may hold secrets.
    /// </summary>
    public sealed override string ToString() => GetType().Name;

    internal abstract Task<FileJobResult> Run(FileJobContext context, CancellationToken cancellation);
}

internal abstract record FileJobResult
{
    /// <summary>
    /// Whether the result finds fault with a file. The leader accepts such a result from no other node.
    /// </summary>
    internal abstract bool IsAdverse { get; }

    /// <inheritdoc cref="FileJob.ToString"/>
    public sealed override string ToString() => GetType().Name;
}

/// <param name="Attempt">Identifies one run of the job. Repeating the request asks for that run's status.</param>
/// <param name="Release">The caller's release. Another release might read the same file differently.</param>
internal sealed record FileJobRequest(string Attempt, string Release, FileJob Job)
{
    public static string ThisRelease { get; } = typeof(FileJob).Assembly
        .GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;
}

/// <summary>The progress of a running job, or the result of a finished one.</summary>
internal sealed record FileJobStatus(int Done, int Total)
{
    public FileJobResult? Result { get; init; }

    /// <summary>The documents that the job wrote and the leader has yet to commit.</summary>
    public ImmutableArray<StagedDocument> Staged { get; init; } = [];

    /// <summary>A file that the leader reads once and does not keep as a document.</summary>
    public StagedDocument? Output { get; init; }
}
