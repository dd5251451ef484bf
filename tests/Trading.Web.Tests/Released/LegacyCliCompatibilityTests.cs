using System.Net.Http.Headers;
using Trading.Grains.Shell;
using Trading.Web.Tests.Platform.OpenApi;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Released;

/// <summary>
/// The first release's <c>trading</c> CLI rejects unknown JSON members. These tests send requests as that CLI does and
/// validate the responses against that release's OpenAPI document.
/// </summary>
public sealed class LegacyCliCompatibilityTests
{
    private const string Tender = "/api/tenders/{tender}";
    private const string Lot = Tender + "/lots/{lot}";

    private readonly OpenApiValidator _released = new(ApiChangesTests.Released());

    [Fact]
    public async Task The_first_released_CLI_can_read_a_current_tender_from_bidding_to_prices()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        TestUser[] bidders = [await scenario.NewBidder(1), await scenario.NewBidder(2), await scenario.NewBidder(3)];
        foreach (var (index, bidder) in bidders.Index())
        {
            await (await scenario.Seal(bidder, 1, 900_000_000 + index)).Submit();
        }

        Assert.Empty(await Violations(host, bidders[0], Role.Bidder, accept: null, Tender, $"{Tender}/mine", "/api/me"));
        Assert.Contains(await Violations(host, bidders[0], Role.Bidder, "application/json", Tender), fault => fault.Contains("$.documents.authority", StringComparison.Ordinal));

        await scenario.Close();
        await scenario.Organiser.Client.BeginOpening(scenario.Tender, TenderApiScenario.Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        await bidders[0].Client.FetchForRelease(scenario.Tender, TenderApiScenario.Lot);
        Assert.Empty(await Violations(host, bidders[0], Role.Bidder, accept: null, Tender, $"{Tender}/mine", $"{Lot}/release-kit"));

        await scenario.RunToPriceReading(bidders);
        Assert.Empty(await Violations(host, scenario.Custodians[0], Role.Custodian, accept: null, Tender, $"{Tender}/mine", $"{Lot}/opening"));
    }

    private async Task<List<string>> Violations(CentreHost host, TestUser user, Role role, string? accept, params string[] paths)
    {
        using var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", (await user.Client.Login(user.Identity)).Token);
        http.DefaultRequestHeaders.Add("Trading-Role", role.ToString());
        http.DefaultRequestHeaders.Accept.TryParseAdd(accept);
        var found = new List<string>();
        foreach (var path in paths)
        {
            var answer = await http.GetByteArrayAsync(
                path.Replace("{tender}", TenderApiScenario.Id.Value, StringComparison.Ordinal).Replace("{lot}", TenderApiScenario.Lot.Value, StringComparison.Ordinal));
            found.AddRange(_released.Violations(new CapturedHttpExchange("GET", path, 200, "application/json") { Answer = answer }));
        }

        return found;
    }
}
