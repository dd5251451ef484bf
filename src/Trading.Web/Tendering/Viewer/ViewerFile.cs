using System.Text.Json.Serialization;
using Trading.Grains.Evaluations;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Viewer;

/// <summary>An entry of the viewer's file list, as its script receives it.</summary>
/// <param name="Length">
/// The file's size in bytes. It is not sent to the browser, because a size could identify an anonymous bid.
/// </param>
internal sealed record ViewerFile(string Id, string Name, string? Format, [property: JsonIgnore] long Length)
{
    /// <summary>The size limit of Word documents, pictures and workbooks, which the viewer loads whole.</summary>
    public const long MaximumWholeBytes = 200L << 20;

    public string Label { get; init; } = Name;

    public string? Part { get; init; }

    public string? Download { get; init; }

    public string? DownloadAll { get; init; }

    /// <summary>Whether the server offers this Word file as PDF.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Converted { get; init; }

    /// <summary>Why the file cannot be shown.</summary>
    public string? Refusal { get; init; }

    /// <summary>Whether readers get an anonymized copy. A download is the same copy, so it is no way round a failure.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsBlind { get; init; }

    /// <summary>Says what the committee has masked in this file; null if nothing.</summary>
    public string? MaskNote { get; init; }

    public static string IdOf(Digest content, int number) => $"{content}-{number}";

    public static string? FormatOf(string extension) => extension switch
    {
        "pdf" or "docx" or "ofd" => extension,
        "xlsx" or "xlsm" or "xls" => "workbook",
        "png" or "jpg" or "jpeg" or "gif" or "bmp" or "webp" => "image",
        "tif" or "tiff" => "tiff",
        "txt" or "md" or "csv" => "text",
        _ => null,
    };

    /// <param name="pages">The masked pages. Null stands for the whole file, which then has no download either.</param>
    public ViewerFile WithMasks(int?[] pages, PageLocalizer texts)
    {
        if (pages.Length == 0)
        {
            return this;
        }

        if (pages.Contains(null))
        {
            return this with { Download = null, MaskNote = texts["这份文件可能暴露投标人身份，已被遮盖。"] };
        }

        var numbers = string.Join(texts.IsEnglish ? ", " : "、", pages.Order());
        return this with { MaskNote = texts["第 {0} 页可能暴露投标人身份，已被遮盖，显示为空框。", numbers] };
    }

    /// <summary>
    /// Returns this entry with <c>Refusal</c> set to an explanation if the viewer does not support the file's format or
    /// size.
    /// </summary>
    public ViewerFile WithSupportCheck(PageLocalizer texts, long workbookBytes = MaximumWholeBytes)
    {
        var limit = Format switch
        {
            "pdf" or "ofd" => OpenedBidFileReader.MaximumBytes,
            "workbook" => workbookBytes,
            _ => MaximumWholeBytes,
        };
        if (Refusal is not null)
        {
            return this;
        }

        if (Format is null)
        {
            return this with { Refusal = texts["这种格式不能在线查阅。"] };
        }

        if (Length > limit)
        {
            return this with { Refusal = texts["这种文件超过 {0} 不能在线查阅。", FileSizeFormatter.Of(limit)] };
        }

        return this;
    }
}
