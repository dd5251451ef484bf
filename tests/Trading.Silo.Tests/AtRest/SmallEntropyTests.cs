using Trading.Silo.AtRest;

namespace Trading.Silo.Tests.AtRest;

public sealed class SmallEntropyTests
{
    [Fact]
    public void No_bytes_are_given_twice_and_none_that_were_wiped_whatever_their_sizes_and_threads()
    {
        var drawn = Enumerable.Range(0, 4_000).AsParallel().SelectMany(i =>
        {
            var bytes = new byte[(i % 3) switch { 0 => 12, 1 => 32, _ => 48 }];
            SmallEntropy.Fill(bytes);
            return new[] { Convert.ToHexString(bytes, 0, 12), Convert.ToHexString(bytes, bytes.Length - 6, 6) };
        }).ToList();

        Assert.Equal(drawn.Count, drawn.Distinct().Count());
        Assert.DoesNotContain(drawn, hex => hex.Contains("000000000000", StringComparison.Ordinal));
    }
}
