using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Trading.Client.Messages;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Api;

namespace Trading.Web.Platform.OpenApi;

/// <summary>An OpenAPI 3.1 document. It depends only on the code, so all installations of a release serve the same bytes.</summary>
/// <param name="Json">The document, UTF-8.</param>
/// <param name="Version">The document's <c>info.version</c>: the API version and a digest of the document.</param>
/// <param name="Gaps">Problems found while generating the schemas.</param>
internal sealed record ApiDescription(byte[] Json, string Version, ImmutableArray<string> Gaps)
{
    private const string Introduction =
        "The interface of a public resource trading centre (公共资源交易中心). Log in by signing the text of login_challenge, and send the token that login gives.\n\n"
        + "An act is one POST with a command_id that the caller makes: the same id with the same content is answered the same, and is done once.\n\n"
        + "A member without a value is left out of an answer, and is never null there, also where its words say null; only in a list or a map may a null keep a place. In a request, leave out what you do not "
        + "say: null is read as left out where a member has no default, and a member that is not known is refused. Where a type travels both ways, required names what a "
        + "request needs, and x-always-answered marks what every answer has beside that.\n\n"
        + "Later releases add operations, members of answers, values of enumerations and refusal codes: pass over what you do not know.";

    /// <summary>Generates the OpenAPI document for the endpoints.</summary>
    /// <param name="areas">
    /// The OpenAPI tags, each with the first path segments of the endpoints that it groups. An endpoint that no tag
    /// covers is tagged with its first path segment.
    /// </param>
    public static ApiDescription Of(IEnumerable<ApiEndpoint> endpoints, IReadOnlyList<ApiArea> areas, params IEnumerable<ApiWebhook> webhooks)
    {
        var schemas = new OpenApiSchemaBuilder(new XmlComments());
        var operations = new OpenApiOperationBuilder(schemas);
        var paths = new JsonObject();
        foreach (var endpoint in endpoints)
        {
            var first = endpoint.Path.Split('/', '.').First(segment => segment is not ("" or "api"));
            var path = paths[OpenApiOperationBuilder.PathOf(endpoint.Path)] ??= new JsonObject();
            path[endpoint.Method.ToLowerInvariant()] = operations.Of(endpoint, areas.FirstOrDefault(area => area.Segments.Contains(first))?.Name ?? first);
        }

        var calls = new JsonObject(webhooks.Select(webhook =>
            KeyValuePair.Create(webhook.Name, (JsonNode?)new JsonObject { ["post"] = operations.Of(webhook) })));
        var components = operations.SharedComponents();
        components["securitySchemes"] = SecuritySchemes();
        var named = components["schemas"] = schemas.All();
        named[RefusalCodes.Name] = RefusalCodes.Schema();
        named[nameof(Problem)]!["properties"]!["code"] = OpenApiSchemaBuilder.Reference(RefusalCodes.Name);

        var document = new JsonObject
        {
            ["openapi"] = "3.1.0",
            ["info"] = new JsonObject { ["title"] = "Trading", ["description"] = Introduction },
            ["servers"] = new JsonArray(new JsonObject { ["url"] = "/" }),
            ["security"] = new JsonArray(new JsonObject { ["token"] = new JsonArray() }, new JsonObject { ["cookie"] = new JsonArray() }),
            ["tags"] = new JsonArray([.. areas.Select(area => new JsonObject { ["name"] = area.Name, ["description"] = area.Words })]),
            ["paths"] = paths,
            ["webhooks"] = calls,
            ["components"] = components,
        };
        var version = $"1+{Digest.Of(Write(document)).ToString()[..12]}";
        document["info"]!["version"] = version;
        return new ApiDescription(Write(document), version, [.. schemas.Gaps]);
    }

    private static JsonObject SecuritySchemes() => new()
    {
        ["token"] = new JsonObject { ["type"] = "http", ["scheme"] = "bearer", ["description"] = "For programs: the token that the operation login gives." },
        ["cookie"] = new JsonObject
        {
            ["type"] = "apiKey", ["in"] = "cookie", ["name"] = "trading",
            ["description"] = "For the centre's own pages: what changes anything must come from its origin.",
        },
    };

    private static byte[] Write(JsonObject document) => JsonSerializer.SerializeToUtf8Bytes(document, GrainJson.Options);
}

/// <summary>An OpenAPI tag, which groups related endpoints.</summary>
/// <param name="Segments">The first path segments, after <c>/api</c>, of the endpoints that get this tag.</param>
internal sealed record ApiArea(string Name, string Words, params ImmutableArray<string> Segments);

/// <summary>An outgoing request that the centre sends to a registered URL.</summary>
internal sealed record ApiWebhook(string Name, string Chinese, string English, Type Content, params ImmutableArray<ApiHeader> Headers);
