using System.Collections.Immutable;
using System.Globalization;
using Trading.Proofs.Primitives;

namespace Trading.Proofs.Records;

/// <summary>An item that is missing from a dossier.</summary>
/// <param name="Code">The machine-readable code of the missing item, such as <c>contract</c>.</param>
/// <param name="Text">The description of the missing item, in Chinese.</param>
public sealed record DossierGap(string Code, string Text);

/// <summary>
/// The manifest of one part of a lot's dossier (卷宗目录, <c>dossier/1</c>): its files, sorted by path, and the items
/// missing when it was made. Part 1 is the main volume; each later part is a supplement that names the one before.
/// </summary>
/// <param name="Centre">The credit code of the centre that holds the dossier.</param>
/// <param name="Follows">SM3 of the previous part's manifest; null for the main volume.</param>
public sealed record DossierRecord(
    string Centre,
    string Tender,
    string Lot,
    int Number,
    Digest? Follows,
    DateTimeOffset Time,
    ImmutableArray<DossierGap> Missing,
    ImmutableArray<ManifestFile> Files) : LineRecord
{
    /// <summary>The maximum number of parts in a lot's dossier.</summary>
    public const int MostParts = 1_000;

    /// <summary>The maximum number of files in one volume of a dossier.</summary>
    public const int MostFiles = 19_000;

    /// <summary>The maximum number of missing items listed per part.</summary>
    public const int MostGaps = 100;

    /// <summary>The schema of the <c>dossier/1</c> statement: its lines and their formats.</summary>
    public static RecordShape Layout { get; } = new("dossier/1", "卷宗目录", "交易中心与见证人员",
    [
        new("centre", "交易中心统一社会信用代码", RecordForm.Code),
        CommonStatementFields.Tender,
        CommonStatementFields.Lot,
        NumberField,
        new("follows", "前一册目录的摘要", RecordForm.DigestOrNone),
        CommonStatementFields.Time,
        new("missing", "缺少的材料", [RecordForm.Short, RecordForm.NameText]) { Min = 0, Max = MostGaps },
        new("file", "字节数、摘要与路径", [RecordForm.Number(0, RecordLimits.FileBytes), RecordForm.Digest32, RecordForm.NameText]) { Max = MostFiles },
    ])
    {
        MaxBytes = RecordLimits.ManifestBytes,
    };

    /// <inheritdoc/>
    public override RecordShape Shape => Layout;

    internal static RecordField NumberField => new("number", "册号（1 为正卷，其后为补充卷）", RecordForm.Number(1, MostParts));

    /// <summary>Reads a manifest strictly.</summary>
    /// <exception cref="RecordException">The text is malformed or inconsistent.</exception>
    public static DossierRecord Parse(string text) => Read(text, Layout, g => new DossierRecord(
        g.Text("centre"), g.Text("tender"), g.Text("lot"), (int)g.Number("number"), g.Text("follows") == "none" ? null : g.Digest("follows"), g.Time("time"),
        g.Many("missing", gap => new DossierGap(gap[0], gap[1])),
        g.Many("file", f => new ManifestFile(f[2], long.Parse(f[0], CultureInfo.InvariantCulture), Digest.FromBase64(f[1])))));

    /// <summary>
    /// Whether a path stays inside the extraction folder on every system. Spaces and Chinese are allowed.
    /// </summary>
    public static bool IsPlainPath(string path) =>
        !path.Any(c => c is '\\' or ':' || char.IsControl(c)) && path.Split('/').All(segment => segment.TrimEnd(' ', '.').Length > 0);

    /// <inheritdoc/>
    protected override void Write(LineWriter lines) => lines
        .Line("centre", Centre)
        .Line("tender", Tender)
        .Line("lot", Lot)
        .Line("number", Number)
        .Line("follows", Follows?.ToBase64() ?? "none")
        .Line("time", Time)
        .Each(Missing, (w, gap) => w.Line("missing", gap.Code, gap.Text))
        .Each(Files, (w, f) => w.Line("file", f.Size.ToString(CultureInfo.InvariantCulture), f.Sm3.ToBase64(), f.Path));

    /// <inheritdoc/>
    protected override string? Contradiction()
    {
        var isMainVolume = Number == 1;
        if (isMainVolume != (Follows is null))
        {
            return "a supplement names the part before it, and the volume none";
        }

        if (Files.FirstOrDefault(f => !IsPlainPath(f.Path)) is { } file)
        {
            return $"the path {file.Path} is not plain and relative";
        }

        if (!AreAscending(Files.Select(f => f.Path)))
        {
            return "the files are sorted by the bytes of their paths, each once";
        }

        return null;
    }
}
