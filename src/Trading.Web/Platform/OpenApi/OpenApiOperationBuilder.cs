using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Routing.Patterns;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Api;

namespace Trading.Web.Platform.OpenApi;

/// <summary>
/// Builds an OpenAPI operation from its endpoint definition, so that the description cannot differ from what is served.
/// </summary>
internal sealed class OpenApiOperationBuilder(OpenApiSchemaBuilder schemas)
{
    public const string Json = "application/json";
    public const string ProblemJson = "application/problem+json";

    private static readonly Dictionary<string, Type> IdTypes = typeof(TenderId).Assembly.GetExportedTypes().Where(ScalarSchemas.IsTextId)
        .Select(type => KeyValuePair.Create(JsonNamingPolicy.SnakeCaseLower.ConvertName(type.Name), type))
        .Append(new("digest_id", typeof(Digest))).Append(new("leaf_id", typeof(Digest))).ToDictionary(StringComparer.Ordinal);

    /// <summary>Converts a route pattern to an OpenAPI path.</summary>
    public static string PathOf(string pattern) => pattern.Replace("{**", "{", StringComparison.Ordinal);

    public JsonObject Of(ApiEndpoint endpoint, string tag)
    {
        var operation = new JsonObject
        {
            ["operationId"] = endpoint.Name,
            ["tags"] = OpenApiSchemaBuilder.StringArray([tag]),
            ["summary"] = endpoint.Chinese,
            ["description"] = $"{endpoint.English} For: {endpoint.Access}."
                + (endpoint.IsFinal ? " Final: needs step_up, a step-up/1 signature (step_up_challenge)." : ""),
        };
        if (endpoint.Access == RoleAccessRule.Anybody)
        {
            operation["security"] = new JsonArray(new JsonObject(), new JsonObject { ["token"] = new JsonArray() });
        }

        if (!endpoint.Access.Roles.IsEmpty)
        {
            operation["x-roles"] = JsonSerializer.SerializeToNode(endpoint.Access.Roles, GrainJson.Options);
        }

        if (endpoint.IsFinal)
        {
            operation["x-final"] = true;
        }

        if (new JsonArray([.. Parameters(endpoint)]) is { Count: > 0 } parameters)
        {
            operation["parameters"] = parameters;
        }

        if (Body(endpoint) is { } content)
        {
            operation["requestBody"] = new JsonObject { ["required"] = true, ["content"] = content };
        }

        operation["responses"] = Responses(endpoint);
        return operation;
    }

    /// <summary>Describes a webhook.</summary>
    public JsonObject Of(ApiWebhook webhook) => new()
    {
        ["summary"] = webhook.Chinese,
        ["description"] = webhook.English,
        ["security"] = new JsonArray(),
        ["parameters"] = new JsonArray([.. webhook.Headers.Select(Parameter)]),
        ["requestBody"] = new JsonObject { ["required"] = true, ["content"] = Content(Json, schemas.Of(webhook.Content, SchemaDirection.Answer)) },
        ["responses"] = new JsonObject
        {
            ["2XX"] = new JsonObject { ["description"] = "Taken." },
            ["default"] = new JsonObject { ["description"] = "Not taken: it comes again." },
        },
    };

    /// <summary>Returns the parameters and responses that operations share.</summary>
    public JsonObject SharedComponents() => new()
    {
        ["parameters"] = new JsonObject
        {
            ["TradingRole"] = Parameter(
                ApiRouteMapper.RoleHeader,
                "header",
                schemas.Of(typeof(Role), SchemaDirection.Request),
                "The role in which a person acts who holds several that may."),
            ["IfNoneMatch"] = Parameter("If-None-Match", "header", Text(), "The ETag of the answer that the caller has."),
        },
        ["responses"] = new JsonObject
        {
            ["Refused"] = Refusal(
                "Refused, or failed. 400: malformed; 401: log in; 403: not for this person; 404, 410: no such thing, or no longer; 409: not as things stand; 413: too large; "
                + "415: another media type; 422: not with this content; 428: a final act without step_up; 500, 502: the centre or its source failed."),
            ["TooManyRequests"] = Refusal("Too many. Nothing was done.", isTransient: true),
            ["Unavailable"] = Refusal("Not now. An act may have been recorded or not: send it again with the same command_id.", isTransient: true),
        },
    };

    private IEnumerable<JsonNode> Parameters(ApiEndpoint endpoint)
    {
        foreach (var part in RoutePatternFactory.Parse(endpoint.Path).Parameters)
        {
            var schema = IdTypes.TryGetValue($"{part.Name}_id", out var id) ? schemas.Of(id, SchemaDirection.Request) : Text();
            yield return Parameter(part.Name, "path", schema, part.IsCatchAll ? "The rest of the path, with its slashes as they are." : null, isRequired: true);
        }

        foreach (var (name, description) in endpoint.Query)
        {
            yield return Parameter(name, "query", Text(), description);
        }

        foreach (var header in endpoint.RequestHeaders)
        {
            yield return Parameter(header);
        }

        if (endpoint.HasETag)
        {
            yield return SharedComponents("parameters", "IfNoneMatch");
        }

        if (endpoint.Access == RoleAccessRule.Anybody ? endpoint.Answer == typeof(ActAnswer) : endpoint.Access.Roles.Length != 1)
        {
            yield return SharedComponents("parameters", "TradingRole");
        }
    }

    private JsonObject Parameter(ApiHeader header) =>
        Parameter(
            header.Name, "header", schemas.Of(header.Type, SchemaDirection.Request), header.Meaning, header.IsRequired);

    private JsonObject? Body(ApiEndpoint endpoint) =>
        endpoint.Content is { } content ? Content(Json, schemas.OfBody(content, endpoint.Name))
        : TakesBytes(endpoint) ? BinaryContent(endpoint)
        : null;

    private JsonObject Responses(ApiEndpoint endpoint)
    {
        var success = new JsonObject { ["description"] = "Done." };
        var content = endpoint.Answer is { } answer ? Content(Json, schemas.Of(answer, SchemaDirection.Answer))
            : endpoint.MediaType is not null ? BinaryContent(endpoint)
            : null;
        if (content is not null)
        {
            success["content"] = content;
        }

        if (endpoint.Events.Count > 0)
        {
            success["x-events"] = new JsonObject(endpoint.Events.Select(one =>
                KeyValuePair.Create(one.Name, (JsonNode?)schemas.Of(one.Data, SchemaDirection.Answer))));
        }

        if (endpoint.AnswerHeaders.Concat(endpoint.HasETag ? [ApiHeader.ETag] : []).ToArray() is { Length: > 0 } headers)
        {
            success["headers"] = Headers(headers);
        }

        var responses = new JsonObject { [content is null && endpoint.Method != "HEAD" ? "204" : "200"] = success };
        if (endpoint.HasETag)
        {
            responses["304"] = new JsonObject { ["description"] = "It is as the caller has it.", ["headers"] = Headers([ApiHeader.ETag]) };
        }

        if (endpoint.HasRanges)
        {
            responses["206"] = new JsonObject
            {
                ["description"] = "The bytes that the Range header requested, if the document supports ranges (Accept-Ranges).",
                ["content"] = BinaryContent(endpoint),
            };
            responses["416"] = new JsonObject
            {
                ["description"] = "The range starts beyond the end of the document. The body is empty.",
                ["content"] = BinaryContent(endpoint),
            };
        }

        if (endpoint.IsLive)
        {
            responses["404"] = endpoint.Path.StartsWith("/api/", StringComparison.Ordinal)
                ? new JsonObject
                {
                    ["description"] = "No such room.",
                    ["content"] = Content(ProblemJson, schemas.Of(typeof(RoomProblem), SchemaDirection.Answer))
                }
                : new JsonObject { ["description"] = "No such thing; a body is a page for people." };
        }
        else
        {
            responses["429"] = SharedComponents("responses", "TooManyRequests");
        }

        responses["503"] = SharedComponents("responses", "Unavailable");
        if (endpoint.AnswersUnavailable)
        {
            var either = Refusal("The centre does not serve.", isTransient: true);
            either["content"]![Json] = content![Json]!.DeepClone();
            responses["503"] = either;
        }

        responses["default"] = SharedComponents("responses", "Refused");
        return responses;
    }

    private JsonObject Refusal(string description, bool isTransient = false)
    {
        var response = new JsonObject
        {
            ["description"] = description,
            ["content"] = Content(ProblemJson, schemas.Of(typeof(Problem), SchemaDirection.Answer))
        };
        if (isTransient)
        {
            response["headers"] = Headers([ApiHeader.RetryAfter]);
        }

        return response;
    }

    private JsonObject Headers(IEnumerable<ApiHeader> headers) => new(headers.Select(header => KeyValuePair.Create(header.Name, (JsonNode?)new JsonObject
    {
        ["description"] = header.Meaning, ["required"] = header.IsRequired, ["schema"] = schemas.Of(header.Type, SchemaDirection.Answer),
    })));

    /// <summary>
    /// Whether an endpoint takes raw bytes as its request body. When an endpoint declares a response type
    /// (<c>Answer</c>), its <c>MediaType</c> describes the request instead of the response.
    /// </summary>
    private static bool TakesBytes(ApiEndpoint endpoint) => endpoint is { Method: not "GET", MediaType: not null, Answer: not null };

    /// <summary>
    /// Describes a request or response body that is a file. A JSON file gets an empty schema, because its format is
    /// defined elsewhere, for example by the OCDS standard.
    /// </summary>
    private static JsonObject BinaryContent(ApiEndpoint endpoint) => new(
        endpoint.OtherMediaTypes.Prepend(endpoint.MediaType!).Select(media => KeyValuePair.Create(
            media,
            (JsonNode?)new JsonObject
            {
                ["schema"] = media == Json ? []
                    : media is "text/plain" or "application/xml" ? Text() : ScalarSchemas.Formatted("string", "binary")
            })));

    private static JsonObject Parameter(string name, string location, JsonObject schema, string? description, bool isRequired = false)
    {
        var parameter = new JsonObject { ["name"] = name, ["in"] = location, ["schema"] = schema };
        if (isRequired)
        {
            parameter["required"] = true;
        }

        if (description is not null)
        {
            parameter["description"] = description;
        }

        return parameter;
    }

    private static JsonObject Content(string media, JsonObject schema) => new() { [media] = new JsonObject { ["schema"] = schema } };

    private static JsonObject SharedComponents(string kind, string name) => new() { ["$ref"] = $"#/components/{kind}/{name}" };

    private static JsonObject Text() => new() { ["type"] = "string" };
}

/// <summary>The error response of a live event stream: problem details (RFC 9457) without a refusal code.</summary>
internal sealed record RoomProblem(string Type, string Title, int Status);
