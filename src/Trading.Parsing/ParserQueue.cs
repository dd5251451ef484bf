using System.Security.Cryptography;

namespace Trading.Parsing;

/// <summary>
/// A queue through which one consumer submits jobs to the shared pool of parser workers. Queues take turns file by
/// file, and no queue can occupy all workers. Background queues always leave one worker free for interactive requests.
/// </summary>
public sealed class ParserQueue
{
    private readonly ParserPool _pool;
    private readonly SemaphoreSlim _slots;
    private readonly bool _isBackground;

    /// <summary>Creates a queue for background work, such as checking one lot.</summary>
    public ParserQueue()
        : this(ParserPool.Shared, isBackground: true)
    {
    }

    internal ParserQueue(ParserPool pool, bool isBackground)
    {
        (_pool, _isBackground) = (pool, isBackground);
        _slots = new SemaphoreSlim(MaxConcurrency);
    }

    /// <summary>The queue for openings, which must not wait behind other requests.</summary>
    public static ParserQueue Openings => ParserPool.Shared.Openings;

    /// <summary>The queue for committees, staff and the CLI.</summary>
    public static ParserQueue Requests => ParserPool.Shared.Requests;

    /// <summary>
    /// The background queue for drafts and published documents, whose parsing any company or visitor can trigger.
    /// </summary>
    public static ParserQueue Public => ParserPool.Shared.Public;

    /// <summary>The number of jobs that this queue runs at once.</summary>
    public int MaxConcurrency => _pool.Options.Workers - 2;

    /// <summary>Whether this system can keep native parsers from reading the server's files.</summary>
    public static bool CanRestrictFiles => Sandbox.HasLandlock;

    /// <inheritdoc cref="ParserOptions.BudgetFactor"/>
    public int BudgetFactor => _pool.Options.BudgetFactor;

    /// <summary>
    /// Creates a queue with its own workers, for jobs that pass files to native libraries. On Linux these workers can
    /// reach neither the network nor, with Landlock, the centre's data.
    /// </summary>
    public static ParserQueue CreateSandboxed(int workers, int budgetFactor = 1)
    {
        // A queue uses all but two of its pool's workers.
        var options = new ParserOptions { Workers = workers + 2, BudgetFactor = budgetFactor };
        var name = RandomNumberGenerator.GetHexString(32);
        return new ParserPool(options, WorkerStartInfoFactory.CreateSandboxed) { Sandbox = name }.Requests;
    }

    /// <summary>
    /// Runs a job in a worker process. An exception thrown while reading <paramref name="file"/> propagates to the
    /// caller and is never seen by the parser.
    /// </summary>
    /// <param name="file">A seekable stream, which is left open at any position.</param>
    /// <param name="budget">
    /// The job's CPU time and memory limits. By default they are computed from the file's size.
    /// </param>
    /// <exception cref="ParserUnavailableException">
    /// The job could not run because of a server problem rather than a problem with the file.
    /// </exception>
    public Task<ParserJobResult<TResult>> Run<TArguments, TResult>(
        Stream file, TArguments arguments, ParserJob<TArguments, TResult> job, CancellationToken cancellation,
        ParserBudget? budget = null) => Submit<TArguments, TResult>(file, arguments, job, null, budget, cancellation);

    /// <summary>Runs a job that writes a file.</summary>
    /// <param name="output">An empty, seekable stream. Its content is undefined after a failure.</param>
    public Task<ParserJobResult<TResult>> Write<TArguments, TResult>(
        Stream file, TArguments arguments, Stream output, WritingParserJob<TArguments, TResult> job, CancellationToken cancellation,
        ParserBudget? budget = null) => Submit<TArguments, TResult>(file, arguments, job, output, budget, cancellation);

    private async Task<ParserJobResult<TResult>> Submit<TArguments, TResult>(
        Stream file, TArguments arguments, Delegate job, Stream? output, ParserBudget? budget, CancellationToken cancellation)
    {
        var request = new JobRequest(
            JobMethod.Of(job), FieldCodec.Encode(arguments), (budget ?? ParserBudget.For(file.Length)).Times(BudgetFactor), file.Length);
        await _slots.WaitAsync(cancellation);
        try
        {
            var (outcome, value) = await _pool.Run(request, file, output, _isBackground, cancellation);
            return new(outcome.Failure is null ? FieldCodec.Decode<TResult>(value) : default, outcome.Failure, outcome.ProcessorTime)
            {
                Trace = outcome.Trace,
            };
        }
        finally
        {
            _slots.Release();
        }
    }
}
