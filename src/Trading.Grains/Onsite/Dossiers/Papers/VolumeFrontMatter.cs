using System.Collections.Immutable;
using System.Text;
using System.Xml.Linq;
using Trading.Evaluation.Printing;
using Trading.Grains.Law;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Dossiers.DossierXml;
using static Trading.Grains.Dossiers.DossierDocumentCollector;

namespace Trading.Grains.Dossiers;

/// <summary>A document filed in a dossier volume.</summary>
/// <param name="Files">
/// The document's files: one for an uploaded document, or the PDF, the XML and an optional OFD for a generated one.
/// </param>
/// <param name="Pages">The page count of a generated sheet; null for an uploaded file.</param>
public sealed record DossierVolumeEntry(DossierDocument Paper, ImmutableArray<ManifestFile> Files, int? Pages);

/// <summary>
/// Generates the three top-level files that describe a dossier volume: the readme, the table of contents and the XML
/// index.
/// </summary>
/// <param name="Centre">The archiving centre's name.</param>
/// <param name="Follows">The SM3 digest of the previous volume's manifest; null for the main volume.</param>
public sealed record VolumeFrontMatter(
    DossierDocumentCollector Pile,
    string Centre,
    int Part,
    DateOnly Ended,
    DateTimeOffset MadeAt,
    Digest? Follows,
    IReadOnlyList<DossierVolumeEntry> Papers)
{
    /// <summary>
    /// Returns a dossier part's Chinese name: main volume (正卷) for part 1, otherwise a numbered supplement (补充卷).
    /// </summary>
    public static string NameOf(int part) => part == 1 ? "正卷" : $"补充卷 {Number(part - 1)}";

    /// <summary>
    /// Generates the readme file (说明文件.txt) with a BOM and CRLF line endings, for all versions of Notepad.
    /// </summary>
    public byte[] Readme() => Encoding.UTF8.GetBytes("\uFEFF" + $"""
        招标投标现场记录卷宗 · {NameOf(Part)}

        {string.Join('\n', SummaryTable().Rows.Select(row => $"{row[0]}：{row[1]}"))}

        内容
        {string.Join('\n', DossierFolders.All.Select(folder => $"  {DossierFolders.NameOf(folder)}：{Number(Papers.Count(one => one.Paper.Folder == folder))} 件"))}

        {DossierPaths.Catalogue} 和 {DossierPaths.Index} 列明每件材料的题名、责任者、日期和页数。平台形成的材料为 PDF，其数据在同名的 XML 中；他人提交的文件保持原样。
        此后收到的材料另立补充卷，已形成的各册不再改动。录音录像的片段密封另存，本卷列明其摘要。时间均为北京时间。

        核验
        {DossierPaths.Manifest} 列明每个文件的字节数与 SM3 摘要，由交易中心签名、见证人员会签。无需联网，执行：
          trading dossier verify 本文件.zip --ca 证书颁发机构的根证书.crt
        改动、缺少或者增加的文件都会被指出；“{DossierFolders.NameOf(DossierFolder.Proof)}”中的项目档案同时逐项核验。

        """.ReplaceLineEndings("\r\n"));

    /// <summary>Returns the tables for the volume's table of contents (卷内目录.pdf).</summary>
    public IEnumerable<TextTable> Catalogue() => Papers.GroupBy(one => one.Paper.Folder).Select(folder => new TextTable(
        $"{DossierFolders.NameOf(folder.Key)}　{DossierFolders.ArticleOf(folder.Key)}", ["件号", "题名", "责任者", "日期", "格式", "页数"],
        [
            .. folder.Select(one => new[]
            {
                Path.GetFileName(one.Files[0].Path).Split(' ')[0], one.Paper.Title, one.Paper.Maker, Day(one.Paper.Day),
                string.Join(' ', one.Files.Select(file => Path.GetExtension(file.Path)[1..])), one.Pages is { } pages ? Number(pages) : "",
            }),
        ])).Prepend(SummaryTable());

    /// <summary>Generates index.xml, the machine-readable index of the volume.</summary>
    public byte[] Index() => Write(new XElement(
        "dossier",
        Attribute("format", "dossier/1"), Attribute("centre", Centre), Attribute("tender", Pile.Tender.Id.Value),
        Attribute("name", Pile.Tender.Registration!.Name),
        Attribute("lot", Pile.Lot.Id.Value), Attribute("number", Number(Part)), Attribute("follows", Follows?.ToString()), Attribute("ended", Day(Ended)),
        Attribute("made", Day(BeijingDay.Of(MadeAt))), Attribute("kept-through", Day(KeptThrough)),
        Pile.Missing.Select(gap => new XElement("missing", Attribute("code", gap.Code), gap.Text)),
        DossierFolders.All.Select(folder => new XElement(
            "folder",
            Attribute("name", DossierFolders.NameOf(folder)), Attribute("article", DossierFolders.ArticleOf(folder)),
            Papers.Where(one => one.Paper.Folder == folder).Select(one => new XElement(
                "paper",
                Attribute("title", one.Paper.Title), Attribute("kind", one.Pages is null ? "file" : "sheet"),
                Attribute("day", Day(one.Paper.Day)), Attribute("maker", one.Paper.Maker),
                Attribute("pages", one.Pages is { } pages ? Number(pages) : null),
                one.Files.Select(file => new XElement(
                    "file",
                    Attribute("path", file.Path),
                    Attribute("size", Number(file.Size)),
                    Attribute("sm3", file.Sm3.ToString())))))))));

    private DateOnly KeptThrough => BeijingDay.Of(MadeAt).AddYears(OnsiteRulePack.National.DossierYears);

    private TextTable SummaryTable() => Facts(null,
    [
        .. Pile.Head.Rows.Select(row => (row[0], row[1])), ("立卷单位", Centre), ("册次", NameOf(Part)), ("前一册目录的摘要", Follows?.ToString()), ("招标投标活动结束", Day(Ended)),
        ("形成时间", Time(MadeAt)), ("至少保存至", Day(KeptThrough)), ("依据", DossierSchedule.Clock.Source), ("材料", $"{Number(Papers.Count)} 件"),
        ("缺少", Pile.Missing.IsEmpty ? "无" : string.Join("；", Pile.Missing.Select(gap => gap.Text))),
    ]);
}
