using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>
/// Reception staff review (审核) an agency's application, and approve it for public notice or return it with a reason.
/// </summary>
[Act("审核机构", "Approves an application for public notice, or returns it.")]
[By(Role.Reception)]
public sealed record ReviewAgency(PartyId Party, bool IsApproved, string? Reason = null) : AgencyCommand
{
    /// <summary>
    /// Records the review. If approved, a new agency joins the pool only after a public notice period, whereas changes
    /// to an existing member's details apply at once.
    /// </summary>
    internal override Decision<AgencyEvent> Decide(AgencyPool pool, CommandEnvelope<AgencyCommand> act)
    {
        if (pool.Find(Party) is not { Applied: not null } member)
        {
            return AgencyRefusal.NothingToReview;
        }

        if (!IsApproved)
        {
            return Agency.IsLine(Reason, Agency.TextLimit)
                ? new AgencyReviewed(Party, false, Reason, null) { At = act.ReceivedAt, By = act.Actor } : AgencyRefusal.ReasonNeeded;
        }

        var publicity = AgencyMarketRulePack.Current.Due("publicity", act.ReceivedAt, (act.Law ?? LawInForce.OfRelease).Calendar);
        return !publicity.IsKept ? TimeLimitRefusal.BeyondCalendar
            : new AgencyReviewed(
                Party,
                true,
                null,
                member.AdmittedAt is null
                    ? publicity.NotBefore!.Value.ToUniversalTime()
                    : null) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>An agency's application was reviewed (审核), and approved or returned.</summary>
/// <param name="AdmittedAt">
/// When the agency joins the pool, which is when the public notice period ends. Null if the application was returned or
/// the agency is already a member.
/// </param>
[Title("审核机构", "Agency reviewed")]
public sealed record AgencyReviewed(PartyId Party, bool IsApproved, string? Reason, DateTimeOffset? AdmittedAt) : AgencyEvent
{
    internal override AgencyPool Evolve(AgencyPool pool) => pool.Change(Party, member => IsApproved
        ? member with { Agency = member.Applied, Applied = null, AdmittedAt = AdmittedAt ?? member.AdmittedAt }
        : member with { Applied = null, SentBack = Reason });
}
