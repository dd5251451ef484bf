using System.Collections.Concurrent;
using Microsoft.AspNetCore.Authentication;

namespace Trading.Web.Identity;

/// <summary>
/// Remembers what tokens say, since a tool shows the same one with each request, and to decrypt it costs a tenth of an offer. Whether token and
/// session still hold is asked each time as before.
/// </summary>
internal sealed class ReadTokens(ISecureDataFormat<AuthenticationTicket> format) : ISecureDataFormat<AuthenticationTicket>
{
    /// <summary>Then all are forgotten; each takes about 3 kB.</summary>
    private const int Most = 8_192;

    private readonly ConcurrentDictionary<string, AuthenticationTicket> _read = new(StringComparer.Ordinal);

    public string Protect(AuthenticationTicket data) => format.Protect(data);

    public string Protect(AuthenticationTicket data, string? purpose) => format.Protect(data, purpose);

    public AuthenticationTicket? Unprotect(string? protectedText, string? purpose) => format.Unprotect(protectedText, purpose);

    public AuthenticationTicket? Unprotect(string? protectedText)
    {
        if (protectedText is null)
        {
            return null;
        }

        if (!_read.TryGetValue(protectedText, out var ticket) && (ticket = format.Unprotect(protectedText)) is not null)
        {
            if (_read.Count >= Most)
            {
                _read.Clear();
            }

            _read[protectedText] = ticket;
        }

        return ticket?.Clone();
    }
}
