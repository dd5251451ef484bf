namespace Trading.Silo.Evaluations;

/// <summary>The connector by which public credit is looked up by machine.</summary>
public sealed record CreditOptions
{
    /// <summary>
    /// URL of a trading-credit/1 connector. If empty, checks use imported lists and manual look-ups on 信用中国.
    /// </summary>
    public string Url { get; init; } = "";

    /// <summary>Bearer token for the connector, if it needs one.</summary>
    public string Token { get; init; } = "";

    /// <summary>Timeout of a credit query.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(5);
}
