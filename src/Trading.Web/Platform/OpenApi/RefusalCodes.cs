using System.Text.Json.Nodes;
using Trading.Web.Platform.Api;

namespace Trading.Web.Platform.OpenApi;

/// <summary>
/// The schema of refusal codes. It lists them without declaring an enum, so that older clients can still parse problems with new codes.
/// </summary>
internal static class RefusalCodes
{
    public const string Name = "RefusalCode";

    public static JsonObject Schema() => new()
    {
        ["type"] = "string",
        ["description"] =
            "A stable code that identifies why the request was refused. Later releases add codes: treat one that you do not know by its status. x-codes lists today's by status.",
        ["x-codes"] = new JsonObject(All().Distinct().Order(StringComparer.Ordinal).GroupBy(RefusalStatusCodes.Of).OrderBy(same => same.Key)
            .Select(same => KeyValuePair.Create($"{same.Key}", (JsonNode?)OpenApiSchemaBuilder.StringArray(same)))),
    };

    private static IEnumerable<string> All() =>
        DeclaredRefusals.Catalog.All.Select(definition => definition.Refusal.Code);
}
