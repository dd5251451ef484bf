namespace Trading.Silo.TimeStamps;

/// <summary>Settings for the RFC 3161 timestamps of the public log's checkpoints and of issued files.</summary>
public sealed record TimeStampOptions
{
    /// <summary>
    /// Space-separated URLs of RFC 3161 timestamping services, tried in order. If empty, no timestamps are obtained,
    /// except that a test centre uses a built-in test service. A URL may contain a user and password.
    /// </summary>
    public string Services { get; init; } = "";

    /// <summary>
    /// PEM file with the certificates of the timestamping services or their issuers. Required if <c>Stamps:Services</c>
    /// is set.
    /// </summary>
    public string Issuers { get; init; } = "";

    /// <summary>Digest algorithm: SHA-256, or SM3 for GM/T 0033 services.</summary>
    public string Digest { get; init; } = "SHA-256";

    /// <summary>Timeout of a timestamp request.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(10);
}
