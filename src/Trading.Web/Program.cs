using Trading.Web;
using Trading.Web.Demo;
using Trading.Web.Startup;

return await CentreHostBuilder.RunReportingErrors(() => CommandLinePreflight.Run(args, Console.Out, Console.Error, Run));

static async Task<int> Run(string[] args)
{
    var demo = DemoOptions.Read(args);
    if (demo.IsDemo)
    {
        return await DemoRunner.Run(demo, Console.Out, TimeProvider.System);
    }

    if (KeyRotationCommand.IsRequested(args))
    {
        return KeyRotationCommand.Run(args, Console.Out, Console.Error, TimeProvider.System);
    }

    if (StorageMaintenanceCommand.IsRequested(args))
    {
        return StorageMaintenanceCommand.Run(args, Console.Out, Console.Error, TimeProvider.System);
    }

    if (FirstStartCommand.IsRequested(args))
    {
        return FirstStartCommand.Run(args, Console.Out, TimeProvider.System);
    }

    if (RebuildCommand.IsRequested(args))
    {
        return await RebuildCommand.Run(args, Console.Out, Console.Error);
    }

    return await CentreHostBuilder.Run(args);
}
