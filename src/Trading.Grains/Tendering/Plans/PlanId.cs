using System.Text.Json.Serialization;
using Trading.Grains.Shell;

namespace Trading.Grains.Plans;

/// <summary>The id of a published plan: 1 to 32 characters, chosen by the client.</summary>
[JsonConverter(typeof(TextIdConverter<PlanId>))]
public readonly record struct PlanId(string Value) : ITextId<PlanId>
{
    /// <summary>Reads an id, or throws <see cref="FormatException"/>.</summary>
    public static PlanId Create(string value) => new(TextId.Check(value, 32, nameof(PlanId)));

    public override string ToString() => Value;
}
