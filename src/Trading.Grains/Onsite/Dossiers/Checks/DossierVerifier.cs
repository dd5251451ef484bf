using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Records;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Dossiers;

/// <summary>
/// Verifies a dossier volume offline, using only its zip file. The numbers and ids of the checks must never change;
/// docs/concepts/onsite/dossiers.md lists them.
/// </summary>
public static class DossierVerifier
{
    /// <summary>The maximum errors listed per check.</summary>
    private const int MaxListedErrors = 20;

    private static readonly ImmutableArray<(string Id, string Chinese, string English, Func<DossierZipReader, CancellationToken, Task<string>> Run)> Checks =
    [
        ("paths", "没有路径越出卷宗", "all paths are unique and stay inside the dossier", (dossier, _) => Task.FromResult(VerifyPaths(dossier))),
        ("files-listed", "目录列明全部文件，不多不少", "the manifest lists every file, and no other", (dossier, _) => Task.FromResult(VerifyFileList(dossier))),
        ("files-digests", "每个文件的大小与摘要与目录一致", "each file has the size and SM3 the manifest says", VerifyFileDigests),
        ("centre-signed", "目录由交易中心签名", "the centre signed the manifest", (dossier, _) => Task.FromResult(VerifyCentreSignature(dossier))),
        ("countersigned", "目录经见证人员会签", "a member of the centre's staff countersigned the manifest",
            (dossier, _) => Task.FromResult(VerifyCountersignature(dossier))),
        ("records", "卷内档案通过全部核验", "the enclosed archives are valid and belong to this tender", VerifyArchives),
    ];

    /// <summary>Runs all checks. An exception caused by a malformed zip fails only the current check.</summary>
    public static async Task<ImmutableArray<ArchiveCheckResult>> VerifyAsync(DossierZipReader dossier, CancellationToken cancellation = default)
    {
        var results = ImmutableArray.CreateBuilder<ArchiveCheckResult>();
        foreach (var (id, chinese, english, run) in Checks)
        {
            var (outcome, detail) = (CheckOutcome.Held, "");
            try
            {
                detail = await run(dossier, cancellation);
            }
            catch (Exception e) when (ArchiveAssert.IsCausedByArchive(e))
            {
                (outcome, detail) = (
                    e is CheckDeferredException ? CheckOutcome.NotYet
                        : e is CheckNotApplicableException ? CheckOutcome.NotApplicable : CheckOutcome.Failed,
                    e.Message);
            }

            // Replace control characters: file names are untrusted, and the detail is printed to a terminal.
            results.Add(new ArchiveCheckResult(
                results.Count + 1, id, chinese, english, outcome,
                string.Concat(detail.Select(letter => char.IsControl(letter) ? '?' : letter))));
        }

        return results.ToImmutable();
    }

    private static string VerifyPaths(DossierZipReader dossier)
    {
        AssertNoErrors(
        [
            .. dossier.Entries.Where(entry => !DossierRecord.IsPlainPath(entry.FullName)).Select(entry => $"not a plain relative path: {entry.FullName}"),
            .. dossier.ByPath.Where(same => same.Count() > 1).Select(same => $"duplicate: {same.Key}"),
        ]);
        return Invariant($"{dossier.Entries.Length} paths");
    }

    private static string VerifyFileList(DossierZipReader dossier)
    {
        string[] listed =
        [
            .. dossier.Manifest.Files.Select(file => file.Path),
            DossierPaths.Manifest,
            .. dossier.Signed.Signatures.Skip(1).Take(1).Select(_ => DossierPaths.Countersigner)
        ];
        AssertNoErrors(
        [
            .. listed.Where(path => !dossier.ByPath.Contains(path)).Select(path => $"missing: {path}"),
            .. dossier.ByPath.Select(same => same.Key).Except(listed, StringComparer.Ordinal).Select(path => $"added: {path}"),
        ]);
        return Invariant($"{dossier.Manifest.Files.Length} files");
    }

    private static async Task<string> VerifyFileDigests(DossierZipReader dossier, CancellationToken cancellation)
    {
        var changed = new List<string>();
        foreach (var file in dossier.Manifest.Files.Where(file => dossier.ByPath.Contains(file.Path)))
        {
            if (!await IsAsListed(dossier, file, cancellation))
            {
                changed.Add($"changed: {file.Path}");
            }
        }

        AssertNoErrors(changed);
        return Invariant($"{dossier.Manifest.Files.Sum(file => file.Size):N0} bytes");
    }

    private static async Task<bool> IsAsListed(DossierZipReader dossier, ManifestFile file, CancellationToken cancellation)
    {
        try
        {
            await using var content = dossier.OpenFile(file.Path);
            return content.Length == file.Size && await Sm3.HashAsync(content, cancellation) == file.Sm3;
        }
        catch (InvalidDataException)
        {
            return false;
        }
    }

    private static string VerifyCentreSignature(DossierZipReader dossier) => VerifySignature(dossier, 0, DossierPaths.Certificates) + (dossier.Pinned is null
        ? "; the issuer certificates come from the dossier itself: supply the CA's own certificate to verify them"
        : "; verified against the supplied CA certificate");

    private static string VerifyCountersignature(DossierZipReader dossier) => dossier.Signed.Signatures switch
    {
        [] or [_] => throw new CheckDeferredException("the manifest was not yet countersigned when this copy was made"),
        [var centre, var person] when centre.Certificate != person.Certificate => VerifySignature(dossier, 1, DossierPaths.Countersigner),
        _ => throw new CheckFailedException("expected the centre's signature and one countersignature made with a different key"),
    };

    /// <summary>
    /// Verifies one of the manifest's signatures and its certificate. Certificates are validated as of the manifest's
    /// time, except that a countersigner's certificate issued later is validated as of its own start date.
    /// </summary>
    private static string VerifySignature(DossierZipReader dossier, int signature, string path)
    {
        var (certificate, manifest, bundled) = (dossier.Signer(signature, path), dossier.Manifest, dossier.CertificatesIn(path));
        Certificate[] issuers = [.. dossier.Pinned ?? [], .. bundled.Where(one => one.Id != certificate.Id && (dossier.Pinned is null || !one.IsSelfIssued))];
        var fault = new SignedText(dossier.Signed.Text, [dossier.Signed.Signatures[signature]]).Check(certificate.PublicKey)?.ToString()
            ?? CertificateChain.Check(
                certificate, issuers, signature > 0 && certificate.NotBefore > manifest.Time ? certificate.NotBefore : manifest.Time, CertificateUsage.Sign,
                allowTestOnly: dossier.Pinned?.Any(root => root.IsTestOnly) ?? true)?.ToString();
        ArchiveAssert.That(fault is null, () => $"the signature of {certificate.CommonName}: {fault}");
        var rules = dossier.CodeRules();
        using var scope = rules.Use();
        ArchiveAssert.Same(manifest.Centre, certificate.CreditCode, $"the credit code of {certificate.CommonName}");
        return $"{certificate.CommonName}, {manifest.Centre}" + (certificate.IsTestOnly ? ", issued by a TEST ONLY CA (仅供测试)" : "")
            + (rules.IsEmpty ? "" : $"; the centre added its own rules for credit codes: {rules}");
    }

    private static async Task<string> VerifyArchives(DossierZipReader dossier, CancellationToken cancellation)
    {
        var summaries = new List<string>();
        foreach (var file in dossier.Manifest.Files.Where(file => DossierFolders.Of(file.Path) == DossierFolder.Proof))
        {
            try
            {
                summaries.Add(Invariant($"{DossierPaths.TitleIn(file.Path)} {await VerifyArchive(dossier, file.Path, cancellation)} checks"));
            }
            catch (Exception e) when (ArchiveAssert.IsCausedByArchive(e))
            {
                throw new CheckFailedException($"{file.Path}: {e.Message}");
            }
        }

        if (summaries.Count > 0)
        {
            return string.Join(", ", summaries);
        }

        if (dossier.Manifest.Missing.Any(gap => gap.Code == DossierGaps.Record.Code))
        {
            throw new CheckDeferredException("the tender's archive was not yet closed; it will be in a supplement");
        }

        if (dossier.Manifest.Number > 1)
        {
            throw new CheckNotApplicableException("the archives are in an earlier part");
        }

        throw new CheckFailedException("the volume neither contains the tender's archive nor lists it as missing");
    }

    private static async Task<int> VerifyArchive(DossierZipReader dossier, string path, CancellationToken cancellation)
    {
        await using var zip = dossier.Spool();
        await using (var content = dossier.OpenFile(path))
        {
            await content.CopyToAsync(zip, cancellation);
        }

        using var record = ArchiveKinds.Open(zip, dossier.Spool, dossier.Pinned);
        var checks = 0;
        await foreach (var result in ArchiveVerifier.VerifyAsync(record).WithCancellation(cancellation))
        {
            ArchiveAssert.That(!result.IsFailed, () => Invariant($"check {result.Number} ({result.Id}) failed: {result.Detail}"));
            checks++;
        }

        ArchiveAssert.Same(dossier.Manifest.Tender, record.Manifest.Head.Project, "the archive's tender");
        ArchiveAssert.Same(dossier.Manifest.Centre, record.Centre, "the archive's centre");
        ArchiveAssert.That(
            !record.IsOfficer(dossier.CentreCertificate().Id),
            () => "the dossier was signed by an officer who acted in this archive, not by the centre");
        return checks;
    }

    private static void AssertNoErrors(IReadOnlyList<string> errors) =>
        ArchiveAssert.That(
            errors.Count == 0,
            () =>
                string.Join("; ", errors.Take(MaxListedErrors))
                + (errors.Count > MaxListedErrors ? Invariant($"; and {errors.Count - MaxListedErrors} more") : ""));

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
