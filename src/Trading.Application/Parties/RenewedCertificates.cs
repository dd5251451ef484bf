using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;

namespace Trading.Application.Parties;

/// <summary>
/// 证书续期: whoever logs in with a new certificate of a key that is registered here has it registered beside the old one, before anything
/// is done with it. The login's own signature shows that the key is the person's.
/// </summary>
public sealed class RenewedCertificates(IGrainFactory grains, CommandSender sender, ICentreKeys keys)
{
    /// <exception cref="RefusedException">The party takes no further certificate.</exception>
    public async Task Take(Person person, Certificate shown, CancellationToken cancellation)
    {
        // Who acts for the company before its own is registered with its own.
        var pem = shown.ToPem();
        var party = shown.CreditCode is { } code && await Known(person.Party, shown, cancellation) is null ? PartyId.Create(code) : person.Party;
        if (await Known(party, shown, cancellation) is not var (view, known) || known.Pems.Contains(pem))
        {
            return;
        }

        var answer = await sender.Send(
            party.Value, view.ActorOf(person.Certificate, Role.Public), new AddCertificate(pem, keys.Trust),
            CommandId.Create($"renewed-{shown.Fingerprint.ToString()[..32]}"));
        if (answer.Refusal is { } refusal && refusal.Code != PartyRefusal.CertificateKnown.Code)
        {
            throw new RefusedException(refusal);
        }
    }

    private async Task<(PartyView View, CertificateView Key)?> Known(PartyId party, Certificate shown, CancellationToken cancellation) =>
        await grains.GetGrain<IPartyGrain>(party.Value).View().WaitAsync(cancellation) is { } view && view.Live(shown.Id) is { } key ? (view, key) : null;
}
