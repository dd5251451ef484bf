namespace Trading.Web.Following;

/// <summary>The head of every stream of server-sent events.</summary>
internal static class EventStream
{
    /// <summary>A browser knows that it is UTF-8; the HTTP libraries of programs take Latin-1 where nobody says so.</summary>
    public const string ContentType = "text/event-stream; charset=utf-8";

    /// <summary>The answer to one more watcher than a room takes.</summary>
    public static IResult Full(HttpResponse response)
    {
        response.Headers.RetryAfter = "10";
        return Results.StatusCode(StatusCodes.Status503ServiceUnavailable);
    }

    /// <summary>Nobody on the way keeps, packs or gathers it.</summary>
    public static void Begin(HttpResponse response)
    {
        response.ContentType = ContentType;
        response.Headers.CacheControl = "no-cache,no-store";
        response.Headers.Pragma = "no-cache";
        response.Headers.ContentEncoding = "identity";
        response.Headers["X-Accel-Buffering"] = "no";
    }

    /// <summary>The same where the framework writes the events, and a head of its own before them.</summary>
    public static void BeginLater(HttpResponse response) => response.OnStarting(() =>
    {
        if (response.StatusCode == StatusCodes.Status200OK)
        {
            Begin(response);
        }

        return Task.CompletedTask;
    });
}
