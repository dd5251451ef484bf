using Xunit.Abstractions;
using Xunit.Sdk;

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

    public const string Discoverer = "Trading.Testing." + nameof(ExtendedTierDiscoverer);
}

/// <summary>Adds the extended tier's trait for attributes that require a browser or a server.</summary>
internal sealed class ExtendedTierDiscoverer : ITraitDiscoverer
{
    public IEnumerable<KeyValuePair<string, string>> GetTraits(IAttributeInfo traitAttribute) =>
        [new(TestTier.Name, TestTier.Extended)];
}
