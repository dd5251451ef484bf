using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using System.Text.Json;
using System.Text;
using Trading.Proofs.Primitives;

namespace Trading.Proofs.Records;

/// <summary>
/// The only JSON form that is hashed or signed: a subset of RFC 8785 that C# and TypeScript read identically. Names are
/// sorted by UTF-16 code units, there is no white space, numbers are integers within ±(2^53−1), and decimals are
/// strings. Fractions, exponents, −0, duplicate names and lone surrogates are rejected.
/// </summary>
public static class CanonicalJson
{
    /// <summary>The largest whole number that every reader of JSON keeps exactly: 2^53−1.</summary>
    public const long MaxInteger = 9_007_199_254_740_991;

    /// <summary>The maximum nesting depth of objects and arrays.</summary>
    public const int MaxDepth = 32;

    /// <summary>The maximum size of a canonical text.</summary>
    public const int MaxBytes = 16 * 1024 * 1024;

    private const int CachedBufferBytes = 4096;

    /// <summary>A reusable per-thread buffer for short output.</summary>
    [ThreadStatic]
    private static ArrayBufferWriter<byte>? _spare;

    /// <summary>
    /// Serializer options: snake_case names, UTC times in milliseconds, nulls omitted and unknown members rejected.
    /// </summary>
    public static JsonSerializerOptions Options => CanonicalJsonOptions.Instance;

    /// <summary>The canonical bytes of a value under <see cref="Options"/>.</summary>
    /// <exception cref="CanonicalJsonException">The value cannot be represented in canonical JSON.</exception>
    public static byte[] Serialize<T>(T value) => Write(JsonSerializer.SerializeToElement(value, Options));

    /// <summary>The canonical bytes of a node; a null node is the literal <c>null</c>.</summary>
    /// <exception cref="CanonicalJsonException">The node cannot be represented in canonical JSON.</exception>
    public static byte[] Write(JsonNode? node) => Write(JsonSerializer.SerializeToElement(node, Options));

    /// <summary>Returns the canonical bytes of a parsed JSON element.</summary>
    /// <exception cref="CanonicalJsonException">The element cannot be represented in canonical JSON.</exception>
    public static byte[] Write(JsonElement element) => WriteCore(element, keeps: null, static bytes => bytes.ToArray());

    /// <summary>
    /// Returns the canonical bytes of an object, with only the top-level members whose names pass the filter. A null
    /// filter keeps all members.
    /// </summary>
    public static byte[] Write(JsonElement element, Func<string, bool>? keeps) =>
        WriteCore(element, keeps is null ? null : member => keeps(member.Name), static bytes => bytes.ToArray());

    /// <summary>
    /// Returns the canonical text of an object, with only the top-level members that pass the filter.
    /// </summary>
    /// <exception cref="CanonicalJsonException">The element cannot be represented in canonical JSON.</exception>
    public static string Text(JsonElement element, Func<JsonProperty, bool> keeps) => WriteCore(element, keeps, Encoding.UTF8.GetString);

    /// <summary>The SM3 digest of the canonical bytes.</summary>
    public static Digest DigestOf<T>(T value) => Digest.Of(Serialize(value));

    /// <summary>Deserializes JSON, which must be canonical.</summary>
    /// <exception cref="CanonicalJsonException">The bytes are not canonical, or do not fit the type.</exception>
    public static T Deserialize<T>(ReadOnlySpan<byte> json)
    {
        var fault = Check(json);
        if (fault is not null)
        {
            throw new CanonicalJsonException(fault.Value, "the text is not canonical JSON");
        }

        try
        {
            return JsonSerializer.Deserialize<T>(json, Options)
                ?? throw new CanonicalJsonException(JsonFault.WrongShape, $"null is no {typeof(T).Name}");
        }
        catch (JsonException e)
        {
            throw new CanonicalJsonException(JsonFault.WrongShape, e.Message, e);
        }
    }

    /// <summary>
    /// Returns null if the bytes equal the output of <see cref="Write(JsonElement)"/>; otherwise the error.
    /// </summary>
    public static JsonFault? Check(ReadOnlySpan<byte> json)
    {
        if (json.Length > MaxBytes)
        {
            return JsonFault.TooLong;
        }

        try
        {
            _ = new UTF8Encoding(false, throwOnInvalidBytes: true).GetCharCount(json);
            var reader = new Utf8JsonReader(json, new JsonReaderOptions { MaxDepth = MaxDepth });
            using var document = JsonDocument.ParseValue(ref reader);
            return reader.BytesConsumed == json.Length && Write(document.RootElement).AsSpan().SequenceEqual(json)
                ? null
                : JsonFault.NotCanonical;
        }
        catch (CanonicalJsonException e)
        {
            return e.Fault;
        }
        catch (Exception e) when (e is JsonException or ArgumentException or InvalidOperationException)
        {
            return JsonFault.NotJson;
        }
    }

    private static T WriteCore<T>(JsonElement element, Func<JsonProperty, bool>? keeps, Func<ReadOnlySpan<byte>, T> convert)
    {
        // Size the buffer from the input, because the canonical form is never longer.
        var capacity = 1 + (element.ValueKind == JsonValueKind.Undefined ? 0 : JsonMarshal.GetRawUtf8Value(element).Length);
        var output = capacity > CachedBufferBytes
            ? new ArrayBufferWriter<byte>(capacity)
            : Interlocked.Exchange(ref _spare, null) ?? new ArrayBufferWriter<byte>(CachedBufferBytes);
        CanonicalJsonWriter.Write(element, output, depth: 0, keeps);
        var written = output.WrittenCount <= MaxBytes
            ? convert(output.WrittenSpan)
            : throw new CanonicalJsonException(JsonFault.TooLong, $"{output.WrittenCount} bytes, at most {MaxBytes}");
        if (capacity <= CachedBufferBytes)
        {
            output.Clear();
            _spare = output;
        }

        return written;
    }
}
