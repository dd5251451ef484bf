using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Org.BouncyCastle.Math;
using ECPoint = Org.BouncyCastle.Math.EC.ECPoint;

namespace Trading.Proofs.Primitives;

/// <summary>
/// Multiples of one point, by which it is multiplied. A scalar is written in odd digits from −31 to 31, five bits apart, so that each is one
/// addition whatever it is. Its digits are cut into rows, and each row has the odd multiples of its own power of two: the more rows, the
/// fewer doublings, and the more memory (1.3 kB a row).
/// </summary>
internal sealed class Sm2Multiples
{
    /// <summary>Digits of a scalar below 2n.</summary>
    public const int Digits = 52;

    private const int Window = 5;
    private const int Odd = 1 << (Window - 1);

    private readonly (Sm2Field X, Sm2Field Y)[] _table;
    private readonly int _rows;
    private readonly int _columns;

    /// <param name="point">Normalised, on the curve.</param>
    /// <param name="rows">A divisor of the digits.</param>
    /// <param name="digits">Of the largest scalar, with n added.</param>
    public Sm2Multiples(ECPoint point, int rows, int digits = Digits)
    {
        (_rows, _columns) = (rows, digits / rows);
        var points = new Sm2Point[rows * Odd];
        var first = new Sm2Point(Sm2Field.Of(point.AffineXCoord.ToBigInteger()), Sm2Field.Of(point.AffineYCoord.ToBigInteger()), Sm2Field.One);
        for (var row = 0; row < rows; row++)
        {
            first = row == 0 ? first : Doubled(first, Window * _columns);
            var twice = first.Twice();
            for (var i = row * Odd; i < (row + 1) * Odd; i++)
            {
                points[i] = i == row * Odd ? first : points[i - 1].Plus(twice);
            }
        }

        _table = Affine(points);
    }

    /// <param name="k">Not negative.</param>
    /// <param name="isSecret">Whether all multiples of a row are read for each digit, so that no cache tells which was meant.</param>
    public Sm2Point Times(BigInteger k, bool isSecret)
    {
        // Odd digits make odd numbers only; n is odd, and adds nothing to a point.
        var odd = new[] { k.Add(Sm2Curve.N), k }[k.IntValue & 1];
        var digits = _rows * _columns;
        ArgumentOutOfRangeException.ThrowIfGreaterThan(odd.BitLength, Window * digits, nameof(k));
        Span<byte> bits = stackalloc byte[(Window * digits / 8) + 2];
        var bytes = odd.ToByteArrayUnsigned();
        bytes.CopyTo(bits[^bytes.Length..]);
        bits.Reverse();

        var sum = default(Sm2Point);
        for (var column = _columns - 1; column >= 0; column--)
        {
            sum = column == _columns - 1 ? sum : Doubled(sum, Window);
            for (var row = 0; row < _rows; row++)
            {
                var place = (row * _columns) + column;
                var (at, shift) = Math.DivRem(place * Window, 8);
                var digit = (((bits[at] | (bits[at + 1] << 8)) >> shift) & ((2 << Window) - 1)) | 1;
                sum = Add(sum, _table.AsSpan(row * Odd, Odd), place == digits - 1 ? digit : digit - (1 << Window), isSecret);
            }
        }

        CryptographicOperations.ZeroMemory(bytes);
        CryptographicOperations.ZeroMemory(bits);
        return sum;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static Sm2Point Add(in Sm2Point sum, ReadOnlySpan<(Sm2Field X, Sm2Field Y)> row, int digit, bool isSecret)
    {
        var sign = digit >> 31;
        var index = (digit ^ sign) >> 1;
        var (x, y) = row[isSecret ? 0 : index];
        for (var i = 1; isSecret && i < row.Length; i++)
        {
            long mask = ((i ^ index) - 1) >> 31;
            (x, y) = (Sm2Field.Either(x, row[i].X, mask), Sm2Field.Either(y, row[i].Y, mask));
        }

        return sum.Plus(x, Sm2Field.Sum(default, sign | 1, y));
    }

    private static Sm2Point Doubled(Sm2Point point, int times)
    {
        for (var i = 0; i < times; i++)
        {
            point = point.Twice();
        }

        return point;
    }

    /// <summary>One inversion for all (Montgomery's trick). None is infinity, since n is prime.</summary>
    private static (Sm2Field X, Sm2Field Y)[] Affine(Sm2Point[] points)
    {
        var table = new (Sm2Field X, Sm2Field Y)[points.Length];
        var product = Sm2Field.One;
        for (var i = 0; i < points.Length; i++)
        {
            table[i].X = product;
            product *= points[i].Z;
        }

        var inverse = product.Inverse();
        for (var i = points.Length - 1; i >= 0; i--)
        {
            var z = inverse * table[i].X;
            var zz = z.Squared();
            table[i] = (points[i].X * zz, points[i].Y * zz * z);
            inverse *= points[i].Z;
        }

        return table;
    }
}
