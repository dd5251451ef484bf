namespace Trading.Testing;

/// <summary>The trait that assigns a test to a tier. See docs/development/testing.md.</summary>
internal static class TestTier
{
    public const string Name = "Tier";

    /// <summary>Runs in plain <c>dotnet test</c>. This is the default, except in Trading.Web.Tests.</summary>
    public const string Quick = "Quick";

    /// <summary>Needs only .NET and Node, but starts a server or is slow. CI runs it for every commit.</summary>
    public const string Standard = "Standard";

    /// <summary>Needs another program, or is a long scenario. This overrides the other two.</summary>
    public const string Extended = "Extended";

    /// <summary>The trait of extended tests that CI runs for every commit, instead of in one of its groups.</summary>
    public const string Gate = "Gate";

    /// <summary>The traits of attributes that require a browser or a server.</summary>
    public static IReadOnlyCollection<KeyValuePair<string, string>> ExtendedTraits { get; } = [new(Name, Extended)];
}
