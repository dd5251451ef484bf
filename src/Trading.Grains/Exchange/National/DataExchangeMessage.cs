using System.Collections.Immutable;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Xml;

namespace Trading.Grains.National;

/// <summary>A message's operation on its row (DATA_TYPE).</summary>
public enum DataRowOperation
{
    Add = 1,
    Change = 2,
    Delete = 3,
}

/// <summary>
/// A message that sends one row of a national data set to a data exchange hub, using the trading-exchange/1 protocol.
/// </summary>
/// <param name="Set">The data set.</param>
/// <param name="Key">DATA_KEY: the row's permanent key, 22 characters.</param>
/// <param name="Version">The row's version, which starts at 1 and increases with each message about the row.</param>
/// <param name="After">Keys of the rows that must be accepted first.</param>
/// <param name="Title">The display title.</param>
/// <param name="Values">The row's field values, in the order defined by the standard. Empty fields are omitted.</param>
public sealed record DataExchangeMessage(
    NationalDataSet Set, string Key, int Version, DataRowOperation Action, DateTimeOffset At, ImmutableArray<string> After, string Title,
    ImmutableArray<KeyValuePair<string, string>> Values)
{
    public const string Protocol = "trading-exchange/1";

    public const string Xml = "application/xml";

    public const string Json = "application/json";

    /// <summary>Violations of the standard; empty if the message can be sent.</summary>
    public ImmutableArray<DataFieldError> Faults => NationalDataStandard.V2.Validate(Set, Values.ToDictionary(value => value.Key, value => value.Value));

    /// <summary>Serializes deterministically, because receivers detect duplicates by their bytes.</summary>
    public byte[] ToXml()
    {
        using var stream = new MemoryStream();
        using (var writer = XmlWriter.Create(
            stream,
            new XmlWriterSettings
            {
                Encoding = new UTF8Encoding(false),
                Indent = true,
                NewLineChars = "\n",
                NewLineHandling = NewLineHandling.Entitize
            }))
        {
            writer.WriteStartElement("message");
            foreach (var (name, value) in Envelope)
            {
                writer.WriteAttributeString(name, value);
            }

            writer.WriteStartElement(Set.Id);
            foreach (var (name, value) in Values)
            {
                writer.WriteElementString(name, value);
            }

            writer.WriteEndElement();
            writer.WriteEndElement();
        }

        return [.. stream.ToArray(), (byte)'\n'];
    }

    /// <inheritdoc cref="ToXml"/>
    public byte[] ToJson()
    {
        using var stream = new MemoryStream();
        using (var writer = new Utf8JsonWriter(stream, new JsonWriterOptions { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
        {
            writer.WriteStartObject();
            foreach (var (name, value) in Envelope)
            {
                writer.WriteString(name, value);
            }

            writer.WriteStartObject("row");
            foreach (var (name, value) in Values)
            {
                writer.WriteString(name, value);
            }

            writer.WriteEndObject();
            writer.WriteEndObject();
        }

        return stream.ToArray();
    }

    private IEnumerable<(string Name, string Value)> Envelope =>
    [
        ("protocol", Protocol), ("set", Set.Id), ("key", Key), ("version", Version.ToString(System.Globalization.CultureInfo.InvariantCulture)),
        ("action", ((int)Action).ToString(System.Globalization.CultureInfo.InvariantCulture)), ("after", string.Join(' ', After)),
    ];
}
