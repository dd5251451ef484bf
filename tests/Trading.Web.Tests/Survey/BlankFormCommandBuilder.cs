using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Web.Tests.Survey;

/// <summary>
/// Builds the command that a form would send if the user typed nothing. The command is well formed and carries the
/// form's preset values, so it reaches the server's permission checks, but its blank fields keep it from succeeding.
/// </summary>
internal sealed class BlankFormCommandBuilder
{
    private readonly IReadOnlyDictionary<string, string> _presets;

    /// <summary>The blank members so far, each with the form's fixed value for it, or null if it has none.</summary>
    private readonly List<JsonNode?> _blanks = [];

    private BlankFormCommandBuilder(IReadOnlyDictionary<string, string> presets) => _presets = presets;

    /// <summary>
    /// Builds the command as JSON with all user input left blank. Returns null if the command takes no user input,
    /// because sending it could succeed and change the test's state. For the same reason, the form's fixed values are
    /// left out if they would fill every blank.
    /// </summary>
    public static JsonNode? Of(Type command, IReadOnlyDictionary<string, string> presets)
    {
        var blank = new BlankFormCommandBuilder(presets);
        var content = JsonNode.Parse(presets.GetValueOrDefault("content", "{}")) as JsonObject;
        var result = blank.Make(command, null, content);
        if (content is not null && blank._blanks.Contains(null))
        {
            Merge(content, (JsonObject)result!);
        }

        return blank._blanks.Count > 0 ? result : null;
    }

    /// <summary>Overlays the form's preset JSON on the blank command.</summary>
    private static void Merge(JsonObject preset, JsonObject result)
    {
        foreach (var (name, value) in preset)
        {
            if (value is JsonObject inner && result[name] is JsonObject part)
            {
                Merge(inner, part);
            }
            else
            {
                result[name] = value?.DeepClone();
            }
        }
    }

    private JsonNode? Make(Type type, string? preset, JsonNode? content)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (preset is not null && !type.IsEnum && type != typeof(int) && type != typeof(long) && type != typeof(bool))
        {
            return preset;
        }

        if (type.IsEnum)
        {
            return JsonNamingPolicy.SnakeCaseLower.ConvertName(preset ?? Enum.GetNames(type)[0]);
        }

        if (type == typeof(bool))
        {
            return preset is "true";
        }

        if (type == typeof(int) || type == typeof(long))
        {
            _blanks.AddRange(preset is null ? [content] : Array.Empty<JsonNode?>());
            return preset is null ? 0 : long.Parse(preset, System.Globalization.CultureInfo.InvariantCulture);
        }

        var info = GrainJson.Options.GetTypeInfo(type);
        if (info.Kind == JsonTypeInfoKind.Object && info.PolymorphismOptions is { DerivedTypes: [var first, ..] all })
        {
            var name = (string?)content?[GrainJson.Discriminator];
            var chosen = all.FirstOrDefault(one => Equals(one.TypeDiscriminator, name), first);
            var member = Make(chosen.DerivedType, null, content)!;
            member[GrainJson.Discriminator] = (string)chosen.TypeDiscriminator!;
            return member;
        }

        if (info.Kind == JsonTypeInfoKind.Object)
        {
            return new JsonObject(info.Properties.Where(IsNeeded)
                .Select(one => KeyValuePair.Create(one.Name, Make(one.PropertyType, PresetOf(one), content?[one.Name]))));
        }

        _blanks.Add(content);
        return info.Kind == JsonTypeInfoKind.Enumerable ? new JsonArray()
            : info.Kind == JsonTypeInfoKind.Dictionary ? new JsonObject()
            : type == typeof(string) ? ""
            : type == typeof(Digest) ? default(Digest).ToString()
            : type == typeof(DateTimeOffset) ? "2026-03-01T00:00:00.000Z"
            : type == typeof(DateOnly) ? "2026-03-01"
            : "X1";
    }

    /// <summary>Whether a constructor parameter is required or preset by the form.</summary>
    private bool IsNeeded(JsonPropertyInfo one) => one.AssociatedParameter is { } parameter
        && (PresetOf(one) is not null
            || (!parameter.HasDefaultValue && !parameter.IsNullable && Nullable.GetUnderlyingType(parameter.ParameterType) is null));

    private string? PresetOf(JsonPropertyInfo one) =>
        IsScalar(one.PropertyType) ? _presets.GetValueOrDefault(one.Name.Replace('_', '-')) : null;

    /// <summary>Whether the type is a scalar. Only scalar values are taken from a form.</summary>
    private static bool IsScalar(Type type) => GrainJson.Options.GetTypeInfo(type).Kind == JsonTypeInfoKind.None;
}
