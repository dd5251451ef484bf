using System.IO.Compression;
using System.Runtime.CompilerServices;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Tests.Bills;

/// <summary>
/// Tests how much memory reading a bill of quantities uses. Parallelization is off because the whole process's memory
/// is measured.
/// </summary>
[CollectionDefinition(nameof(BillMemoryTests), DisableParallelization = true)]
[Collection(nameof(BillMemoryTests))]
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class BillMemoryTests
{
    [Fact]
    public void A_parsed_bill_of_20000_items_with_price_analyses_retains_at_most_48_MB()
    {
        var workbook = SampleBillBuilder.Bytes(SampleBillBuilder.Priced(itemsPerUnit: 10_000));

        // Buffer pools may release memory from earlier tests at any time, which would make the measured growth too
        // small. A measurement is therefore repeated if the baseline memory dropped during it.
        var retained = Enumerable.Range(0, 10).Select(_ =>
        {
            var before = GC.GetTotalMemory(forceFullCollection: true);
            var with = MeasureHeapWithBill(workbook);
            return GC.GetTotalMemory(forceFullCollection: true) > before - (1024 * 1024) ? with - before : (long?)null;
        }).First(bytes => bytes is not null);
        Assert.InRange(retained!.Value, 0, 48 * 1024 * 1024);
    }

    [Fact]
    public void Streaming_rows_uses_constant_memory()
    {
        long PeakMemoryGrowth(int count)
        {
            using var package = new ZipArchive(new MemoryStream(SampleBillBuilder.Bytes(SampleBillBuilder.Priced(count))));
            var parts = new WorkbookParts(package);
            using var xml = parts.Open("xl/worksheets/sheet3.xml");
            var rows = new WorksheetRowReader(xml, []);
            var before = GC.GetTotalMemory(forceFullCollection: true);
            var peak = 0L;
            for (var read = 1; rows.Next(); read++)
            {
                peak = read % count == 0 ? Math.Max(peak, GC.GetTotalMemory(forceFullCollection: true) - before) : peak;
            }

            Assert.True(rows.Row > count * 2);
            return peak;
        }

        Assert.InRange(PeakMemoryGrowth(10_000), long.MinValue, Math.Max(0, PeakMemoryGrowth(500)) + (256 * 1024));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static long MeasureHeapWithBill(byte[] workbook)
    {
        var reading = SampleBillBuilder.Read(workbook);
        var bytes = GC.GetTotalMemory(forceFullCollection: true);
        Assert.Equal(20_000, reading.Bill!.Units.Sum(unit => unit.Items.Length));
        Assert.True(reading.IsClean);
        return bytes;
    }
}
