using System.CommandLine;
using System.Globalization;
using Trading.Cli.Files;
using Trading.Cli.Help;
using Trading.Grains.Dossiers;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Cli.Commands;

/// <summary>Offline commands for dossiers (现场记录卷宗).</summary>
internal sealed class DossierCommand : Command
{
    public DossierCommand(CliEnvironment host)
        : base("dossier", "Checks the dossier of a tender (现场记录卷宗).") => Add(new DossierVerifyCommand(host));
}

/// <summary>Verifies dossier volumes offline.</summary>
internal sealed class DossierVerifyCommand : CliCommand
{
    private readonly Argument<string> _part = CommonOptions.File("FILE", "a volume or a supplement, as the centre gave it");
    private readonly Option<string?> _before = CommonOptions.Text("--after", "FILE", "the preceding part, which the supplement must directly follow");
    private readonly Option<string?> _receipt = CommonOptions.Text("--receipt", "FILE", "the centre's receipt for the copy; must match this part");
    private readonly Option<string?> _centre = CommonOptions.Text(
        "--centre", "CENTRE.crt", "the certificate that signed the receipt, if the centre has since changed its key");
    private readonly Option<string[]> _roots = CommonOptions.Many("--ca", "CA.crt",
        "a trusted root CA certificate; only certificates that chain to it are accepted");

    public DossierVerifyCommand(CliEnvironment host)
        : base(
            host,
            "verify",
            "Verifies a dossier volume or supplement and the archives in it offline; exits with code 0 only if no check fails.",
            "trading dossier verify E4403000001000123-001-1.dossier.zip --ca root.crt\n"
            + "trading dossier verify E4403000001000123-001-2.dossier.zip --after E4403000001000123-001-1.dossier.zip --receipt copy.txt") =>
        Configure(_part, _before, _receipt, _centre, _roots);

    protected override async Task RunAsync(ParseResult arguments, CancellationToken cancellation)
    {
        var path = arguments.GetRequiredValue(_part);
        using var dossier = Open(path, await ArchiveCheckRunner.ReadTrustedRoots(arguments.GetValue(_roots), cancellation));
        var results = await DossierVerifier.VerifyAsync(dossier, cancellation);
        foreach (var result in results)
        {
            Host.Out.WriteLine(ArchiveCheckRunner.FormatResult(result));
        }

        if (results.FirstOrDefault(result => result.IsFailed) is { } failed)
        {
            throw new CliException(
                Invariant($"{path} failed verification: check {failed.Number} ({failed.Id}) failed, {failed.Detail}."));
        }

        var manifest = dossier.Manifest;
        Host.Out.WriteLine(Invariant($"tender {manifest.Tender}, lot {manifest.Lot}, part {manifest.Number}, SM3 {dossier.Signed.Sm3()}"));
        Host.Out.WriteLine(
            manifest.Missing.IsEmpty
                ? "the manifest declares that nothing is missing"
                : "the manifest declares that these are missing: "
                    + string.Join("; ", manifest.Missing.Select(gap => $"{gap.Text} ({gap.Code})")));
        if (arguments.GetValue(_before) is { } before)
        {
            Host.Out.WriteLine(
                DigestOf(before) == manifest.Follows
                    ? $"it follows {before}"
                    : throw new CliException(
                        $"{path} does not follow {before}: "
                        + "its manifest does not name that file as the previous part of the dossier."));
        }

        if (arguments.GetValue(_receipt) is { } receipt)
        {
            var (signed, copy) = await InputFileReader.ReadAsync(
                receipt, "a receipt for a dossier copy", ReadReceipt, cancellation);
            var centre = arguments.GetValue(_centre) is { } other
                ? await InputFileReader.ReadAsync(other, "a certificate", Certificate.FromPem, cancellation)
                : dossier.CentreCertificate();
            Host.Out.WriteLine(
                copy.Dossier != dossier.Signed.Sm3()
                    ? throw new CliException(
                        $"{receipt} is the receipt for a different part of the dossier, not for {path}.")
                : signed.Check(centre.PublicKey) is { } fault
                    ? throw new CliException(
                        $"{receipt} fails signature verification with the centre's certificate ({fault}); "
                        + "if the centre has changed its key, supply the new certificate with --centre.")
                : Invariant($"copied for {copy.Authority} by {copy.Paper}, {copy.Time:u}"));
        }
    }

    private static (SignedText Signed, DossierCopyRecord Copy) ReadReceipt(string text)
    {
        var signed = SignedText.ParseFile(text);
        return (signed, DossierCopyRecord.Parse(signed.Text));
    }

    private static Digest DigestOf(string path)
    {
        using var part = Open(path, roots: null);
        try
        {
            return part.Signed.Sm3();
        }
        catch (Exception e) when (e is InvalidDataException or FormatException or ArgumentException)
        {
            throw Unreadable(path, e);
        }
    }

    private static DossierZipReader Open(string path, IReadOnlyCollection<Certificate>? roots)
    {
        try
        {
            return DossierZipReader.Open(InputFileReader.Open(path), ArchiveCheckRunner.CreateTempFile, roots);
        }
        catch (Exception e) when (e is InvalidDataException or IOException)
        {
            throw Unreadable(path, e);
        }
    }

    private static CliException Unreadable(string path, Exception cause) => new($"{path} is not a readable dossier: {cause.Message}");

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
