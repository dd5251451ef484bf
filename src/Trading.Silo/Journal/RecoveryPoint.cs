using System.Data.Common;
using Trading.Silo.Storage;

namespace Trading.Silo.Journal;

/// <summary>
/// States how far a journal is complete. It is stored with the events, so it is true of every backup, dump and replica.
/// </summary>
/// <param name="CompleteUntil">Every command that was received before this time is in the journal.</param>
/// <param name="RestoredPosition">The journal's last position at its latest restore; null if there was none.</param>
internal sealed record RecoveryPoint(DateTimeOffset CompleteUntil, long? RestoredPosition)
{
    /// <summary>How long a command is assumed to have been in flight in a backup of an earlier release.</summary>
    private static readonly TimeSpan InFlightAllowance = TimeSpan.FromMinutes(5);

    public static Task<RecoveryPoint?> Read(DbConnection journal) => journal.ReadRowAsync(
        "select complete_until, restored_position from recovery_point",
        row => new RecoveryPoint(
            DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(0)), row.IsDBNull(1) ? null : row.GetInt64(1)));

    public static Task Advance(DbConnection journal, DateTimeOffset completeUntil) => journal.RunAsync(
        """
        insert into recovery_point (id, complete_until) values (1, @until)
        on conflict (id) do update set complete_until = excluded.complete_until
        """,
        ("@until", completeUntil.ToUnixTimeMilliseconds()));

    /// <summary>Makes the next leader record the lost period, whichever node that is.</summary>
    public static async Task MarkRestored(DbConnection journal, DateTimeOffset backupMadeAt)
    {
        var last = await JournalMark.ReadLast(journal);
        if (await Read(journal) is null)
        {
            // The last event may be a bid, so only its hour becomes public.
            var known = last.Position == 0 ? backupMadeAt : DateTimeOffset.FromUnixTimeMilliseconds(last.RecordedAt);
            await Advance(journal, RoundDown(known - InFlightAllowance, TimeSpan.FromHours(1)));
        }

        await journal.RunAsync("update recovery_point set restored_position = @position", ("@position", last.Position));
    }

    public static DateTimeOffset RoundDown(DateTimeOffset at, TimeSpan unit) =>
        at.AddTicks(-(at.UtcTicks % unit.Ticks));
}
