using Microsoft.AspNetCore.Mvc;
using Trading.Application.Frameworks;
using Trading.Application.Parties;
using Trading.Grains.Frameworks;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Frameworks;

/// <summary>Shows a call-off: its second-round bidding while that runs, then its result notice and contract.</summary>
internal sealed class CallOffModel(
    IFrameworkIndex frameworks,
    UserFrameworksQuery own,
    CurrentUserAccessor visitors,
    IPartyNames names,
    ILawProvider law,
    TimeProvider clock)
    : FrameworkPage(frameworks, own, visitors, names, law, clock)
{
    public CallOffView Shown { get; private set; } = null!;

    public async Task<IActionResult> OnGetAsync(string framework, int number, CancellationToken cancellation)
    {
        if (!await Load(framework, number, cancellation) || Book.Find(number) is not { } callOff)
        {
            return NotFound();
        }

        Shown = CallOffView.Of(Framework, callOff, Visitor?.Is(Role.Bidder) == true ? Visitor.Id : null);
        await LoadPartyNames(
            [
                Shown.Purchaser,
                .. (Shown.Round?.Invited ?? []).Select(one => one.Supplier),
                .. Shown.Award is { } award ? [award.Supplier] : Array.Empty<PartyId>()
            ],
            cancellation);
        return Page();
    }
}
