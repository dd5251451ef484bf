using Trading.Grains.Complaints;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.CommandLine;

/// <summary>Complainant, tenderee and authority use the CLI from the complaint to the published decision.</summary>
public sealed class ComplaintCliTests
{
    [Fact]
    public async Task A_complaint_is_lodged_answered_and_decided_with_the_CLI()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        using var complainant = await NewCliUser(host, await scenario.NewBidder(1));
        using var tenderee = await NewCliUser(host, scenario.Tenderee);
        using var authority = await NewCliUser(host, scenario.Supervisor);
        string[] @case = ["--complaint", "TS-1"];
        string[] letter =
        [
            .. @case, .. complainant.Identity, "--tender", TenderApiScenario.Id.Value, "--matter", await complainant.Write("matter.txt", "资质条件超出实际需要。\n\n没有依据。\n"),
            "--request", await complainant.Write("request.txt", "请求修改招标文件。\n"),
        ];

        Assert.Equal(2, await complainant.TryRun(["complaint", "lodge", .. letter, "--subject", "paper", "--accused", scenario.Tenderee.Party.Value]));
        Assert.Contains("--subject must be one of documents,", complainant.Error, StringComparison.Ordinal);
        Assert.Equal(2, await complainant.TryRun(["complaint", "lodge", .. letter, "--subject", "documents"]));
        Assert.Contains("--accused is missing", complainant.Error, StringComparison.Ordinal);
        await complainant.AssertSucceeds(["complaint", "lodge", .. letter, "--subject", "documents", "--accused", scenario.Tenderee.Party.Value]);
        await complainant.AssertSucceeds(["complaint", "show", .. @case, .. complainant.Identity]);
        Assert.Contains("TS-1: reviewing", complainant.Out, StringComparison.Ordinal);
        Assert.Contains("note: no-objection", complainant.Out, StringComparison.Ordinal);

        await authority.AssertSucceeds(["complaint", "accept", .. @case, .. authority.Identity]);
        await scenario.Supervisor.Client.Execute(new("TS-1"), new SendCopies([scenario.Tenderee.Party]));
        await tenderee.AssertSucceeds(["complaint", "state", .. @case, .. tenderee.Identity, "--as", "tenderee", "--kind", "reply", "--text", await tenderee.Write("reply.txt", "资质条件与工程规模相符。")]);
        await authority.AssertSucceeds(["complaint", "show", .. @case, .. authority.Identity, "--as", "supervisor"]);
        Assert.Contains("资质条件与工程规模相符。", authority.Out, StringComparison.Ordinal);
        await authority.AssertSucceeds(
        [
            "complaint", "decide", .. @case, .. authority.Identity, "--number", "测监决〔2026〕1号", "--outcome", "upheld", "--order", "amend-documents",
            "--text", await authority.Write("decision.txt", "投诉成立，责令修改招标文件。"),
        ]);
        await authority.AssertSucceeds(["complaint", "publish", .. @case, .. authority.Identity, "--text", authority.PathOf("decision.txt")]);

        await complainant.AssertSucceeds(["complaint", "show", .. @case, .. complainant.Identity]);
        Assert.Contains("decision 测监决〔2026〕1号: upheld, amend-documents", complainant.Out, StringComparison.Ordinal);
        using var anybody = host.Client();
        Assert.Equal("测监决〔2026〕1号", Assert.Single(await anybody.Rulings()).Number);
    }

    private static async Task<CliTestUser> NewCliUser(CentreHost host, TestUser person)
    {
        var cli = new CliTestUser(host.Url.ToString(), host.Clock);
        await cli.WriteKeyFiles((Sm2PrivateKey)person.Identity.Key, person.Identity.Certificate, person.EncryptionKey, person.Encryption);
        return cli;
    }
}
