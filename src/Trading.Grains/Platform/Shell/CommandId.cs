using System.Globalization;
using System.Text.Json.Serialization;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Shell;

/// <summary>
/// The name a client gave its command: 1 to 64 characters of A–Z, a–z, 0–9, '.', '_' and '-'.
/// The same id with the same content is answered the same; with other content it is refused. The default value is
/// invalid.
/// </summary>
[JsonConverter(typeof(TextIdConverter<CommandId>))]
public readonly record struct CommandId(string Value) : ITextId<CommandId>
{
    public static CommandId Create(string value) => new(TextId.Check(value, 64, nameof(CommandId)));

    /// <summary>
    /// Twelve hexadecimal digits of a time in milliseconds, then 128 random bits. Such ids of one stream lie side by side in the journal's index,
    /// where each random one changes a page of its own. For commands that come by thousands and say their time anyway.
    /// </summary>
    public static CommandId At(DateTimeOffset time, Entropy entropy)
    {
        Span<byte> bytes = stackalloc byte[16];
        entropy(bytes);
        return Create(string.Create(CultureInfo.InvariantCulture, $"{time.ToUnixTimeMilliseconds():x12}{Convert.ToHexStringLower(bytes)}"));
    }

    public override string ToString() => Value;
}
