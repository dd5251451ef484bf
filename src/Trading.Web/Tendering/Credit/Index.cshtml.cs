using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Grains.Credit;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Credit;

/// <summary>
/// The credit check page (信用查询), where the tenderee, agency and committee check each bidder whose bid was opened,
/// automatically or manually.
/// </summary>
internal sealed class CreditModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    CurrentUserAccessor visitors,
    BidderCreditCheckService creditChecks,
    ICreditLists lists)
    : TenderPage(grains, names, clock)
{
    public Role Role { get; private set; }

    public CreditLookUpView Work { get; private set; } = null!;

    /// <summary>Whether the qualification check (资格审查) is the visitor's next step.</summary>
    public bool MayCheckQualifications { get; private set; }

    /// <summary>
    /// The reason why an automatic credit check cannot run, naming the credit lists that have not been loaded today;
    /// null if the check can run.
    /// </summary>
    public string? Silent => creditChecks.UnavailableReason(Rules.Kind);

    /// <summary>
    /// Returns a bidder's entries in those credit lists whose data is not from today. These entries are shown for
    /// information only.
    /// </summary>
    public IEnumerable<(DateOnly Day, CreditRow Row)> EntriesFromOtherDays(PartyId bidder) =>
        from one in lists.Of(bidder)
        where lists.Book.Lists.TryGetValue(one.List, out var list) && list.Taken != BeijingDay.Of(Now) && one.Row.RunsOn(BeijingDay.Of(Now))
        select (lists.Book.Lists[one.List].Taken, one.Row);

    /// <summary>
    /// The bidders that have no complete credit check from today. The one-click automatic
    /// check covers these bidders.
    /// </summary>
    public PartyId[] Left => [.. Work.Bidders
        .Where(one => one.Answer is not { Missing: null } answer || BeijingDay.Of(answer.At) != BeijingDay.Of(Now)).Select(one => one.Bidder)];

    public async Task<IActionResult> OnGetAsync(string tender, string lot, CancellationToken cancellation)
    {
        var visitor = (await visitors.Find())!;
        if (!await Load(tender, lot, cancellation))
        {
            return NotFound();
        }

        foreach (var role in new[] { Role.Expert, Role.Tenderee, Role.Agency }.Where(visitor.Is))
        {
            if (await Grain.ViewFor(visitor.As(role)) is { } mine && mine.Credit.FirstOrDefault(one => one.Lot == Lot.Id) is { } work)
            {
                (Role, Work) = (role, work);
                MayCheckQualifications = role != Role.Expert && mine.Qualifications.Any(one => one.Lot == Lot.Id);
                await LoadPartyNames(work.Bidders.Select(one => one.Bidder), cancellation);
                return Page();
            }
        }

        return NotFound();
    }
}
