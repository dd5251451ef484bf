namespace Trading.Web.Platform.Api;

/// <summary>Identifies the release of the .NET client library, or of the CLI, that sent a request.</summary>
internal static class ClientRelease
{
    /// <summary>Returns the major and minor version; null for any other client, which gets today's responses.</summary>
    /// <param name="servesSecondRelease">Decides between 1.2 and 1.3, whose requests are identical.</param>
    public static Version? Of(HttpRequest request, bool servesSecondRelease)
    {
        if (LegacyCliCompatibility.IsLegacyCli(request))
        {
            return new(1, 1);
        }

        if (LegacyCliCompatibility.IsLegacyLibrary(request))
        {
            return new(1, servesSecondRelease ? 2 : 3);
        }

        return Named(request);
    }

    /// <summary>Returns the version in the User-Agent header, which the library sends from 1.4 on.</summary>
    public static Version? Named(HttpRequest request) =>
        request.Headers.UserAgent.ToString().Split('/') is ["Trading.Client", var text]
        && Version.TryParse(text, out var version)
            ? new(version.Major, version.Minor)
            : null;
}
