using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;

namespace Trading.Web.Supervision;

/// <summary>
/// Finds users who repeatedly try to set unlawful time limits or excessive bid bonds. Refused attempts leave no trace
/// in the tender, but the supervisor should know about the pattern.
/// </summary>
internal sealed class UnlawfulAttemptsQuery(IAuditTrail history, TimeProvider clock)
{
    private static readonly TimeSpan LookBack = TimeSpan.FromDays(90);

    private static readonly ImmutableArray<Refusal> Refusals =
    [
        TenderRefusal.PreparationTooShort, TenderRefusal.SaleTooShort, TenderRefusal.ClarificationTooLate, TenderRefusal.BondTooHigh,
        TenderRefusal.PublicityTooShort,
    ];

    /// <summary>
    /// Counts each user's refused attempts across all tenders, and reports the total under the tender of that user's
    /// latest attempt. If several users fall under one tender, the highest total is returned.
    /// </summary>
    public ImmutableDictionary<TenderId, UnlawfulAttempts> CountByTender()
    {
        var since = clock.GetUtcNow() - LookBack;
        return
        (
            from refusal in Refusals
            from attempt in history.Find(new AuditTrailQuery(
                AuditTrailScope.Supervision,
                Result: refusal.Code,
                From: since,
                Count: AuditTrailQuery.MaximumCount)).Rows
            where attempt.Tender is not null
            group attempt by attempt.Certificate into person
            let last = person.MaxBy(attempt => attempt.At)!
            group new UnlawfulAttempts(person.Sum(attempt => attempt.Times), last.At) by last.Tender!.Value into tender
            select (tender.Key, Most: tender.MaxBy(one => one.Count))).ToImmutableDictionary(one => one.Key, one => one.Most);
    }
}
