using System.Collections.Immutable;
using System.Globalization;

namespace Trading.Grains.Law;

/// <summary>How an agency is selected for a service.</summary>
public enum SelectionMode
{
    /// <summary>The agency is chosen directly (直接选取).</summary>
    Direct,

    /// <summary>The agency is drawn at random (随机抽取).</summary>
    Draw,

    /// <summary>The agency with the lowest quote is selected (竞价选取).</summary>
    LowestQuote,

    /// <summary>The agency whose quote is nearest to the mean is selected (均价选取).</summary>
    MeanQuote,

    /// <summary>The agency is chosen on merit, considering credit first (择优选取).</summary>
    CreditChoice,
}

/// <summary>A service that agencies offer.</summary>
/// <param name="Licence">The licence that the law asks for, by name; null where it asks for none.</param>
/// <param name="Rotation">
/// The number of draws from which an agency is excluded after it has been drawn (轮候), unless the notice sets another
/// number; null if the service has no rotation.
/// </param>
/// <param name="Unscored">
/// The date from which local authorities may not score this service's agencies; null if they may.
/// </param>
public sealed record AgencyServiceCategory(string Id, string Zh, string En, string? Licence = null, int? Rotation = null, AgencyScoringBan? Unscored = null)
{
    /// <summary>
    /// Returns the legal article that, at the given time, forbids local authorities to score agencies in this service
    /// category; null if scoring is allowed.
    /// </summary>
    public string? ScoringBanArticle(DateTimeOffset at) => Unscored is { } end && BeijingDay.Of(at) >= end.From ? end.Source : null;
}

/// <summary>The date from which the law forbids local authorities to score a service's providers.</summary>
public sealed record AgencyScoringBan(DateOnly From, string Source);

/// <summary>A selection method and the conditions for using it.</summary>
/// <param name="Least">The minimum number of agencies.</param>
/// <param name="MostFen">The largest budget, in fen.</param>
public sealed record SelectionModeRule(SelectionMode Mode, string Zh, string En, int Least, long MostFen, string Source, string ZhRule, string EnRule);

/// <summary>信用分: an agency's initial credit score and the rules for deductions.</summary>
/// <param name="Least">The score below which an agency is suspended.</param>
/// <param name="Declined">The points deducted when a selected agency declines the work.</param>
/// <param name="BadBelow">
/// The threshold for a bad rating, as a percentage of the maximum number of stars. Ratings below it count as bad.
/// </param>
/// <param name="BadRatings">The number of bad ratings within a year that causes a suspension.</param>
/// <param name="OwnerWeight">
/// The weight of the project owner's rating in the score for a service. <c>CentreWeight</c> and <c>SupervisorWeight</c>
/// are the weights of the other two ratings.
/// </param>
/// <param name="RemovingSuspensions">The number of automatic suspensions within a year that causes removal.</param>
/// <param name="RemovedMonths">The months before a removed agency may apply again.</param>
/// <param name="DefaultStars">The stars given for each question if the owner submits no rating.</param>
public sealed record AgencyCreditScoreRule(
    int Full, int Least, int Declined, int BadBelow, int BadRatings, int DefaultStars, int SuspendedMonths, int RemovingSuspensions, int RemovedMonths,
    int OwnerWeight, int CentreWeight, int SupervisorWeight, string Source);

/// <summary>
/// The rules of the online market for intermediary agencies (网上中介超市): services, selection methods, time limits and
/// credit scoring, loaded from <c>Law/market</c>.
/// </summary>
/// <param name="AgencySelectedFor">
/// The kinds of tender that can be registered only if their agency was selected through this market. National law has
/// no such requirement.
/// </param>
public sealed record AgencyMarketRulePack(
    string Name,
    int Revision,
    ImmutableArray<TransactionKind> AgencySelectedFor,
    ImmutableArray<AgencyServiceCategory> Services,
    ImmutableArray<SelectionModeRule> Modes,
    ImmutableArray<Clock> Clocks,
    AgencyCreditScoreRule Credit)
{
    /// <summary>The pack that comes with this release.</summary>
    public static AgencyMarketRulePack Current { get; } = Load();

    /// <summary>Name and revision, such as <c>market@1</c>.</summary>
    public string Version => string.Create(CultureInfo.InvariantCulture, $"{Name}@{Revision}");

    /// <summary>The service with that id, or null.</summary>
    public AgencyServiceCategory? FindService(string? id) => Services.FirstOrDefault(service => service.Id == id);

    /// <summary>Returns the rule of a selection method.</summary>
    public SelectionModeRule Rule(SelectionMode mode) => Modes.Single(rule => rule.Mode == mode);

    /// <summary>
    /// Computes the dates of a time limit in an agency selection from its start time. Time limits exist for applying,
    /// public notice, signing the contract, rating the agency and complaining.
    /// </summary>
    public ClockCheck Due(string clock, DateTimeOffset start, WorkingCalendar calendar) =>
        ClockCheck.Due(Clocks.Single(one => one.Id == clock), start, calendar, Version);

    /// <summary>
    /// Computes the deadline for a selected agency to respond. The notice states the number of working days. They are
    /// counted by the same rules as the time limit for signing the contract.
    /// </summary>
    internal ClockCheck ResponseDue(int workingDays, DateTimeOffset start, WorkingCalendar calendar) =>
        ClockCheck.Due(Clocks.Single(one => one.Id == "contract") with { Length = workingDays }, start, calendar, Version);

    /// <summary>Computes a time limit's dates using the built-in holiday calendars.</summary>
    public ClockCheck Due(string clock, DateTimeOffset start) => Due(clock, start, WorkingCalendar.OfRelease);

    /// <summary>
    /// Loads the rules of the agency marketplace and adds auctioneering to its service categories. That category is in
    /// a separate file, because archives refer to the main file by revision, so the main file must never change.
    /// </summary>
    private static AgencyMarketRulePack Load()
    {
        var pack = LawJson.Read<AgencyMarketRulePack>(LawJson.ReadEmbedded("market", "market")!);
        return pack with { Services = pack.Services.Add(LawJson.Read<AgencyServiceCategory>(LawJson.ReadEmbedded("market", "auction")!)) };
    }
}
