using Trading.Client;
using Trading.Grains.Rounds;
using Trading.Grains.Tenders;

namespace Trading.Demo;

/// <summary>
/// Performs each party's three steps in a commit-reveal draw (docs/spec/sealing.md): commit to a secret, submit its
/// recovery envelope, and reveal it. The parties are numbered from 1: centre, tenderee, supervisor.
/// </summary>
internal sealed class DemoDraw(DemoTenderContext tender, string draw)
{
    public static readonly int Parties = DrawParties.Names.Length;

    private readonly Dictionary<int, DrawSecret> _secrets = [];

    public string Id => draw;

    public Task Commit(int number)
    {
        var person = PersonOf(tender.Cast, number);
        var secret = _secrets[number] = DrawSecret.Make(draw, number, OtherCertificates(tender.Cast, number), tender.Entropy);
        return tender.Send(person, new CommitDraw(
            DemoTenderContext.Lot,
            person.Identity.Sign(secret.Commit(DrawParties.DrawRoleOf(person.Client.Role!.Value), tender.Now)),
            person.Certificate.ToPem(),
            person.Encryption.ToPem()));
    }

    public Task SubmitEnvelope(int number) => tender.Send(
        PersonOf(tender.Cast, number), new HandInDrawEnvelope(DemoTenderContext.Lot, PersonOf(tender.Cast, number).Identity.Sign(_secrets[number].Envelope)));

    public Task Reveal(int number) => tender.Send(PersonOf(tender.Cast, number), new RevealDraw(DemoTenderContext.Lot, _secrets[number].Reveal));

    /// <summary>Runs all three rounds of a standalone draw, sending each command through the callback.</summary>
    public static async Task RunAllRounds(DemoTenderContext tender, string draw, Func<DemoPerson, DrawCommand, Task> send)
    {
        var people = Enumerable.Range(1, Parties).ToDictionary(number => number, number => PersonOf(tender.Cast, number));
        var secrets = people.Keys.ToDictionary(
            number => number,
            number => DrawSecret.Make(draw, number, OtherCertificates(tender.Cast, number), tender.Entropy));
        foreach (var (number, person) in people)
        {
            await send(person, new CommitSecret(
                person.Identity.Sign(secrets[number].Commit(DrawParties.DrawRoleOf(person.Client.Role!.Value), tender.Now)), person.Certificate.ToPem(),
                person.Encryption.ToPem()));
        }

        foreach (var (number, person) in people)
        {
            await send(person, new HandInEnvelope(person.Identity.Sign(secrets[number].Envelope)));
        }

        foreach (var (number, person) in people)
        {
            await send(person, new RevealSecret(secrets[number].Reveal));
        }
    }

    /// <summary>
    /// Whether the demo itself committed to a secret for this party. Only then does it know the secret that the draw's
    /// later steps need.
    /// </summary>
    public bool HasSecretOf(int number) => _secrets.ContainsKey(number);

    public static DemoPerson PersonOf(DemoParticipants cast, int number) => number switch
    {
        1 => cast.Organisation,
        2 => cast.Tenderee,
        _ => cast.Supervisor,
    };

    /// <summary>
    /// Returns the encryption certificates of all draw parties except the given one, by party number.
    /// </summary>
    public static Dictionary<int, Proofs.Certificates.Certificate> OtherCertificates(DemoParticipants cast, int number) =>
        Enumerable.Range(1, Parties).Where(other => other != number).ToDictionary(other => other, other => PersonOf(cast, other).Encryption);
}
