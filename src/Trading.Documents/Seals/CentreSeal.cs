using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Documents;

/// <summary>The key with which the centre signs a finished file, and the time of signing.</summary>
public sealed record CentreSeal(ISm2PrivateKey Key, Certificate Certificate, DateTimeOffset Time);
