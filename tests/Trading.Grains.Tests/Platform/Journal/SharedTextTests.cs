using System.Runtime.CompilerServices;
using Trading.Grains.Journal;

namespace Trading.Grains.Tests.Journal;

public sealed class SharedTextTests
{
    [Fact]
    public void A_text_in_use_is_shared_after_a_garbage_collection_and_a_sweep()
    {
        var first = SharedText.Of(new string('a', 2000));

        GC.Collect();
        ShareMany("kept");

        Assert.Same(first, SharedText.Of(new string('a', 2000)));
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

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void ShareMany(string prefix)
    {
        for (var number = 0; number < SharedText.SweepInterval; number++)
        {
            SharedText.Of($"{prefix} {number}");
        }
    }
}
