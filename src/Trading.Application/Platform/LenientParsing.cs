using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Application.Platform;

/// <summary>Parses parts of a request to find the facts that it needs. Malformed input gives null, and the rules refuse it.</summary>
internal static class LenientParsing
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
}
