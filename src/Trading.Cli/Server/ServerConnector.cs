using System.CommandLine;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Trading.Cli.Files;
using Trading.Cli.Help;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;

namespace Trading.Cli.Server;

/// <summary>The connection options and login that all server commands share.</summary>
internal sealed class ServerConnector(CliEnvironment host)
{
    private readonly Option<string> _server = CommonOptions.Required(
        "--server", "URL", "the centre, such as https://bid.example.gov.cn");
    private readonly Option<string> _key = CommonOptions.Required(
        "--key", "sign.key", "your private signing key (PEM, .pfx, .sm2, or skf:sign for a USB key); it never leaves this machine");
    private readonly Option<string> _cert = CommonOptions.Required("--cert", "sign.crt", "the certificate of your signing key, or skf:sign");
    private readonly Option<string?> _party = CommonOptions.Text(
        "--party",
        "NUMBER",
        "your credit code or the number the centre gave you, where your certificate carries no 统一社会信用代码; or the former code of your company, to go on with what runs under it");

    private readonly Option<string?> _ca = CommonOptions.Text(
        "--ca", "FILE", "PEM of the CA that issued the server's https certificate, where the system does not know it");

    private readonly Option<string[]> _passphrases = CommonOptions.Passphrases();

    public IEnumerable<Symbol> All => [_server, _key, _cert, _party, _ca, _passphrases];

    public string Server(ParseResult arguments) => arguments.GetRequiredValue(_server);

    public Task<Passphrases> PassphrasesAsync(ParseResult arguments, CancellationToken cancellation) =>
        Passphrases.ReadAsync(host, arguments.GetValue(_passphrases)!, cancellation);

    /// <summary>Loads the caller's key and certificate, before any request is sent.</summary>
    public async Task<ClientIdentity> IdentityAsync(ParseResult arguments, CancellationToken cancellation)
    {
        var phrases = await PassphrasesAsync(arguments, cancellation);
        var keyPath = arguments.GetRequiredValue(_key);
        var certificatePath = arguments.GetRequiredValue(_cert);
        var certificate = await KeyFileReader.ReadCertificateAsync(host, certificatePath, cancellation, phrases);
        var key = await KeyFileReader.ReadKeyAsync(host, keyPath, phrases, cancellation);
        if (key.PublicKey.Id != certificate.Id)
        {
            throw new CliException(
                $"{keyPath} is not the private key for {certificatePath}; specify a matching key and certificate.");
        }

        // --party overrides the credit code in the certificate, but only if its value is a valid credit code too. This
        // lets a successor company act under its former code.
        var named = arguments.GetValue(_party) is { } party && (certificate.CreditCode is null || CreditCode.IsValid(party)) ? party : certificate.CreditCode;
        return new ClientIdentity(key, certificate, PartyId.Create(named ?? throw new CliException(
            $"{certificatePath} contains no unified social credit code (统一社会信用代码); "
            + "give your credit code or centre-assigned number with --party.",
            ExitCodes.Usage)));
    }

    /// <summary>Returns an authenticated client, using the saved token or a new login.</summary>
    public async Task<CentreClient> OpenAsync(
        ParseResult arguments, ClientIdentity identity, Role? role, CancellationToken cancellation)
    {
        var (client, address) = await CreateClientAsync(arguments, cancellation);
        try
        {
            var tokens = new TokenStore(host);
            if (await tokens.FindAsync(address, identity, cancellation) is { } token)
            {
                client.Resume(identity, token);
            }
            else
            {
                await LoginAsync(client, address, identity, cancellation);
            }

            client.Role = role;
            return client;
        }
        catch
        {
            client.Dispose();
            throw;
        }
    }

    /// <summary>Logs in again and saves the token.</summary>
    public async Task<LoginAnswer> LoginAsync(ParseResult arguments, ClientIdentity identity, string? oneTimeCode,
        CancellationToken cancellation)
    {
        var (client, address) = await CreateClientAsync(arguments, cancellation);
        using (client)
        {
            client.OneTimeCode = oneTimeCode;
            return await LoginAsync(client, address, identity, cancellation);
        }
    }

    /// <summary>Returns an unauthenticated client, for registration.</summary>
    public async Task<CentreClient> OpenAsync(ParseResult arguments, CancellationToken cancellation) =>
        (await CreateClientAsync(arguments, cancellation)).Client;

    private async Task<LoginAnswer> LoginAsync(
        CentreClient client, Uri address, ClientIdentity identity, CancellationToken cancellation)
    {
        var answer = await client.Login(identity, cancellation);
        await new TokenStore(host).Save(address, answer, cancellation);
        return answer;
    }

    private async Task<(CentreClient Client, Uri Address)> CreateClientAsync(ParseResult arguments,
        CancellationToken cancellation)
    {
        var address = ServerAddress.Of(Server(arguments));
        if (ServerAddress.IsUnencrypted(address))
        {
            host.Warn("http traffic can be read and altered in transit; use https.");
        }

        var handler = host.Network
            ?? (arguments.GetValue(_ca) is { } ca ? await CreateTlsHandlerAsync(ca, cancellation) : null);
        return (new CentreClient(address, host.Entropy, host.Time, handler), address);
    }

    /// <summary>Creates an HTTPS handler that trusts only the CAs in this file.</summary>
    private static async Task<HttpMessageHandler> CreateTlsHandlerAsync(string path, CancellationToken cancellation)
    {
        var roots = new X509Certificate2Collection();
        try
        {
            roots.ImportFromPem(await InputFileReader.ReadPemAsync(path, "a certificate", pem => pem, cancellation));
        }
        catch (CryptographicException)
        {
        }

        if (roots.Count == 0)
        {
            throw new CliException(
                $"{path} contains no PEM certificate; "
                + "specify the certificate of the CA that issued the server's HTTPS certificate.");
        }

        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.AddRange(roots);
        return new SocketsHttpHandler
        {
            SslOptions = new SslClientAuthenticationOptions { CertificateChainPolicy = policy },
        };
    }
}
