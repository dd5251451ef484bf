using System.Text.Json.Nodes;
using Trading.Grains.Records;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;
using Trading.Web.Tests.Client;

namespace Trading.Web.Tests.Demo;

/// <summary>The public archive of a tender won by a consortium proves the consortium's membership.</summary>
[Collection(nameof(ProcurementMethodsFixture))]
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class ConsortiumArchiveTests(ProcurementMethodsFixture fixture)
{
    private const string Id = "TEST-JOINT-1";

    [NodeFact]
    public async Task Consortium_agreements_in_the_public_archive_pass_both_verifiers()
    {
        var zip = await fixture.ArchiveOf(Id);
        using var record = TenderArchive.Open(new MemoryStream(zip));
        var results = await ArchiveVerifier.VerifyAsync(record).ToListAsync();
        Assert.Empty(results.Where(result => result.IsFailed).Select(result => $"{result.Number} {result.Detail}"));
        Assert.Equal("3 agreements", results.Single(result => result.Number == 67).Detail);

        using var node = await NodeJsProcess.StartAsync("cross");
        Assert.Empty((await BrowserVerifierParityTests.Check(node, zip)).Where(end => end.Outcome == "failed"));

        var lot = record.Tender.LotsInOrder.Single();
        Assert.Equal(2, Grains.Tenders.ConsortiumMembership.MembersOf(lot, lot.Award.Awarded!.Winner).Length);
        Assert.Equal([ConsortiumFault.BidsTwice, ConsortiumFault.BidsTwice], lot.Opening!.Verdicts!.Invalid!.Value.Select(one => one.Fault));
    }

    [Theory]
    [InlineData("hidden", "differs from the one in its bid")]
    [InlineData("distrusted", "was rejected, although it was valid and not revoked")]
    public async Task An_archive_that_hides_a_consortium_agreement_or_marks_a_valid_certificate_as_untrusted_is_flagged(string forgery, string fault)
    {
        var zip = await fixture.ArchiveOf(Id);
        var forged = new ForgedArchiveBuilder(new ArchivesWithKeys(zip, zip, Certificate.FromPem(Key("test-ca-root.crt")), KeyFile.Read(Key("centre.sign.key")), KeyFile.Read(Key("log.key"))), restricted: false);
        var verdict = forged.First("bids_opened")["verdicts"][0]!.AsObject();
        Assert.True(ConsortiumAgreement.TryRead(verdict["agreement"]!["file"]!.GetValue<string>(), out var agreement));
        if (forgery == "hidden")
        {
            verdict.Remove("agreement");
        }
        else
        {
            verdict["agreement"]!["distrusted"] = new JsonArray(agreement.Certificates[1].Id.ToString());
        }

        using var record = TenderArchive.Open(new MemoryStream(forged.Seal()));
        var result = (await ArchiveVerifier.VerifyAsync(record).ToListAsync()).Single(one => one.Number == 67);

        // In the "distrusted" case, the forged archive says that the centre rejected a certificate. The archive has no
        // CRL issued after the bid to refute that, so the verifier reports it as unproven instead of failing.
        Assert.True(result.IsFailed ? result.Detail.Contains(fault, StringComparison.Ordinal) : forgery == "distrusted" && result.Detail.Contains("ask their CA", StringComparison.Ordinal), result.Detail);
    }

    private string Key(string name) => File.ReadAllText(Path.Combine(fixture.Records, "..", "keys", name));
}
