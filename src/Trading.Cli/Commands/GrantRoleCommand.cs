using System.CommandLine;
using Trading.Cli.Help;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Cli.Commands;

/// <summary>Grants a role (授予角色) as the security administrator, for one centre or for all.</summary>
internal sealed class GrantRoleCommand : ServerCommand
{
    private static readonly string[] Roles = [.. Enum.GetNames<Role>().Select(name => name.ToLowerInvariant())];

    private readonly Option<string> _party = CommonOptions.Required("--of", "CODE", "the party to which the person belongs");
    private readonly Option<string> _person = CommonOptions.Required(
        "--person", "SM3", "the person's signing certificate: the SM3 of its key, as pages show it");
    private readonly Option<string> _role = CommonOptions.Required("--role", "ROLE", "such as reception, organisation, attestation, finance, supervisor");
    private readonly Option<string?> _centre = CommonOptions.Text(
        "--centre",
        "DIVISION",
        "the division code of the centre for which the role is granted, or all (default: the first centre)");

    public GrantRoleCommand(CliEnvironment host)
        : base(
            host,
            "grant",
            "Grants a role to a person (security administrators only).",
            "trading grant --server https://bid.example.gov.cn --of 12350181MB0000000X --person 4f0a… --role reception \\\n"
            + "  --centre 350181 --key sign.key --cert sign.crt") =>
        Configure([_party, _person, _role, _centre, .. Connection.All]);

    protected override async Task Execute(ParseResult arguments, CancellationToken cancellation)
    {
        var role = Array.IndexOf(Roles, arguments.GetRequiredValue(_role).Replace("_", "", StringComparison.Ordinal).ToLowerInvariant());
        if (role < 0)
        {
            throw UsageError($"--role must be one of {string.Join(", ", Roles)}.");
        }

        var (party, person) = (PartyId.Create(arguments.GetRequiredValue(_party)), Digest.Parse(arguments.GetRequiredValue(_person)));
        var centre = arguments.GetValue(_centre) is { } named ? CentreId.Create(named) : (CentreId?)null;
        var identity = await Connection.IdentityAsync(arguments, cancellation);
        using var client = await Connection.OpenAsync(arguments, identity, Role.SecurityAdministrator, cancellation);
        PrintResponse(await client.GrantRole(party, person, Enum.GetValues<Role>()[role], centre: centre, cancellation: cancellation));
    }
}
