using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Org.BouncyCastle.Crypto.Signers;
using Org.BouncyCastle.Security;
using Org.BouncyCastle.X509;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Released;

/// <summary>
/// A bidder's program that follows the first release's sealing specification. Never adapt it to the server.
/// It spells out routes, JSON and statements, and verifies signatures with BouncyCastle. It uses the product only for the
/// bidder's keys, canonical JSON, sealed files and envelopes, whose bytes the vectors pin.
/// </summary>
internal sealed class FrozenClient(HttpClient http, TimeProvider clock, TestUser bidder, string tender, string lot)
{
    private readonly Dictionary<string, byte[]> _files = [];
    private X509Certificate _centre = null!;
    private string _policy = "";

    private string Head => $"tender {tender}\nlot {lot}\nbidder {bidder.Party}\nversion 1\n";

    private int Threshold => int.Parse(Value(_policy, "threshold").Split('/')[0], CultureInfo.InvariantCulture);

    public async Task Submit(Dictionary<string, string> contents)
    {
        await Login();
        var text = $"submit/1 SM\n{Head}{await ReadTerms()}";
        foreach (var part in Values(_policy, "part"))
        {
            var file = _files[part] = await Seal(part, contents[part]);
            await Upload(file);
            text += $"part {part}\nfile-sm3 {Hash(file)}\nfile-size {file.Length}\nheader-sm3 {Hash(HeaderOf(file))}\n";
        }

        text += $"bidder-key {bidder.Encryption.Id.ToBase64()}\n{Time(clock.GetUtcNow())}";
        var answer = await Act("submit_bid", new
        {
            lot,
            statement = Signed(text),
            certificate = bidder.Identity.Certificate.ToPem(),
            encryption_certificates = new[] { bidder.Encryption.ToPem() },
        });

        // F.4: a four-byte key id precedes the signature of a note.
        var receipt = $"{answer["receipts"]![0]}".Split("\n— centre ");
        Assert.True(Verifies(_centre, receipt[0], Convert.FromBase64String(receipt[1].Split('\n')[0])[4..]));
        Assert.Equal(Hash(text), Value(receipt[0], "submission-sm3"));
        Assert.Equal(_files.Values.Select(Hash), Values(receipt[0], "file-sm3"));
    }

    /// <summary>C.3: checks the session, the live set and the bidder's place in it before releasing anything.</summary>
    public async Task Decrypt()
    {
        await Login();
        await Act("fetch_for_release", new { lot });
        var kit = await Read(http.GetAsync($"api/tenders/{tender}/lots/{lot}/release-kit"));
        var (session, live) = ($"{kit["session"]!["text"]}", $"{kit["live_set"]!["text"]}");
        var recipient = Certificate.FromPem($"{kit["session_certificate"]}");
        Assert.True(HasSigned(_centre, kit["session"]!));
        Assert.StartsWith($"session/1 SM\ntender {tender}\nlot {lot}\n", session, StringComparison.Ordinal);
        Assert.Equal(Convert.ToBase64String(recipient.PublicKey.Spki), Value(session, "session"));
        Assert.StartsWith($"live-set/1 SM\ntender {tender}\nlot {lot}\npolicy {Hash(_policy)}\n", live, StringComparison.Ordinal);
        Assert.True(Custodians("sign").Count(der => HasSigned(new X509Certificate(der), kit["live_set"]!)) >= Threshold);

        var text = $"release/1 SM\n{Head}live-set {Hash(live)}\nsession {recipient.Id.ToBase64()}\n";
        foreach (var (part, file) in _files)
        {
            var entry = kit["parts"]!.AsArray().Single(one => $"{one!["part"]}" == part)!;
            Assert.Equal(Value(live, "count"), $"{entry["count"]}");
            Assert.Equal(Value(live, "root"), RootOf($"{bidder.Party} 1 {part} {Hash(file)}", entry));
            Assert.Equal(Encoding.ASCII.GetString(HeaderOf(file)), $"{entry["header"]}");
            Assert.True(SealedHeader.TryParse(HeaderOf(file), out var header, out _));
            var secret = StanzaOpener.Open(header, StanzaRole.Bidder, bidder.EncryptionKey)!;
            var envelope = SessionEnvelope.Seal(secret, recipient, CentreHost.Entropy);
            text += $"part {part}\nrelease-sm3 {Hash(secret)}\nenvelope {Convert.ToBase64String(envelope)}\n";
        }

        var statement = Signed(text + Time(clock.GetUtcNow()));
        var answer = await Act("release_bid", new { lot, statement, certificate = bidder.Identity.Certificate.ToPem() });
        Assert.Equal("bid_released", $"{answer["events"]![0]!["type"]}");
    }

    /// <summary>F.7: checks the sealing terms, and returns the lines by which a submission refers to them.</summary>
    private async Task<string> ReadTerms()
    {
        var terms = await Read(http.GetAsync($"api/tenders/{tender}/sealing-terms"));
        (_centre, _policy) = (Pem($"{terms["centre_certificate"]}"), $"{terms["policy"]!["text"]}");
        Assert.Equal("sealing-terms/1", $"{terms["type"]}");
        Assert.Equal(Pem(await http.GetStringAsync("api/centre")), _centre);
        var others = terms["certificates"]!.AsArray().Select(pem => Pem($"{pem}")).Where(one => !one.Equals(_centre)).ToList();
        foreach (var signed in new[] { terms["policy"]!, terms["schedule"]! })
        {
            Assert.Equal(tender, Value($"{signed["text"]}", "tender"));
            Assert.True(HasSigned(_centre, signed));
            Assert.Contains(others, other => HasSigned(other, signed));
        }

        var documents = Value($"{terms["schedule"]!["text"]}", "documents");
        Assert.Equal(documents, Hash(CanonicalJson.Write(terms["documents"]!)));
        return $"opening {Hash(_policy)}\ndocuments {documents}\n";
    }

    private async Task Login()
    {
        http.DefaultRequestHeaders.Authorization = null;
        var challenge = await Read(http.PostAsync("api/login/challenge", null));
        var (own, nonce) = (bidder.Identity.Certificate, Convert.ToBase64String(Convert.FromHexString($"{challenge["nonce"]}")));
        Assert.Equal(http.BaseAddress!.GetLeftPart(UriPartial.Authority), $"{challenge["origin"]}");
        var text = $"login/1 SM\norigin {challenge["origin"]}\nnonce {nonce}\ncertificate {own.Id.ToBase64()}\n"
            + Time((DateTimeOffset)challenge["time"]!);
        var login = await Post("api/login", new { text, signature = Sign(text), certificate = own.ToPem(), cookie = false });
        http.DefaultRequestHeaders.Authorization = new("Bearer", $"{login["token"]}");
    }

    private async Task<byte[]> Seal(string part, string content)
    {
        var request = new SealRequest
        {
            Tender = tender,
            Lot = lot,
            Part = Enum.Parse<SealPart>(part, ignoreCase: true),
            Bidder = bidder.Party.Value,
            Version = 1,
            Opening = Digest.OfUtf8(_policy),
            Threshold = Threshold,
            BidderCertificates = [bidder.Encryption],
            CustodianCertificates = [.. Custodians("encrypt").Select(der => Certificate.FromDer(der))],
        };
        using var file = new MemoryStream();
        await Sealer.SealAsync(request, SealSecrets.Draw(CentreHost.Entropy), new MemoryStream(Encoding.UTF8.GetBytes(content)), file);
        return file.ToArray();
    }

    private async Task Upload(byte[] file)
    {
        var upload = await Post("api/uploads", new { digest = Convert.ToHexStringLower(Sm3(file)), size = file.Length, @class = "sealed" });
        using var chunk = new HttpRequestMessage(HttpMethod.Patch, $"api/uploads/{upload["id"]}")
        {
            Content = new ByteArrayContent(file) { Headers = { ContentType = new("application/octet-stream") } },
            Headers = { { "Upload-Offset", "0" } },
        };
        Assert.True((bool)(await Read(http.SendAsync(chunk)))["is_whole"]!);
        await Read(http.PostAsync($"api/uploads/{upload["id"]}/complete", null));
    }

    private IEnumerable<byte[]> Custodians(string use) =>
        Values(_policy, $"custodian-{use}").Select(line => Convert.FromBase64String(line.Split(' ')[1]));

    private byte[] Sign(string text) => bidder.Identity.Key.Sign(Encoding.UTF8.GetBytes(text));

    private object Signed(string text) =>
        new { text, signatures = new[] { new { certificate = $"{bidder.Identity.Certificate.Id}", value = Sign(text) } } };

    private Task<JsonNode> Act(string name, object command) =>
        Post($"api/tenders/{tender}/acts/{name}", new { command_id = $"{name}-{bidder.Party}", command });

    private Task<JsonNode> Post(string path, object body) => Read(http.PostAsJsonAsync(path, body));

    private static async Task<JsonNode> Read(Task<HttpResponseMessage> sent)
    {
        using var response = await sent;
        var body = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, $"{response.RequestMessage?.RequestUri}: {body}");
        return JsonNode.Parse(body)!;
    }

    /// <summary>E.3: the root of an inclusion path. A level's last node has no sibling if its index is even.</summary>
    private static string RootOf(string leaf, JsonNode entry)
    {
        var path = new Queue<byte[]>(entry["path"]!.AsArray().Select(hex => Convert.FromHexString($"{hex}")));
        var hash = Sm3([0, .. Encoding.UTF8.GetBytes(leaf)]);
        for (var (index, last) = ((int)entry["index"]!, (int)entry["count"]! - 1); last > 0; index /= 2, last /= 2)
        {
            hash = index % 2 == 1 ? Sm3([1, .. path.Dequeue(), .. hash]) : index < last ? Sm3([1, .. hash, .. path.Dequeue()]) : hash;
        }

        return Convert.ToBase64String(hash);
    }

    private static bool HasSigned(X509Certificate signer, JsonNode signed) => signed["signatures"]!.AsArray().Any(one =>
        $"{one!["certificate"]}" == Convert.ToHexStringLower(Sm3(signer.SubjectPublicKeyInfo.GetDerEncoded()))
        && Verifies(signer, $"{signed["text"]}", Convert.FromBase64String($"{one["value"]}")));

    private static bool Verifies(X509Certificate signer, string text, byte[] signature)
    {
        var verifier = new SM2Signer();
        verifier.Init(false, signer.GetPublicKey());
        verifier.BlockUpdate(Encoding.UTF8.GetBytes(text));
        return verifier.VerifySignature(signature);
    }

    private static X509Certificate Pem(string pem) => new X509CertificateParser().ReadCertificate(Encoding.ASCII.GetBytes(pem));

    /// <summary>B.3: the header ends with "--- ", 44 characters of MAC and a line feed.</summary>
    private static byte[] HeaderOf(byte[] file) => file[..(file.AsSpan().IndexOf("\n--- "u8) + 50)];

    private static IEnumerable<string> Values(string text, string name) =>
        text.Split('\n').Select(line => line.Split(' ', 2)).Where(line => line[0] == name).Select(line => line[1]);

    private static string Value(string text, string name) => Values(text, name).Single();

    private static string Time(DateTimeOffset at) => FormattableString.Invariant($"time {at.UtcDateTime:yyyy-MM-ddTHH:mm:ss.fff}Z\n");

    private static string Hash(string text) => Hash(Encoding.UTF8.GetBytes(text));

    private static string Hash(byte[] bytes) => Convert.ToBase64String(Sm3(bytes));

    private static byte[] Sm3(byte[] bytes) => DigestUtilities.CalculateDigest("SM3", bytes);
}
