using System.IO.Compression;
using System.Text;
using Trading.Evaluation;
using Trading.Evaluation.Bills;
using Trading.Grains.Packages;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>Bid packages as produced by common archiving programs.</summary>
public sealed class BidPackageTests
{
    private static readonly Encoding Gbk = CodePagesEncodingProvider.Instance.GetEncoding(936)!;

    [Theory]
    [InlineData("图纸.txt")] // its bytes are valid UTF-8 too
    [InlineData("技术标/施工组织设计.pdf")]
    [InlineData("①投标函（副本）.txt")]
    public void GBK_file_names_are_decoded(string name)
    {
        using var package = BidPackage.Open(Zip(Gbk, (name, "x"), ("bill.xlsx", "x")));

        Assert.Equal([name, "bill.xlsx"], package.Files.Select(file => file.Path));
    }

    [Theory]
    [InlineData("图纸.txt")]
    [InlineData("Φ500管道.pdf")]
    [InlineData("résumé.pdf")]
    public void UTF8_file_names_are_decoded_even_if_the_zips_UTF8_flag_is_not_set(string name)
    {
        // Writing the name as Latin-1 preserves its raw bytes and leaves the zip's UTF-8 flag unset.
        using var package = BidPackage.Open(Zip(Encoding.Latin1, (Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(name)), "x")));

        Assert.Equal(name, Assert.Single(package.Files).Path);
    }

    [Fact]
    public void System_and_temporary_files_are_ignored()
    {
        using var package = BidPackage.Open(Zip(
            null, ("标书/", ""), ("标书/投标函.txt", "x"), ("__MACOSX/标书/._投标函.txt", "x"), ("标书/.DS_Store", "x"), ("标书/~$清单.xlsx", "x"), ("Thumbs.db", "x")));

        Assert.Equal(["标书/投标函.txt"], package.Files.Select(file => file.Path));
    }

    [Fact]
    public async Task The_bill_is_found_by_file_name_and_its_total_is_read()
    {
        var (bill, draft) = (Bill(1), Bill(2));

        foreach (var nameEncoding in new[] { null, Gbk })
        {
            var preview = await ReadPreview(Zip(nameEncoding, ("A 投标报价初稿.xlsx", draft), ("已标价工程量清单.xlsx", bill), ("业绩.xlsx", draft)));

            Assert.Equal(("已标价工程量清单.xlsx", Money.FromYuan(1)), (preview.Bill, preview.Total));
            Assert.Equal(3, preview.Files.Length);
        }
    }

    /// <summary>Released versions read such files, so their archives verify only if this version reads them too.</summary>
    [Fact]
    public async Task Wrong_checksums_in_the_package_and_its_workbook_do_not_change_the_total()
    {
        var workbook = Encoding.Latin1.GetString(WithWrongChecksums(Encoding.Latin1.GetBytes(Bill(7))));
        var package = WithWrongChecksums(Zip(null, ("已标价工程量清单.xlsx", workbook)).ToArray());
        using var strict = new ZipArchive(new MemoryStream(package));

        Assert.Throws<InvalidDataException>(() => strict.Entries[0].Open().CopyTo(Stream.Null));
        Assert.Equal(Money.FromYuan(7), (await ReadPreview(new MemoryStream(package))).Total);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(200_000)]
    public void A_file_with_a_wrong_checksum_is_read_to_its_last_byte(int length)
    {
        var text = string.Concat(Enumerable.Range(0, length).Select(at => (char)('a' + (at % 23))));
        using var zip = new ZipArchive(new MemoryStream(WithWrongChecksums(Zip(null, ("a.txt", text)).ToArray())));
        using var reader = new StreamReader(new ZipEntryStream(zip.Entries[0]));

        Assert.Equal(text, reader.ReadToEnd());
    }

    /// <summary>
    /// The file names do not show which workbook is the priced bill of quantities: 1.xlsx is the unpriced bill and
    /// 2.xlsx the priced one.
    /// </summary>
    [Fact]
    public async Task The_priced_bill_is_chosen_when_file_names_give_no_hint()
    {
        var preview = await ReadPreview(Zip(null, ("1.xlsx", Bill(null)), ("2.xlsx", Bill(7)), ("3.xlsx", "no workbook")));

        Assert.Equal(("2.xlsx", Money.FromYuan(7)), (preview.Bill, preview.Total));
    }

    [Fact]
    public async Task A_damaged_xls_bill_is_reported_and_no_other_workbook_is_read_in_its_place()
    {
        var preview = await ReadPreview(Zip(null, ("业绩一览表.xlsx", Bill(1)), ("已标价工程量清单.xls", "\u00D0\u00CF\u0011\u00E0\u00A1\u00B1\u001A\u00E1")));

        Assert.Equal("已标价工程量清单.xls", preview.Bill);
        Assert.Equal(BillFaultKind.NotAWorkbook, Assert.Single(preview.Faults).Kind);
    }

    [Theory]
    [InlineData("道路.cjz", "binary")]
    [InlineData("道路.xml", "<ConstructionProject/>")]
    public async Task A_bill_of_quantities_in_cjz_or_xml_format_is_reported_as_unsupported(string name, string content)
    {
        var preview = await ReadPreview(Zip(null, ("投标函.txt", "x"), (name, content)));

        Assert.Equal((name, BillFaultKind.UnsupportedFormat), (preview.Bill, Assert.Single(preview.Faults).Kind));
    }

    [Fact]
    public async Task A_package_without_a_workbook_has_no_bill()
    {
        var preview = await ReadPreview(Zip(null, ("投标函.txt", "x")));

        Assert.Equal((null, null, 1), (preview.Bill, preview.Total, preview.Files.Length));
        Assert.Null(await BidPackagePreview.ReadAsync(new MemoryStream("%PDF"u8.ToArray())));
    }

    [Fact]
    public async Task The_preview_names_files_with_an_unsupported_compression_method_and_inner_archives()
    {
        const byte Lzma = 14;
        var bytes = Zip(null, ("清单.xlsx", "x"), ("图纸.7z", "x"), ("投标函.txt", "x")).ToArray();
        bytes[bytes.AsSpan().IndexOf("PK\u0001\u0002"u8) + 10] = Lzma;

        Assert.Equal(["清单.xlsx", "图纸.7z"], (await ReadPreview(new MemoryStream(bytes))).Unreadable.ToList());
    }

    private static async Task<BidPackagePreview> ReadPreview(Stream package) => (await BidPackagePreview.ReadAsync(package))!;

    /// <summary>
    /// Builds a bill of quantities with one item at the given price in yuan, and returns the workbook's bytes as a
    /// Latin-1 string. A null price gives an unpriced bill.
    /// </summary>
    private static string Bill(int? yuan)
    {
        using var workbook = new MemoryStream();
        ProjectBillWriter.Write(
            new ProjectBill(
                new BillCover(yuan is null ? BillKind.Tender : BillKind.Bid, "测试", "1", "GB/T 50500-2024", null, Total: yuan is { } total ? total : default(BillNumber)),
                [
                    new SingleWorks("S", "单项",
                    [
                        new UnitWorks("D", "单位", new UnitSums(), [
                            new(ItemKind.Works, "040101001001", "挖土方", "三类土", "m³", 1m, yuan is { } price ? price : default(BillNumber), yuan is { } amount ? amount : default(BillNumber)),
                        ], [], [], []),
                    ]),
                ],
                [], []),
            workbook);
        return Encoding.Latin1.GetString(workbook.ToArray());
    }

    /// <summary>Changes every CRC-32 in a zip's central directory, whose offset is in the last record.</summary>
    private static byte[] WithWrongChecksums(byte[] zip)
    {
        const int ChecksumOffset = 16;
        var at = BitConverter.ToInt32(zip, zip.Length - 6);
        while (zip.AsSpan(at).IndexOf("PK\u0001\u0002"u8) is >= 0 and var next)
        {
            at += next + ChecksumOffset;
            zip[at] ^= 0xFF;
        }

        return zip;
    }

    /// <summary>Builds a zip of the given files.</summary>
    /// <param name="nameEncoding">The encoding of file names; null for UTF-8 with its flag set.</param>
    private static MemoryStream Zip(Encoding? nameEncoding, params (string Name, string Bytes)[] files)
    {
        var stream = new MemoryStream();
        using (var zip = new ZipArchive(stream, ZipArchiveMode.Create, leaveOpen: true, nameEncoding))
        {
            foreach (var (name, bytes) in files)
            {
                using var entry = zip.CreateEntry(name).Open();
                entry.Write(Encoding.Latin1.GetBytes(bytes));
            }
        }

        return stream;
    }
}
