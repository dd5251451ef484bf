using System.Collections.Immutable;
using Trading.Grains.Parties;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Tendering.Openings;

/// <summary>The keys and settings of the opening service.</summary>
/// <param name="CentreKey">The centre's private key, which signs the announcement of each session's public key.</param>
/// <param name="Entropy">The random source for session keys and their shares.</param>
public sealed record OpeningOptions(ISm2PrivateKey CentreKey, Entropy Entropy)
{
    /// <summary>
    /// The chain of replacements of the centre's signing key. It is needed because a tender notice may have been signed
    /// with an earlier key.
    /// </summary>
    public ImmutableArray<SucceededKey> Successors { get; init; } = [];

    /// <summary>
    /// The trusted CAs against which consortium members' certificates are checked. The members need not be registered
    /// on the platform.
    /// </summary>
    public IReadOnlyCollection<Certificate> Issuers { get; init; } = [];

    /// <summary>Whether test-only CAs are accepted.</summary>
    public bool AllowTestOnly { get; init; }

    /// <summary>
    /// The validity period of a session key's certificate. It must cover a bid opening, which takes hours, or days if
    /// postponed.
    /// </summary>
    public TimeSpan SessionLifetime { get; init; } = TimeSpan.FromDays(30);

    /// <summary>The delay before retrying an opening that failed, for example on a full disk.</summary>
    public TimeSpan RetryPause { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The maximum size in bytes of a bid's opening list (the summary of price and key terms). A larger list is treated
    /// as malformed.
    /// </summary>
    public int OpeningListBytes { get; init; } = 1024 * 1024;
}
