using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;

namespace Trading.Web.Platform.Identity;

/// <summary>
/// An additional centre of this installation: section <c>Centres:DIVISION</c>, where DIVISION is its division code of 6, 9 or 12 digits.
/// </summary>
public sealed record AdditionalCentreOptions
{
    public const string Section = "Centres";

    /// <summary>The centre's name on pages and notices. Required.</summary>
    public string Name { get; init; } = "";

    /// <summary>The centre's telephone number.</summary>
    public string Phone { get; init; } = "";

    /// <summary>
    /// Credit code of the authority that handles complaints by default. If empty, any supervisor of this centre may
    /// handle them.
    /// </summary>
    public string Authority { get; init; } = "";

    /// <summary>Default account number for deposits.</summary>
    public string Account { get; init; } = "";

    /// <summary>The holder of the bank account for deposits. If empty, the centre's name is used.</summary>
    public string AccountName { get; init; } = "";

    /// <summary>The bank that holds the account.</summary>
    public string Bank { get; init; } = "";

    /// <summary>
    /// This centre's trading system identifier (交易系统标识码). If empty, the centre shares the first centre's identifier and
    /// its sequence of deal codes.
    /// </summary>
    public string Operator { get; init; } = "";

    /// <summary>Reads all centres from the settings. The sections <c>Centre</c> and <c>Exchange</c> define the first one.</summary>
    /// <param name="division">The first centre's division code; empty if it has none.</param>
    /// <exception cref="InvalidDataException">An entry is invalid.</exception>
    internal static InstalledCentres Read(IConfiguration configuration, CentreOptions first, string division)
    {
        var all = ImmutableArray.CreateBuilder<InstalledCentre>();
        all.Add(new InstalledCentre(null, division, first.Name, first.Phone)
        {
            Authority = AuthorityOf("Centre", first.Authority),
            Account = AccountOf(first.Account, first.AccountName, first.Bank, first.Name),
        });
        foreach (var (code, one) in Entries(configuration))
        {
            var section = $"{Section}:{code}";
            if (!CentreId.IsCode(code) || !Regions.IsPrefix(code[..6]) || code == division)
            {
                throw new InvalidDataException(
                    $"{section} is not a valid additional centre: expected a unique division code of 6, 9 or 12 digits.");
            }

            if (string.IsNullOrWhiteSpace(one.Name))
            {
                throw new InvalidDataException($"{section}:Name is missing. Every centre needs a name.");
            }

            if (one.Operator.Length > 0 && !CreditCode.IsValid(one.Operator))
            {
                throw new InvalidDataException($"{section}:Operator is not a valid credit code.");
            }

            all.Add(new InstalledCentre(new CentreId(code), code, one.Name, one.Phone)
            {
                Authority = AuthorityOf(section, one.Authority),
                Account = AccountOf(one.Account, one.AccountName, one.Bank, one.Name),
                Operator = one.Operator,
            });
        }

        return new InstalledCentres(all.ToImmutable());
    }

    /// <summary>Returns the configured entries with their codes, without validating them.</summary>
    internal static IEnumerable<(string Code, AdditionalCentreOptions Centre)> Entries(IConfiguration configuration) =>
        configuration.GetSection(Section).GetChildren().Select(one => (one.Key, one.Get<AdditionalCentreOptions>() ?? new AdditionalCentreOptions()));

    private static PartyId? AuthorityOf(string section, string code) => code.Length == 0 ? null
        : CreditCode.IsValid(code) ? new PartyId(code) : throw new InvalidDataException($"{section}:Authority is not a valid credit code.");

    private static CentreBankAccount? AccountOf(string number, string name, string bank, string centre) =>
        number.Length == 0 ? null : new CentreBankAccount(name.Length > 0 ? name : centre, number, bank);
}
