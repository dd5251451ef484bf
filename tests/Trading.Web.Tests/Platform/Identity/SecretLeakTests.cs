using System.Text;
using Microsoft.Extensions.Logging;
using Trading.Client.Messages;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Secrecy;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Identity;

/// <summary>Runs a login, a command and a failed login, and checks that no secret appears in a log line, header, redirect or title.</summary>
public sealed class SecretLeakTests
{
    [Fact]
    public async Task No_token_cookie_nonce_or_signature_is_in_logs_headers_redirects_or_titles()
    {
        var log = new CapturedLog();
        await using var host = await CentreHost.StartNew(
            builder =>
            {
                builder.Logging.AddProvider(log);
                builder.Logging.SetMinimumLevel(LogLevel.Information);
            },
            "--Logging:LogLevel:Default=Information", "--Logging:LogLevel:Microsoft.AspNetCore=Information");
        var user = await host.NewParty("测试投标人一公司", CentreHost.Code(1), PartyKind.Bidder);
        using var http = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false, UseCookies = false }) { BaseAddress = host.Url };
        var secrets = new List<string>();
        var captured = new StringBuilder();

        async Task<LoginAnswer?> LogIn(bool cookie, bool isCorrupt)
        {
            using var given = await http.PostAsync("api/login/challenge", null);
            var challenge = (await given.Content.ReadFromJsonAsync<ChallengeAnswer>(GrainJson.Options))!;
            var text = new LoginRecord(challenge.Origin, challenge.Nonce, user.Identity.Certificate.Id, challenge.Time).ToText();
            var signature = user.Identity.Key.Sign(Encoding.UTF8.GetBytes(isCorrupt ? text + "x" : text));
            secrets.AddRange([challenge.Nonce.ToString(), Convert.ToBase64String(signature)]);
            using var answer = await http.PostAsJsonAsync(
                "api/login", new LoginRequest(text, signature, user.Identity.Certificate.ToPem(), cookie), GrainJson.Options);
            if (cookie && answer.IsSuccessStatusCode)
            {
                var set = answer.Headers.GetValues("Set-Cookie").Single();
                secrets.Add(set.Split(';')[0].Split('=', 2)[1]);
                http.DefaultRequestHeaders.Add("Cookie", set.Split(';')[0]);
                return null;
            }

            CaptureHeaders(answer);
            return answer.IsSuccessStatusCode ? await answer.Content.ReadFromJsonAsync<LoginAnswer>(GrainJson.Options) : null;
        }

        void CaptureHeaders(HttpResponseMessage answer) => captured.AppendLine(answer.Headers.ToString()).AppendLine(answer.Content.Headers.ToString());

        Assert.Null(await LogIn(cookie: false, isCorrupt: true));
        secrets.Add((await LogIn(cookie: false, isCorrupt: false))!.Token!);
        await LogIn(cookie: true, isCorrupt: false);
        http.DefaultRequestHeaders.Add("Origin", host.Url.ToString().TrimEnd('/'));
        foreach (var path in new[] { "me", "desk", "login", "logout", "projects", "house", "supervision", "api/me", "api/me/sessions", "api/me/history" })
        {
            using var answer = await http.GetAsync(path);
            CaptureHeaders(answer);
            var body = await answer.Content.ReadAsStringAsync();
            captured.AppendLine(body.Contains("<title>", StringComparison.Ordinal) ? body.Split("<title>")[1].Split("</title>")[0] : "");
            Assert.DoesNotContain(secrets, secret => body.Contains(secret, StringComparison.Ordinal));
        }

        using (var upload = await http.PostAsync("api/uploads", new StringContent("{}", Encoding.UTF8, "application/json")))
        {
            CaptureHeaders(upload);
        }

        using (var logout = await http.PostAsync("api/logout", null))
        {
            CaptureHeaders(logout);
        }

        using (var stranger = await http.GetAsync("me"))
        {
            Assert.StartsWith("/login?back=", stranger.Headers.Location!.ToString(), StringComparison.Ordinal);
            CaptureHeaders(stranger);
        }

        // Control: there are eight secrets (three nonces, three signatures, a token and a cookie) and log lines to search.
        Assert.Equal(8, secrets.Count);
        Assert.NotEmpty(log.Lines);
        Assert.All(secrets, secret =>
        {
            Assert.DoesNotContain(secret, captured.ToString(), StringComparison.Ordinal);
            Assert.DoesNotContain(log.Lines, line => line.Contains(secret, StringComparison.Ordinal));
        });
    }
}
