using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Web.Platform.Identity;

/// <summary>Wraps the centre's signing key and refuses to sign after its certificate expires, because such signatures could not be trusted.</summary>
internal sealed class ExpiringSigningKey(ISm2PrivateKey key, Certificate certificate, TimeProvider time) : ISm2PrivateKey
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal CentreCertificateEnded = Declare.Unavailable(
        "The centre's certificate has expired, so it cannot sign. Recorded actions remain valid: send the same "
        + "command again after it is renewed.",
        "交易中心自身的证书已到期，不再用它签名。已经记录的办理有效，请在中心续期之后重新发送同一指令。",
        "电子签名法 第十三条");

    public Sm2PublicKey PublicKey => key.PublicKey;

    /// <summary>Signs a message if the certificate is still valid.</summary>
    /// <exception cref="RefusedException">The certificate has expired.</exception>
    public byte[] Sign(ReadOnlySpan<byte> message) =>
        time.GetUtcNow() < certificate.NotAfter.AddSeconds(1) ? key.Sign(message) : throw new RefusedException(CentreCertificateEnded);

    public byte[]? Unwrap(ReadOnlySpan<byte> sm2Cipher) => key.Unwrap(sm2Cipher);
}
