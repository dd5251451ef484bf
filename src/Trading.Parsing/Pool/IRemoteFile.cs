namespace Trading.Parsing;

/// <summary>A stream whose content another process may be able to open itself.</summary>
internal interface ISharedFile
{
    /// <returns>The content as it is now; null if only this process can read it.</returns>
    IRemoteFile? Share();
}

/// <summary>
/// A file as another process reaches it. That process feeds the file to its own workers, so this one never reads it.
/// </summary>
internal interface IRemoteFile
{
    /// <summary>Returns the part of this file that begins at an offset.</summary>
    IRemoteFile From(long start);

    /// <summary>Whether the other process can also fill a job's output, if there is one.</summary>
    bool CanWriteTo(Stream? output);

    /// <param name="sandbox">The pool's <see cref="ParserPool.Sandbox"/>.</param>
    Task<(JobOutcome Outcome, byte[] Value)> Parse(
        JobRequest request, Stream? output, string? sandbox, CancellationToken cancellation);
}
