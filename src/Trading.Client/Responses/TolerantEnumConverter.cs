using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Serialization;
using Trading.Grains.Shell;

namespace Trading.Client;

/// <summary>
/// Reads an unknown enum value as a negative number, for which <see cref="Enum.IsDefined{TEnum}(TEnum)"/> is false and
/// which cannot be serialized. Flags stay strict, because such a number would claim flags.
/// </summary>
internal sealed class TolerantEnumConverter : JsonConverterFactory
{
    public override bool CanConvert(Type typeToConvert) => typeToConvert.IsEnum
        && Enum.GetUnderlyingType(typeToConvert) == typeof(int)
        && !typeToConvert.IsDefined(typeof(FlagsAttribute), inherit: false);

    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        (JsonConverter)Activator.CreateInstance(typeof(Converter<>).MakeGenericType(typeToConvert))!;

    private sealed class Converter<T> : JsonConverter<T>
        where T : struct, Enum
    {
        private readonly FrozenDictionary<string, T> _known = Enum.GetValues<T>().Distinct()
            .ToFrozenDictionary(value => JsonSerializer.SerializeToElement(value, GrainJson.Options).GetString()!);

        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.TokenType == JsonTokenType.String ? Parse(reader.GetString()!) : throw new JsonException();

        public override T ReadAsPropertyName(
            ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => Parse(reader.GetString()!);

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize(writer, value, GrainJson.Options);

        // The number derives from the name, so that two unknown values remain different keys of a dictionary.
        private T Parse(string name) => _known.TryGetValue(name, out var value)
            ? value
            : (T)Enum.ToObject(typeof(T), name.GetHashCode(StringComparison.Ordinal) | int.MinValue);
    }
}
