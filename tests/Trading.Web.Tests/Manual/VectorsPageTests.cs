using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Trading.Client;
using Trading.Grains.Parties;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Web.Tests.Manual;

/// <summary>Generates docs/integration/vectors.json from fixed keys and secrets, for third-party clients.</summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed class VectorsPageTests
{
    private const string Tender = "TEST-0002";
    private const string Lot = "001";

    private static readonly DateTimeOffset At = new(2026, 11, 20, 4, 0, 0, TimeSpan.Zero);

    private static readonly JsonSerializerOptions JsonOptions = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        WriteIndented = true,
        NewLine = "\n",
    };

    private readonly TestCa _ca;
    private readonly VectorKeyHolder _signing;
    private readonly VectorKeyHolder _encryption;
    private int _randomCounter;

    public VectorsPageTests()
    {
        _ca = TestCa.Create(FillRandom, At);
        _signing = Issue("测试投标人", 1, CertificateUsage.Sign);
        _encryption = Issue("测试投标人", 1, CertificateUsage.Encrypt);
    }

    [Fact]
    public async Task The_published_vectors_match_the_code()
    {
        var contact = new PartyContact("测试联系人", "000-00000001");
        var salt = Digest.OfUtf8("salt");
        const string Command = """{ "text": "第一行\n\"二\"", "lot": "001", "frame": 12, "note": null }""";
        var canonical = CanonicalJson.Write(JsonNode.Parse(Command));
        var vectors = new
        {
            About = "TEST ONLY 仅供测试. docs/integration/integrating.md says what each part is for.",
            Keys = new { Signing = _signing.Shown, Encryption = _encryption.Shown },
            Statements = RecordRegistry.All.Select(record => Signed(Example(record))),
            Contact = new { Canonical = Encoding.UTF8.GetString(CanonicalJson.Serialize(contact)), Salt = $"{salt}", Sm3 = contact.Sm3(salt).ToBase64() },
            StepUp = new { Command, Canonical = Encoding.UTF8.GetString(canonical), Sm3 = Digest.Of(canonical).ToBase64() },
            Bid = await Bid(),
        };

        GeneratedManualPage.AssertUpToDate(
            "integration/vectors.json", JsonSerializer.Serialize(vectors, JsonOptions) + "\n");
    }

    [Fact]
    public void The_integration_guide_names_every_statement_type_that_a_company_signs()
    {
        var page = File.ReadAllText(Path.Combine(GeneratedManualPage.Root, "docs", "integration", "integrating.md"));
        string[] companies = ["投标人", "供应商", "竞买人", "中标人", "竞得人", "异议人", "投诉人", "联合体", "申请人", "登记主体", "登录人", "办理人", "新密钥", "合同双方"];
        var companyStatements = RecordRegistry.ToMarkdown().Split('\n').Select(row => row.Split(" | "))
            .Where(cells => cells is [['|', ' ', '`', ..], _, var signer, ..] && companies.Any(word => signer.Contains(word, StringComparison.Ordinal)))
            .Select(cells => cells[0][2..]).ToArray();

        Assert.Contains("`submit/1`", companyStatements);
        Assert.All(companyStatements, type => Assert.Contains(type, page, StringComparison.Ordinal));
    }

    private static LineRecord Example(RegisteredRecord record) =>
        record.Parse(File.ReadAllText(Path.Combine(GeneratedManualPage.Root, "tests", "vectors", "records", $"{record.Shape.Type.Replace('/', '-')}.txt")));

    /// <summary>
    /// Builds the test vectors of one bid: its sealed files, submission and receipt, and the message with which the
    /// bidder releases one part for decryption.
    /// </summary>
    private async Task<object> Bid()
    {
        Custodian[] custodians = [Custodian(1, CustodianRole.Tenderee), Custodian(2, CustodianRole.Centre), Custodian(3, CustodianRole.Notary)];
        var policy = new PolicyRecord(Tender, [Lot], ["summary", "all"], new Threshold(2, 3), [.. custodians], Escrow: false, [Remedy.SealRecord], "在线参加");
        Part[] parts =
        [
            await Seal(policy, SealPart.Summary, """{"price":939988000,"duration_days":280,"quality":"合格","manager":"测试项目负责人"}"""),
            await Seal(policy, SealPart.All, "hello bid\n"),
        ];
        var submit = new SubmitRecord(
            false, Tender, Lot, Code(1), 1, policy.Sm3(), Digest.OfUtf8("documents"),
            [.. parts.Select(part => new SubmittedPart(part.File.Part, part.File.Digest, part.Bytes.Length, part.File.Header.HeaderDigest))],
            [_encryption.Certificate.Id], At);
        var centre = Issue("测试交易中心", 2, CertificateUsage.Sign);
        var receipt = Receipt.Sign(
            (ReceiptRecord)Example(RecordRegistry.Find("receipt/1")!) with
            {
                Tender = Tender,
                Lot = Lot,
                Bidder = Code(1),
                Parts = [.. submit.Parts.Select(part => new ReceivedPart(part.Part, part.FileSm3, part.FileSize))],
                SubmissionSm3 = submit.Sm3(),
            },
            centre.Key);
        var session = Issue("测试开标会话", 2, CertificateUsage.Encrypt);
        var message = StanzaOpener.Open(parts[0].File.Header, StanzaRole.Bidder, _encryption.Key)!;
        return new
        {
            Policy = policy.ToText(),
            Parts = parts.Select(Shown),
            Submit = Signed(submit),
            Receipt = receipt.ToText(),
            CentreCertificate = centre.Certificate.ToPem(),
            LogEntry = $"{receipt.LeafEntry}",
            Release = new
            {
                Part = parts[0].File.Part,
                M = Hex(message),
                ReleaseSm3 = Digest.Of(message).ToBase64(),
                Session = session.Shown,
                Envelope = SessionEnvelope.Seal(message, session.Certificate, FillRandom),
            },
        };
    }

    private async Task<Part> Seal(PolicyRecord policy, SealPart part, string text)
    {
        using var content = new MemoryStream(Encoding.UTF8.GetBytes(text));
        using var output = new MemoryStream();
        var request = new SealRequest
        {
            Tender = Tender,
            Lot = Lot,
            Part = part,
            Bidder = Code(1),
            Version = 1,
            Opening = policy.Sm3(),
            Threshold = policy.Threshold.Needed,
            BidderCertificates = [_encryption.Certificate],
            CustodianCertificates = [.. policy.Custodians.Select(custodian => custodian.ReadEncryptCertificate())],
        };
        var record = await Sealer.SealAsync(request, SealSecrets.Draw(FillRandom), content, output);
        return new Part(text, record, await SealedFile.Read(output), output.ToArray());
    }

    /// <summary>Computes the intermediate values from docs/spec/sealing.md B.3 and compares them with the sealed file.</summary>
    private static object Shown(Part part)
    {
        var header = part.File.Header;
        var prk = Hkdf.Extract(header.MetaDigest.AsSpan(), part.Record.Secrets.B, part.Record.Secrets.T);
        var (hk, fk, ps) = (Hkdf.Expand(prk, "bidseal/1 header", 32), Hkdf.Expand(prk, "bidseal/1 file", 16), Hkdf.Expand(prk, "bidseal/1 salt", 24));
        var x = Hkdf.Expand(fk, [.. "c2sp.org/chunked-encryption@v1+AEAD_SM4_GCM\0"u8, .. ps, .. header.HeaderDigest.AsSpan()], 60);
        Assert.Equal(Hex(header.Mac.AsSpan()), Hex(Sm3.Hmac(hk, header.Bytes[..(header.Bytes.LastIndexOf("--- "u8) + 3)])));
        Assert.Equal(Hex([.. ps, .. x[28..]]), Hex(part.Bytes.AsSpan(header.Length, 56)));
        return new
        {
            part.File.Part,
            Content = part.Text,
            SealRecord = JsonNode.Parse(SealRecordFile.Write(part.Record)),
            Header = Encoding.ASCII.GetString(header.Bytes),
            Hm = $"{header.MetaDigest}",
            Prk = Hex(prk),
            Hk = Hex(hk),
            Fk = Hex(fk),
            Ps = Hex(ps),
            X = Hex(x),
            FirstChunkBegins = Hex(part.Bytes.AsSpan(header.Length + 56, 32)),
            FileSize = part.Bytes.Length,
            FileSm3 = $"{part.File.Digest}",
        };
    }

    private object Signed(LineRecord record) =>
        new { record.Shape.Type, Text = record.ToText(), Sm3 = record.Sm3().ToBase64(), Signature = _signing.Key.Sign(Encoding.UTF8.GetBytes(record.ToText())) };

    private Custodian Custodian(int number, CustodianRole role)
    {
        var name = $"测试保管人{number}";
        return new Custodian(
            number, role, Code(10 + number), name,
            [.. Issue(name, 10 + number, CertificateUsage.Encrypt).Certificate.Der], [.. Issue(name, 10 + number, CertificateUsage.Sign).Certificate.Der]);
    }

    private VectorKeyHolder Issue(string name, int number, CertificateUsage usage)
    {
        var key = Sm2PrivateKey.FromScalar(Digest.OfUtf8($"{name} {usage}").AsSpan());
        return new VectorKeyHolder(key, _ca.Issue(name, Code(number), key.PublicKey, usage, At));
    }

    /// <summary>Fills the buffer with pseudo-random bytes that are the same in every run.</summary>
    private void FillRandom(Span<byte> bytes) => Hkdf.Expand(Digest.OfUtf8("vectors").AsSpan(), $"{_randomCounter++}", bytes.Length).CopyTo(bytes);

    private static string Code(int number) => Trading.Demo.DemoCreditCodes.Of(number);

    private static string Hex(ReadOnlySpan<byte> bytes) => Convert.ToHexStringLower(bytes);

    private sealed record Part(string Text, SealRecord Record, SealedFile File, byte[] Bytes);

    private sealed record VectorKeyHolder(Sm2PrivateKey Key, Certificate Certificate)
    {
        public object Shown => new { PrivateKey = Hex(Key.ExportScalar()), Spki = Key.PublicKey.Spki.ToArray(), Certid = Certificate.Id.ToBase64(), Certificate = Certificate.ToPem() };
    }
}
