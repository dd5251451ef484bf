using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Complaints;

/// <summary>
/// Sends copies of the complaint (发送投诉书副本) to the respondents, who must reply. This discloses the complainant to them.
/// </summary>
[Act("发送投诉书副本并要求答复", "Gives parties a copy of the letter and asks for their reply.")]
[By(Role.Supervisor), At(ComplaintStage.Investigating, ComplaintStage.Examining)]
public sealed record SendCopies(ImmutableArray<PartyId> Parties) : ComplaintCommand
{
    private const int MaxParties = 100;

    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act) =>
        Parties.IsDefaultOrEmpty || Parties.Distinct().Count() != Parties.Length || complaint.Heard.Length + Parties.Length > MaxParties
            || Parties.Any(party => party == complaint.Complainant || party.Value is null || complaint.Heard.Any(one => one.Party == party))
            ? ComplaintRefusal.PartiesMissing
            : new CopiesSent(Parties) { At = act.ReceivedAt, By = act.Actor };
}

[Title("发送投诉书副本并要求答复", "Complaint copies sent and replies requested")]
[Visible(Visibility.Restricted)]
public sealed record CopiesSent(ImmutableArray<PartyId> Parties) : ComplaintEvent
{
    internal override Complaint Evolve(Complaint complaint) =>
        complaint with { Heard = [.. complaint.Heard, .. Parties.Select(party => new HeardParty(party, At, null))] };
}
