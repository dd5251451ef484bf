using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;
using Trading.Silo.AtRest;
using Trading.Silo.Documents;
using Trading.Silo.Storage;
using Trading.Silo.Tendering.Openings;

namespace Trading.Silo.Tests.Openings;

/// <summary>
/// Fixture for decrypting sealed bids with <c>BidOpener</c>. It provides three custodians (key-share holders), one
/// bidder and a real document store.
/// </summary>
internal sealed class BidOpenerFixture : IDisposable
{
    public const int ListLimit = 64 * 1024;

    public static readonly OpeningListSchema Schema = new(
    [
        new OpeningListField("price_fen", "投标报价", OpeningListFieldKind.Price, 1_000_000_000),
        new OpeningListField("days", "工期(日历天)", OpeningListFieldKind.Integer, 3_650),
    ]);

    private static readonly DateTimeOffset At = new(2026, 3, 2, 1, 0, 0, TimeSpan.Zero);
    private static readonly TestCa Ca = TestCa.Create(RandomNumberGenerator.Fill, At);
    private static readonly Certificate[] Certificates =
        [.. Enumerable.Range(0, 4).Select(i => Ca.Issue(
            $"测试保管人{i}", null, Sm2PrivateKey.Generate(RandomNumberGenerator.Fill).PublicKey, CertificateUsage.Encrypt, At))];

    private readonly TestFolder _folder = new();

    public BidOpenerFixture()
    {
        Files = new FileDocumentStore(
            _folder.Path, new SqliteDatabases(_folder.Path), DataKeyFile.OpenOrCreate(_folder.File("data.key")), new TestClock(), faults: Faults);
        Store = Files;
    }

    public static PartyId Bidder { get; } = PartyId.Create("91320000TESTONLY1A");

    public static byte[] GoodList { get; } = Encoding.UTF8.GetBytes("{\"days\":300,\"price_fen\":900000000}");

    public static byte[] Documents { get; } = RandomNumberGenerator.GetBytes(100_000);

    public ThrowingFaultInjector Faults { get; } = new();

    public FileDocumentStore Files { get; }

    /// <summary>
    /// The document store passed to <c>BidOpener</c>. A test may replace it with a wrapper that injects failures.
    /// </summary>
    public IDocumentStore Store { get; set; }

    private static Certificate BidderCertificate => Certificates[0];

    private static ImmutableArray<Certificate> Custodians => [.. Certificates.Skip(1)];

    public static SealRequest Request(string part, PartyId? bidder = null) => new()
    {
        Tender = "T-1",
        Lot = "1",
        Part = SealWords.ParsePart(part)!.Value,
        Bidder = (bidder ?? Bidder).Value,
        Version = 1,
        Opening = default,
        Threshold = 2,
        BidderCertificates = [BidderCertificate],
        CustodianCertificates = Custodians,
    };

    /// <summary>Seals and stores a file, and returns it with the secrets that the bidder and two custodians release.</summary>
    public async Task<(SealedPart Part, ReleasedFileSecrets Release)> SealAndStore(
        string part, byte[] content, SealedFileFlaw flaw = SealedFileFlaw.None, PartyId? bidder = null)
    {
        var (request, secrets) = (Request(part, bidder), SealSecrets.Draw(RandomNumberGenerator.Fill));
        var file = FlawedSealedFileBuilder.Make(request, secrets, content, flaw);
        return await SealAndStore(part, new MemoryStream(file), secrets, bidder, flaw == SealedFileFlaw.EveryCustodianStanza);
    }

    /// <summary>Seals and stores content of the given size without holding it in memory.</summary>
    public async Task<(SealedPart Part, ReleasedFileSecrets Release)> SealAndStoreLarge(string part, long bytes)
    {
        var secrets = SealSecrets.Draw(RandomNumberGenerator.Fill);
        await using var content = new FileStream(_folder.File("content"), FileMode.Create);
        content.SetLength(bytes);
        await content.WriteAsync(secrets.Salt.ToArray());
        await using var file = new FileStream(_folder.File("sealed"), FileMode.Create);
        await Sealer.SealAsync(Request(part), secrets, content, file);
        return await SealAndStore(part, file, secrets);
    }

    private async Task<(SealedPart Part, ReleasedFileSecrets Release)> SealAndStore(
        string part, Stream file, SealSecrets secrets, PartyId? bidder = null, bool sharesOfSalt = false)
    {
        file.Position = 0;
        var (header, _) = await SealedHeader.ReadAsync(file);
        file.Position = 0;
        var stored = await Files.Put(DocumentClass.Sealed, bidder ?? Bidder, file);
        Assert.NotNull(header);
        var shares = Shamir.Share(
            header.MetaDigest, sharesOfSalt ? secrets.Salt : secrets.T, Shamir.CustodianPurpose, 2, Custodians.Length);
        return (
            new SealedPart(part, stored.Digest, stored.Size, Encoding.ASCII.GetString(header.Bytes)),
            new ReleasedFileSecrets(
                SecretEnvelope.Message(StanzaRole.Bidder, 0, secrets.B),
                [
                    new ShareRelease(1, SecretEnvelope.Message(StanzaRole.Custodian, 1, shares[0])),
                    new ShareRelease(2, SecretEnvelope.Message(StanzaRole.Custodian, 2, shares[1])),
                ],
                null));
    }

    public Task<OpenedBid> Open(params (SealedPart Part, ReleasedFileSecrets Release)[] files) => Open(Bidder, files);

    public Task<OpenedBid> Open(PartyId bidder, params (SealedPart Part, ReleasedFileSecrets Release)[] files)
    {
        var bid = new ActiveSealedBid(bidder, 1, [.. files.Select(f => f.Part)], [BidderCertificate.ToPem()], null, []);
        return new BidOpener(new LeaderJobDocuments(Store), Schema, Custodians, 2, ListLimit)
            .Open(bid, files.ToDictionary(f => f.Part.Part, f => f.Release), null, CancellationToken.None);
    }

    public static OpenBidJob JobOf(params (SealedPart Part, ReleasedFileSecrets Release)[] files) => new(
        new LotOpeningTerms(
            TenderId.Create("T-1"), LotId.Create("1"), Schema, ListLimit,
            [.. Custodians.Select(one => one.Der.ToArray())], 2),
        new ActiveSealedBid(Bidder, 1, [.. files.Select(f => f.Part)], [BidderCertificate.ToPem()], null, []),
        files.ToDictionary(f => f.Part.Part, f => f.Release))
    {
        AgreementPart = files[0].Part.Part,
    };

    /// <summary>Returns the path of a document's file.</summary>
    public string PathOf(Digest document) =>
        Directory.EnumerateFiles(_folder.Path, document.ToString(), SearchOption.AllDirectories).Single();

    public void Dispose()
    {
        Files.Dispose();
        _folder.Dispose();
    }
}
