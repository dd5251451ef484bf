using Org.BouncyCastle.Crypto;
using Org.BouncyCastle.Crypto.IO;
using Org.BouncyCastle.Security;
using Trading.Documents.Ofd;

namespace Trading.Documents.Verification;

/// <summary>The bytes that a signature covers. They are streamed, because a bid can be large.</summary>
internal sealed record SignedContent(Action<Stream> CopyTo)
{
    public static SignedContent Of(byte[] bytes) => new(sink => sink.Write(bytes));

    public static SignedContent Of(OfdPackage package, string path) => new(sink =>
    {
        using var part = new ZipEntryStream(package.Entry(path)!);
        part.CopyTo(sink);
    });

    /// <param name="algorithm">The digest algorithm's name or OID.</param>
    /// <exception cref="UnsupportedSealException">The algorithm is unknown or unsafe.</exception>
    public static IDigest DigestFor(string algorithm)
    {
        try
        {
            // GM/T 0006 has a second OID for plain SM3.
            var digest = DigestUtilities.GetDigest(algorithm == "1.2.156.10197.1.401.1" ? "SM3" : algorithm);
            return digest.GetDigestSize() >= 20 ? digest
                : throw new UnsupportedSealException(new($"{digest.AlgorithmName} is not safe", $"{digest.AlgorithmName} 算法不安全"));
        }
        catch (SecurityUtilityException e)
        {
            throw new UnsupportedSealException(SealStatusReason.UnknownDigest, e);
        }
    }

    public byte[] Hash(IDigest digest)
    {
        using var sink = new DigestSink(digest);
        CopyTo(sink);
        return DigestUtilities.DoFinal(digest);
    }
}
