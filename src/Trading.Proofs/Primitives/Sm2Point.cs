using System.Runtime.CompilerServices;
using static Trading.Proofs.Primitives.Sm2Field;

namespace Trading.Proofs.Primitives;

/// <summary>A point of the curve in Jacobian coordinates: x = X/Z², y = Y/Z³. Z = 0 is infinity, and so is the default.</summary>
internal readonly struct Sm2Point(in Sm2Field x, in Sm2Field y, in Sm2Field z)
{
    public readonly Sm2Field X = x, Y = y, Z = z;

    /// <summary>For a = −3. Twice infinity is infinity by the same formula, and no point has y = 0.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public Sm2Point Twice()
    {
        var (zz, yy) = (Z.Squared(), Y.Squared());
        var slope = Sum(3, X, -3, zz) * Sum(X, 1, zz);
        var xyy = X * yy;
        var x = Sum(slope.Squared(), -8, xyy);
        return new(x, Sum(slope * Sum(4, xyy, -1, x), -8, yy.Squared()), Sum(Y, 1, Y) * Z);
    }

    /// <summary>Any two points.</summary>
    public Sm2Point Plus(in Sm2Point other)
    {
        if (other.Z.IsZero)
        {
            return this;
        }

        // Both over the other's Z: there it is (X, Y, 1), on a curve that differs in a and b only, which a sum does not ask for.
        var zz = other.Z.Squared();
        return Z.IsZero ? other : new Sm2Point(X * zz, Y * zz * other.Z, Z).Chord(other.X, other.Y, out var isSame) is var sum && isSame
            ? Twice()
            : new(sum.X, sum.Y, sum.Z * other.Z);
    }

    /// <summary>With the point (x, y). The formula's exceptions are met by chance once in 2^250 times, so that their branches tell nothing.</summary>
    public Sm2Point Plus(in Sm2Field x, in Sm2Field y) => Z.IsZero ? new(x, y, One) : Chord(x, y, out var isSame) is var sum && isSame ? Twice() : sum;

    /// <summary>Of opposite points it is infinity by itself; of the same point it is nothing.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Sm2Point Chord(in Sm2Field x, in Sm2Field y, out bool isSame)
    {
        var zz = Z.Squared();
        var (run, rise) = (Sum(x * zz, -1, X), Sum(y * zz * Z, -1, Y));
        isSame = run.IsZero && rise.IsZero;
        var square = run.Squared();
        var (cube, scaled) = (square * run, square * X);
        var next = Sum(Sum(rise.Squared(), -1, cube), -2, scaled);
        return new(next, Sum(rise * Sum(scaled, -1, next), -1, Y * cube), Z * run);
    }
}
