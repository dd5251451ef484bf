using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Trading.Grains.Parties;
using Trading.IO;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.TimeStamps;

namespace Trading.Web.Platform.Identity;

/// <summary>
/// Stores keys and certificates as <c>name.key</c> (PKCS#8 or an HSM reference, mode 0600) and <c>name.crt</c>. Loading never overwrites an
/// existing pair.
/// </summary>
internal sealed class KeyFolder
{
    private const string DataKey = "data.key";

    /// <summary>The file name prefix of archived keys, certificates and succession statements.</summary>
    private const string ArchivePrefix = "kept.";

    /// <summary>The file name suffix of a key and certificate that are waiting to replace the current ones.</summary>
    private const string StagedSuffix = ".next";

    private const string TimestampAuthorityName = "test-stamps";

    /// <summary>The names of the key and certificate pairs that every centre requires.</summary>
    private static readonly string[] RequiredPairs = ["centre.sign", "centre.encrypt", "log"];

    private readonly string _path;

    /// <summary>Whether the first start has already created all required keys.</summary>
    private readonly bool _isInitialized;

    public KeyFolder(string path)
    {
        _path = path;
        _isInitialized = IsInitialized(path);
        if (_isInitialized)
        {
            Check(path);
        }

        MakePrivate(Path.GetDirectoryName(path)!);
        MakePrivate(path);
    }

    /// <summary>Whether a centre has already been started with this folder.</summary>
    public static bool IsInitialized(string path) => File.Exists(Path.Combine(Path.GetDirectoryName(path)!, DataKey));

    /// <summary>Loads a private key and its certificate, which the operator must have put in the folder.</summary>
    /// <exception cref="InvalidDataException">The pair is missing, or the key does not match the certificate.</exception>
    public (ISm2PrivateKey Key, Certificate Certificate) LoadPair(string name) => LoadOrCreate(name, () => throw new InvalidDataException(
        $"Put {name}.key and {name}.crt into {_path}, as issued by the CA, in PEM format without a passphrase."));

    /// <summary>Creates a directory that only the server's account can access. Also used for the data directory.</summary>
    private static void MakePrivate(string path)
    {
        Directory.CreateDirectory(path);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
    }

    /// <summary>Detects an incompletely restored key folder.</summary>
    /// <exception cref="InvalidDataException">A required key or certificate is missing.</exception>
    public static void Check(string path)
    {
        foreach (var file in RequiredPairs.SelectMany(name => new[] { $"{name}.key", $"{name}.crt" }).Select(name => Path.Combine(path, name)))
        {
            RequireFile(file);
        }
    }

    /// <summary>Copies the centre's keys to their separate backup location.</summary>
    public static void Copy(string data, string to)
    {
        var keys = Path.Combine(to, "keys");
        MakePrivate(to);
        MakePrivate(keys);
        File.Copy(Path.Combine(data, DataKey), Path.Combine(to, DataKey), overwrite: true);
        foreach (var file in Directory.GetFiles(Path.Combine(data, "keys")))
        {
            File.Copy(file, Path.Combine(keys, Path.GetFileName(file)), overwrite: true);
        }
    }

    /// <summary>Loads a key and its certificate, creating them with <paramref name="create"/> if they do not exist.</summary>
    public (ISm2PrivateKey Key, Certificate Certificate) LoadOrCreate(string name, Func<(ISm2PrivateKey, Certificate)> create)
    {
        var keyPath = Path.Combine(_path, $"{name}.key");
        var certificatePath = Path.Combine(_path, $"{name}.crt");
        if (!File.Exists(certificatePath))
        {
            if (_isInitialized && File.Exists(keyPath))
            {
                RequireFile(certificatePath);
            }

            var (made, certificate) = create();

            // Write the key first: the next start takes an existing certificate to mean that the pair is complete.
            Write(keyPath, CentreKeyFile.TextOf(made), secret: true);
            Write(certificatePath, certificate.ToPem(), secret: false);
        }

        RequireFile(keyPath);

        var key = CentreKeyFile.Open(keyPath);
        var found = Read(certificatePath, Certificate.FromPem);
        return key.PublicKey.Id == found.Id
            ? (key, found)
            : throw new InvalidDataException($"{keyPath} is not the key of {certificatePath}.");
    }

    /// <summary>Archives a certificate permanently, so that signatures made under it can still be verified.</summary>
    public void ArchiveCertificate(string name, Certificate certificate)
    {
        var path = Path.Combine(_path, $"{ArchivePrefix}{name}.{certificate.Fingerprint.ToString()[..16]}.crt");
        if (!File.Exists(path))
        {
            Write(path, certificate.ToPem(), secret: false);
        }
    }

    /// <summary>Returns all certificates ever used under a name, oldest first.</summary>
    public IEnumerable<Certificate> ListCertificateHistory(string name) =>
        Directory.EnumerateFiles(_path, $"{ArchivePrefix}{name}.*.crt").Select(path => Read(path, Certificate.FromPem)).OrderBy(one => one.NotBefore);

    /// <summary>Stores the signed statement that the named key was replaced by a new one.</summary>
    public void SaveSuccession(string name, SignedText statement, Certificate next) =>
        Write(Path.Combine(_path, $"{ArchivePrefix}{name}.{next.Fingerprint.ToString()[..16]}.succession"), statement.ToFile(), secret: false);

    /// <summary>
    /// Returns the signed rotation statements of the named key pair, each with its new certificate, oldest first.
    /// </summary>
    public ImmutableArray<SucceededKey> Successors(string name)
    {
        var all = ListCertificateHistory(name).ToArray();
        return
        [
            .. from path in Directory.EnumerateFiles(_path, $"{ArchivePrefix}{name}.*.succession")
               let statement = SignedText.ParseFile(File.ReadAllText(path))
               let succession = SucceedRecord.Parse(statement.Text)
               let next = all.FirstOrDefault(one => one.Id == succession.Successor)
               where next is not null
               orderby succession.Time
               select new SucceededKey(new Succession(succession.Former, succession.Successor, statement), next.ToPem()),
        ];
    }

    /// <summary>Replaces a certificate with a renewed one for the same key.</summary>
    public void Replace(string name, Certificate certificate) => Write(Path.Combine(_path, $"{name}.crt"), certificate.ToPem(), secret: false);

    /// <summary>
    /// Prepares a key rotation by saving the new key pair beside the current one. Loads the new pair if it has already
    /// been saved.
    /// </summary>
    /// <param name="from">The folder from which to copy the new key pair; null to generate a pair.</param>
    public (ISm2PrivateKey Key, Certificate Certificate) StageNext(string name, string? from, Func<(ISm2PrivateKey, Certificate)> create) =>
        LoadOrCreate($"{name}{StagedSuffix}", from is null ? create : () =>
        {
            var (key, certificate) = (Path.Combine(from, $"{name}.key"), Path.Combine(from, $"{name}.crt"));
            RequireFile(key);
            RequireFile(certificate);
            return (CentreKeyFile.Open(key), Read(certificate, Certificate.FromPem));
        });

    public void DropNext(string name)
    {
        File.Delete(Path.Combine(_path, $"{name}{StagedSuffix}.crt"));
        File.Delete(Path.Combine(_path, $"{name}{StagedSuffix}.key"));
    }

    /// <summary>
    /// Completes a key rotation, even an interrupted one, by replacing the current key pair with the staged new pair.
    /// Returns false if no pair is staged, or if the statement that names it as the current key's successor is missing.
    /// </summary>
    public bool CompleteRotation(string name)
    {
        var (key, certificate) = (Path.Combine(_path, $"{name}{StagedSuffix}.key"), Path.Combine(_path, $"{name}{StagedSuffix}.crt"));
        var statement = File.Exists(certificate)
            && File.Exists(Path.Combine(_path, $"{ArchivePrefix}{name}.{Read(certificate, Certificate.FromPem).Fingerprint.ToString()[..16]}.succession"));
        if (!statement)
        {
            return false;
        }

        ArchiveCertificate(name, Read(certificate, Certificate.FromPem));
        if (File.Exists(key))
        {
            // Archive the old key by copying it, not moving it: a crash after a move would leave no current key, and
            // the folder could not be opened again.
            var archived = Path.Combine(_path, $"{ArchivePrefix}{name}.{CertificateOf(name).Fingerprint.ToString()[..16]}.key");
            File.Copy(Path.Combine(_path, $"{name}.key"), archived, overwrite: true);
            File.Move(key, Path.Combine(_path, $"{name}.key"), overwrite: true);
        }

        File.Move(certificate, Path.Combine(_path, $"{name}.crt"), overwrite: true);
        return true;
    }

    /// <summary>Loads the test timestamp authority; null if there is none yet.</summary>
    public TestStampAuthority? LoadTimestampAuthority() => !File.Exists(Path.Combine(_path, $"{TimestampAuthorityName}.crt")) ? null
        : new TestStampAuthority(
            Read(Path.Combine(_path, $"{TimestampAuthorityName}.key"), pem => KeyFile.Read(pem)),
            Read(Path.Combine(_path, $"{TimestampAuthorityName}.crt"), pem => StampCertificate.ReadAll(pem)[0].Der.ToArray()));

    public TestStampAuthority SaveTimestampAuthority(TestStampAuthority made)
    {
        Write(Path.Combine(_path, $"{TimestampAuthorityName}.key"), KeyFile.Write((Sm2PrivateKey)made.Key), secret: true);
        Write(Path.Combine(_path, $"{TimestampAuthorityName}.crt"), PemEncoding.WriteString("CERTIFICATE", made.Certificate.Der), secret: false);
        return made;
    }

    /// <summary>Reads a key or certificate file in any supported encoding.</summary>
    /// <exception cref="InvalidDataException">The file contains no usable key or certificate.</exception>
    public static T Read<T>(string path, Func<string, T> parse)
    {
        try
        {
            return parse(KeyText.Read(File.ReadAllBytes(path), Path.GetFileName(path)));
        }
        catch (FormatException e)
        {
            throw new InvalidDataException($"{path} cannot be used: {e.Message}", e);
        }
    }

    public Certificate CertificateOf(string name) => Read(Path.Combine(_path, $"{name}.crt"), Certificate.FromPem);

    public bool Contains(string name) => File.Exists(Path.Combine(_path, $"{name}.crt"));

    /// <summary>Deletes a key and its certificate that were never used.</summary>
    /// <exception cref="InvalidDataException">The pair is in use, because the centre has already been started.</exception>
    public void Drop(string name)
    {
        if (_isInitialized && Contains(name))
        {
            throw MissingFileError(Path.Combine(_path, $"what belongs to {name}"));
        }

        File.Delete(Path.Combine(_path, $"{name}.crt"));
        File.Delete(Path.Combine(_path, $"{name}.key"));
    }

    private static void RequireFile(string file)
    {
        if (!File.Exists(file))
        {
            throw MissingFileError(file);
        }
    }

    private static InvalidDataException MissingFileError(string file) =>
        new($"{file} is missing: restore all of keys/ from its backup. Nothing was changed.");

    private static void Write(string path, string text, bool secret) =>
        AtomicFile.Write(path, Encoding.UTF8.GetBytes(text), ownerOnly: secret);
}
