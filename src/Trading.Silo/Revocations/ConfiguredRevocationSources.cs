using System.Collections.Immutable;
using Trading.Grains.Revocations;
using Trading.Proofs.Certificates;

namespace Trading.Silo.Revocations;

/// <summary>The CRL addresses configured in <c>Revocations:Lists</c>.</summary>
/// <exception cref="InvalidDataException">An address is invalid.</exception>
public sealed class ConfiguredRevocationSources(RevocationOptions options, IReadOnlyCollection<Certificate> issuers) : IRevocationSources
{
    private readonly ImmutableArray<Uri> _addresses =
    [
        .. options.Lists.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(text =>
            AllowedCrlHosts.Parse(text)
            ?? throw new InvalidDataException($"Revocations:Lists contains {text}, which is not a valid CRL URL.")),
    ];

    public IReadOnlyCollection<Certificate> Issuers => issuers;

    public ValueTask<ImmutableArray<Uri>> Addresses(CancellationToken cancellation) => ValueTask.FromResult(_addresses);
}
