using System.Formats.Asn1;
using System.IO.Compression;
using System.Text;
using QRCoder;

namespace Trading.Web.Tests.Tendering.Viewer;

/// <summary>Small files in the formats that the viewer shows.</summary>
internal static class ViewerSamples
{
    private const string Schemas = "http://schemas.openxmlformats.org";
    private const string Types = Schemas + "/officeDocument/2006/relationships";

    public static byte[] Png { get; } = PngByteQRCodeHelper.GetQRCode("test", QRCodeGenerator.ECCLevel.L, 8);

    /// <summary>
    /// Builds a two-page Word file whose link, picture and embedded HTML all point to the given URL, so that a test can
    /// check that the viewer never requests it.
    /// </summary>
    public static byte[] Word(Uri probe)
    {
        return Zip(
            ("[Content_Types].xml", Utf8($"""<Types xmlns="{Schemas}/package/2006/content-types"/>""")),
            ("_rels/.rels", Relationships($"""<Relationship Id="d" Type="{Types}/officeDocument" Target="word/document.xml"/>""")),
            ("word/_rels/document.xml.rels", Relationships($"""
                <Relationship Id="link" Type="{Types}/hyperlink" Target="{probe}" TargetMode="External"/>
                <Relationship Id="html" Type="{Types}/aFChunk" Target="chunk.html"/>
                """)),
            ("word/chunk.html", Utf8($"""<script src="{probe}"></script>""")),
            ("word/document.xml", Utf8($"""
                <w:document xmlns:w="{Schemas}/wordprocessingml/2006/main" xmlns:r="{Types}" xmlns:v="urn:schemas-microsoft-com:vml"><w:body>
                <w:p><w:hyperlink r:id="link"><w:r><w:t>公司网站</w:t></w:r></w:hyperlink></w:p>
                <w:p><w:r><w:pict><v:rect style="width:9pt;height:9pt;background:url({probe})"/></w:pict></w:r></w:p>
                <w:altChunk r:id="html"/><w:p><w:r><w:br w:type="page"/></w:r></w:p>
                <w:p><w:pPr><w:outlineLvl w:val="0"/></w:pPr><w:r><w:t>机械设备</w:t></w:r></w:p>
                <w:tbl><w:tr><w:tc><w:p><w:r><w:t>挖掘机 ＰＣ</w:t></w:r><w:r><w:t>200</w:t></w:r></w:p></w:tc></w:tr></w:tbl>
                <w:sectPr><w:pgSz w:w="11906" w:h="16838"/></w:sectPr></w:body></w:document>
                """)));
    }

    /// <summary>
    /// Builds a Word file that attempts CSS injection through a font name, a colour, a style id and a list label. Each
    /// would add text to the page if the viewer treated it as CSS.
    /// </summary>
    /// <param name="more">Further paragraphs, as XML.</param>
    public static byte[] WordWithCss(string more = "")
    {
        const string Rule = "}p::after{content:'200'}i{x:";
        const string Namespace = $"xmlns:w='{Schemas}/wordprocessingml/2006/main'";
        return Zip(
            ("[Content_Types].xml", Utf8($"""<Types xmlns="{Schemas}/package/2006/content-types"/>""")),
            ("_rels/.rels", Relationships($"""<Relationship Id="d" Type="{Types}/officeDocument" Target="word/document.xml"/>""")),
            ("word/_rels/document.xml.rels", Relationships($"""
                <Relationship Id="s" Type="{Types}/styles" Target="styles.xml"/>
                <Relationship Id="n" Type="{Types}/numbering" Target="numbering.xml"/>
                """)),
            ("word/styles.xml", Utf8($$"""
                <w:styles {{Namespace}}>
                <w:style w:type="paragraph" w:styleId="s"><w:rPr><w:rFonts w:ascii="x;font-size:0{{Rule}}y"/></w:rPr></w:style>
                <w:style w:type="paragraph" w:styleId="c"><w:rPr><w:color w:val="000{{Rule}}y"/></w:rPr></w:style>
                <w:style w:type="paragraph" w:styleId="i{x:y{{Rule}}y}i"><w:rPr><w:b/></w:rPr></w:style></w:styles>
                """)),
            ("word/numbering.xml", Utf8($"""
                <w:numbering {Namespace}><w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:numFmt w:val="decimal"/>
                <w:lvlText w:val="（一）&quot;{Rule}&quot;"/></w:lvl></w:abstractNum>
                <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num></w:numbering>
                """)),
            ("word/document.xml", Utf8($"""
                <w:document {Namespace}><w:body><w:p><w:pPr><w:pStyle w:val="s"/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr>
                </w:pPr><w:r><w:t>Duration: 400 days</w:t></w:r>
                <oMath xmlns="{Schemas}/officeDocument/2006/math"><nary><naryPr><chr val="∑"/></naryPr><e/></nary></oMath>
                </w:p>{more}</w:body></w:document>
                """)));
    }

    /// <summary>
    /// Builds a Word file whose text is nested in fields, tracked changes and content controls. Word shows that text as
    /// "1234567-89" and "cell". If an element name is given, more text is added inside that unknown element.
    /// </summary>
    public static byte[] WordWithWrappers(string? unknown = null)
    {
        static string Run(string text) => $"<w:r><w:t>{text}</w:t></w:r>";
        return WordWithCss($"""
            <w:p><w:customXml>{Run("1")}</w:customXml><w:fldSimple w:instr="QUOTE 2">{Run("2")}</w:fldSimple>
            <w:moveFrom>{Run("0")}</w:moveFrom><w:moveTo>{Run("3")}</w:moveTo>
            <w:hyperlink><w:del><w:r><w:delText>0</w:delText></w:r></w:del><w:ins>{Run("4")}</w:ins></w:hyperlink>
            <AlternateContent xmlns="{Schemas}/markup-compatibility/2006"><Choice Requires="w">{Run("5")}</Choice><Fallback>{Run("0")}</Fallback></AlternateContent>
            <w:r><w:instrText>PAGE</w:instrText><w:fldChar w:fldCharType="separate"/><w:t>6</w:t></w:r>
            <w:r><w:t>7</w:t><w:noBreakHyphen/><w:t>8</w:t><w:ruby><w:rt>{Run("0")}</w:rt><w:rubyBase>{Run("9")}</w:rubyBase></w:ruby></w:r></w:p>
            <w:tbl><w:sdt><w:sdtContent><w:tr><w:tc><w:sdt><w:sdtContent><w:p>{Run("cell")}</w:p></w:sdtContent></w:sdt></w:tc></w:tr></w:sdtContent></w:sdt></w:tbl>
            {(unknown is null ? "" : $"<w:p><w:{unknown}>{Run("4")}</w:{unknown}></w:p>")}
            """);
    }

    private static byte[] Relationships(string list) =>
        Utf8($"""<Relationships xmlns="{Schemas}/package/2006/relationships">{list}</Relationships>""");

    /// <summary>
    /// Builds a two-page OFD (Chinese fixed-layout) document. The second page has a bookmark, a seal image and text
    /// inside a composite object.
    /// </summary>
    public static byte[] Ofd(string firstPage = "", string inComposite = "")
    {
        static byte[] Part(string root, string content) => Utf8($"""<{root} xmlns="http://www.ofdspec.org/2016">{content}</{root}>""");
        var seal = new AsnWriter(AsnEncodingRules.DER);
        using (seal.PushSequence())
        using (seal.PushSequence())
        {
            seal.WriteCharacterString(UniversalTagNumber.IA5String, "png");
            seal.WriteOctetString(Png);
            seal.WriteInteger(40);
            seal.WriteInteger(40);
        }

        return Zip(
            ("OFD.xml", Part("OFD", "<DocBody><DocRoot>Doc/Document.xml</DocRoot><Signatures>/Signs.xml</Signatures></DocBody>")),
            ("Doc/Document.xml", Part("Document", """
                <CommonData><PageArea><PhysicalBox>0 0 210 297</PhysicalBox></PageArea><PublicRes>Res.xml</PublicRes></CommonData>
                <Pages><Page ID="1" BaseLoc="1.xml"/><Page ID="2" BaseLoc="2.xml"/></Pages>
                <Outlines><OutlineElem Title="许可证"><Actions><Action><Goto><Dest PageID="2"/></Goto></Action></Actions></OutlineElem></Outlines>
                """)),
            ("Doc/Res.xml", Part("Res", $"""
                <CompositeGraphicUnits><CompositeGraphicUnit ID="9"><Content>{inComposite}
                <TextObject Boundary="5 5 50 6" Size="4"><TextCode X="0" Y="4" DeltaX="g 2 4">安全生产许可证</TextCode></TextObject>
                </Content></CompositeGraphicUnit></CompositeGraphicUnits>
                """)),
            ("Doc/1.xml", Part("Page", $"<Content><Layer>{firstPage}</Layer></Content>")),
            ("Doc/2.xml", Part("Page", """
                <Content><Layer><CompositeObject ResourceID="9" Boundary="20 30 150 50" CTM="2 0 0 2 0 0"/></Layer></Content>
                """)),
            ("Signs.xml", Part("Signatures", """<Signature BaseLoc="Sign.xml"/>""")),
            ("Sign.xml", Part("Signature", """
                <SignedInfo><StampAnnot PageRef="2" Boundary="120 60 40 40"/></SignedInfo><SignedValue>Value.dat</SignedValue>
                """)),
            ("Value.dat", seal.Encode()));
    }

    public static byte[] PdfWithPassword()
    {
        using var output = new MemoryStream();
        using var pdf = new PdfSharp.Pdf.PdfDocument();
        pdf.AddPage();
        pdf.SecuritySettings.UserPassword = "test";
        pdf.Save(output);
        return output.ToArray();
    }

    public static byte[] Zip(params IEnumerable<(string Name, byte[] Content)> files)
    {
        using var stream = new MemoryStream();
        using (var zip = new ZipArchive(stream, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, content) in files)
            {
                using var entry = zip.CreateEntry(name, CompressionLevel.NoCompression).Open();
                entry.Write(content);
            }
        }

        return stream.ToArray();
    }

    private static byte[] Utf8(string text) => Encoding.UTF8.GetBytes(text);
}
