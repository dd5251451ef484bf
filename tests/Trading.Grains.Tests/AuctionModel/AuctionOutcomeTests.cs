using System.Globalization;
using Xunit.Sdk;

namespace Trading.Grains.Tests.AuctionModel;

/// <summary>
/// Runs randomly generated land sales, from the announcement to the last deposit transfer, and compares the results
/// with test oracles (reference models that use no product code).
/// </summary>
public sealed class AuctionOutcomeTests(ITestOutputHelper output)
{
    private const int DefaultSales = 200;

    private static readonly string[] Covered =
    [
        "VoidOffer", "DrawLots", "OpenPrices", "DemandPerformance", "RecordDefault", "VoidSale", "NotePricePaid", "CreditDeposit",
        "ForfeitDeposit", "FollowRegister", "ReturnDeposit", "PayOutDeposit", "ReleaseRefunds", "DropRefunds",
        "AnswerAuctionHearing", "DecideAuctionHearing",
    ];

    [Fact]
    public void Random_sales_give_the_same_winner_price_and_deposit_outcomes_as_the_reference_models()
    {
        var count = GeneratedCases.Count(DefaultSales, "TRADING_SEQUENCES");
        var accepted = new SortedDictionary<string, int>(StringComparer.Ordinal);
        var failures = new List<(int Seed, string Message, string[] Log)>();
        foreach (var seed in Enumerable.Range(Setting("TRADING_SEED", 1), count))
        {
            var (sale, random) = (new SimulatedSale(), new Random(seed));
            try
            {
                var bidding = new RandomBiddingRun(sale, random);
                var deposits = bidding.Announce();
                var (buyer, price) = bidding.Run();
                new RandomSettlementRun(sale, deposits, buyer, price, random).Run();
            }
            catch (XunitException e)
            {
                var relevant = sale.Log.Where((one, index) => one.Refusal is null || index >= sale.Log.Count - 3);
                failures.Add((seed, e.Message, [.. relevant.Select(one => $"  {one.Command} {one.Details} {one.Refusal}")]));
            }

            foreach (var command in sale.Log.Where(one => one.Refusal is null).Select(one => one.Command).Distinct())
            {
                accepted[command] = accepted.GetValueOrDefault(command) + 1;
            }
        }

        output.WriteLine($"Sales with each command, of {count}: {string.Join(", ", accepted)}");
        var shortest =
            from failure in failures
            group failure by failure.Message.Split(':')[0] into kind
            let one = kind.MinBy(failure => failure.Log.Length)
            select $"{kind.Count()} of {count} sales, such as seed {one.Seed}: {one.Message}\n{string.Join('\n', one.Log)}";
        Assert.True(failures.Count == 0, string.Join('\n', shortest));
        Assert.Empty(count < DefaultSales ? [] : Covered.Except(accepted.Keys));
    }

    private static int Setting(string name, int fallback) =>
        Environment.GetEnvironmentVariable(name) is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : fallback;
}
