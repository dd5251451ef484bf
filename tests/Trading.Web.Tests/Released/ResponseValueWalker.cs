using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace Trading.Web.Tests.Released;

/// <summary>One step into a response: a member of an object, or an item of a list if the name is null.</summary>
/// <param name="Owner">The schema that declares the member.</param>
/// <param name="IsOptional">Whether the released client can do without it.</param>
/// <param name="Kind">The discriminator and kind of the object that has the member, if it is polymorphic.</param>
internal sealed record ResponseStep(string Owner, string? Name, bool IsOptional, (string Name, string Value)? Kind);

/// <summary>An enum value or kind of today, at a place in a response that a released client reads.</summary>
/// <param name="Known">The values that the client knows there.</param>
/// <param name="Discriminator">The member that names the kind; null for an enum.</param>
internal sealed record ResponseValue(
    ImmutableList<ResponseStep> Path, string Schema, string Name, IReadOnlyList<string> Known, string? Discriminator)
{
    /// <summary>Returns a response that has only this value and the objects and lists around it.</summary>
    public JsonNode ToResponse() => Path.Reverse().Aggregate(
        Discriminator is null ? (JsonNode)Name : new JsonObject { [Discriminator] = Name }, Wrap);

    private static JsonNode Wrap(JsonNode inner, ResponseStep step) => step switch
    {
        { Name: null } => new JsonArray(inner),
        { Kind: { } kind } => new JsonObject { [kind.Name] = kind.Value, [step.Name] = inner },
        _ => new JsonObject { [step.Name] = inner },
    };
}

/// <summary>Finds today's enum values and kinds in the parts of a response that an earlier release describes.</summary>
internal sealed class ResponseValueWalker(JsonNode released, JsonNode current)
{
    public IEnumerable<ResponseValue> ValuesOf(JsonNode then, JsonNode now) => Walk(then, now, "", [], null);

    private IEnumerable<ResponseValue> Walk(
        JsonNode then, JsonNode now, string owner, ImmutableList<ResponseStep> path, (string, string)? kind)
    {
        if (NameOf(now) is { } name && NameOf(then) is { } oldName)
        {
            var isRecursive = path.Exists(step => step.Owner == name);
            return isRecursive ? [] : Walk(SchemaOf(released, oldName), SchemaOf(current, name), name, path, kind);
        }

        if (now["enum"] is JsonArray values)
        {
            string[] known = [.. then["enum"]!.AsArray().GetValues<string>()];
            return values.GetValues<string>().Select(value => new ResponseValue(path, owner, value, known, null));
        }

        return now["discriminator"] is { } family
            ? WalkKinds(then["discriminator"]!["mapping"]!.AsObject(), family, owner, path)
            : PartsOf(then, now, owner, kind).SelectMany(part => Walk(part.Then, part.Now, owner, path.Add(part.Step), null));
    }

    private IEnumerable<ResponseValue> WalkKinds(
        JsonObject known, JsonNode family, string owner, ImmutableList<ResponseStep> path)
    {
        var discriminator = (string)family["propertyName"]!;
        foreach (var (kind, reference) in family["mapping"]!.AsObject())
        {
            yield return new(path, owner, kind, [.. known.Select(one => one.Key)], discriminator);
            var inner = known[kind] is { } old
                ? Walk(OwnPart(released, old), OwnPart(current, reference!), owner, path, (discriminator, kind))
                : [];
            foreach (var value in inner)
            {
                yield return value;
            }
        }
    }

    private static IEnumerable<(ResponseStep Step, JsonNode Then, JsonNode Now)> PartsOf(
        JsonNode then, JsonNode now, string owner, (string, string)? kind)
    {
        foreach (var (keyword, name) in new[] { ("items", null), ("additionalProperties", "key") })
        {
            if (then[keyword] is JsonObject old && now[keyword] is JsonObject same)
            {
                yield return (new(owner, name, IsOptional: true, null), NotNull(old), NotNull(same));
            }
        }

        var required = then["required"]?.AsArray().GetValues<string>() ?? [];
        foreach (var (name, old) in then["properties"]?.AsObject() ?? [])
        {
            var isOptional = !required.Contains(name) && old!["x-always-answered"] is null;
            yield return (new(owner, name, isOptional, kind), old!, now["properties"]![name]!);
        }
    }

    private static JsonNode NotNull(JsonNode schema) => schema["oneOf"]?[0] ?? schema;

    private static JsonNode OwnPart(JsonNode document, JsonNode reference) =>
        SchemaOf(document, ((string)reference!).Split('/')[^1])["allOf"]![1]!;

    private static string? NameOf(JsonNode schema) => ((string?)schema["$ref"])?.Split('/')[^1];

    private static JsonNode SchemaOf(JsonNode document, string name) => document["components"]!["schemas"]![name]!;
}
