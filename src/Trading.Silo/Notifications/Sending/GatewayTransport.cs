using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Trading.Connectors.Messaging;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Silo.Feeds.Webhooks;

namespace Trading.Silo.Notifications.Sending;

/// <summary>
/// Posts SMS and WeChat Work messages to the configured gateway, signed like webhooks. It follows no redirects and does
/// not read the response body.
/// </summary>
internal sealed class GatewayTransport(HttpClient http, MessageOptions options, MessageSenderIdentity sender, TimeProvider time) : IMessageTransport
{
    public const string Client = "gateway";

    public async Task<SendOutcome> Send(StoredMessage message, string address, CancellationToken cancellation)
    {
        var (delivery, at) = (message.Delivery, time.GetUtcNow());
        var body = JsonSerializer.SerializeToUtf8Bytes(
            new GatewayMessage(
                delivery.Id, delivery.Channel, address, delivery.IsEnglish ? "en" : "zh", delivery.Template,
                message.Values, delivery.Subject, delivery.Text, sender.Site() + delivery.Link,
                message.IsUrgent, message.Until),
            GrainJson.Options);
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, options.Gateway) { Content = new ByteArrayContent(body) };
            request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json", "utf-8");
            request.Headers.Add("webhook-id", delivery.Id);
            request.Headers.Add("webhook-timestamp", at.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture));
            request.Headers.Add("webhook-signature", WebhookCaller.Sign(options.GatewaySecret, delivery.Id, at.ToUnixTimeSeconds(), body));
            using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
            var result = response.IsSuccessStatusCode ? SendResult.Taken
                : response.StatusCode is HttpStatusCode.Gone or HttpStatusCode.UnprocessableEntity ? SendResult.Refused
                : SendResult.Deferred;
            return new SendOutcome(result, $"HTTP {(int)response.StatusCode}")
            {
                RetryAfter = response.Headers.RetryAfter is { } retryAfter
                    ? retryAfter.Delta ?? retryAfter.Date - at
                    : null
            };
        }
        catch (Exception e) when (!cancellation.IsCancellationRequested && e is HttpRequestException or OperationCanceledException or IOException)
        {
            return new SendOutcome(SendResult.Unreachable, e is HttpRequestException failed ? $"{failed.HttpRequestError}" : "no answer in time")
            {
                Detail = e.GetBaseException().Message,
            };
        }
    }

    public Task OnIdle(CancellationToken cancellation) => Task.CompletedTask;

    public void Dispose() => http.Dispose();

    /// <summary>
    /// The body of a gateway request (docs/concepts/notifications/messages.md). It names no person and no party.
    /// </summary>
    private sealed record GatewayMessage(
        string Id, MessageChannel Channel, string To, string Language, string Template,
        ImmutableSortedDictionary<string, string> Values, string Subject, string Text, string Link,
        bool Urgent, DateTimeOffset Expires);
}
