using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Issuing;

/// <summary>Reasons why an official document cannot be sealed or downloaded.</summary>
public static class IssuingRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal SealNotOffered = Declare.Conflict(
        "You cannot apply an electronic seal to this document. You must have confirmed the document with the "
        + "certificate that you are using now, and the document must not have been replaced or withdrawn.",
        "只能为本人用这份证书确认、且未被更正或者撤销的文书加盖电子签章。",
        advice: new(
            "请在签章文书页面查看该文书的状态；有疑问的请联系交易中心。",
            "Check the document's status in the list of sealed documents, and ask the centre if in doubt."));

    public static readonly Refusal SealInvalid = Declare.Invalid(
        "The electronic seal cannot be verified. It must match this document and have a valid signature and "
        + "certificate.",
        "电子签章与文书不符，或者签名、证书无效。");

    public static readonly Refusal DocumentUnsigned = Declare.Conflict(
        "This document cannot be downloaded until all its signatories have signed. Try again later.",
        "文书正在等待签署，签署完成后才能下载，请稍后再试。");

    public static readonly Refusal RenderingFailed = Declare.Failed(
        "The document could not be generated. The recorded decision remains valid. Please notify the centre.",
        "文书文件未能生成，已办理的事项仍然有效，请告知交易中心。",
        releasedStatus: 409);

    public static ImmutableArray<Refusal> All { get; } = [SealNotOffered, SealInvalid, DocumentUnsigned, RenderingFailed];
}
