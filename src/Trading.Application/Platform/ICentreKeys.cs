using System.Collections.Immutable;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Application.Platform;

/// <summary>The centre's identity and the CAs that it trusts. The host loads them from files or an HSM.</summary>
public interface ICentreKeys
{
    PartyId Party { get; }

    ISm2PrivateKey Signer { get; }

    Certificate SigningCertificate { get; }

    Certificate EncryptionCertificate { get; }

    /// <summary>The certificate of the key that signs the public log.</summary>
    Certificate LogCertificate { get; }

    ImmutableArray<Certificate> Issuers { get; }

    /// <summary>The replacements that lead from the centre's earlier signing keys to the current one.</summary>
    ImmutableArray<SucceededKey> Successors => [];

    /// <summary>The current and earlier signing certificates, under any of which a receipt may have been signed.</summary>
    ImmutableArray<Certificate> SigningHistory => [SigningCertificate];

    bool AllowTestOnly { get; }

    Trust Trust { get; }
}
