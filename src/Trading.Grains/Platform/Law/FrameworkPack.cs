using System.Collections.Immutable;
using System.Globalization;

namespace Trading.Grains.Law;

/// <summary>The ids of clocks and limits of framework agreements; what they say is data in <c>Law/frameworks</c>.</summary>
public static class FrameworkLaw
{
    /// <summary>Notice of entry → agreement signed (第110号令 29).</summary>
    public const string Signature = "signature";

    /// <summary>Agreement signed → a copy filed with the finance department (29).</summary>
    public const string Filing = "filing";

    /// <summary>Application → its answer (39).</summary>
    public const string Review = "review";

    /// <summary>Result of a call-off → its contract (政府采购法 46).</summary>
    public const string Contract = "contract";

    /// <summary>An outsider chosen → the organiser told (37).</summary>
    public const string Outside = "outside";

    /// <summary>End of the term → summary (35).</summary>
    public const string Summary = "summary";

    /// <summary>The longest stop (政府采购法 57).</summary>
    public const string Stop = "stop";

    /// <summary>Months of the usual term for goods (15).</summary>
    public const string TermOfGoods = "term_goods";

    /// <summary>The same for services.</summary>
    public const string TermOfServices = "term_services";

    /// <summary>The share of entrants down to which no new ones are sought (31).</summary>
    public const string Remaining = "remaining";

    /// <summary>Minutes that an offer of a second round leaves to the others.</summary>
    public const string LastMinutes = "last_minutes";
}

/// <summary>适用情形: a case in which one may buy by a closed agreement, or by an open one.</summary>
public sealed record FrameworkGround(string Id, bool IsOpen, string Source, string Zh, string En);

/// <summary>The law of framework agreements as data. An agreement names the revision by which it began, and is judged by it to its end.</summary>
/// <param name="Ladder">The <see cref="AuctionPack"/> whose notice gives the suppliers of a second round their time.</param>
/// <param name="Contracts">The name of the <see cref="ContractPack"/> by which call-offs are performed.</param>
public sealed record FrameworkPack(
    string Name, int Revision, string Ladder, string Contracts, ImmutableArray<Clock> Clocks, ImmutableArray<Limit> Limits, ImmutableArray<FrameworkGround> Grounds)
{
    /// <summary>The packs that come with this release, all revisions.</summary>
    public static ImmutableArray<FrameworkPack> All { get; } = [.. LawJson.Texts("frameworks").Select(LawJson.Read<FrameworkPack>)];

    /// <summary>By which an agreement begins today.</summary>
    public static FrameworkPack Current { get; } = All.MaxBy(pack => pack.Revision)!;

    /// <summary>Name and revision, such as <c>frameworks/agreement@1</c>.</summary>
    public string Version => string.Create(CultureInfo.InvariantCulture, $"{Name}@{Revision}");

    /// <summary>The pack of that version; null where there is none.</summary>
    public static FrameworkPack? Find(string? version) => All.FirstOrDefault(pack => pack.Version == version);

    /// <summary>The dates that follow from the start of a clock.</summary>
    public ClockCheck Due(string clock, DateTimeOffset start, WorkingCalendar calendar, params IReadOnlyCollection<ClockPause> pauses) =>
        ClockCheck.Due(Clocks.Single(one => one.Id == clock), start, calendar, Version, null, pauses);

    /// <summary>必要的响应时间 (第110号令 33): from when on a second round may end.</summary>
    public ClockCheck Response(DateTimeOffset asked, WorkingCalendar calendar) =>
        ClockCheck.Due(AuctionPack.Find(Ladder)!.Clocks.Single(one => one.Id == "notice"), asked, calendar, Version);

    /// <summary>The law of a contract that is signed today.</summary>
    public ContractPack OfContracts() => ContractPack.All.Where(pack => pack.Name == Contracts).MaxBy(pack => pack.Revision)!;

    public Limit Limit(string id) => Limits.Single(limit => limit.Id == id);
}
