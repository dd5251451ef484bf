using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Trading.Client;
using Trading.Grains.House;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults;

public sealed class OpeningReadinessTests
{
    [Fact]
    public async Task A_bid_that_is_damaged_before_the_opening_is_repaired_and_opens()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var bids = await SubmitBids(scenario);
        var backup = Directory.CreateTempSubdirectory("trading-backup-");
        Assert.Equal(0, Run("--backup"));
        var path = Directory.GetFiles(host.Data, $"{bids[0].Files[^1].Digest}", SearchOption.AllDirectories).Single();
        var bytes = await File.ReadAllBytesAsync(path);
        bytes[^1] ^= 1;
        await File.WriteAllBytesAsync(path, bytes);
        await scenario.Close();

        await AssertRefused("SealedBidDamaged", () => BeginOpening(scenario));
        Assert.Equal([HealthStatus.Degraded], await Health(host, HealthComponent.Documents));
        Assert.Equal((0, 0), (Run("--verify-backup"), Run("--repair")));
        await BeginOpening(scenario);
        await scenario.RunToPriceReading(bids.Select(bid => bid.Bidder));

        Assert.Equal(3, (await scenario.Tenderee.Client.Opening(scenario.Tender, TenderApiScenario.Lot))!.Rows.Count(row => row.Price is not null));
        Assert.Equal([HealthStatus.Healthy], await Health(host, HealthComponent.Documents));
        backup.Delete(recursive: true);

        int Run(string command) =>
            StorageMaintenanceCommand.Run([command, backup.FullName, "--data", host.Data], TextWriter.Null, TextWriter.Null, TimeProvider.System);
    }

    [Fact]
    public async Task A_bid_opening_is_refused_if_the_centres_signing_certificate_is_about_to_expire()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.BidsSubmitted);
        await using var host = scenario.Host;
        var end = host.Keys.Centre.Signing.NotAfter;
        await scenario.Close();
        Assert.All(await Health(host, HealthComponent.Certificates, HealthComponent.Custodians, HealthComponent.Signing), one => Assert.Equal(HealthStatus.Healthy, one));
        host.Clock.MoveTo(end.AddDays(-29));
        Assert.Equal([HealthStatus.Degraded], await Health(host, HealthComponent.Certificates));

        host.Clock.MoveTo(end.AddMinutes(-29));
        await AssertRefused("CentreCertificateExpires", () => BeginOpening(scenario));
        Assert.Equal(
            [HealthStatus.Unhealthy, HealthStatus.Healthy, HealthStatus.Healthy],
            await Health(host, HealthComponent.Certificates, HealthComponent.Custodians, HealthComponent.Signing));

        // Advance further, to when the custodians' certificates expire. They outlast the centre's certificates, which
        // the test CA backdates.
        host.Clock.MoveTo(scenario.Custodians[^1].Identity.Certificate.NotAfter);
        Assert.Equal([HealthStatus.Unhealthy, HealthStatus.Unhealthy], await Health(host, HealthComponent.Signing, HealthComponent.Custodians));
    }

    [Fact]
    public async Task A_tender_cannot_be_published_until_enough_custodians_have_renewed_their_expiring_certificates()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new TenderApiScenario(host) { Day = TenderApiScenario.Published.AddDays(714) };
        await scenario.Register();
        var notice = await scenario.Notice();

        foreach (var custodian in new[] { scenario.Custodians[0], scenario.Custodians[2] })
        {
            await AssertRefused("CustodianCertificatesExpire", () => scenario.Organiser.Client.Execute(scenario.Tender, notice));
            var old = custodian.Identity.Certificate;
            await custodian.Client.AddCertificate(host.Keys.TestCa!.Issue(old.CommonName, old.CreditCode, old.PublicKey, old.Usage, scenario.Day));
        }

        await scenario.Organiser.Client.Execute(scenario.Tender, notice);
        host.Clock.Advance(TimeSpan.FromDays(8));
        Assert.Equal([HealthStatus.Degraded], await Health(host, HealthComponent.Custodians));
    }

    private static async Task<List<SealedBid>> SubmitBids(TenderApiScenario scenario)
    {
        scenario.Host.Clock.Advance(TimeSpan.FromHours(2));
        var bids = new List<SealedBid>();
        for (var i = 1; i <= 3; i++)
        {
            bids.Add(await scenario.Seal(await scenario.NewBidder(i), 1, 900_000_000 + i));
            await bids[^1].Submit();
        }

        return bids;
    }

    private static async Task BeginOpening(TenderApiScenario scenario) =>
        await scenario.Organiser.Client.BeginOpening(scenario.Tender, TenderApiScenario.Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);

    private static async Task AssertRefused(string code, Func<Task> command) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<CentreRefusedException>(command)).Problem.Code);

    private static async Task<HealthStatus[]> Health(CentreHost host, params HealthComponent[] parts)
    {
        var report = await host.App.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync();
        return Array.ConvertAll(parts, part => report.Entries[$"{part}"].Status);
    }
}
