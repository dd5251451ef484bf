using System.Net.Sockets;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;
using Trading.Connectors.Messaging;
using Trading.Grains.Notifications;
using SendResult = Trading.Connectors.Messaging.SendResult;

namespace Trading.Silo.Notifications.Sending;

/// <summary>Sends plain-text email over SMTP, one recipient per message. The connection stays open while messages are pending.</summary>
internal sealed class SmtpTransport(MessageOptions options, MessageSenderIdentity sender) : IMessageTransport
{
    private SmtpClient? _client;
    private string? _certificateError;

    public async Task<SendOutcome> Send(StoredMessage message, string address, CancellationToken cancellation)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(options.Patience);
        try
        {
            using var mail = BuildMessage(message, address);
            await (await EnsureConnected(timeout.Token)).SendAsync(mail, timeout.Token);
            return new SendOutcome(SendResult.Taken);
        }
        catch (ParseException)
        {
            return new SendOutcome(SendResult.Refused);
        }
        catch (SmtpCommandException e) when (e.ErrorCode is SmtpErrorCode.RecipientNotAccepted or SmtpErrorCode.MessageNotAccepted)
        {
            // Give up only if the recipient's address is rejected. Other replies are retried: 530, for example,
            // concerns the centre's SMTP login, which the operator can fix.
            var isAddressRejected = e.ErrorCode == SmtpErrorCode.RecipientNotAccepted && SmtpReplies.RejectsAddress((int)e.StatusCode, e.Message);
            return new SendOutcome(isAddressRejected ? SendResult.Refused : SendResult.Deferred, $"SMTP {(int)e.StatusCode}") { Detail = e.Message };
        }
        catch (Exception e)
            when (!cancellation.IsCancellationRequested
                && e is CommandException or ProtocolException or IOException or SocketException or TimeoutException
                    or OperationCanceledException or SslHandshakeException or AuthenticationException
                    or ServiceNotAuthenticatedException or ServiceNotConnectedException or NotSupportedException)
        {
            Dispose();
            return new SendOutcome(
                SendResult.Unreachable,
                e is SmtpCommandException command ? $"SMTP {(int)command.StatusCode}"
                    : e is OperationCanceledException ? "no answer in time" : e.GetType().Name)
            {
                Detail = _certificateError ?? e.Message,
            };
        }
    }

    public async Task OnIdle(CancellationToken cancellation)
    {
        if (_client is { IsConnected: true } client)
        {
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            timeout.CancelAfter(TimeSpan.FromSeconds(1));
            await client.DisconnectAsync(quit: true, timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        Dispose();
    }

    public void Dispose()
    {
        _client?.Dispose();
        _client = null;
    }

    private MimeMessage BuildMessage(StoredMessage message, string address)
    {
        var (delivery, from) = (message.Delivery, new MailboxAddress(sender.Name, options.From));
        var mail = new MimeMessage
        {
            From = { from },
            To = { new MailboxAddress("", address) },
            Subject = delivery.Subject,
            Date = delivery.QueuedAt,
            // Keep the id across retries, so that mailboxes can drop duplicates.
            MessageId = $"{delivery.Id}@{from.Domain}",
            Body = new TextPart("plain")
            {
                Text =
                    $"{delivery.Text}\n\n{sender.Site()}{delivery.Link}\n\n-- \n{sender.Name}\n{(delivery.IsEnglish ? "Choose what you are sent: " : "选择接收哪些通知：")}{sender.Site()}/me/messages\n",
            },
        };
        mail.Headers.Add("Auto-Submitted", "auto-generated");
        mail.Headers.Add("Content-Language", delivery.IsEnglish ? "en" : "zh-CN");
        return mail;
    }

    private async Task<SmtpClient> EnsureConnected(CancellationToken cancellation)
    {
        if (_client is { IsConnected: true })
        {
            return _client;
        }

        Dispose();
        var server = new Uri(options.Smtp);
        var security = server.Scheme == "smtps" ? SecureSocketOptions.SslOnConnect
            : options.SmtpInClear ? SecureSocketOptions.None : SecureSocketOptions.StartTls;
        _certificateError = null;
        _client = new SmtpClient { CheckCertificateRevocation = options.SmtpCheckRevocation && options.SmtpIssuers.Length == 0 };
        if (options.SmtpIssuers.Length > 0)
        {
            _client.ServerCertificateValidationCallback = (_, certificate, chain, errors) =>
                (_certificateError = SmtpCertificateValidator.Error(options.SmtpIssuers, certificate, chain, errors)) is null;
        }

        await _client.ConnectAsync(server.IdnHost, Math.Max(server.Port, 0), security, cancellation);
        if (options.SmtpUser.Length > 0)
        {
            await _client.AuthenticateAsync(options.SmtpUser, options.SmtpPassword, cancellation);
        }

        return _client;
    }
}
