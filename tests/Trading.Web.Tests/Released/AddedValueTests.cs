using System.Text.Json.Nodes;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.OpenApi;

namespace Trading.Web.Tests.Released;

/// <summary>
/// Released client libraries throw on an enum value or kind that they do not know. These tests put each of today's
/// values at each place of each response, and compare what a client gets with its release's own OpenAPI description.
/// </summary>
public sealed class AddedValueTests
{
    /// <summary>The required members for whose value nothing can be omitted, with the reason.</summary>
    private static readonly string[] Accepted =
    [
        // Only the library of 1.1 is affected, which cannot take part in negotiations.
        "EvaluationView.stage=talks", "EvaluationView.stage=last_offers", "EvaluationView.stage=offer_release",

        // Only a department holds a tender.
        "TenderView.desk=printer",
    ];

    [Theory]
    [InlineData("1.1", "")]
    [InlineData("1.2", "e66d356")]
    [InlineData("1.3", "4ea24d56")]
    [InlineData("1.4", "8d31a34b")]
    [InlineData("1.5", "45856621")]
    public async Task A_released_client_gets_every_value_that_it_knows_and_no_other(string version, string folder)
    {
        var filter = new AddedValueFilter(Version.Parse(version));
        var (faults, count) = (new SortedSet<string>(StringComparer.Ordinal), 0);
        foreach (var (endpoint, value) in await ValuesReadBy(ApiChangesTests.Released(folder)))
        {
            count++;
            if (FindFault(filter, endpoint, value) is { } fault)
            {
                faults.Add(fault);
            }
        }

        Assert.True(count > 500, $"Only {count} values were tried.");
        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    [Theory]
    [InlineData("""{"other_method":{"kind":"steps"},"validity_days":90}""", "1.4", """{"validity_days":90}""")]
    [InlineData("""{"other_method":{"kind":"pass_or_fail","corrections":["total_first"]}}""", "1.2", "{}")]
    [InlineData("""{"ranking":{"tie_breaks":["lottery","criteria_descending"]}}""", "1.3", "{}")]
    public void A_method_is_omitted_whole_and_never_becomes_another(string terms, string version, string expected)
    {
        var json = JsonNode.Parse(terms)!;

        Assert.True(new AddedValueFilter(Version.Parse(version)).Apply(json, typeof(LotTerms)));
        Assert.Equal(expected, json.ToJsonString());
    }

    [Fact]
    public void A_report_is_never_shown_without_its_method()
    {
        var json = JsonNode.Parse("""{"stage":"signing","report":{"method":{"other_method":{"kind":"steps"}}}}""")!;

        Assert.True(new AddedValueFilter(new(1, 4)).Apply(json, typeof(EvaluationView)));
        Assert.Equal("""{"stage":"signing"}""", json.ToJsonString());
    }

    [Fact]
    public void No_method_has_a_substitute() => Assert.DoesNotContain(
        AddedValues.All, value => value.Type == typeof(EvaluationMethod) && value.Broader is not null);

    /// <summary>Lists the values in the JSON responses of the operations that a description has.</summary>
    internal static async Task<IEnumerable<(ApiEndpoint Endpoint, ResponseValue Value)>> ValuesReadBy(JsonNode? released)
    {
        var current = JsonNode.Parse((await ApiContract.Served.Description()).Json)!;
        var walker = new ResponseValueWalker(released ??= current, current);
        return
            from endpoint in ApiEndpointCatalog.All
            let then = ResponseOf(released, endpoint)
            where endpoint.Answer is not null && then is not null
            from value in walker.ValuesOf(then, ResponseOf(current, endpoint)!)
            select (endpoint, value);
    }

    private static JsonNode? ResponseOf(JsonNode document, ApiEndpoint endpoint)
    {
        var path = document["paths"]![OpenApiOperationBuilder.PathOf(endpoint.Path)];
        return path?[endpoint.Method.ToLowerInvariant()]?["responses"]!.AsObject()
            .Where(response => response.Key[0] == '2')
            .Select(response => response.Value!["content"]?[OpenApiOperationBuilder.Json]?["schema"])
            .FirstOrDefault(schema => schema is not null);
    }

    private static string? FindFault(AddedValueFilter filter, ApiEndpoint endpoint, ResponseValue value)
    {
        var (response, subject) = (value.ToResponse(), $"{value.Schema} {value.Name}");
        var isReadable = filter.Apply(response, endpoint.Answer!);
        if (value.Known.Contains(value.Name))
        {
            var isUnchanged = isReadable && JsonNode.DeepEquals(response, value.ToResponse());
            return isUnchanged ? null : $"{subject} is withheld from a release that knows it.";
        }

        if (!isReadable)
        {
            // No released library calls this operation, and a signed report must not lose a part.
            var isWholeReport = endpoint.Name == "report";
            var place = $"{value.Path[^1].Owner}.{value.Path[^1].Name}={value.Name}";
            return isWholeReport || Accepted.Contains(place)
                ? null
                : $"{place} makes {endpoint.Name} unreadable: give it a broader value.";
        }

        foreach (var step in value.Path)
        {
            var next = step.Name is null ? response.AsArray().FirstOrDefault() : response[step.Name];
            if (next is null)
            {
                return step.IsOptional ? null : $"{subject} removes {step.Owner}.{step.Name}, which the release requires.";
            }

            response = next;
        }

        var received = (string?)(value.Discriminator is null ? response : response[value.Discriminator]);
        return value.Known.Contains(received) ? null : $"{subject} is new: list it in {nameof(AddedValues)}.";
    }
}
