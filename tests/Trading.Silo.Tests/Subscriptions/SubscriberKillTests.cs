using System.Diagnostics;
using Trading.Grains.Journal;
using Trading.Silo.AtRest;
using Trading.Silo.Faults;
using Trading.Silo.Journal;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;
using Trading.Silo.Tests.Journal;

namespace Trading.Silo.Tests.Subscriptions;

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class SubscriberKillTests
{
    internal const string CommandName = "subscriber-child";

    private static readonly SoftwareAtRestKey Key = new(new byte[32]);

    [Theory]
    [InlineData("subscription.before-checkpoint", 4, 3)]
    [InlineData("subscription.after-commit", 2, 3)]
    [InlineData("subscription.after-job", 0, 2)]
    public async Task A_killed_process_loses_no_event_and_applies_none_twice(string point, int eventsLeft, int jobsLeft)
    {
        using var folder = new TestFolder();
        using (var journal = new SqlJournal(new SqliteDatabases(folder.Path), Key))
        {
            foreach (var stream in "ABC".Select(name => new EventStreamBuilder($"tender-{name}")))
            {
                await journal.Append(stream.Entry(null, stream.Next(), stream.Next(type: "closed")));
            }
        }

        using var child = TestProcessLauncher.Start(CommandName, folder.Path, point);
        await child.WaitForExitAsync();
        Assert.Equal("", await child.StandardError.ReadToEndAsync());
        Assert.NotEqual(0, child.ExitCode);

        Assert.Equal((eventsLeft, jobsLeft), await Run(folder.Path, killAt: null));
    }

    /// <summary>
    /// Runs the subscriber over the journal in pages of two events and checks the resulting rows. Returns the numbers
    /// of events and jobs that this run processed.
    /// </summary>
    internal static async Task<(int Events, int Jobs)> Run(string folder, string? killAt)
    {
        var (files, jobs) = (new SqliteDatabases(folder), 0);
        using var journal = new SqlJournal(files, Key, new JournalOptions { PageSize = 2 });
        using var runtime = new SubscriptionRuntime(journal, files, Key, faults: new KillOnSecondPass(killAt));
        using var subscriber = new EventCountingSubscriber(runtime, job: async key =>
        {
            jobs++;
            var ledger = new EventStreamBuilder($"ledger-{key}");
            if (await journal.Head(ledger.Stream) == StreamHead.Empty)
            {
                await journal.Append(ledger.Entry(null, ledger.Next()));
            }
        });
        await subscriber.StartAsync(default);
        await subscriber.Runtime.WaitUntilIdle(TimeSpan.FromMinutes(1));
        await subscriber.StopAsync(default);

        Assert.Equal([2, 2, 2], subscriber.Rows.Find("closed").Select(row => row.Count));
        Assert.Equal(9, journal.LastPosition());
        return (subscriber.Seen.Count, jobs);
    }

    private sealed class KillOnSecondPass(string? at) : FaultInjectionPoints
    {
        private int _passes;

        public override void At(string point)
        {
            if (point == at && ++_passes == 2)
            {
                Process.GetCurrentProcess().Kill();
            }
        }
    }
}
