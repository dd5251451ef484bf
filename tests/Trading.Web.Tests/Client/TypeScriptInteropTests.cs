using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Trading.Proofs.Certificates;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Web.Tests.Client;

/// <summary>
/// Compares C# and TypeScript on the same random inputs. Each reads the other's sealed files, signatures, envelopes and key
/// files, equal secrets give equal bytes, and both reject bad input for the same cause.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed class TypeScriptInteropTests : IAsyncLifetime
{
    private const string Passphrase = "口令 cross";

    private static readonly DateTimeOffset Now = new(2026, 11, 20, 1, 2, 3, TimeSpan.Zero);

    private readonly Entropy _entropy = Seeded("cross");
    private NodeJsProcess _node = null!;
    private TestKeyPair _bidder = null!;
    private ImmutableArray<TestKeyPair> _custodians = [];

    public async ValueTask InitializeAsync()
    {
        if (NodeJsProcess.SkipReason() is not null)
        {
            return;
        }

        _node = await NodeJsProcess.StartAsync("cross");
        var ca = TestCa.Create(_entropy, Now);
        _bidder = TestKeyPair.Issue(ca, "测试投标人一公司", _entropy);
        _custodians = [.. Enumerable.Range(1, 3).Select(i => TestKeyPair.Issue(ca, $"测试保管人{i}", _entropy))];
    }

    public ValueTask DisposeAsync()
    {
        _node?.Dispose();
        return ValueTask.CompletedTask;
    }

    [NodeFact]
    public async Task QR_codes_of_recovery_keys_and_invitations_match_an_independent_encoder()
    {
        // The link avoids runs of digits or capitals. QRCoder would use another encoding mode for them, so its QR code
        // would be valid but differ from ours.
        const string Link = "https://centre.example/invitation#k3fq-q7qm-gabc-dxqw";
        foreach (var (text, isShort) in new[]
        {
            ("A", true), ("ABCDEFGHJKMNPQRSTVWXYZ0ABCDEFGHJKMNPQRSTVWXYZ1ABCDEFGHJ9", true), (new string('Z', 56), true), (Link, false), (Link + new string('x', 106 - Link.Length), false),
        })
        {
            using var code = QRCoder.QRCodeGenerator.GenerateQrCode(
                text, isShort ? QRCoder.QRCodeGenerator.ECCLevel.M : QRCoder.QRCodeGenerator.ECCLevel.L, requestedVersion: isShort ? 3 : 5);
            const int QuietZone = 4;
            var rows = code.ModuleMatrix.Skip(QuietZone).SkipLast(QuietZone)
                .Select(row => string.Concat(row.Cast<bool>().Skip(QuietZone).SkipLast(QuietZone).Select(dark => dark ? '1' : '0')));

            // A QR code may use any of eight mask patterns, so QRCoder's output need only match one of the eight
            // TypeScript variants.
            Assert.Contains(string.Join('\n', rows), (await _node.CallOperation("qr_codes", ("text", text))).Split(';'));
        }
    }

    [NodeFact]
    public async Task Both_implementations_seal_to_the_same_bytes_and_open_each_others_files()
    {
        int[] lengths = [0, 1, 16_343, 16_344, 16_345, 65_495, 65_496, 65_497, 262_104, 1_000_000];
        foreach (var (length, i) in lengths.Select((length, i) => (length, i)))
        {
            var plain = _node.NewPath($"plain-{length}");
            await File.WriteAllBytesAsync(plain, RandomBytes(length));
            var request = RequestFor(i);
            var secrets = SealSecrets.Draw(_entropy);
            var (record, ours) = await Seal(request, secrets, plain);

            var path = _node.NewPath("sealed");
            var theirRecord = SealRecordFile.Read(await _node.CallOperation("seal", [.. Fields(request, secrets), ("file", plain), ("output", path)]));
            var theirs = await File.ReadAllBytesAsync(path);
            Assert.True(Same(ours, theirs), $"{length} bytes");
            Assert.Equal(record.FileDigest, theirRecord.FileDigest);
            Assert.Equal(SealRecordFile.Write(record), SealRecordFile.Write(theirRecord));

            var header = HeaderOf(theirs);
            var opened = _node.NewPath("opened");
            var m = StanzaOpener.Open(header, StanzaRole.Bidder, _bidder.Key)!;
            Assert.Equal(
                string.Create(CultureInfo.InvariantCulture, $"OPEN 9 {length}"),
                await _node.CallOperation(
                    "open", ("file", path), ("output", opened), ("certificates", Pem([_bidder, .. _custodians])),
                    ("bidder_release", Convert.ToBase64String(m)), ("shares", Shares(header))));
            Assert.True(Same(await File.ReadAllBytesAsync(plain), await File.ReadAllBytesAsync(opened)));
            Assert.Equal(length, await Open(theirs, m, header));
        }
    }

    [NodeFact]
    public async Task TypeScript_recreates_the_same_sealed_file_from_the_plaintext_and_the_sealing_record_saved_by_CSharp()
    {
        var plain = _node.NewPath("plain");
        await File.WriteAllBytesAsync(plain, RandomBytes(70_000));
        var (record, ours) = await Seal(RequestFor(1), SealSecrets.Draw(_entropy), plain);
        var locked = SealRecordFile.Write(record, Passphrase, _entropy);
        var path = _node.NewPath("again");
        await _node.CallOperation("reseal", ("record", locked), ("passphrase", Passphrase), ("file", plain), ("output", path));
        Assert.True(Same(ours, await File.ReadAllBytesAsync(path)));

        var theirs = await _node.CallOperation("lock_record", ("record", SealRecordFile.Write(record)), ("passphrase", Passphrase));
        Assert.Equal(SealRecordFile.Write(record), SealRecordFile.Write(SealRecordFile.Read(theirs, Passphrase)));
        Assert.Throws<FormatException>(() => SealRecordFile.Read(theirs, "other"));
        Assert.Contains(
            "pass phrase", await _node.CallExpectingFailure("reseal", ("record", locked), ("passphrase", "other"), ("file", plain), ("output", path)));
    }

    [NodeFact]
    public async Task CSharp_and_TypeScript_draw_the_same_pool_indices_from_the_same_seed()
    {
        for (var i = 0; i < 500; i++)
        {
            // Pool sizes range from 1 to 100,000.
            var seed = Digest.OfUtf8($"draw {i}");
            var pool = 1 + DeriveInt(seed, 0, (int)Math.Pow(10, 1 + (i % 5)));
            var take = 1 + DeriveInt(seed, 1, Math.Min(pool, 30));
            var reserve = DeriveInt(seed, 2, Math.Min(pool - take, 30) + 1);
            var ours = DrawCore.Draw(seed, pool, take, reserve);
            Assert.Equal(string.Join(' ', ours.Indices.Concat(ours.Reserves)), await _node.CallOperation(
                "draw", ("seed", Convert.ToBase64String(seed.AsSpan())), ("pool", Text(pool)), ("take", Text(take)), ("reserve", Text(reserve))));
        }

        static int DeriveInt(Digest seed, int place, int below) => (int)(BinaryPrimitives.ReadUInt32BigEndian(seed.AsSpan()[(4 * place)..]) % below);
        static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
    }

    [NodeFact]
    public async Task CSharp_and_TypeScript_accept_each_others_signatures_and_TypeScript_rejects_altered_ones()
    {
        for (var i = 0; i < 10; i++)
        {
            var text = $"test/1 SM\ntext {Convert.ToHexString(RandomBytes(i * 7))}测试\n";
            var file = await _node.CallOperation("sign", ("key", KeyFile.Write(_bidder.Key)), ("text", text));
            var signed = SignedText.ParseFile(file);
            Assert.Null(signed.Check(_bidder.Key.PublicKey));
            Assert.Equal(file, signed.ToFile());

            var message = Encoding.UTF8.GetBytes(text);
            var signature = _bidder.Key.Sign(message);
            Assert.Equal("true", await Verify(message, signature));
            signature[^1] ^= 1;
            Assert.Equal("false", await Verify(message, signature));
        }
    }

    [NodeFact]
    public async Task Both_implementations_read_each_others_key_files()
    {
        for (var i = 0; i < 3; i++)
        {
            var key = Sm2PrivateKey.Generate(_entropy);
            var scalar = Convert.ToBase64String(key.ExportScalar());
            Assert.Equal(KeyFile.Write(key), await _node.CallOperation("write_key", ("scalar", scalar)));
            Assert.Equal(scalar, await _node.CallOperation("read_key", ("key", KeyFile.Write(key))));
        }

        var own = Convert.ToBase64String(_bidder.Key.ExportScalar());
        var ours = KeyFile.Write(_bidder.Key, Passphrase, _entropy);
        Assert.Equal(own, await _node.CallOperation("read_key", ("key", ours), ("passphrase", Passphrase)));
        Assert.Contains("pass phrase", await _node.CallExpectingFailure("read_key", ("key", ours), ("passphrase", "other")));
        var theirs = await _node.CallOperation("write_key", ("scalar", own), ("passphrase", Passphrase));
        Assert.Equal(own, Convert.ToBase64String(KeyFile.Read(theirs, Passphrase).ExportScalar()));
        Assert.Throws<FormatException>(() => KeyFile.Read(theirs, "other"));
    }

    [NodeFact]
    public async Task CSharp_and_TypeScript_open_each_others_envelopes_and_encrypt_identically_with_the_same_nonce()
    {
        foreach (var length in (int[])[0, 1, 15, 16, 34, 68, 1000])
        {
            var payload = RandomBytes(length);
            var theirs = await _node.CallOperation(
                "envelope", ("payload", Convert.ToBase64String(payload)), ("certificate", _bidder.Certificate.ToPem()));
            Assert.Equal(payload, SessionEnvelope.Open(Convert.FromBase64String(theirs), _bidder.Key));
            var ours = SessionEnvelope.Seal(payload, _bidder.Certificate, _entropy);
            Assert.Equal(
                Convert.ToBase64String(payload),
                await _node.CallOperation("open_envelope", ("envelope", Convert.ToBase64String(ours)), ("key", KeyFile.Write(_bidder.Key))));
        }

        for (var i = 0; i < 10; i++)
        {
            var (secret, nonce) = (RandomBytes(1 + (i * 5)), RandomBytes(48));
            Assert.Equal(
                Convert.ToBase64String(Sm2Cipher.Encrypt(_bidder.Key.PublicKey, secret, nonce)!),
                await _node.CallOperation(
                    "encrypt", ("spki", Convert.ToBase64String(_bidder.Key.PublicKey.Spki)),
                    ("secret", Convert.ToBase64String(secret)), ("nonce", Convert.ToBase64String(nonce))));
        }
    }

    [NodeFact]
    public async Task CSharp_and_TypeScript_give_the_same_result_or_error_for_a_mutated_sealed_file_header()
    {
        var plain = _node.NewPath("plain");
        await File.WriteAllBytesAsync(plain, []);
        var (_, file) = await Seal(RequestFor(3), SealSecrets.Draw(_entropy), plain);
        var header = HeaderOf(file).Bytes.ToArray();
        var causes = new HashSet<string>();
        for (var i = 0; i < 400; i++)
        {
            var changed = Mutate(header);
            var ours = SealedHeader.TryParse(changed, out var read, out var fault)
                ? $"{read.MetaDigest} {read.HeaderDigest}"
                : fault!.ToString();
            Assert.Equal(ours, await _node.CallOperation("header", ("start", Convert.ToBase64String(changed))));
            causes.Add(ours.Split(' ')[0]);
        }

        Assert.True(causes.Count > 8, string.Join(' ', causes));
    }

    [NodeFact]
    public async Task CSharp_and_TypeScript_report_the_same_error_and_line_for_a_mutated_record_text()
    {
        var faults = new HashSet<string>();
        foreach (var shape in RecordRegistry.All.Select(r => r.Shape))
        {
            var name = shape.Type.Replace('/', '-');
            var text = await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "vectors", "records", $"{name}.txt"));
            for (var i = 0; i < 25; i++)
            {
                var changed = Encoding.UTF8.GetString(Mutate(Encoding.UTF8.GetBytes(text)));
                var ours = DescribeParse(shape, changed);
                Assert.Equal(ours, await _node.CallOperation("record", ("type", shape.Type), ("text", changed)));
                faults.Add(ours.Split(' ')[0]);
            }
        }

        Assert.True(faults.Count > 4, string.Join(' ', faults));
    }

    [NodeFact]
    public async Task Both_implementations_parse_certificates_identically()
    {
        var ca = TestCa.Create(_entropy, Now);
        var person = Sm2PrivateKey.Generate(_entropy).PublicKey;
        foreach (var certificate in (Certificate[])[
            .. ca.Issuers, _bidder.Certificate, ca.Issue("测试 人", null, person, CertificateUsage.Sign, Now)])
        {
            var expected = string.Join('|', (string[])[
                certificate.Id.ToString(), certificate.Subject, certificate.Issuer, certificate.CreditCode ?? "",
                certificate.Usage.ToString(), certificate.IsTestOnly ? "true" : "false",
                Convert.ToHexStringLower(certificate.SerialNumber), UtcTime.Format(certificate.NotBefore),
                UtcTime.Format(certificate.NotAfter)]);
            Assert.Equal(expected, await _node.CallOperation("certificate", ("pem", certificate.ToPem())));
        }
    }

    [NodeFact]
    public async Task Both_implementations_write_the_same_canonical_JSON()
    {
        foreach (var json in (string[])[
            """{"b":1,"a":"x\u0001\"\\\/\n中é😀","list":[true,false,{"z":-9007199254740991,"y":[]}],"":""}""",
            "\"\\u007f\\u2028\\u2029<>&'+\"", "[[[]]]", "0", """{"\ud83d\ude00":1,"\ufb33":2,"a":3,"A":4,"é":5}"""])
        {
            using var document = JsonDocument.Parse(json);
            var ours = Encoding.UTF8.GetString(CanonicalJson.Write(document.RootElement));
            Assert.Equal(ours, await _node.CallOperation("canonical", ("json", json)));
        }
    }

    private static bool Same(byte[] left, byte[] right) => left.AsSpan().SequenceEqual(right);

    private static string DescribeParse(RecordShape shape, string text)
    {
        try
        {
            shape.Read(text);
            return "read";
        }
        catch (RecordException e)
        {
            return string.Create(CultureInfo.InvariantCulture, $"{e.Fault} {e.Line}");
        }
    }

    private static SealedHeader HeaderOf(byte[] file) =>
        SealedHeader.TryParse(file.AsSpan(0, Math.Min(file.Length, SealLimits.Header)), out var header, out var fault)
            ? header
            : throw new InvalidOperationException(fault!.ToString());

    private static string Pem(IEnumerable<TestKeyPair> pairs) => string.Concat(pairs.Select(p => p.Certificate.ToPem()));

    private static async Task<(SealRecord Record, byte[] File)> Seal(SealRequest request, SealSecrets secrets, string plain)
    {
        await using var input = File.OpenRead(plain);
        using var output = new MemoryStream();
        var record = await Sealer.SealAsync(request, secrets, input, output);
        return (record, output.ToArray());
    }

    /// <summary>Changes, removes or inserts a byte, or removes, duplicates or swaps a line.</summary>
    private byte[] Mutate(byte[] bytes)
    {
        var kind = RandomBytes(1)[0] % 6;
        var at = RandomInt(bytes.Length);
        if (kind < 3)
        {
            byte[] between = kind switch { 0 => [(byte)(bytes[at] ^ (1 << RandomInt(8)))], 1 => [], _ => [RandomBytes(1)[0], bytes[at]] };
            return [.. bytes[..at], .. between, .. bytes[(at + 1)..]];
        }

        var lines = Encoding.Latin1.GetString(bytes).Split('\n').ToList();
        var line = RandomInt(lines.Count - 2);
        var taken = lines[line];
        if (kind == 3)
        {
            lines.RemoveAt(line);
        }
        else if (kind == 4)
        {
            lines.Insert(line, taken);
        }
        else
        {
            (lines[line], lines[line + 1]) = (lines[line + 1], taken);
        }

        return Encoding.Latin1.GetBytes(string.Join('\n', lines));
    }

    private int RandomInt(int below) => (int)(BitConverter.ToUInt32(RandomBytes(4)) % (uint)below);

    private byte[] RandomBytes(int length)
    {
        var bytes = new byte[length];
        _entropy(bytes);
        return bytes;
    }

    private SealRequest RequestFor(int i) => new()
    {
        Tender = $"E-{Convert.ToHexString(RandomBytes(8))}",
        Lot = $"L{i}",
        Part = (SealPart)(i % 7),
        Bidder = "91440300MA5TEST01X",
        Version = 1 + BitConverter.ToUInt32(RandomBytes(4)),
        Opening = new Digest(RandomBytes(32)),
        Release = i % 3 == 2 ? SealRelease.Escrow : SealRelease.Bidder,
        Threshold = 2 + (i % 2),
        BidderCertificates = [_bidder.Certificate],
        CustodianCertificates = [.. _custodians.Select(c => c.Certificate)],
    };

    private static (string, string)[] Fields(SealRequest request, SealSecrets secrets) =>
    [
        ("tender", request.Tender), ("lot", request.Lot), ("part", SealWords.Of(request.Part)), ("bidder", request.Bidder),
        ("version", request.Version.ToString(CultureInfo.InvariantCulture)), ("opening", request.Opening.ToBase64()),
        ("release", SealWords.Of(request.Release)), ("threshold", request.Threshold.ToString(CultureInfo.InvariantCulture)),
        ("bidder_certificates", string.Concat(request.BidderCertificates.Select(c => c.ToPem()))),
        ("custodian_certificates", string.Concat(request.CustodianCertificates.Select(c => c.ToPem()))),
        ("b", Convert.ToBase64String(secrets.B)), ("t", Convert.ToBase64String(secrets.T)),
        ("salt", Convert.ToBase64String(secrets.Salt)),
    ];

    private IEnumerable<(int Number, byte[] Message)> SharesOf(SealedHeader header) => _custodians
        .Select((custodian, i) => (i + 1, StanzaOpener.Open(header, StanzaRole.Custodian, custodian.Key)!));

    private string Shares(SealedHeader header) => string.Join(' ', SharesOf(header).Select(s =>
        string.Create(CultureInfo.InvariantCulture, $"{s.Number}:{Convert.ToBase64String(s.Message)}")));

    private async Task<long?> Open(byte[] file, byte[] m, SealedHeader header)
    {
        var request = new OpeningRequest
        {
            Certificates = [_bidder.Certificate, .. _custodians.Select(c => c.Certificate)],
            BidderRelease = m,
            CustodianReleases = [.. SharesOf(header).Select(s => new ShareRelease(s.Number, s.Message))],
        };
        using var input = new MemoryStream(file);
        var verdict = await Opener.OpenAsync(request, input, Stream.Null);
        Assert.True(verdict.IsOpen, verdict.Evidence);
        return verdict.Length;
    }

    private Task<string> Verify(byte[] message, byte[] signature) => _node.CallOperation(
        "verify", ("spki", Convert.ToBase64String(_bidder.Key.PublicKey.Spki)), ("message", Convert.ToBase64String(message)),
        ("signature", Convert.ToBase64String(signature)));

    /// <summary>Bytes that look random and are the same in every run.</summary>
    private static Entropy Seeded(string seed)
    {
        var count = 0;
        return destination =>
        {
            for (var at = 0; at < destination.Length; at += Digest.Size)
            {
                var block = Digest.OfUtf8(string.Create(CultureInfo.InvariantCulture, $"{seed} {count++}"));
                block.AsSpan()[..Math.Min(Digest.Size, destination.Length - at)].CopyTo(destination[at..]);
            }
        };
    }

    private sealed record TestKeyPair(Sm2PrivateKey Key, Certificate Certificate)
    {
        public static TestKeyPair Issue(TestCa ca, string subject, Entropy entropy)
        {
            var key = Sm2PrivateKey.Generate(entropy);
            const string first = "91440300MA5TEXTX0";
            var code = $"{first}{CreditCode.CheckCharacter(first)}";
            return new TestKeyPair(key, ca.Issue(subject, code, key.PublicKey, CertificateUsage.Encrypt, Now));
        }
    }
}
