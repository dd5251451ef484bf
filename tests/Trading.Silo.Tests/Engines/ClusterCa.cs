using System.Diagnostics;
using Trading.Silo.Engines;

namespace Trading.Silo.Tests.Engines;

/// <summary>Issues cluster certificates with the OpenSSL commands of docs/operations/failover.md.</summary>
internal sealed class ClusterCa : IDisposable
{
    private const string EllipticKey = "ec -pkeyopt ec_paramgen_curve:P-256";

    private readonly string _folder = Directory.CreateTempSubdirectory("trading-cluster-ca-").FullName;

    public ClusterCa() => Request($"-newkey {EllipticKey} -days 3650 -subj /CN=cluster-ca -keyout ca.key -out ca.pem");

    public static string[] Arguments(ClusterTlsOptions tls) =>
        [$"--Engine:Certificate={tls.Certificate}", $"--Engine:Key={tls.Key}", $"--Engine:Issuers={tls.Issuers}"];

    public ClusterTlsOptions Issue(string name, string usage = "serverAuth,clientAuth", string key = EllipticKey)
    {
        Request($"-newkey {key} -days 825 -subj /CN={name} -keyout {name}.key -out {name}.pem -CA ca.pem -CAkey ca.key"
            + $" -addext basicConstraints=CA:FALSE -addext extendedKeyUsage={usage}");
        return new ClusterTlsOptions
        {
            Certificate = Path.Combine(_folder, $"{name}.pem"),
            Key = Path.Combine(_folder, $"{name}.key"),
            Issuers = Path.Combine(_folder, "ca.pem"),
        };
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private void Request(string arguments)
    {
        using var openssl = Process.Start(new ProcessStartInfo("openssl", $"req -x509 -noenc {arguments}")
        {
            WorkingDirectory = _folder,
            RedirectStandardError = true,
        })!;
        var errors = openssl.StandardError.ReadToEnd();
        openssl.WaitForExit();
        if (openssl.ExitCode != 0)
        {
            throw new InvalidOperationException(errors);
        }
    }
}
