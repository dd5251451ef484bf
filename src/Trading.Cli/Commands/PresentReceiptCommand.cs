using System.CommandLine;
using System.Globalization;
using Trading.Cli.Help;
using Trading.Client;
using Trading.Grains.Acts;
using Trading.Grains.Outages;

namespace Trading.Cli.Commands;

/// <summary>Presents saved receipts to the centre, which answers whether it still has each one's act.</summary>
internal sealed class PresentReceiptCommand : ServerCommand
{
    private readonly Argument<string> _file = CommonOptions.File("FILE", "one or more receipts");

    public PresentReceiptCommand(CliEnvironment host)
        : base(
            host,
            "present",
            "Presents receipts to the centre. One whose action was lost pauses its procedure and goes to the supervisor.",
            "trading present offer.receipt --server https://bid.example.gov.cn --key sign.key --cert sign.crt") =>
        Configure([_file, .. Connection.All]);

    protected override async Task Execute(ParseResult arguments, CancellationToken cancellation)
    {
        var file = await SavedReceiptsFile.ReadAsync(arguments.GetRequiredValue(_file), cancellation);
        var identity = await Connection.IdentityAsync(arguments, cancellation);
        using var client = await Connection.OpenAsync(arguments, identity, role: null, cancellation);

        // The role makes no difference, but a user with several must name one.
        var allowed = CommandDefinition.Of(typeof(PresentReceipt)).By.Roles;
        client.Role = allowed.Intersect((await client.Me(cancellation)).Roles).DefaultIfEmpty(allowed[0]).First();
        foreach (var receipt in file.Receipts)
        {
            var name = string.Create(CultureInfo.InvariantCulture, $"{receipt.Id}, received {receipt.Received:u}");
            try
            {
                await client.PresentReceipt(receipt, cancellation);
                Host.Out.WriteLine($"lost: {name}; the supervisor has been told");
            }
            catch (CentreRefusedException e) when (e.Problem.Code == nameof(OutageRefusal.NothingLost))
            {
                Host.Out.WriteLine($"holds: {name}; nothing is missing");
            }
        }
    }
}
