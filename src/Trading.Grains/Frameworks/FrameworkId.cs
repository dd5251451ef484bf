using System.Text.Json.Serialization;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>框架协议编号: 1 to 66 characters. The default value is invalid.</summary>
[JsonConverter(typeof(TextIdConverter<FrameworkId>))]
public readonly record struct FrameworkId(string Value) : ITextId<FrameworkId>
{
    /// <summary>What the number of a closed agreement begins with, and that of no open one.</summary>
    public const string OfTender = "F-";

    /// <summary>A tender's number behind <see cref="OfTender"/>.</summary>
    public const int Longest = 66;

    public static FrameworkId Create(string value) => new(TextId.Check(value, Longest, nameof(FrameworkId)));

    /// <summary>That of the closed agreement to which a tender admits: there is one at most.</summary>
    public static FrameworkId Of(TenderId tender) => new(OfTender + tender.Value);

    /// <summary>The number under which the contract of a call-off is performed.</summary>
    public string ContractOf(int callOff) => string.Create(System.Globalization.CultureInfo.InvariantCulture, $"CO.{Value}.{callOff}");

    public override string ToString() => Value;
}
