using Trading.Client;
using Trading.Grains.Documents;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Contracts;

public sealed class ContractPublicationTests
{
    [Fact]
    public async Task The_signed_file_becomes_public_only_when_its_uploader_publishes_the_contract()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.Awarded);
        await using var host = scenario.Host;
        using var visitor = BrowserLikeHttpClient.Of(host);
        var tenderee = scenario.Tenderee.Client;
        var won = (await tenderee.Tender(scenario.Tender)).Lots[0].Result!;
        var winner = scenario.Bidders.Single(one => one.Party == won.Winner);
        await scenario.SignContract(winner);
        var foreign = await winner.Client.Upload(new MemoryStream("商业秘密"u8.ToArray()), DocumentClass.Restricted);
        var signed = await tenderee.Upload(new MemoryStream(ContractSteps.Text), DocumentClass.Public);

        Assert.Equal("NotFound", await RefusalOf(Publish(foreign)));
        Assert.Equal("ContractMalformed", await RefusalOf(Publish(signed, withheld: "")));
        await host.WaitUntilIdle();
        Assert.Equal((false, false), (await IsPublic(signed), await IsPublic(foreign)));

        await Publish(signed);
        await host.WaitUntilIdle();
        Assert.Equal(ContractSteps.Text, await visitor.Http.GetByteArrayAsync($"api/documents/{signed}"));

        Task Publish(Digest file, string? withheld = null) => tenderee.Execute(
            scenario.Tender,
            new PublishContract(TenderApiScenario.Lot, [new("合同.pdf", file, 1, "application/pdf")], withheld));

        async Task<bool> IsPublic(Digest file) =>
            await visitor.Get($"api/documents/{file}") == System.Net.HttpStatusCode.OK;
    }

    private static async Task<string?> RefusalOf(Task command) =>
        (await Assert.ThrowsAsync<CentreRefusedException>(() => command)).Problem.Code;
}
