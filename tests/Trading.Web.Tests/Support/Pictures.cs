namespace Trading.Web.Tests.Support;

/// <summary>Pages and papers to look at, which tests keep where TRADING_PICTURES names a folder.</summary>
internal static class Pictures
{
    /// <summary>Null keeps none.</summary>
    public static readonly string? Folder = Environment.GetEnvironmentVariable("TRADING_PICTURES") is { Length: > 0 } folder ? folder : null;
}
