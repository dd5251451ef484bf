namespace Trading.Web.Onsite.Assist;

/// <summary>
/// Settings of the language model, hosted by the centre or its province, that helps users read documents (docs/concepts/evaluation/assistance.md).
/// </summary>
public sealed record AssistOptions
{
    public const string Section = "Assist";

    /// <summary>The maximum length of the model's name and of its version.</summary>
    public const int NameCharacters = 100;

    /// <summary>
    /// Base URL of a server that provides <c>POST /v1/chat/completions</c>; it may end in its own version, such as <c>/v4</c>. If empty, no model is used.
    /// </summary>
    public string Url { get; init; } = "";

    /// <summary>The model's name, as its server knows it. Pages and reports show it.</summary>
    public string Model { get; init; } = "";

    /// <summary>The model's version, shown beside its name. Changing it invalidates stored answers.</summary>
    public string Version { get; init; } = "";

    /// <summary>Bearer token for the model server, if it needs one.</summary>
    public string Token { get; init; } = "";

    /// <summary>How long to wait for the language model to finish an answer; at most ten minutes.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(50);

    public bool IsOn => Url.Length > 0;

    /// <summary>Reads and validates the language model's settings.</summary>
    /// <exception cref="InvalidDataException">A setting is wrong.</exception>
    internal static AssistOptions Of(IConfiguration configuration)
    {
        var options = configuration.GetSection(Section).Get<AssistOptions>() ?? new AssistOptions();
        return options.IsOn && options.Validate() is { } fault ? throw new InvalidDataException(fault) : options;
    }

    private static bool IsName(string text) => text.Trim().Length is > 0 and <= NameCharacters && !text.Any(char.IsControl);

    private string? Validate()
    {
        if (!Uri.TryCreate(Url, UriKind.Absolute, out var url)
            || url is not ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true })
            || $"{url.UserInfo}{url.Query}{url.Fragment}".Length > 0)
        {
            return "Assist:Url must start with https:// (or http:// for loopback) and contain no password or query.";
        }

        if (!IsName(Model) || !IsName(Version))
        {
            return "Assist:Url requires Assist:Model and Assist:Version, each a single line of at most 100 characters.";
        }

        if (!Token.All(one => one is > ' ' and < '\x7f'))
        {
            return "Assist:Token must contain only visible ASCII characters.";
        }

        if (Patience <= TimeSpan.Zero || Patience > TimeSpan.FromMinutes(10))
        {
            return "Assist:Patience must be greater than zero and at most 00:10:00.";
        }

        return null;
    }
}
