using System.Text;
using Trading.Grains.Frameworks;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Tests.Frameworks;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using Trading.Web.Tests.Demo;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Frameworks.Framework, Trading.Grains.Frameworks.FrameworkCommand, Trading.Grains.Frameworks.FrameworkEvent, Trading.Grains.Frameworks.FrameworkRules>;

namespace Trading.Grains.Tests.Records;

/// <summary>
/// Tests that genuine public and restricted archives of a framework agreement pass verification. Each verification
/// check also has a forged archive, for which it must be the first check to fail.
/// </summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class FrameworkArchiveTests
{
    /// <summary>What each check proves, for docs/reference/checks.md.</summary>
    internal static readonly Dictionary<string, string> Meaning = new()
    {
        ["terms"] = "the ground, term and method are lawful; the check lists the tenders whose own archives prove the shortlists",
        ["applications"] = "no supplier applied on behalf of another, and rejected applicants were given a reason (restricted archive)",
        ["agreements"] = "no supplier was admitted at a different price, without being shortlisted, or after its removal",
        ["exits"] = "only the organiser removed suppliers, and only on statutory grounds",
        ["offers"] = "every admitted supplier was invited to each second round, and each offer is signed, in time and better than the previous one",
        ["call-offs"] = "the lowest offer won, rotation followed its order, and no price exceeded the agreed price",
        ["orders"] = "both sides signed for the published supplier, quantity and price",
        ["stops"] = "no command prolonged a suspension beyond its last day; the checks above prove that nothing proceeded during one"
            + "; each recorded outage had the effect that the rules give it",
        ["summary"] = "the verifier recomputes the number and total value of contracts",
        ["text"] = "the text was not replaced after suppliers signed it",
        ["places"] = "every file in the zip is covered by a check",
        ["calendars"] = "the centre did not move a due date with an invented holiday: the verifier lists each day that differs from its own calendar",
    };

    private static readonly Story Whole = ReplayWithLaw(LawInForce.OfRelease);
    private static readonly Story WithOtherCalendar = ReplayWithLaw(SelectionArchiveTests.OtherLaw, commandCount: 1);

    private static readonly (int Number, string Fault, bool IsRestricted, Story Story, Action<ForgedArchiveBuilder> Apply)[] Cases =
    [
        (13, "FrameworkTermTooLong", false, Whole, f => f.First("framework_begun").Body!["terms"]!["until"] = "2028-01-01"),
        (14, "FrameworkRoleOther", true, Whole, f => f.First("entrant_refused").SetActorRole("bidder")),
        (15, "AgreementDiffers", false, Whole, f => f.First("entrant_admitted").Body!["agreement"]!["lines"]![0]!["price"] = 105_000),
        (15, "StatementDiffers", false, Whole, f => f.First("entrant_admitted").Body!["agreement"]!["lines"]![0]!["product"] = "另一型号"),
        (16, "FrameworkRoleOther", false, Whole, f => f.First("entrant_gone").SetActorRole("bidder")),
        (17, "AboveAgreedPrice", false, Whole, f => f.First("round_offer_made").Body!["price"] = 100_100),
        (18, "a different call_off_awarded; first differing field: price", false, Whole, f => f.First("call_off_awarded").Body!["price"] = 100_000),
        (19, "is_complete", false, Whole, f => f.First("call_off_signed").Body!["is_complete"] = true),
        (20, "FrameworkStopTooLong", false, Whole, f => f.First("framework_stopped").Body!["until"] = "2027-01-01"),
        (21, "a different framework_summarised", false, Whole, f => f.First("framework_summarised").Body!["suppliers"]![0]!["count"] = 2),
        (22, "is missing from the archive", false, Whole, f => f.Files[ArchivePaths.Document(FrameworkAgreementFixture.Closed.Document)][^1] ^= 1),
        (23, "is an unexpected file", false, Whole, f => f.Files["sealed/more.bidseal"] = Encoding.UTF8.GetBytes("more")),
        (24, "2026-10-01 is a statutory holiday", false, WithOtherCalendar, f => f.Files[ArchivePaths.Calendar("2026@c1")] = Encoding.UTF8.GetBytes(
            Encoding.UTF8.GetString(f.Files[ArchivePaths.Calendar("2026@c1")]).Replace("2026-10-01", "2026-10-04", StringComparison.Ordinal))),
    ];

    public static TheoryData<int> CaseIndexes => [.. Enumerable.Range(0, Cases.Length)];

    [Theory]
    [MemberData(nameof(CaseIndexes))]
    public async Task The_expected_check_is_the_first_to_reject_a_forged_archive(int index)
    {
        var (number, fault, isRestricted, story, apply) = Cases[index];
        var forged = new ForgedArchiveBuilder(Make(story), isRestricted);
        apply(forged);

        var failed = (await Verify(forged.Seal())).First(result => result.IsFailed);
        Assert.True(number == failed.Number, $"expected {number}, failed {failed.Number} {failed.Id}: {failed.Detail}");
        Assert.Contains(fault, failed.Detail, StringComparison.Ordinal);
    }

    /// <summary>The first twelve checks are common to all archives and are tested elsewhere.</summary>
    [Fact]
    public void Every_framework_archive_check_is_tested_with_a_forgery_and_every_event_type_is_covered_by_a_check()
    {
        Assert.Equal(FrameworkArchiveVerifier.Checks.Skip(12).Select(check => check.Number), Cases.Select(one => one.Number).Distinct());
        Assert.Equal(EventCodec<FrameworkEvent>.Instance.Types, FrameworkArchiveVerifier.Checks.SelectMany(check => check.Types).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task The_restricted_archive_passes_every_check_and_the_public_archive_skips_only_the_supplier_applications_check()
    {
        var archives = Make(Whole);
        var open = await Verify(archives.Public);

        var (verdict, _) = await ArchiveVerificationSummaryTests.Verify(archives.Public);
        Assert.Matches(
            @"(?s)^Framework agreement: .*Admitted supplier: \w{18}.*Call-off 1, supplier and unit price: \w{18}.* yuan",
            string.Join('\n', verdict.Outcome.Select(line => line.English)));
        Assert.All(await Verify(archives.Restricted), result => Assert.True(result.Outcome == CheckOutcome.Held, $"{result.Number} {result.Id}: {result.Detail}"));
        Assert.Equal(["applications"], open.Where(result => result.Outcome != CheckOutcome.Held).Select(result => result.IsFailed ? result.Detail : result.Id));
        Assert.Contains("those of T1, T2", open[12].Detail, StringComparison.Ordinal);
        Assert.DoesNotContain("型号与响应文件不符", Encoding.UTF8.GetString(new ForgedArchiveBuilder(archives, restricted: false).Files[ArchivePaths.Events]), StringComparison.Ordinal);
    }

    [Fact]
    public void An_archive_is_due_whenever_the_event_count_doubles_and_offers_count_only_after_their_round_ends()
    {
        var (offer, award) = (Whole.Events.OfType<RoundOfferMade>().Single(), Whole.Events.OfType<CallOffAwarded>().Single());
        var (plan, made) = (new FrameworkArchiveSchedule(), new List<int>());
        foreach (var one in Enumerable.Repeat(Whole.Events[0], 1_000).Concat(Enumerable.Repeat(offer, 1_000)))
        {
            plan = plan.Evolve(one);
            made.AddRange(plan.IsDue ? [plan.Shown] : []);
        }

        Assert.Equal([1, 2, 4, 8, 16, 32, 64, 128, 256, 512], made);
        Assert.Equal(1_000, plan.Shown);
        Assert.Equal((true, 2_001), (plan.Evolve(award).IsDue, plan.Evolve(award).Shown));
        Assert.True(plan.Evolve(award).Evolve(Whole.Events[^1] with { At = award.At }).IsDue);
    }

    internal static ArchivesWithKeys Make(Story story) => new(Write(story, restricted: false), Write(story, restricted: true), TestParticipants.Issuers[0], TestParticipants.CentreKey.SignKey, TestParticipants.LogKey.SignKey);

    private static byte[] Write(Story story, bool restricted) => TestArchiveWriter.Write(
        new RecordHead(RecordSubject.Framework, story.State.Id.Value), StreamId.Of(FrameworkGrain.Kind, story.State.Id.Value), story.Events, restricted,
        [TestParticipants.Tenderee, TestParticipants.Supervisor, FrameworkAgreementFixture.Purchaser, .. TestParticipants.Bidders], _ => [(ArchivePaths.Document(FrameworkAgreementFixture.Closed.Document), "text"u8.ToArray())],
        SelectionArchiveTests.OtherYear);

    /// <summary>
    /// Replays the scenario's commands with the given calendar and rules (<c>LawInForce</c>) attached to each one, as
    /// the server attaches them.
    /// </summary>
    private static Story ReplayWithLaw(LawInForce law, int commandCount = int.MaxValue) =>
        FrameworkRulesTests.FullLifecycle.Acts.Take(commandCount).Aggregate(Story.Initial(FrameworkRulesTests.FullLifecycle.State.Id.Value), (story, one) => story.When(one.Act with { Law = law }));

    private static async Task<List<ArchiveCheckResult>> Verify(byte[] zip)
    {
        using var record = ArchiveKinds.Open(new MemoryStream(zip));
        return await ArchiveVerifier.VerifyAsync(record).ToListAsync();
    }
}
