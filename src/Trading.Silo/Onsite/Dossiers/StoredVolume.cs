using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Trading.Grains.Documents;
using Trading.Grains.Dossiers;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Silo.AtRest;

namespace Trading.Silo.Onsite.Dossiers;

/// <summary>The stored index of a dossier volume.</summary>
/// <param name="Text">The text of the volume's manifest, in the dossier/1 format.</param>
/// <param name="Boxes">Maps each generated file's digest to the document that stores it encrypted.</param>
internal sealed record StoredVolumeIndex(string Text, Dictionary<string, Digest> Boxes);

/// <summary>
/// A dossier volume in the document store. It references bids and archives instead of copying them, and its zip is
/// assembled during download. Generated files are encrypted with a per-volume key, which the journal stores.
/// </summary>
internal sealed class StoredVolume(
    IDocumentStore documents,
    DossierVolume volume,
    StoredVolumeIndex index,
    IReadOnlyList<Certificate> issuers) : IDossierVolumeReader
{
    private static readonly DateTimeOffset FixedEntryTime = new(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public DossierRecord Manifest { get; } = DossierRecord.Parse(index.Text);

    private static ReadOnlySpan<byte> Context => "dossier/1"u8;

    /// <summary>Encrypts and stores bytes with a volume's key, and returns the document's digest.</summary>
    public static async Task<Digest> EncryptAndStore(IDocumentStore documents, IAtRestKey key, byte[] bytes, CancellationToken cancellation) =>
        (await documents.Put(DocumentClass.Restricted, PartyId.Platform, new MemoryStream(key.Encrypt(bytes, Context)), cancellation)).Digest;

    /// <summary>Opens a stored dossier volume.</summary>
    /// <param name="issuers">The current CAs, which may have issued a countersigner's certificate.</param>
    public static async Task<StoredVolume> Open(
        IDocumentStore documents,
        DossierVolume volume,
        IReadOnlyList<Certificate> issuers,
        CancellationToken cancellation) =>
        new(
            documents,
            volume,
            JsonSerializer.Deserialize<StoredVolumeIndex>(
                await ReadAndDecrypt(documents, volume, volume.Content.Shelf, cancellation), GrainJson.Options)!,
            issuers);

    public async Task<Stream> Read(Digest file, CancellationToken cancellation = default) => index.Boxes.TryGetValue(file.ToString(), out var encryptedFile)
        ? new MemoryStream(await ReadAndDecrypt(documents, volume, encryptedFile, cancellation))
        : await OpenStored(documents, file, cancellation);

    public async Task Write(Stream zip, CancellationToken cancellation = default)
    {
        // Do not dispose the archive on failure, or a partial zip would look complete.
        var archive = new ZipArchive(zip, ZipArchiveMode.Create, leaveOpen: true, Encoding.UTF8) { Comment = ArchiveVersion.Comment };
        var signed = new SignedText(index.Text, volume.Countersigned is { } person ? [volume.Content.Signature, person.Signature] : [volume.Content.Signature]);
        await Add(DossierPaths.Manifest, new MemoryStream(Encoding.UTF8.GetBytes(signed.ToFile())));
        if (volume.Countersigned?.Certificate is { } pem)
        {
            await Add(
                DossierPaths.Countersigner,
                new MemoryStream(Encoding.UTF8.GetBytes(
                    string.Concat(issuers.Prepend(Certificate.FromPem(pem)).Select(one => one.ToPem())))));
        }

        foreach (var folder in DossierFolders.All)
        {
            archive.CreateEntry(DossierFolders.NameOf(folder) + "/").LastWriteTime = FixedEntryTime;
        }

        foreach (var file in Manifest.Files)
        {
            await Add(file.Path, await Read(file.Sm3, cancellation));
        }

        archive.Dispose();
        await zip.FlushAsync(cancellation);

        async Task Add(string path, Stream content)
        {
            await using (content)
            {
                var entry = archive.CreateEntry(path, CompressionLevel.NoCompression);
                entry.LastWriteTime = FixedEntryTime;
                await using var into = entry.Open();
                await content.CopyToAsync(into, cancellation);
            }
        }
    }

    private static async Task<byte[]> ReadAndDecrypt(IDocumentStore documents, DossierVolume volume, Digest encryptedFile, CancellationToken cancellation)
    {
        await using var stored = await OpenStored(documents, encryptedFile, cancellation);
        var bytes = new byte[stored.Length];
        await stored.ReadExactlyAsync(bytes, cancellation);
        return new SoftwareAtRestKey((volume.Key
            ?? throw new InvalidDataException("The key of this part of the dossier was erased.")).AsSpan())
            .Decrypt(bytes, Context);
    }

    private static async Task<Stream> OpenStored(IDocumentStore documents, Digest document, CancellationToken cancellation) =>
        await documents.Open(document, cancellation) ?? throw new InvalidDataException($"The document {document} of a dossier is not in the store.");
}
