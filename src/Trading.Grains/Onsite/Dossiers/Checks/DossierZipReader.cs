using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using Trading.Documents.Packages;
using Trading.Grains.Records;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Grains.Dossiers;

/// <summary>
/// A strict streaming reader for the zip file of a dossier volume. It never uses an entry's name as a path to write to.
/// </summary>
public sealed class DossierZipReader : IDisposable
{
    private readonly ZipArchive _zip;
    private readonly Lazy<SignedText> _signed;
    private readonly Lazy<DossierRecord> _manifest;

    private DossierZipReader(ZipArchive zip, Func<Stream> spool, IReadOnlyCollection<Certificate>? pinned)
    {
        (_zip, Spool, Pinned) = (zip, spool, pinned);
        Entries = [.. zip.Entries.Where(entry => entry.Length > 0 || !entry.FullName.EndsWith('/') || !DossierRecord.IsPlainPath(entry.FullName[..^1]))];
        ByPath = Entries.ToLookup(entry => entry.FullName, StringComparer.Ordinal);
        _signed = new(() => SignedText.ParseFile(ReadText(DossierPaths.Manifest)));
        _manifest = new(() => DossierRecord.Parse(Signed.Text));
    }

    /// <summary>The dossier's manifest (format dossier/1) with its signatures.</summary>
    public SignedText Signed => _signed.Value;

    public DossierRecord Manifest => _manifest.Value;

    /// <summary>All entries except directories.</summary>
    internal ImmutableArray<ZipArchiveEntry> Entries { get; }

    internal ILookup<string, ZipArchiveEntry> ByPath { get; }

    internal Func<Stream> Spool { get; }

    /// <summary>
    /// The root certificates that the user trusts. If null, the roots inside the dossier are used, which does not prove
    /// who signed it.
    /// </summary>
    internal IReadOnlyCollection<Certificate>? Pinned { get; }

    /// <summary>Opens a dossier zip for reading.</summary>
    /// <param name="zip">A seekable stream of the zip file. It is closed when the reader is disposed.</param>
    /// <param name="spool">Creates an empty seekable stream for a nested archive.</param>
    /// <param name="pinned">The roots of the CAs that the reader trusts; null for those in the dossier.</param>
    /// <exception cref="InvalidDataException">The file is not a zip or exceeds an archive limit.</exception>
    public static DossierZipReader Open(Stream zip, Func<Stream> spool, IReadOnlyCollection<Certificate>? pinned = null)
    {
        try
        {
            ZipDirectory.Check(zip);
            var archive = new ZipArchive(zip, ZipArchiveMode.Read, leaveOpen: false, Encoding.UTF8);
            ArchiveVersion.RequireKnown(archive.Comment);
            return archive.Entries.Any(entry =>
                entry.Length > ArchiveLimits.FileBytes
                || entry.CompressedLength > zip.Length
                || entry.Length > Math.Max(entry.CompressedLength, 64) * ArchiveLimits.Ratio)
                || archive.Entries.Sum(entry => entry.CompressedLength) > zip.Length
                    ? throw new InvalidDataException(
                        "The dossier's entries exceed the size or compression ratio limit, or declare more compressed data than the zip file contains.")
                    : new DossierZipReader(archive, spool, pinned);
        }
        catch
        {
            zip.Dispose();
            throw;
        }
    }

    /// <summary>Returns the certificate with which the centre signed the manifest.</summary>
    /// <exception cref="CheckFailedException">
    /// The dossier contains no certificate for the centre's signature.
    /// </exception>
    public Certificate CentreCertificate() => Signer(0, DossierPaths.Certificates);

    public void Dispose() => _zip.Dispose();

    /// <summary>
    /// Returns the certificate for the manifest signature at the given index, read from the certificate file at
    /// <c>path</c>.
    /// </summary>
    internal Certificate Signer(int signature, string path) =>
        CertificatesIn(path).FirstOrDefault(one => one.Id == Signed.Signatures.ElementAtOrDefault(signature)?.Certificate)
        ?? throw new CheckFailedException($"{path} does not contain the signer's certificate");

    internal Certificate[] CertificatesIn(string path) => [.. Certificate.ReadAll(ReadText(path))];

    /// <summary>
    /// Returns the operator's custom rules for validating company credit codes, if the dossier includes any.
    /// </summary>
    internal CreditCodeRules CodeRules() =>
        ByPath.Contains(CreditCodeRules.FileName) ? CreditCodeRules.Parse(ReadText(CreditCodeRules.FileName)) : CreditCodeRules.None;

    internal Stream OpenFile(string path) =>
        ByPath[path].FirstOrDefault() is { } entry
            ? new ExactLengthStream(entry.Open(), entry.Length, path)
            : throw new InvalidDataException($"{path} is missing");

    private string ReadText(string path)
    {
        using var file = OpenFile(path);
        using var reader = new StreamReader(file, new UTF8Encoding(false, throwOnInvalidBytes: true), detectEncodingFromByteOrderMarks: false);
        return file.Length <= ArchiveLimits.TextBytes
            ? reader.ReadToEnd()
            : throw new InvalidDataException($"{path} is larger than {ArchiveLimits.TextBytes} bytes");
    }
}
