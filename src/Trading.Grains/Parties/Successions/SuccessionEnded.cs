using Trading.Grains.Acts;
using Trading.Grains.Journal;

namespace Trading.Grains.Parties;

/// <summary>
/// A key succession request ended: all required officers confirmed it, or it was rejected with a reason.
/// </summary>
[Title("密钥接替申请办结", "Key replacement request closed")]
[Visible(Visibility.Restricted)]
public sealed record SuccessionEnded(int Number, string? Reason = null) : PartyEvent
{
    internal override Party Evolve(Party party) => party with { Successions = [.. party.Successions.Where(one => one.Number != Number)] };
}
