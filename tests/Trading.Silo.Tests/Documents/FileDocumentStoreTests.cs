using System.Text;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Documents;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Documents;

/// <summary>Contract tests of the document store, run for each index database and file storage.</summary>
public abstract class FileDocumentStoreTests : IDisposable
{
    private static readonly PartyId Owner = PartyId.Create("91320000TESTONLY1A");
    private static readonly PartyId Other = PartyId.Create("91320000TESTONLY2B");

    private static readonly DocumentOptions Limits = new()
    {
        MaximumDocument = 1_000_000,
        MaximumChunk = 200_000,
        MaximumUnclaimed = 1_500_000,
        MaximumUploads = 3,
    };

    private readonly TestStores _stores;
    private readonly TestFileStorage _storage;
    private readonly TestClock _clock = new();
    private readonly ThrowingFaultInjector _faults = new();
    private readonly SoftwareAtRestKey _key = new(new byte[32]);
    private FileDocumentStore _store;

    private protected FileDocumentStoreTests(TestDatabaseKind kind, TestStorageKind storageKind = TestStorageKind.Data)
    {
        _stores = new TestStores(kind);
        _storage = TestFileStorage.Of(storageKind, _stores);
        _store = Open();
    }

    public static TheoryData<DocumentClass, int> Sizes()
    {
        var data = new TheoryData<DocumentClass, int>();
        foreach (var kind in Enum.GetValues<DocumentClass>())
        {
            foreach (var size in new[] { 0, 1, 65_535, 65_536, 65_537, 300_000 })
            {
                data.Add(kind, size);
            }
        }

        return data;
    }

    public void Dispose()
    {
        _store.Dispose();
        _stores.Dispose();
    }

    [StoreTheory]
    [MemberData(nameof(Sizes))]
    public async Task A_document_uploaded_in_chunks_is_read_back_unchanged(DocumentClass kind, int size)
    {
        var bytes = Bytes(size);
        var document = await Upload(bytes, kind, chunk: 50_000);
        Assert.Equal(new StoredDocument(Digest.Of(bytes), size, kind, Owner), document);
        Assert.Equal(document, await _store.Describe(document.Digest));
        Assert.Equal(bytes, await Read(document.Digest));
        Reopen();
        Assert.Equal(bytes, await Read(document.Digest));
    }

    [StoreFact]
    public async Task An_upload_resumes_after_a_restart_from_the_acknowledged_offset()
    {
        var bytes = Bytes(200_000);
        var upload = await _store.Begin(Owner, DocumentClass.Sealed, Digest.Of(bytes), bytes.Length);
        await _store.Append(Owner, upload.Id, 0, Piece(bytes, 0, 40_000));
        await Assert.ThrowsAsync<EndOfStreamException>(async () =>
            await _store.Append(Owner, upload.Id, 40_000, new BrokenStream(Bytes(60_000))));
        Reopen();
        var again = await _store.Begin(Owner, DocumentClass.Sealed, Digest.Of(bytes), bytes.Length);
        Assert.Equal(upload.Id, again.Id);
        Assert.Equal(40_000, again.Received);
        await _store.Append(Owner, upload.Id, 40_000, Piece(bytes, 40_000, 100_000));
        await _store.Append(Owner, upload.Id, 140_000, Piece(bytes, 140_000, 60_000));
        Assert.True((await _store.Find(Owner, upload.Id))!.IsWhole);
        await _store.Complete(Owner, upload.Id);
        Assert.Equal(bytes, await Read(Digest.Of(bytes)));
    }

    [StoreTheory]
    [InlineData(40_000)]
    [InlineData(100_000)]
    public async Task Documents_of_the_previous_release_are_readable_and_its_uploads_resume(int received)
    {
        var (kept, begun) = (Bytes(100_000), Bytes(150_000));
        await Upload(kept, DocumentClass.Sealed);
        var upload = await _store.Begin(Owner, DocumentClass.Sealed, Digest.Of(begun), begun.Length);
        await _store.Append(Owner, upload.Id, 0, Piece(begun, 0, received));
        _store.Dispose();
        var database = _stores.Databases.Open(DocumentIndex.Store, DocumentIndex.Migrations);
        using (var index = database.Open())
        {
            DocumentIndexDowngrader.Downgrade(index, _key);
        }

        database.Close();
        _store = Open();
        Assert.Equal(kept, await Read(Digest.Of(kept)));
        Assert.Equal(received, (await _store.Find(Owner, upload.Id))!.Received);
        await _store.Append(Owner, upload.Id, received, Piece(begun, received, begun.Length - received));
        await _store.Complete(Owner, upload.Id);
        Reopen();
        Assert.Equal(begun, await Read(Digest.Of(begun)));
    }

    [StoreFact]
    public async Task Repeating_Complete_or_Begin_returns_the_finished_upload()
    {
        var bytes = Bytes(1000);
        var upload = await _store.Begin(Owner, DocumentClass.Sealed, Digest.Of(bytes), 1000);
        await _store.Append(Owner, upload.Id, 0, Piece(bytes, 0, 1000));
        var first = await _store.Complete(Owner, upload.Id);
        Assert.Equal(first, await _store.Complete(Owner, upload.Id));
        Assert.True((await _store.Begin(Owner, DocumentClass.Sealed, Digest.Of(bytes), 1000)).IsWhole);
    }

    [StoreFact]
    public async Task An_upload_that_does_not_match_its_declared_digest_is_discarded()
    {
        var bytes = Bytes(1000);
        var upload = await _store.Begin(Owner, DocumentClass.Sealed, Digest.OfUtf8("other"), 1000);
        await _store.Append(Owner, upload.Id, 0, Piece(bytes, 0, 1000));
        await AssertRefused("DigestDiffers", () => _store.Complete(Owner, upload.Id));
        Assert.Null(await _store.Find(Owner, upload.Id));
        Assert.Null(await _store.Describe(Digest.OfUtf8("other")));
        Assert.Null(await _store.Describe(Digest.Of(bytes)));
        Assert.Empty(Files());
    }

    [StoreFact]
    public async Task The_header_and_owner_of_a_sealed_document_are_never_stored_in_plaintext()
    {
        var bytes = Encoding.ASCII.GetBytes("bidseal/1 SM\nbidder HEADERLINE\n" + new string('x', 100_000) + "THE-END");
        var upload = await _store.Begin(Owner, DocumentClass.Sealed, Digest.Of(bytes), bytes.Length);
        await _store.Append(Owner, upload.Id, 0, Piece(bytes, 0, bytes.Length));
        Assert.DoesNotContain("HEADERLINE", ReadAllStoredText(), StringComparison.Ordinal);
        await _store.Complete(Owner, upload.Id);
        await _store.Claim(Digest.Of(bytes), "CLAIMANT");
        Assert.DoesNotContain("HEADERLINE", ReadAllStoredText(), StringComparison.Ordinal);
        Assert.DoesNotContain(Owner.Value, ReadAllStoredText(), StringComparison.Ordinal);
        Assert.DoesNotContain("CLAIMANT", ReadAllStoredText(), StringComparison.Ordinal);
        Assert.Equal(!_storage.IsEncrypted, ReadAllStoredText().Contains("THE-END", StringComparison.Ordinal));
        Assert.Equal(bytes, await Read(Digest.Of(bytes)));
    }

    [StoreFact]
    public async Task Each_exceeded_limit_and_invalid_upload_request_has_its_own_refusal_code()
    {
        var digest = Digest.OfUtf8("x");
        await AssertRefused("DocumentTooLarge", () => _store.Begin(Owner, DocumentClass.Sealed, digest, 1_000_001));
        var upload = await _store.Begin(Owner, DocumentClass.Sealed, digest, 1_000_000);
        await AssertRefused("QuotaExceeded", () => _store.Begin(Owner, DocumentClass.Sealed, digest, 500_001));
        await _store.Begin(Owner, DocumentClass.Sealed, digest, 499_999);
        await _store.Begin(Owner, DocumentClass.Sealed, digest, 1);
        await AssertRefused("TooManyUploads", () => _store.Begin(Owner, DocumentClass.Sealed, digest, 0));
        await _store.Begin(Other, DocumentClass.Sealed, digest, 1_000_000);

        await AssertRefused("ChunkTooLarge", () => _store.Append(Owner, upload.Id, 0, new MemoryStream(Bytes(200_001))));
        await _store.Append(Owner, upload.Id, 0, new MemoryStream(Bytes(200_000)));
        await AssertRefused("ChunkOutOfPlace", () => _store.Append(Owner, upload.Id, 0, new MemoryStream(Bytes(1))));
        await AssertRefused("ChunkOutOfPlace", () => _store.Append(Owner, upload.Id, 200_001, new MemoryStream(Bytes(1))));
        await AssertRefused("BytesMissing", () => _store.Complete(Owner, upload.Id));
        await AssertRefused("UploadUnknown", () => _store.Append(Other, upload.Id, 200_000, new MemoryStream(Bytes(1))));
        await AssertRefused("UploadUnknown", () => _store.Complete(Other, upload.Id));
        await AssertRefused("UploadUnknown", () => _store.Complete(Owner, "../documents.db"));
        Assert.Null(await _store.Find(Other, upload.Id));
        Assert.Equal(200_000, (await _store.Find(Owner, upload.Id))!.Received);
    }

    [StoreFact]
    public async Task A_chunk_beyond_the_announced_size_is_refused_and_nothing_of_it_is_kept()
    {
        var bytes = Bytes(1000);
        var upload = await _store.Begin(Owner, DocumentClass.Public, Digest.Of(bytes), 1000);
        await AssertRefused("BeyondSize", () => _store.Append(Owner, upload.Id, 0, new MemoryStream(Bytes(1001))));
        Assert.Equal(0, (await _store.Find(Owner, upload.Id))!.Received);
        await _store.Append(Owner, upload.Id, 0, Piece(bytes, 0, 1000));
        await _store.Complete(Owner, upload.Id);
        await AssertRefused("BeyondSize", () => _store.Append(Owner, upload.Id, 1000, new MemoryStream(Bytes(1))));
    }

    [StoreFact]
    public async Task An_upload_no_longer_counts_against_its_owners_quota_once_a_tender_references_it()
    {
        var bytes = Bytes(900_000);
        var document = await Upload(bytes, DocumentClass.Sealed);
        await AssertRefused("QuotaExceeded", () => _store.Begin(Owner, DocumentClass.Sealed, Digest.OfUtf8("y"), 600_001));
        await _store.Claim(document.Digest, "tender-1");
        await _store.Begin(Owner, DocumentClass.Sealed, Digest.OfUtf8("y"), 1_000_000);
    }

    [StoreFact]
    public async Task Unclaimed_documents_expire_exactly_on_time_and_claimed_ones_remain()
    {
        var (kept, lost) = (await Upload(Bytes(10), DocumentClass.Sealed), await Upload(Bytes(11), DocumentClass.Sealed));
        var open = await _store.Begin(Owner, DocumentClass.Sealed, Digest.OfUtf8("y"), 5);
        await _store.Claim(kept.Digest, "tender-1");

        _clock.Advance(Limits.Unclaimed - TimeSpan.FromMilliseconds(1));
        Assert.Equal(0, await _store.Expire());
        _clock.Advance(TimeSpan.FromMilliseconds(1));
        Assert.Equal(2, await _store.Expire());
        Assert.Null(await _store.Find(Owner, open.Id));
        Assert.Null(await _store.Describe(lost.Digest));
        Assert.Null(await _store.Open(lost.Digest));
        Assert.Equal(Bytes(10), await Read(kept.Digest));
        await AssertRefused("DocumentUnknown", async () =>
        {
            await _store.Claim(lost.Digest, "tender-1");
            return 0;
        });
        Assert.Single(Files());
    }

    [StoreTheory]
    [InlineData(DocumentClass.Public)]
    [InlineData(DocumentClass.Sealed)]
    public async Task Damage_in_storage_is_detected_before_the_last_byte_is_returned(DocumentClass kind)
    {
        var bytes = Bytes(100_000);
        var document = await Upload(bytes, kind);
        var file = Files().Single();
        var stored = _storage.Read(file);
        foreach (var damage in new Func<byte[], byte[]>[]
        {
            b => [.. b[..^1], (byte)(b[^1] ^ 1)],
            b => [(byte)(b[0] ^ 1), .. b[1..]],
            b => b[..^1],
            b => [.. b, 0],
            _ => [],
        })
        {
            _storage.Write(file, damage(stored));
            var given = new MemoryStream();
            await using var stream = await _store.Open(document.Digest);
            await Assert.ThrowsAsync<InvalidDataException>(() => stream!.CopyToAsync(given));
            Assert.True(given.Length < bytes.Length);
        }

        _storage.Delete(file);
        await Assert.ThrowsAsync<InvalidDataException>(async () => await _store.Open(document.Digest));
    }

    [StoreFact]
    public async Task A_deleted_document_is_removed_from_storage_and_can_be_uploaded_again()
    {
        var bytes = Bytes(100_000);
        var document = await Upload(bytes, DocumentClass.Sealed);
        await _store.Claim(document.Digest, "tender-1");
        await _store.Delete(document.Digest);
        await _store.Delete(document.Digest);
        Assert.Null(await _store.Describe(document.Digest));
        Assert.Null(await _store.Open(document.Digest));
        Assert.Empty(Files());
        await Upload(bytes, DocumentClass.Sealed);
        Assert.Equal(bytes, await Read(document.Digest));
    }

    [StoreFact]
    public async Task Uploading_identical_bytes_reveals_nothing_about_their_first_owner()
    {
        var bytes = Bytes(1000);
        await Upload(bytes, DocumentClass.Sealed);
        var upload = await _store.Begin(Other, DocumentClass.Sealed, Digest.Of(bytes), 1000);
        Assert.Equal(0, upload.Received);
        await _store.Append(Other, upload.Id, 0, Piece(bytes, 0, 1000));
        Assert.Equal(Other, (await _store.Complete(Other, upload.Id)).Owner);
        Assert.Equal(Owner, (await _store.Describe(Digest.Of(bytes)))!.Owner);
        Assert.Single(Files());
    }

    [StoreFact]
    public async Task Server_generated_documents_never_expire_and_storing_a_sealed_file_again_as_public_makes_it_public()
    {
        var bytes = Bytes(80_000);
        await Upload(bytes, DocumentClass.Sealed);
        var put = await _store.Put(DocumentClass.Public, PartyId.Platform, new MemoryStream(bytes));
        Assert.Equal(DocumentClass.Public, put.Class);
        Assert.Equal(DocumentClass.Public, (await _store.Describe(put.Digest))!.Class);
        var record = await _store.Put(DocumentClass.Restricted, PartyId.Platform, new MemoryStream(Bytes(7)));
        _clock.Advance(TimeSpan.FromDays(400));
        await _store.Expire();
        Assert.Equal(bytes, await Read(put.Digest));
        Assert.Equal(Bytes(7), await Read(record.Digest));
        await AssertRefused("DocumentTooLarge", () =>
            _store.Put(DocumentClass.Public, PartyId.Platform, new MemoryStream(Bytes(1_000_001))));
        Assert.Equal(2, Files().Count);
    }

    [StoreFact]
    public async Task Concurrent_uploads_of_the_same_document_store_it_once()
    {
        var bytes = Bytes(150_000);
        var documents = await Task.WhenAll(Enumerable.Range(0, 6).Select(async i =>
        {
            var owner = PartyId.Create($"91320000TESTONLY{i}X");
            return await Upload(bytes, DocumentClass.Sealed, owner: owner);
        }));
        Assert.All(documents, d => Assert.Equal(Digest.Of(bytes), d.Digest));
        Assert.Single(Files());
        Assert.Equal(bytes, await Read(Digest.Of(bytes)));
    }

    [StoreTheory]
    [InlineData("documents.upload-created")]
    [InlineData("documents.piece-written")]
    [InlineData("documents.chunk-flushed")]
    [InlineData("documents.chunk-recorded")]
    [InlineData("documents.digest-checked")]
    [InlineData("documents.renamed")]
    [InlineData("documents.kept")]
    [InlineData("documents.row-deleted")]
    public async Task An_upload_can_be_repeated_after_a_failure_and_a_restart(string point)
    {
        var bytes = Bytes(100_000);
        _faults.FailAt = point;
        await Assert.ThrowsAsync<IOException>(async () =>
        {
            await Upload(bytes, DocumentClass.Sealed);
            await _store.Delete(Digest.Of(bytes));
        });
        _faults.FailAt = null;
        Reopen();
        await Upload(bytes, DocumentClass.Sealed);
        Assert.Equal(bytes, await Read(Digest.Of(bytes)));
        Assert.Single(Files());
    }

    [StoreTheory]
    [InlineData(3_000)]
    [InlineData(8_170)]
    [InlineData(40_000)]
    public async Task A_sealed_file_sent_in_one_request_is_stored_once_with_its_header_encrypted(int headerBytes)
    {
        var header = Encoding.ASCII.GetBytes($"{"bidder-in-the-header".PadLeft(headerBytes)}\n--- {new string('A', 44)}\n");
        byte[] bytes = [.. header, .. Bytes(70_000)];
        var document = await _store.UploadWhole(Owner, DocumentClass.Sealed, Digest.Of(bytes), bytes);
        Assert.Equal(document, await _store.UploadWhole(Owner, DocumentClass.Sealed, Digest.Of(bytes), bytes));
        Reopen();

        Assert.Equal(bytes, await Read(document.Digest));
        Assert.Equal(bytes[..(headerBytes == 3_000 ? 8_192 : 65_536)], await _store.ReadHeader(document.Digest, 65_536));
        Assert.Equal(bytes[..100], await _store.ReadHeader(document.Digest, 100));
        Assert.Single(Files());
        Assert.DoesNotContain("bidder-in-the-header", ReadAllStoredText(), StringComparison.Ordinal);
    }

    [StoreFact]
    public async Task A_single_request_upload_is_validated_cannot_make_a_restricted_document_public_and_expires_if_unused()
    {
        var bytes = Bytes(900_000);
        await AssertRefused("DigestDiffers", () => _store.UploadWhole(Owner, DocumentClass.Sealed, Digest.OfUtf8("other"), bytes));
        Assert.Empty(Files());
        var kept = await _store.UploadWhole(Owner, DocumentClass.Restricted, Digest.Of(bytes), bytes);
        await AssertRefused("QuotaExceeded", () => _store.UploadWhole(Owner, DocumentClass.Sealed, Digest.Of(Bytes(700_000)), Bytes(700_000)));
        await _store.UploadWhole(Other, DocumentClass.Public, kept.Digest, bytes);
        Assert.Equal(kept, await _store.Describe(kept.Digest));
        Assert.True((await _store.Begin(Other, DocumentClass.Public, kept.Digest, bytes.Length)).IsWhole);

        _clock.Advance(TimeSpan.FromDays(2));
        Assert.Equal(1, await _store.Expire());
        Assert.Empty(Files());
    }

    [StoreTheory]
    [InlineData("documents.chunk-flushed")]
    [InlineData("documents.renamed")]
    public async Task A_failed_single_request_upload_leaves_no_file_and_can_be_retried(string point)
    {
        var bytes = Bytes(100_000);
        _faults.FailAt = point;
        await Assert.ThrowsAsync<IOException>(async () => await _store.UploadWhole(Owner, DocumentClass.Sealed, Digest.Of(bytes), bytes));
        Assert.Empty(Files());
        _faults.FailAt = null;
        Assert.Equal(bytes, await Read((await _store.UploadWhole(Owner, DocumentClass.Sealed, Digest.Of(bytes), bytes)).Digest));
    }

    private async Task<StoredDocument> Upload(
        byte[] bytes, DocumentClass kind, int chunk = 200_000, PartyId? owner = null)
    {
        var uploader = owner ?? Owner;
        var upload = await _store.Begin(uploader, kind, Digest.Of(bytes), bytes.Length);
        while (!upload.IsWhole)
        {
            var length = (int)Math.Min(chunk, bytes.Length - upload.Received);
            upload = await _store.Append(uploader, upload.Id, upload.Received, Piece(bytes, (int)upload.Received, length));
        }

        return await _store.Complete(uploader, upload.Id);
    }

    private async Task<byte[]> Read(Digest digest)
    {
        await using var stream = await _store.Open(digest);
        Assert.NotNull(stream);
        var bytes = new MemoryStream();
        await stream.CopyToAsync(bytes);
        return bytes.ToArray();
    }

    private static async Task AssertRefused<T>(string code, Func<ValueTask<T>> act)
    {
        var refused = await Assert.ThrowsAsync<DocumentRefusedException>(async () => await act());
        Assert.Equal(code, refused.Refusal.Code);
    }

    private FileDocumentStore Open() => new(_stores.File("store"), _stores.Databases, _key, _clock, _storage.Configure(Limits), _faults);

    private void Reopen()
    {
        _store.Dispose();
        _store = Open();
    }

    private List<string> Files() => _storage.Files();

    private string ReadAllStoredText()
    {
        var text = new StringBuilder();
        foreach (var path in Directory.EnumerateFiles(_stores.Path, "*", SearchOption.AllDirectories))
        {
            using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            using var reader = new StreamReader(file, Encoding.Latin1);
            text.Append(reader.ReadToEnd()).Append(path);
        }

        return text.AppendJoin('\n', Files().Select(file => Encoding.Latin1.GetString(_storage.Read(file)))).ToString();
    }

    private static byte[] Bytes(int count)
    {
        var bytes = new byte[count];
        for (var i = 0; i < count; i++)
        {
            bytes[i] = (byte)((i * 31 + i / 251 + count) & 0xff);
        }

        return bytes;
    }

    private static MemoryStream Piece(byte[] bytes, int from, int length) => new(bytes, from, length);

    /// <summary>Simulates a connection that breaks after delivering its bytes.</summary>
    private sealed class BrokenStream(byte[] bytes) : MemoryStream(bytes)
    {
        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            var read = await base.ReadAsync(buffer, cancellationToken);
            return read > 0 ? read : throw new EndOfStreamException("The connection broke.");
        }
    }
}

public sealed class SqliteDocumentStoreTests() : FileDocumentStoreTests(TestDatabaseKind.Sqlite);

public sealed class SharedFolderDocumentStoreTests() : FileDocumentStoreTests(TestDatabaseKind.Sqlite, TestStorageKind.SharedFolder);

[OnPostgres]
[Trait(TestTier.Gate, "true")]
public sealed class DatabaseDocumentStoreTests() : FileDocumentStoreTests(TestDatabaseKind.Postgres, TestStorageKind.Database);

[OnPostgres]
[OnObjectStore]
public sealed class BucketDocumentStoreTests() : FileDocumentStoreTests(TestDatabaseKind.Postgres, TestStorageKind.Bucket);
