using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Workstations;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Seats;

/// <summary>
/// The page of a day's entry list (入场名单), on which attestation staff check people in to and out of the evaluation area.
/// It also offers live video of each workstation.
/// </summary>
internal sealed class EntryControlModel(
    CurrentUserAccessor visitors,
    EntryListBuilder lists,
    SeatConnectionRegistry connections,
    InstalledCentres centres,
    TimeProvider clock) : PageModel
{
    public DateTimeOffset Now { get; private set; }

    public DoorId Id { get; private set; }

    /// <summary>The centres that this person works for.</summary>
    public ImmutableArray<InstalledCentre> Own { get; private set; } = [];

    public DoorList List { get; private set; } = null!;

    public bool IsToday => Id.Day == BeijingDay.Of(Now);

    public bool IsKeeper { get; private set; }

    public bool MayWatch { get; private set; }

    public async Task<IActionResult> OnGetAsync(string? day, string? centre)
    {
        var visitor = (await visitors.Find())!;
        Actor[] actors = [.. EntryListBuilder.Readers.Roles.Where(visitor.Is).Select(visitor.As)];
        Own = [.. centres.All.Where(one => actors.Any(actor => actor.Serves(one.Id)))];
        if (Own.FirstOrDefault(one => string.IsNullOrEmpty(centre) || one.Word == centre) is not { } shown)
        {
            return NotFound();
        }

        Now = clock.GetUtcNow();
        var isDay = DateOnly.TryParseExact(day, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var asked) && asked.Year is >= 2000 and <= 2100;
        Id = new DoorId(shown.Id, isDay ? asked : BeijingDay.Of(Now));
        Actor[] here = [.. actors.Where(actor => actor.Serves(shown.Id))];
        (IsKeeper, MayWatch) = (here.Any(actor => actor.Role == Role.Attestation), IsToday && here.Any(actor => SeatHub.Watchers.Contains(actor.Role)));
        List = await lists.Read(HttpContext, here[0], Id);
        return Page();
    }

    /// <summary>
    /// Returns the code of the workstation at which a person currently has the seat page open; null if the person has
    /// no seat page open.
    /// </summary>
    public string? LoggedInAt(DoorGroup group, DoorPerson person) =>
        group.Booking.Seats.FirstOrDefault(seat => connections.IsOpenedBy(Id.Centre, seat.Code, person.Certificate))?.Code;

    public SeatSign CameraStatusOf(string code) => connections.CameraStatusOf(new SeatKey(Id.Centre, code)).Sign;
}
