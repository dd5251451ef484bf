using System.Collections.Immutable;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Unicode;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering.BidEvidence;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>
/// The criteria and bids of a review or score sheet, sent to the evaluation room's script (see worksheet-data.ts). All
/// bids are listed because one signature covers them all, but only bids on the current page have names and facts.
/// </summary>
internal sealed record Worksheet(
    string Command, string Scope, string Bidders, int Offset, int PageSize, IEnumerable<string> Names, IEnumerable<WorksheetRow> Rows,
    WorksheetMatrix? Matrix, int? Decimals, bool IsByItem, ImmutableArray<PartyId>? Added, IEnumerable<ScoreSection>? Sections)
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.Create(UnicodeRanges.All),
    };

    /// <summary>Whether the evidence may still change, because a bid is being read.</summary>
    public bool IsReading { get; init; }

    /// <summary>Returns the member's worksheet as JSON; null if there is none to fill in.</summary>
    public static string? JsonOf(CommitteeModel page, PageLocalizer texts)
    {
        if (page.Cards.FirstOrDefault(card => card.Name is "review_bids" or "commit_sheet") is not { Name: var command })
        {
            return null;
        }

        var (room, bids, isReview) = (page.Room, page.Bids, command == "review_bids");
        return new Worksheet(
            command, page.Readable, string.Join(' ', room.Bids.Select(bid => bid.Bidder)), bids.Offset, ListPage.Size,
            bids.Items.Select(bid => page.BidderOf(bid.Bidder)),
            isReview ? ReviewRows(page, texts) : ScoreRows(page, texts),
            isReview ? ReviewWorksheet.Of(room.Matrix!) : null, room.Items?.MarkDecimals, room.ByItem is not null, room.Added,
            isReview ? null : room.Items!.Rows().Select(row => row.Section).OfType<ScoreSection>())
        {
            IsReading = page.Evidence.IsReading,
        }.ToJson();
    }

    public string ToJson() => JsonSerializer.Serialize(this, Options);

    /// <summary>Serialises a scoring item's name and rule as JSON for score-rules.ts.</summary>
    public static string JsonOf(ScoreItem item) => JsonSerializer.Serialize(item with { Standard = null }, Options);

    private static ScoreItem RuleOf(ScoreItem item) => item with { Name = null, Standard = null };

    private static IEnumerable<WorksheetRow> ScoreRows(CommitteeModel page, PageLocalizer texts)
    {
        var (rows, bids) = (page.Room.Items!.Rows(), page.Bids.Items);
        var claims = (page.Room.Claims ?? []).ToDictionary(one => (one.Bidder, one.Item), one => (long?)one.Value);
        var places = page.Room.Bids.Index().ToDictionary(one => one.Item.Bidder, one => one.Index);
        string? Rule(ScoreRow row) => texts.IsEnglish ? ScoreRuleDescription.Of(row)?.En : ScoreRuleDescription.Of(row)?.Zh;

        foreach (var row in rows.Where(one => one.Item is not null))
        {
            var sections = rows.RemoveAll(one => !row.Number.StartsWith($"{one.Number}.", StringComparison.Ordinal));
            var group = sections.Select(one => one.Label).Prepend(texts[row.Group == ScoreGroup.Technical ? "技术" : "商务"]);
            string?[] notes =
            [
                row.Maximum.Sign > 0 ? texts["满分 {0}", row.Item!.Maximum] : null, .. row.Standard?.Split('\n') ?? [], Rule(row),
                .. sections.Select(one => $"{one.Label} · {one.Standard} {Rule(one)}"),
            ];
            yield return new WorksheetRow(row.Id, string.Join(" · ", group), row.Label, row.Label)
            {
                Notes = notes.OfType<string>(),
                Rule = RuleOf(row.Item!),
                Facts = WorksheetFact.Of(
                    WorksheetEvidence.FactsOf(page.Evidence.Of(row.Id), texts), fact => fact.Bidders.Select(one => places[one])),
                Evidence = WorksheetEvidence.Of(page.Evidence.Of(row.Id), bidder => places[bidder], texts),
                Locks = LockedDemonstrationScores.Of(page.Room, row.Item!),
                Claims = row.Item!.Claim is null ? null : bids.Select(bid => claims.GetValueOrDefault((bid.Bidder, row.Id))),
            };
        }
    }

    private static IEnumerable<WorksheetRow> ReviewRows(CommitteeModel page, PageLocalizer texts) => ReviewWorksheet.RowsOf(
        page.Room.Matrix!, page.Bids.Items.Select(bid => bid.Bidder), page.Evidence, texts, new ReviewFacts(page, texts).Of,
        new ReviewCoverage(page).Of, row =>
        [
            row.Checks.Contains(ReviewCheckKinds.Deposit) && page.Terms!.Bond.Fen > 0 ? texts["应缴 {0} 元", page.Terms.Bond] : null,
            row.Checks.Contains(ReviewCheckKinds.Ceiling) && page.Ceiling.Fen > 0 ? texts["最高限价 {0} 元", page.Ceiling] : null,
            row.Checks.Contains(ReviewCheckKinds.Collusion)
                ? texts["系统只比对各投标之间的雷同，不核查作假和行贿。因缺少资料而未执行的比对，见清标报告。"] : null,
            ReviewCriteria.IsDeduction(row) ? texts["不通过的，不予价格扣除，投标仍然有效。"] : null,
        ]);
}

internal sealed record WorksheetRow(string Id, string Group, string Label, string Find)
{
    public IEnumerable<string> Notes { get; init; } = [];

    public bool? IsDeduction { get; init; }

    public ScoreItem? Rule { get; init; }

    public IEnumerable<long?>? Claims { get; init; }

    public Dictionary<string, string>? Locks { get; init; }

    public IEnumerable<int> Flags { get; init; } = [];

    /// <summary>The only bids that confirming the row may pass.</summary>
    public IEnumerable<int> Checked { get; init; } = [];

    public IEnumerable<WorksheetFact> Facts { get; init; } = [];

    public IEnumerable<WorksheetEvidence> Evidence { get; init; } = [];

    /// <summary>Whether <see cref="Checked"/> comes from the evidence, and so covers only this page's bids.</summary>
    public bool? IsDocumentary { get; init; }
}

internal sealed record WorksheetFact(string Text, bool? IsFlagged, string? Evidence, string? Cell, int[] Bids)
{
    /// <summary>Joins equal facts of several bids, and puts the flagged ones first.</summary>
    public static IEnumerable<WorksheetFact> Of(IEnumerable<ReviewFact> facts, Func<ReviewFact, IEnumerable<int>> bidsOf) =>
        from fact in facts
        from bid in bidsOf(fact)
        group bid by (fact.Text, fact.IsFlagged, fact.Evidence, fact.Cell) into alike
        orderby alike.Key.IsFlagged descending
        select new WorksheetFact(alike.Key.Text, alike.Key.IsFlagged ? true : null, alike.Key.Evidence, alike.Key.Cell, [.. alike]);
}
