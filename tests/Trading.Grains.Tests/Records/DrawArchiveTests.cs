using System.Text;
using System.Text.Json.Nodes;
using Trading.Grains.Draws;
using Trading.Grains.Records;
using Trading.Grains.Rounds;
using Trading.Grains.Tests.Draws;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.Demo;

namespace Trading.Grains.Tests.Records;

/// <summary>
/// Tests that a genuine draw archive verifies, both before and after the list of experts is decrypted. Each archive
/// check also has a forged archive, signed with the centre's own keys, on which it must be the first check to fail.
/// </summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class DrawArchiveTests
{
    private static readonly int[] NameChecks = [22, 23, 24, 25, 26, 31];

    private static readonly int[] OptionalStepChecks = [29, 30, 32, 33, 34];

    private static readonly (int Number, string Fault, DrawArchiveFixture Scene, Action<ForgedArchiveBuilder> Apply)[] Cases =
    [
        (1, "is not listed in the manifest", DrawArchiveFixture.Closed, f =>
            f.OnListed = () => f.Files["issuers/more.pem"] = f.Files[f.Files.Keys.First(k => k.StartsWith("issuers/", StringComparison.Ordinal))]),
        (2, "SM3", DrawArchiveFixture.Closed, f => f.OnManifest = m => m with { Files = m.Files.SetItem(0, m.Files[0] with { Sm3 = Digest.OfUtf8("other") }) }),
        (3, "UnknownSigner", DrawArchiveFixture.Closed, f => f.Signer = TestParticipants.Stranger.SignKey),
        (3, "UnknownSigner", DrawArchiveFixture.Closed, f => f.Signer = TestParticipants.Host.SignKey),
        (4, "is missing from the archive", DrawArchiveFixture.Closed, f => f.Files.Remove(ArchivePaths.Certificate(TestParticipants.Tenderee.Sign.Id))),
        (5, "version", DrawArchiveFixture.Closed, f => f.Events[^1].Line["version"] = f.Events.Count + 1L),
        (6, "previous", DrawArchiveFixture.Closed, f =>
            f.OnLine = e => e.Line["previous"] = e == f.Events[^1] ? Digest.OfUtf8("other").ToString() : e.Line["previous"]!.DeepClone()),
        (7, "content does not match the hash in its header", DrawArchiveFixture.Closed, f =>
            f.OnLine = e => e.BodySalt = e == f.Events[^1] ? Digest.OfUtf8("other") : e.BodySalt),
        (8, "is withheld, but it must be public", DrawArchiveFixture.Closed, f => f.First("draw_countersigned").Withhold()),
        (9, "last event", DrawArchiveFixture.Closed, f => f.OnManifest = m => m with { LastEvent = Digest.OfUtf8("other") }),
        (10, "fails to prove that this event is entry", DrawArchiveFixture.Closed,
            f => f.OnLogged = () => f.Events[^1].LeafSalt = Digest.OfUtf8("other")),
        (11, "centre owns the key that signs", DrawArchiveFixture.Closed,
            f => f.LogKey = TestParticipants.Stranger.SignKey),
        (12, "is dated earlier", DrawArchiveFixture.Closed,
            f => f.First("draw_countersigned").MoveTo("2026-03-23T11:00:00.000Z")),
        (13, "SignatureInvalid", DrawArchiveFixture.Closed, f => ForgedEvent.Flip(f.First("draw_countersigned")["signed"]["statement"]!["signatures"]![0]!)),
        (13, "DrawRoleOther", DrawArchiveFixture.Closed, f => f.First("draw_countersigned").SetActorRole("organisation")),
        (13, "tender", DrawArchiveFixture.Closed, f => f.OnManifest = m => m with { Head = m.Head with { Project = "ANOTHER" } }),
        (14, "DrawStageOther", DrawArchiveFixture.Closed, f => f.Swap("pool_frozen", "draw_countersigned")),
        (15, "replaying the command produces pool_frozen", DrawArchiveFixture.Void, f => f.First("draw_ended").Body!["found"] = 8),
        (15, "record of excluded experts is inconsistent", DrawArchiveFixture.Closed,
            f => f.First("pool_frozen").Body!["excluded"] = 5),
        (16, "SignatureInvalid", DrawArchiveFixture.Closed, f => f.First("party_committed").FlipStatement()),
        (17, "DrawRoundNotBegun", DrawArchiveFixture.Closed, f => f.Swap("envelope_handed_in", "party_committed")),
        (17, "SignatureInvalid", DrawArchiveFixture.Closed, f => f.First("envelope_handed_in").FlipStatement()),
        (18, "DrawRoundNotBegun", DrawArchiveFixture.Closed, f => f.Swap("secret_revealed", "envelope_handed_in")),
        (18, "DrawRevealWrong", DrawArchiveFixture.Closed, f => f.First("secret_revealed").Body!["reveal"] = Digest.OfUtf8("chosen later").ToString()),
        (19, "seed", DrawArchiveFixture.Closed, f => f.First("places_drawn").Body!["seed"] = Digest.OfUtf8("chosen").ToString()),
        (20, "a different places_drawn; first differing field: indices", DrawArchiveFixture.Closed, f => f.First("places_drawn").Body!["indices"]![0] = f.First("places_drawn")["reserves"][0]!.DeepClone()),
        (21, "DrawHeaderWrong", DrawArchiveFixture.Closed, EncryptForCentreOnly),
        (21, "SM3", DrawArchiveFixture.Closed, f => f.Files[ArchivePaths.SealedNames][^1] ^= 1),
        (22, "UnsealTooEarly", DrawArchiveFixture.Opened, f => f.First("half_released").MoveTo("2026-03-24T05:29:59.999Z")),
        (23, "NamesWrong", DrawArchiveFixture.Opened, f => Rename(f, "测试专家")),
        (24, "persons", Dishonest(n => ExpertDrawFixture.Expert(n) with { Party = TestParticipants.Code(77) }), _ => { }),
        (25, "excluded for a conflict of interest", Dishonest(n => ExpertDrawFixture.Expert(n, TestParticipants.AgencyCode)), _ => { }),
        (25, "from a region that the draw does not cover", Dishonest(n => ExpertDrawFixture.Expert(n), lentBy: "north"), _ => { }),
        (25, "allowed only in a follow-up draw",
            Dishonest(n => ExpertDrawFixture.Expert(n),
                Snapshot(20, 2, n => ExpertDrawFixture.Expert(n, TestParticipants.Code(55)),
                    DrawCandidates.EmployerDrawn)),
            _ => { }),
        (25, "has the same employer as an expert already drawn", OfOneEmployer(), _ => { }),
        (25, "without a recorded reason",
            Dishonest(n => ExpertDrawFixture.Expert(n), Snapshot(20, 2, n => ExpertDrawFixture.Expert(n))), _ => { }),
        (26, "differ from the names recorded", WithMismatchedSealedList(), _ => { }),
        (27, "last recorded stage is Sealing", DrawArchiveFixture.Closed, f =>
        {
            f.Events.RemoveAt(f.Events.Count - 1);
            f.Files.Remove(ArchivePaths.SealedNames);
        }),
        (28, "is an unexpected file", DrawArchiveFixture.Closed, f => f.Files["opened/read-this.html"] = Encoding.UTF8.GetBytes("read this instead")),
        (29, "SeatNotCalled", DrawArchiveFixture.Called, f => f.First("seat_answered").Body!["place"] = DrawArchiveFixture.Called.Story.State.Outcome.Reserves[^1]),
        (30, "DrawRoleOther", DrawArchiveFixture.Called, f => f.First("sheet_printed").SetActorRole("supervisor")),
        (25, "has the specialty A080102", Dishonest(n => ExpertDrawFixture.Expert(n), specialty: "A080102"), _ => { }),
        (31, "candidates skipped", Dishonest(n => ExpertDrawFixture.Expert(n, TestParticipants.Code(55))), _ => { }),
        (32, "does not record how many", DrawArchiveFixture.Widened(own: 3, reported: null), _ => { }),
        (32, "were drawn, but the expert pool is recorded as having only 0",
            DrawArchiveFixture.Widened(own: 8, reported: 0), _ => { }),
        (15, "number of candidate experts", DrawArchiveFixture.WithTwoSpecialties(),
            f => f.First("pool_frozen").Body!["parts"] = "00001111000"),
        (33, "DrawRoleOther", DrawArchiveFixture.ReplacedByAppointment, f => f.First("appointment_asked").SetActorRole("supervisor")),
        (34, "DrawHeaderWrong", DrawArchiveFixture.WithLetter, f => f.First("letter_sealed").Body!["header"] = "bidseal/1"),
        (35, "DrawStageOther", DrawArchiveFixture.Suspended, f => f.First("draw_resumed").Body!["stop"] = 2),
    ];

    public static TheoryData<int> CaseIndexes => [.. Enumerable.Range(0, Cases.Length)];

    [Theory]
    [MemberData(nameof(CaseIndexes))]
    public async Task A_forged_archive_fails_first_at_the_expected_check(int index)
    {
        var (number, fault, fixture, apply) = Cases[index];
        var forged = new ForgedArchiveBuilder(fixture.Make(), restricted: fixture.Story.State.Unsealed is not null);
        apply(forged);

        var failed = (await Verify(forged.Seal())).First(result => result.IsFailed);

        Assert.True(number == failed.Number, $"expected {number}, failed {failed.Number} {failed.Id}: {failed.Detail}");
        Assert.Contains(fault, failed.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_draw_archive_check_is_tested_with_a_forged_archive() =>
        Assert.Equal(DrawArchiveVerifier.Checks.Select(check => check.Number), Cases.Select(one => one.Number).Distinct());

    [Fact]
    public async Task Before_unsealing_the_archive_verifies_and_reports_pending_checks()
    {
        var results = await Verify(DrawArchiveFixture.Closed.Make().Public);

        AssertOutcomes([], NameChecks, OptionalStepChecks, results);
        Assert.Contains("sealed until 2026-03-24T05:30:00.000Z", results.First(one => one.Outcome == CheckOutcome.NotYet).Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task After_unsealing_the_restricted_archive_verifies_and_the_public_one_has_no_names()
    {
        var archives = DrawArchiveFixture.Opened.Make();

        AssertOutcomes([], [], OptionalStepChecks, await Verify(archives.Restricted));
        AssertOutcomes([], [], [.. NameChecks, .. OptionalStepChecks], await Verify(archives.Public));
        AssertOutcomes([], [], [32, 33, 34], await Verify(DrawArchiveFixture.Called.Make().Restricted));
        using var record = ArchiveKinds.Open(new MemoryStream(archives.Public));
        Assert.All(record.Archive.Paths, path => Assert.True(record.Archive.ReadBytes(path).AsSpan().IndexOf("测试专家"u8) < 0, path));
        Assert.DoesNotContain(ArchivePaths.Names, record.Archive.Paths);
    }

    [Fact]
    public async Task The_archive_of_a_draw_with_excluded_experts_verifies_and_counts_the_exclusions()
    {
        var excluded = Snapshot(20, 3, n => ExpertDrawFixture.Expert(n), DrawCandidates.Suspended);
        var fixture = DrawArchiveFixture.Of(ExpertDrawFixture.Pool, excluded);
        var names = DrawnNames.Of("D1", ExpertDrawFixture.Pool, fixture.Story.State.Outcome, excluded);

        var results = await Verify(fixture.Open(names).Make().Restricted);

        AssertOutcomes([], [], OptionalStepChecks, results);
        Assert.Equal("3 excluded: 3 suspended", results.Single(one => one.Id == "excluded").Detail);
    }

    [Fact]
    public async Task The_archive_of_a_draw_widened_to_the_parent_specialty_passes_verification_and_states_the_reason()
    {
        var results = await Verify(DrawArchiveFixture.Widened(own: 3, reported: 3).Make().Restricted);

        AssertOutcomes([], [], [29, 30, 33, 34], results);
        Assert.Equal("3 candidates have the requested specialty A080101, but 5 are needed; widened to A0801: 本专业仅有三名专家", results.Single(one => one.Id == "widening").Detail);
    }

    [Fact]
    public async Task The_archive_of_a_two_specialty_draw_verifies()
    {
        var results = await Verify(DrawArchiveFixture.WithTwoSpecialties().Make().Restricted);

        AssertOutcomes([], [], OptionalStepChecks, results);
        Assert.Equal("5 candidates in specialty A080101, 4 needed; 3 candidates in specialty B01, 2 needed", results.Single(one => one.Id == "pool-size").Detail);
    }

    [Fact]
    public async Task The_archive_passes_verification_after_the_drawn_experts_were_replaced_by_directly_appointed_ones() =>
        AssertOutcomes([], [], [.. NameChecks, 29, 32, 34], await Verify(DrawArchiveFixture.ReplacedByAppointment.Make().Public));

    [Fact]
    public async Task The_archive_of_a_void_draw_verifies() =>
        AssertOutcomes([], [], [14, 16, 17, 18, 19, 20, 21, .. NameChecks, .. OptionalStepChecks], await Verify(DrawArchiveFixture.Void.Make().Public));

    private static void AssertOutcomes(int[] failed, int[] notYet, int[] notApplicable, IReadOnlyCollection<ArchiveCheckResult> results)
    {
        Assert.Equal(failed.Select(number => $"{number}"), Of(CheckOutcome.Failed).Select(one => $"{one.Number} {one.Detail}"));
        Assert.Equal(notYet.Order(), Of(CheckOutcome.NotYet).Select(one => one.Number));
        // Check 35 covers suspensions. It is never applicable in these tests, because none of their tenders is
        // suspended.
        Assert.Equal(notApplicable.Append(35).Order(), Of(CheckOutcome.NotApplicable).Select(one => one.Number));

        IEnumerable<ArchiveCheckResult> Of(CheckOutcome outcome) => results.Where(one => one.Outcome == outcome);
    }

    private static async Task<List<ArchiveCheckResult>> Verify(byte[] zip)
    {
        using var record = ArchiveKinds.Open(new MemoryStream(zip), pinned: [TestParticipants.Issuers[0]]);
        return await ArchiveVerifier.VerifyAsync(record).ToListAsync();
    }

    /// <summary>
    /// Builds a draw that follows the procedure correctly but uses an expert pool that the centre rigged.
    /// </summary>
    private static DrawArchiveFixture Dishonest(Func<int, Grains.Experts.Expert> expert, PoolSnapshot? excluded = null, string? lentBy = null, string specialty = ExpertDrawFixture.Specialty)
    {
        var pool = Snapshot(1, 8, expert, lentBy: lentBy, specialty: specialty);
        var fixture = DrawArchiveFixture.Of(pool, excluded);
        return fixture.Open(DrawnNames.Of("D1", pool, fixture.Story.State.Outcome, excluded));
    }

    /// <summary>
    /// A draw that is rigged by applying an exclusion selectively. One expert is excluded because an earlier draw
    /// picked someone from the same employer, but that employer's other experts remain candidates.
    /// </summary>
    private static DrawArchiveFixture OfOneEmployer()
    {
        var terms = ExpertDrawFixture.Conditions with { After = [DrawId.Create("D0")] };
        var pool = Snapshot(1, 8, n => ExpertDrawFixture.Expert(n, TestParticipants.Code(55)));
        var excluded = Snapshot(20, 1, n => ExpertDrawFixture.Expert(n, TestParticipants.Code(55)), DrawCandidates.EmployerDrawn);
        var frozen = ExpertDrawFixture.Unopened.When(ExpertDrawFixture.By(1, new OpenDraw(terms))).When(ExpertDrawFixture.By(3, new CountersignDraw(terms.ToDigest())))
            .When(ExpertDrawFixture.BySystem(new FreezePool(pool.Size, pool.Root, excluded.Size, excluded.Root)));
        var fixture = DrawArchiveFixture.Seal(ExpertDrawFixture.DrawnFrom(frozen), pool, excluded);
        return fixture.Open(DrawnNames.Of("D1", pool, fixture.Story.State.Outcome, excluded));
    }

    /// <summary>
    /// A rigged draw whose sealed list has the experts in a different order from the list reported at unsealing.
    /// </summary>
    private static DrawArchiveFixture WithMismatchedSealedList()
    {
        var fixture = DrawArchiveFixture.Of(ExpertDrawFixture.Pool, names: right => right with { Names = [.. right.Names.Reverse()] });
        return fixture.Open(ExpertDrawFixture.Names(fixture.Story.State));
    }

    private static PoolSnapshot Snapshot(int first, int count, Func<int, Grains.Experts.Expert> expert, string? reason = null, string? lentBy = null, string specialty = ExpertDrawFixture.Specialty) =>
        new(Enumerable.Range(first, count).Select(n =>
            new PoolEntry(ExpertEntry.Of(expert(n), specialty, reason, lentBy).ToLine(), Digest.OfUtf8($"salt {n}"))));

    private static void EncryptForCentreOnly(ForgedArchiveBuilder forged)
    {
        var draw = DrawArchiveFixture.Closed.Story.State;
        var (command, file) = ExpertDrawFixture.Seal(
            DrawKeyShareHolders.RequestOf(draw, TestParticipants.CentreKey.Encrypt) with { CustodianCertificates = [TestParticipants.Host.Encrypt, TestParticipants.Reception.Encrypt] }, ExpertDrawFixture.Names(draw));
        forged.Files[ArchivePaths.SealedNames] = file;
        forged.First("names_sealed").Body!["file"] = command.File.ToString();
        forged.First("names_sealed").Body!["header"] = command.Header;
    }

    /// <summary>Replaces a drawn expert with an acquaintance, and recomputes all digests.</summary>
    private static void Rename(ForgedArchiveBuilder forged, string name)
    {
        var list = JsonNode.Parse(forged.Files[ArchivePaths.Names])!;
        var first = list["names"]![0]!;
        first["entry"] = first["entry"]!.GetValue<string>().Replace(name, "熟人", StringComparison.Ordinal);
        forged.Files[ArchivePaths.Names] = Proofs.Records.CanonicalJson.Write(list);
        forged.First("names_unsealed").Body!["sm3"] = Digest.Of(forged.Files[ArchivePaths.Names]).ToString();
    }
}
