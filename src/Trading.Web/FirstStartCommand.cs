using Trading.Grains.Parties;
using Trading.Grains.Settings;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Web.Platform.Identity;

namespace Trading.Web;

/// <summary>
/// <c>--first-start</c>: prints the checklist for a first start with certificates from real CAs, using <c>--data</c> and the other
/// settings. It creates only the key folder. The administrators' private keys are never needed on the server.
/// </summary>
internal static class FirstStartCommand
{
    private const string Flag = "--first-start";

    public static bool IsRequested(string[] args) => args.Contains(Flag);

    /// <returns>0 if the centre can be started; 1 if something is missing.</returns>
    public static int Run(string[] args, TextWriter output, TimeProvider time)
    {
        var options = CentreHostBuilder.OptionsOf([.. args.Where(arg => arg != Flag)]);
        if (KeyFolder.IsInitialized(options.KeyFolder))
        {
            output.WriteLine($"{options.Data} already contains a centre; --first-start applies only to a new one.");
            return 0;
        }

        var isReady = true;
        foreach (var (description, error) in CheckPrerequisites(options, time.GetUtcNow()))
        {
            isReady &= error is null;
            output.WriteLine($"[{(error is null ? 'x' : ' ')}] {description}{(error is null ? "" : $"\n    {error}")}");
        }

        if (PhoneNumber.IsPlaceholder(options.Phone))
        {
            output.WriteLine("Note: Centre:Phone is not set. Set it now, or enter the service telephone on /admin/system before the first notice.");
        }

        output.WriteLine(isReady
            ? $"Everything is ready. Start the centre with the same settings. Its three administrators log in at {options.Origin}/login with their own keys, and their dashboards show the next steps."
            : "Fix the unchecked items and run this command again.");
        return isReady ? 0 : 1;
    }

    /// <summary>
    /// Checks the prerequisites of the first start. Returns each prerequisite's description and error message; the
    /// error is null if the prerequisite is met.
    /// </summary>
    private static IEnumerable<(string What, string? Fault)> CheckPrerequisites(CentreOptions options, DateTimeOffset now)
    {
        yield return (
            "The test CA is off.",
            options.TestCa
                ? "Set Centre:TestCa to false; otherwise test certificates are trusted alongside real ones."
                : null);
        yield return ("The centre's name and address are set.",
            options.Name == new CentreOptions().Name ? "Set Centre:Name. It is stored permanently in the centre's registration."
            : options.Origin?.StartsWith("https://", StringComparison.Ordinal) != true
                ? "Set Centre:Origin to the https address at which people log in."
                : null);

        var issuers = Try(() => CentreKeys.ReadIssuers(options.Issuers).ToArray(), out var issuersError) ?? [];
        yield return ("The trusted CAs are configured.",
            issuersError
                ?? (issuers.Length == 0
                    ? "Put their certificates, up to the root, in one folder as .crt files, and set Centre:Issuers to that folder."
                    : null));

        using var rules = Try(() => new OperatorCreditCodeRules(options), out var rulesError);
        if (rules?.Rules.IsEmpty != true)
        {
            yield return ($"{CreditCodeRules.FileName} is valid.", rulesError);
        }

        var centre = (Certificate?)null;
        foreach (var (name, usage, description) in new[]
        {
            ("centre.sign", CertificateUsage.Sign, "signs for the centre"), ("centre.encrypt", CertificateUsage.Encrypt, "decrypts for the centre"),
            (CentreKeys.Log, CertificateUsage.Sign, "signs the public log"),
        })
        {
            var pair = Try(() => new KeyFolder(options.KeyFolder).LoadPair(name), out var error);
            centre ??= pair.Certificate;
            yield return ($"{name}: the key pair that {description}.", error ?? CheckCertificate(pair.Certificate, usage, centre, issuers, now));
        }

        var people = new List<Certificate>();
        foreach (var (_, file, _) in CentreKeys.Administrators)
        {
            var path = Path.Combine(options.KeyFolder, $"{file}.sign.crt");
            var certificate = Try(() => File.Exists(path) ? KeyFolder.Read(path, Certificate.FromPem)
                : throw new InvalidDataException($"Save the file issued by the CA as {path}."), out var error);
            yield return ($"{file}: the administrator's certificate (the administrator keeps the private key).",
                error ?? (people.Any(one => one.Id == certificate!.Id || IsSamePerson(one, certificate, options.Name))
                    ? $"{certificate!.HolderName} already holds another administrator role. The three administrators must be different people."
                    : CheckCertificate(certificate!, CertificateUsage.Sign, centre, issuers, now)));
            if (certificate is not null)
            {
                people.Add(certificate);
            }
        }
    }

    /// <summary>
    /// Whether two certificates belong to the same person. It compares the holders' names, as the rules for granting
    /// roles do. Certificates issued in the centre's name never match, because they identify no individual.
    /// </summary>
    private static bool IsSamePerson(Certificate one, Certificate other, string centre) =>
        TakenCertificate.Of(one).Name is var name && name == TakenCertificate.Of(other).Name && !name.StartsWith(centre, StringComparison.Ordinal);

    private static string? CheckCertificate(
        Certificate certificate, CertificateUsage usage, Certificate? centre, Certificate[] issuers, DateTimeOffset now)
    {
        if (certificate.CreditCode is null)
        {
            return "No rule finds a credit code in the certificate. Examine it with `trading keys inspect`; "
                + $"if the code is there, add a rule for its CA to {CreditCodeRules.FileName} in the Centre:Issuers folder.";
        }

        if (centre is not null && certificate.CreditCode != centre.CreditCode)
        {
            return $"The certificate belongs to {certificate.CreditCode}, but the centre's credit code is {centre.CreditCode}.";
        }

        if (CitizenIdNumber.IsIn(certificate))
        {
            return "The certificate contains an identity number, which archives would publish. Ask the CA for one without it.";
        }

        if (CertificateChain.Check(certificate, issuers, now, usage) is { } error)
        {
            return $"The certificate is not accepted: {error}.";
        }

        return null;
    }

    private static T? Try<T>(Func<T> read, out string? error)
    {
        try
        {
            error = null;
            return read();
        }
        catch (Exception e) when (e is IOException or InvalidDataException or UnauthorizedAccessException)
        {
            error = e.Message;
            return default;
        }
    }
}
