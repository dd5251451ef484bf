using Trading.Grains.Records;
using Trading.Grains.Tenders;
using Trading.Web.Tests.ClientModules;

namespace Trading.Web.Tests.Demo;

/// <summary>The tender that a consortium wins: its public record proves who bid with whom.</summary>
[Collection(nameof(MethodsPlay))]
public sealed class ConsortiumRecordTests(MethodsPlay play)
{
    private const string Id = "TEST-JOINT-1";

    [NodeFact]
    public async Task The_public_record_proves_the_agreements_here_and_in_a_browser()
    {
        var zip = await play.Record(Id);
        using var record = OpenedRecord.Open(new MemoryStream(zip));
        var results = await RecordVerifier.VerifyAsync(record).ToListAsync();
        Assert.Empty(results.Where(result => result.IsFailed).Select(result => $"{result.Number} {result.Detail}"));
        Assert.Equal("3 agreements", results.Single(result => result.Number == 67).Detail);

        using var node = await NodeProcess.StartAsync("cross");
        Assert.Empty((await BrowserRecordTests.Check(node, zip)).Where(end => end.Outcome == "failed"));

        var lot = record.Tender.LotsInOrder.Single();
        Assert.Equal(2, Grains.Tenders.Consortia.MembersOf(lot, lot.Award.Awarded!.Winner).Length);
        Assert.Equal([ConsortiumFault.BidsTwice, ConsortiumFault.BidsTwice], lot.Opening!.Verdicts!.Invalid!.Value.Select(one => one.Fault));
    }
}
