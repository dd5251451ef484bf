using System.Text;
using Trading.Proofs.Tests.Certificates;

namespace Trading.Documents.Tests;

/// <summary>PDF files that are signed as bidders' programs do it: one update for each signature, here made by OpenSSL.</summary>
[Trait(Tier.Name, Tier.Extended)]
public sealed class BidSignatureTests : IDisposable
{
    private readonly OpenSsl _openSsl = new();
    private string _pdf = "%PDF-1.7\n";
    private string _previous = "";
    private string _fields = "";
    private int _next = 10;

    public BidSignatureTests() => Append((2, "<</Type/Pages/Count 1/Kids[3 0 R]>>"), Price(100));

    [Theory]
    [InlineData("rsa:2048", "-md sha256")]
    [InlineData("rsa:2048", "-md sha1 -noattr")]
    [InlineData("ec -pkeyopt ec_paramgen_curve:P-256", "-md sha384 -cades")]
    public void Successive_signatures_are_intact_until_a_byte_changes(string key, string options)
    {
        Sign(key, options);
        Sign();

        Assert.Equal([SealStatus.Intact, SealStatus.Intact], Statuses());
        _pdf = _pdf.Replace("(100)", "(900)");
        Assert.Equal([SealStatus.Broken, SealStatus.Broken], Statuses());
    }

    [Fact]
    public void A_later_signature_does_not_hide_a_changed_page()
    {
        Sign();
        Append(Price(900));
        Assert.Equal([SealStatus.ChangedAfterSealing], Statuses());

        Sign();
        Assert.Equal([SealStatus.ChangedAfterSealing, SealStatus.Intact], Statuses());
    }

    [Fact]
    public void A_later_signature_does_not_hide_an_added_annotation()
    {
        Sign();
        Append((5, "<</Type/Annot/Subtype/FreeText/Rect[0 0 90 90]/Contents(900)>>"));
        _fields += " 5 0 R";
        Sign();

        Assert.Equal([SealStatus.ChangedAfterSealing, SealStatus.Intact], Statuses());
    }

    public void Dispose() => _openSsl.Dispose();

    private static (int, string) Price(int yuan) => (4, $"<</Length 14>>\nstream\nBT ({yuan}) Tj ET\nendstream");

    private IEnumerable<SealStatus> Statuses() => DocumentVerifier.Verify(Encoding.ASCII.GetBytes(_pdf)).Seals.Select(seal => seal.Status);

    private void Sign(string key = "ec -pkeyopt ec_paramgen_curve:P-256", string options = "-md sha256")
    {
        var (range, value, field) = (new string('#', 40), $"<{new string('?', 4_000)}>", _next++);
        _fields += $" {field} 0 R";
        Append(
            (1, $"<</Type/Catalog/Pages 2 0 R/AcroForm<</Fields[{_fields}]>>>>"),
            (3, $"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Annots[{_fields}]>>"),
            (field, $"<</Subtype/Widget/FT/Sig/Rect[0 0 9 9]/P 3 0 R/V<</Type/Sig/ByteRange[{range}]/Contents{value}>>>>"));
        var start = _pdf.IndexOf(value, StringComparison.Ordinal);
        _pdf = _pdf.Replace(range, $"0 {start} {start + value.Length} {_pdf.Length - start - value.Length}".PadRight(range.Length));
        File.WriteAllText(_openSsl.PathOf("content"), _pdf.Replace(value, ""));
        _openSsl.Run($"req -x509 -newkey {key} -nodes -subj /CN=bidder -keyout key -out crt".Split(' '));
        _openSsl.Run($"cms -sign -binary -in content -signer crt -inkey key -outform DER -out cms {options}".Split(' '));
        _pdf = _pdf.Replace(value, $"<{Convert.ToHexString(_openSsl.Bytes("cms")).PadRight(4_000, '0')}>");
    }

    private void Append(params (int Number, string Body)[] objects)
    {
        var table = "xref\n0 1\n0000000000 65535 f \n";
        foreach (var (number, body) in objects)
        {
            table += $"{number} 1\n{_pdf.Length:D10} 00000 n \n";
            _pdf += $"{number} 0 obj\n{body}\nendobj\n";
        }

        (_pdf, _previous) = ($"{_pdf}{table}trailer\n<</Size {_next}/Root 1 0 R{_previous}>>\nstartxref\n{_pdf.Length}\n%%EOF\n", $"/Prev {_pdf.Length}");
    }
}
