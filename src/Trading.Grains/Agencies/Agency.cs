using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Pools;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Agencies;

/// <summary>The details of an intermediary service agency (中介服务机构) in its pool application.</summary>
/// <param name="Party">The agency's unified social credit code.</param>
/// <param name="Name">The agency's registered name.</param>
/// <param name="Offers">The services offered (服务事项): at least one, without duplicates.</param>
/// <param name="Capacity">Maximum number of concurrent services, 1 to <see cref="CapacityLimit"/>.</param>
/// <param name="Introduction">The agency's profile, up to <see cref="TextLimit"/> characters.</param>
public sealed record Agency(PartyId Party, string Name, ImmutableArray<AgencyOffer> Offers, int Capacity, string Introduction)
{
    /// <summary>The highest capacity an agency can declare.</summary>
    public const int CapacityLimit = 1_000;

    /// <summary>Maximum text length in characters.</summary>
    public const int TextLimit = 500;

    /// <summary>The auctioneers of a firm that offers auctions; null for other agencies.</summary>
    public ImmutableArray<Auctioneer>? Auctioneers { get; init; }

    /// <summary>Returns the first invalid field, or null.</summary>
    /// <param name="today">The current date in Beijing, on which the agency's licences must be valid.</param>
    internal string? Fault(DateOnly today)
    {
        if (!IsLine(Name, 100))
        {
            return "name";
        }

        if (Capacity is < 1 or > CapacityLimit)
        {
            return "capacity";
        }

        if (Introduction is not { Length: <= TextLimit } || Introduction.Any(c => char.IsControl(c) && c != '\n'))
        {
            return "introduction";
        }

        if (Offers.IsDefaultOrEmpty || Offers.Any(offer => offer is null))
        {
            return "offers";
        }

        var repeatsService =
            Offers.Select(offer => offer.Service).Distinct(StringComparer.Ordinal).Count() < Offers.Length;
        if (repeatsService)
        {
            return "offers";
        }

        if (Offers.FirstOrDefault(offer => !offer.IsWellFormed(today)) is { } wrong)
        {
            return $"offers.{wrong.Service}";
        }

        return null;
    }

    /// <summary>
    /// Whether the list of auctioneers is valid. An auction firm must list licensed auctioneers (拍卖法 第十二条); any other
    /// agency must list none.
    /// </summary>
    internal bool HasValidAuctioneers(DateOnly today) => Offers.All(offer => offer.Service != Auctioneer.Service)
        ? Auctioneers is null
        : Auctioneers is { IsDefaultOrEmpty: false, Length: <= Auctioneer.Limit } all
            && all.All(one => one?.IsWellFormed() == true && today <= one.Until)
            && all.DistinctBy(one => one.Licence).DistinctBy(one => one.Certificate).Count() == all.Length;

    internal static bool IsLine(string? text, int limit) => text is { Length: > 0 } && text.Length <= limit && !text.Any(char.IsControl);
}

/// <summary>A service that an agency offers, with the licence that the service requires.</summary>
/// <param name="Service">The service id in <see cref="AgencyMarketRulePack.Services"/>.</param>
/// <param name="Licence">The licence number (证书编号); null if the service needs none.</param>
/// <param name="Until">The last day on which the licence is in force.</param>
/// <param name="Document">The digest of the licence file in the document store.</param>
public sealed record AgencyOffer(string Service, string? Licence = null, DateOnly? Until = null, Digest? Document = null)
{
    /// <summary>
    /// Whether the agency may provide the service on the given day: its licence has not expired, or none is required.
    /// </summary>
    public bool IsInForce(DateOnly day) => Until is not { } until || day <= until;

    internal bool IsWellFormed(DateOnly today) => AgencyMarketRulePack.Current.FindService(Service) is { } service
        && (service.Licence is null ? Licence is null && Until is null && Document is null
            : Agency.IsLine(Licence, 64) && Until is not null && IsInForce(today) && Document is not null);
}
