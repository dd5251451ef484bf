using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Scans;

/// <summary>How many of a bid's scanned pages can be searched.</summary>
/// <param name="Pending">The pages that are still queued. Any other unread page is paused, has failed or exceeds a limit.</param>
internal readonly record struct ScanProgress(int Total, int Read, int Pending)
{
    /// <summary>Whether the OCR libraries or models failed to load.</summary>
    public bool IsUnavailable { get; init; }

    /// <summary>Whether a file waits after a failure of the server, and is tried again at a later request.</summary>
    public bool IsPaused { get; init; }

    /// <summary>Tells a reader what a search covers. Empty for a bid without scans.</summary>
    public string Describe(PageLocalizer texts) => this switch
    {
        { Total: 0 } => "",
        _ when Read == Total => texts["本投标的 {0} 页扫描件已识别，可以查找；识别可能有误，以图像为准。", Total],
        { IsUnavailable: true } => texts["服务器的文字识别不可用，本投标有 {0} 页扫描件查找不到，请翻阅。", Total - Read],
        { Pending: > 0 } => texts["正在识别本投标的扫描件：{0} / {1} 页。尚未识别的页面查找不到。", Read, Total],
        { IsPaused: true } => texts["文字识别因服务器故障中断，本投标有 {0} 页扫描件暂时查找不到。请翻阅，或者五分钟后刷新本页。", Total - Read],
        _ => texts["本投标的 {0} 页扫描件中有 {1} 页未能识别，查找不到，请翻阅。", Total, Total - Read],
    };
}
