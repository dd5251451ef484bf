using Microsoft.AspNetCore.WebUtilities;
using Trading.Grains.Feeds;
using Trading.Grains.Law;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Feeds;

/// <summary>Parses and describes saved searches. A saved search is a portal filter in query string form.</summary>
internal static class SavedSearchParser
{
    /// <summary>
    /// The portal filters that saved searches ignore. A saved search has no date range, and notices are not filtered by
    /// tenderee code.
    /// </summary>
    private static readonly string[] IgnoredFilters = ["from", "until", "tenderee"];

    public static PortalFilter Read(string query) => PortalFilter.Read(new QueryCollection(
        QueryHelpers.ParseQuery(query)
            .Where(one => !IgnoredFilters.Contains(one.Key, StringComparer.OrdinalIgnoreCase))
            .ToDictionary(one => one.Key.ToLowerInvariant(), one => one.Value)));

    /// <summary>Returns a search's canonical query string; empty if the search is empty or invalid.</summary>
    public static string Normalize(string query) =>
        query.Length <= FeedLimits.SearchCharacters
        && !QueryHelpers.ParseQuery(query).Any(one => one.Value.Count > 1)
        && Read(query) is { Faults.Count: 0 } filter
            ? filter.Address("").TrimStart('?')
            : "";

    /// <summary>Describes a search's criteria for display.</summary>
    public static string Describe(PortalFilter filter, PageLocalizer texts) => string.Join(" · ", new[]
    {
        filter.Words is { } words ? $"“{words}”" : null,
        filter.Kind switch { "works" => texts["工程建设"], "procurement" => texts["政府采购"], var other => other },
        filter.Notice is { } notice ? texts[DomainLabels.Of(notice)] : null,
        filter.State is { } state ? texts[DomainLabels.Of(state)] : null,
        filter.Region is { } region ? DescribeRegion(region, texts) : null,
        filter.Least is null ? null : texts["不低于 {0} 万元", filter.Field("least")],
        filter.Most is null ? null : texts["不高于 {0} 万元", filter.Field("most")],
        filter.Centre is { } centre ? $"{texts["交易中心"]} {centre}" : null,
    }.OfType<string>());

    private static string DescribeRegion(string region, PageLocalizer texts)
    {
        if (Regions.Provinces.FirstOrDefault(one => one.Code == region) is { } province)
        {
            return texts.IsEnglish ? province.English : province.Chinese;
        }

        return $"{texts["地区"]} {region}";
    }
}
