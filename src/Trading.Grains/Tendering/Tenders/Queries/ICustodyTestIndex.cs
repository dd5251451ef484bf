using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>An index of the key tests that custodians have passed, across tenders.</summary>
public interface ICustodyTestIndex : IReadModel
{
    /// <summary>Returns the last test of a pair of keys in the month of the given time; null if there is none.</summary>
    PassedKeyTest? InMonthOf(DateTimeOffset time, CustodianKeyPair keys);
}

/// <summary>The ids of a custodian's signing and encryption keys.</summary>
public sealed record CustodianKeyPair(Digest Signing, Digest Encryption);

/// <summary>A passed key test.</summary>
/// <param name="Tender">The tender whose public archive holds the proof.</param>
public sealed record PassedKeyTest(TenderId Tender, DateTimeOffset At);
