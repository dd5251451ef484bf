using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using OtpNet;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Platform.Identity;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Identity;

/// <summary>
/// Tests the limit on concurrent sessions per user, and the second factor (TOTP) and IP address restriction for
/// administrators.
/// </summary>
public sealed class LoginRestrictionTests
{
    /// <summary>The secret of RFC 6238, appendix B, in base32.</summary>
    private const string RfcSecret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

    private static readonly TimeSpan Step = TimeSpan.FromSeconds(30);

    [Fact]
    public void The_session_limit_second_factor_and_IP_restriction_are_off_by_default() => Assert.Equal(
        (0, false, ""), (new SessionLimits().PerUser, new SessionLimits().AdministratorSecondFactor, new SessionLimits().AdministratorNetworks));

    [Theory]
    [InlineData(1111111109, "07081804")]
    [InlineData(1111111111, "14050471")]
    [InlineData(1234567890, "89005924")]
    [InlineData(2000000000, "69279037")]
    [InlineData(20000000000, "65353130")]
    public void The_TOTP_codes_of_RFC_6238_are_accepted_within_one_time_step(long seconds, string eightDigits)
    {
        var time = DateTimeOffset.FromUnixTimeSeconds(seconds);
        long?[] expected = [null, seconds / 30, seconds / 30, seconds / 30, null];
        Assert.Equal(expected, Enumerable.Range(-2, 5).Select(steps => TotpVerifier.StepOf(RfcSecret, eightDigits[2..], time + (steps * Step))));
        Assert.Null(TotpVerifier.StepOf(RfcSecret, eightDigits, time));
    }

    [Theory]
    [InlineData("10.1.2.255", false, true)]
    [InlineData("::ffff:10.1.2.3", false, true)]
    [InlineData("192.0.2.7", false, true)]
    [InlineData("2001:db8::1", false, true)]
    [InlineData("10.1.3.0", false, false)]
    [InlineData("192.0.2.8", false, false)]
    [InlineData("10.1.2.3", true, false)]
    [InlineData("10.1.2.9", false, false)]
    public void Administrators_are_allowed_only_from_listed_IP_addresses_and_never_through_an_untrusted_proxy(string address, bool isProxied, bool isAllowed)
    {
        var http = new DefaultHttpContext { Connection = { RemoteIpAddress = IPAddress.Parse(address) } };
        if (isProxied)
        {
            http.Request.Headers["X-Forwarded-For"] = "10.1.2.4";
        }

        var gateway = new TrustedProxies("10.1.2.9");
        Assert.Equal(isAllowed, new AdministratorNetworks("10.1.2.0/24, 192.0.2.7,2001:db8::/32", gateway).Allow(http));
        Assert.True(new AdministratorNetworks("", gateway).Allow(http));
    }

    [Theory]
    [InlineData("office")]
    [InlineData("10.1")]
    [InlineData("10.1.2.0/33")]
    public void The_error_for_a_malformed_network_setting_quotes_the_invalid_entry(string network) => Assert.Contains(
        $"'{network}'", Assert.Throws<InvalidDataException>(() => new AdministratorNetworks($"::1,{network}", new(""))).Message,
        StringComparison.Ordinal);

    [Fact]
    public async Task A_login_beyond_the_limit_ends_the_oldest_session_and_says_why()
    {
        await using var host = await CentreHost.StartNew("--Sessions:PerUser=2");
        var bidder = await host.NewParty("测试投标人一公司", CentreHost.Code(1), PartyKind.Bidder);
        using var oldest = await NextBrowser();
        using var second = await NextBrowser();

        // Logging in again in the same browser does not count as another concurrent session.
        host.Clock.Advance(Step);
        Assert.Null(await second.LogIn(bidder.Identity));
        Assert.Equal(HttpStatusCode.OK, await oldest.Get("api/me"));

        using var third = await NextBrowser();
        await host.Restart();
        Assert.Equal(("LoginNeeded", "SessionDisplaced"), await RefusalOf(oldest));
        Assert.Contains("超过了同时登录的上限", await oldest.Http.GetStringAsync("login"), StringComparison.Ordinal);
        Assert.Contains("SessionDisplaced", await third.Http.GetStringAsync("api/me/history"), StringComparison.Ordinal);

        // The second browser has sent no request since the restart, but its session still counts towards the limit.
        host.Clock.Advance(Step);
        Assert.Null(await oldest.LogIn(bidder.Identity));
        Assert.Equal(
            (HttpStatusCode.OK, HttpStatusCode.Unauthorized, HttpStatusCode.OK),
            (await oldest.Get("api/me"), await second.Get("api/me"), await third.Get("api/me")));

        Task<BrowserLikeHttpClient> NextBrowser()
        {
            host.Clock.Advance(Step);
            return BrowserLikeHttpClient.Of(host, bidder);
        }
    }

    [Fact]
    public async Task An_administrator_needs_an_unused_TOTP_code_gets_five_attempts_and_can_replace_a_lost_authenticator()
    {
        await using var host = await CentreHost.StartNew("--Sessions:AdministratorSecondFactor=true");
        var administrator = Administrator(host);
        var offer = await Refused(null);
        Assert.Equal("AuthenticatorNeeded", offer.Code);
        var secret = (await Refused(null)).Facts["secret"];
        Assert.NotEqual(offer.Facts["secret"], secret);
        await LogIn(Code());

        await host.Restart();
        Assert.Equal("OneTimeCodeWrong", (await Refused(Code())).Code);
        var needed = await Refused(null);
        Assert.Equal(("OneTimeCodeNeeded", "authenticator"), (needed.Code, Assert.Single(needed.Facts).Key));
        for (var wrong = 1; wrong < TotpVerifier.MaxAttempts; wrong++)
        {
            Assert.Equal("OneTimeCodeWrong", (await Refused("12345")).Code);
        }

        using var browser = BrowserLikeHttpClient.Of(host);
        host.Clock.Advance(TotpVerifier.LockoutDuration - Step);
        Assert.Equal("TooManyOneTimeCodes", await browser.LogIn(administrator, request => request with { OneTimeCode = Code() }));
        host.Clock.Advance(Step);
        Assert.Null(await browser.LogIn(administrator, request => request with { OneTimeCode = Code() }));
        Assert.Equal(HttpStatusCode.OK, await browser.Get("admin/parties"));

        await host.Restart(null, $"--Sessions:LostAuthenticators={needed.Facts["authenticator"]}");
        host.Clock.Advance(Step);
        secret = (await Refused(Code())).Facts["secret"];
        await LogIn(Code());
        Assert.Equal("OneTimeCodeNeeded", (await Refused(null)).Code);

        string Code() => CodeOf(secret, host);

        async Task LogIn(string? code)
        {
            using var client = host.Client();
            client.OneTimeCode = code;
            await client.Login(administrator);
        }

        async Task<Problem> Refused(string? code) =>
            (await Assert.ThrowsAsync<CentreRefusedException>(() => LogIn(code))).Problem;
    }

    [Fact]
    public async Task Behind_a_proxy_an_administrator_is_refused_unless_the_real_client_address_is_in_an_allowed_network()
    {
        await using var host = await CentreHost.StartNew(
            "--Sessions:AdministratorNetworks=127.0.0.1,10.1.2.0/24", "--ForwardedHeaders_Enabled=true",
            "--Centre:TrustedProxies=10.1.2.9,10.9.0.0/28");
        var bidder = await host.NewParty("测试投标人一公司", CentreHost.Code(1), PartyKind.Bidder);
        using var browser = BrowserLikeHttpClient.Of(host);

        // The proxy appends the real address to whatever the client claims.
        From("10.1.2.3, 203.0.113.7");
        Assert.Equal("AdministratorAddressRefused", await browser.LogIn(Administrator(host)));
        Assert.Null(await browser.LogIn(bidder.Identity));
        Assert.Equal(HttpStatusCode.OK, await browser.Get("api/me"));

        // Behind a listed gateway, behind an unlisted one, with a forged entry, and behind one that names no client.
        foreach (var chain in (string[])
            ["203.0.113.7, 10.1.2.9", "203.0.113.7, 10.1.2.8", "10.1.2.3, 203.0.113.7, 10.1.2.9", "10.1.2.9"])
        {
            From(chain);
            Assert.Equal("AdministratorAddressRefused", await browser.LogIn(Administrator(host)));
        }

        From("10.1.2.3, 10.9.0.1, 10.1.2.9");
        Assert.Null(await browser.LogIn(Administrator(host)));
        From("10.1.2.3");
        Assert.Null(await browser.LogIn(Administrator(host)));
        Assert.Equal(HttpStatusCode.OK, await browser.Get("admin/parties"));
        From("203.0.113.7");
        Assert.Equal(HttpStatusCode.Redirect, await browser.Get("admin/parties"));
        Assert.Equal(("LoginNeeded", "AdministratorAddressRefused"), await RefusalOf(browser));

        void From(string address)
        {
            browser.Http.DefaultRequestHeaders.Remove("X-Forwarded-For");
            browser.Http.DefaultRequestHeaders.Add("X-Forwarded-For", address);
        }
    }

    [Fact]
    public async Task A_logged_in_user_who_becomes_an_administrator_must_log_in_again_with_a_second_factor()
    {
        await using var host = await CentreHost.StartNew("--Sessions:AdministratorSecondFactor=true");
        using var centre = host.Client();
        await centre.Login(ClientIdentity.Of(host.Keys.Centre.SigningKey, host.Keys.Centre.Signing));
        var next = await CentreHost.Certify(centre, "测试接任人", host.Keys.Party.Value);
        await centre.AddCertificate(next.Identity.Certificate);
        using var browser = await BrowserLikeHttpClient.Of(host, next);
        Assert.Equal(HttpStatusCode.OK, await browser.Get("api/me"));

        await Execute(Role.SystemAdministrator, new AskReplacement(
            Role.SecurityAdministrator, "岗位调整", Administrator(host).Certificate.Id, next.Identity.Certificate.Id));
        await Execute(Role.AuditAdministrator, new ConfirmReplacement(1));

        Assert.Equal(("LoginNeeded", "AdministratorLoginNeeded"), await RefusalOf(browser));
        Assert.Equal("AuthenticatorNeeded", await browser.LogIn(next.Identity));

        async Task Execute(Role role, PartyCommand command)
        {
            using var client = host.Client();
            var offer = await Assert.ThrowsAsync<CentreRefusedException>(() => client.Login(Administrator(host, role)));
            client.OneTimeCode = CodeOf(offer.Problem.Facts["secret"], host);
            await client.Login(Administrator(host, role));
            await client.Execute(next.Party, command);
        }
    }

    private static string CodeOf(string secret, CentreHost host) =>
        new Totp(Base32Encoding.ToBytes(secret)).ComputeTotp(host.Clock.GetUtcNow().UtcDateTime);

    private static ClientIdentity Administrator(CentreHost host, Role role = Role.SecurityAdministrator)
    {
        var pair = host.Keys.AdministratorPairs.Single(one => one.Role == role).Pair;
        return ClientIdentity.Of(pair.SigningKey, pair.Signing);
    }

    private static async Task<(string? Code, string? Cause)> RefusalOf(BrowserLikeHttpClient browser)
    {
        using var answer = await browser.Http.GetAsync("api/me");
        using var problem = JsonDocument.Parse(await answer.Content.ReadAsStringAsync());
        return (problem.RootElement.GetProperty("code").GetString(), problem.RootElement.GetProperty("facts").GetProperty("cause").GetString());
    }
}
