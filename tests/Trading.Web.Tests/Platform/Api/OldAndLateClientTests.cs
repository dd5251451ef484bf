using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Trading.Client;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Api;

/// <summary>The guarantees of docs/integration/api.md for late retries and for clients older than the server.</summary>
public sealed class OldAndLateClientTests
{
    [Fact]
    public async Task Commands_retried_a_month_later_return_their_original_responses_with_no_effect()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidder = await scenario.NewBidder(1);
        using var handler = new ResponseRewritingHandler();
        using var client = host.Client(handler);
        await client.Login(bidder.Identity);
        await (await scenario.Seal(bidder with { Client = client }, 1, 900_000_001)).Submit();
        var withdrawal = ActReceipt.Parse(Assert.Single((await client.Withdraw(TenderApiScenario.Id, TenderApiScenario.Lot, 1)).Receipts));
        Assert.Equal("bid_withdrawn", withdrawal.Record.Act);
        await (await scenario.Seal(bidder, 2, 900_000_002)).Submit();

        // Advance 31 days, during which the bid deadline passes and the withdrawn first bid's files are destroyed.
        await host.Restart(() =>
        {
            host.Clock.Advance(TimeSpan.FromDays(31));
            return Task.CompletedTask;
        });
        using var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", (await bidder.Client.Login(bidder.Identity)).Token);
        Assert.Equal(2, handler.Commands.Count);
        foreach (var (path, body, answer) in handler.Commands)
        {
            using var again = await http.PostAsync(path, new StringContent(body, Encoding.UTF8, "application/json"));
            Assert.Equal((HttpStatusCode.OK, answer), (again.StatusCode, await again.Content.ReadAsStringAsync()));
        }

        var other = JsonNode.Parse(handler.Commands[1].Body)!;
        other["command"]!["lot"] = "2";
        using var reused = await http.PostAsync(handler.Commands[1].Path, new StringContent(other.ToJsonString(), Encoding.UTF8, "application/json"));
        Assert.Equal("CommandIdReused", await BrowserLikeHttpClient.CodeOf(reused));
        Assert.True(Assert.Single((await bidder.Client.Mine(TenderApiScenario.Id)).OwnBids) is { Version: 2, IsWithdrawn: false });
    }

    [Fact]
    public async Task The_client_tolerates_unknown_JSON_members_and_enum_values_but_not_another_type()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        using var handler = new ResponseRewritingHandler { Rewrite = answer => answer["of_a_later_release"] = new JsonObject() };
        using var client = host.Client(handler);
        Assert.Equal(TenderApiScenario.Id, (await client.Tender(TenderApiScenario.Id)).Id);
        Assert.Equal(404, (await Assert.ThrowsAsync<CentreRefusedException>(() => client.Tender(new("NONE")))).Problem.Status);

        handler.Rewrite = answer => answer["desk"] = "of_a_later_release";
        Assert.False(Enum.IsDefined((await client.Tender(TenderApiScenario.Id)).Desk));

        handler.Rewrite = answer => answer["desk"] = 1;
        var failure = await Assert.ThrowsAsync<JsonException>(() => client.Tender(TenderApiScenario.Id));
        Assert.Contains("unrecognized value at $.desk. If the centre runs a later release", failure.Message, StringComparison.Ordinal);
    }

    /// <summary>Records a tender's commands and responses, and can rewrite responses.</summary>
    private sealed class ResponseRewritingHandler() : DelegatingHandler(new HttpClientHandler())
    {
        public List<(string Path, string Body, string Answer)> Commands { get; } = [];

        public Action<JsonNode>? Rewrite { get; set; }

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            if (request.RequestUri!.AbsolutePath is var path && path.Contains("/acts/", StringComparison.Ordinal) && response.IsSuccessStatusCode)
            {
                Commands.Add((path, await request.Content!.ReadAsStringAsync(cancellationToken), await response.Content.ReadAsStringAsync(cancellationToken)));
            }

            if (Rewrite is not null)
            {
                var answer = JsonNode.Parse(await response.Content.ReadAsStringAsync(cancellationToken))!;
                Rewrite(answer);
                response.Content = new StringContent(answer.ToJsonString(), response.Content.Headers.ContentType);
            }

            return response;
        }
    }
}
