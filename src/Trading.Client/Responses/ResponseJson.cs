using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Trading.Evaluation;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Scoring;
using Trading.Grains.Contracts;
using Trading.Grains.Shell;

namespace Trading.Client;

/// <summary>
/// Reads the responses of a server that may be of a later release (docs/integration/api.md). Requests, digests and
/// archives use <see cref="GrainJson"/>, which rejects everything that is only tolerated here.
/// </summary>
internal static class ResponseJson
{
    private static readonly JsonSerializerOptions BidChecks =
        new(EvaluationJson.Tolerant) { Converters = { new TolerantEnumConverter() } };

    public static JsonSerializerOptions Options { get; } = CreateOptions();

    /// <summary>Reads bid checking reports, which have their own format for numbers.</summary>
    public static ClearedLot ReadBidChecks(ReadOnlySpan<byte> json) =>
        EvaluationJson.ReadCanonical<ClearedLot>(json, BidChecks);

    private static JsonSerializerOptions CreateOptions()
    {
        var options = new JsonSerializerOptions(GrainJson.Options)
        {
            UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip,
            TypeInfoResolver = GrainJson.Options.TypeInfoResolver!.WithAddedModifier(TolerateUnknownKinds),
        };
        options.Converters.Insert(0, new TolerantEnumConverter());
        return options;
    }

    // The converters are set on properties, because a polymorphic type cannot have a converter of its own.
    private static void TolerateUnknownKinds(JsonTypeInfo contract)
    {
        foreach (var property in contract.Properties)
        {
            if (property.PropertyType == typeof(EvaluationMethod))
            {
                property.CustomConverter = new FallbackConverter<EvaluationMethod>(GrainJson.Options, UnknownMethod.Of);
            }
            else if (property.PropertyType == typeof(ContractPaper))
            {
                property.CustomConverter = new FallbackConverter<ContractPaper>(contract.Options, UnknownPaper.Of);
            }
        }
    }

    /// <summary>Reads a polymorphic value, and uses the fallback if the given options cannot.</summary>
    private sealed class FallbackConverter<T>(JsonSerializerOptions known, Func<JsonElement, T> fallback)
        : JsonConverter<T>
    {
        public override T? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            var json = JsonElement.ParseValue(ref reader);
            try
            {
                return json.Deserialize<T>(known);
            }
            catch (JsonException)
            {
                return fallback(json);
            }
        }

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize(writer, value, GrainJson.Options);
    }
}
