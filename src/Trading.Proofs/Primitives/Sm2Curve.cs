using System.Security.Cryptography;
using Org.BouncyCastle.Asn1.X9;
using Org.BouncyCastle.Crypto.EC;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Math;
using ECPoint = Org.BouncyCastle.Math.EC.ECPoint;

namespace Trading.Proofs.Primitives;

/// <summary>
/// The recommended SM2 curve (GB/T 32918.5). BouncyCastle decodes and validates points. <see cref="Sm2Multiples"/> does
/// the scalar multiplication for verification, encryption and decryption (docs/decisions/0035).
/// </summary>
internal static class Sm2Curve
{
    internal const int FieldSize = 32;
    internal const int PointSize = 1 + (2 * FieldSize);

    private static readonly X9ECParameters Parameters = CustomNamedCurves.GetByName("sm2p256v1");
    private static readonly Sm2Multiples Base = new(G, rows: Sm2Multiples.Digits);

    internal static ECDomainParameters Domain { get; } = new(Parameters);

    internal static ECPoint G => Parameters.G;

    internal static BigInteger N => Parameters.N;

    /// <summary>
    /// Multiplies the base point G by a secret scalar k, and returns the result in affine coordinates.
    /// </summary>
    internal static ECPoint TimesBase(BigInteger k) => ToValidatedPoint(Base.Times(k, isSecret: true));

    /// <summary>Multiplies a point by a secret scalar k, and returns the result in affine coordinates.</summary>
    internal static ECPoint Times(Sm2Multiples point, BigInteger k) => ToValidatedPoint(point.Times(k, isSecret: true));

    /// <summary>
    /// Returns s·G + t·P in affine coordinates, where G is the base point and P the given point. The scalars must not
    /// be secret.
    /// </summary>
    internal static ECPoint Sum(BigInteger s, Sm2Multiples point, BigInteger t) =>
        ToValidatedPoint(Base.Times(s, isSecret: false).Plus(point.Times(t, isSecret: false)));

    /// <summary>An uncompressed point that lies on the curve and is not infinity; null for anything else.</summary>
    internal static ECPoint? Decode(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length != PointSize || bytes[0] != 0x04)
        {
            return null;
        }

        return Decode(bytes.Slice(1, FieldSize), bytes.Slice(1 + FieldSize, FieldSize));
    }

    /// <summary>Creates a point from two 32-byte coordinates. Returns null if the point is not on the curve.</summary>
    internal static ECPoint? Decode(ReadOnlySpan<byte> x, ReadOnlySpan<byte> y)
    {
        var curve = Parameters.Curve;
        var p = curve.Field.Characteristic;
        var px = new BigInteger(1, x.ToArray());
        var py = new BigInteger(1, y.ToArray());
        if (px.CompareTo(p) >= 0 || py.CompareTo(p) >= 0)
        {
            return null;
        }

        // Check the curve equation for every imported point, because using invalid points would leak the private key
        // bit by bit.
        var point = curve.CreatePoint(px, py);
        return point.IsValid() && !point.IsInfinity ? point : null;
    }

    /// <summary>Encodes a point in uncompressed form: 0x04 ‖ x ‖ y, 65 bytes.</summary>
    internal static byte[] Encode(ECPoint point) => point.Normalize().GetEncoded(false);

    internal static byte[] X(ECPoint point) => point.AffineXCoord.GetEncoded();

    internal static byte[] Y(ECPoint point) => point.AffineYCoord.GetEncoded();

    /// <summary>Encodes an integer as exactly 32 big-endian bytes.</summary>
    internal static byte[] Octets(BigInteger value)
    {
        var bytes = value.ToByteArrayUnsigned();
        var octets = new byte[FieldSize];
        bytes.CopyTo(octets, FieldSize - bytes.Length);
        return octets;
    }

    /// <summary>
    /// Maps bytes to a scalar in [1, N−1] without retrying: their big-endian value modulo N−1, plus 1.
    /// </summary>
    internal static BigInteger ScalarFrom(ReadOnlySpan<byte> octets) =>
        new BigInteger(1, octets.ToArray()).Mod(N.Subtract(BigInteger.One)).Add(BigInteger.One);

    /// <summary>
    /// Converts to affine coordinates, and has BouncyCastle check that the point is on the curve. This catches
    /// arithmetic errors.
    /// </summary>
    private static ECPoint ToValidatedPoint(in Sm2Point point)
    {
        if (point.Z.IsZero)
        {
            return Parameters.Curve.Infinity;
        }

        var z = point.Z.Inverse();
        var zz = z.Squared();
        var found = Parameters.Curve.CreatePoint((point.X * zz).ToNumber(), (point.Y * zz * z).ToNumber());
        return found.IsValid()
            ? found
            : throw new CryptographicException(
                "This machine computed a point that is not on the SM2 curve: nothing was made of it.");
    }
}
