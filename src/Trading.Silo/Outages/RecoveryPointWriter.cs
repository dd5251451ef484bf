using Trading.Silo.Clocks;
using Trading.Silo.Journal;

namespace Trading.Silo.Outages;

/// <summary>
/// Advances the journal's <see cref="RecoveryPoint"/>, but never past a command in flight. It moves in whole minutes,
/// because a restore makes it public and that command may be a bid.
/// </summary>
internal sealed class RecoveryPointWriter(SqlJournal journal, CommandSequencer sequencer)
{
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(1);

    private DateTimeOffset _written;

    /// <summary>The latest write, which may outlast its call.</summary>
    public Task Writing { get; private set; } = Task.CompletedTask;

    /// <summary>Calls must not overlap.</summary>
    public async Task Advance(DateTimeOffset now)
    {
        var until = RecoveryPoint.RoundDown(sequencer.EarliestOutstanding(orElse: now), TimeSpan.FromMinutes(1));
        var isCurrent = Writing.IsCompletedSuccessfully && until == _written;
        if (isCurrent || !Writing.IsCompleted)
        {
            return;
        }

        // The write competes with commands for the journal's lock, and a busy journal is not an outage. Until it
        // succeeds, the earlier point remains true.
        _written = until;
        Writing = journal.Database.WriteAsync(connection => RecoveryPoint.Advance(connection, until));
        await Writing.WaitAsync(LongestWait).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (Writing.IsFaulted)
        {
            journal.NoteWriteFailure();
        }
    }
}
