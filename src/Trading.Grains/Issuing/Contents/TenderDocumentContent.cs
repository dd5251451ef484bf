using Trading.Documents;

namespace Trading.Grains.Issuing;

/// <summary>The generated tender document (招标文件), and the summary that accompanies an uploaded one (关键信息表).</summary>
internal static class TenderDocumentContent
{
    public static DocumentBodyBuilder Write(TenderContentContext facts) =>
        facts.Context.Template is { } template ? facts.Begin().Add(DocxReader.Read(TenderTemplate.Fill(template, facts))) : Chapters(facts);

    public static DocumentBodyBuilder KeyFacts(TenderContentContext facts) => facts.Begin()
        .Paragraph($"本表根据已签署的条款生成，交易平台按本表的时间和办法执行。交易平台未将本表与上传的招标文件比对；发现不一致的，请及时要求招标人澄清。")
        .Section("投标人须知前附表").Add(Instructions(facts).Blocks)
        .Section("评标办法前附表").Add(Method(facts).Blocks)
        .Section("评审标准").Add(Criteria(facts).Blocks)
        .Section("投标文件的组成").Add(Required(facts).Blocks)
        .Section("上传的招标文件").Add(Attachments(facts).Blocks);

    public static DocumentBodyBuilder Instructions(TenderContentContext facts) =>
        facts.Begin().Facts(Clauses(1, TenderTermRows.OfTender(facts)))
            .Add(PerLot(facts, (text, lot) => text.Facts(Clauses(PositionOf(lot) + 1, TenderTermRows.OfLot(lot)))).Blocks);

    public static DocumentBodyBuilder Method(TenderContentContext facts) =>
        PerLot(facts, (text, lot) => text.Facts(Clauses(PositionOf(lot), TenderTermRows.OfMethod(lot))));

    public static DocumentBodyBuilder Criteria(TenderContentContext facts) => PerLot(facts, (text, lot) =>
        Scoring(text.Quote(lot.Term(StepMethodContent.GroundsIntroduction(lot.Terms))).Facts(TenderTermRows.OfReview(lot)), lot));

    public static DocumentBodyBuilder Scoring(DocumentBodyBuilder text, TenderContentContext lot) =>
        text.OptionalTable("评分标准", ["评分项", "类别", "满分", "评分标准"], TenderTermRows.Criteria(lot.Terms));

    public static DocumentBodyBuilder Required(TenderContentContext facts) =>
        PerLot(facts, (text, lot) => text.Quote(TenderTermRows.RequiredDocuments(lot)!.Split('\n')));

    public static DocumentBodyBuilder Attachments(TenderContentContext facts) => facts.Begin().Table(
        ["序号", "文件名称", "校验码（SM3）"],
        facts.Notice.Documents.Files.Select((file, index) => new[] { $"{index + 1}", file.Name, $"{file.Digest}" }));

    private static DocumentBodyBuilder Chapters(TenderContentContext facts)
    {
        (string Title, DocumentBodyBuilder Text)[] chapters =
        [
            ("第一章　招标公告", NoticeContent.Write(facts)), ("第二章　投标人须知前附表", Instructions(facts)),
            ("第三章　评标办法前附表", Method(facts)), ("第四章　评审标准", Criteria(facts)), ("第五章　投标文件的组成", Required(facts)),
            ("第六章　附件", facts.Begin().Paragraph($"下列文件是招标文件的组成部分，与本文件一并在 {facts.Address} 下载。").Add(Attachments(facts).Blocks)),
        ];
        var cover = facts.Begin().Facts([.. facts.Project, .. facts.Owners, ("版本", $"第 {facts.Notice.Schedule.Number} 版")])
            .Chapter("目　录").Quote(chapters.Select(chapter => facts.Term(chapter.Title))).Add(new PageBreakBlock());
        return chapters.Aggregate(cover, (text, chapter) => text.Chapter(chapter.Title).Add(chapter.Text.Blocks));
    }

    /// <summary>Gives each row that has a value its clause number (条款号).</summary>
    private static IEnumerable<(string Label, string? Value)> Clauses(int section, IEnumerable<(string Label, string? Value)> rows) =>
        rows.Where(row => !string.IsNullOrEmpty(row.Value)).Select((row, index) => ($"{section}.{index + 1} {row.Label}", row.Value));

    private static int PositionOf(TenderContentContext lot) => lot.Registration.Lots.IndexOf(lot.Lot.Plan) + 1;

    private static DocumentBodyBuilder PerLot(TenderContentContext facts, Func<DocumentBodyBuilder, TenderContentContext, DocumentBodyBuilder> write) =>
        facts.EachLot.Aggregate(facts.Begin(), (text, lot) => write(text.Subsection($"{lot.LotName}"), lot));
}
