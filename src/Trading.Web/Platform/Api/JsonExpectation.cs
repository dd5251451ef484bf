using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using Trading.Evaluation;
using Trading.Grains.Shell;

namespace Trading.Web.Platform.Api;

/// <summary>Describes, in JSON terms, what was expected where a body failed to parse. It contains nothing from the input.</summary>
/// <param name="Missing">The required members that the object lacks; null if none.</param>
/// <param name="Expected">The expected form of the value, or of each missing member.</param>
internal sealed partial record JsonExpectation(string? Missing, string Expected)
{
    /// <summary>
    /// Describes the value that was expected at a JSON path; null if the body is not JSON or the path is not found.
    /// </summary>
    /// <param name="body">The raw body.</param>
    /// <param name="type">The type into which the body was to be deserialized.</param>
    /// <param name="path">The path of the error, such as <c>$.command.parts[0]</c>.</param>
    public static JsonExpectation? At(byte[] body, Type type, string path)
    {
        try
        {
            using var document = JsonDocument.Parse(body);
            return Follow(document.RootElement, InfoOf(type), path);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or ArgumentException)
        {
            // The body is not JSON, or a member name is not valid Unicode.
            return null;
        }
    }

    /// <summary>Describes the JSON form of a type.</summary>
    public static string Of(Type type) => Describe(InfoOf(type));

    private static JsonExpectation? Follow(JsonElement value, JsonTypeInfo info, string path)
    {
        foreach (Match step in PathSegments().Matches(path))
        {
            if (value.ValueKind == JsonValueKind.Array && info.ElementType is { } item
                && int.TryParse(step.Groups["index"].Value, CultureInfo.InvariantCulture, out var index) && index < value.GetArrayLength())
            {
                (value, info) = (value[index], InfoOf(item));
                continue;
            }

            var name = step.Groups["name"].Value;
            if (value.ValueKind != JsonValueKind.Object || info.Kind == JsonTypeInfoKind.None || !value.TryGetProperty(name, out var next))
            {
                return null;
            }

            if (ResolveDerivedType(value, info) is not { } chosen)
            {
                break;
            }

            if ((chosen.ElementType ?? chosen.Properties.FirstOrDefault(member => member.Name == name)?.PropertyType) is not { } inner)
            {
                return new(null, $"one of the members {Names(chosen.Properties.Where(IsDeserialized))}");
            }

            (value, info) = (next, InfoOf(inner));
        }

        return Of(value, info);
    }

    private static JsonExpectation Of(JsonElement value, JsonTypeInfo info)
    {
        if (value.ValueKind != JsonValueKind.Object || info.Kind != JsonTypeInfoKind.Object)
        {
            return new(null, Describe(info));
        }

        if (ResolveDerivedType(value, info) is not { } chosen)
        {
            var family = info.PolymorphismOptions!;
            var tag = family.TypeDiscriminatorPropertyName;
            return new(
                value.TryGetProperty(tag, out _) ? null : tag,
                $"{tag}: one of {string.Join(", ", family.DerivedTypes.Select(member => member.TypeDiscriminator))}");
        }

        JsonPropertyInfo[] missing = [.. chosen.Properties.Where(member => member.IsRequired && !value.TryGetProperty(member.Name, out _))];
        return missing.Length == 0 ? new(null, Describe(chosen))
            : new(Names(missing), string.Join("; ", missing.Select(member => $"{member.Name}: {Describe(InfoOf(member.PropertyType))}")));
    }

    /// <summary>Resolves a polymorphic type by the object's discriminator; null if that is missing or unknown.</summary>
    private static JsonTypeInfo? ResolveDerivedType(JsonElement value, JsonTypeInfo info) =>
        info.PolymorphismOptions is not { } family ? info
        : value.TryGetProperty(family.TypeDiscriminatorPropertyName, out var tag) && tag.ValueKind == JsonValueKind.String
            && family.DerivedTypes.FirstOrDefault(member => tag.ValueEquals(member.TypeDiscriminator as string)).DerivedType is { } type ? InfoOf(type)
        : null;

    private static string Describe(JsonTypeInfo info) => info switch
    {
        { PolymorphismOptions: { } family } => $"an object that says its {family.TypeDiscriminatorPropertyName}",
        { Kind: JsonTypeInfoKind.Object } =>
            info.Properties.Any(IsDeserialized)
                ? $"an object with {Names(info.Properties.Where(IsDeserialized))}"
                : "an empty object",
        { Kind: JsonTypeInfoKind.Enumerable } => $"a list, each {Describe(InfoOf(info.ElementType!))}",
        { Kind: JsonTypeInfoKind.Dictionary } => $"an object, each value {Describe(InfoOf(info.ElementType!))}",
        _ => Describe(info.Type),
    };

    private static string Describe(Type type)
    {
        if (type.IsEnum)
        {
            var values = Enum.GetValues(type).Cast<object>()
                .Select(value => JsonSerializer.SerializeToElement(value, GrainJson.Options));
            return $"one of {string.Join(", ", values)}";
        }

        if (type == typeof(bool))
        {
            return "true or false";
        }

        if (type == typeof(int))
        {
            return "a whole number of 32 bits";
        }

        if (type.IsPrimitive)
        {
            return "a whole number";
        }

        if (type == typeof(Money))
        {
            return "an amount in fen, as a whole number";
        }

        if (type == typeof(decimal))
        {
            return "a decimal as a string such as \"0.95\"";
        }

        if (type == typeof(DateTimeOffset))
        {
            return "a time such as 2026-11-20T01:02:03.456Z";
        }

        if (type == typeof(DateOnly))
        {
            return "a day such as 2026-11-20";
        }

        if (type == typeof(byte[]))
        {
            return "a string of Base64";
        }

        if (type == typeof(JsonElement))
        {
            return "an object";
        }

        return "a string";
    }

    private static bool IsDeserialized(JsonPropertyInfo member) => member.Set is not null || member.AssociatedParameter is not null;

    private static string Names(IEnumerable<JsonPropertyInfo> members) => string.Join(", ", members.Select(member => member.Name));

    private static JsonTypeInfo InfoOf(Type type) => GrainJson.Options.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);

    [GeneratedRegex(@"\.(?<name>[^.\[]+)|\[(?<index>[0-9]+)\]|\['(?<name>[^']*)'\]")]
    private static partial Regex PathSegments();
}
