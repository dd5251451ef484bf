using System.ComponentModel;
using System.Diagnostics;

namespace Trading.Parsing;

/// <summary>One run of LibreOffice, started by a worker, with a new profile in a private folder.</summary>
internal sealed record OfficeJob(string Program, string Folder, ParserBudget Limits)
{
    private const int CannotExecute = 126;
    private const int NotFound = 127;

    internal static readonly (string Path, string Name, string Value)[] Settings =
    [
        ("Common/Security/Scripting", "DisableMacrosExecution", "true"),
        ("Common/Security/Scripting", "MacroSecurityLevel", "3"),
        ("Common/Security/Scripting", "DisableActiveContent", "true"),
        ("Common/Security/Scripting", "BlockUntrustedRefererLinks", "true"),
        ("Writer/Content/Update", "Link", "0"), // In Writer, 0 means never update links.
        ("Calc/Content/Update", "Link", "1"), // In Calc, 1 means never update links.
        ("Writer/Content/Update", "Field", "false"),
        ("Common/Filter/PDF/Export", "ExportFormFields", "false"),
    ];

    public static bool Run(Stream document, OfficeJob job, Stream pdf)
    {
        // Choose the import filter from the first byte, so that LibreOffice cannot auto-detect HTML or another format
        // in a file that claims to be a Word file.
        var filter = document.ReadByte() switch { 'P' => "MS Word 2007 XML", 0xD0 => "MS Word 97", '{' => "Rich Text Format", _ => null };
        document.Position = 0;
        try
        {
            return filter is not null && job.Convert(document, filter, pdf);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or Win32Exception)
        {
            throw new ParserUnavailableException($"LibreOffice could not run: {e.Message}");
        }
    }

    internal static void WriteProfile(string profile, IEnumerable<(string Path, string Name, string Value)> settings)
    {
        Directory.CreateDirectory($"{profile}/user");
        File.WriteAllLines($"{profile}/user/registrymodifications.xcu",
        [
            """<oor:items xmlns:oor="http://openoffice.org/2001/registry">""",
            .. settings.Select(one =>
                $"""<item oor:path="/org.openoffice.Office.{one.Path}"><prop oor:name="{one.Name}"><value>{one.Value}</value></prop></item>"""),
            "</oor:items>",
        ]);
    }

    private bool Convert(Stream document, string filter, Stream pdf)
    {
        // Start a new process group, so that the server can kill LibreOffice if this worker dies. If the server dies
        // instead, the worker deletes the folder and kills the group as it exits.
        LinuxNativeMethods.SetProcessGroup(0, 0);
        AppDomain.CurrentDomain.ProcessExit += (_, _) =>
        {
            OfficeConverter.Remove(Folder);
            LinuxNativeMethods.Signal(-Environment.ProcessId, LinuxNativeMethods.KillSignal);
        };
        Prepare(document);
        var start = new ProcessStartInfo(Program,
        [
            $"-env:UserInstallation=file://{Folder}/profile", "--headless", "--norestore", "--nolockcheck", $"--infilter={filter}",
            "--convert-to", "pdf:writer_pdf_Export", "--outdir", Folder, $"{Folder}/document",
        ])
        {
            WorkingDirectory = Folder, RedirectStandardInput = true, RedirectStandardOutput = true,
            Environment = { ["HOME"] = Folder, ["TMPDIR"] = Folder, ["TMP"] = Folder, ["TEMP"] = Folder },
        };
        Sandbox.Enter(Folder, Path.GetDirectoryName(Program)!, Limits);
        using var office = Process.Start(start)!;
        office.StandardInput.Close();
        office.StandardOutput.BaseStream.CopyTo(Stream.Null);
        office.WaitForExit();
        if (office.ExitCode is CannotExecute or NotFound or ExitStatus.Interrupted or ExitStatus.Killed or ExitStatus.Terminated)
        {
            throw new ParserUnavailableException($"LibreOffice exited with code {office.ExitCode}.");
        }

        if (office.ExitCode != 0 || new FileInfo($"{Folder}/document.pdf") is not { Exists: true, Length: > 0, LinkTarget: null } result)
        {
            return false;
        }

        using var converted = result.OpenRead();
        converted.CopyTo(pdf);
        return true;
    }

    private void Prepare(Stream document)
    {
        if (!OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(Folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }

        WriteProfile($"{Folder}/profile", Settings);
        using var input = File.Create($"{Folder}/document");
        document.CopyTo(input);
    }
}
