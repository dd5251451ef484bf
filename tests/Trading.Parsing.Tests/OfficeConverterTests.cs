using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using UglyToad.PdfPig;

namespace Trading.Parsing.Tests;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class OfficeConverterTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public OfficeConverterTests() => _listener.Start();

    public void Dispose()
    {
        _listener.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [LibreOfficeFact]
    public async Task A_binary_word_file_is_converted_and_other_content_is_not()
    {
        await File.WriteAllBytesAsync($"{_folder}/plan.docx", PathologicalFileBuilder.Docx(PathologicalFileBuilder.Paragraph("施工组织设计")));
        using var office = Process.Start(
            "soffice", [$"-env:UserInstallation=file://{_folder}/profile", "--convert-to", "doc", "--outdir", _folder, $"{_folder}/plan.docx"]);
        await office.WaitForExitAsync();

        using var pdf = await Convert(await File.ReadAllBytesAsync($"{_folder}/plan.doc"));

        Assert.Equal("施工组织设计", pdf!.GetPage(1).Text);
        Assert.Null(await Convert([.. "<html>plan</html>"u8]));
        Assert.Null(await Convert(PathologicalFileBuilder.All["style.docx"]()[..300]));
    }

    [LibreOfficeFact]
    public async Task Linked_pictures_are_not_loaded()
    {
        const string Drawing = "http://schemas.openxmlformats.org/drawingml/2006";
        await File.WriteAllBytesAsync($"{_folder}/local.png", PathologicalFileBuilder.Png(99));
        var pictures = string.Concat(Enumerable.Range(0, 2).Select(i =>
            $"<w:p><w:r><w:drawing><inline xmlns='{Drawing}/wordprocessingDrawing' xmlns:a='{Drawing}/main' xmlns:p='{Drawing}/picture'>"
            + $"<extent cx='900000' cy='900000'/><a:graphic><a:graphicData uri='{Drawing}/picture'><p:pic><p:blipFill>"
            + $"<a:blip r:link='r{i}'/></p:blipFill></p:pic></a:graphicData></a:graphic></inline></w:drawing></w:r></w:p>"));
        var links = PathologicalFileBuilder.Links("image", $"file://{_folder}/local.png", $"http://{_listener.LocalEndpoint}/remote.png");

        using var pdf = await Convert(PathologicalFileBuilder.Docx(PathologicalFileBuilder.Paragraph("plan") + pictures, ("word/_rels/document.xml.rels", links)));

        Assert.Contains("plan", pdf!.GetPage(1).Text, StringComparison.Ordinal);
        Assert.DoesNotContain(pdf.GetPage(1).GetImages(), image => image.WidthInSamples == 99);
        Assert.False(_listener.Pending());
    }

    /// <summary>Runs without the sandbox and the security settings, each of which would also stop the link.</summary>
    [LibreOfficeFact]
    public async Task The_link_setting_alone_keeps_a_linked_file_out()
    {
        const string Odf = "urn:oasis:names:tc:opendocument:xmlns";
        await File.WriteAllTextAsync($"{_folder}/linked.txt", "linked");
        await File.WriteAllTextAsync($"{_folder}/plan.fodt", $"""
            <?xml version="1.0"?>
            <office:document xmlns:office="{Odf}:office:1.0" xmlns:text="{Odf}:text:1.0" xmlns:xlink="http://www.w3.org/1999/xlink"
            office:mimetype="application/vnd.oasis.opendocument.text"><office:body><office:text><text:section text:name="s">
            <text:section-source xlink:href="file://{_folder}/linked.txt" text:filter-name="Text"/><text:p>stored</text:p>
            </text:section></office:text></office:body></office:document>
            """);
        var link = OfficeJob.Settings.Single(one => one is { Path: "Writer/Content/Update", Name: "Link" });

        Assert.Equal("stored", await TextWith(link.Value));
        Assert.Equal("linked", await TextWith("2"));

        async Task<string> TextWith(string value)
        {
            OfficeJob.WriteProfile($"{_folder}/profile", [link with { Value = value }, ("Common/Security/Scripting", "MacroSecurityLevel", "0")]);
            using var office = Process.Start("soffice",
                [$"-env:UserInstallation=file://{_folder}/profile", "--convert-to", "txt:Text", "--outdir", _folder, $"{_folder}/plan.fodt"]);
            await office.WaitForExitAsync();
            return (await File.ReadAllTextAsync($"{_folder}/plan.txt")).Trim();
        }
    }

    [Fact]
    [System.Runtime.Versioning.SupportedOSPlatform("linux")]
    public async Task The_converter_process_ends_when_its_worker_is_killed_and_the_conversion_is_retried()
    {
        var (program, output) = ($"{_folder}/office", new MemoryStream());
        await File.WriteAllTextAsync(program, """
            #!/bin/bash
            if [ -e tried ]; then pwd >document.pdf; else : >tried; kill -9 $PPID; sleep 180; fi
            """);
        File.SetUnixFileMode(program, UnixFileMode.UserRead | UnixFileMode.UserExecute);

        var conversion = OfficeConverter.Find(program)!.ToPdf(new ParserQueue(), new MemoryStream([.. "PK"u8]), output, default);

        Assert.True(await conversion.WaitAsync(TimeSpan.FromMinutes(2)));
        Assert.False(Directory.Exists(System.Text.Encoding.UTF8.GetString(output.ToArray()).Trim()));
    }

    [Fact]
    [System.Runtime.Versioning.SupportedOSPlatform("linux")]
    public async Task The_converter_runs_with_resource_limits_and_no_network_in_a_temporary_in_memory_folder()
    {
        var (program, output) = ($"{_folder}/office", new MemoryStream());
        await File.WriteAllTextAsync(program, $$"""
            #!/bin/bash
            { pwd; stat -f -c %T .; ulimit -St; : >/dev/tcp/127.0.0.1/{{((IPEndPoint)_listener.LocalEndpoint).Port}} || echo offline; } >document.pdf
            """);
        File.SetUnixFileMode(program, UnixFileMode.UserRead | UnixFileMode.UserExecute);

        Assert.True(await OfficeConverter.Find(program)!.ToPdf(new ParserQueue(), new MemoryStream([.. "PK"u8]), output, default));

        var lines = System.Text.Encoding.UTF8.GetString(output.ToArray()).Trim().Split('\n');
        Assert.Equal(["tmpfs", "70", "offline"], lines[1..]);
        Assert.False(Directory.Exists(lines[0]));
    }

    private static async Task<PdfDocument?> Convert(byte[] document)
    {
        using var pdf = new MemoryStream();
        return await OfficeConverter.Find("soffice")!.ToPdf(new ParserQueue(), new MemoryStream(document), pdf, default)
            ? PdfDocument.Open(pdf.ToArray()) : null;
    }
}
