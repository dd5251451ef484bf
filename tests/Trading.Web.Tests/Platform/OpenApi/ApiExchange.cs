namespace Trading.Web.Tests.OpenApi;

/// <summary>A request to a centre with its answer, as far as the description says anything of them.</summary>
/// <param name="Path">The route's pattern, as the description writes it.</param>
/// <param name="MediaType">Of the answer; null where it has none.</param>
internal sealed record ApiExchange(string Method, string Path, int Status, string? MediaType)
{
    /// <summary>Null where it is no JSON.</summary>
    public byte[]? Answer { get; init; }

    /// <summary>The answer's headers that say something to a program.</summary>
    public IReadOnlyList<string> Headers { get; init; } = [];

    /// <summary>The JSON that was sent; null where there was none, or the centre did not accept it.</summary>
    public byte[]? Request { get; init; }
}
