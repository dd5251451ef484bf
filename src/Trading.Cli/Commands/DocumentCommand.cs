using System.CommandLine;
using System.Globalization;
using Trading.Cli.Files;
using Trading.Cli.Help;
using Trading.Documents;
using Trading.Grains.Packages;
using Trading.Parsing;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.TimeStamps;

namespace Trading.Cli.Commands;

internal sealed class DocumentCommand : Command
{
    public DocumentCommand(CliEnvironment host)
        : base("document", "Checks the electronic seals (电子签章) of PDF and OFD files.") => Add(new DocumentVerifyCommand(host));
}

/// <summary>Verifies the electronic seals of PDF and OFD files offline, and prints the result for each seal.</summary>
internal sealed class DocumentVerifyCommand : CliCommand
{
    private readonly Argument<string[]> _files = new("FILE")
    {
        Description = "one or more sealed PDF or OFD files", HelpName = "FILE", Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string[]> _issuers = CommonOptions.Many("--ca", "CA.crt",
        "a trusted root or intermediate CA certificate; every signer must then chain to a given root");

    private readonly Option<string[]> _stampIssuers = CommonOptions.Many("--stamp-ca", "CA.crt",
        "the certificate of a trusted timestamp authority or its CA; each file then needs its timestamp; needs --ca");

    public DocumentVerifyCommand(CliEnvironment host)
        : base(
            host,
            "verify",
            "Verifies electronic seals in PDF and OFD files offline; exits with code 0 only if every file has a seal and is intact.",
            "trading document verify award.pdf\ntrading document verify report.ofd --ca root.crt --stamp-ca tsa.crt") =>
        Configure(_files, _issuers, _stampIssuers);

    protected override async Task RunAsync(ParseResult arguments, CancellationToken cancellation)
    {
        var issuers = await ArchiveCheckRunner.ReadTrustedRoots(arguments.GetValue(_issuers), cancellation);
        var authorities = await KeyFileReader.ReadBundlesAsync<StampCertificate>(
            arguments.GetValue(_stampIssuers)!, pem => StampCertificate.ReadAll(pem), "a certificate", cancellation);
        var trust = issuers is not null ? new SealTrust(issuers, issuers.Any(issuer => issuer.IsTestOnly)) { StampIssuers = authorities }
            : authorities.Count == 0 ? null : throw UsageError("--stamp-ca needs --ca.");
        var failures = new List<string>();
        foreach (var path in arguments.GetRequiredValue(_files))
        {
            await using var file = InputFileReader.Open(path);
            if (file.Length > DocumentVerifier.MaximumBytes)
            {
                throw new CliException($"{path} is larger than {DocumentVerifier.MaximumBytes >> 30} GiB.");
            }

            var digest = await Sm3.HashAsync(file, cancellation);
            var verdict = await ParserQueue.Requests.VerifySeals(file, trust, cancellation);
            var failure = FindFailure(verdict, path, file, needsTimestamp: authorities.Count > 0);
            Print($"{path}: {failure ?? verdict.Status.English()}");
            Print($"  SM3 {digest}");
            Print(verdict);
            failures.AddRange(failure is null ? [] : [$"{path}: {failure}"]);
        }

        Print(
            trust is null
                ? "The signers' identities were not checked: specify trusted CA certificates with --ca."
                : "Certificate revocation was checked only against the revocation lists (CRLs) embedded in each document.");
        if (failures.Count > 0)
        {
            throw new CliException(failures.Count == 1 ? $"{failures[0]}." : $"{failures.Count} files failed verification.");
        }
    }

    private static string? FindFailure(DocumentVerdict verdict, string path, Stream file, bool needsTimestamp)
    {
        if (verdict.Status == SealStatus.Unreadable)
        {
            return $"Not a readable PDF or OFD file: {ExplainUnreadable(path, file)}";
        }

        if (verdict.Status != SealStatus.Intact)
        {
            return verdict.Status.English();
        }

        if (verdict.Seals.Any(seal => seal.CertificateFault is not null))
        {
            return "Seals intact, but a certificate is not accepted";
        }

        if (needsTimestamp && verdict.Seals[^1].Timestamp is not { IsTrusted: true })
        {
            return "Seals intact, but without a trusted timestamp";
        }

        return null;
    }

    private static string ExplainUnreadable(string path, Stream file)
    {
        file.Position = 0;
        return file.ReadByte() switch
        {
            -1 => "it is empty",
            _ when path.EndsWith(".docx", StringComparison.OrdinalIgnoreCase) =>
                "it is a Word file, which carries no electronic seal",
            '%' or 'P' => "it is incomplete, damaged or protected by a password, or exceeds the parsing limits",
            _ => "its format is not recognised",
        };
    }

    private void Print(DocumentVerdict verdict)
    {
        if (verdict.Number is not null)
        {
            Print($"  {verdict.Title}, number {verdict.Number}");
        }

        foreach (var seal in verdict.Seals)
        {
            string?[] facts =
            [
                seal.Signer, seal.Certificate?.CreditCode, FormatBeijingTime(seal.Time),
                seal.Detail ?? "intact", Describe(seal.CertificateFault), seal.Certificate?.IsTestOnly == true ? "TEST ONLY" : null,
                seal.IsPartial ? "the seal covers the pages but not all other content of the file" : null,
            ];
            Print($"  {(seal.Role is null ? "seal over the file" : $"issuer ({seal.Role})")}: {string.Join(", ", facts.Where(fact => fact is [_, ..]))}");
            if (seal.Status != SealStatus.Unsupported)
            {
                Print($"    {(seal.Role is null ? $"{Describe(seal.Timestamp)}; " : "")}{Describe(seal.Revocation)}");
            }
        }

        foreach (var place in verdict.EmptyPlaces)
        {
            Print($"  issuer ({place.Role}): {place.Name}, no seal");
        }
    }

    /// <summary>
    /// Prints a line with control characters replaced by spaces, so that names read from an untrusted file cannot send
    /// escape sequences to the terminal.
    /// </summary>
    private void Print(string line) => Host.Out.WriteLine(string.Concat(
        line.Select(c => char.GetUnicodeCategory(c) is UnicodeCategory.Control or UnicodeCategory.Format ? ' ' : c)));

    private static string? FormatBeijingTime(DateTimeOffset? time) =>
        time?.ToOffset(TimeSpan.FromHours(8)).ToString("yyyy-MM-dd HH:mm:ss zzz", CultureInfo.InvariantCulture);

    private static string Describe(SealTimestamp? timestamp) => timestamp switch
    {
        null => "no timestamp",
        { Time: null } => "a timestamp that could not be confirmed",
        _ => $"timestamped {FormatBeijingTime(timestamp.Time)} by {timestamp.Authority}{(timestamp.IsTrusted ? "" : ", whose identity is not confirmed (--stamp-ca)")}",
    };

    private static string Describe(SealRevocation? revocation) => revocation switch
    {
        null => "revocation not checked",
        { RevokedAt: not null } => $"revoked {FormatBeijingTime(revocation.RevokedAt)}",
        _ => $"not on the CRL of {FormatBeijingTime(revocation.ListTime)}{(revocation.WasOverdue ? ", which was out of date at the time of signing" : "")}",
    };

    private static string? Describe(CertificateFault? fault) => fault switch
    {
        null => null,
        CertificateFault.Expired => "the certificate had expired",
        CertificateFault.Revoked => "the certificate had been revoked",
        CertificateFault.NotYetValid => "the certificate was not yet valid",
        CertificateFault.WrongIssuer or CertificateFault.BadSignature =>
            "the certificate does not chain to an SM2 root given with --ca; include any intermediate CA certificates",
        _ => $"the certificate is not accepted ({fault})",
    };
}
