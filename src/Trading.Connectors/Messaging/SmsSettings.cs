namespace Trading.Connectors.Messaging;

/// <summary>An account with an SMS provider (docs/operations/messages.md).</summary>
/// <param name="Templates">Space-separated pairs of our template name and the provider's id: <c>code=SMS_1</c>.</param>
public sealed record SmsSettings(string Provider, string Endpoint, string KeyId, string Secret, string SignName, string Templates)
{
    public const string Aliyun = "aliyun", Tencent = "tencent", DefaultRegion = "ap-guangzhou";
    public const int DefaultPerSecond = 20;

    public string AppId { get; init; } = "";

    public string Region { get; init; } = DefaultRegion;

    /// <summary>The most characters in one variable; 0 selects the provider's usual limit.</summary>
    public int VariableLength { get; init; }

    public int PerSecond { get; init; } = DefaultPerSecond;

    /// <summary>
    /// The SMS templates to use for each meeting place, with the name of that place written into their fixed text. Each
    /// value has the same format as <see cref="Templates"/>.
    /// </summary>
    public IReadOnlyDictionary<string, string>? Places { get; init; }

    /// <exception cref="FormatException">The JSON or a setting is unusable.</exception>
    public static SmsSettings Parse(string json, IEnumerable<SmsTemplate> required)
    {
        var settings = SettingsJson.Read<SmsSettings>(json);
        return settings.Error(required) is { } error ? throw new FormatException($"{error}.") : settings;
    }

    /// <summary>Returns the provider's id of a template, or null if none is configured.</summary>
    public string? IdOf(SmsTemplate template) => IdIn(Templates, template);

    /// <summary>
    /// Returns the provider's id for the variant of an SMS template that has the given place written into its text;
    /// null if none is configured.
    /// </summary>
    public string? IdOf(SmsTemplate template, string place) => IdIn(Places?.GetValueOrDefault(place), template);

    /// <summary>Describes the first unusable setting, starting with its name.</summary>
    public string? Error(IEnumerable<SmsTemplate> required)
    {
        if (Provider is not (Aliyun or Tencent))
        {
            return "Provider must be aliyun or tencent";
        }

        if (!ProviderHttp.IsEndpoint(Endpoint))
        {
            return "Endpoint must be the provider's https address, without a path";
        }

        if (!IsToken(KeyId))
        {
            return "KeyId must be the id of the access key";
        }

        if (!IsToken(Secret))
        {
            return "Secret must be the secret of the access key, without spaces";
        }

        if (SignName.Length == 0 || SignName.AsSpan().ContainsAny('【', '】'))
        {
            return "SignName must be the approved signature, without 【】";
        }

        if (Provider == Tencent && !IsToken(AppId))
        {
            return "AppId must be the SdkAppId of the SMS application";
        }

        if (!IsToken(Region))
        {
            return $"Region must be a region such as {DefaultRegion}";
        }

        if (VariableLength is not (0 or (>= 6 and <= 100)))
        {
            return "VariableLength must be 0, or from 6 to 100";
        }

        if (PerSecond is < 1 or > 1000)
        {
            return "PerSecond must be from 1 to 1000";
        }

        if (FindInvalidPair(Templates) is { } wrong)
        {
            return $"Templates has {wrong}";
        }

        if (Places?.Values.Select(FindInvalidPair).FirstOrDefault(one => one is not null) is { } ofPlace)
        {
            return $"Places has {ofPlace}";
        }

        if (required.FirstOrDefault(template => IdOf(template) is null) is { } missing)
        {
            return $"Templates must include {missing.Name}=ID";
        }

        return null;
    }

    /// <summary>Returns only the provider's name, so that the secret is never printed.</summary>
    public override string ToString() => Provider;

    private static bool IsToken(string text) => text.Length > 0 && !text.AsSpan().ContainsAnyExceptInRange('!', '~');

    private static string? IdIn(string? pairs, SmsTemplate template) => Pairs(pairs).FirstOrDefault(pair => pair[0] == template.Name)?[^1];

    private static string? FindInvalidPair(string? pairs) =>
        Pairs(pairs).FirstOrDefault(pair => pair is not [var name, [_, ..]] || SmsTemplates.Find(name) is null) is { } wrong
            ? $"'{string.Join('=', wrong)}', which is not NAME=ID with a name from 'trading sms-templates'" : null;

    private static IEnumerable<string[]> Pairs(string? pairs) =>
        (pairs ?? "").Split([' ', ','], StringSplitOptions.RemoveEmptyEntries).Select(pair => pair.Split('='));
}
