using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Parties;

/// <summary>
/// 申请更换管理员: an administrator requests a new holder for one of the other two administrator roles.
/// </summary>
/// <param name="Office">An administrator role other than the caller's.</param>
/// <param name="Reason">The reason for the replacement. It becomes public once the request is confirmed.</param>
/// <param name="Former">
/// The current holder's certificate, which will be revoked, for example after key theft; null to add a holder without
/// removing one.
/// </param>
/// <param name="Successor">
/// The new holder's certificate. It may be null if the role still has another holder afterwards.
/// </param>
[Act("申请更换管理员", "Requests a change of holder for another administrator role; the third administrator must confirm.", IsFinal = true)]
[By(Role.SystemAdministrator, Role.SecurityAdministrator, Role.AuditAdministrator)]
public sealed record AskReplacement(Role Office, string Reason, Digest? Former = null, Digest? Successor = null) : ReplacementCommand
{
    internal override Decision<PartyEvent> Decide(Party party, CommandEnvelope<PartyCommand> act)
    {
        var view = PartyView.Of(party)!;
        if (AdministratorReplacementRules.Check(view, act, Office, Former, Successor) is { } refusal)
        {
            return refusal;
        }

        if (Reason is not { Length: > 0 and <= PartyRules.ReasonLimit })
        {
            return PartyRefusal.ReasonTooLong.With("limit", PartyRules.ReasonLimit);
        }

        if (view.Waiting(act.ReceivedAt).FirstOrDefault(one => one.AskedBy == act.Actor.Certificate) is { } open)
        {
            return PartyRefusal.ReplacementWaits.With("number", open.Number);
        }

        return new ReplacementAsked(
            party.LastReplacement + 1, Office, Reason, act.ReceivedAt + Replacement.Stay, Former, Successor)
        {
            At = act.ReceivedAt, By = act.Actor,
        };
    }
}

/// <summary>An administrator requested the replacement of another administrator (申请更换管理员).</summary>
/// <param name="Number">The request's sequence number, starting at 1.</param>
/// <param name="Office">The administrator role whose holder is to change.</param>
/// <param name="Reason">
/// The reason for the replacement. On confirmation it is recorded as the reason for revoking the former certificate.
/// </param>
/// <param name="Until">The request's expiry time, exclusive.</param>
/// <param name="Former">The certificate to revoke.</param>
/// <param name="Successor">The new holder.</param>
[Title("申请更换管理员", "Change of administrator requested")]
[Visible(Visibility.Restricted)]
public sealed record ReplacementAsked(
    int Number, Role Office, string Reason, DateTimeOffset Until, Digest? Former = null, Digest? Successor = null) : PartyEvent
{
    internal override Party Evolve(Party party) => party with
    {
        LastReplacement = Math.Max(party.LastReplacement, Number),
        Replacements =
        [
            .. party.Replacements.Where(one => At < one.Until && one.Number != Number),
            new Replacement(Number, Office, Reason, At, Until, By.Certificate, By.Role, Former, Successor),
        ],
    };
}
