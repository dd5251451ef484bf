using System.Security.Cryptography;
using Trading.Web.Api;

namespace Trading.Web.Demo;

/// <summary>
/// How a demo's robots reach its centre: with a word that only this process knows, so that no limit counts them. They come from the address of whoever
/// rehearses the limits, and would use them up or be held up by them.
/// </summary>
internal sealed class DemoRobots() : DelegatingHandler(new SocketsHttpHandler()), IUncounted
{
    private const string Header = "Trading-Robot";

    private readonly string _word = RandomNumberGenerator.GetHexString(32);

    public bool Is(HttpContext http) => http.Request.Headers[Header] == _word;

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        request.Headers.Add(Header, _word);
        return base.SendAsync(request, cancellationToken);
    }
}
