using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Grains.Tenders;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Records;

/// <summary>
/// Recomputes a lot's random draws from their draw records and the parties' revealed secrets (sealing.md D.2, steps 4
/// to 7).
/// </summary>
internal static class LotDrawChecks
{
    public static string VerifyCoefficient(TenderArchive record)
    {
        var drawn = 0;
        foreach (var lot in record.Tender.LotsInOrder.Where(lot => lot.Opening?.Draw.Result is not null))
        {
            var (draw, result) = (lot.Opening!.Draw, lot.Opening.Draw.Drawn!);
            ArchiveAssert.Same(
                Rational.Parse(RepeatDraw(lot, draw, result.Seed)[0]), result.Coefficient,
                $"lot {lot.Id}: drawn benchmark price coefficient");
            ArchiveAssert.Same(
                DrawCore.Draw(DrawRecord.Parse(draw.Rounds.Record!), draw.Rounds.Secrets).Indices[0], result.Index,
                $"lot {lot.Id}: index of the drawn coefficient among the options");
            ArchiveAssert.Same(
                DrawnValue.Join(BenchmarkDrawInputs.ValuesOf(lot, result.Seed) ?? []),
                DrawnValue.Join(result.Values ?? []),
                $"lot {lot.Id}: drawn values for the benchmark price formula");
            drawn++;
        }

        return drawn > 0
            ? string.Create(CultureInfo.InvariantCulture, $"{drawn} draws")
            : throw new CheckNotApplicableException("no benchmark price coefficient was drawn");
    }

    /// <summary>
    /// Recomputes a random draw to verify it. Rebuilds the list of options from the lot's public data, checks that list
    /// and the seed against the recorded values, and returns the drawn options in order.
    /// </summary>
    public static ImmutableArray<string> RepeatDraw(Lot lot, LotDraw draw, Digest seed)
    {
        var text = DrawRecord.Parse(draw.Rounds.Record!);
        ArchiveAssert.Same(DrawCore.Seed(text, draw.Rounds.Secrets), seed, $"lot {lot.Id}: random seed of the draw");
        var pool = LotDrawRules.PoolOf(lot, draw);
        ArchiveAssert.Same(
            pool.Root, text.PoolRoot, $"lot {lot.Id}: digest (Merkle root) of the draw's pool of options");
        return [.. DrawCore.Draw(text, draw.Rounds.Secrets).Indices.Select(index => pool.Entries[index].Entry)];
    }
}
