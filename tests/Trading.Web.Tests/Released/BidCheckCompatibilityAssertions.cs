using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Trading.Client;
using Trading.Evaluation.Clearing;
using Trading.Web.Tendering.Clearings;
using Trading.Web.Tests.Platform.OpenApi;

namespace Trading.Web.Tests.Released;

/// <summary>
/// Asserts that every released client library can read a lot's bid checking report. Those libraries reject unknown JSON
/// members, so the report is serialised for each library's request headers and validated against that release's OpenAPI
/// document.
/// </summary>
internal static class BidCheckCompatibilityAssertions
{
    private const string Route = "/api/tenders/{tender}/lots/{lot}/clearing";

    public static void AssertEveryLibraryReads(ClearedLot current)
    {
        var skipped = current.Bids.Sum(bid => bid.Skipped?.Length ?? 0);
        Assert.NotEqual(0, skipped);
        foreach (var (release, accept) in new[] { ("", null), ("e66d356", "*/*"), ("4ea24d56", "*/*") })
        {
            var request = new DefaultHttpContext().Request;
            (request.Headers["Trading-Role"], request.Headers.Accept) = ("Supervisor", accept);
            var json = LegacyBidCheckSerializer.ToJson(current, request, servesSecondRelease: release == "e66d356");

            var exchange = new CapturedHttpExchange("GET", Route, 200, "application/json") { Answer = json };
            Assert.Empty(new OpenApiValidator(ApiChangesTests.Released(release)).Violations(exchange));
            var old = ClearedLot.Parse(json);
            Assert.Equal(
                release == "4ea24d56" ? (skipped, 0) : (0, skipped),
                (old.Bids.Sum(bid => bid.Skipped?.Length ?? 0), old.Findings().Count(one => one.Finding is { Case: "not_checked", Severity: Severity.Yellow })));
            Assert.Equal(current.Bids.Select(bid => bid.Reds()), old.Bids.Select(bid => bid.Reds()));
        }

        var later = JsonNode.Parse(current.ToCanonicalJson())!;
        later["bids"]![0]!["added_later"] = 1;
        Assert.Equal(current.ToCanonicalJson(), ClearedLot.ParseResponse(JsonSerializer.SerializeToUtf8Bytes(later)).ToCanonicalJson());

        var finding = later["bids"]!.AsArray().SelectMany(bid => bid!["findings"]!.AsArray()).First()!;
        finding["severity"] = "added_later";
        var read = ResponseJson.ReadBidChecks(JsonSerializer.SerializeToUtf8Bytes(later));
        Assert.Single(read.Findings(), one => !Enum.IsDefined(one.Finding.Severity));
    }
}
