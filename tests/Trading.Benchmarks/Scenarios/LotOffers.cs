using System.Security.Cryptography;
using Trading.Benchmarks.Centres;
using Trading.Benchmarks.Kernel;

namespace Trading.Benchmarks.Scenarios;

/// <summary>
/// Offers a second on one lot that are on the disk when they are answered, rules and journal alone, beside the same lot as one locked row of
/// PostgreSQL.
/// </summary>
internal static class LotOffers
{
    private const int Bidders = 32;

    public static readonly Scenario Scenario = new("offers", "durable offers/s on one lot beside a locked row of PostgreSQL", Run);

    private static async Task Run(Bench bench, CancellationToken cancellation)
    {
        var (folder, key) = (bench.NewFolder("lot"), RandomNumberGenerator.GetBytes(32));
        var (rounds, offers) = (bench.Scale(5, 2), bench.Scale(20_000, 2_000));
        await using (var row = await LockedRow.Begin())
        await using (var lot = await LotOnJournal.Begin(folder, key))
        {
            await lot.Open();

            // An auction's end finds a centre whose code is compiled.
            await lot.Climb(lot.Offers(offers));
            var processor = new List<double>();
            var ours = async () =>
            {
                var written = lot.Offers(offers);
                var before = Environment.CpuUsage.TotalTime;
                var speed = offers / await Rounds.Seconds(() => lot.Climb(written));
                processor.Add((Environment.CpuUsage.TotalTime - before).TotalMicroseconds / offers);
                return speed;
            };
            if (row is null)
            {
                bench.Report.Say("PostgreSQL is not here, or did not start: nothing stands beside our figure.");
                var alone = new List<double>();
                for (var round = 0; round < rounds; round++)
                {
                    alone.Add(await ours());
                }

                bench.Report.Add("offers on one lot, rules and journal", "1/s", alone);
            }
            else
            {
                bench.Report.Add(
                    "offers on one lot, rules and journal", "1/s", $"one locked row, pgbench with {Bidders} clients",
                    await Rounds.Alternate(rounds, ours, () => row.Offers(Bidders, bench.Scale(3, 2))));
            }

            // What others take of the machine makes an offer slower, but not dearer.
            bench.Report.Add("processor time of one such offer", "µs", processor);
        }
    }
}
