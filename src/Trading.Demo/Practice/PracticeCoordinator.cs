using System.Collections.Immutable;
using Trading.Client;
using Trading.Grains.Shell;

namespace Trading.Demo.Practice;

/// <summary>
/// The state behind the demo's pages: the narration, the practice tender and its next step. It also runs the steps, one at a time. This service, its
/// pages and its actions exist only in demo mode.
/// </summary>
internal sealed class PracticeCoordinator(DemoNarrator narrator)
{
    /// <summary>
    /// After a button click, the longest time to wait for the simulated participants before showing the page.
    /// </summary>
    private static readonly TimeSpan ClickTimeout = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan ResponseInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The lock held while the simulated participants act. It is separate from the lock for button clicks, so that
    /// their background work never causes a click to be ignored.
    /// </summary>
    private readonly SemaphoreSlim _robotLock = new(1, 1);

    private readonly SemaphoreSlim _clickLock = new(1, 1);
    private readonly TaskCompletionSource<DemoParticipants> _cast = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Func<int, Task<PracticeTenderRunner>>? _createTender;
    private PracticeTenderRunner? _runner;
    private PracticeStep? _next;
    private int _tenderCount;
    private Task _running = Task.CompletedTask;

    public ImmutableList<DemoNarrationLine> RecentSteps => narrator.RecentSteps;

    public ImmutableList<DemoChapter> Chapters => narrator.Chapters;

    /// <summary>The number of chapters up to and including the first practice tender; null if unknown.</summary>
    public int? ChapterCount => narrator.ChapterCount + 1;

    /// <summary>The finished scripted demo's chapters that have a public page.</summary>
    public ImmutableArray<DemoChapter> Played { get; private set; } = [];

    /// <summary>The identities available to visitors; null until the scripted demo has finished.</summary>
    public DemoIdentities? People { get; private set; }

    /// <summary>The practice auctions; null until the scripted demo has finished.</summary>
    public Trading.Demo.Auctioning.PracticeAuctionRunner? Auctions { get; set; }

    /// <summary>The id of the current practice tender; null until the first one is created.</summary>
    public TenderId? Tender => _runner?.Id;

    /// <summary>The next step, as of the last refresh.</summary>
    public PracticeStep? Next => _next;

    /// <summary>
    /// Whether visitors can act in a role. The scripted demo and the roles both move the one clock, so visitors only
    /// look around until the script has ended.
    /// </summary>
    public bool IsOpen => _runner is not null || Failure is not null;

    public bool IsFinished => _runner is not null && _next is null && IsIdle;

    public bool IsIdle => _running.IsCompleted;

    /// <summary>The last step's error; null if it succeeded.</summary>
    public string? Failure { get; private set; }

    /// <summary>The role that a visitor entered during the scripted demo; null once a role's work has been prepared.</summary>
    public DemoVisitorRole? EarlyRole { get; set; }

    /// <summary>Makes the scripted demo finish without pauses, because a visitor is waiting for a role.</summary>
    public void Hurry() => narrator.Hurry();

    /// <summary>Makes the registered participants available to early visitors.</summary>
    public void Introduce(DemoParticipants cast) => _cast.TrySetResult(cast);

    /// <summary>
    /// Returns the identity in which a visitor watches the scripted demo, and makes that finish without pauses.
    /// </summary>
    public async Task<DemoPerson> EnterEarly(DemoVisitorRole role, CancellationToken cancellation)
    {
        Hurry();
        var cast = await _cast.Task.WaitAsync(cancellation);
        EarlyRole = role;
        return cast.Of(role);
    }

    /// <summary>Starts practice mode after the scripted demo.</summary>
    /// <param name="people">The identities available to visitors.</param>
    /// <param name="begin">
    /// Creates the practice tender with the given sequence number, starting at 1, and advances it to bidding.
    /// </param>
    public Task Open(DemoIdentities people, Func<int, Task<PracticeTenderRunner>> begin)
    {
        (People, _createTender) = (people, begin);
        Played = [.. Chapters.Where(chapter => chapter.Page is not null)];
        return BeginRound();
    }

    /// <summary>Refreshes the next step, since visitors may have acted.</summary>
    public async Task RefreshNextStep()
    {
        if (_runner is not null && IsIdle && await _clickLock.WaitAsync(TimeSpan.Zero))
        {
            try
            {
                await ReadNextStep();
            }
            finally
            {
                _clickLock.Release();
            }
        }
    }

    /// <summary>
    /// Runs the next step and, unless <paramref name="single"/> is true, continues to the next point that waits for the
    /// visitor (a gate).
    /// </summary>
    /// <param name="shouldPass">
    /// Decides whether to continue past the waiting point (gate) at which the tender has stopped; null always
    /// continues.
    /// </param>
    /// <param name="skip">True to run the first step even if it is waiting for the visitor to act.</param>
    public Task Advance(bool single, Predicate<PracticeGate>? shouldPass = null, bool skip = false) => Run(async () =>
    {
        for (var isFirst = true;
            await _runner!.Next() is { } step
                && (step.Gate is not { } gate || (isFirst && shouldPass?.Invoke(gate) != false));
            isFirst = false)
        {
            if (step.WaitsForVisitor && !(isFirst && skip))
            {
                break;
            }

            _next = step;
            await _runner.RunStep(step);
            if (single)
            {
                break;
            }
        }
    });

    /// <summary>
    /// Runs the practice tender until it reaches the given pause point (<c>PracticeGate</c>). If the tender skips that
    /// point, it stops at the next one. If the point is bidding and bidding is already over, the tender is finished and
    /// a new one starts.
    /// </summary>
    /// <returns>False if steps are still running, or if practice mode has not started yet.</returns>
    public async Task<bool> RunUntil(PracticeGate until) => _runner is not null && await Run(async () =>
    {
        while (await _runner.Next() is { } step)
        {
            if (step.Gate is { } gate && (gate == until || gate == PracticeGate.Draw || (gate > until && until != PracticeGate.Bid)))
            {
                return;
            }

            _next = step;
            await _runner.RunStep(step);
        }

        if (until == PracticeGate.Bid)
        {
            _runner = await _createTender!(++_tenderCount);
        }
    });

    /// <summary>
    /// Prepares a task for the visitor's chosen role in the current practice tender. Starts a new tender if the current
    /// one has no task left for that role.
    /// </summary>
    /// <returns>The page on which the work starts; null if preparing it failed (see <see cref="Failure"/>).</returns>
    public async Task<string?> PrepareJourney(DemoVisitorRole visitorRole, CancellationToken cancellation)
    {
        string? address = null;
        await _clickLock.WaitAsync(cancellation);
        var isStuck = Failure is not null;
        await Start(async () =>
        {
            if (isStuck || _runner is null || !await _runner.HasWorkFor(visitorRole))
            {
                _runner = await _createTender!(++_tenderCount);
            }

            _runner.Journey = visitorRole;
            address = await _runner.Prepare();
        });
        return address;
    }

    /// <summary>
    /// Runs a background loop until the server stops. In the loop, the simulated participants react to the actions of a
    /// visitor who has chosen a role.
    /// </summary>
    public async Task Respond(CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            await Task.Delay(ResponseInterval, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await _robotLock.WaitAsync(CancellationToken.None);
            try
            {
                while (!stopping.IsCancellationRequested && Failure is null && _runner is { Journey: not null } round
                    && await round.NextResponse() is { WaitsForVisitor: false, Gate: not PracticeGate.Draw } step)
                {
                    await round.RunStep(step);
                }
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                Failure = failure.Message;
            }
            finally
            {
                _robotLock.Release();
            }
        }
    }

    /// <summary>Starts another practice tender if the last one is closed.</summary>
    public Task BeginRound() => Run(async () =>
    {
        if (_createTender is not null && (_runner is null || await _runner.Next() is null))
        {
            _runner = await _createTender(++_tenderCount);
        }
    });

    /// <summary>A visitor with a demo key can lock the robots out, for example by replacing the committee.</summary>
    private async Task ReadNextStep()
    {
        try
        {
            _next = _runner is null ? null : await _runner.Next();
        }
        catch (CentreRefusedException refusal)
        {
            Failure = refusal.Message;
        }
    }

    /// <summary>
    /// Runs the action of a button click. The click is ignored if the previous click's action is still running.
    /// </summary>
    /// <returns>Whether the work finished, successfully or not, within the timeout.</returns>
    private async Task<bool> Run(Func<Task> work)
    {
        if (!await _clickLock.WaitAsync(TimeSpan.Zero))
        {
            return false;
        }

        var running = Start(work);
        return await Task.WhenAny(running, Task.Delay(ClickTimeout)) == running;
    }

    /// <summary>
    /// Starts the action of a button click in the background. The caller must hold <see cref="_clickLock"/>, which is
    /// released when the action ends.
    /// </summary>
    private Task Start(Func<Task> work) =>
        _running = Task.Run(async () =>
        {
            await _robotLock.WaitAsync();
            try
            {
                Failure = null;
                await work();
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                Failure = failure.Message;
            }
            finally
            {
                try
                {
                    await ReadNextStep();
                }
                finally
                {
                    _robotLock.Release();
                    _clickLock.Release();
                }
            }
        });
}
