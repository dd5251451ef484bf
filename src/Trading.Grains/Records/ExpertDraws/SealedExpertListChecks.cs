using System.Globalization;
using System.Text;
using Trading.Grains.Draws;
using Trading.Grains.Shell;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Records;

/// <summary>
/// Checks the encrypted list of drawn experts and the names in it (docs/spec/sealing.md 密封名单). The name checks are
/// deferred until the list is decrypted. They need the restricted archive, because the public archive never has names.
/// </summary>
internal static class SealedExpertListChecks
{
    /// <summary>
    /// Checks that the archive's encrypted list of experts has the digest and header that were recorded when it was
    /// sealed.
    /// </summary>
    public static string VerifySealedList(ExpertDrawArchive record)
    {
        var list = record.Draw.Sealed!;
        var bytes = record.Archive.ReadBytes(ArchivePaths.SealedNames);
        ArchiveAssert.Same(list.File, Digest.Of(bytes), "SM3 digest of the sealed list of experts");
        ArchiveAssert.That(
            bytes.AsSpan().StartsWith(Encoding.ASCII.GetBytes(list.Header)),
            () => "the file header of the sealed expert list differs from the header recorded when it was sealed");
        return string.Join(", ", DrawKeyShareHolders.Of(record.Draw).Select(certificate => certificate.Id));
    }

    public static string KeySharesMatchHolders(ExpertDrawArchive record)
    {
        RequireUnsealed(record);
        return record.CheckReplay("half_released");
    }

    public static string NamesAreInPool(ExpertDrawArchive record)
    {
        RequireUnsealed(record);
        var decided = record.CheckReplay("names_unsealed");
        var names = GetNames(record);
        var fault = names.Fault(DrawRecord.Parse(record.Draw.Rounds.Record!), record.Draw.Outcome);
        ArchiveAssert.That(fault is null, () => fault!);
        return string.Create(CultureInfo.InvariantCulture, $"{names.Names.Length} names; {decided}");
    }

    /// <summary>
    /// Checks that no expert was drawn twice: a person listed twice in the pool would have had twice the chance.
    /// </summary>
    public static string NamesAreDistinct(ExpertDrawArchive record)
    {
        var drawn = GetNames(record).Names.Select(name => ExpertEntry.Parse(name.Entry)).ToList();
        ArchiveAssert.Same(
            drawn.Count, drawn.Select(one => (one.LentBy, one.Number)).Distinct().Count(),
            "number of distinct expert ids among the drawn experts");
        ArchiveAssert.Same(
            drawn.Count, drawn.Select(one => one.Party).Distinct().Count(),
            "number of distinct persons among the drawn experts");
        ArchiveAssert.Same(
            drawn.Count, drawn.Select(one => one.Certificate).Distinct().Count(),
            "number of distinct certificates among the drawn experts");
        return string.Create(CultureInfo.InvariantCulture, $"{drawn.Count} persons");
    }

    public static string NoneIsExcluded(ExpertDrawArchive record)
    {
        var (names, terms) = (GetNames(record), record.Draw.Terms!);
        var excluded = (names.Excluded ?? []).Select(one => ExpertEntry.Parse(one.Entry)).ToList();
        ArchiveAssert.That(
            excluded.TrueForAll(one => one.Reason is not null),
            () => "an expert was excluded from the draw without a recorded reason");
        // Ignore exclusions for duplicate listing: an expert who is in two pools is excluded from one but may still be
        // drawn from the other.
        var excludedParties = excluded.Where(one => one.Reason != DrawCandidates.ListedTwice).Select(one => one.Party).ToHashSet();
        var employers = EmployersDrawn(excluded);
        ArchiveAssert.That(
            employers.Count == 0 || terms is { OnePerEmployer: true, After.IsEmpty: false },
            () => "an expert was wrongly excluded as the colleague of a drawn expert: this reason is allowed only in a "
                + "follow-up draw limited to one expert per employer");
        foreach (var (index, one) in names.Names.Select(name => (name.Index, ExpertEntry.Parse(name.Entry))))
        {
            if (record.Draw.Pool?.Parts is { } parts)
            {
                ArchiveAssert.That(
                    terms.PartOf(one) == parts[index] - '0',
                    () => $"a drawn expert (candidate number {index}) has the specialty {one.Specialty}, but the "
                        + "draw's list of candidates records a different specialty for that expert");
                ArchiveAssert.That(
                    one.Reason is null && !excludedParties.Contains(one.Party),
                    () => $"candidate {index} of the expert pool was drawn despite being excluded");
                continue;
            }

            ArchiveAssert.That(
                terms.Fits(one.Specialty),
                () => $"a drawn expert (candidate number {index}) has the specialty {one.Specialty}, but the draw "
                    + $"requires {terms.Sought()}");
            ArchiveAssert.That(
                one.LentBy is { } region ? terms.Lent?.Contains(region) == true : terms.LentAlone != true,
                () => $"a drawn expert (candidate number {index}) is from a region that the draw does not cover");
            ArchiveAssert.That(
                one.Reason is null && !excludedParties.Contains(one.Party),
                () => $"candidate {index} of the expert pool was drawn despite being excluded");
            ArchiveAssert.That(
                !terms.Recused.Contains(one.Party) && !(one.Employer is { } employer && terms.Recused.Contains(employer)),
                () => $"a drawn expert (candidate number {index}) works for an organisation excluded for a conflict of "
                    + "interest");
            ArchiveAssert.That(
                one.Employer is not { } own || !employers.Contains(own),
                () => $"a drawn expert (candidate number {index}) has the same employer as an expert already drawn for "
                    + "this committee");
        }

        return names.Excluded is null && record.Draw.Pool!.Excluded > 0
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{record.Draw.Pool.Excluded} candidates were excluded; there are too many for the archive to list individually")
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{excluded.Count} excluded: {string.Join(", ", excluded.CountBy(one => one.Reason!).Select(one => $"{one.Value} {one.Key}"))}");
    }

    /// <summary>
    /// Returns the employers whose staff were excluded from the draw because one of them had already been drawn for
    /// this committee. The exclusion must apply to all of that employer's staff. An expert listed in two pools is
    /// ignored, because it is unclear which listing caused the exclusion.
    /// </summary>
    private static HashSet<PartyId> EmployersDrawn(IEnumerable<ExpertEntry> excluded) =>
    [
        .. excluded.GroupBy(one => one.Party).Where(lines => lines.Count() == 1).Select(lines => lines.First())
            .Where(one => one.Reason == DrawCandidates.EmployerDrawn).Select(one => one.Employer).OfType<PartyId>(),
    ];

    /// <summary>
    /// Checks that the system passed over exactly those experts who share an employer with one drawn earlier.
    /// </summary>
    public static string OneExpertPerEmployer(ExpertDrawArchive record)
    {
        if (record.Draw.Terms?.OnePerEmployer != true)
        {
            throw new CheckNotApplicableException("the draw's conditions set no limit of one expert per employer");
        }

        var expected = OneExpertPerEmployerRule.SkippedPositions(GetNames(record));
        ArchiveAssert.Same(
            string.Join(' ', expected), string.Join(' ', record.Draw.PassedOver),
            "candidates skipped under the limit of one expert per employer");
        return expected.IsEmpty ? "no two drawn experts share an employer" : record.CheckReplay("places_passed_over");
    }

    /// <summary>
    /// Checks a draw that took experts from the broader parent specialty. The draw must state a reason, and the
    /// requested specialty must have had too few candidates. Their number was recorded before any party committed to
    /// its random secret. The drawn names must not include more experts of the requested specialty than that number.
    /// </summary>
    public static string WideningWasNeeded(ExpertDrawArchive record)
    {
        if (record.Draw is not { Pool: { } pool, Terms: { Widening: { } reason } terms })
        {
            throw new CheckNotApplicableException(
                "the expert draw was not widened from the requested specialty to its parent category");
        }

        var own = pool.Own
            ?? throw new CheckFailedException(
                "the draw was widened to a broader specialty, but the archive does not record how many candidates "
                + $"have the requested specialty {terms.Specialty}");
        ArchiveAssert.That(
            own < terms.LeastPool(),
            () => string.Create(
                CultureInfo.InvariantCulture,
                $"the expert draw should not have been widened to a broader specialty: it needed {terms.LeastPool()} "
                + $"candidates with the requested specialty {terms.Specialty} and had {own}"));
        var drawn = (record.Draw.Unsealed?.Names?.Names ?? []).Count(name => ExpertEntry.Parse(name.Entry).Specialty == terms.Specialty);
        ArchiveAssert.That(
            drawn <= own,
            () => string.Create(
                CultureInfo.InvariantCulture,
                $"{drawn} experts with the requested specialty {terms.Specialty} were drawn, "
                + $"but the expert pool is recorded as having only {own}"));
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{own} candidates have the requested specialty {terms.Specialty}, but {terms.LeastPool()} are needed; widened to {terms.Sought()}: {reason}");
    }

    /// <summary>
    /// Checks that the list of experts sealed before the evaluation is the list that was later disclosed. It decrypts
    /// the sealed file again with both key shares, which also verifies the file's key envelopes, MAC, commitment and
    /// chunks.
    /// </summary>
    public static async Task<string> ListDecryptsAsRecorded(ExpertDrawArchive record)
    {
        var names = GetNames(record);
        using var content = new MemoryStream();
        await using var sealedFile = await record.OpenSeekableAsync(ArchivePaths.SealedNames);
        var verdict = await Opener.OpenAsync(DrawKeyShareHolders.OpeningOf(record.Draw), sealedFile, content);
        ArchiveAssert.That(
            verdict.IsOpen,
            () => $"the sealed list of experts cannot be decrypted: {verdict.Cause}, {verdict.Evidence}");
        ArchiveAssert.That(
            content.ToArray().AsSpan().SequenceEqual(names.ToCanonicalJson()),
            () => "the names in the decrypted expert list differ from the names recorded when it was unsealed");
        return Digest.Of(content.ToArray()).ToString();
    }

    public static Task<string> HasNoUnexpectedFiles(ExpertDrawArchive record) => ArchiveManifestChecks.ContainsOnly(record,
    [
        .. record.Draw.Sealed is null ? Array.Empty<string>() : [ArchivePaths.SealedNames],
        .. record.Draw.Unsealed is null ? Array.Empty<string>() : [ArchivePaths.Names, .. record.Draw.Halves.Keys.Select(ArchivePaths.KeySharePath)],
    ]);

    /// <summary>
    /// Returns the drawn experts' names. Throws to defer or skip the current check if the list is still sealed or the
    /// archive is public.
    /// </summary>
    private static DrawnNames GetNames(ExpertDrawArchive record)
    {
        RequireUnsealed(record);
        return record.Manifest.Restricted
            ? record.Draw.Unsealed?.Names
            ?? throw new CheckFailedException("the archive contains no readable list of the drawn experts")
            : throw new CheckNotApplicableException(
                "the public archive withholds the experts' names; the restricted archive shows them");
    }

    /// <summary>
    /// Throws if the list of drawn experts has not been decrypted. The exception marks the calling check as deferred,
    /// or as not applicable if the draw is void.
    /// </summary>
    private static void RequireUnsealed(ExpertDrawArchive record)
    {
        if (!record.IsUnsealed)
        {
            throw record.Draw.Ended is null && record.Draw.Terms is { } terms
                ? new CheckDeferredException(
                    $"the list of drawn experts is sealed until {UtcText.Of(terms.Meeting - DrawRules.UnsealingTime)} "
                    + "at the earliest")
                : new CheckNotApplicableException("the draw is void, so no list of experts was unsealed");
        }
    }
}
