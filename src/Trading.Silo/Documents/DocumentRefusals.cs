using Trading.Grains.Documents;
using Trading.Grains.Shell;

namespace Trading.Silo.Documents;

/// <summary>Creates the exceptions for an <see cref="UploadRefusal"/>, with its facts.</summary>
internal static class DocumentRefusals
{
    public static DocumentRefusedException DocumentTooLarge(long size, long limit) =>
        Refuse(UploadRefusal.DocumentTooLarge, ("size", size), ("limit", limit));

    public static DocumentRefusedException QuotaExceeded(long wanted, long limit) =>
        Refuse(UploadRefusal.QuotaExceeded, ("wanted", wanted), ("limit", limit));

    public static DocumentRefusedException TooManyUploads(int limit) =>
        Refuse(UploadRefusal.TooManyUploads, ("limit", limit));

    public static DocumentRefusedException UploadUnknown() =>
        Refuse(UploadRefusal.UploadUnknown);

    public static DocumentRefusedException ChunkOutOfPlace(long offset, long received) =>
        Refuse(UploadRefusal.ChunkOutOfPlace, ("offset", offset), ("received", received));

    public static DocumentRefusedException ChunkTooLarge(long limit) =>
        Refuse(UploadRefusal.ChunkTooLarge, ("limit", limit));

    public static DocumentRefusedException BeyondSize(long size) =>
        Refuse(UploadRefusal.BeyondSize, ("size", size));

    public static DocumentRefusedException BytesMissing(long received, long size) =>
        Refuse(UploadRefusal.BytesMissing, ("received", received), ("size", size));

    public static DocumentRefusedException DigestDiffers(object expected, object found) =>
        Refuse(UploadRefusal.DigestDiffers, ("expected", expected), ("found", found));

    public static DocumentRefusedException DocumentUnknown() =>
        Refuse(UploadRefusal.DocumentUnknown);

    private static DocumentRefusedException Refuse(Refusal refusal, params ReadOnlySpan<(string Name, object Value)> facts)
    {
        foreach (var (name, value) in facts)
        {
            refusal = refusal.With(name, value);
        }

        return new DocumentRefusedException(refusal);
    }
}
