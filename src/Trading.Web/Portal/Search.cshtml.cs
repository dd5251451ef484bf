using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Grains.Auctions;
using Trading.Grains.Parties;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Portal;

/// <summary>The site search: the first matches from each public list, with links to the rest. Results do not depend on the user.</summary>
internal sealed class SearchModel(
    INoticeIndex notices,
    ICompanyTrackRecords parties,
    IAuctionIndex auctions,
    PageLocalizer texts,
    TimeProvider clock) : PageModel
{
    private const int MaximumLength = 100;

    private const int MaxResultsPerList = 8;

    public string Typed { get; private set; } = "";

    /// <summary>The lists that have matches.</summary>
    public ImmutableArray<SearchResultGroup> Lists { get; private set; } = [];

    public void OnGet()
    {
        var typed = Request.Query["words"].ToString().Replace('\0', ' ').Trim();
        Typed = typed[..Math.Min(typed.Length, MaximumLength)];
        var words = Typed.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        if (words.Length == 0)
        {
            return;
        }

        var query = $"?q={Uri.EscapeDataString(Typed)}";
        var lots = notices.FindLots(new LotQuery(clock.GetUtcNow(), Typed, Count: MaxResultsPerList));
        var rooms = auctions.All.Where(room => words.All(word =>
            $"{room.Id}\n{room.Terms.Asset.Name}".Contains(word, StringComparison.OrdinalIgnoreCase))).ToList();
        var companies = parties.Find(Typed, null, 1);
        var topics = HelpTopics.All.Where(topic => topic.ContainsAll(words)).ToList();
        SearchResultGroup[] all =
        [
            new(
                texts["招标公告"],
                lots.Total,
                $"/{query}",
                [
                    .. lots.Rows.Select(row =>
                        new SearchResultRow(row.TenderName, $"{row.Tender} · {row.LotName}", $"/tenders/{row.Tender}"))
                ]),
            new(
                texts["资产竞价"],
                rooms.Count,
                "/auctions",
                [
                    .. rooms.Take(MaxResultsPerList).Select(room =>
                        new SearchResultRow(room.Terms.Asset.Name, room.Id.Value, $"/auctions/{room.Id}"))
                ]),
            new(
                texts["单位"],
                companies.Total,
                $"/parties{query}",
                [
                    .. companies.Rows.Take(MaxResultsPerList)
                        .Select(row => new SearchResultRow(row.Name, row.Party.Value, $"/parties/{row.Party}"))
                ]),
            new(
                texts["帮助"],
                topics.Count,
                $"/help{query}",
                [
                    .. topics.Take(MaxResultsPerList).Select(topic => new SearchResultRow(
                        topic.Title.In(texts.IsEnglish), topic.Guide.In(texts.IsEnglish), $"/help#{topic.Id}"))
                ]),
        ];
        Lists = [.. all.Where(list => list.Total > 0)];
    }
}

/// <summary>The first search results from one public list.</summary>
/// <param name="Address">The URL of the full list.</param>
internal sealed record SearchResultGroup(string Title, long Total, string Address, ImmutableArray<SearchResultRow> Lines);

internal sealed record SearchResultRow(string Name, string Detail, string Address);
