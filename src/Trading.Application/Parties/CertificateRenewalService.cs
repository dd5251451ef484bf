using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;

namespace Trading.Application.Parties;

/// <summary>
/// Registers a renewed certificate (证书续期) of a known key at login, before any command uses it. The login signature proves possession of the key.
/// </summary>
public sealed class CertificateRenewalService(IGrainFactory grains, CommandSender sender, ICentreKeys keys)
{
    /// <exception cref="RefusedException">The party's grain refused to add the renewed certificate.</exception>
    public async Task RegisterIfRenewed(AuthenticatedUser person, Certificate presented, CancellationToken cancellation)
    {
        // A user may be logged in for a predecessor company while their key is registered with its legal successor. So
        // if the logged-in company does not have the key, use the company named in the certificate.
        var pem = presented.ToPem();
        var party = presented.CreditCode is { } code
            && await FindRegisteredKey(person.Party, presented, cancellation) is null
            ? PartyId.Create(code)
            : person.Party;
        if (await FindRegisteredKey(party, presented, cancellation) is not var (view, known) || known.Pems.Contains(pem))
        {
            return;
        }

        var answer = await sender.Send(
            party.Value, view.ActorOf(person.Certificate, Role.Public), new AddCertificate(pem, keys.Trust),
            CommandId.Create($"renewed-{presented.Fingerprint.ToString()[..32]}"));
        if (answer.Refusal is { } refusal && refusal.Code != PartyRefusal.CertificateKnown.Code)
        {
            throw new RefusedException(refusal);
        }
    }

    private async Task<(PartyView View, CertificateView Key)?> FindRegisteredKey(PartyId party, Certificate presented, CancellationToken cancellation) =>
        await grains.GetGrain<IPartyGrain>(party.Value).View().WaitAsync(cancellation) is { } view && view.Live(presented.Id) is { } key ? (view, key) : null;
}
