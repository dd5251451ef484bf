using Trading.Connectors.Messaging;
using Trading.Grains.Notifications;
using Trading.Silo.Notifications.Sending;

namespace Trading.Silo.Notifications;

/// <summary>
/// Settings for message channels (docs/concepts/notifications/messages.md). Messages for an unconfigured channel
/// stay in the built-in outbox.
/// </summary>
public sealed record MessageOptions
{
    public const string Section = "Messages";

    /// <summary>The mail server: <c>smtps://host:465</c>, or <c>smtp://host:587</c> with STARTTLS.</summary>
    public string Smtp { get; init; } = "";

    /// <summary>Uses <c>smtp://</c> without STARTTLS, for a local or internal relay.</summary>
    public bool SmtpInClear { get; init; }

    /// <summary>A file with the internal CA of the mail server. Only this CA is then trusted, without a revocation check.</summary>
    public string SmtpIssuers { get; init; } = "";

    /// <summary>Checks online whether the mail server's certificate is revoked. Turn it off if a firewall blocks the check.</summary>
    public bool SmtpCheckRevocation { get; init; } = true;

    /// <summary>SMTP user name; if empty, no authentication is used.</summary>
    public string SmtpUser { get; init; } = "";

    /// <summary>The password of the SMTP user.</summary>
    public string SmtpPassword { get; init; } = "";

    /// <summary>The sender's email address.</summary>
    public string From { get; init; } = "";

    /// <summary>The URL of the HTTP gateway to which SMS and WeCom (WeChat Work) messages are posted.</summary>
    public string Gateway { get; init; } = "";

    /// <summary>Secret for signing gateway requests: <c>whsec_</c> and at least 24 bytes in base64.</summary>
    public string GatewaySecret { get; init; } = "";

    /// <summary>
    /// The SMS provider: <c>aliyun</c> or <c>tencent</c>. If empty, SMS messages are posted to the URL in the
    /// <c>Gateway</c> setting.
    /// </summary>
    public string SmsProvider { get; init; } = "";

    /// <summary>The SMS provider's API address, without a path.</summary>
    public string SmsEndpoint { get; init; } = "";

    /// <summary>Aliyun's AccessKey ID or Tencent's SecretId.</summary>
    public string SmsKeyId { get; init; } = "";

    /// <summary>The secret of the SMS provider's access key.</summary>
    public string SmsSecret { get; init; } = "";

    /// <summary>The sender name (SMS signature) that the provider has approved, without brackets.</summary>
    public string SmsSignName { get; init; } = "";

    /// <summary>Approved templates as space-separated <c>NAME=ID</c>; <c>code</c> and <c>notice</c> are required.</summary>
    public string SmsTemplates { get; init; } = "";

    /// <summary>Tencent's SdkAppId.</summary>
    public string SmsAppId { get; init; } = "";

    /// <summary>Tencent's region.</summary>
    public string SmsRegion { get; init; } = SmsSettings.DefaultRegion;

    /// <summary>
    /// The maximum number of characters in an SMS template variable, from 6 to 100. 0 selects the default: 35 for
    /// Aliyun and 6 for Tencent.
    /// </summary>
    public int SmsVariableLength { get; init; }

    /// <summary>The maximum number of SMS requests per second, from 1 to 1,000.</summary>
    public int SmsPerSecond { get; init; } = SmsSettings.DefaultPerSecond;

    /// <summary>The WeCom company id. If empty, WeCom messages go to the gateway.</summary>
    public string WeComCorpId { get; init; } = "";

    /// <summary>WeCom's API address, without a path.</summary>
    public string WeComEndpoint { get; init; } = "";

    /// <summary>The AgentId of the centre's WeCom application.</summary>
    public int WeComAgentId { get; init; }

    /// <summary>The secret of the centre's WeCom application.</summary>
    public string WeComSecret { get; init; } = "";

    /// <summary>Timeout of one message, from connection to response.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(15);

    public bool IsConnected(MessageChannel channel) => channel == MessageChannel.Email ? Smtp.Length > 0
        : Gateway.Length > 0 || (channel == MessageChannel.Sms ? SmsProvider : WeComCorpId).Length > 0;

    /// <summary>Returns only the section name, because the settings include passwords and secrets.</summary>
    public override string ToString() => Section;

    /// <summary>Describes the first unusable setting, if any.</summary>
    internal string? Error()
    {
        if (Smtp.Length > 0 && !IsUrl(Smtp, "smtp", "smtps"))
        {
            return "Smtp should be smtps://host:465 or smtp://host:587";
        }

        if (Smtp.Length > 0 && ContactAddressParser.Read(MessageChannel.Email, From) is null)
        {
            return "From should be one e-mail address";
        }

        if (Gateway.Length > 0 && !IsUrl(Gateway, "http", "https"))
        {
            return "Gateway should be an https or http address";
        }

        if (Gateway.Length > 0 && !IsValidSecret(GatewaySecret))
        {
            return "GatewaySecret should be whsec_ and at least 24 bytes in base64";
        }

        if (Patience <= TimeSpan.Zero || Patience > TimeSpan.FromHours(1))
        {
            return "Patience should be more than nothing and at most an hour";
        }

        if (SmtpIssuers.Length > 0 && SmtpCertificateValidator.ReadIssuers(SmtpIssuers).Count == 0)
        {
            return "SmtpIssuers must be a readable file of CA certificates";
        }

        if (Sms()?.Error([Connectors.Messaging.SmsTemplates.Code, Connectors.Messaging.SmsTemplates.Notice])
            is { } error)
        {
            return $"Sms{error}";
        }

        return WeComError();
    }

    internal SmsSettings? Sms() => SmsProvider.Length + SmsKeyId.Length == 0 ? null
        : new(SmsProvider, SmsEndpoint, SmsKeyId, SmsSecret, SmsSignName, SmsTemplates)
        {
            AppId = SmsAppId, Region = SmsRegion, VariableLength = SmsVariableLength, PerSecond = SmsPerSecond,
        };

    private string? WeComError()
    {
        var isConfigured = WeComCorpId.Length + WeComSecret.Length > 0;
        if (!isConfigured)
        {
            return null;
        }

        if (WeComCorpId.Length == 0 || WeComSecret.Length == 0 || WeComAgentId <= 0)
        {
            return "WeComCorpId, WeComAgentId and WeComSecret must be set together";
        }

        if (!ProviderHttp.IsEndpoint(WeComEndpoint))
        {
            return "WeComEndpoint must be WeCom's https address, without a path";
        }

        return null;
    }

    private static bool IsValidSecret(string secret)
    {
        const string Prefix = Trading.Silo.Feeds.Webhooks.WebhookCaller.SecretPrefix;
        return secret.StartsWith(Prefix, StringComparison.Ordinal)
            && System.Buffers.Text.Base64.IsValid(secret.AsSpan(Prefix.Length), out var bytes)
            && bytes >= 24;
    }

    private static bool IsUrl(string text, params string[] schemes) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && schemes.Contains(url.Scheme) && url.Host.Length > 0 && url.UserInfo.Length == 0;
}
