using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Grains.Guests;

/// <summary>
/// A trading centre on another installation that the operator has registered as a partner for remote evaluation.
/// </summary>
/// <param name="Address">The partner's web origin, which identifies it in booking messages.</param>
public sealed record PartnerCentre(string Address, Certificate Certificate)
{
    public string Name => Certificate.HolderName is [_, ..] name ? name : Address;

    public Refusal? CheckTime(DateTimeOffset now) =>
        now >= Certificate.NotBefore && now < Certificate.NotAfter.AddSeconds(1)
            ? null
            : RemoteBookingRefusal.GuestCertificateEnded;

    /// <summary>Verifies the partner's signature and that its certificate is currently valid.</summary>
    public Refusal? Check(SignedText signed, DateTimeOffset now) =>
        signed.Signatures is not { IsDefault: false, Length: 1 } || signed.Signatures[0]?.Value is null || signed.Check(Certificate.PublicKey) is not null
            ? RemoteBookingRefusal.GuestCentreUnknown : CheckTime(now);
}

/// <summary>This installation's own address and its registered partner centres.</summary>
public sealed record PartnerCentreRegistry(string Own, ImmutableArray<PartnerCentre> All)
{
    public const int MaxPartners = 100;

    public PartnerCentre? Find(string? address) => All.FirstOrDefault(one => one.Address == address);

    /// <summary>Returns a centre's name, or its address if it is no longer registered.</summary>
    public string NameOf(string address) => Find(address)?.Name ?? address;
}
