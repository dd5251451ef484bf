using System.Text;
using Trading.Documents.Verification;
using UglyToad.PdfPig.Tokens;
using UglyToad.PdfPig.Util;

namespace Trading.Documents.Pdf;

/// <summary>Verifies the signature fields of a PDF file, and what was appended after each of them.</summary>
internal sealed class PdfVerifier(Stream file, PdfRevision latest, CancellationToken cancellation)
{
    /// <summary>The largest file whose revisions are compared. PdfPig keeps the objects that it reads in memory.</summary>
    public const long MaximumComparedBytes = 256L << 20;

    private const int MaximumValueBytes = 8 << 20;

    private readonly Lazy<string> _appearance = new(latest.Appearance);

    public static FileSignatures Check(Stream file, CancellationToken cancellation)
    {
        using var latest = new PdfRevision(file, file.Length, cancellation);
        var verifier = new PdfVerifier(file, latest, cancellation);
        var limit = (int)Math.Min(DocumentVerifier.MaximumSeals, DocumentVerifier.MaximumHashedBytes / file.Length);

        // The fields of a seal across page edges (骑缝章) share one signature.
        var signatures = latest.Signatures().Select(verifier.Read).Distinct().OrderBy(one => one.End).ToArray();
        var findings = signatures.Take(limit).Select(one => verifier.Check(one, signatures[^1].End));
        return FileSignatures.Of(signatures.Length > limit ? [.. findings, DocumentVerifier.OverLimit] : [.. findings], latest.Attachment);
    }

    private Signature Read(IToken dictionary)
    {
        var range = latest.Items(latest.Get(dictionary, "ByteRange")).Select(one => (one as NumericToken)?.Long ?? -1).ToArray();
        var hasTime = DateFormatHelper.TryParseDateTimeOffset(PdfRevision.Text(latest.Get(dictionary, "M")) ?? "", out var time);
        return range is [0, > 0 and var start, var end, >= 0 and var rest] && end - start is > 2 and <= MaximumValueBytes
            ? new Signature(start, end, end + rest, hasTime ? time : null) : default;
    }

    private SealFinding Check(Signature signature, long signedLength)
    {
        if (signature.End > file.Length || ValueOf(signature) is not { } value)
        {
            return new SealFinding(SealStatus.Broken) { Detail = "the signed ranges do not fit the file, which may have been saved again" };
        }

        var content = new SignedContent(sink =>
        {
            Range(0, signature.ValueStart).CopyTo(sink);
            Range(signature.ValueEnd, signature.End).CopyTo(sink);
        });
        var finding = SignatureValue.Check(value, content, signature.Time);
        return signature.End == file.Length || finding.Status != SealStatus.Intact ? finding
            : signedLength < file.Length ? finding.With(SealStatus.ChangedAfterSealing, "data was appended after the last seal")
            : file.Length > MaximumComparedBytes ? finding.With(SealStatus.Unsupported, "the file is too large to compare its revisions")
            : ShowsTheSame(signature.End) ? finding
            : finding.With(SealStatus.ChangedAfterSealing, "pages or annotations were changed before a later seal");
    }

    private bool ShowsTheSame(long length)
    {
        using var revision = new PdfRevision(file, length, cancellation);
        return revision.Appearance() == _appearance.Value;
    }

    /// <summary>Returns null unless the unsigned gap holds exactly one hexadecimal string.</summary>
    private byte[]? ValueOf(Signature signature)
    {
        var gap = new byte[signature.ValueEnd - signature.ValueStart];
        Range(signature.ValueStart, signature.ValueEnd).ReadExactly(gap);
        return Encoding.Latin1.GetString(gap) is ['<', .. var hex, '>'] && hex.All(char.IsAsciiHexDigit)
            ? Convert.FromHexString(hex.Length % 2 == 0 ? hex : $"{hex}0") : null;
    }

    private FileRange Range(long start, long end) => new(file, start, end - start, cancellation);

    /// <summary>Covers the file up to <paramref name="End"/>, except for its own value.</summary>
    private readonly record struct Signature(long ValueStart, long ValueEnd, long End, DateTimeOffset? Time);
}
