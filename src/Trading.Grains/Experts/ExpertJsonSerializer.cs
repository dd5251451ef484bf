using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Trading.Evaluation.Tables;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>
/// Reads and writes experts as a JSON array. Elements are converted to workbook rows, so both formats share validation.
/// </summary>
internal static class ExpertJsonSerializer
{
    private static readonly JsonSerializerOptions Indented = new(GrainJson.Options) { WriteIndented = true };

    /// <summary>Writes experts as a JSON array.</summary>
    /// <param name="names">The JSON property name and the workbook heading of each column.</param>
    public static byte[] Write(ImmutableArray<Expert> experts, ImmutableArray<(string Name, string Head)> names) => experts.IsEmpty
        ? JsonSerializer.SerializeToUtf8Bytes(
            new JsonArray(new JsonObject(names.Select(one => KeyValuePair.Create(one.Name, (JsonNode?)JsonValue.Create(""))))), Indented)
        : JsonSerializer.SerializeToUtf8Bytes(experts, Indented);

    /// <summary>Reads a JSON array of experts as table rows.</summary>
    /// <returns>Null if the input is not a JSON array or has more than <paramref name="limit"/> elements.</returns>
    public static ImmutableArray<TableRow>? Read(Stream json, ImmutableArray<(string Name, string Head)> names, int limit)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            var root = document.RootElement;
            return root.ValueKind != JsonValueKind.Array || root.GetArrayLength() > limit ? null
                :
                [
                    // Skip objects with no values, such as the placeholder in the template file. Keep elements that are
                    // not objects, so that they are reported as invalid rows.
                    .. root.EnumerateArray()
                        .Select((one, index) => (
                            IsObject: one.ValueKind == JsonValueKind.Object,
                            Row: new TableRow(index + 1, CellsOf(one, names))))
                        .Where(read => !read.IsObject || !read.Row.Cells.IsEmpty).Select(read => read.Row),
                ];
        }
        // A string with an unpaired surrogate throws InvalidOperationException.
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private static ImmutableDictionary<string, string> CellsOf(JsonElement one, ImmutableArray<(string Name, string Head)> names) =>
        one.ValueKind != JsonValueKind.Object ? ImmutableDictionary<string, string>.Empty
        : names.Select(column => KeyValuePair.Create(column.Head, one.TryGetProperty(column.Name, out var value) ? TextOf(value) : ""))
            .Where(cell => cell.Value.Length > 0).ToImmutableDictionary();

    private static string TextOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => value.GetString()!.Trim(),
        JsonValueKind.Array => string.Join(' ', value.EnumerateArray().Select(TextOf)),
        JsonValueKind.Null => "",
        _ => value.GetRawText(),
    };
}
