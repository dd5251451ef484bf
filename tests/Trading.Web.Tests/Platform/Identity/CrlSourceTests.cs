using Microsoft.Extensions.DependencyInjection;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Silo.Revocations;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Identity;

public sealed class CrlSourceTests
{
    [Fact]
    public async Task CRL_partitions_are_fetched_only_from_allowed_hosts_and_other_lists_come_from_the_folder()
    {
        var lists = new Dictionary<string, byte[]>();
        await using var allowed = await SimulatedHttpService.Start(http => http.Response.Body.WriteAsync(lists[http.Request.Path.Value!]).AsTask());
        await using var other = await SimulatedHttpService.Start(() => "");
        var folder = Directory.CreateTempSubdirectory("trading-crls-").FullName;
        await using var host = await CentreHost.StartNew($"--Revocations:Hosts={allowed.Url}", $"--Revocations:Folder={folder}", "--Revocations:Grace=00:00:00");
        var (ca, crlService, now) = (host.Keys.TestCa!, host.App.Services.GetRequiredService<CrlRefreshService>(), host.Clock.GetUtcNow());
        var bidder = await new TenderApiScenario(host).NewBidder(1);
        var certificates = new List<Certificate>();
        foreach (var point in new[] { $"{allowed.Url}/2.crl", $"{allowed.Url}/1.crl", $"{other.Url}/3.crl" })
        {
            var certificate = ca.Issue("测试同事", bidder.Party.Value, Sm2PrivateKey.Generate(CentreHost.Entropy).PublicKey, CertificateUsage.Sign, now, point);
            await bidder.Client.AddCertificate(certificate);
            certificates.Add(certificate);

            // These CRL partitions do not state their own distribution point, but must still not overwrite each other.
            lists[new Uri(point).AbsolutePath] = ca.ListRevoked([(certificate.Serial, new RevokedCertificate(now, null))], now, now.AddDays(1));
        }

        Assert.Empty(allowed.Requests);
        await crlService.Fetch(default);
        Assert.Equal([true, true, false], certificates.Select(one => crlService.Now.Of(one) is not null));
        Assert.Contains("Revocations:Folder", Assert.Single(await crlService.GetOverdueSources()).Cause, StringComparison.Ordinal);

        crlService.RecordUse(certificates[0]);
        await File.WriteAllBytesAsync(Path.Combine(folder, "3.crl"), lists["/3.crl"]);
        await crlService.Fetch(default);
        Assert.All(certificates, one => Assert.NotNull(crlService.Now.Of(one)));
        Assert.Empty(await crlService.GetOverdueSources());
        Assert.Equal(["/1.crl", "/2.crl", "/1.crl", "/2.crl"], allowed.Requests.Select(request => request.Target));
        Assert.Empty(other.Requests);
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task The_test_CAs_list_is_not_overdue_when_the_clock_jumps_a_year_during_its_download()
    {
        await using var host = await CentreHost.StartNew(builder => builder.Services.ConfigureHttpClientDefaults(
            client => client.AddHttpMessageHandler(services => new ClockJumpHandler((TestClock)services.GetRequiredService<TimeProvider>()))));
        var crlService = host.App.Services.GetRequiredService<CrlRefreshService>();

        await crlService.Fetch(default);

        var register = await crlService.GetRegister();
        Assert.Equal(365, (host.Clock.GetUtcNow() - Assert.Single(register.Lists.Values).ThisUpdate).Days);
        Assert.Empty(register.Missed);
    }

    private sealed class ClockJumpHandler(TestClock clock) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            clock.Advance(TimeSpan.FromDays(365));
            return response;
        }
    }
}
