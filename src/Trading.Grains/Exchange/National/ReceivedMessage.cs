using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Xml;
using System.Xml.Linq;

namespace Trading.Grains.National;

/// <summary>A message of trading-exchange/1 as a receiver reads it.</summary>
public sealed record ReceivedMessage(
    string Set, string Key, int Version, DataRowOperation Action, ImmutableArray<string> After, ImmutableDictionary<string, string> Values)
{
    /// <summary>Reads XML or JSON.</summary>
    /// <exception cref="FormatException">The content is not a valid message.</exception>
    public static ReceivedMessage Read(ReadOnlyMemory<byte> content, bool isJson)
    {
        try
        {
            return isJson ? OfJson(JsonNode.Parse(content.Span)!.AsObject()) : OfXml(content);
        }
        catch (Exception e)
            when (e is XmlException or JsonException or InvalidOperationException or ArgumentException
                or NullReferenceException or OverflowException)
        {
            throw new FormatException($"This is no message of {DataExchangeMessage.Protocol}: {e.Message}", e);
        }
    }

    private static ReceivedMessage OfXml(ReadOnlyMemory<byte> content)
    {
        using var reader = XmlReader.Create(
            new MemoryStream(content.ToArray()),
            new XmlReaderSettings { DtdProcessing = DtdProcessing.Prohibit, XmlResolver = null });
        var root = XDocument.Load(reader).Root!;
        var row = root.Elements().Single();
        return Of(
            name => root.Attribute(name)?.Value,
            row.Name.LocalName,
            row.Elements().Select(element => KeyValuePair.Create(element.Name.LocalName, element.Value)));
    }

    private static ReceivedMessage OfJson(JsonObject root) => Of(
        name => root[name]?.GetValue<string>(), null, root["row"]!.AsObject().Select(value => KeyValuePair.Create(value.Key, value.Value!.GetValue<string>())));

    private static ReceivedMessage Of(Func<string, string?> envelope, string? row, IEnumerable<KeyValuePair<string, string>> values)
    {
        string GetRequired(string name) => envelope(name) is { Length: > 0 } text ? text : throw new FormatException($"{name} is missing.");
        if (GetRequired("protocol") != DataExchangeMessage.Protocol || row is not null && row != GetRequired("set"))
        {
            throw new FormatException($"Expected a message of {DataExchangeMessage.Protocol} with the row of its set.");
        }

        return new(
            GetRequired("set"), GetRequired("key"), int.Parse(GetRequired("version"), NumberStyles.None, CultureInfo.InvariantCulture),
            GetRequired("action") is ("1" or "2" or "3") and var action
                ? (DataRowOperation)(action[0] - '0')
                : throw new FormatException("action is 1, 2 or 3."),
            [.. (envelope("after") ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries)], values.ToImmutableDictionary());
    }
}
