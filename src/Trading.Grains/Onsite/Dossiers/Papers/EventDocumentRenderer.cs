using System.Collections.Immutable;
using Trading.Evaluation.Printing;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using static Trading.Grains.Dossiers.DossierDocumentCollector;

namespace Trading.Grains.Dossiers;

/// <summary>
/// Turns tender events into documents for a lot's dossier. Only some kinds of event get a document of their own.
/// </summary>
internal static class EventDocumentRenderer
{
    /// <summary>
    /// Returns the title and tables of the document generated for an event. Returns null if the event gets no document
    /// of its own and is only listed in its folder's activity log.
    /// </summary>
    /// <param name="tender">The tender after the event.</param>
    /// <param name="eventTitle">The event's Chinese display name.</param>
    public static (string?[] Title, TextTable[] Tables)? Of(DossierDocumentCollector collector, Tender tender, TenderEvent tenderEvent, string eventTitle)
    {
        var lot = tender.Lots[collector.Lot.Id];
        return tenderEvent switch
        {
            TenderRegistered e =>
                ([eventTitle],
                    [
                        Facts(
                            null, ("招标人", collector.NameOf(e.Tenderee)), ("招标代理机构", NameOf(collector, e.Agency)),
                            ("批准文号", e.Approval), ("适用规则", e.RulePack), ("估算价（元）", lot.Plan.Estimate.ToString()))
                    ]),
            AnswersPublished e when !HasOnlyReplies(tender) => (["答疑书", Number(e.Number)], [StatementTable(e.Statement)]),
            SiteVisitAnnounced e => (["踏勘通知", Number(e.Number)], [Facts(null, ("踏勘时间", Time(e.Begins)), ("集合地点", e.Place), ("内容", e.Text))]),
            SiteVisitRecorded e => (["踏勘记录", Number(e.Visit)], [Facts(null, ("内容", e.Text))]),
            ClarificationAsked e =>
                (["澄清要求", collector.NameOf(e.Bidder)],
                    [Facts(null, ("内容", e.Text), ("答复期限", Time(e.Until)), ("修正后报价（元）", e.Corrected?.ToString()))]),
            ClarificationAnswered e => (["澄清答复", collector.NameOf(e.By.Party)], [StatementTable(e.Statement)]),
            RoundAnswered e => (["谈判、磋商响应", collector.NameOf(e.Bidder)], [StatementTable(e.Statement)]),
            QualificationsChecked e => (["资格审查表"], [StatementTable(e.Statement)]),
            CreditLookedUp e => (["信用查询记录"], [CreditTable(collector, e)]),
            WinnerDetermined e => ([eventTitle], [Parties(collector, "候选人", e.Candidates)]),
            ShortlistDetermined e => ([eventTitle], [Parties(collector, "名单", e.Parties.Select(one => one.Party))]),
            LotFailed e => (["流标记录"], [Facts(null, ("依据", e.Article), ("原因", lot.Ending?.Reason))]),
            ContractNoted e => (["合同与中标结果对照"], [Facts(null, ("签订日期", Day(e.Day))), Comparison(lot)]),
            WrittenObjectionStated e => (["异议书", Number(e.Number)], [StatementTable(e.Statement)]),
            StopOrdered e => ([eventTitle, e.Notice], [Facts(null, ("文号", e.Notice), ("理由", e.Reason), ("暂停至", Day(e.Until)))]),
            StopLifted e => ([eventTitle, e.Notice], [Facts(null, ("文号", e.Notice), ("理由", e.Reason))]),
            _ => null,
        };
    }

    /// <summary>
    /// Whether the latest published answers contain only replies to objections. Those replies are already filed as
    /// official reply letters.
    /// </summary>
    private static bool HasOnlyReplies(Tender tender) =>
        tender.Enquiries.Answers[^1].Record?.Items.All(item => item.Enquiry == Enquiry.Objection) == true;

    private static string? NameOf(DossierDocumentCollector collector, PartyId? party) => party is { } one ? collector.NameOf(one) : null;

    /// <summary>Builds a table from a signed statement, with one row per field under its Chinese label.</summary>
    private static TextTable StatementTable(SignedText statement)
    {
        static IEnumerable<(string, string?)> Lines(ImmutableArray<RecordField> fields, RecordGroup lines) =>
            from line in lines.Children
            let field = fields.First(one => one.Name == line.Name)
            from fact in Lines(field.Inner, line).Prepend((field.Label, string.Join(' ', line.Words)))
            select fact;

        return RecordRegistry.FindFor(statement.Text)?.Shape is { } shape && SignedStatementVerifier.TryParse(statement.Text, shape.Read) is { } read
            ? Facts($"{shape.Label}（签名原文）", Lines(shape.Fields, read))
            : Facts(null, ("签名原文", statement.Text));
    }

    private static TextTable CreditTable(DossierDocumentCollector collector, CreditLookedUp lookup) => new(null, ["投标人", "查询时间", "来源", "结果"],
    [
        .. lookup.Answers.Select(one => new[]
        {
            collector.NameOf(one.Bidder), Time(one.At), one.Source ?? "",
            one.Missing is { } why ? $"未能查询：{why}"
                : one.Entries.IsEmpty ? "无记录"
                : string.Join(
                    '\n', one.Entries.Select(entry => $"{entry.Reference} {Day(entry.From)} 至 {Day(entry.Until)}")),
        }),
    ]);

    private static TextTable Parties(DossierDocumentCollector collector, string heading, IEnumerable<PartyId> parties) =>
        new(heading, ["序号", "名称", "统一社会信用代码"], [.. parties.Select((party, index) => new[] { Number(index + 1), collector.NameOf(party), party.Value })]);

    private static TextTable Comparison(Lot lot) => new("对照", ["条款", "投标", "合同", "不一致的理由"],
        [.. ContractRow.Of(lot).Select(row => new[] { row.Label, row.Bid ?? "", row.Contract ?? "", row.Reason ?? "" })]);
}
