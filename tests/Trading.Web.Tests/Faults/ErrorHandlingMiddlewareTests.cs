using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Trading.Grains.Shell;
using Trading.Web.Tests.Platform.Components;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults;

/// <summary>Any failure returns a short message and retry advice, never a stack trace or an empty response.</summary>
public sealed class ErrorHandlingMiddlewareTests(SharedHosts hosts) : IClassFixture<SharedHosts>
{
    public static TheoryData<string, int, string, string?> Faults => new()
    {
        { nameof(IOException), 503, "StoreFailed", "10" },
        { nameof(UnauthorizedAccessException), 503, "StoreFailed", "10" },
        { nameof(RetryCommandException), 503, "TryAgain", "1" },
        { nameof(GrainBusyException), 503, "TryAgain", "1" },
        { nameof(InvalidDataException), 500, "StoreDamaged", null },
        { nameof(InvalidOperationException), 500, "Failed", null },
    };

    [Theory]
    [MemberData(nameof(Faults))]
    public async Task An_error_returns_problem_details_to_API_clients_and_a_page_to_browsers(string fault, int status, string code, string? retryAfter)
    {
        var host = await hosts.Get(() => PagesHost.StartAsync(routes: app =>
        {
            app.MapGet("/api/broken/{cause}", (string cause) => Throw(cause));
            app.MapGet("/broken/{cause}", (string cause) => Throw(cause));
        }));

        using var problem = await host.Client.GetAsync($"/api/broken/{fault}");
        using var page = await host.Client.GetAsync($"/broken/{fault}?lang=en");
        var html = await page.Content.ReadAsStringAsync();

        Assert.Equal((status, status), ((int)problem.StatusCode, (int)page.StatusCode));
        Assert.Contains($"\"code\":\"{code}\"", await problem.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal(retryAfter, problem.Headers.RetryAfter?.ToString());
        Assert.Equal(retryAfter, page.Headers.RetryAfter?.ToString());
        Assert.Contains(status == 503 ? $"in about {retryAfter} seconds" : "The operator has been notified", html, StringComparison.Ordinal);
        Assert.DoesNotContain("Exception", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failure_during_a_response_aborts_the_connection()
    {
        await using var host = await PagesHost.StartAsync(routes: app => app.MapGet("/api/half", async http =>
        {
            await http.Response.WriteAsync("half");
            await http.Response.Body.FlushAsync();
            throw new InvalidDataException("The document was damaged in storage.");
        }));
        await Assert.ThrowsAsync<HttpRequestException>(() => host.Client.GetStringAsync("/api/half"));
        Assert.Equal(HttpStatusCode.OK, (await host.Client.GetAsync("/help")).StatusCode);
    }

    private static void Throw(string fault) => throw (fault switch
    {
        nameof(IOException) => new IOException("No space left on device."),
        nameof(UnauthorizedAccessException) => new UnauthorizedAccessException("The folder may not be written."),
        nameof(RetryCommandException) => new RetryCommandException("It is not known."),
        nameof(GrainBusyException) => new GrainBusyException("The engine is at its limit."),
        nameof(InvalidDataException) => new InvalidDataException("The document is lost in storage."),
        _ => new InvalidOperationException("Nobody thought of this."),
    });
}
