using System.Security.Cryptography;
using Microsoft.AspNetCore.DataProtection;
using Trading.Application.Parties;

namespace Trading.Web.Identity;

/// <summary>
/// The key under which a browser keeps what its person typed, for after the next login. The browser stores the slip and never the key; the centre
/// stores nothing, and never gets the text.
/// </summary>
/// <param name="Key">32 bytes in Base64.</param>
/// <param name="Slip">The key, which only the centre can take out, and does for the same certificate and party alone.</param>
internal sealed record TypingKey(string Key, string Slip)
{
    /// <summary>How long a slip is opened.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromHours(24);

    /// <summary>The lifetime for a bid's entries, which may be needed for a replacement weeks later.</summary>
    public static readonly TimeSpan LongLifetime = TimeSpan.FromDays(60);

    public static TypingKey New(IDataProtectionProvider protection, Person person, bool isLasting)
    {
        var key = Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));
        return new TypingKey(key, ProtectorOf(protection, person).Protect(key, isLasting ? LongLifetime : Lifetime));
    }

    /// <summary>Null where the slip is none, another person's, or too old.</summary>
    public static TypingKey? Of(IDataProtectionProvider protection, Person person, string slip)
    {
        try
        {
            return new TypingKey(ProtectorOf(protection, person).Unprotect(slip), slip);
        }
        catch (Exception e) when (e is CryptographicException or FormatException)
        {
            return null;
        }
    }

    private static ITimeLimitedDataProtector ProtectorOf(IDataProtectionProvider protection, Person person) =>
        protection.CreateProtector("typing", person.Party.Value, person.Certificate.ToString()).ToTimeLimitedDataProtector();
}
