using System.Buffers;
using System.IO.Pipelines;
using System.Text.Json;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Web.Platform.Api;

/// <summary>
/// Reads JSON bodies strictly, rejecting unknown or duplicate members and excessive depth or size. Errors give the path, the cause and what
/// was expected, and do not echo the input.
/// </summary>
internal static class JsonBodyReader
{
    /// <summary>Reads the raw body into memory, so that it can be parsed more than once.</summary>
    public static async Task<byte[]> ReadBytes(PipeReader body, long limit, CancellationToken cancellation)
    {
        while (true)
        {
            var read = await body.ReadAsync(cancellation);
            if (read.Buffer.Length > limit)
            {
                // Consume the buffer, or the server could not read the next request on this connection.
                body.AdvanceTo(read.Buffer.End);
                throw new RefusedException(ApiRefusals.TooLarge("body", limit));
            }

            if (read.IsCompleted)
            {
                var bytes = read.Buffer.ToArray();
                body.AdvanceTo(read.Buffer.End);
                return bytes;
            }

            body.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        }
    }

    public static T Parse<T>(byte[] bytes)
    {
        var read = Deserialize<T>(bytes);
        if (bytes.AsSpan().IndexOf("null"u8) >= 0)
        {
            // Reject null list elements explicitly, because the serializer accepts them and the domain rules do not
            // expect them.
            using var document = JsonDocument.Parse(bytes);
            if (FindNullElement(document.RootElement) is { } place && JsonExpectation.At(bytes, typeof(T), $"${place}") is not null)
            {
                throw new RefusedException(Malformed<T>(bytes, $"${place}", "null in a list"));
            }
        }

        return read;
    }

    /// <summary>
    /// Parses a command request, and refuses it if its <c>command</c> member is null. The serializer cannot enforce the
    /// nullability of this generic member.
    /// </summary>
    public static ActRequest<TContent> ParseCommand<TContent>(byte[] bytes) => Parse<ActRequest<TContent>>(bytes) is { Command: not null } request ? request
        : throw new RefusedException(ApiRefusals.Malformed("$", "a required member is missing")
            .With("missing", "command").With("expected", $"command: {JsonExpectation.Of(typeof(TContent))}"));

    private static string? FindNullElement(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Array => value.EnumerateArray()
            .Select((item, index) =>
                (item.ValueKind == JsonValueKind.Null ? "" : FindNullElement(item)) is { } rest
                    ? $"[{index}]{rest}"
                    : null)
            .FirstOrDefault(place => place is not null),
        JsonValueKind.Object => value.EnumerateObject()
            .Select(member => FindNullElement(member.Value) is { } rest ? $".{member.Name}{rest}" : null).FirstOrDefault(place => place is not null),
        _ => null,
    };

    private static T Deserialize<T>(byte[] bytes)
    {
        try
        {
            return JsonSerializer.Deserialize<T>(bytes, GrainJson.Options)
                ?? throw new RefusedException(ApiRefusals.Malformed("$", "expected an object, found null"));
        }
        catch (JsonException e)
        {
            throw new RefusedException(Malformed<T>(bytes, e.Path ?? "$", Cause(e)));
        }
        catch (NotSupportedException e)
        {
            // This exception gives the JSON path only in its message.
            var place = e.Message.Split(" Path: ") is [_, .., var rest] ? rest.Split(" | ")[0] : "$";
            throw new RefusedException(Malformed<T>(bytes, place, "a type discriminator is missing or not known"));
        }
        catch (Exception e) when (e is FormatException or ArgumentException or InvalidOperationException or OverflowException)
        {
            throw new RefusedException(ApiRefusals.Malformed("$", "a value is not of the form asked"));
        }
    }

    private static Refusal Malformed<T>(byte[] bytes, string path, string cause)
    {
        var refusal = ApiRefusals.Malformed(path.Length <= 128 ? path : string.Concat(path.AsSpan(0, 128), "…"), cause);
        return JsonExpectation.At(bytes, typeof(T), path) switch
        {
            null => refusal,
            { Missing: null } expectation => refusal.With("expected", expectation.Expected),
            var expectation => refusal.With("missing", expectation.Missing).With("expected", expectation.Expected),
        };
    }

    /// <summary>
    /// Describes a JSON parse error for the client. Messages from this application's converters are passed on
    /// unchanged. The serializer's own messages are replaced, because they name internal types.
    /// </summary>
    private static string Cause(JsonException e) => e switch
    {
        { InnerException: FormatException form } when e.Message.StartsWith(form.Message, StringComparison.Ordinal) => form.Message,
        { Message: var message } when message.Contains("configured depth", StringComparison.Ordinal) =>
            $"deeper than {CanonicalJson.MaxDepth} levels",
        { Message: var message } when message.Contains("could not be mapped", StringComparison.Ordinal) => "a member that is not known",
        { Message: var message } when message.Contains("missing required", StringComparison.Ordinal) => "a required member is missing",
        { Message: var message } when message.Contains("uplicate", StringComparison.Ordinal) => "a member that stands twice",
        { Message: var message } when message.StartsWith("expected ", StringComparison.Ordinal) => message,
        { LineNumber: not null, InnerException: JsonException } => "not JSON",
        _ => "not JSON, or a value of another kind than asked",
    };
}
