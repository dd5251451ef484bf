using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Trading.Evaluation;

/// <summary>
/// Serialises evaluation methods and reports as JSON, with snake-case names, exact numbers as strings and money in fen.
/// Unknown and duplicate members are rejected.
/// </summary>
internal static class EvaluationJson
{
    /// <summary>The maximum length of a method's JSON, checked before parsing.</summary>
    public const int MaxLength = 1024 * 1024;

    public static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        AllowDuplicateProperties = false,
        AllowOutOfOrderMetadataProperties = true,
        MaxDepth = 16,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    public static string Write<T>(T method) => JsonSerializer.Serialize(method, Options);

    /// <summary>Writes indented JSON without nulls, for people to read.</summary>
    public static string WriteFile<T>(T value) => JsonSerializer.Serialize(value, Indented) + "\n";

    private static readonly JsonSerializerOptions Indented = new(Options)
    {
        WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>
    /// Options for reading canonical JSON. They allow missing constructor parameters, because canonical JSON omits
    /// nulls.
    /// </summary>
    private static readonly JsonSerializerOptions Canonical = new(Options) { RespectRequiredConstructorParameters = false };

    /// <summary>Options for reading canonical JSON that may have members of a later release.</summary>
    public static readonly JsonSerializerOptions Tolerant =
        new(Canonical) { UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip };

    /// <summary>
    /// Options for reading hand-written files. They reject a JSON member that names a computed property, which the
    /// serializer would otherwise silently ignore.
    /// </summary>
    private static readonly JsonSerializerOptions Strict = new(Options)
    {
        TypeInfoResolver = Options.TypeInfoResolver!.WithAddedModifier(type =>
        {
            foreach (var ignored in type.Properties.Where(one => one is { Get: null, Set: null, AssociatedParameter: null }).ToArray())
            {
                type.Properties.Remove(ignored);
            }
        }),
    };

    /// <summary>Returns the JSON name of an enum value.</summary>
    public static string EnumName<T>(T value)
        where T : struct, Enum => JsonNamingPolicy.SnakeCaseLower.ConvertName(value.ToString());

    /// <summary>Reads an embedded text resource.</summary>
    public static string ReadResource(string name)
    {
        using var stream = typeof(EvaluationJson).Assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"{name} is not in the assembly.");
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }

    /// <summary>Writes canonical JSON: sorted names, no white space, no nulls, numbers as integers or strings.</summary>
    public static byte[] WriteCanonical<T>(T value)
    {
        var output = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(
            output, new JsonWriterOptions { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
        {
            Write(JsonSerializer.SerializeToElement(value, Options), writer);
        }

        return output.WrittenSpan.ToArray();
    }

    /// <exception cref="FormatException">The JSON is too long or malformed; the message gives the location.</exception>
    public static T Read<T>(string json, int maxLength = MaxLength)
    {
        if (json.Length > maxLength)
        {
            throw new FormatException($"A text of this kind has at most {maxLength} characters.");
        }

        try
        {
            return JsonSerializer.Deserialize<T>(json, Strict)
                ?? throw new FormatException("the text: is null");
        }
        catch (Exception exception) when (exception is JsonException or NotSupportedException) // the latter: missing type discriminator
        {
            throw new FormatException(
                JsonErrorExplainer.FindError(json, typeof(T), Strict)?.ToString() ?? "The text is not of the form asked.", exception);
        }
    }

    /// <summary>Deserialises JSON produced by <see cref="WriteCanonical"/>, without a length limit.</summary>
    /// <exception cref="FormatException">The JSON is malformed.</exception>
    public static T ReadCanonical<T>(ReadOnlySpan<byte> json, JsonSerializerOptions? options = null)
    {
        try
        {
            return JsonSerializer.Deserialize<T>(json, options ?? Canonical) ?? throw new FormatException("The text is null.");
        }
        catch (JsonException exception)
        {
            throw new FormatException(exception.Message, exception);
        }
    }

    private static void Write(JsonElement element, Utf8JsonWriter writer)
    {
        switch (element.ValueKind)
        {
            case JsonValueKind.Object:
                writer.WriteStartObject();
                foreach (var property in element.EnumerateObject().OrderBy(one => one.Name, StringComparer.Ordinal)
                    .Where(one => one.Value.ValueKind != JsonValueKind.Null))
                {
                    writer.WritePropertyName(property.Name);
                    Write(property.Value, writer);
                }

                writer.WriteEndObject();
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                foreach (var one in element.EnumerateArray())
                {
                    Write(one, writer);
                }

                writer.WriteEndArray();
                break;
            default:
                element.WriteTo(writer);
                break;
        }
    }
}

/// <summary>Serialises an enum by its snake-case names and rejects numeric values.</summary>
internal sealed class SnakeCaseEnumConverter<T>()
    : JsonStringEnumConverter<T>(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false)
    where T : struct, Enum;
