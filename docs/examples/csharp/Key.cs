using System.Security.Cryptography;
using System.Text;
using Org.BouncyCastle.Asn1.GM;
using Org.BouncyCastle.Crypto;
using Org.BouncyCastle.Crypto.Generators;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Crypto.Signers;
using Org.BouncyCastle.Pkcs;
using Org.BouncyCastle.Security;
using Org.BouncyCastle.X509;

namespace FirstBid;

/// <summary>An SM2 key pair generated in software. A company's real keys are stored in a USB key or an HSM.</summary>
internal sealed class Key
{
    private readonly AsymmetricCipherKeyPair _pair;

    public Key()
    {
        var generator = new ECKeyPairGenerator();
        generator.Init(new ECKeyGenerationParameters(GMObjectIdentifiers.sm2p256v1, new SecureRandom()));
        _pair = generator.GenerateKeyPair();
    }

    /// <summary>The public key as SubjectPublicKeyInfo.</summary>
    public byte[] Spki => SubjectPublicKeyInfoFactory.CreateSubjectPublicKeyInfo(_pair.Public).GetDerEncoded();

    /// <summary>The certid, which identifies a key and its certificate in statements.</summary>
    public byte[] Id => Sm3(Spki);

    public string ToPem() => PemEncoding.WriteString("PRIVATE KEY", PrivateKeyInfoFactory.CreatePrivateKeyInfo(_pair.Private).GetDerEncoded()) + "\n";

    /// <summary>Returns a DER signature, made with SM2's default user id 1234567812345678.</summary>
    public byte[] Sign(string text) => Signer(signs: true, _pair.Private, text).GenerateSignature();

    /// <summary>Whether the key of the first certificate in <paramref name="pem"/> signed the text.</summary>
    public static bool IsSigned(string text, byte[] signature, byte[] pem) =>
        Signer(signs: false, new X509CertificateParser().ReadCertificate(pem).GetPublicKey(), text).VerifySignature(signature);

    public static byte[] Sm3(byte[] bytes) => DigestUtilities.CalculateDigest("SM3", bytes);

    public static byte[] Sm3(string text) => Sm3(Encoding.UTF8.GetBytes(text));

    private static SM2Signer Signer(bool signs, AsymmetricKeyParameter key, string text)
    {
        var signer = new SM2Signer();
        signer.Init(signs, key);
        signer.BlockUpdate(Encoding.UTF8.GetBytes(text));
        return signer;
    }
}
