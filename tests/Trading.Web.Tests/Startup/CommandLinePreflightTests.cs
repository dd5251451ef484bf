using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Trading.Demo;
using Trading.Silo.Leases;
using Trading.Web.Demo;
using Trading.Web.Startup;
using Trading.Web.Tests.Released;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Startup;

public sealed class CommandLinePreflightTests
{
    [Theory]
    [InlineData("--help", 0, "--backup DIR")]
    [InlineData("--version", 0, "1.6.0")]
    [InlineData("--dta x", 2, "Unknown option --dta. Did you mean --data?")]
    [InlineData("--bakup x", 2, "Did you mean --backup?")]
    [InlineData("backup x", 2, "Did you mean --backup?")]
    [InlineData("--demo=practise", 2, "Did you mean --demo=practice?")]
    [InlineData("--exit --data x", 2, "--exit needs one of: --demo")]
    [InlineData("--backup --data x", 2, "--backup needs a value")]
    [InlineData("--demo --backup x", 2, "cannot be combined")]
    [InlineData("--Log:Orign=x", 2, "Did you mean --Log:Origin?")]
    [InlineData("--Center:TestCa=false", 2, "Did you mean --Centre:TestCa?")]
    [InlineData("--Log:Interval=60", 2, "such as 00:01:00")]
    [InlineData("--Centre:TestCa=no", 2, "expected true or false")]
    [InlineData("--Log:BatchSize=many", 2, "expected a whole number")]
    [InlineData("--Log:BatchSize=0", 2, "from 1 to 4096")]
    [InlineData("--Log:BatchSize=4097", 2, "from 1 to 4096")]
    [InlineData("--Engine:Port=70000", 2, "expected a port")]
    public async Task Help_and_usage_errors_exit_without_starting_anything(string line, int code, string message)
    {
        var result = await Run(line.Split(' '));

        Assert.Equal((code, null), (result.Code, result.Started));
        Assert.Contains(message, result.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--backup=x --keys y", "--backup x --keys y")]
    [InlineData("--data /x --demo=methods --way a --exit", "--demo=methods --way=a --exit --data=/x")]
    [InlineData("/Urls http://localhost:1 centre:name=x", "--urls=http://localhost:1 --centre:name=x")]
    [InlineData("--environment Staging --AllowedHosts=*", "--environment=Staging --AllowedHosts=*")]
    [InlineData("--Logging:LogLevel:Default Error --database=", "--Logging:LogLevel:Default=Error --database=")]
    [InlineData("--Log:BatchSize 4096", "--Log:BatchSize=4096")]
    [InlineData("--Centres:350181:Name x", "--Centres:350181:Name=x")]
    public async Task Valid_arguments_reach_the_command(string line, string expected) =>
        Assert.Equal((0, "", expected), await Run(line.Split(' ')));

    [Fact]
    public async Task All_defaults_and_the_settings_of_the_first_release_are_accepted()
    {
        var defaults = SettingCatalog.All.Select(one => FormattableString.Invariant($"--{one.Name}={one.Default}"));

        Assert.Equal("", (await Run([.. defaults])).Output);
        Assert.Equal("", (await Run([.. ReleasedCentre.Settings.Select(one => $"--{one[0]}={one[2]}")])).Output);
    }

    [Theory]
    [InlineData("Center:TestCa", "Unknown setting Center:TestCa. Did you mean Centre:TestCa?")]
    [InlineData("Centre:NoSuchThing", "Unknown setting Centre:NoSuchThing.")]
    [InlineData("OtherProgram:Option", null)]
    [InlineData("LOG", null)]
    public void Unknown_configuration_keys_are_reported_unless_they_belong_to_another_program(string key, string? error)
    {
        var configuration = new ConfigurationBuilder().AddInMemoryCollection([new(key, "false")]).Build();

        Assert.Equal(error, SettingsValidator.Validate(configuration).SingleOrDefault());
    }

    [Fact]
    public async Task Resetting_demo_data_is_refused_while_a_server_is_using_the_directory()
    {
        await using var host = await CentreHost.StartNew();
        DemoDirectoryMarker.Write(host.Data);

        Assert.Throws<LeaseHeldException>(DemoOptions.Read(["--demo", "--data", host.Data]).ResetData);
        Assert.True(File.Exists(Path.Combine(host.Data, "journal.db")));
    }

    [Theory]
    [InlineData("Yarp.ReverseProxy.Forwarder.HttpForwarder", false)]
    [InlineData("Polly", false)]
    [InlineData("Trading.Silo", true)]
    public async Task The_shipped_settings_log_no_line_per_request(string category, bool isLogged)
    {
        await using var app = CentreHostBuilder.CreateBuilder([]).Build();
        var logger = app.Services.GetRequiredService<ILoggerFactory>().CreateLogger(category);

        Assert.Equal(isLogged, logger.IsEnabled(LogLevel.Information));
    }

    private static async Task<(int Code, string Output, string? Started)> Run(string[] args)
    {
        var output = new StringWriter();
        string? started = null;
        var code = await CommandLinePreflight.Run(args, output, output, valid =>
        {
            started = string.Join(' ', valid);
            return Task.FromResult(0);
        });
        return (code, output.ToString(), started);
    }
}
