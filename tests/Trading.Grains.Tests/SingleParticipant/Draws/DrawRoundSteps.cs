using System.Collections.Concurrent;
using Trading.Grains.Rounds;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Certificates;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>Builds a party's steps in the three rounds of any draw. Each party always has the same secret.</summary>
internal sealed class DrawRoundSteps(Procedure run, string draw, DrawRounds rounds)
{
    public static readonly string[] Names = ["commit_secret", "hand_in_envelope", "reveal_secret", "void"];

    private static readonly Participant[] Usual = [Host, Tenderee, Supervisor];
    private static readonly Participant[] Deputies = [Array.Find(StandIns, one => one.Role == Host.Role)!, Agency, Supervisor];
    private static readonly ConcurrentDictionary<string, DrawEnvelopeRecord> Addressed = new();
    private static readonly ConcurrentDictionary<Digest, DrawEnvelopeRecord> Committed = new();

    /// <summary>
    /// Other commitments give another random order. That is harmless only if it happens before any secret is revealed,
    /// when nobody can know either result.
    /// </summary>
    public static bool IsAnotherDraw(IEnumerable<(Participant By, DrawCommand Step)> steps) => steps
        .TakeWhile(one => one.Step is not RevealSecret).Any(one => one.Step is RecoverSecret || !Usual.Contains(one.By));

    public IEnumerable<DrawCommand> Of(Participant sender, string? step)
    {
        var (party, person) = (DrawParties.NumberOf(sender.Role), sender.Person);
        if (party == 0)
        {
            return [];
        }

        int[] others = [.. Enumerable.Range(1, 3).Where(other => other != party && !rounds.Reveals.ContainsKey(other))];
        return step switch
        {
            "commit_secret" => [Commitment(sender, party)],
            "hand_in_envelope" when rounds.Commits.ContainsKey(party) =>
                [new HandInEnvelope(person.SignStatement(EnvelopeOf(party))), .. Remedies(sender, party)],
            "reveal_secret" => [new RevealSecret(SecretOf(party))],
            "recover_secret" when rounds.IsRevealing =>
                from other in others
                let share = DrawEnvelope.OpenShare(EnvelopeOf(other), party, person.EncryptKey)
                where share is not null
                select new RecoverSecret(other, Convert.ToBase64String(share)),
            "recover_secret" or "void" => others.Select(other => new RecoverSecret(other, DrawRoundRules.NoShare)),
            _ => [],
        };
    }

    private static Digest SecretOf(int party) => Digest.OfUtf8($"secret {party}");

    /// <summary>A party whose envelope is refused addresses it again, and in the end voids the draw.</summary>
    private IEnumerable<DrawCommand> Remedies(Participant sender, int party) =>
        run.IdleWaits == 0 ? [] : Of(sender, "void").Prepend(Commitment(sender, party));

    /// <summary>A party addresses its envelope to the people who have committed for the others, or to those at work.</summary>
    private CommitSecret Commitment(Participant sender, int party)
    {
        var receivers = Enumerable.Range(1, 3).Where(other => other != party).ToDictionary(
            other => other,
            other => rounds.Commits.GetValueOrDefault(other)?.EncryptionCertificate
                ?? (run.IsSilent(Usual[other - 1]) ? Deputies : Usual)[other - 1].Person.EncryptPem);
        var envelope = Addressed.GetOrAdd($"{draw} {party} {string.Concat(receivers.Values)}", _ => DrawEnvelope.Seal(
            draw, party, SecretOf(party), 2,
            receivers.ToDictionary(one => one.Key, one => Certificate.FromPem(one.Value))));
        Committed[envelope.Sm3()] = envelope;
        var record = new DrawCommitRecord(
            draw, party, DrawParties.DrawRoleOf(sender.Role), DrawCommitment.Of(SecretOf(party), draw), envelope.Sm3(),
            TestParticipants.ValidFrom);
        return new(sender.Person.SignStatement(record), sender.Person.Pem, sender.Person.EncryptPem);
    }

    private DrawEnvelopeRecord EnvelopeOf(int party) =>
        Committed[DrawCommitRecord.Parse(rounds.Commits[party].Statement.Text).EnvelopeSm3];
}
