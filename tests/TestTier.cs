namespace Trading.Testing;

/// <summary>
/// The trait that moves a test out of plain <c>dotnet test</c> and into <c>dotnet test -p:Tier=Extended</c>.
/// See docs/development/testing.md.
/// </summary>
internal static class TestTier
{
    public const string Name = "Tier";

    public const string Extended = "Extended";

    /// <summary>The trait of extended tests that CI runs for every commit, instead of in one of its groups.</summary>
    public const string Gate = "Gate";

    /// <summary>The traits of attributes that require a browser or a server.</summary>
    public static IReadOnlyCollection<KeyValuePair<string, string>> ExtendedTraits { get; } = [new(Name, Extended)];
}
