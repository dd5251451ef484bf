using System.IO.Compression;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;

namespace Trading.Web.Tests.Released;

/// <summary>Compares the current OpenAPI description with those of earlier releases.</summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed class ApiChangesTests
{
    private const string Head = """
        # API changes

        Additions to `/api/openapi.json` since version 1.1. A test generates this page by comparing the two
        descriptions. It fails if an operation, parameter, role, field, request value or refusal code is removed or changed, if
        a request has a new required input, or if a required response field becomes optional.


        """;

    private const string Bid = "paths|/api/tenders/{tender}/acts/submit_bid";
    private const string Types = "components|schemas";

    private static readonly Lazy<Task<ApiChanges>> Changes = new(async () => new ApiChanges(Released(), JsonNode.Parse((await ApiContract.Served.Description()).Json)!));

    [Fact]
    public async Task The_API_has_no_breaking_change_since_the_first_release()
    {
        var breaks = (await Changes.Value).BreakingChanges;

        Assert.True(breaks.Count == 0, string.Join('\n', breaks));
    }

    [Theory]
    [InlineData("e66d356")]
    [InlineData("4ea24d56")]
    [InlineData("8d31a34b")]
    [InlineData("45856621")]
    public async Task The_current_API_has_no_breaking_change_compared_with_each_listed_release(string commit)
    {
        var breaks = new ApiChanges(Released(commit), JsonNode.Parse((await ApiContract.Served.Description()).Json)!).BreakingChanges;

        Assert.True(breaks.Count == 0, string.Join('\n', breaks));
    }

    [Fact]
    public async Task The_API_changes_page_is_up_to_date()
    {
        var page = Head.ReplaceLineEndings("\n") + (await Changes.Value).AdditionsAsMarkdown();
        if (!File.Exists(PagePath()) || await File.ReadAllTextAsync(PagePath()) != page)
        {
            await File.WriteAllTextAsync(PagePath(), page);
            Assert.Fail("docs/reference/api-changes.md did not hold the changes; it was regenerated. Review and commit it.");
        }
    }

    [Theory]
    [InlineData(Bid, null, "submit_bid: POST /api/tenders/{tender}/acts/submit_bid is gone")]
    [InlineData(Bid + "|post|x-final", "true", "submit_bid: needs step_up now")]
    [InlineData(Bid + "|post|x-roles", """["agency"]""", "submit_bid: the role bidder is gone")]
    [InlineData("paths|/api/tenders/{tender}|get|security", null, "tender: needs a login now")]
    [InlineData(Types + "|ActAnswer|properties|receipts", null, "ActAnswer: the member receipts is gone")]
    [InlineData(Types + "|ActAnswer|required", """["events"]""", "ActAnswer: the member receipts may be left out now")]
    [InlineData(Types + "|DocumentState|properties|size", """{"type":"string"}""", "DocumentState.size: was integer int64, is string")]
    [InlineData(Types + "|SubmitBidRequest|properties|lot|$ref", "\"#/components/schemas/TenderId\"", "SubmitBidRequest.lot: its type LotId is called TenderId now")]
    [InlineData(Types + "|SubmitBidAct|required", """["command_id","command","step_up"]""", "SubmitBidAct: the member step_up is required now")]
    [InlineData(Types + "|DocumentClass|enum", """["public","restricted"]""", "DocumentClass: the value sealed is gone")]
    [InlineData(Types + "|RefusalCode|x-codes|428", null, "the refusal StepUpNeeded (428) is gone")]
    public void A_breaking_change_is_detected(string jsonPath, string? value, string expectedMessage)
    {
        var (now, steps) = (Released(), jsonPath.Split('|'));
        var parent = steps[..^1].Aggregate(now, (node, step) => node[step]!).AsObject();
        parent.Remove(steps[^1]);
        if (value is not null)
        {
            parent[steps[^1]] = JsonNode.Parse(value);
        }

        Assert.Equal(expectedMessage, Assert.Single(new ApiChanges(Released(), now).BreakingChanges));
    }

    internal static JsonNode Released(string folder = "")
    {
        using var json = new GZipStream(File.OpenRead(Path.Combine(AppContext.BaseDirectory, "vectors/released", folder, "openapi.json.gz")), CompressionMode.Decompress);
        return JsonNode.Parse(json)!;
    }

    private static string PagePath([CallerFilePath] string file = "") => Path.Combine(Path.GetDirectoryName(file)!, "..", "..", "..", "docs", "reference", "api-changes.md");
}
