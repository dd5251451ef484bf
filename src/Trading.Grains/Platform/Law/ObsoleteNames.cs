namespace Trading.Grains.Law;

// Forwarders for programs written against release 4ea24d56.

[Obsolete("Use AuctionRulePack.")]
public sealed class AuctionPack
{
    private readonly AuctionRulePack _pack;

    private AuctionPack(AuctionRulePack pack) => _pack = pack;

    public static AuctionPack? Find(string name) => AuctionRulePack.Find(name) is { } pack ? new(pack) : null;

    public ClockCheck? CheckClocks(
        DateTimeOffset announced, DateTimeOffset listingStart, DateTimeOffset listingEnd, WorkingCalendar calendar) =>
        _pack.CheckTimeLimits(announced, listingStart, listingEnd, calendar);

    public (DateTimeOffset Start, DateTimeOffset End)? Propose(DateTimeOffset now, WorkingCalendar calendar) =>
        _pack.ProposeListingPeriod(now, calendar);
}

[Obsolete("Use FairCompetitionRulePack.")]
public static class FairnessPack
{
    public static FairCompetitionRulePack Current => FairCompetitionRulePack.Current;
}

[Obsolete("Use AgencyMarketRulePack.")]
public static class MarketPack
{
    public static AgencyMarketRulePack Current => AgencyMarketRulePack.Current;
}

[Obsolete("Use OnsiteRulePack.")]
public static class OnsitePack
{
    public static OnsiteRulePack National => OnsiteRulePack.National;
}
