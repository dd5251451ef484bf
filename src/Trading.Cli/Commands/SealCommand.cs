using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using System.Text;
using Trading.Cli.Files;
using Trading.Cli.Help;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;

namespace Trading.Cli.Commands;

/// <summary>
/// Encrypts (seals) a bid file on the bidder's own computer. With <c>--from-record</c>, reproduces an earlier sealed
/// file byte for byte from its saved secrets.
/// </summary>
internal sealed class SealCommand : CliCommand
{
    private readonly Argument<string> _file = CommonOptions.File("FILE", "the file to seal");
    private readonly Option<string?> _tender = CommonOptions.Text("--tender", "T", "the tender's number");
    private readonly Option<string?> _lot = CommonOptions.Text("--lot", "L", "the lot's number");
    private readonly Option<string?> _part = CommonOptions.Text(
        "--part", "P", "all, summary, qualify, technical, price, names or reserve");

    private readonly Option<string?> _bidder = CommonOptions.Text("--bidder", "CODE", "the bidder's 统一社会信用代码");
    private readonly Option<string?> _successor = CommonOptions.Text(
        "--successor", "CODE", "the credit code of the bidder's legal successor, if --bidder-cert was issued to the successor");

    private readonly Option<long?> _version = CommonOptions.Number(
        "--version", "the bid's version, higher with each replacement", 1, SealLimits.Version);

    private readonly Option<Digest?> _opening = CommonOptions.Base64("--opening", "SM3 of the opening policy, base64");
    private readonly Option<string?> _release = CommonOptions.Text(
        "--release", "bidder|escrow", "whether the custodians may open it without the bidder (default: bidder)");

    private readonly Option<string[]> _bidderCerts = CommonOptions.Many(
        "--bidder-cert", "C.crt", "the bidder's encryption certificates: primary key, backup key, recovery key");

    private readonly Option<string[]> _custodianCerts = CommonOptions.Many(
        "--custodian-cert", "C1.crt", "the custodians' encryption certificates, in the policy's order");

    private readonly Option<long?> _threshold = CommonOptions.Number(
        "--threshold", "how many custodians must take part", SealLimits.FewestCustodians, SealLimits.Custodians);

    private readonly Option<string?> _policy = CommonOptions.Text(
        "--policy", "FILE", "the tender's policy/1, instead of --opening, --release, --custodian-cert and --threshold");

    private readonly Option<string?> _terms = CommonOptions.Text(
        "--terms", "FILE", "the tender's sealing terms, used to validate an opening list (part summary) and its price");

    private readonly Option<string?> _bill = CommonOptions.Text(
        "--bill", "FILE", "with --terms: the bid's priced bill, or the package with it; the opening list's price is compared with its total");

    private readonly Option<string[]> _names = CommonOptions.Many(
        "--own-name", "NAME", "for a blind-scored technical bid (暗标): staff names and phone numbers to search for, besides the names in your certificates");

    private readonly Option<string?> _credit = CommonOptions.Text(
        "--credit", "FILE", "public credit lists saved from the centre's /api/credit/entries; warns if they list the bidder");

    private readonly Option<bool> _isPriceMeant = new("--price-is-meant")
    {
        Description = "accept the price even if it is far from the ceiling or the bill total"
    };
    private readonly Option<string> _output = CommonOptions.Required("--output", "OUT.bidseal", "the sealed file", "-o");
    private readonly Option<string?> _record = CommonOptions.Text(
        "--record", "OUT.seal.json", "the seal record: keep it, never upload it (default: beside the output)");

    private readonly Option<string?> _fromRecord = CommonOptions.Text(
        "--from-record", "R.seal.json",
        "reproduce the same sealed file from its seal record; no other sealing options are needed");

    private readonly Option<string[]> _passphrases = CommonOptions.Passphrases();
    private readonly Option<bool> _force = CommonOptions.Force();

    public SealCommand(CliEnvironment host)
        : base(
            host,
            "seal",
            "Encrypts a bid file. Decrypting it requires both the bidder's key and the keys of a quorum of key custodians.",
            "trading seal bid.zip --tender E4403000001000123 --lot 1 --part all --bidder 91440300708461136T \\\n"
            + "  --version 1 --policy policy.txt --bidder-cert encrypt.crt --bidder-cert spare.crt \\\n"
            + "  --passphrase-file phrase.txt -o bid.bidseal --record bid.seal.json\n"
            + "trading seal bid.zip --from-record bid.seal.json --passphrase-file phrase.txt -o again.bidseal") =>
        Configure(
            _file, _tender, _lot, _part, _bidder, _successor, _version, _opening, _release, _bidderCerts, _custodianCerts,
            _threshold, _policy, _terms, _bill, _names, _credit, _isPriceMeant, _output, _record, _fromRecord, _passphrases, _force);

    protected override async Task RunAsync(ParseResult arguments, CancellationToken cancellation)
    {
        var path = arguments.GetRequiredValue(_file);
        var output = arguments.GetRequiredValue(_output);
        var force = arguments.GetValue(_force);
        var phrases = await Passphrases.ReadAsync(Host, arguments.GetValue(_passphrases)!, cancellation);
        AtomicOutputFile.CheckOutputPath(output, force);
        await using var file = InputFileReader.Open(path);
        if (arguments.GetValue(_fromRecord) is { } fromRecord)
        {
            CheckOnlyFromRecord(arguments);
            AtomicOutputFile.CheckNotAnInput(output, path, fromRecord);
            var original = await KeyFileReader.ReadSealRecordAsync(fromRecord, phrases, cancellation);
            await SealAgainAsync(file, path, original, output, force, cancellation);
            return;
        }

        var recordPath = arguments.GetValue(_record) ?? DefaultRecordPath(output);
        AtomicOutputFile.CheckOutputPath(recordPath, force);
        AtomicOutputFile.CheckNotAnInput(output, path, recordPath);
        AtomicOutputFile.CheckNotAnInput(recordPath, path);
        var request = await BuildRequestAsync(arguments, cancellation);

        await CheckContentAsync(request, path, arguments, cancellation);
        if (arguments.GetValue(_credit) is { } credit)
        {
            await CreditSelfCheck.PrintWarnings(Host, credit, request.Bidder, cancellation);
        }

        await using var sealedFile = AtomicOutputFile.Create(Host, output, force);
        var record = await SealAsync(request, SealSecrets.Draw(Host.Entropy), file, sealedFile, cancellation);
        await using var recordFile = AtomicOutputFile.Create(Host, recordPath, force, isSecret: true);
        var text = phrases.First is { } phrase
            ? SealRecordFile.Write(record, phrase, Host.Entropy)
            : SealRecordFile.Write(record);
        await recordFile.Stream.WriteAsync(Encoding.UTF8.GetBytes(text), cancellation);
        if (request.Part is SealPart.All or SealPart.Price)
        {
            await BidPackageInspector.PrintSummary(Host, path, cancellation);
        }

        // Save the seal record, which holds the encryption secrets, before the sealed file, so that a crash cannot
        // leave a sealed file without its secrets.
        await recordFile.CommitAsync(cancellation);
        await sealedFile.CommitAsync(CancellationToken.None);
        PrintResult(record, path, output);
        Host.Out.WriteLine($"seal record: {recordPath} (keep it, and never upload it)");
        if (phrases.First is null)
        {
            Host.Warn(
                $"{recordPath} is not encrypted (protected only by file mode 0600); "
                + "give --passphrase-file to encrypt it.");
        }
    }

    /// <summary>
    /// Checks a file before it is sealed for problems that would otherwise appear only after the bid opening, when the
    /// bidder can no longer fix them.
    /// </summary>
    private async Task CheckContentAsync(SealRequest request, string path, ParseResult arguments, CancellationToken cancellation)
    {
        if (request.Part == SealPart.Summary && arguments.GetValue(_terms) is { } terms)
        {
            await new OpeningListCheck(terms, arguments.GetValue(_bill)).CheckAsync(path, request.Lot, arguments.GetValue(_isPriceMeant), cancellation);
        }
        else if (request.Part == SealPart.Technical && arguments.GetValue(_policy) is { } policy
            && BidEnvelopeParts.IsBlind((await KeyFileReader.ReadPolicyAsync(policy, cancellation)).Policy.Parts))
        {
            await BidPackageInspector.PrintBlindBidWarnings(
                Host, path, [request.Bidder, .. request.BidderCertificates.Select(one => one.CommonName), .. arguments.GetValue(_names)!],
                cancellation);
        }
    }

    private async Task<SealRequest> BuildRequestAsync(ParseResult arguments, CancellationToken cancellation)
    {
        var bidderPaths = arguments.GetValue(_bidderCerts)!;
        var request = new SealRequest
        {
            Tender = Require(arguments, _tender),
            Lot = Require(arguments, _lot),
            Part = SealWords.ParsePart(Require(arguments, _part))
                ?? throw UsageError("--part must be all, summary, qualify, technical, price, names or reserve."),
            Bidder = Require(arguments, _bidder),
            Version = Require(arguments, _version),
            Opening = default,
            Threshold = 0,
            BidderCertificates = bidderPaths.Length > 0
                ? await ReadRecipientsAsync(bidderPaths, cancellation)
                : throw Missing("--bidder-cert"),
            CustodianCertificates = [],
        };
        request = arguments.GetValue(_policy) is { } policy
            ? await ApplyPolicyAsync(request, policy, arguments, cancellation)
            : request with
            {
                Opening = Require(arguments, _opening),
                Threshold = (int)Require(arguments, _threshold),
                Release = arguments.GetValue(_release) is { } word
                    ? SealWords.ParseRelease(word) ?? throw UsageError("--release must be bidder or escrow.")
                    : SealRelease.Bidder,
                CustodianCertificates = arguments.GetValue(_custodianCerts) is { Length: > 0 } paths
                    ? await ReadRecipientsAsync(paths, cancellation)
                    : throw Missing("--custodian-cert"),
            };
        foreach (var (certificate, path) in request.BidderCertificates.Zip(bidderPaths))
        {
            if (certificate.CreditCode is { } code && code != request.Bidder && code != arguments.GetValue(_successor))
            {
                throw UsageError(
                    $"{path} is a certificate of {code}, not of the bidder {request.Bidder}; "
                    + "specify the bidder's own certificate.");
            }
        }

        return request.Fault() is { } fault ? throw UsageError(fault) : request;
    }

    /// <summary>
    /// Fills in the encryption request from the tender's published opening policy. The policy supplies its own digest,
    /// the custodians, the number of custodians needed to decrypt, and the key release mode.
    /// </summary>
    private async Task<SealRequest> ApplyPolicyAsync(
        SealRequest request, string path, ParseResult arguments, CancellationToken cancellation)
    {
        Option[] replaced = [_opening, _release, _custodianCerts, _threshold];
        if (replaced.FirstOrDefault(option => IsGiven(arguments, option)) is { } other)
        {
            throw UsageError($"{other.Name} is already set by the --policy file; omit it.");
        }

        var (policy, digest) = await KeyFileReader.ReadPolicyAsync(path, cancellation);
        if (policy.Tender != request.Tender)
        {
            throw UsageError(
                $"{path} is the opening policy of tender {policy.Tender}, not of {request.Tender}; "
                + "check --policy and --tender.");
        }

        if (!policy.Lots.Contains(request.Lot) || !policy.Parts.Contains(SealWords.Of(request.Part)))
        {
            throw UsageError(
                $"{path} is for the lots {string.Join(", ", policy.Lots)} and the parts "
                + $"{string.Join(", ", policy.Parts)}; choose --lot and --part from these.");
        }

        return request with
        {
            Opening = digest,
            Threshold = policy.Threshold.Needed,
            Release = policy.Escrow ? SealRelease.Escrow : SealRelease.Bidder,
            CustodianCertificates = [.. policy.Custodians.Select(c => c.ReadEncryptCertificate())],
        };
    }

    private async Task SealAgainAsync(
        FileStream file, string path, SealRecord original, string output, bool force, CancellationToken cancellation)
    {
        await using var sealedFile = AtomicOutputFile.Create(Host, output, force);
        var record = await SealAsync(original.Request, original.Secrets, file, sealedFile, cancellation);
        if (record.PlaintextDigest != original.PlaintextDigest)
        {
            throw new CliException($"{path} is not the file that was sealed; give the same file, unchanged.");
        }

        if (record.FileDigest != original.FileDigest)
        {
            throw new CliException(
                "The original sealed file cannot be reproduced, so it does not follow the format specification. "
                + $"Sealing again gives the SM3 hash {record.FileDigest}, but the seal record has "
                + $"{original.FileDigest}.");
        }

        await sealedFile.CommitAsync(cancellation);
        PrintResult(record, path, output);
        Host.Out.WriteLine("the resealed file matches the digest in the seal record");
    }

    private Task<SealRecord> SealAsync(
        SealRequest request, SealSecrets secrets, FileStream file, AtomicOutputFile output, CancellationToken cancellation) =>
        ConsoleProgress.RunAsync(
            Host,
            "sealing",
            2 * PaddedPlaintext.LengthFor(file.Length),
            progress => Sealer.SealAsync(request, secrets, file, output.Stream, progress, cancellation: cancellation));

    private void PrintResult(SealRecord record, string path, string output)
    {
        var test = record.Request.BidderCertificates.Concat(record.Request.CustodianCertificates).Any(
            c => c.IsTestOnly);
        Host.Out.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
                $"sealed {path} ({record.Length} bytes) to {output} ({record.FileLength} bytes)"));
        Host.Out.WriteLine($"SM3 {record.FileDigest}");
        if (test)
        {
            Host.Warn("the file was encrypted for TEST ONLY certificates (仅供测试).");
        }
    }

    private void CheckOnlyFromRecord(ParseResult arguments)
    {
        Option[] others =
        [
            _tender, _lot, _part, _bidder, _successor, _version, _opening, _release, _bidderCerts, _custodianCerts, _threshold,
            _policy, _terms, _bill, _names, _record,
        ];
        if (others.FirstOrDefault(option => IsGiven(arguments, option)) is { } other)
        {
            throw UsageError($"{other.Name} is already set by the seal record; omit it with --from-record.");
        }
    }

    private async Task<ImmutableArray<Certificate>> ReadRecipientsAsync(
        string[] paths, CancellationToken cancellation)
    {
        var certificates = await KeyFileReader.ReadCertificatesAsync(Host, paths, cancellation);
        foreach (var (certificate, path) in certificates.Zip(paths))
        {
            KeyFileReader.CheckIsForEncryption(certificate, path);
        }

        return certificates;
    }

    private static string DefaultRecordPath(string output) =>
        (output.EndsWith(".bidseal", StringComparison.Ordinal) ? output[..^".bidseal".Length] : output) + ".seal.json";

    private static bool IsGiven(ParseResult arguments, Option option) =>
        arguments.GetResult(option) is { Implicit: false };

    private static string Require(ParseResult arguments, Option<string?> option) =>
        arguments.GetValue(option) ?? throw Missing(option.Name);

    private static T Require<T>(ParseResult arguments, Option<T?> option)
        where T : struct =>
        arguments.GetValue(option) ?? throw Missing(option.Name);

    private static CliException Missing(string option) =>
        UsageError($"{option} is missing; see: trading seal --help");
}
