namespace Trading.Documents;

/// <summary>The state of a seal or a file, from best to worst.</summary>
public enum SealStatus
{
    Intact,
    Unsealed,
    Unsupported,
    ChangedAfterSealing,
    Broken,
    Unreadable,
}

public static class SealStatusText
{
    public static string Chinese(this SealStatus status) => Of(status).Chinese;

    public static string English(this SealStatus status) => Of(status).English;

    private static (string Chinese, string English) Of(SealStatus status) => status switch
    {
        SealStatus.Intact => ("电子签章完好", "Seals intact"),
        SealStatus.Unsealed => ("文件内没有电子签章", "No electronic seal in the file"),
        SealStatus.Unsupported => ("有电子签章无法在此验证", "A seal cannot be verified here"),
        SealStatus.ChangedAfterSealing => ("签章后文件有追加内容", "The file was added to after sealing"),
        SealStatus.Broken => ("电子签章与文件内容不符", "A seal does not match the file"),
        SealStatus.Unreadable => ("不是可读的 PDF 或 OFD 文件，或文件过大", "Not a readable PDF or OFD file, or too large"),
        _ => throw new ArgumentOutOfRangeException(nameof(status)),
    };
}
