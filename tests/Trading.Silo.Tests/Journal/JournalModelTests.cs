using FsCheck.Fluent;
using Trading.Silo.AtRest;
using Trading.Silo.Journal;
using Trading.Silo.Storage;

namespace Trading.Silo.Tests.Journal;

/// <summary>Model-based test: after any sequence of operations, the journal holds the same events as an in-memory list.</summary>
public sealed class JournalModelTests
{
    [Fact]
    public void The_journal_matches_an_in_memory_model_after_random_appends_conflicts_and_restarts()
    {
        var step = from stream in Gen.Choose(0, 2)
                   from kind in Gen.Choose(0, 9)
                   from events in Gen.Choose(0, 3)
                   select (stream, kind, events);
        Prop.ForAll(step.ListOf().ToArbitrary(), steps => MatchesModel([.. steps]).GetAwaiter().GetResult())
            .CheckSeeded(GeneratedCases.Count(100));
    }

    private static async Task<bool> MatchesModel((int Stream, int Kind, int Events)[] steps)
    {
        using var folder = new TestFolder();
        var journal = Open(folder);
        try
        {
            var builders = Enumerable.Range(0, 3).Select(i => new EventStreamBuilder($"tender-{i}")).ToArray();
            var expected = new List<string>();
            for (var i = 0; i < steps.Length; i++)
            {
                var (stream, kind, count) = steps[i];
                if (kind == 0)
                {
                    journal.Dispose();
                    journal = Open(folder);
                }
                else if (kind == 1 && builders[stream].Version > 0)
                {
                    var stale = new EventStreamBuilder($"tender-{stream}");
                    if (await journal.Append(stale.Entry($"stale-{i}", stale.Next(body: "{}"))))
                    {
                        return false;
                    }
                }
                else
                {
                    var streamBuilder = builders[stream];
                    var events = Enumerable.Range(0, count).Select(_ => streamBuilder.Next()).ToArray();
                    expected.AddRange(events.Select(e => $"{e.Stream} {e.Version}"));
                    if (!await journal.Append(streamBuilder.Entry($"c-{i}", events)))
                    {
                        return false;
                    }
                }
            }

            var found = new List<string>();
            await foreach (var @event in journal.ReadAll())
            {
                found.Add($"{@event.Stream} {@event.Version}");
            }

            return found.SequenceEqual(expected) && await JournalIntegrityScan.Run(journal) == expected.Count;
        }
        finally
        {
            journal.Dispose();
        }
    }

    private static SqlJournal Open(TestFolder folder) =>
        new(new SqliteDatabases(folder.Path), new SoftwareAtRestKey(new byte[32]));
}
