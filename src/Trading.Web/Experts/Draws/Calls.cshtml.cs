using Microsoft.AspNetCore.Mvc;
using Trading.Grains.Draws;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Experts.Draws;

/// <summary>
/// The page for the notifier, who phones the drawn experts. It shows the calls to make and the call script. Phone
/// numbers are decrypted in the browser with the notifier's key.
/// </summary>
internal sealed class DrawCallsModel(
    IGrainFactory grains,
    IExpertDrawIndex draws,
    CurrentUserAccessor visitors,
    TimeProvider clock) : DrawPage(grains, draws, clock)
{
    /// <summary>
    /// The experts to phone. Null if the visitor is not the person assigned to make this draw's calls, or if the list
    /// of drawn experts has not been encrypted yet.
    /// </summary>
    public DrawCalls? Calls { get; private set; }

    public async Task<IActionResult> OnGetAsync(string draw)
    {
        if (!await Load(draw, isForNotifier: true) || !(await visitors.Find())!.Serves(Room.Centre))
        {
            return NotFound();
        }

        Calls = await Grain.CallsFor((await visitors.Find())!.As(Role.Notifier));
        return Page();
    }
}
