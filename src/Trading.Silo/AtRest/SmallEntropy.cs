using System.Security.Cryptography;

namespace Trading.Silo.AtRest;

/// <summary>
/// The system's generator, asked for a page at a time: each act takes several salts and nonces, and each call of it costs as much as a kilobyte of
/// its bytes. What was given out is wiped.
/// </summary>
public static class SmallEntropy
{
    private const int Page = 2_048;
    private const int Largest = 32;

    [ThreadStatic]
    private static byte[]? page;

    [ThreadStatic]
    private static int left;

    /// <summary>Fills the bytes; none are given twice.</summary>
    public static void Fill(Span<byte> bytes)
    {
        if (bytes.Length > Largest)
        {
            RandomNumberGenerator.Fill(bytes);
            return;
        }

        if (left < bytes.Length)
        {
            RandomNumberGenerator.Fill(page ??= new byte[Page]);
            left = Page;
        }

        var taken = page.AsSpan(left -= bytes.Length, bytes.Length);
        taken.CopyTo(bytes);
        CryptographicOperations.ZeroMemory(taken);
    }
}
