using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Cards;
using Trading.Grains.Compliance;
using Trading.Grains.Findings;
using Trading.Grains.Law;
using Trading.Grains.Notifications;

namespace Trading.Web.Onsite.Compliance;

/// <summary>An article of a regulation, with the evidence of compliance that one viewer may see.</summary>
/// <param name="Rows">The alert types that the article defines.</param>
/// <param name="HasMore">Whether some counts are hidden from this viewer.</param>
internal sealed record ArticleEvidence(
    RegulationArticle Article,
    ImmutableArray<ComplianceEvidenceRow> Events,
    ImmutableArray<ComplianceEvidenceRow> Rows,
    ImmutableArray<ManualDuty> ByHand,
    bool HasMore)
{
    public bool IsByHand => !ByHand.IsEmpty || Rows.Any(row => row.IsByHand);

    /// <summary>
    /// Collects the evidence of compliance with one article of a regulation, limited to what the viewer may see.
    /// </summary>
    /// <param name="alerts">
    /// The alerts that the viewer may open; null if the viewer may not see restricted counts.
    /// </param>
    /// <param name="rows">The alert types of this article.</param>
    public static ArticleEvidence Of(
        RegulationArticle article,
        EventCounts counts,
        IEnumerable<CardRow> rows,
        IReadOnlyCollection<Card>? alerts,
        IConfiguration settings)
    {
        var restricted = RegulationArticle.SplitWords(article.Restricted);
        ImmutableArray<ComplianceEvidenceRow> listed = [.. rows.Select(row => RowOf(row, alerts))];
        return new ArticleEvidence(
            article,
            [
                .. RegulationArticle.SplitWords(article.Public).Select(type => EventOf(type, counts.Public)),
                .. restricted.Where(_ => alerts is not null).Select(type => EventOf(type, counts.Restricted))
            ],
            listed,
            [.. article.ByHand.Where(one => one.Unless is null || string.IsNullOrWhiteSpace(settings[one.Unless]))],
            alerts is null && (restricted.Length > 0 || !listed.IsEmpty));
    }

    private static ComplianceEvidenceRow EventOf(string type, IReadOnlyDictionary<string, EventCount> counts)
    {
        var ((chinese, english), count) = (AuditTrailTitles.Of(type), counts.GetValueOrDefault(type));
        return new ComplianceEvidenceRow(type, new Wording(chinese, english), count?.Count ?? 0, count?.Last);
    }

    private static ComplianceEvidenceRow RowOf(CardRow row, IReadOnlyCollection<Card>? alerts)
    {
        var found = alerts?.Where(card => card.Row.Id == row.Id).Select(card => (DateTimeOffset?)card.FoundAt).ToArray();
        return new ComplianceEvidenceRow(row.Id, new Wording(row.Zh, row.En), found?.Length, found?.Max())
        {
            IsByHand = FindingRules.DetectionMethodOf(row.Id) is FindingWay.Staff or FindingWay.Registry
        };
    }
}

/// <summary>The count and latest occurrence of one event type or alert type.</summary>
/// <param name="Count">The number of occurrences; null if the count is hidden from the viewer.</param>
internal sealed record ComplianceEvidenceRow(string Id, Wording Title, long? Count, DateTimeOffset? Last)
{
    /// <summary>
    /// Whether alerts of this type depend on a manual observation or registry comparison by staff, instead of being
    /// detected automatically.
    /// </summary>
    public bool IsByHand { get; init; }
}
