using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Journal;

/// <summary>
/// The erasable part of an event as it is recorded: the event's private properties and a random salt of its own, in one
/// canonical JSON object. Erasing it erases the salt too, so that what stays, its digest, cannot be matched with guesses of a
/// short text such as a telephone number (个人信息保护法 第四十七条).
/// </summary>
internal static class PrivatePart
{
    /// <summary>The property that no event may have for itself.</summary>
    public const string SaltName = "salt";

    /// <summary>The recorded form of private properties: canonical JSON in, canonical JSON with the salt out.</summary>
    public static string Seal(string json, Digest salt)
    {
        var bytes = Encoding.UTF8.GetBytes(json);
        var before = Encoding.UTF8.GetCharCount(bytes, 0, FromSalt(bytes).Start);
        return before < json.Length - 1
            ? json.Insert(before, $"\"{SaltName}\":\"{salt}\",")
            : json.Insert(before, $"{(before > 1 ? "," : "")}\"{SaltName}\":\"{salt}\"");
    }

    /// <summary>The event as it was: its body and, after it, its private properties without their salt.</summary>
    public static byte[] Join(string body, string recorded)
    {
        var bytes = Encoding.UTF8.GetBytes(recorded);
        var (start, end) = FromSalt(bytes);
        var before = bytes.AsSpan(1..start).TrimEnd((byte)',');
        var after = bytes.AsSpan(end..);
        var open = Encoding.UTF8.GetByteCount(body) - (before.IsEmpty ? 1 : 0);
        var joined = new byte[open + before.Length + after.Length];

        // What follows takes the place of the body's closing brace.
        joined[Encoding.UTF8.GetBytes(body, joined) - 1] = (byte)',';
        before.CopyTo(joined.AsSpan(open));
        after.CopyTo(joined.AsSpan(open + before.Length));
        return joined;
    }

    /// <summary>SM3 of the recorded form.</summary>
    public static Digest Sm3(string recorded) => Digest.OfUtf8(recorded);

    /// <summary>Whether the recorded form is canonical and has a salt.</summary>
    public static bool IsSealed(string recorded) =>
        CanonicalJson.Check(Encoding.UTF8.GetBytes(recorded)) is null
        && JsonNode.Parse(recorded) is JsonObject part
        && part[SaltName] is JsonValue value
        && value.TryGetValue<string>(out var text)
        && Digest.TryParse(text, out _);

    /// <summary>The bytes of the salt, or of the first member that is sorted after it; none, before the closing brace, where there is neither.</summary>
    private static (int Start, int End) FromSalt(ReadOnlySpan<byte> json)
    {
        var reader = new Utf8JsonReader(json);
        reader.Read();
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var (start, isFound) = ((int)reader.TokenStartIndex, reader.ValueSpan.SequenceCompareTo("salt"u8) >= 0);
            reader.Skip();
            if (isFound)
            {
                return (start, (int)reader.BytesConsumed);
            }
        }

        return (json.Length - 1, json.Length - 1);
    }
}
