using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Trading.Grains.National;
using Trading.Silo.Exchange;
using Trading.Silo.Feeds;
using Trading.Silo.Notifications;

namespace Trading.Silo.Tests;

public sealed class ValidatedOptionsTests
{
    [Theory]
    [InlineData("Exchange:Form", "yaml")]
    [InlineData("Exchange:Url", "http://hub.invalid")]
    [InlineData("Exchange:Patience", "00:00:00")]
    [InlineData("Exchange:LongestPause", "-00:00:01")]
    [InlineData("Webhooks:Networks", "intranet")]
    [InlineData("Webhooks:Patience", "60.00:00:00")]
    [InlineData("Messages:Smtp", "mail.invalid:25")]
    public async Task An_invalid_setting_fails_startup_with_the_settings_name(string setting, string value)
    {
        using var services = new ServiceCollection()
            .AddSingleton<IConfiguration>(new ConfigurationBuilder().AddCommandLine([$"--{setting}={value}"]).Build())
            .AddExchange(new ReportingCentre("", "", "", "", "", "", "")).AddFeeds().AddMessages()
            .BuildServiceProvider();
        var error = await Assert.ThrowsAsync<OptionsValidationException>(
            () => services.GetRequiredService<IAsyncStartupValidator>().ValidateAsync());
        Assert.StartsWith($"{setting} ", Assert.Single(error.Failures), StringComparison.Ordinal);
    }
}
