using System.Collections.Immutable;
using System.Text;
using Trading.Application.Platform;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.TimeStamps;

namespace Trading.Web.Platform.Identity;

/// <summary>
/// The centre's keys: its signing and encryption pairs and the public log's key. If the test CA is on, they also
/// include that CA and the keys of the three administrators (separation of duties, 三员分立). Keys generated at the first
/// start are TEST ONLY; production uses files from a real CA under the same names.
/// </summary>
internal sealed class CentreKeys : ICentreKeys
{
    /// <summary>The three administrator roles, with their key file names and test names.</summary>
    public static readonly ImmutableArray<(Role Role, string File, string Name)> Administrators =
    [
        (Role.SystemAdministrator, "system-administrator", "测试系统管理员"),
        (Role.SecurityAdministrator, "security-administrator", "测试安全管理员"),
        (Role.AuditAdministrator, "audit-administrator", "测试审计管理员"),
    ];

    /// <summary>The file name of the centre's signing key pair. This pair and the log's pair can be rotated.</summary>
    public const string Signing = "centre.sign";

    public const string Log = "log";

    /// <summary>If the test CA is on, certificates that expire within this period are renewed at startup.</summary>
    private static readonly TimeSpan RenewalWindow = TimeSpan.FromDays(60);

    private CentreKeys(
        TestCa? testCa, CentreDualKeys centre, (ISm2PrivateKey Key, Certificate Certificate) log, IEnumerable<Certificate> issuers, TimeProvider time)
    {
        Signer = new ExpiringSigningKey(centre.SigningKey, centre.Signing, time);
        (TestCa, Centre, LogKey, LogCertificate) = (testCa, centre, log.Key, log.Certificate);
        Issuers = [.. issuers];
    }

    /// <summary>The built-in test CA; null if it is off.</summary>
    public TestCa? TestCa { get; }

    public CentreDualKeys Centre { get; }

    public Certificate SigningCertificate => Centre.Signing;

    public Certificate EncryptionCertificate => Centre.Encryption;

    /// <summary>The signing key, which refuses to sign once its certificate has expired.</summary>
    public ISm2PrivateKey Signer { get; }

    /// <summary>
    /// All signing certificates that the centre and its public log have used, including the current ones.
    /// </summary>
    public ImmutableArray<Certificate> Former { get; private init; } = [];

    /// <summary>The public keys that the public log used before its current key.</summary>
    public IEnumerable<Sm2PublicKey> FormerLogKeys =>
        LogCertificateHistory.Where(one => one.Id != LogCertificate.Id)
            .DistinctBy(one => one.Id)
            .Select(one => one.PublicKey);

    /// <summary>
    /// The signed statements that record each replacement of the centre's signing key. They link the current key to the
    /// earlier ones.
    /// </summary>
    public ImmutableArray<SucceededKey> Successors { get; private init; } = [];

    public ImmutableArray<Certificate> SigningHistory => [Centre.Signing, .. FormerSigning];

    private ImmutableArray<Certificate> FormerSigning { get; init; } = [];

    /// <summary>The test timestamp authority; null if the test CA is off.</summary>
    public TestStampAuthority? StampAuthority { get; private init; }

    private ImmutableArray<Certificate> LogCertificateHistory { get; init; } = [];

    public ISm2PrivateKey LogKey { get; }

    /// <summary>The certificate that binds the log key to the centre. Every archive includes it.</summary>
    public Certificate LogCertificate { get; }

    /// <summary>All CA certificates that this centre trusts.</summary>
    public ImmutableArray<Certificate> Issuers { get; }

    /// <summary>The three administrators' test key pairs; empty if the test CA is off.</summary>
    public ImmutableArray<(Role Role, DualCertificateKeys Pair)> AdministratorPairs { get; private init; } = [];

    /// <summary>The certificates that the operator supplied for the first administrators, if the test CA is off.</summary>
    public ImmutableArray<(Role Role, Certificate Certificate)> NamedAdministrators { get; private init; } = [];

    public PartyId Party => PartyId.Create(
        Centre.Signing.CreditCode ?? throw new InvalidDataException("The centre's certificate carries no credit code."));

    /// <summary>The trust settings that the system adds to commands that carry certificates.</summary>
    public Trust Trust => new([.. Issuers.Select(issuer => issuer.ToPem())], AllowTestOnly);

    /// <summary>Whether TEST ONLY certificates are accepted.</summary>
    public bool AllowTestOnly => TestCa is not null;

    public static CentreKeys Open(CentreOptions options, Entropy entropy, TimeProvider time)
    {
        var now = time.GetUtcNow();
        var folder = new KeyFolder(options.KeyFolder);
        var testCa = options.TestCa ? OpenTestCa(folder, entropy, now) : null;
        var code = TestCreditCode();
        var centre = OpenPair(folder, "centre", options.Name, code, testCa, entropy, now);
        var log = Renew(
            folder, Log, testCa, now,
            folder.LoadOrCreate(
                Log, () => Issue(testCa, "log", options.Name, code, CertificateUsage.Sign, entropy, now)));
        folder.ArchiveCertificate(Signing, centre.Signing);
        folder.ArchiveCertificate(Log, log.Certificate);
        var issuers = (testCa?.Issuers ?? []).Concat(ReadIssuers(options.Issuers));
        return new CentreKeys(testCa, centre, log, issuers, time)
        {
            Former = [.. folder.ListCertificateHistory(Signing), .. folder.ListCertificateHistory(Log)],
            LogCertificateHistory = [.. folder.ListCertificateHistory(Log)],
            FormerSigning = [.. folder.ListCertificateHistory(Signing)],
            Successors = folder.Successors(Signing),
            StampAuthority = testCa is null ? null : OpenTimestampAuthority(folder, entropy, now),
            AdministratorPairs = testCa is null
                ? []
                : [.. Administrators.Select(a => (a.Role, OpenPair(folder, a.File, a.Name, code, testCa, entropy, now).AsFileKeys()))],
            NamedAdministrators = testCa is not null ? []
                : [.. Administrators.Where(a => folder.Contains($"{a.File}.sign")).Select(a => (a.Role, folder.CertificateOf($"{a.File}.sign")))],
        };
    }

    /// <summary>Returns a digest of the public keys, with which nodes check that they have the same keys; null if a key is missing.</summary>
    public static string? FingerprintOf(CentreOptions options)
    {
        string[] names = ["centre.sign", "centre.encrypt", Log, .. options.TestCa ? ["test-ca-root", "test-ca"] : Array.Empty<string>()];
        return names.All(name => File.Exists(Path.Combine(options.KeyFolder, $"{name}.key")) && File.Exists(Path.Combine(options.KeyFolder, $"{name}.crt")))
            ? Digest.Of(Encoding.UTF8.GetBytes(string.Join('\n', names.Select(
                name => KeyFolder.Read(Path.Combine(options.KeyFolder, $"{name}.crt"), Certificate.FromPem).Id)))).ToString()
            : null;
    }

    /// <summary>Rotates the centre's signing key or log key. The server must be stopped.</summary>
    /// <param name="name">The key to rotate: <see cref="Signing"/> or <see cref="Log"/>.</param>
    /// <param name="from">The folder with the new pair under the same file name; null to have the test CA issue one.</param>
    /// <param name="beforeInstall">Called with the old and new keys before the new pair is installed.</param>
    /// <exception cref="InvalidDataException">The new pair is missing or unsuitable.</exception>
    public static void Rotate(
        CentreOptions options, string name, string? from, Entropy entropy, DateTimeOffset now, Action<Sm2PublicKey, ISm2PrivateKey>? beforeInstall = null)
    {
        var folder = new KeyFolder(options.KeyFolder);
        if (!folder.Contains(name))
        {
            throw new InvalidDataException($"No centre was found in {options.Data}. Check --data. Nothing was changed.");
        }

        if (folder.CompleteRotation(name))
        {
            return;
        }

        using var rules = new OperatorCreditCodeRules(options);
        var former = folder.LoadOrCreate(name, () => throw new InvalidOperationException());
        var ca = options.TestCa ? OpenTestCa(folder, entropy, now) : null;
        var next = folder.StageNext(name, from, () => Issue(ca, name, options.Name, former.Certificate.CreditCode!, CertificateUsage.Sign, entropy, now));
        if (next.Certificate.CreditCode != former.Certificate.CreditCode
            || !next.Certificate.Usage.HasFlag(CertificateUsage.Sign)
            || next.Certificate.Id == former.Certificate.Id)
        {
            folder.DropNext(name);
            throw new InvalidDataException(
                $"The new {name} must be a different key, with a signing certificate issued to {former.Certificate.CreditCode}. Nothing was changed.");
        }

        beforeInstall?.Invoke(former.Key.PublicKey, next.Key);
        folder.ArchiveCertificate(name, former.Certificate);
        folder.SaveSuccession(
            name,
            new SucceedRecord(former.Certificate.CreditCode!, former.Certificate.Id, next.Certificate.Id, now)
                .SignWith(next.Key)
                .With(former.Key),
            next.Certificate);
        folder.CompleteRotation(name);
    }

    /// <summary>Renews an expiring test certificate for the same key, so that a test installation keeps working.</summary>
    private static (ISm2PrivateKey Key, Certificate Certificate) Renew(
        KeyFolder folder, string name, TestCa? ca, DateTimeOffset now, (ISm2PrivateKey Key, Certificate Certificate) pair)
    {
        if (ca is null || pair.Certificate.NotAfter - now > RenewalWindow || !pair.Certificate.IsTestOnly || ca.Issuing.NotAfter <= now)
        {
            return pair;
        }

        var next = ca.Issue(pair.Certificate.CommonName, pair.Certificate.CreditCode, pair.Key.PublicKey, pair.Certificate.Usage, now.AddDays(-1));
        folder.ArchiveCertificate(name, pair.Certificate);
        folder.Replace(name, next);
        return (pair.Key, next);
    }

    private static TestStampAuthority OpenTimestampAuthority(KeyFolder folder, Entropy entropy, DateTimeOffset now)
    {
        // Replace the test timestamp authority if its certificate has expired. The timestamps that it issued were
        // renewed before the expiry.
        var stored = folder.LoadTimestampAuthority();
        return stored is not null && stored.Certificate.HeldAt(now)
            ? stored
            : folder.SaveTimestampAuthority(TestStampAuthority.Create(entropy, now.AddDays(-1)));
    }

    private static TestCa OpenTestCa(KeyFolder folder, Entropy entropy, DateTimeOffset now)
    {
        // The root and issuing test CAs are created together. If a crash left only the root, no certificate has been
        // issued yet, so delete the root and create both again.
        if (!folder.Contains("test-ca"))
        {
            folder.Drop("test-ca-root");
        }

        var newCa = new Lazy<TestCa>(() => TestCa.Create(entropy, now.AddDays(-1)));
        var root = folder.LoadOrCreate("test-ca-root", () => (newCa.Value.RootKey, newCa.Value.Root));
        var issuing = folder.LoadOrCreate("test-ca", () => (newCa.Value.IssuingKey, newCa.Value.Issuing));
        return TestCa.Load(root.Certificate, root.Key, issuing.Certificate, issuing.Key, entropy);
    }

    private static CentreDualKeys OpenPair(
        KeyFolder folder, string file, string name, string code, TestCa? ca, Entropy entropy, DateTimeOffset now)
    {
        var signing = Renew(folder, $"{file}.sign", ca, now, folder.LoadOrCreate(
            $"{file}.sign", () => Issue(ca, file, name, code, CertificateUsage.Sign, entropy, now)));
        var encryption = Renew(folder, $"{file}.encrypt", ca, now, folder.LoadOrCreate(
            $"{file}.encrypt", () => Issue(ca, file, name, code, CertificateUsage.Encrypt, entropy, now)));
        return new CentreDualKeys(signing.Key, signing.Certificate, encryption.Key, encryption.Certificate);
    }

    private static (ISm2PrivateKey, Certificate) Issue(
        TestCa? ca, string file, string name, string code, CertificateUsage usage, Entropy entropy, DateTimeOffset now)
    {
        if (ca is null)
        {
            throw new InvalidDataException(
                $"The test CA is off and the key folder holds no {file} key: put the centre's own keys there first.");
        }

        var key = Sm2PrivateKey.Generate(entropy);
        return (key, ca.Issue(name, code, key.PublicKey, usage, now.AddDays(-1)));
    }

    /// <summary>Returns a credit code with a valid check character that belongs to no organisation (region 000000).</summary>
    internal static string TestCreditCode()
    {
        const string First = "12000000000000001";
        return $"{First}{CreditCode.CheckCharacter(First)}";
    }

    /// <summary>The certificates of CAs in a folder.</summary>
    public static IEnumerable<Certificate> ReadIssuers(string? folder) =>
        folder is null
            ? []
            : Directory.EnumerateFiles(folder).Order(StringComparer.Ordinal)
                .Where(file => Path.GetExtension(file).ToLowerInvariant() is ".crt" or ".cer")
                .SelectMany(file => KeyFolder.Read(file, pem => Certificate.ReadAll(pem).ToArray()));
}

/// <summary>A signing and an encryption key from the key folder. Either may be in an HSM.</summary>
internal sealed record CentreDualKeys(ISm2PrivateKey SigningKey, Certificate Signing, ISm2PrivateKey EncryptionKey, Certificate Encryption)
{
    /// <summary>
    /// Returns these keys as private keys loaded from files, so that a test administrator can log in with them. Throws
    /// if either key is in an HSM.
    /// </summary>
    public DualCertificateKeys AsFileKeys() => SigningKey is Sm2PrivateKey signing && EncryptionKey is Sm2PrivateKey encryption
        ? new DualCertificateKeys(signing, Signing, encryption, Encryption)
        : throw new InvalidDataException($"The keys of {Signing.CommonName} must be key files, not HSM references.");
}

/// <summary>A dual certificate (GM/T 0015): one key for signing and one for decryption.</summary>
internal sealed record DualCertificateKeys(Sm2PrivateKey SigningKey, Certificate Signing, Sm2PrivateKey EncryptionKey, Certificate Encryption);
