using Trading.Grains.Shell;

namespace Trading.Silo.Documents;

/// <summary>Upload refusals, in the order in which the store checks them.</summary>
internal static class UploadRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal DocumentTooLarge = Declare.TooLarge(
        "The document is larger than allowed.", "文件超过允许的大小。");

    public static readonly Refusal QuotaExceeded = Declare.TooLarge(
        "The total size of your unfinished and unused uploads exceeds your quota.", "您未完成及未使用的上传总量超过配额。");

    public static readonly Refusal TooManyUploads = Declare.Throttled("Too many uploads are under way.", "进行中的上传过多。");

    public static readonly Refusal UploadUnknown = Declare.NotFound(
        "This upload was not found and may have expired. Start the upload again.", "上传不存在:已过期或从未开始。");

    public static readonly Refusal ChunkOutOfPlace = Declare.Conflict(
        "This upload chunk starts at the wrong position. Resume from the number of bytes that the server has "
        + "received.",
        "分块起点与已接收的位置不符,请从已接收处继续。");

    public static readonly Refusal ChunkTooLarge = Declare.TooLarge(
        "This upload chunk exceeds the maximum chunk size.", "分块超过允许的大小。");

    public static readonly Refusal BeyondSize = Declare.TooLarge(
        "This chunk would make the file larger than the size declared when the upload began.", "分块超出上传声明的大小。");

    public static readonly Refusal BytesMissing = Declare.Conflict(
        "The upload is not complete.", "上传尚未完整。", advice: Next.StartStepAgain);

    public static readonly Refusal DigestDiffers = Declare.Invalid(
        "The received content does not match the declared SM3 digest. The upload was discarded.",
        "收到的内容与声明的 SM3 摘要不符,上传已丢弃。");

    public static readonly Refusal DocumentUnknown = Declare.NotFound(
        "The requested document was not found.", "文件不存在。");
}
