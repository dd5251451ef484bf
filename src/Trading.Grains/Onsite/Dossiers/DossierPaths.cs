using System.Globalization;
using System.Text;
using Trading.Proofs.Records;

namespace Trading.Grains.Dossiers;

/// <summary>The layout and file names of a dossier's zip (docs/concepts/onsite/dossiers.md).</summary>
public static class DossierPaths
{
    /// <summary>The file that holds the manifest (format dossier/1) and its signatures.</summary>
    public const string Manifest = "dossier.txt";

    /// <summary>
    /// The file that holds the countersigner's certificate chain. It is added after the manifest is signed, so the
    /// manifest does not list it.
    /// </summary>
    public const string Countersigner = "countersigner.pem";

    /// <summary>The file that holds the centre's certificate and those of its issuers.</summary>
    public const string Certificates = "certificates.pem";

    public const string Note = "说明文件.txt";

    public const string Catalogue = "卷内目录.pdf";

    public const string Index = "index.xml";

    /// <summary>The title of the tender's restricted archive.</summary>
    public const string RestrictedRecord = "项目档案_受限版";

    /// <summary>The title of the tender's public archive.</summary>
    public const string PublicRecord = "项目档案_公开版";

    /// <summary>The maximum bytes of a title, which keeps the full file name below 255 bytes.</summary>
    public const int TitleBytes = 200;

    /// <summary>
    /// Builds a document's path in the zip from its folder, number and title, such as <c>04 投标文件/04-03
    /// 投标文件_滨海建工_技术标.pdf</c>.
    /// </summary>
    /// <param name="title">The document's title, already made safe for a file name by <see cref="Title"/>.</param>
    public static string Of(DossierFolder folder, int number, string title, string extension) =>
        string.Create(CultureInfo.InvariantCulture, $"{DossierFolders.NameOf(folder)}/{(int)folder:00}-{number:00} {title}.{extension}");

    /// <summary>Extracts the title from a path built by <see cref="Of"/>; empty for any other path.</summary>
    public static string TitleIn(string path) =>
        DossierFolders.Of(path) is not null && Path.GetFileNameWithoutExtension(path).Split(' ', 2) is [_, var title]
            ? title
            : "";

    /// <summary>
    /// Joins words into a portable file name that is valid in a manifest. User text cannot cause path traversal.
    /// </summary>
    public static string Title(params IEnumerable<string?> words)
    {
        var (title, bytes) = (new StringBuilder(), 0);
        foreach (var letter in string.Join('_', words.Where(word => !string.IsNullOrWhiteSpace(word))).EnumerateRunes())
        {
            if ((bytes += letter.Utf8SequenceLength) > TitleBytes)
            {
                break;
            }

            title.Append(IsUsable(letter) ? letter.ToString() : "-");
        }

        return title.ToString().Trim().TrimEnd('.', ' ') is { Length: > 0 } usable ? usable : "-";
    }

    /// <summary>
    /// Splits a user's file name into stem and extension. The extension is null unless it is short and alphanumeric.
    /// </summary>
    public static (string Stem, string? Extension) Split(string name) =>
        name.LastIndexOf('.') is > 0 and var dot && name[(dot + 1)..] is { Length: > 0 and <= 8 } end && end.All(char.IsAsciiLetterOrDigit)
            ? (name[..dot], end.ToLowerInvariant())
            : (name, null);

    private static bool IsUsable(Rune letter) =>
        !(letter.IsAscii && "\\/:*?\"<>|".Contains((char)letter.Value, StringComparison.Ordinal))
        && RecordForm.IsParagraph($"a{letter}a");
}
