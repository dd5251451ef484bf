using System.Buffers;
using System.Globalization;
using System.IO.Pipelines;
using System.Text;
using System.Text.Json;
using Trading.Grains.Shell;
using Trading.Web.Following;

namespace Trading.Web.Rooms;

/// <summary>
/// A room as server-sent events, to one watcher. It writes into the response's own buffer, so that a frame costs a copy of the shared
/// bytes and no more; a watcher that does not read holds up itself alone, and takes the newest when it reads again.
/// </summary>
internal sealed class RoomEvents(LiveRoom room, long after) : IResult
{
    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var (response, gone) = (httpContext.Response, httpContext.RequestAborted);
        EventStream.Begin(response);
        try
        {
            await foreach (var frame in room.Watch(after, gone))
            {
                Write(response.BodyWriter, frame);
                if ((await response.BodyWriter.FlushAsync(gone)).IsCompleted)
                {
                    return;
                }
            }
        }
        catch (OperationCanceledException) when (gone.IsCancellationRequested)
        {
            // The watcher went: nothing is owed to it.
        }
        catch (RoomFullException)
        {
            // It came between the count and the door; its next try is told so.
        }
    }

    private static void Write(PipeWriter to, RoomFrame frame)
    {
        to.Write(frame.Shown is null ? "event: beat\ndata: "u8 : "event: view\ndata: "u8);
        using (var json = new Utf8JsonWriter(to, new JsonWriterOptions { SkipValidation = true }))
        {
            JsonSerializer.Serialize(json, frame, GrainJson.Options);
        }

        Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"\nid: {frame.Version}\n\n"), to);
    }
}
