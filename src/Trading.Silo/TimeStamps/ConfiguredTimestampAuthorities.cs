using System.Collections.Immutable;
using Trading.Grains.TimeStamps;

namespace Trading.Silo.TimeStamps;

/// <summary>The timestamping services configured in <c>Stamps:Services</c>.</summary>
/// <exception cref="InvalidDataException">An address is invalid, or no trusted issuers are configured.</exception>
internal sealed class ConfiguredTimestampAuthorities : ITimestampAuthorities
{
    private readonly ImmutableArray<Uri> _addresses;

    public ConfiguredTimestampAuthorities(TimeStampOptions options)
    {
        _addresses =
        [
            .. options.Services.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(text =>
                Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme is "http" or "https" ? address!
                : throw new InvalidDataException("Stamps:Services contains an entry that is not an HTTP or HTTPS URL.")),
        ];
        Certificates = _addresses.IsEmpty ? []
            : options.Issuers.Length > 0 ? [File.ReadAllText(options.Issuers)]
            : throw new InvalidDataException("Stamps:Services requires Stamps:Issuers, the file of certificates that are trusted for timestamps.");
    }

    public ImmutableArray<string> Certificates { get; }

    public ValueTask<ImmutableArray<Uri>> Addresses(CancellationToken cancellation) => ValueTask.FromResult(_addresses);
}
