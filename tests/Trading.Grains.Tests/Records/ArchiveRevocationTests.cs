using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Grains.Revocations;
using Trading.Grains.Tests.Auctions;
using Trading.Grains.Tests.Certificates;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Records;

/// <summary>An archive includes the CAs' CRLs, so that revocation can be checked offline.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class ArchiveRevocationTests
{
    private static readonly DateTimeOffset Before = TestParticipants.ValidFrom.AddDays(1);

    private static readonly DateTimeOffset After = AuctionFixture.Moments.End.AddDays(30);

    /// <summary>
    /// The cases vary two times. The certificate revocation list (CRL) is issued either before the auction's first
    /// event or a month after its last. The auction host's certificate is revoked before the first event, after the
    /// last event, or never.
    /// </summary>
    [Theory]
    [InlineData(false, null, CheckOutcome.Held, "no certificate had been revoked when it was used")]
    [InlineData(true, true, CheckOutcome.Held, "), no certificate had been revoked when it was used")]
    [InlineData(true, false, CheckOutcome.Held, "events that occurred before the centre had a CRL listing the revocation")]
    [InlineData(
        false, false, CheckOutcome.Failed, "according to the revocation list in force at the time of the event")]
    public async Task Verification_fails_only_if_a_certificate_was_used_after_a_CRL_listed_it_as_revoked(bool isListLate, bool? isRevokedLate, CheckOutcome outcome, string expectedDetail)
    {
        var issuedAt = isListLate ? After : Before;
        var list = isRevokedLate is { } late ? TestParticipants.CrlOf(issuedAt, (TestParticipants.Host, late ? After.AddDays(-1) : Before.AddHours(-1), null)) : TestParticipants.CrlOf(issuedAt);

        var check = await RunCertificateCheck(list, TestParticipants.Issuers[1].Id);

        Assert.Equal(outcome, check.Outcome);
        Assert.Contains(expectedDetail, check.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_CRL_from_an_untrusted_CA_fails_verification()
    {
        var other = TestCa.Create(TestParticipants.Entropy("another ca"), TestParticipants.ValidFrom);
        var list = RevocationList.Read(other.ListRevoked([], Before, After));

        Assert.Contains(
            "is not signed by the CA that the archive names for it, or that CA is not trusted",
            (await RunCertificateCheck(list, other.Issuing.Id)).Detail, StringComparison.Ordinal);
    }

    /// <summary>
    /// Builds an auction archive in which a successor company takes over from a bidder. The archive also holds a CRL
    /// that revokes the auction host's certificate. The CRL arrived too late to block the host's commands.
    /// </summary>
    internal static byte[] BuildSuccessorArchive()
    {
        var list = TestParticipants.CrlOf(After, (TestParticipants.Host, Before.AddHours(-1), null));
        return ExpiringCertificateTests.BuildArchive(
            ExpiringCertificateTests.ReplacementCertificateKind.OtherCode, byOffices: false,
            revocations: [(new TakenList(Digest.Of(list.Der.Span), TestParticipants.Issuers[1].Id, After, After), list.Der.ToArray())]);
    }

    private static async Task<ArchiveCheckResult> RunCertificateCheck(RevocationList list, Digest signer)
    {
        var zip = TestArchiveWriter.Write(
            new RecordHead(RecordSubject.Auction, AuctionFixture.Id), StreamId.Of(AuctionGrain.Kind, AuctionFixture.Id), AuctionArchiveFixture.Sold.Story.Events, restricted: false,
            [TestParticipants.Host, TestParticipants.Reception, TestParticipants.Tenderee, TestParticipants.Supervisor, .. TestParticipants.Bidders], _ => [],
            revocations: [(new TakenList(Digest.Of(list.Der.Span), signer, list.ThisUpdate, list.ThisUpdate), list.Der.ToArray())]);
        using var archive = ArchiveKinds.Open(new MemoryStream(zip));
        return (await ArchiveVerifier.VerifyAsync(archive).ToListAsync()).Single(check => check.Id == "certificates");
    }
}
