using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Auctions;
using Trading.Grains.National;
using Trading.Grains.Shell;

namespace Trading.Grains.Particulars;

/// <summary>填报标的报送信息: staff enter or correct the auction fields that the national standard defines.</summary>
/// <param name="Fields">Values by standard field name.</param>
[Act("填报标的报送信息", "States what the national data standard asks of an auction beyond its notice.")]
[By(Role.Reception, Role.Organisation)]
public sealed record StateFields(ImmutableSortedDictionary<string, string> Fields) : ParticularsCommand
{
    internal override Decision<ParticularsEvent> Decide(ProjectParticularsState book, CommandEnvelope<ParticularsCommand> act)
    {
        if (AuctionParticularsKey.Of(book.Key) is not { } auction || Fields is not { IsEmpty: false })
        {
            return ParticularsRefusal.ParticularsMalformed.With("field", "fields");
        }

        var known = NationalDataStandard.V2.Stated.ToDictionary(field => field.Name);
        foreach (var (name, value) in Fields)
        {
            if (string.IsNullOrWhiteSpace(value) || value.Length > ProjectParticulars.TextLimit || value.Any(c => char.IsControl(c) && c != '\n')
                || !known.TryGetValue(name, out var field) || field.Validate(value, NationalDataStandard.V2) is not null)
            {
                return ParticularsRefusal.ParticularsMalformed.With("field", name).With("limit", known.GetValueOrDefault(name)?.Type);
            }
        }

        return book.Fields?.SequenceEqual(Fields) == true ? ParticularsRefusal.ParticularsSame
            : new FieldsStated(auction, Fields) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>Staff entered or corrected an auction's reporting fields (填报标的报送信息).</summary>
[Title("填报标的报送信息", "Auction reporting details entered")]
public sealed record FieldsStated(AuctionId Auction, ImmutableSortedDictionary<string, string> Fields) : ParticularsEvent
{
    internal override ProjectParticularsState Evolve(ProjectParticularsState book) => book with { Fields = Fields };
}

/// <summary>
/// Builds the grain key under which an auction's reporting fields are stored. The key cannot collide with a tender id.
/// </summary>
public static class AuctionParticularsKey
{
    private const string Prefix = "auction..";

    public static string For(AuctionId auction) => $"{Prefix}{auction}";

    /// <summary>Returns the auction id; null for a tender's key.</summary>
    public static AuctionId? Of(string key) => key.StartsWith(Prefix, StringComparison.Ordinal) ? AuctionId.Create(key[Prefix.Length..]) : null;
}
