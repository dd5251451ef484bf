using System.CommandLine;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Trading.Cli.Files;
using Trading.Cli.Help;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Cli.Commands;

/// <summary>
/// Creates, shows and signs a consortium agreement offline, and adds it to the bid's opening list (the summary read out
/// at the bid opening).
/// </summary>
internal sealed class ConsortiumCommand : CliCommand
{
    private readonly Argument<string> _file = CommonOptions.File("FILE.consortium", "the agreement file, which each member signs in turn");
    private readonly Option<string[]> _members = CommonOptions.Many(
        "--member", "CODE:PERCENT:NAME:WORK", "writes a new agreement of these members, the leader first");
    private readonly Option<string?> _tender = CommonOptions.Text("--tender", "T", "with --member: the tender's number");
    private readonly Option<string?> _lot = CommonOptions.Text("--lot", "L", "with --member: the lot's number");
    private readonly Option<string?> _key = CommonOptions.Text("--key", "sign.key", "signs it with this private key (PEM)");
    private readonly Option<string?> _certificate = CommonOptions.Text("--cert", "sign.crt", "the certificate of that key");
    private readonly Option<string?> _list = CommonOptions.Text("--list", "list.json",
        "the opening list to add the agreement to, once all members have signed");
    private readonly Option<string?> _output = CommonOptions.Text(
        "--output", "OUT.json", "with --list: the list with the agreement, to be sealed as part summary", "-o");
    private readonly Option<string[]> _passphrases = CommonOptions.Passphrases();
    private readonly Option<bool> _force = CommonOptions.Force();

    public ConsortiumCommand(CliEnvironment host)
        : base(
            host,
            "consortium",
            "Creates, shows and signs a consortium agreement offline, and adds it to an opening list (bid summary form).",
            "trading consortium joint.consortium --tender E4403000001000123 --lot 1 \\\n"
            + "  --member 91440300708461136T:60:甲公司:道路 --member 914403001922038216:40:乙公司:照明\n"
            + "trading consortium joint.consortium --key sign.key --cert sign.crt\n"
            + "trading consortium joint.consortium --list list.json -o joint-list.json") =>
        Configure(_file, _members, _tender, _lot, _key, _certificate, _list, _output, _passphrases, _force);

    protected override async Task RunAsync(ParseResult arguments, CancellationToken cancellation)
    {
        var (path, isNew, force) = (arguments.GetRequiredValue(_file), arguments.GetValue(_members)!.Length > 0, arguments.GetValue(_force));
        var (key, certificate, list, output) = (
            arguments.GetValue(_key),
            arguments.GetValue(_certificate),
            arguments.GetValue(_list),
            arguments.GetValue(_output));
        if (key is null != certificate is null
            || list is null != output is null
            || isNew != arguments.GetValue(_tender) is not null
            || isNew != arguments.GetValue(_lot) is not null)
        {
            throw UsageError(
                "These options must be used together: --member with --tender and --lot; --key with --cert; "
                + "--list with --output.");
        }

        var agreement = isNew ? CreateAgreement(arguments)
            : ConsortiumAgreement.TryRead(await InputFileReader.ReadTextAsync(path, cancellation), out var read) ? read
            : throw new CliException(
                $"{path} is not a valid consortium agreement file (format consortium/1); ask for the original file.");
        if (key is not null)
        {
            agreement = await SignAsync(agreement, key, certificate!, arguments, cancellation);
        }

        if (isNew || key is not null)
        {
            await WriteAsync(path, Encoding.UTF8.GetBytes(agreement.ToFile()), force || !isNew, cancellation);
        }

        var unsignedCount = PrintAgreement(agreement);
        if (list is not null)
        {
            AtomicOutputFile.CheckNotAnInput(output!, path, list);
            await WriteAsync(
                output!,
                unsignedCount == 0
                    ? await AddToListAsync(list, agreement, cancellation)
                    : throw new CliException(
                        "Not every member has signed the consortium agreement, "
                        + "so a bid that includes it would be invalid."),
                force,
                cancellation);
            Host.Out.WriteLine($"{output} is the opening list with the agreement: {agreement.Record.Members[0].Code} seals it as part summary");
        }
    }

    private ConsortiumAgreement CreateAgreement(ParseResult arguments)
    {
        var now = Host.Time.GetUtcNow();
        try
        {
            return ConsortiumAgreement.Of(new ConsortiumRecord(
                arguments.GetValue(_tender)!,
                arguments.GetValue(_lot)!,
                [.. arguments.GetValue(_members)!.Select(ParseMember)],
                now.AddTicks(-(now.Ticks % TimeSpan.TicksPerMillisecond))));
        }
        catch (RecordException e)
        {
            throw UsageError($"An agreement needs 2 to {ConsortiumRecord.MostMembers} distinct members whose shares total 100: {e.Message}");
        }
    }

    private static AgreedMember ParseMember(string text) =>
        text.Normalize().Split(':', 4, StringSplitOptions.TrimEntries) is [var code, var percent, var name, var work]
        && CreditCode.IsValid(code) && int.TryParse(percent, NumberStyles.None, CultureInfo.InvariantCulture, out var share)
            ? new AgreedMember(code, name, share, work)
            : throw UsageError($"--member must have the form CODE:PERCENT:NAME:WORK, with a whole percentage, not '{text}'.");

    private async Task<ConsortiumAgreement> SignAsync(
        ConsortiumAgreement agreement,
        string keyPath,
        string certificatePath,
        ParseResult arguments,
        CancellationToken cancellation)
    {
        var certificate = await KeyFileReader.ReadCertificateAsync(Host, certificatePath, cancellation);
        if (agreement.Record.Members.All(member => member.Code != certificate.CreditCode))
        {
            throw new CliException(
                $"{certificatePath} does not belong to any member of the consortium; nothing was signed.");
        }

        var key = await KeyFileReader.ReadKeyAsync(
            Host,
            keyPath,
            await Passphrases.ReadAsync(Host, arguments.GetValue(_passphrases)!, cancellation),
            cancellation);
        var signed = agreement.With(key, certificate);
        return signed.SignerOf(certificate.CreditCode!) is not null ? signed
            : throw new CliException($"{certificatePath} is not a signing certificate for the private key {keyPath}; nothing was signed.");
    }

    /// <summary>Prints the agreement and returns the number of missing signatures.</summary>
    private int PrintAgreement(ConsortiumAgreement agreement)
    {
        Host.Out.WriteLine(
            $"tender {agreement.Record.Tender}, lot {agreement.Record.Lot}; the first member is the leader, "
            + "and all members are jointly and severally liable");
        var unsignedCount = 0;
        foreach (var member in agreement.Record.Members)
        {
            var signer = agreement.SignerOf(member.Code);
            unsignedCount += signer is null ? 1 : 0;
            Host.Out.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{member.Code} {member.Share,3} %  {(signer is null ? "not signed" : "signed"),-10}  {member.Name}: {member.Work}"));
            if (signer?.NotAfter < Host.Time.GetUtcNow())
            {
                Host.Warn($"the certificate of {member.Code} has expired; it must be valid when the bid is received.");
            }
        }

        return unsignedCount;
    }

    private static async Task<byte[]> AddToListAsync(string path, ConsortiumAgreement agreement, CancellationToken cancellation)
    {
        try
        {
            using var list = JsonDocument.Parse(await InputFileReader.ReadTextAsync(path, cancellation));
            return SealedConsortiumAgreement.AddTo(list.RootElement, agreement.ToFile());
        }
        catch (Exception e) when (e is JsonException or CanonicalJsonException or InvalidOperationException or ArgumentException)
        {
            throw new CliException(
                $"{path} is not an opening list (bid summary form): expected a JSON object with unique property names "
                + "and string or integer values.");
        }
    }

    private async Task WriteAsync(string path, byte[] content, bool replaces, CancellationToken cancellation)
    {
        AtomicOutputFile.CheckOutputPath(path, replaces);
        await using var file = AtomicOutputFile.Create(Host, path, replaces);
        await file.Stream.WriteAsync(content, cancellation);
        await file.CommitAsync(cancellation);
    }
}
