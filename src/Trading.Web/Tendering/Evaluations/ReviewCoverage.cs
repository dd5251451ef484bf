using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>
/// Says which bids an automatic check has examined for a requirement. Only these can be passed with their row. A row
/// or a kind of check that is not listed here has examined none.
/// </summary>
internal sealed class ReviewCoverage(CommitteeModel page)
{
    /// <summary>The bids whose price is known, and not about to be corrected.</summary>
    private IEnumerable<PartyId> Priced =>
        page.Room.Bids.Where(bid => bid.Price is not null).Select(bid => bid.Bidder).Except(WithUnacceptedCorrection);

    private IEnumerable<PartyId> WithUnacceptedCorrection =>
        page.Room.Corrected.Where(bid => bid.Answer != CorrectionAnswer.Accepted).Select(bid => bid.Bidder);

    /// <summary>Returns the bids that every check of the row has examined; none if it has no check.</summary>
    public static IEnumerable<PartyId> Of(ReviewRow row, Func<string, IEnumerable<PartyId>> examinedBy) =>
        row.Checks.IsEmpty ? [] : row.Checks.Select(examinedBy).Aggregate(Enumerable.Intersect);

    public static IEnumerable<PartyId> WithCreditRecord(CreditLookUpView? lookUps) =>
        (lookUps?.Bidders ?? []).Where(one => one.Answer is { Missing: null }).Select(one => one.Bidder);

    public IEnumerable<PartyId> Of(ReviewRow row) => Of(row, check => check switch
    {
        ReviewCheckKinds.Deposit when page.Terms!.Bond.Fen > 0 => WithReconciledDeposit(),
        ReviewCheckKinds.Duration => WithinDuration(row),
        ReviewCheckKinds.Ceiling when page.Ceiling.Fen > 0 => Priced,
        ReviewCheckKinds.LowPrice => Priced,
        ReviewCheckKinds.Credit => WithCreditRecord(page.Credit),

        // A condition can stand in an appendix, a comment or a picture, and no check reads those for their meaning.
        ReviewCheckKinds.Bill => [],
        ReviewCheckKinds.Correction when page.Room.HasCheckedBills == true =>
            CheckedWithout(check, SkippedBidCheckAlerts.IsUncheckedBill).Except(WithUnacceptedCorrection),
        ReviewCheckKinds.Collusion when page.Room.HasComparedBids == true =>
            CheckedWithout(check, gap => ReviewFacts.IsAboutFiles(gap) || ReviewFacts.LeavesPricesUncompared(gap)),

        // The opening verifies the signatures on each consortium's agreement.
        ReviewCheckKinds.Consortium => (page.Lot.Opening?.Rows ?? []).Select(bid => bid.Bidder),
        ReviewCheckKinds.Declaration => WithoutClaim(row.Id),
        _ => [],
    });

    private IEnumerable<PartyId> WithReconciledDeposit() =>
        (page.Deposits?.Standings ?? []).Where(one => one.IsAccountUnchecked != true).Select(one => one.Party);

    private IEnumerable<PartyId> WithinDuration(ReviewRow row)
    {
        var name = ReviewCriteria.DurationField(page.Terms!)?.Name;
        return from bid in page.Lot.Opening?.Rows ?? []
               where bid.Fields.Any(field => field.Name == name && ReviewCriteria.IsShortEnough(row, field.Value))
               select bid.Bidder;
    }

    private IEnumerable<PartyId> CheckedWithout(string kind, Func<EvaluationFinding, bool> isGap)
    {
        if (page.Room.AwaitsClearing)
        {
            return [];
        }

        var gaps = ReviewFacts.GapsIn(page.Room).Where(isGap).ToList();
        return gaps.Exists(ReviewFacts.HidesOwner) ? []
            : page.Unexamined.BidsExaminedBy(kind).Except(gaps.SelectMany(gap => gap.Bidders)).Except(page.BiddersWithUnreadFiles);
    }

    /// <summary>A claimed deduction rests on a declaration, which only a person can read.</summary>
    private IEnumerable<PartyId> WithoutClaim(string denial) =>
        from bid in page.Lot.Opening?.Rows ?? []
        where bid.Fields.Any(field => denial == $"law.deny_{field.Name}" && field.Value == "0")
        select bid.Bidder;
}
