using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Application.Platform;

/// <summary>
/// Parses parts of a request that a handler needs for its lookups. Returns null for malformed input instead of
/// throwing, because the grain's rules refuse such input later.
/// </summary>
public static class LenientParsing
{
    public static T? Statement<T>(SignedText? statement, Func<string, T> parse) where T : class
    {
        try
        {
            return statement?.Text is { } text ? parse(text) : null;
        }
        catch (RecordException)
        {
            return null;
        }
    }

    public static Certificate? Pem(string pem)
    {
        try
        {
            return pem.Length <= ApiLimits.CertificateCharacters ? Certificate.FromPem(pem) : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    public static T? Id<T>(string text, Func<string, T> parse) where T : struct
    {
        try
        {
            return parse(text);
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
