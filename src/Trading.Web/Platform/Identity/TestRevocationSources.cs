using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using Trading.Grains.Revocations;
using Trading.Proofs.Certificates;

namespace Trading.Web.Platform.Identity;

/// <summary>
/// Serves the test CA's CRL over HTTP, like that of any CA. Its entries come from a file beside the test CA's key. Each line has a
/// hexadecimal serial number, the revocation time and an optional reason code.
/// </summary>
internal sealed class TestRevocationSources : IRevocationSources, IAsyncDisposable
{
    /// <summary>
    /// The validity period of a CRL. A new one is generated for each request. The period is long because a demo's clock can
    /// jump by months during a download, and the CRL would then be reported as overdue.
    /// </summary>
    private static readonly TimeSpan CrlValidity = TimeSpan.FromDays(3650);

    private readonly LoopbackServer _server;
    private readonly string _file;

    public TestRevocationSources(TestCa ca, string folder, IReadOnlyCollection<Certificate> issuers, TimeProvider time)
    {
        (Issuers, _file) = (issuers, Path.Combine(folder, "test-ca.revoked"));
        _server = new LoopbackServer(async http =>
        {
            var now = time.GetUtcNow();
            http.Response.ContentType = "application/pkix-crl";
            await http.Response.Body.WriteAsync(ca.ListRevoked(ReadRevoked(), now, now + CrlValidity), http.RequestAborted);
        });
    }

    public IReadOnlyCollection<Certificate> Issuers { get; }

    public async ValueTask<ImmutableArray<Uri>> Addresses(CancellationToken cancellation) => [await _server.Address(cancellation)];

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private ImmutableArray<(BigInteger, RevokedCertificate)> ReadRevoked() => !File.Exists(_file) ? [] :
    [
        .. from line in File.ReadAllLines(_file)
           let parts = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
           where parts.Length > 1
           select (BigInteger.Parse($"0{parts[0].Replace(":", "", StringComparison.Ordinal)}", NumberStyles.HexNumber, CultureInfo.InvariantCulture),
               new RevokedCertificate(
                   DateTimeOffset.Parse(parts[1], CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal),
                   parts.Length > 2 ? int.Parse(parts[2], CultureInfo.InvariantCulture) : null)),
    ];
}
