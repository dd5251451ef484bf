using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Parties;

/// <summary>
/// Assigns a system administrator to cover for an absent officer (安排代岗). The deputy takes over the officer's roles and
/// cannot act as administrator meanwhile. This lets a centre with only six staff keep a different person in each of its
/// three departments. The security and audit administrators cannot be deputies, because they grant and review roles.
/// </summary>
/// <param name="Certificate">The system administrator's signing certificate.</param>
/// <param name="Absent">The absent officer's signing certificate.</param>
[Act("安排代岗", "Lets a system administrator cover for an absent officer.", IsFinal = true)]
[By(Role.SecurityAdministrator)]
public sealed record AssignCover(Digest Certificate, Digest Absent) : PartyCommand
{
    /// <summary>
    /// The time at which the administrator stops standing in for the absent officer, at most 90 days ahead. If null,
    /// the arrangement lasts 14 days.
    /// </summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>
    /// Returns a refusal if the system administrator cannot cover for the absent officer; otherwise null.
    /// </summary>
    public Refusal? Check(PartyView party, DateTimeOffset at)
    {
        if (party.Live(Certificate) is not { } deputy)
        {
            return PartyRefusal.CertificateUnknown.With("certificate", Certificate);
        }

        if (party.Live(Absent) is not { } absent)
        {
            return PartyRefusal.CertificateUnknown.With("certificate", Absent);
        }

        if (deputy.Cover is not null || absent.Cover is not null || party.IsAbsent(absent))
        {
            return PartyRefusal.CoverInForce;
        }

        var isDeputyEligible = deputy.Roles is [Role.SystemAdministrator] && deputy.IsGoodAt(at);
        if (!isDeputyEligible)
        {
            return PartyRefusal.CoverUnfit;
        }

        var canBeCovered = absent.IsGoodAt(at) && !AbsenceCoverRules.RolesFrom(party, absent).IsEmpty;
        if (!canBeCovered)
        {
            return PartyRefusal.CoverUnfit;
        }

        if (Until <= at || Until > at + AbsenceCoverRules.MaxDuration)
        {
            return PartyRefusal.CoverPeriodInvalid.With("days", AbsenceCoverRules.MaxDuration.Days);
        }

        return null;
    }

    internal override bool IsOpenTo(Party party, Actor actor) => actor.Party == party.Id;

    internal override Decision<PartyEvent> Decide(Party party, CommandEnvelope<PartyCommand> act)
    {
        var view = PartyView.Of(party)!;
        if (Check(view, act.ReceivedAt) is { } refusal)
        {
            return refusal;
        }

        var absent = view.Live(Absent)!;
        var cover = new StaffCover(Absent, AbsenceCoverRules.RolesFrom(view, absent), absent.Centres)
        {
            Until = Until ?? act.ReceivedAt + AbsenceCoverRules.DefaultDuration,
        };
        return party.HasStrictCover
            ? new CoverRequested(Certificate, cover) { At = act.ReceivedAt, By = act.Actor }
            : new CoverAssigned(Certificate, cover) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>The roles in which a system administrator acts for an absent officer.</summary>
/// <param name="Absent">The absent officer's signing certificate.</param>
/// <param name="Centres">
/// Maps each role to the trading centre at which it applies. Roles at the installation's default centre are left out.
/// Null if all the roles are at that centre.
/// </param>
public sealed record StaffCover(Digest Absent, ImmutableArray<Role> Roles, ImmutableSortedDictionary<Role, CentreId>? Centres)
{
    /// <summary>
    /// When the cover for the absent officer ends (exclusive). It is null only in older events, which were recorded
    /// without an end time.
    /// </summary>
    public DateTimeOffset? Until { get; init; }
}

/// <summary>
/// Cover for an absent officer was requested and awaits the audit administrator's countersignature. The request
/// replaces any earlier one for the same deputy.
/// </summary>
[Title("申请代岗", "Cover requested")]
[Visible(Visibility.Restricted)]
public sealed record CoverRequested(Digest Certificate, StaffCover Cover) : PartyEvent
{
    internal override Party Evolve(Party party) => party.Change(Certificate, certificate => certificate with { RequestedCover = Cover });
}

[Title("安排代岗", "Cover assigned")]
[Visible(Visibility.Restricted)]
public sealed record CoverAssigned(Digest Certificate, StaffCover Cover) : PartyEvent
{
    internal override Party Evolve(Party party) => party.Change(Certificate, certificate => certificate with
    {
        Cover = Cover with { Until = Cover.Until ?? At + AbsenceCoverRules.MaxDuration }, RequestedCover = null,
    });
}
