using System.IO.Compression;
using System.Text;
using Trading.Evaluation.Bills;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Parsing.Tests;
using Trading.Proofs.Records;

namespace Trading.Cli.Tests;

/// <summary>Tests the checks that warn a bidder before sealing, while mistakes can still be corrected.</summary>
public sealed class PreSealCheckTests : IDisposable
{
    private readonly CliFixture _cli = new();

    [Theory]
    [InlineData("{\r\n  \"price_fen\": 939988000,\r\n  \"manager\": \"测试经理\",\r\n  \"days\": 300\r\n}\r\n", null)]
    [InlineData("{\"days\":300,\"manager\":\"测试经理\"}", "would be unreadable at the opening (price_fen)")]
    [InlineData("{\"days\":300,\"manager\":\"测试经理\",\"price_fen\":9399880.00}", "prices are whole numbers of fen")]
    [InlineData("{\"days\":300,\"manager\":\"测试经理\",\"price_fen\":9399880}",
        "93,998.80 yuan, but the ceiling price is 10,000,000.00")]
    public async Task Sealing_validates_the_bid_summary_against_the_tenders_required_fields_and_price_ceiling(string list, string? refusal)
    {
        await TestTender.MakeAsync(_cli);
        var terms = _cli.Write("terms.json", $"{{\"documents\":{Encoding.UTF8.GetString(CanonicalJson.Serialize(TestTenderTerms.Documents))}}}");
        string[] seal = [.. Seal(_cli.Write("list.json", list), "summary"), "--terms", terms];

        if (refusal is null)
        {
            await _cli.SucceedsAsync(seal);
            return;
        }

        Assert.Contains(refusal, await _cli.FailsAsync(1, seal), StringComparison.Ordinal);
        Assert.False(File.Exists(_cli.PathOf("out.bidseal")));
        if (refusal.Contains("ceiling", StringComparison.Ordinal))
        {
            await _cli.SucceedsAsync([.. seal, "--price-is-meant"]);
        }
    }

    [Fact]
    public async Task Sealing_warns_about_a_package_that_the_centre_cannot_unpack()
    {
        await TestTender.MakeAsync(_cli);

        await _cli.SucceedsAsync([.. Seal(_cli.Write("bid.7z", "7z"), "all")]);

        Assert.Contains("cannot unpack", _cli.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sealing_refuses_a_bid_price_far_above_the_total_of_the_bill_of_quantities()
    {
        await TestTender.MakeAsync(_cli);
        var terms = _cli.Write("terms.json", $"{{\"documents\":{Encoding.UTF8.GetString(CanonicalJson.Serialize(TestTenderTerms.Documents))}}}");
        using var workbook = new MemoryStream();
        ProjectBillWriter.Write(BillTemplate.Bill with { Cover = BillTemplate.Bill.Cover with { Kind = BillKind.Bid, Total = 100_000m } }, workbook);
        var bill = _cli.Write("bill.xlsx", workbook.ToArray());

        // Both prices used below pass the plausibility check against the ceiling of 10,000,000 yuan, so only the
        // comparison with the bill's total can fail.
        string[] Sealing(long fen) =>
            [.. Seal(_cli.Write("list.json", $"{{\"days\":300,\"manager\":\"测试经理\",\"price_fen\":{fen}}}"), "summary"), "--terms", terms, "--bill", bill];
        Assert.Contains("the total in ", await _cli.FailsAsync(1, Sealing(9_399_880_00)), StringComparison.Ordinal);
        await _cli.SucceedsAsync(Sealing(300_000_00));
    }

    [Fact]
    public async Task Sealing_warns_if_the_bidder_appears_in_the_given_credit_blacklist_file()
    {
        await TestTender.MakeAsync(_cli);
        var list = _cli.Write("list.json", "{\"days\":300,\"manager\":\"测试经理\",\"price_fen\":939988000}");
        string Lists(string code) => _cli.Write("entries.txt", $"defaulters\t2020-01-01\n\n{code}\tdefaulter\t2020-01-01\t\t（测试）执1号，测试法院\n");
        var seal = Seal(list, "summary");

        await _cli.SucceedsAsync([.. seal, "--credit", Lists(TestTender.Code(9))]);
        Assert.Contains("（测试）执1号，测试法院", _cli.Error, StringComparison.Ordinal);
        Assert.Contains("does not contain today's credit records", _cli.Error, StringComparison.Ordinal);
        await _cli.SucceedsAsync([.. seal[..^1], _cli.PathOf("again.bidseal"), "--credit", Lists("91440300MA5TEXT018")]);
        Assert.DoesNotContain("测试法院", _cli.Error, StringComparison.Ordinal);
        await _cli.FailsAsync(1, [.. seal[..^1], _cli.PathOf("third.bidseal"), "--credit", list]);
    }

    [Theory]
    [InlineData("已标价工程量清单.xlsx", "bill 已标价工程量清单.xlsx, total 7.00 yuan, of 2 files", "")]
    [InlineData("已标价工程量清单.xls", "bill 已标价工程量清单.xls, of 2 files", "missing or damaged. Export it again, or save it as .xlsx")]
    public async Task Sealing_a_bid_package_reports_which_file_was_recognised_as_the_bill_of_quantities(string name, string expectedOutput, string warning)
    {
        await TestTender.MakeAsync(_cli);
        using var package = new MemoryStream();
        using (var zip = new ZipArchive(package, ZipArchiveMode.Create, leaveOpen: true))
        {
            zip.CreateEntry("投标函.txt").Open().Dispose();
            using var bill = zip.CreateEntry(name).Open();
            if (name.EndsWith(".xls", StringComparison.Ordinal))
            {
                bill.Write([0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1]);
            }
            else
            {
                ProjectBillWriter.Write(BillTemplate.Bill with { Cover = BillTemplate.Bill.Cover with { Kind = BillKind.Bid, Total = 7m } }, bill);
            }
        }

        await _cli.SucceedsAsync(Seal(_cli.Write("bid.zip", package.ToArray()), "all"));

        Assert.Contains(expectedOutput, _cli.Out, StringComparison.Ordinal);
        Assert.Contains(warning, _cli.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_technical_bid_for_blind_scoring_is_searched_for_the_bidders_identity()
    {
        var policy = await TestTender.MakeAsync(_cli);
        _cli.Write("policy.txt", (policy with { Parts = ["summary", "technical", "all"] }).ToText());

        await _cli.SucceedsAsync([.. Seal(CliFixture.Vector("blind-papers.zip"), "technical"), "--own-name", "测试张三"]);

        Assert.Contains("图纸.dwg cannot be opened for blind scoring", _cli.Error, StringComparison.Ordinal);
        Assert.Contains("照片.jpg identifies the bidder: 测试张三", _cli.Error, StringComparison.Ordinal);
        Assert.Contains("说明.txt identifies the bidder: 13900000000", _cli.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Standard)]
    public async Task The_anonymity_check_still_finds_the_bidders_name_when_another_file_crashes_the_parser()
    {
        var policy = await TestTender.MakeAsync(_cli);
        _cli.Write("policy.txt", (policy with { Parts = ["summary", "technical", "all"] }).ToText());
        (string Name, byte[] Content)[] files =
        [
            ("a.pdf", PathologicalFileBuilder.All["deep-pages.pdf"]()), ("b.txt", "编制：测试张三"u8.ToArray()), ("c.docx", "no zip"u8.ToArray()),
            ("d.pdf", PathologicalFileBuilder.All["plain.pdf"]()),
        ];
        using (var zip = ZipFile.Open(_cli.PathOf("blind.zip"), ZipArchiveMode.Create))
        {
            foreach (var (name, content) in files)
            {
                using var entry = zip.CreateEntry(name).Open();
                entry.Write(content);
            }
        }

        await _cli.SucceedsAsync([.. Seal(_cli.PathOf("blind.zip"), "technical"), "--own-name", "测试张三"]);

        Assert.Contains("a.pdf was not searched", _cli.Error, StringComparison.Ordinal);
        Assert.Contains("b.txt identifies the bidder: 测试张三", _cli.Error, StringComparison.Ordinal);
        Assert.Contains("c.docx was not searched", _cli.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("d.pdf", _cli.Error, StringComparison.Ordinal);
    }

    public void Dispose() => _cli.Dispose();

    private string[] Seal(string file, string part) =>
    [
        "seal", file, "--tender", "T-1", "--lot", "1", "--part", part, "--bidder", TestTender.Code(9), "--version", "1",
        "--policy", _cli.PathOf("policy.txt"), "--bidder-cert", _cli.PathOf("bidder/encrypt.crt"), "-o", _cli.PathOf("out.bidseal"),
    ];
}
