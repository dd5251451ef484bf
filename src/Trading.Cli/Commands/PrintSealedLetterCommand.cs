using System.CommandLine;
using Trading.Cli.Files;
using Trading.Cli.Help;
using Trading.Cli.Letters;
using Trading.Client;
using Trading.Connectors.Devices;
using Trading.Grains.Rounds;
using Trading.Grains.Selections;
using Trading.Grains.Shell;

namespace Trading.Cli.Commands;

/// <summary>
/// Prints the confidential result letters of expert draws and agency selections (密封打印). Run it on the printer's
/// computer. Decrypting a letter needs two key shares, which their holders encrypt to this computer's key, so no other
/// computer has both. Each copy is printed once, and the names are never displayed or stored unencrypted.
/// </summary>
internal sealed class PrintSealedLetterCommand : ServerCommand
{
    private readonly Option<string?> _draw = CommonOptions.Text(
        "--draw", "D", "the draw's number (default: print every letter pending for your key until interrupted)");
    private readonly Option<string?> _selection = CommonOptions.Text("--selection", "S", "instead of --draw: an agency selection's number");
    private readonly Option<string> _key = CommonOptions.Required("--encrypt-key", "encrypt.key", "the private key that decrypts the two key shares");
    private readonly Option<string?> _printer = CommonOptions.Text("--printer", "URL", "the printer, such as ipp://192.168.1.20/ipp/print");
    private readonly Option<string?> _folder = CommonOptions.Text("--folder", "FOLDER",
        "instead of --printer: a folder for sealed files that both key-share holders open together");
    private readonly Option<string?> _font = CommonOptions.Text("--font", "FILE", "a font with Chinese characters, if the bundled font lacks some");
    private readonly Option<long?> _pause = CommonOptions.Number("--pause", "polling interval in seconds (default: 5)", 1, 3_600);

    public PrintSealedLetterCommand(CliEnvironment host)
        : base(
            host,
            "letter",
            "Prints the confidential result letters of expert draws and agency selections, once the centre and the supervisor approve.",
            "trading letter --server https://bid.example.gov.cn --key sign.key --cert sign.crt --encrypt-key encrypt.key \\\n"
            + "  --printer ipp://192.168.1.20/ipp/print") =>
        Configure([_draw, _selection, _key, _printer, _folder, _font, _pause, .. Connection.All]);

    protected override async Task Execute(ParseResult arguments, CancellationToken cancellation)
    {
        var (draw, selection) = (arguments.GetValue(_draw), arguments.GetValue(_selection));
        if (draw is not null && selection is not null)
        {
            throw UsageError("Give either --draw or --selection; see: trading letter --help");
        }

        using var http = new HttpClient { MaxResponseContentBufferSize = IppPrinter.MaxResponseBytes, Timeout = TimeSpan.FromMinutes(1) };
        var printer = CreatePrinter(arguments, http);
        var fonts = ChineseFontLocator.Find(arguments.GetValue(_font));
        var identity = await Connection.IdentityAsync(arguments, cancellation);
        var key = await KeyFileReader.ReadKeyAsync(
            Host,
            arguments.GetRequiredValue(_key),
            await Connection.PassphrasesAsync(arguments, cancellation),
            cancellation);
        using var client = await Connection.OpenAsync(arguments, identity, Role.Printer, cancellation);

        // Let the server choose the role, because a computer set up before version 1.5 has the attestation role.
        client.Role = null;
        var service = new SealedLetterPrintService(client, key, fonts, printer, Host.Time);
        if ((draw ?? selection) is { } id)
        {
            var outcome = draw is null ? service.PrintApproved(SelectionId.Create(id), cancellation) : service.PrintApproved(DrawId.Create(id), cancellation);
            Host.Out.WriteLine(await outcome ?? throw new CliException(
                "No sealed letter of draw results is waiting for this computer's key. The centre and the supervisor "
                + "must both choose this computer for printing on the draw's page."));
            return;
        }

        while (true)
        {
            await RunOrWarnAsync(() => PrintPendingAsync(client, service, cancellation));
            await Task.Delay(TimeSpan.FromSeconds(arguments.GetValue(_pause) ?? 5), Host.Time, cancellation);
        }
    }

    /// <summary>
    /// Prints all pending letters of expert draws and agency selections. If a letter fails, a warning is shown and the
    /// remaining letters are still printed.
    /// </summary>
    private async Task PrintPendingAsync(CentreClient client, SealedLetterPrintService service, CancellationToken cancellation)
    {
        foreach (var view in (await client.Draws(cancellation)).Where(view => view.Void is null && service.IsPending(view.Letter)))
        {
            await RunOrWarnAsync(() => Show(service.PrintApproved(view.Id, cancellation)));
        }

        foreach (var view in (await client.Selections(cancellation)).Where(view => view.Failed is null && service.IsPending(view.Letter)))
        {
            await RunOrWarnAsync(() => Show(service.PrintApproved(view.Id, cancellation)));
        }

        async Task Show(Task<string?> printing)
        {
            if (await printing is { } outcome)
            {
                Host.Out.WriteLine(outcome);
            }
        }
    }

    private async Task RunOrWarnAsync(Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception e) when (e is CliException or HttpRequestException or CentreRefusedException
            or KeyDeviceException { Error: KeyDeviceError.NoDevice })
        {
            Host.Warn($"printing a letter failed and will be retried: {e.Message}");
        }
    }

    private ILetterPrinter CreatePrinter(ParseResult arguments, HttpClient http)
    {
        switch (arguments.GetValue(_printer), arguments.GetValue(_folder))
        {
            case ({ } url, null):
                return Uri.TryCreate(url, UriKind.Absolute, out var printer)
                    && printer.Scheme is "ipp" or "ipps" or "http" or "https"
                    && printer.UserInfo.Length == 0
                    ? new IppPrinter(Host, http, printer)
                    : throw UsageError(
                        $"{url} is not a valid printer URL; use one such as ipp://192.168.1.20/ipp/print.");
            case (null, { } folder):
                return Directory.Exists(folder)
                    ? new SealedFilePrinter(Host, folder)
                    : throw new CliException($"There is no folder {folder}; create it first.");
            default:
                throw UsageError("Give either --printer or --folder; see: trading letter --help");
        }
    }
}
