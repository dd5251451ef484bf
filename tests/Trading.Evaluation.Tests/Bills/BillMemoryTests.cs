using System.IO.Compression;
using System.Runtime.CompilerServices;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Tests.Bills;

/// <summary>How much memory reading takes; times are the business of benchmarks. What is counted is the whole process's memory,
/// so that nothing else runs meanwhile.</summary>
[CollectionDefinition(nameof(BillMemoryTests), DisableParallelization = true)]
[Collection(nameof(BillMemoryTests))]
public sealed class BillMemoryTests
{
    [Fact]
    public void Twenty_thousand_items_with_their_analyses_keep_at_most_forty_eight_megabytes()
    {
        var workbook = SampleProject.Bytes(SampleProject.Priced(itemsPerUnit: 10_000));

        // Pools give up what earlier tests left in them by their own clock, which would hide as much of ours: such a weighing does not count.
        var kept = Enumerable.Range(0, 10).Select(_ =>
        {
            var before = GC.GetTotalMemory(forceFullCollection: true);
            var with = WeighWithReading(workbook);
            return GC.GetTotalMemory(forceFullCollection: true) > before - (1024 * 1024) ? with - before : (long?)null;
        }).First(weight => weight is not null);
        Assert.InRange(kept!.Value, 0, 48 * 1024 * 1024);
    }

    [Fact]
    public void Passing_over_rows_keeps_nothing_however_many_they_are()
    {
        long Live(int count)
        {
            using var package = new ZipArchive(new MemoryStream(SampleProject.Bytes(SampleProject.Priced(count))));
            var parts = new WorkbookParts(package);
            using var xml = parts.Open("xl/worksheets/sheet3.xml");
            var rows = new SheetRows(xml, []);
            var before = GC.GetTotalMemory(forceFullCollection: true);
            var most = 0L;
            for (var read = 1; rows.Next(); read++)
            {
                most = read % count == 0 ? Math.Max(most, GC.GetTotalMemory(forceFullCollection: true) - before) : most;
            }

            Assert.True(rows.Row > count * 2);
            return most;
        }

        Assert.InRange(Live(10_000), long.MinValue, Math.Max(0, Live(500)) + (256 * 1024));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static long WeighWithReading(byte[] workbook)
    {
        var reading = SampleProject.Read(workbook);
        var weight = GC.GetTotalMemory(forceFullCollection: true);
        Assert.Equal(20_000, reading.Bill!.Units.Sum(unit => unit.Items.Length));
        Assert.True(reading.IsClean);
        return weight;
    }
}
