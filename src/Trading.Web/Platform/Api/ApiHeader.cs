namespace Trading.Web.Platform.Api;

/// <summary>A request or response header, for the OpenAPI description.</summary>
/// <param name="Type">The type of the header's value.</param>
internal sealed record ApiHeader(string Name, Type Type, string Meaning, bool IsRequired = false)
{
    public static readonly ApiHeader UploadOffset = new(
        UploadApi.OffsetHeader, typeof(long), "How many bytes of the upload are durable; the next chunk begins there.", IsRequired: true);

    public static readonly ApiHeader RetryAfter = new(
        "Retry-After", typeof(int), "Seconds until it is worth asking again; left out where waiting does not help.");

    public static readonly ApiHeader ETag = new("ETag", typeof(string), "Send it as If-None-Match to hear 304 while nothing has changed.", IsRequired: true);

    public static readonly ApiHeader LastEventId = new("Last-Event-ID", typeof(string), "The id of the last event that was read, to go on after a break.");
}
