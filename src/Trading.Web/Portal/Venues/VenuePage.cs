using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Pipeline;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Portal.Venues;

/// <summary>Base class of the room and seat pages. It selects the centre and day, and sends commands from forms without script.</summary>
internal abstract class VenuePage(
    CurrentUserAccessor visitors,
    VenueQueries desk,
    FormCommandSender commands,
    InstalledCentres centres,
    TimeProvider clock) : PageModel
{
    /// <summary>The booking form. Its date also selects the day or week shown.</summary>
    [BindProperty(SupportsGet = true, Name = "")]
    public BookingForm Form { get; set; } = new();

    /// <summary>The selected centre's URL key; empty for the user's first centre.</summary>
    [BindProperty(SupportsGet = true)]
    public string? Centre { get; set; }

    public DateTimeOffset Now { get; private set; }

    public DateOnly Day { get; private set; }

    /// <summary>The centres that this person works for.</summary>
    public ImmutableArray<InstalledCentre> Own { get; private set; } = [];

    public InstalledCentre Shown { get; private set; } = null!;

    /// <summary>
    /// The identity and role with which the user manages this centre's rooms; null if the user has read-only access.
    /// </summary>
    public Actor? Keeper { get; private set; }

    /// <summary>The reason why the submitted command was refused, if it was.</summary>
    public Refusal? Refusal { get; private set; }

    protected VenueQueries Desk => desk;

    /// <summary>The current user's identity in each of their roles that may read the venue calendar.</summary>
    protected ImmutableArray<Actor> Actors { get; private set; } = [];

    /// <summary>The URL to redirect to after a successful command.</summary>
    protected abstract string Again { get; }

    public async Task<IActionResult> OnGetAsync() => await LoadUserAndCentre() ? await Show() : NotFound();

    protected abstract Task<IActionResult> Show();

    protected async Task<IActionResult> SendCommand(Func<VenueCommand?> readCommand)
    {
        if (!await LoadUserAndCentre() || Keeper is null)
        {
            return StatusCode(StatusCodes.Status403Forbidden);
        }

        try
        {
            Refusal = readCommand() is not { } command ? VenueRefusal.BookingTimeWrong
                : await commands.Send(InstalledCentre.IdentifierOf(Shown.Id), Keeper, command);
        }
        catch (FormatException)
        {
            return BadRequest();
        }

        if (Refusal is null)
        {
            return LocalRedirect(Again);
        }

        Response.StatusCode = RefusalStatusCodes.Of(Refusal.Code);
        return await Show();
    }

    /// <summary>Loads the user's roles and the selected centre. Returns false if the user does not serve that centre.</summary>
    private async Task<bool> LoadUserAndCentre()
    {
        var visitor = (await visitors.Find())!;
        Now = clock.GetUtcNow();
        Day = BookingForm.DayOf(Form.Day) ?? BeijingDay.Of(Now);
        Actors = [.. VenueApi.Readers.Roles.Where(visitor.Is).Select(visitor.As)];
        Own = [.. centres.All.Where(centre => Actors.Any(actor => actor.Serves(centre.Id)))];
        if (Own.FirstOrDefault(centre => string.IsNullOrEmpty(Centre) || centre.Word == Centre) is not { } shown)
        {
            return false;
        }

        (Shown, Keeper) = (shown, Actors.FirstOrDefault(actor => VenueRules.ManagingRoles.Contains(actor.Role) && actor.Serves(shown.Id)));
        return true;
    }
}
