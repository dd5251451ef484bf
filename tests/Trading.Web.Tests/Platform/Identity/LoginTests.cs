using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client.Messages;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Silo.Revocations;
using Trading.Web.Platform.Identity;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Identity;

/// <summary>Certificate login, including stolen, replayed and unknown credentials.</summary>
public sealed class LoginTests(SharedCentreFixture centre) : IClassFixture<SharedCentreFixture>
{
    [Fact]
    public async Task A_registered_certificate_logs_in_and_its_token_expires_on_time()
    {
        await using var host = await CentreHost.StartNew();
        var user = await host.NewParty("测试投标人一公司", CentreHost.Code(1), PartyKind.Bidder);
        var answer = await user.Client.Login(user.Identity);
        Assert.Equal(Role.Bidder, Assert.Single(answer.Roles));
        Assert.Equal(host.Clock.GetUtcNow() + new SessionLimits().TokenLifetime, answer.ExpiresAt);

        host.Clock.MoveTo(answer.ExpiresAt.AddMilliseconds(-1));
        Assert.Equal(HttpStatusCode.OK, await Me(host, answer.Token));
        Assert.Equal(HttpStatusCode.Unauthorized, await Me(host, $"{answer.Token![..^9]}{(answer.Token[^9] == 'A' ? 'B' : 'A')}{answer.Token[^8..]}"));
        host.Clock.MoveTo(answer.ExpiresAt);
        Assert.Equal(HttpStatusCode.Unauthorized, await Me(host, answer.Token));
    }

    [Fact]
    public async Task A_cookie_authorises_commands_only_from_the_same_origin()
    {
        var host = centre.Host;
        var user = await host.NewParty("测试投标人一公司", CentreHost.Code(centre.NextNumber()), PartyKind.Bidder);
        using var http = new HttpClient(new HttpClientHandler { UseCookies = false }) { BaseAddress = host.Url };
        using var login = await http.PostAsJsonAsync(
            "api/login", await CreateLoginRequest(http, user, cookie: true), GrainJson.Options);
        var cookie = Assert.Single(login.Headers.GetValues("Set-Cookie"));
        Assert.Contains("httponly", cookie, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("samesite=strict", cookie, StringComparison.OrdinalIgnoreCase);

        // The body is invalid on purpose: Malformed shows that the request passed the origin check.
        var own = host.Url.ToString().TrimEnd('/');
        Assert.Equal("Malformed", await Upload(http, cookie, own));
        Assert.Equal("Malformed", await Upload(http, cookie, origin: null, site: "same-origin"));
        Assert.Equal("ForeignOrigin", await Upload(http, cookie, "https://evil.example"));
        Assert.Equal("ForeignOrigin", await Upload(http, cookie, "https://evil.example", site: "same-origin"));
        Assert.Equal("ForeignOrigin", await Upload(http, cookie, "null"));
        Assert.Equal("ForeignOrigin", await Upload(http, cookie, origin: null));
        Assert.Equal("ForeignOrigin", await Upload(http, cookie, origin: null, site: "cross-site"));
        Assert.Equal("ForeignOrigin", await Upload(http, cookie, origin: null, site: "same-site"));
        Assert.Equal("ForeignOrigin", await Upload(http, cookie, origin: null, site: "none"));
        var token = (await user.Client.Login(user.Identity)).Token;
        Assert.Equal("Malformed", await Upload(http, cookie: null, origin: null, token: $"Bearer {token}"));
    }

    [Fact]
    public async Task A_challenge_is_valid_once_for_one_origin_one_certificate_and_two_minutes()
    {
        await using var host = await CentreHost.StartNew();
        var user = await host.NewParty("测试投标人一公司", CentreHost.Code(1), PartyKind.Bidder);
        var other = await host.NewParty("测试投标人二公司", CentreHost.Code(2), PartyKind.Bidder);
        using var http = new HttpClient { BaseAddress = host.Url };

        var used = await CreateLoginRequest(http, user);
        Assert.Null(await Login(http, used));
        Assert.Equal("ChallengeUnknown", await Login(http, used));

        Assert.Equal("ChallengeUnknown", await Login(http, await CreateLoginRequest(http, user, l => l with { Nonce = Digest.OfUtf8("mine") })));
        Assert.Equal("OriginDiffers", await Login(http, await CreateLoginRequest(http, user, l => l with { Origin = "https://other.example" })));
        Assert.Equal("ChallengeDiffers", await Login(http, await CreateLoginRequest(http, user, l => l with { Time = l.Time.AddMilliseconds(1) })));
        Assert.Equal(
            "ChallengeDiffers", await Login(http, await CreateLoginRequest(http, user, l => l with { Certificate = other.Identity.Certificate.Id })));

        var early = await CreateLoginRequest(http, user);
        host.Clock.Advance(LoginChallenges.Lifetime - TimeSpan.FromMilliseconds(1));
        Assert.Null(await Login(http, early));
        var late = await CreateLoginRequest(http, user);
        host.Clock.Advance(LoginChallenges.Lifetime);
        Assert.Equal("ChallengeUnknown", await Login(http, late));
    }

    [Fact]
    public async Task Login_refuses_a_tampered_text_another_keys_signature_and_another_statement_type()
    {
        var host = centre.Host;
        var user = await host.NewParty("测试投标人一公司", CentreHost.Code(centre.NextNumber()), PartyKind.Bidder);
        using var http = new HttpClient { BaseAddress = host.Url };

        var request = await CreateLoginRequest(http, user);
        Assert.Equal("LoginSignatureInvalid", await Login(http, request with { Signature = [.. request.Signature[..^1], (byte)(request.Signature[^1] ^ 1)] }));
        request = await CreateLoginRequest(http, user);
        Assert.Equal("LoginSignatureInvalid", await Login(http, request with
        {
            Signature = Sm2PrivateKey.Generate(CentreHost.Entropy).Sign(Encoding.UTF8.GetBytes(request.Text)),
        }));

        // A signed bid statement cannot be used to log in, because its first line names its type.
        var withdrawal = new WithdrawRecord("T", "1", user.Party.Value, 1, null, host.Clock.GetUtcNow()).ToText();
        Assert.Equal("LoginMalformed", await Login(http, new LoginRequest(
            withdrawal, user.Identity.Key.Sign(Encoding.UTF8.GetBytes(withdrawal)), user.Identity.Certificate.ToPem(), false)));
    }

    [Fact]
    public async Task Login_refuses_a_certificate_that_is_for_encryption_or_is_untrusted_expired_or_unregistered()
    {
        await using var host = await CentreHost.StartNew();
        var user = await host.NewParty("测试投标人一公司", CentreHost.Code(1), PartyKind.Bidder);
        using var http = new HttpClient { BaseAddress = host.Url };

        var encrypting = user with
        {
            Identity = user.Identity with { Key = user.EncryptionKey, Certificate = user.Encryption },
        };
        Assert.Equal("LoginCertificateRefused", await Login(http, await CreateLoginRequest(http, encrypting)));

        // A forged CA with the trusted CA's name issues a certificate that carries a registered company's credit code.
        var foreign = TestCa.Create(CentreHost.Entropy, CentreHost.Start);
        var stolen = foreign.Issue(
            "测试投标人一公司", user.Party.Value, user.Identity.Key.PublicKey, CertificateUsage.Sign, CentreHost.Start);
        var forged = user with { Identity = user.Identity with { Certificate = stolen } };
        Assert.Equal("LoginCertificateRefused", await Login(http, await CreateLoginRequest(http, forged)));

        var stranger = await CentreHost.Certify(host.Client(), "测试路人公司", CentreHost.Code(9));
        Assert.Equal("NotRegisteredHere", await Login(http, await CreateLoginRequest(http, stranger)));

        host.Clock.MoveTo(user.Identity.Certificate.NotAfter.AddSeconds(2));
        Assert.Equal("LoginCertificateExpired", await Login(http, await CreateLoginRequest(http, user)));
        var early = host.Keys.TestCa!.Issue(
            "测试投标人一公司", user.Party.Value, user.Identity.Key.PublicKey, CertificateUsage.Sign,
            host.Clock.GetUtcNow().AddDays(1));
        Assert.Equal("LoginCertificateNotYetValid", await Login(http, await CreateLoginRequest(http, user with
        {
            Identity = user.Identity with { Certificate = early },
        })));
    }

    [Fact]
    public async Task Failed_logins_are_rate_limited_per_certificate_but_a_valid_login_still_succeeds()
    {
        await using var host = await CentreHost.StartNew("--Limits:FailedLoginsPerMinute=3");
        var user = await host.NewParty("测试投标人一公司", CentreHost.Code(1), PartyKind.Bidder);
        using var http = new HttpClient { BaseAddress = host.Url };
        for (var i = 0; i < 3; i++)
        {
            Assert.Equal("LoginSignatureInvalid", await Login(http, await CreateLoginRequest(http, user) with { Signature = [1] }));
        }

        Assert.Equal("TooManyFailedLogins", await Login(http, await CreateLoginRequest(http, user) with { Signature = [1] }));
        Assert.Null(await Login(http, await CreateLoginRequest(http, user)));
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("LoginSignatureInvalid", await Login(http, await CreateLoginRequest(http, user) with { Signature = [1] }));
    }

    [Fact]
    public async Task Logins_from_one_address_are_limited()
    {
        await using var host = await CentreHost.StartNew("--Limits:DoorRequestsPerMinute=5");
        using var http = new HttpClient { BaseAddress = host.Url };
        for (var i = 0; i < 5; i++)
        {
            using var fine = await http.PostAsync("api/login/challenge", null);
            Assert.Equal(HttpStatusCode.OK, fine.StatusCode);
        }

        using var refused = await http.PostAsync("api/login/challenge", null);
        Assert.Equal(HttpStatusCode.TooManyRequests, refused.StatusCode);
        Assert.Contains("TooManyRequests", await refused.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_request_rate_limit_applies_per_user_and_a_throttled_browser_gets_an_error_page()
    {
        await using var host = await CentreHost.StartNew("--Limits:RequestsPerMinute=40");
        var one = await host.NewParty("测试投标人一公司", CentreHost.Code(1), PartyKind.Bidder);
        var other = await host.NewParty("测试投标人二公司", CentreHost.Code(2), PartyKind.Bidder);
        using var first = await BrowserLikeHttpClient.Of(host, one);
        using var second = await BrowserLikeHttpClient.Of(host, other);
        while (await first.Get("api/me") == HttpStatusCode.OK)
        {
        }

        using var apiResponse = await first.Http.GetAsync("api/me");
        Assert.Equal("TooManyRequests", await BrowserLikeHttpClient.CodeOf(apiResponse));
        Assert.InRange(apiResponse.Headers.RetryAfter!.Delta!.Value, TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1));
        using var page = await first.Http.GetAsync("me");
        Assert.Equal(HttpStatusCode.TooManyRequests, page.StatusCode);
        Assert.NotNull(page.Headers.RetryAfter);
        Assert.Contains("请稍等片刻", WebUtility.HtmlDecode(await page.Content.ReadAsStringAsync()), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, await second.Get("api/me"));
    }

    [Fact]
    public async Task The_rate_limit_of_an_IP_address_is_shared_by_all_users_at_that_address()
    {
        await using var host = await CentreHost.StartNew("--Limits:AddressRequestsPerMinute=60");
        var one = await host.NewParty("测试投标人一公司", CentreHost.Code(1), PartyKind.Bidder);
        using var first = await BrowserLikeHttpClient.Of(host, one);
        using var stranger = BrowserLikeHttpClient.Of(host);
        while (await first.Get("api/me") == HttpStatusCode.OK)
        {
        }

        using var apiResponse = await stranger.Http.GetAsync("api/notices");
        Assert.Equal("TooManyRequests", await BrowserLikeHttpClient.CodeOf(apiResponse));
        Assert.Equal(HttpStatusCode.TooManyRequests, await stranger.Get("help"));
    }

    [Fact]
    public async Task Revoking_a_role_or_certificate_takes_effect_immediately()
    {
        var host = centre.Host;
        var clerk = await host.NewStaff("测试受理员", Role.Reception);
        using var security = await host.Administrator(Role.SecurityAdministrator);
        await security.Execute(clerk.Party, new RevokeRole(clerk.Identity.Certificate.Id, Role.Reception));
        Assert.Empty((await clerk.Client.Me()).Roles);
        var token = (await clerk.Client.Login(clerk.Identity)).Token;
        await security.Execute(
            clerk.Party, new RevokeCertificate(clerk.Identity.Certificate.Id, "离职"));
        using var again = new HttpClient { BaseAddress = host.Url };
        Assert.Equal("LoginCertificateRevoked", await Login(again, await CreateLoginRequest(again, clerk)));
        Assert.Equal(HttpStatusCode.Unauthorized, await Me(host, token));
    }

    /// <summary>
    /// A user's session ends once the server fetches a certificate revocation list (CRL) that names the user's
    /// certificate. A new certificate for the same key can still log in.
    /// </summary>
    [Fact]
    public async Task A_certificate_revoked_by_its_CA_is_locked_out_and_its_replacement_works()
    {
        await using var host = await CentreHost.StartNew();
        var user = await host.NewParty("测试投标人一公司", CentreHost.Code(1), PartyKind.Bidder);
        var token = (await user.Client.Login(user.Identity)).Token;
        await File.WriteAllTextAsync(
            Path.Combine(host.Data, "keys", "test-ca.revoked"), $"{Convert.ToHexString(user.Identity.Certificate.SerialNumber)} 2026-02-27T00:30Z 4\n");
        await host.App.Services.GetRequiredService<CrlRefreshService>().Fetch(default);

        Assert.Equal(HttpStatusCode.Unauthorized, await Me(host, token));

        // Hide the stored CRL file and restart. While the CRL is unreadable, the revoked certificate must still be
        // unable to log in.
        var list = (await host.App.Services.GetRequiredService<CrlRefreshService>().GetRegister()).Lists.Values.Last().List;
        var stored = Directory.GetFiles(host.Data, $"{list}", SearchOption.AllDirectories).Single();
        File.Move(stored, Path.Combine(host.Data, "list"));
        await host.Restart();
        using var http = new HttpClient { BaseAddress = host.Url };
        Assert.Equal("TryAgain", await Login(http, await CreateLoginRequest(http, user)));
        File.Move(Path.Combine(host.Data, "list"), stored);
        await host.App.Services.GetRequiredService<ManualCrlRefreshTrigger>().RunOnce();
        Assert.Equal("LoginCertificateRevokedByIssuer", await Login(http, await CreateLoginRequest(http, user)));
        var next = host.Keys.TestCa!.Issue(
            "测试投标人一公司", user.Party.Value, user.Identity.Key.PublicKey, CertificateUsage.Sign, host.Clock.GetUtcNow());
        Assert.Null(await Login(http, await CreateLoginRequest(http, user with { Identity = user.Identity with { Certificate = next } })));
        Assert.Equal(HttpStatusCode.OK, await Me(host, token));

        // When the CA's server fails, the last CRL stays in use. Administrators are alerted after three days.
        await File.WriteAllTextAsync(Path.Combine(host.Data, "keys", "test-ca.revoked"), "no number");
        await host.App.Services.GetRequiredService<CrlRefreshService>().Fetch(default);
        Assert.Equal("LoginCertificateRevokedByIssuer", await Login(http, await CreateLoginRequest(http, user)));
        var pair = host.Keys.AdministratorPairs[0].Pair;
        host.Clock.Advance(TimeSpan.FromDays(3) - TimeSpan.FromMinutes(1));
        Assert.DoesNotContain("取不到证书吊销列表", await ReadDashboard(), StringComparison.Ordinal);
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Contains("取不到证书吊销列表", await ReadDashboard(), StringComparison.Ordinal);

        async Task<string> ReadDashboard()
        {
            using var browser = BrowserLikeHttpClient.Of(host);
            Assert.Null(await browser.LogIn(pair.SigningKey, pair.Signing));
            return WebUtility.HtmlDecode(await browser.Http.GetStringAsync("desk"));
        }
    }

    [Fact]
    public async Task Key_files_are_accessible_only_to_their_owner()
    {
        var host = centre.Host;
        var keys = Directory.GetFiles(Path.Combine(host.Data, "keys"), "*.key");
        Assert.NotEmpty(keys);
        Assert.All(keys, file => Assert.True(
            OperatingSystem.IsWindows() || File.GetUnixFileMode(file) == (UnixFileMode.UserRead | UnixFileMode.UserWrite), file));
    }

    private static async Task<LoginRequest> CreateLoginRequest(
        HttpClient http, TestUser user, Func<LoginRecord, LoginRecord>? change = null, bool cookie = false)
    {
        using var response = await http.PostAsync("api/login/challenge", null);
        var challenge = (await response.Content.ReadFromJsonAsync<ChallengeAnswer>(GrainJson.Options))!;
        var record = new LoginRecord(challenge.Origin, challenge.Nonce, user.Identity.Certificate.Id, challenge.Time);
        var text = (change?.Invoke(record) ?? record).ToText();
        return new LoginRequest(
            text, user.Identity.Key.Sign(Encoding.UTF8.GetBytes(text)), user.Identity.Certificate.ToPem(), cookie);
    }

    /// <summary>Sends a login request. Returns null on success, otherwise the refusal code.</summary>
    private static async Task<string?> Login(HttpClient http, LoginRequest request)
    {
        using var response = await http.PostAsJsonAsync("api/login", request, GrainJson.Options);
        using var body = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
        return response.IsSuccessStatusCode ? null : body.RootElement.GetProperty("code").GetString();
    }

    private static async Task<HttpStatusCode> Me(CentreHost host, string? token)
    {
        using var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        using var response = await http.GetAsync("api/me");
        return response.StatusCode;
    }

    private static async Task<string?> Upload(HttpClient http, string? cookie, string? origin, string? site = null, string? token = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "api/uploads")
        {
            Content = new StringContent("{}", Encoding.UTF8, "application/json"),
        };
        foreach (var (name, value) in new[]
        {
            ("Cookie", cookie?.Split(';')[0]), ("Origin", origin), ("Sec-Fetch-Site", site), ("Authorization", token),
        })
        {
            if (value is not null)
            {
                request.Headers.Add(name, value);
            }
        }

        using var response = await http.SendAsync(request);
        using var body = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
        return body.RootElement.GetProperty("code").GetString();
    }
}
