using System.Collections.Immutable;
using System.Globalization;

namespace Trading.Grains.Law;

/// <summary>
/// Ids of the time limits and thresholds for framework agreements, which are defined in <c>Law/frameworks</c>.
/// </summary>
public static class FrameworkRuleIds
{
    /// <summary>The time to sign the agreement after the notice of shortlisting (第110号令 29).</summary>
    public const string Signature = "signature";

    /// <summary>The time to file a copy of a signed agreement with the finance department (article 29).</summary>
    public const string Filing = "filing";

    /// <summary>The time to answer a supplier's application (article 39).</summary>
    public const string Review = "review";

    /// <summary>The time to sign the contract after a call-off's result (政府采购法 46).</summary>
    public const string Contract = "contract";

    /// <summary>
    /// The time to notify the organiser after choosing a supplier outside the agreement (article 37).
    /// </summary>
    public const string Outside = "outside";

    /// <summary>The time to publish the summary of results after the agreement's term ends (article 35).</summary>
    public const string Summary = "summary";

    /// <summary>The maximum duration of a suspension (政府采购法 57).</summary>
    public const string Stop = "stop";

    /// <summary>The usual term of an agreement for goods, in months (article 15).</summary>
    public const string TermOfGoods = "term_goods";

    /// <summary>The usual term of an agreement for services, in months.</summary>
    public const string TermOfServices = "term_services";

    /// <summary>
    /// The threshold for recruiting more suppliers. New suppliers may be solicited once the share of suppliers still in
    /// the agreement falls below it (article 31).
    /// </summary>
    public const string Remaining = "remaining";

    /// <summary>The minutes that other suppliers have to respond to a second-round offer.</summary>
    public const string LastMinutes = "last_minutes";
}

/// <summary>A legal ground (适用情形) for using a closed or an open framework agreement.</summary>
public sealed record FrameworkGround(string Id, bool IsOpen, string Source, string Zh, string En);

/// <summary>
/// The legal rules for framework agreements. An agreement records the revision under which it began and uses that
/// revision throughout.
/// </summary>
/// <param name="Ladder">
/// The name of the <see cref="AuctionRulePack"/> used for a second round of bidding among the agreement's suppliers.
/// Its notice period is the time that they have to respond.
/// </param>
/// <param name="Contracts">
/// The name of the <see cref="ContractPack"/> that governs contracts awarded under the agreement (call-offs).
/// </param>
public sealed record FrameworkPack(
    string Name,
    int Revision,
    string Ladder,
    string Contracts,
    ImmutableArray<Clock> Clocks,
    ImmutableArray<Limit> Limits,
    ImmutableArray<FrameworkGround> Grounds)
{
    /// <summary>The packs that come with this release, all revisions.</summary>
    public static ImmutableArray<FrameworkPack> All { get; } = [.. LawJson.ReadAll("frameworks").Select(LawJson.Read<FrameworkPack>)];

    /// <summary>The latest revision of the legal rules, which new framework agreements use.</summary>
    public static FrameworkPack Current { get; } = All.MaxBy(pack => pack.Revision)!;

    /// <summary>Name and revision, such as <c>frameworks/agreement@1</c>.</summary>
    public string Version => string.Create(CultureInfo.InvariantCulture, $"{Name}@{Revision}");

    /// <summary>
    /// Returns the given version of the legal rules for framework agreements; null if that version is unknown.
    /// </summary>
    public static FrameworkPack? Find(string? version) => All.FirstOrDefault(pack => pack.Version == version);

    /// <summary>Computes a time limit's dates from its start event.</summary>
    public ClockCheck Due(string clock, DateTimeOffset start, WorkingCalendar calendar, params IReadOnlyCollection<ClockPause> pauses) =>
        ClockCheck.Due(Clocks.Single(one => one.Id == clock), start, calendar, Version, null, pauses);

    /// <summary>
    /// Computes the earliest end of a second round of bidding that gives suppliers the required response time (必要的响应时间;
    /// 第110号令 33).
    /// </summary>
    public ClockCheck Response(DateTimeOffset asked, WorkingCalendar calendar) =>
        ClockCheck.Due(AuctionRulePack.Find(Ladder)!.Clocks.Single(one => one.Id == "notice"), asked, calendar, Version);

    /// <summary>
    /// Returns the latest revision of the legal rules for contracts signed under a framework agreement.
    /// </summary>
    public ContractPack OfContracts() => ContractPack.All.Where(pack => pack.Name == Contracts).MaxBy(pack => pack.Revision)!;

    public Limit Limit(string id) => Limits.Single(limit => limit.Id == id);
}
