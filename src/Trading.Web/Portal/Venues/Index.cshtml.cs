using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Pipeline;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Portal.Venues;

/// <summary>The venue calendar (场地日程): a week's openings, evaluations and conflicts, with booking forms. Works without script.</summary>
internal sealed class VenuesModel(
    CurrentUserAccessor visitors,
    VenueQueries venues,
    FormCommandSender commands,
    InstalledCentres centres,
    TimeProvider clock) : VenuePage(visitors, venues, commands, centres, clock)
{
    /// <summary>The room to filter by; empty for all.</summary>
    [BindProperty(SupportsGet = true)]
    public string? Only { get; set; }

    public VenueWeekCalendar Plan { get; private set; } = null!;

    public ImmutableArray<(TenderId Id, string Name)> Tenders { get; private set; } = [];

    public Task<IActionResult> OnPostAsync() => SendCommand(Form.Read);

    public Task<IActionResult> OnPostCancelAsync(int number) => SendCommand(() => new CancelBooking(Day, number));

    public Task<IActionResult> OnPostAddAsync(string? name) => SendCommand(() => new AddVenue(name?.Trim() ?? ""));

    public Task<IActionResult> OnPostRemoveAsync(string? name) => SendCommand(() => new RemoveVenue(name ?? ""));

    /// <summary>Returns the URL of the week that contains a day, keeping the current filters.</summary>
    public string Address(DateOnly day, params (string Name, string? Value)[] more) => "/venues" + QueryString.Create(
        new (string Name, string? Value)[] { ("day", BookingForm.TextOf(day)), ("only", Only), ("centre", Centre) }.Concat(more)
            .Where(one => !string.IsNullOrEmpty(one.Value)).Select(one => KeyValuePair.Create(one.Name, one.Value)));

    /// <summary>Returns the URL of the booking form, prefilled for an unbooked entry.</summary>
    public string AddressToBook(VenueCalendarEntry entry) => Address(
        entry.Day, ("tender", entry.Tender!.Id.Value), ("use", $"{entry.Use}"), ("venue", entry.Venue), ("from", BookingForm.TextOf(entry.From)),
        ("until", BeijingDay.Of(entry.Until) == entry.Day ? BookingForm.TextOf(entry.Until) : "00:00")) + "#book";

    protected override string Again => Address(Day);

    protected override async Task<IActionResult> Show()
    {
        (Plan, Tenders) = (await Desk.Plan(Shown.Id, Day), Desk.RunningTenders(Shown.Id));
        return Page();
    }
}
