using System.Text;
using System.Text.Json;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// Reads a sealed opening list (开标一览表). Programs of bidders write JSON in many ways, and what was sealed cannot be mended: any order and
/// spacing of the right members is read, with a mark of its encoding or without.
/// </summary>
public static class OpeningListText
{
    private static readonly Encoding Utf8 = new UTF8Encoding(false, throwOnInvalidBytes: true);
    private static readonly Encoding LittleUtf16 = new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true);

    /// <summary>
    /// The list in its one form, without a consortium's agreement; or what is wrong with it: <c>json</c>, <c>object</c>, or the first field that is missing, unknown or not of its kind
    /// and limit.
    /// </summary>
    public static (JsonElement? List, string? Fault) Read(OpeningListSchema schema, ReadOnlySpan<byte> content)
    {
        try
        {
            using var document = JsonDocument.Parse(TextOf(content));
            if (document.RootElement.ValueKind != JsonValueKind.Object)
            {
                return (null, "object");
            }

            // Names that stand twice, halves of characters, and numbers that languages read differently have no canonical form.
            var list = SealedAgreement.Without(JsonSerializer.Deserialize<JsonElement>(CanonicalJson.Write(document.RootElement)));
            return OpeningListForm.FaultOf(schema, list) is { } fault ? (null, fault) : (list, null);
        }
        catch (CanonicalJsonException e) when (e.Fault == JsonFault.NotAnInteger)
        {
            return (null, "number");
        }
        catch (Exception e) when (e is JsonException or CanonicalJsonException or ArgumentException)
        {
            return (null, "json");
        }
    }

    private static string TextOf(ReadOnlySpan<byte> content) => content switch
    {
        [0xEF, 0xBB, 0xBF, .. var text] => Utf8.GetString(text),
        [0xFF, 0xFE, .. var text] => LittleUtf16.GetString(text),
        _ => Utf8.GetString(content),
    };
}
