using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.OpenApi;
using Trading.Web.Platform.Resources;
using Trading.Web.Tests.Client;
using Trading.Web.Tests.Platform.OpenApi;

namespace Trading.Web.Tests.Platform.Components;

/// <summary>Checks a form against its command's operation in the OpenAPI description.</summary>
internal sealed class CommandFormChecker(JsonNode document)
{
    /// <summary>The JSON that the script sends for each kind of field. <c>field-kinds.test.ts</c> checks it.</summary>
    private static readonly JsonNode Kinds =
        JsonNode.Parse(File.ReadAllText(Path.Combine(NodeJsProcess.TestsFolder, "field-kinds.json")))!;

    /// <summary>The kinds that may fill the types whose schemas do not rule out the others.</summary>
    private static readonly Dictionary<string, string[]> KindsByType = new()
    {
        ["Money"] = ["yuan", "yuan_change"], ["Day"] = ["date"],
    };

    private readonly OpenApiValidator _validator = new(document);

    public IEnumerable<string> ProblemsOf(CommandForm form)
    {
        var address = $"{form.Target.Route}/{form.Name}";
        var operation = document["paths"]!.AsObject()
            .Where(path => path.Key.EndsWith($"/{form.Name}", StringComparison.Ordinal))
            .FirstOrDefault(path => Regex.IsMatch(address, $"^{Regex.Replace(path.Key, @"\{\w+\}", "[^/]+")}$"))
            .Value?["post"];
        if (operation is null)
        {
            return [$"{address} is no route"];
        }

        var body = Resolve(operation["requestBody"]!["content"]![OpenApiOperationBuilder.Json]!["schema"]!);
        var request = Resolve(body["properties"]!["command"]!);
        return CheckRequests(form, request)
            .Concat(SentFields(form).SelectMany(field => CheckField(field, MemberOf(request, form, field))))
            .Concat(CheckConfirmation(form, isFinal: (bool?)operation["x-final"] == true))
            .Concat(CheckLabels(form)).Distinct();
    }

    private static IEnumerable<CommandFormField> SentFields(CommandForm form) =>
        form.Fields.Where(field => !field.IsForScript);

    /// <summary>Validates the request without the optional fields, and then with each value of each field.</summary>
    private IEnumerable<string> CheckRequests(CommandForm form, JsonNode request)
    {
        var schema = request.DeepClone();
        schema["required"] = OpenApiSchemaBuilder.StringArray(
            (request["required"]?.AsArray().GetValues<string>() ?? []).Except(form.ScriptAdds));
        var least = SentFields(form).Where(field => !field.IsOptional)
            .Aggregate(JsonNode.Parse(form.FixedJson)!, (json, field) => With(json, field, ValuesOf(field).First()));
        return SentFields(form).SelectMany(ValuesOf, (field, value) => With(least, field, value)).Prepend(least)
            .SelectMany(json =>
                _validator.SchemaErrors(schema, JsonSerializer.SerializeToElement(json), SchemaDirection.Request))
            .Concat(form.ScriptAdds.Where(name => request["properties"]![name] is null)
                .Select(name => $"{name} is no member"));
    }

    private IEnumerable<string> CheckField(CommandFormField field, JsonNode? member)
    {
        if (member is null)
        {
            return [$"{field.Name} is no member"];
        }

        var type = ((string?)member["$ref"])?.Split('/')[^1] ?? "";
        var fits = KindsByType.TryGetValue(type, out var kinds)
            ? kinds.Contains(field.Kind)
            : !KindsByType["Money"].Contains(field.Kind);
        return
        [
            .. fits ? [] : new[] { $"the kind {field.Kind} does not fit {field.Name}" },
            .. type == "PartyId" && field.Value is not null ? new[] { $"{field.Name} has a default party" } : [],
            .. field.Columns.SelectMany(column =>
                CheckField(column, member["items"] is { } row ? Resolve(row)["properties"]?[column.Name] : null)),
        ];
    }

    private static IEnumerable<string> CheckConfirmation(CommandForm form, bool isFinal)
    {
        if (form.IsFinal != isFinal)
        {
            yield return "the form and the route disagree on whether the command is final";
        }

        if (isFinal && form.Confirmation is null)
        {
            yield return "a final command needs a confirmation";
        }

        if (form.Confirmation is { Amount: null }
            && !form.Fields.Any(field => field is { Kind: "yuan", IsOptional: false }))
        {
            yield return "the confirmation names no amount";
        }
    }

    private static IEnumerable<string> CheckLabels(CommandForm form) =>
        from field in form.Fields
        from text in new[] { field.Label, field.Hint ?? "", field.Wrong }
        where !text.All(char.IsAscii) && !PageLocalizer.HasEnglish(text)
        select $"no English for: {text}";

    private static IEnumerable<JsonNode> ValuesOf(CommandFormField field) => field switch
    {
        { Kind: "rows" } =>
        [
            new JsonArray(new JsonObject(field.Columns.Select(column =>
                KeyValuePair.Create(column.Name, (JsonNode?)ValuesOf(column).First())))),
        ],
        { Kind: "selection", Choices: { } all } => [new JsonArray([.. all.Select(one => JsonNode.Parse(one.Value))])],
        { Kind: "yes" or "whole", Choices: { } all } => all.Select(one => JsonNode.Parse(one.Value)!),
        { Choices: { } all } => all.Select(one => (JsonNode)one.Value),
        _ => [Kinds[field.Kind]?["value"]!.DeepClone()
            ?? throw new InvalidOperationException($"Unknown kind {field.Kind}.")],
    };

    private static JsonNode With(JsonNode request, CommandFormField field, JsonNode value)
    {
        var (copy, path) = (request.DeepClone(), field.Name.Split('.'));
        path[..^1].Aggregate(copy, (parent, name) => parent[name] ??= new JsonObject())[path[^1]] = value;
        return copy;
    }

    /// <summary>Returns a field's schema. The form's fixed values select the subtype of a polymorphic member.</summary>
    private JsonNode? MemberOf(JsonNode request, CommandForm form, CommandFormField field)
    {
        var (schema, preset) = ((JsonNode?)request, JsonNode.Parse(form.FixedJson));
        foreach (var name in field.Name.Split('.'))
        {
            var parent = schema is null ? null : Resolve(schema);
            if (parent?["discriminator"]?["mapping"]![(string?)preset?["type"] ?? ""] is { } subtype)
            {
                parent = Named((string)subtype!)["allOf"]![1];
            }

            (schema, preset) = (parent?["properties"]?[name], (preset as JsonObject)?[name]);
        }

        return schema;
    }

    private JsonNode Resolve(JsonNode schema) => (string?)schema["$ref"] is { } reference ? Named(reference) : schema;

    private JsonNode Named(string reference) => document["components"]!["schemas"]![reference.Split('/')[^1]]!;
}
