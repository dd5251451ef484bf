using System.Globalization;
using System.Text;
using Trading.Evaluation.Statements;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Ledgers;

/// <summary>
/// Payment codes (缴款码): sixteen-digit codes from which only the centre can identify a payment's bidder and lot. A code
/// is derived from a secret key rather than stored, so requesting it leaves no record. The last two digits are check
/// digits (ISO/IEC 7064, MOD 97-10), which detect one wrong digit or a transposition.
/// </summary>
public static class PaymentCode
{
    public const int Length = 16;

    private const ulong CodeRange = 100_000_000_000_000;

    /// <summary>Derives a party's payment code for a lot or auction.</summary>
    /// <param name="key">The centre's secret key, at least 16 bytes.</param>
    /// <param name="subject">The key of a lot's ledger, or an auction's number.</param>
    public static string Of(ReadOnlySpan<byte> key, string subject, PartyId party)
    {
        var mac = new HmacSm3(key);
        mac.Append(Encoding.UTF8.GetBytes($"payment-code/1\n{subject}\n{party}\n"));
        var digest = mac.Finish();
        var number = (long)(System.Buffers.Binary.BinaryPrimitives.ReadUInt64BigEndian(digest.AsSpan()) % CodeRange);
        return string.Create(CultureInfo.InvariantCulture, $"{number:00000000000000}{98 - (number % 97 * 100 % 97):00}");
    }

    /// <summary>Formats a code in groups of four, for reading and typing.</summary>
    public static string Format(string code) => string.Join(' ', code.Chunk(4).Select(four => new string(four)));

    [Obsolete("Use Format.")]
    public static string Written(string code) => Format(code);

    /// <summary>Returns every run of sixteen digits with valid check digits, however it is spaced.</summary>
    public static HashSet<string> FindAll(params IEnumerable<string?> texts)
    {
        var found = new HashSet<string>();
        foreach (var digits in texts.OfType<string>().Select(StripSeparators))
        {
            for (var at = 0; at + Length <= digits.Length; at++)
            {
                if (long.TryParse(digits.AsSpan(at, Length), NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number % 97 == 1)
                {
                    found.Add(digits.Substring(at, Length));
                }
            }
        }

        return found;
    }

    private static string StripSeparators(string text) => string.Concat(BankText.Plain(text).Where(letter => letter is not ('-' or '_')));
}
