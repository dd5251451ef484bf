using System.Net;
using System.Text;
using System.Text.Json;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Web.Tests.Support;

/// <summary>An HTTP client that sends cookies and an origin like a browser, but does not follow redirects.</summary>
internal sealed class BrowserLikeHttpClient : IDisposable
{
    private readonly HttpClientHandler _handler = new() { AllowAutoRedirect = false };

    private BrowserLikeHttpClient(Uri url)
    {
        Http = new HttpClient(_handler) { BaseAddress = url };
        Http.DefaultRequestHeaders.Add("Origin", url.ToString().TrimEnd('/'));
    }

    public HttpClient Http { get; }

    /// <summary>The raw session cookie, for simulating its theft.</summary>
    public string Cookie => _handler.CookieContainer.GetCookieHeader(Http.BaseAddress!);

    public static BrowserLikeHttpClient Of(CentreHost host) => Of(host.Url);

    public static BrowserLikeHttpClient Of(Uri centre) => new(centre);

    /// <summary>Creates a client and logs it in as the given user.</summary>
    public static async Task<BrowserLikeHttpClient> Of(CentreHost host, TestUser user)
    {
        var client = Of(host);
        Assert.Null(await client.LogIn(user.Identity));
        return client;
    }

    /// <summary>Logs in. Returns null on success, otherwise the refusal code.</summary>
    public Task<string?> LogIn(ClientIdentity identity, Func<LoginRequest, LoginRequest>? change = null) =>
        LogIn(identity.Key, identity.Certificate, change);

    public async Task<string?> LogIn(ISm2PrivateKey key, Certificate certificate, Func<LoginRequest, LoginRequest>? change = null)
    {
        using var challengeResponse = await Http.PostAsync("api/login/challenge", null);
        if (await CodeOf(challengeResponse) is { } refusal)
        {
            return refusal;
        }

        var challenge = (await challengeResponse.Content.ReadFromJsonAsync<ChallengeAnswer>(GrainJson.Options))!;
        var text = new LoginRecord(challenge.Origin, challenge.Nonce, certificate.Id, challenge.Time).ToText();
        var request = new LoginRequest(
            text, key.Sign(Encoding.UTF8.GetBytes(text)), certificate.ToPem(), Cookie: true);
        using var response = await Http.PostAsJsonAsync("api/login", change?.Invoke(request) ?? request, GrainJson.Options);
        return await CodeOf(response);
    }

    /// <summary>Sends a POST request. Returns null on success, otherwise the refusal code.</summary>
    public async Task<string?> Post(string path, object? body = null)
    {
        using var response = await Http.PostAsJsonAsync(path, body ?? new { }, GrainJson.Options);
        return await CodeOf(response);
    }

    public async Task<HttpStatusCode> Get(string path)
    {
        using var response = await Http.GetAsync(path);
        return response.StatusCode;
    }

    public static async Task<string?> CodeOf(HttpResponseMessage response)
    {
        if (response.IsSuccessStatusCode)
        {
            return null;
        }

        using var body = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
        return body.RootElement.GetProperty("code").GetString();
    }

    public void Dispose()
    {
        Http.Dispose();
        _handler.Dispose();
    }
}
