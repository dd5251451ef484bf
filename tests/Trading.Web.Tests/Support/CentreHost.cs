using System.Collections.Immutable;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Tests.Certificates;
using Trading.Silo.Subscriptions;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tests.Support;

/// <summary>A complete server on Kestrel, with a free port and its own data directory.</summary>
internal sealed class CentreHost : IAsyncDisposable
{
    public static readonly DateTimeOffset Start = new(2026, 2, 27, 1, 0, 0, TimeSpan.Zero);

    private const string AnyPort = "http://127.0.0.1:0";

    private string[] _args;

    private (OpenSslCa Ca, IssuedKey SecurityAdministrator)? _external;

    private readonly Action<WebApplicationBuilder>? _configure;

    private WebApplication? _app;

    private CentreHost(WebApplication app, TestClock clock, string data, string[] args, Action<WebApplicationBuilder>? configure) =>
        (_app, Clock, Data, _args, _configure) = (app, clock, data, args, configure);

    public WebApplication App => _app ?? throw new InvalidOperationException("The server has stopped.");

    public TestClock Clock { get; }

    public string Data { get; }

    public Uri Url => new(App.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First());

    public CentreKeys Keys => App.Services.GetRequiredService<CentreKeys>();

    public static Entropy Entropy => RandomNumberGenerator.Fill;

    public static Task<CentreHost> StartNew(params string[] settings) => StartNew(configure: null, settings);

    public static Task<CentreHost> StartNew(Action<WebApplicationBuilder>? configure, params string[] settings) =>
        StartNew(Directory.CreateTempSubdirectory("trading-web-").FullName, configure, settings);

    /// <summary>
    /// Starts a server without the built-in test CA, after initialising it with <c>--first-start</c>. The given CA
    /// issues the certificates of the centre and of all new users.
    /// </summary>
    /// <param name="rules">
    /// The content of the rules file for reading credit codes from certificates, or null to write no such file.
    /// </param>
    public static async Task<CentreHost> StartWithCa(OpenSslCa ca, string? rules = null)
    {
        var data = Directory.CreateTempSubdirectory("trading-web-").FullName;
        var issuers = Path.Combine(data, "issuers");
        ca.WriteIssuers(issuers);
        if (rules is not null)
        {
            await File.WriteAllTextAsync(Path.Combine(issuers, CreditCodeRules.FileName), rules);
        }

        var security = ca.WriteCentreKeys(data, "测试启用中心", Code(9));
        string[] settings = ["--Centre:TestCa=false", "--Centre:Name=测试启用中心", $"--Centre:Issuers={issuers}"];
        using var output = new StringWriter();
        var exit = FirstStartCommand.Run(["--data", data, "--Centre:Origin=https://bid.test", .. settings], output, TimeProvider.System);
        Assert.True(exit == 0, output.ToString());

        var host = await StartNew(data, configure: null, settings);
        host._external = (ca, security);
        return host;
    }

    /// <summary>Switches the CA that issues certificates to new test users. The centre must trust that CA.</summary>
    public void IssueWith(OpenSslCa ca) => _external = (ca, _external!.Value.SecurityAdministrator);

    /// <summary>Starts a centre whose data directory is on the given disk.</summary>
    public static Task<CentreHost> StartOnDisk(string disk, params string[] settings) =>
        StartNew(Directory.CreateDirectory(Path.Combine(disk, "data")).FullName, configure: null, settings);

    /// <summary>Starts a centre on an existing data directory, at the given time.</summary>
    public static Task<CentreHost> StartFromData(string data, DateTimeOffset moment, params string[] settings) => StartFromData(data, moment, configure: null, settings);

    /// <inheritdoc cref="StartFromData(string, DateTimeOffset, string[])"/>
    public static Task<CentreHost> StartFromData(string data, DateTimeOffset moment, Action<WebApplicationBuilder>? configure, params string[] settings) =>
        StartNew(data, configure, settings, moment);

    private static async Task<CentreHost> StartNew(
        string data, Action<WebApplicationBuilder>? configure, string[] settings, DateTimeOffset? moment = null)
    {
        string[] args =
        [
            "--urls", AnyPort, "--data", data, "--Log:Interval=00:00:01", "--Logging:LogLevel:Default=Error",
            "--Limits:DoorRequestsPerMinute=100000", "--Limits:RequestsPerMinute=100000", "--Limits:AddressRequestsPerMinute=100000", "--Centre:TestCa=true",
            // Tests must not depend on free disk space.
            "--Recordings:Reserve=0",
            // Tests must not depend on whether LibreOffice is installed.
            "--Parsers:LibreOffice=",
            // Use a one-day interval so that documents are issued only on demand, and the background job writes no
            // event in the middle of a test.
            "--Issuing:Interval=1.00:00:00",
            // Use a long idle timeout, because tests move the clock forward by hours without the requests that would
            // keep a session alive.
            "--Sessions:Idle=02:00:00", .. settings,
        ];
        var clock = new TestClock(moment ?? Start);
        configure = (Action<WebApplicationBuilder>)ManualCrlRefreshTrigger.AddTo + SharedHostingServices.AddTo + DelayedSubscriptions.AddTo
            + FixedDiskSpace.AddTo + configure;
        var app = CentreHostBuilder.Build(args, clock, configure);
        await app.StartAsync();
        return new CentreHost(app, clock, data, args, configure);
    }

    /// <summary>Restarts the centre on the same data and port.</summary>
    /// <param name="whileStopped">Runs while the centre is stopped.</param>
    /// <param name="settings">Settings to add to the previous ones.</param>
    public async Task Restart(Func<Task>? whileStopped = null, params string[] settings)
    {
        var url = Url.ToString().TrimEnd('/');
        await Stop();
        await (whileStopped?.Invoke() ?? Task.CompletedTask);
        _args = [.. _args.Select(arg => arg == AnyPort ? url : arg), .. settings];
        _app = CentreHostBuilder.Build(_args, Clock, _configure);
        await App.StartAsync();
    }

    /// <summary>Stops the server and releases its memory, but keeps its data.</summary>
    public async Task Stop()
    {
        if (_app is not { } app)
        {
            return;
        }

        await app.StopAsync();
        await app.DisposeAsync();
        _app = null;
    }

    /// <inheritdoc cref="SubscriptionRuntime.WaitUntilIdle"/>
    /// <exception cref="OperationCanceledException">The server stopped during the wait.</exception>
    public Task WaitUntilIdle() => App.Services.GetRequiredService<SubscriptionRuntime>()
        .WaitUntilIdle(TimeSpan.FromMinutes(3)).WaitAsync(App.Lifetime.ApplicationStopping);

    public CentreClient Client(HttpMessageHandler? handler = null) => new(Url, Entropy, Clock, handler);

    /// <summary>Logs in a user who registered with an earlier server on the same data.</summary>
    public async Task<TestUser> LogIn(TestUser user)
    {
        var client = Client();
        client.Role = user.Client.Role;
        await client.Login(user.Identity);
        return user with { Client = client };
    }

    /// <summary>A client logged in as one of the centre's administrators.</summary>
    public async Task<CentreClient> Administrator(Role role)
    {
        var client = Client();
        if (role == Role.SecurityAdministrator && _external is var (_, security))
        {
            await client.Login(ClientIdentity.Of(security.Key, security.Certificate));
            return client;
        }

        var pair = Keys.AdministratorPairs.Single(a => a.Role == role).Pair;
        await client.Login(ClientIdentity.Of(pair.SigningKey, pair.Signing));
        return client;
    }

    /// <summary>Registers a new party with one user, grants the roles and returns the user logged in.</summary>
    public async Task<TestUser> NewParty(string name, string code, PartyKind kind, params Role[] roles) => await NewParty(name, code, kind, null, roles);

    /// <summary>Creates a party whose roles apply to the given centre.</summary>
    public async Task<TestUser> NewParty(string name, string code, PartyKind kind, CentreId? centre, params Role[] roles)
    {
        var client = Client();
        var user = await NewKeys(client, name, code);
        await client.Register(
            user.Identity, kind, name, [user.Encryption], new PartyContact($"{name}联系人", $"000-{code[9..17]}"));
        await Grant(user, [.. roles], centre);
        await client.Login(user.Identity);
        return user;
    }

    /// <summary>Creates a member of the centre's staff.</summary>
    public async Task<TestUser> NewStaff(string name, Role role, CentreId? of = null)
    {
        using var centre = Client();
        await centre.Login(ClientIdentity.Of(Keys.Centre.SigningKey, Keys.Centre.Signing));
        var user = await NewKeys(centre, name, Keys.Party.Value);
        await centre.AddCertificate(user.Identity.Certificate);
        await centre.AddCertificate(user.Encryption);
        await Grant(user, [role], of);
        var client = Client();
        await client.Login(user.Identity);
        return user with { Client = client };
    }

    /// <summary>Adds a user with the given role to an existing user's party, and logs the new user in.</summary>
    public async Task<TestUser> NewPerson(TestUser colleague, string name, Role role)
    {
        var user = await NewKeys(colleague.Client, name, colleague.Party.Value);
        await colleague.Client.AddCertificate(user.Identity.Certificate);
        await Grant(user, [role]);
        var client = Client();
        await client.Login(user.Identity);
        return user with { Client = client };
    }

    public async Task Grant(TestUser user, ImmutableArray<Role> roles, CentreId? centre = null)
    {
        using var security = await Administrator(Role.SecurityAdministrator);
        foreach (var role in roles)
        {
            await security.GrantRole(user.Identity.Party, user.Identity.Certificate.Id, role, centre: CentreId.Roles.Contains(role) ? centre : null);
        }
    }

    private async Task<TestUser> NewKeys(CentreClient client, string name, string code)
    {
        if (_external is not var (ca, _))
        {
            return await Certify(client, name, code);
        }

        var creditCode = CreditCode.IsValid(code) ? code : null;
        var (sign, encrypt) = (ca.Issue(name, creditCode, CertificateUsage.Sign), ca.Issue(name, creditCode, CertificateUsage.Encrypt));
        return new TestUser(client, new ClientIdentity(sign.Key, sign.Certificate, PartyId.Create(code)), encrypt.Key, encrypt.Certificate);
    }

    public static async Task<TestUser> Certify(CentreClient client, string name, string code)
    {
        // Recreate the key without a random source so that it signs deterministically. A test can then send an
        // identical command twice.
        var sign = Sm2PrivateKey.FromScalar(Sm2PrivateKey.Generate(Entropy).ExportScalar());
        var encrypt = Sm2PrivateKey.Generate(Entropy);
        var (signing, encryption) = await client.Certify(name, code, sign, encrypt.PublicKey);
        return new TestUser(client, new ClientIdentity(sign, signing, PartyId.Create(code)), encrypt, encryption);
    }

    /// <summary>A fictitious credit code with a valid check character.</summary>
    public static string Code(int number)
    {
        var first = $"9100000000000{number:D4}";
        return first + CreditCode.CheckCharacter(first);
    }

    public async ValueTask DisposeAsync()
    {
        await Stop();
        Directory.Delete(Data, recursive: true);
    }
}

/// <summary>A user with signing and encryption keys, and the user's API client.</summary>
internal sealed record TestUser(
    CentreClient Client, ClientIdentity Identity, Sm2PrivateKey EncryptionKey, Certificate Encryption)
{
    public PartyId Party => Identity.Party;
}
