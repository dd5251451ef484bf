using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Experts;

/// <summary>A single-use invitation (邀请) with which an expert in the pool links their login certificate.</summary>
/// <param name="Code">
/// The digest of the code in the invitation link. The code itself is known to the reception officer's browser and to
/// the expert.
/// </param>
public sealed record ExpertInvitation(ExpertNumber Number, Digest Code);

/// <summary>An invitation as shown to the holder of its link.</summary>
/// <param name="Party">The party id under which the expert registers, if they are not registered yet.</param>
/// <param name="Until">End of the invitation, exclusive.</param>
/// <param name="IsBound">Whether the expert has already used the invitation to link a certificate.</param>
public sealed record InvitedExpert(string Pool, ExpertNumber Number, string Name, PartyId Party, DateTimeOffset Until, bool IsBound);

/// <summary>An expert's login identity.</summary>
/// <param name="Workplace">
/// The employer (工作单位) as free text; null if the employer is registered or there is none.
/// </param>
public sealed record ExpertIdentity(PartyId Party, Digest Certificate, string? Workplace = null);

/// <summary>
/// Validates and hashes invitation codes (邀请码). A code has 16 letters and digits, so it can also be read aloud and
/// typed in.
/// </summary>
public static class InvitationCode
{
    /// <summary>The maximum length of a typed code, including spaces and hyphens.</summary>
    public const int TextLimit = 64;

    private const int Length = 16;

    /// <summary>
    /// The characters of an invitation code. I, L, O and U are omitted because they are easily misread.
    /// </summary>
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    /// <summary>
    /// Returns the digest of an invitation code, which the expert pool stores instead of the code; null if the code is
    /// malformed.
    /// </summary>
    public static Digest? DigestOf(string? text)
    {
        if (text is null or { Length: > TextLimit })
        {
            return null;
        }

        var code = new string(
            [
                .. text.Select(HalfWidthConverter.Of)
                    .Where(char.IsAsciiLetterOrDigit)
                    .Select(char.ToUpperInvariant)
                    .Select(NormaliseLookalike)
            ]);
        return code.Length == Length && code.All(character => Alphabet.Contains(character, StringComparison.Ordinal))
            ? Digest.OfUtf8($"invitation/1\n{code}\n")
            : null;
    }

    private static char NormaliseLookalike(char character) => character switch
    {
        'O' => '0',
        'I' or 'L' => '1',
        _ => character,
    };
}
