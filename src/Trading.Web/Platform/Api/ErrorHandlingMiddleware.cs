using System.Security.Claims;
using Microsoft.AspNetCore.Diagnostics;
using Trading.Application.Platform;
using Trading.Connectors.Devices;
using Trading.Grains.House;
using Trading.Grains.Shell;
using Trading.Parsing;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Platform.Api;

/// <summary>
/// Error handling middleware. Turns an exception into problem JSON or an error page, with Retry-After if a retry can help. An outage is
/// logged at intervals, not for every request.
/// </summary>
internal sealed partial class ErrorHandlingMiddleware(RequestDelegate next, TimeProvider time, ILogger<ErrorHandlingMiddleware> log)
{
    /// <summary>The earliest timestamp at which an outage is logged again.</summary>
    private long _nextOutageLogAt;

    public async Task InvokeAsync(HttpContext http)
    {
        try
        {
            await next(http);
        }
        catch (Exception) when (http.RequestAborted.IsCancellationRequested)
        {
            // The client has disconnected.
        }
        catch (Exception e) when (e is not BadHttpRequestException)
        {
            var refusal = RefusalOf(e);
            LogFailure(refusal, e);
            if (http.Response.HasStarted)
            {
                // Abort, so that a partial response does not look complete.
                http.Abort();
                return;
            }

            await WriteError(http, refusal);
        }
    }

    /// <summary>Whether an exception is a bug, as opposed to an outage or overload.</summary>
    public static bool IsUnexpectedError(Exception e) => RefusalOf(e) == ApiRefusals.Failed;

    private static Refusal RefusalOf(Exception e) => e switch
    {
        RetryCommandException { IsOutage: true } => ApiRefusals.TryAgain with
        {
            English = "The platform has an outage, and no deadline takes effect until it ends. Retry with the same command id.",
            Chinese = "系统中断尚未结束，期间届满的时限暂不生效。请稍后以同一指令编号重试。",
        },
        ReadModelBehindException => ApiRefusals.TryAgain with
        {
            English = "The server is still updating the data that this request needs. Retry with the same command id.",
            Chinese = "系统正在更新办理所需的数据，请稍后以同一指令编号重试。",
        },
        RetryCommandException or GrainBusyException or ParserUnavailableException => ApiRefusals.TryAgain,
        KeyDeviceException => ApiRefusals.HsmUnavailable,
        IOException or UnauthorizedAccessException or TimeoutException => ApiRefusals.StoreFailed,
        InvalidDataException => ApiRefusals.StoreDamaged,
        _ => ApiRefusals.Failed,
    };

    private static async Task WriteError(HttpContext http, Refusal refusal)
    {
        http.Response.Clear();
        var status = RefusalStatusCodes.Of(refusal.Code);
        RetryAfter.SetHeader(http.Response, RetryAfter.Of(refusal));
        if (http.Request.Path.StartsWithSegments("/api"))
        {
            await ApiResults.Refused(refusal).ExecuteAsync(http);
            return;
        }

        http.Response.StatusCode = status;
        if (http.Features.Get<IStatusCodeReExecuteFeature>() is not null || http.Features.Get<IStatusCodePagesFeature>() is not { Enabled: true })
        {
            // Fall back to plain text: the error page is disabled for this request, or has itself failed.
            http.Response.ContentType = "text/plain; charset=utf-8";
            await http.Response.WriteAsync($"{refusal.Chinese}\n{refusal.English}\n");
            return;
        }

        // Render the error page anonymously, because loading the user may be what failed.
        http.User = new ClaimsPrincipal(new ClaimsIdentity());
        http.Features.Set<Session>(null);
        http.Request.Headers.Remove("Cookie");
        http.Request.Headers.Remove("Authorization");
    }

    private void LogFailure(Refusal refusal, Exception e)
    {
        if (refusal == ApiRefusals.Failed)
        {
            Failed(log, e);
            SharedTelemetry.CountError(refusal.Code);
            return;
        }

        var (now, due) = (time.GetTimestamp(), Volatile.Read(ref _nextOutageLogAt));
        if (now >= due && Interlocked.CompareExchange(ref _nextOutageLogAt, now + (long)(RetryAfter.Outage.TotalSeconds * time.TimestampFrequency), due) == due)
        {
            RequestsFailing(log, refusal.Code, e.Message);
            SharedTelemetry.CountError(refusal.Code);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Requests are failing with {Code}: {Cause}")]
    private static partial void RequestsFailing(ILogger log, string code, string cause);

    [LoggerMessage(Level = LogLevel.Error, Message = "A request failed.")]
    private static partial void Failed(ILogger log, Exception e);
}
