using System.Runtime.CompilerServices;
using System.Text.Json;
using Trading.Grains.Journal;
using Trading.Grains.Tenders;

namespace Trading.Grains.Tests.Journal;

public sealed class SharedTextTests
{
    [Fact]
    public void A_text_in_use_is_shared_after_a_garbage_collection_and_a_sweep()
    {
        var first = SharedText.Of(new string('a', 2000));
        var compact = SharedText.Of(new Utf8Text(first));

        GC.Collect();
        ShareMany("kept");

        Assert.Same(first, SharedText.Of(new string('a', 2000)));
        Assert.Same(compact, SharedText.Of(new Utf8Text(first)));
        Assert.Equal(new string('b', 2000), SharedText.Of(new string('b', 2000)));
    }

    [Fact]
    public void Texts_that_nothing_uses_are_forgotten()
    {
        for (var round = 0; round < 8; round++)
        {
            ShareMany($"round {round}");
            GC.Collect();
        }

        Assert.InRange(SharedText.Count, 0, 4 * SharedText.SweepInterval);
    }

    [Theory]
    [InlineData("header\n", "\"header\\n\"")]
    [InlineData("标书", "\"\\u6807\\u4E66\"")]
    [InlineData("", "\"\"")]
    [InlineData(null, "null")]
    public void A_sealed_part_keeps_its_header_and_compares_by_it(string? header, string json)
    {
        var part = new SealedPart("all", default, 1, header!);

        Assert.EndsWith($"\"Size\":1,\"Header\":{json}}}", JsonSerializer.Serialize(part), StringComparison.Ordinal);
        Assert.Equal(part, new SealedPart("all", default, 1, "other") with { Header = header! });
        Assert.NotEqual(part, part with { Header = "other" });
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void ShareMany(string prefix)
    {
        for (var number = 0; number < SharedText.SweepInterval; number++)
        {
            SharedText.Of($"{prefix} {number}");
        }
    }
}
