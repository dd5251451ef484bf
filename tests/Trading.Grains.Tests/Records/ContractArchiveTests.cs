using System.Text;
using Trading.Grains.Contracts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Tests.Contracts;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using Trading.Web.Tests.Demo;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Contracts.Contract, Trading.Grains.Contracts.ContractCommand, Trading.Grains.Contracts.ContractEvent, Trading.Grains.Contracts.ContractRules>;

namespace Trading.Grains.Tests.Records;

/// <summary>
/// Public and restricted contract archives verify. For each check, a forgery fails first at that check.
/// </summary>
public sealed class ContractArchiveTests
{
    internal static readonly Story Performed = ReplayWithLaw(LawInForce.OfRelease);

    private static readonly Story Claimed = ReplayWithLaw(LawInForce.OfRelease, PaymentClaimTests.Decided);

    private static readonly Story WithOtherCalendar = ReplayWithLaw(SelectionArchiveTests.OtherLaw);

    private static readonly (int Number, string Fault, Story Story, Action<ForgedArchiveBuilder> Apply)[] Cases =
    [
        (13, "replaying the command produces", Performed, f => f.Insert(f.First("contract_entered"), "contract_entered", f.First("contract_entered").Body!.DeepClone().AsObject())),
        (14, "SignatureInvalid", Performed, f => f.First("paper_signed").FlipStatement()),
        (15, "DeliveryMalformed", Performed, f => f.First("delivery_answered").Body!["is_agreed"] = false),
        (16, "SecurityTooHigh", Performed, f => f.First("security_noted").Body!["amount"] = 90_000_000_00L),
        (17, "ContractPaymentUnknown", Performed, f => f.First("payment_noted").Body!["number"] = 9),
        (17, "PaymentClaimUnknown", Claimed, f => f.First("payment_answered").Body!["claim"] = 9),
        (18, "ContractRoleOther", Performed, f => f.First("contract_ended").SetActorRole("bidder")),
        (19, "is missing from the archive", Performed, f => f.Files[f.Files.Keys.First(path => path.StartsWith("documents/", StringComparison.Ordinal))][^1] ^= 1),
        (20, "is an unexpected file", Performed, f => f.Files["sealed/more.bidseal"] = Encoding.UTF8.GetBytes("more")),
        (21, "2026-10-01 is a statutory holiday", WithOtherCalendar, f => f.Files[ArchivePaths.Calendar("2026@c1")] = Encoding.UTF8.GetBytes(
            Encoding.UTF8.GetString(f.Files[ArchivePaths.Calendar("2026@c1")]).Replace("2026-10-01", "2026-10-04", StringComparison.Ordinal))),
    ];

    public static TheoryData<int> CaseIndexes => [.. Enumerable.Range(0, Cases.Length)];

    [Theory]
    [MemberData(nameof(CaseIndexes))]
    public async Task The_first_check_that_fails_on_a_forged_archive_is_the_one_meant_to_detect_that_forgery(int index)
    {
        var (number, fault, story, apply) = Cases[index];
        var forged = new ForgedArchiveBuilder(Make(story), restricted: true);
        apply(forged);

        var failed = (await Verify(forged.Seal())).First(result => result.IsFailed);

        Assert.True(number == failed.Number, $"expected {number}, failed {failed.Number} {failed.Id}: {failed.Detail}");
        Assert.Contains(fault, failed.Detail, StringComparison.Ordinal);
    }

    /// <summary>The first twelve checks are common to all archives and are tested elsewhere.</summary>
    [Fact]
    public void Every_contract_specific_archive_check_is_tested_with_a_forged_archive() =>
        Assert.Equal(ContractArchiveVerifier.Checks.Skip(12).Select(check => check.Number), Cases.Select(one => one.Number).Distinct());

    [Fact]
    public async Task The_public_and_restricted_archives_verify_and_the_public_one_has_no_contract_documents()
    {
        var archives = Make(Performed);
        var (verdict, _) = await ArchiveVerificationSummaryTests.Verify(archives.Public);
        Assert.Matches(
            @"^Contract: .*\nWinner: \w{18}.* yuan$",
            string.Join('\n', verdict.Outcome.Select(line => line.English)));
        Assert.All(await Verify(archives.Restricted), result => Assert.False(result.IsFailed, $"{result.Number} {result.Id}: {result.Detail}"));
        Assert.All(await Verify(archives.Public), result => Assert.False(result.IsFailed, $"{result.Number} {result.Id}: {result.Detail}"));
        var open = new ForgedArchiveBuilder(archives, restricted: false);
        Assert.DoesNotContain("增加同类货物", Encoding.UTF8.GetString(open.Files[ArchivePaths.Events]), StringComparison.Ordinal);
        Assert.DoesNotContain(open.Files.Keys, path => path.StartsWith("documents/", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_archive_of_a_suspended_and_then_terminated_contract_verifies()
    {
        var archives = Make(ReplayWithLaw(LawInForce.OfRelease, ContractDisputeTests.Disputed));

        Assert.All([.. await Verify(archives.Restricted), .. await Verify(archives.Public)], result => Assert.False(result.IsFailed, result.Detail));
    }

    [Fact]
    public async Task The_archive_of_a_sale_with_claimed_payments_verifies()
    {
        var archives = Make(Claimed);

        Assert.All([.. await Verify(archives.Restricted), .. await Verify(archives.Public)], result => Assert.False(result.IsFailed, result.Detail));
    }

    internal static ArchivesWithKeys Make(Story story) => new(Write(story, restricted: false), Write(story, restricted: true), TestParticipants.Issuers[0], TestParticipants.CentreKey.SignKey, TestParticipants.LogKey.SignKey);

    private static byte[] Write(Story story, bool restricted) => TestArchiveWriter.Write(
        new RecordHead(RecordSubject.Contract, story.State.Id.Value), StreamId.Of(ContractGrain.Kind, story.State.Id.Value), story.Events, restricted,
        [TestParticipants.Host, TestParticipants.Supervisor, TestParticipants.Tenderee, .. TestParticipants.Bidders], _ => restricted ? [(ArchivePaths.Document(ContractPerformanceTests.Files[0].Digest), "paper"u8.ToArray())] : [],
        SelectionArchiveTests.OtherYear);

    /// <summary>
    /// Replays the scenario's commands with the given calendar and rules (<c>LawInForce</c>) attached to each one, as
    /// the server attaches them.
    /// </summary>
    private static Story ReplayWithLaw(LawInForce law, Story? scenario = null) => (scenario ?? ContractPerformanceTests.Performed).Acts.Aggregate(
        Story.Initial(ContractPerformanceTests.Performed.State.Id.Value), (story, one) => story.When(one.Act with { Law = law }));

    private static async Task<List<ArchiveCheckResult>> Verify(byte[] zip)
    {
        using var record = ArchiveKinds.Open(new MemoryStream(zip));
        return await ArchiveVerifier.VerifyAsync(record).ToListAsync();
    }
}
