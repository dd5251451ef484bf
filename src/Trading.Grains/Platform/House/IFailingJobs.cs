using System.Collections.Immutable;

namespace Trading.Grains.House;

/// <summary>The background jobs that have failed several times in a row since this node started.</summary>
public interface IFailingJobs
{
    /// <summary>Returns up to 200 failing jobs, those with the most attempts first.</summary>
    ImmutableArray<FailingJob> List();

    /// <summary>Ends the retry delay of every failed job.</summary>
    void RetryNow();
}

/// <summary>A background job that keeps failing. The server log has the cause.</summary>
/// <param name="Queue">The kind of work, such as <c>records/jobs</c>.</param>
/// <param name="Subject">The tender, or the auction, account or other item that the job is for.</param>
/// <param name="Attempts">The number of consecutive failures.</param>
/// <param name="RetryInSeconds">The time until the next automatic attempt.</param>
public sealed record FailingJob(string Queue, string Subject, int Attempts, int RetryInSeconds)
{
    /// <summary>The queue of automatic steps that stay overdue. Their subject is the procedure's stream.</summary>
    public const string OverdueSteps = "overdue-steps";
}
