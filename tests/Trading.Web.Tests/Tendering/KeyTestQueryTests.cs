using Microsoft.Extensions.DependencyInjection;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Application.Tendering.Openings;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering;

public sealed class KeyTestQueryTests
{
    [Fact]
    public async Task A_key_test_counts_for_other_tenders_for_thirty_days_unless_a_key_is_revoked_replaced_or_expiring()
    {
        var first = await TenderApiScenario.Start();
        await using var host = first.Host;
        foreach (var custodian in first.Custodians.Take(3))
        {
            await custodian.Client.AcceptCustody(first.Tender, custodian.EncryptionKey);
        }

        var testedAt = host.Clock.GetUtcNow();
        var second = new TenderApiScenario(host) { Tender = new TenderId("LATER"), Day = TenderApiScenario.Published.AddMinutes(5) };
        await second.Publish(first);
        await host.WaitUntilIdle();
        var view = await first.Organiser.Client.Tender(second.Tender);
        await using var scope = host.App.Services.CreateAsyncScope();
        async Task<string> Tested(TenderView tender) =>
            string.Join(' ', (await scope.ServiceProvider.GetRequiredService<KeyTestQuery>().Of(tender)).Keys.Order());
        TenderView OpeningAt(DateTimeOffset at) => view with { Schedule = view.Schedule! with { Deadline = at, Opening = at } };

        // The revocation of an unregistered key would go unnoticed, so its test does not count.
        Assert.Equal("2", await Tested(view));
        await first.Tenderee.Client.AddCertificate(first.Custodians[0].Encryption);
        await first.Supervisor.Client.AddCertificate(first.Custodians[2].Encryption);
        Assert.Equal("1 2 3", await Tested(view));
        Assert.True((await CustodyItem(scope, first.Custodians[0])).IsOptional);
        Assert.Contains($"验证记录见 {first.Tender}", await ReadPage(host, second.Tender), StringComparison.Ordinal);
        Assert.Equal("", await Tested(OpeningAt(first.Custodians[0].Encryption.NotAfter.AddDays(1))));

        var (revoking, replacing) = (first.Custodians[0], first.Custodians[2]);
        await revoking.Client.Execute(revoking.Party, new RevokeCertificate(revoking.Encryption.Id, "遗失"));
        await replacing.Client.SucceedKey((await CentreHost.Certify(replacing.Client, "测试保管人", replacing.Party.Value)).Identity);
        Assert.Equal("2", await Tested(view));
        Assert.False((await CustodyItem(scope, revoking)).IsOptional);

        var lapse = testedAt.AddDays(KeyTestQuery.ValidDays);
        host.Clock.MoveTo(lapse.AddMinutes(-1));
        Assert.Equal("2", await Tested(OpeningAt(lapse.AddDays(1))));
        host.Clock.MoveTo(lapse.AddMinutes(1));
        Assert.Equal(("", "2"), (await Tested(OpeningAt(lapse.AddDays(1))), await Tested(view)));
    }

    private static async Task<string> ReadPage(CentreHost host, TenderId tender)
    {
        using var http = new HttpClient { BaseAddress = host.Url };
        return System.Net.WebUtility.HtmlDecode(await http.GetStringAsync(new Uri($"/tenders/{tender}", UriKind.Relative)));
    }

    private static async Task<InboxItem> CustodyItem(AsyncServiceScope scope, TestUser custodian)
    {
        var party = (await scope.ServiceProvider.GetRequiredService<UserDirectory>().View(custodian.Party, default))!;
        var user = new CurrentUser(new AuthenticatedUser(custodian.Party, custodian.Identity.Certificate.Id), party, [Role.Custodian]);
        var items = await scope.ServiceProvider.GetRequiredService<Inbox>().Of(user, CancellationToken.None);
        return items.Single(item => item.Command == "accept_custody");
    }
}
