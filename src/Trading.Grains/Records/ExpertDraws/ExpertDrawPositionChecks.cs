using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Draws;
using Trading.Proofs.Draws;

namespace Trading.Grains.Records;

/// <summary>
/// Checks an expert draw's conditions, candidate pool, seed and drawn positions (docs/spec/sealing.md 抽取). Anyone can
/// run these checks at any time, because they need no experts' names.
/// </summary>
internal static class ExpertDrawPositionChecks
{
    public static string ConditionsMatchTender(ExpertDrawArchive record)
    {
        var terms = record.Draw.Terms!;
        ArchiveAssert.Same(record.Manifest.Head.Project, terms.Tender.Value, "tender number in the draw's conditions");
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{terms.Take} experts in specialty {terms.Specialty} with {terms.Reserve} reserve experts, for tender {terms.Tender}, {terms.Recused.Length} employers excluded")
            + (record.Draw.Countersigned is { } consent ? $"; {ConsentChecks.Describe((consent.By.Role, consent.Signed))}" : "");
    }

    /// <summary>
    /// Checks that the pool has at least twice as many candidates as committee seats, and enough for all seats and
    /// reserves. A smaller pool would in effect appoint specific people.
    /// </summary>
    public static string PoolIsLargeEnough(ExpertDrawArchive record)
    {
        if (record.Draw.Pool is not { } pool)
        {
            return record.CheckReplay("draw_ended");
        }

        if (record.Draw.Terms!.Parts is { } parts)
        {
            return PartsAreLargeEnough(record.Draw.Terms, parts, pool);
        }

        var needed = record.Draw.Terms.LeastPool();
        ArchiveAssert.That(
            pool.Size >= needed,
            () => string.Create(
                CultureInfo.InvariantCulture,
                $"the expert pool has only {pool.Size} candidates, but {needed} are needed"));
        ArchiveAssert.That(
            pool.Excluded == 0 == pool.ExcludedRoot is null,
            () => "the record of excluded experts is inconsistent: it must include a hash of their list if, and only "
                + "if, any expert was excluded");
        if (record.Draw.Ended is DrawEnded)
        {
            record.CheckReplay("draw_ended");
        }

        return string.Create(CultureInfo.InvariantCulture, $"{pool.Size} candidates, {needed} needed, {pool.Excluded} excluded");
    }

    /// <summary>
    /// Checks that each specialty has enough candidates, and that every candidate in the pool belongs to one of the
    /// draw's specialties.
    /// </summary>
    private static string PartsAreLargeEnough(DrawTerms terms, ImmutableArray<DrawPart> parts, PoolFrozen pool)
    {
        var places = pool.Parts
            ?? throw new CheckFailedException(
                "the draw covers several specialties, "
                + "but its list of candidate experts does not record each candidate's specialty");
        ArchiveAssert.Same(pool.Size, places.Length, "number of candidate experts with a recorded specialty");
        ArchiveAssert.That(
            places.All(digit => digit - '0' is >= 0 and var part && part < parts.Length),
            () => "a candidate in the expert pool has a specialty that the draw's conditions do not list");
        return string.Join("; ", parts.Select((part, at) =>
        {
            var (count, needed) = (places.Count(digit => digit == '0' + at), terms.Of(part).LeastPool());
            ArchiveAssert.That(
                count >= needed,
                () => string.Create(
                    CultureInfo.InvariantCulture,
                    $"the expert pool has only {count} candidates in specialty {part.Specialty}, "
                    + $"but {needed} are needed"));
            return string.Create(CultureInfo.InvariantCulture, $"{count} candidates in specialty {part.Specialty}, {needed} needed");
        }));
    }

    public static string VerifySeed(ExpertDrawArchive record)
    {
        var (places, rounds) = (PlacesOf(record), record.Draw.Rounds);
        ArchiveAssert.Same(
            DrawCore.Seed(DrawRecord.Parse(rounds.Record!), rounds.Secrets), places.Seed, "random seed of the draw");
        return places.Seed.ToString();
    }

    public static string VerifyPositions(ExpertDrawArchive record)
    {
        var (places, text) = (PlacesOf(record), DrawRecord.Parse(record.Draw.Rounds.Record!));
        var outcome = DrawGroup.Places(record.Draw.Terms!, record.Draw.Pool!.Parts, DrawCore.Draw(places.Seed, text.PoolSize, text.Take, text.Reserve));
        ArchiveAssert.That(
            outcome == record.Draw.Outcome,
            () => "the recorded draw result differs from the result recomputed from the random "
                + $"seed: {FormatOutcome(outcome)}");
        return $"{FormatOutcome(outcome)}, from a pool of {text.PoolSize.ToString(CultureInfo.InvariantCulture)}";
    }

    public static string ReplayEnds(ExpertDrawArchive record)
    {
        var stage = record.Redecision.End.Stage;
        ArchiveAssert.That(
            stage is DrawStage.Sealed or DrawStage.Unsealed or DrawStage.Void,
            () => $"the draw is unfinished: its last recorded stage is {stage}");
        return stage.ToString();
    }

    private static PlacesDrawn PlacesOf(ExpertDrawArchive record) =>
        record.Draw.Places ?? throw new CheckNotApplicableException("the draw ended before any experts were drawn");

    private static string FormatOutcome(DrawOutcome outcome) =>
        $"positions {string.Join(", ", outcome.Indices)}, reserves {string.Join(", ", outcome.Reserves)}";
}
