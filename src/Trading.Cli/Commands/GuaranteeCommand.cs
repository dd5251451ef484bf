using System.CommandLine;
using System.Globalization;
using Trading.Cli.Files;
using Trading.Cli.Help;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Cli.Commands;

/// <summary>
/// Verifies an electronic guarantee offline against trusted CAs. Bidders use it before sealing a bid, and tenderees
/// before making a claim.
/// </summary>
internal sealed class GuaranteeCommand : CliCommand
{
    private readonly Argument<string> _file = CommonOptions.File("FILE.guarantee",
        "the guarantee file, with its signature and the issuer's certificate");
    private readonly Option<string[]> _issuers = CommonOptions.Many("--ca", "CA.crt", "a CA that you trust to have certified the guarantor");
    private readonly Option<string?> _tender = CommonOptions.Text("--tender", "NUMBER", "the expected tender number");
    private readonly Option<string?> _lot = CommonOptions.Text("--lot", "NUMBER", "the expected lot number");
    private readonly Option<string?> _beneficiary = CommonOptions.Text("--beneficiary", "CODE", "the tenderee's credit code");
    private readonly Option<string?> _applicant = CommonOptions.Text("--applicant", "CODE", "the bidder's credit code");
    private readonly Option<string?> _amount = CommonOptions.Text("--amount", "YUAN",
        "the deposit amount that the guarantee must cover");
    private readonly Option<string?> _valid = CommonOptions.Text("--valid-until", "YYYY-MM-DD", "the last day on which bids are valid");

    public GuaranteeCommand(CliEnvironment host)
        : base(
            host,
            "guarantee",
            "Verifies an electronic guarantee offline: its signature, issuer and coverage.",
            "trading guarantee bond.guarantee --ca ca.crt --tender E4403000001000123 --lot 1 --amount 200000 --valid-until 2027-04-12") =>
        Configure(_file, _issuers, _tender, _lot, _beneficiary, _applicant, _amount, _valid);

    protected override async Task RunAsync(ParseResult arguments, CancellationToken cancellation)
    {
        var path = arguments.GetRequiredValue(_file);
        var text = await InputFileReader.ReadTextAsync(path, cancellation, GuaranteeLetter.MaxBytes);
        if (!GuaranteeLetter.TryRead(text, out var letter))
        {
            throw new CliException(
                $"{path} is not a signed electronic guarantee (format guarantee/1); "
                + "ask the guarantor for the original file.");
        }

        var issuers = await KeyFileReader.ReadCertificatesAsync(Host, arguments.GetValue(_issuers)!, cancellation);
        if (issuers.IsEmpty)
        {
            throw UsageError("The guarantee's issuer was not verified; give a trusted CA certificate with --ca.");
        }

        var guarantee = letter.Record;
        Line("number", guarantee.Number);
        Line("guarantor", $"{guarantee.GuarantorName} {guarantee.Guarantor} ({Describe(guarantee.Kind)})");
        Line("for", $"tender {guarantee.Tender}, lot {guarantee.Lot}");
        Line("applicant", guarantee.Applicant);
        Line("beneficiary", guarantee.Beneficiary);
        Line(
            "amount",
            $"{new Money(guarantee.AmountFen)} yuan, {(guarantee.Payable == GuaranteePayable.OnDemand ? "payable on demand" : "payable on a condition")}");
        Line(
            "in force",
            string.Create(
                CultureInfo.InvariantCulture,
                $"{guarantee.From.UtcDateTime:yyyy-MM-dd'T'HH:mm'Z'} to {guarantee.Until.UtcDateTime:yyyy-MM-dd'T'HH:mm'Z'}"));

        // Any expected term that was not given on the command line defaults to the value in the guarantee letter
        // itself.
        var terms = new GuaranteeTerms(
            new TenderId(arguments.GetValue(_tender) ?? guarantee.Tender),
            new LotId(arguments.GetValue(_lot) ?? guarantee.Lot),
            [new PartyId(arguments.GetValue(_beneficiary) ?? guarantee.Beneficiary)],
            AmountOf(arguments) ?? new Money(guarantee.AmountFen),
            guarantee.Time > guarantee.From ? guarantee.Time : guarantee.From,
            DayOf(arguments) ?? BeijingDay.Of(guarantee.Until.AddMilliseconds(-1)));
        var found = GuaranteeCheck.Check(
            new PartyId(arguments.GetValue(_applicant) ?? guarantee.Applicant), Digest.OfUtf8(text), text, terms,
            issuers, letter.Issuer.IsTestOnly, (_, _) => false);
        if (found.Fault is { } fault)
        {
            throw new CliException($"{path} is not a valid guarantee for the deposit: {Describe(fault)}.");
        }

        Host.Out.WriteLine("holds: the guarantor signed it, payable on demand and irrevocable");
        Host.Out.WriteLine(
            "not checked: whether the guarantor's certificate was revoked, or the guarantee was withdrawn");
        if (letter.Issuer.IsTestOnly)
        {
            Host.Warn("the guarantor's certificate is TEST ONLY: the guarantee is not valid for a real bid.");
        }

        void Line(string name, string value) => Host.Out.WriteLine($"{name,-12} {value}");
    }

    private Money? AmountOf(ParseResult arguments) => arguments.GetValue(_amount) is not { } text ? null
        : Money.TryParse(text, out var amount) ? amount : throw UsageError(
            $"--amount must be an amount in yuan such as 200000.00, not '{text}'.");

    private DateOnly? DayOf(ParseResult arguments) => arguments.GetValue(_valid) is not { } text ? null
        : DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day
        : throw UsageError($"--valid-until must be a date such as 2027-04-12, not '{text}'.");

    private static string Describe(GuarantorKind kind) => kind switch
    {
        GuarantorKind.Bank => "bank",
        GuarantorKind.FinanceCompany => "finance company",
        GuarantorKind.Insurer => "insurer",
        _ => "guarantee company",
    };

    private static string Describe(GuaranteeFault fault) => fault switch
    {
        GuaranteeFault.SignatureWrong => "its signature does not match the certificate that it contains",
        GuaranteeFault.IssuerNotTrusted =>
            "the signer's certificate does not chain to a CA given with --ca, was not valid at signing, "
            + "or does not belong to the guarantor",
        GuaranteeFault.LotOther => "it is for another tender or lot",
        GuaranteeFault.BeneficiaryOther => "its beneficiary differs from --beneficiary",
        GuaranteeFault.ApplicantOther => "its applicant differs from --applicant",
        GuaranteeFault.Conditional => "it is conditional or revocable",
        GuaranteeFault.AmountShort => "it covers less than the deposit",
        GuaranteeFault.PeriodShort => "it expires before the bid validity period ends",
        _ => "it cannot be read",
    };
}
