using System.Net;
using AngleSharp.Html.Dom;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Venues;
using Trading.Web.Portal.Venues;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Portal;

public sealed class VenueTests
{
    private const string Week = "venues?day=2026-03-29";
    private const string Room = "第一开标室 <b>";

    [Fact]
    public async Task Reception_books_a_room_for_an_opening_and_sees_conflicts()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        using var clerk = await BrowserLikeHttpClient.Of(host, scenario.Reception);
        await host.WaitUntilIdle();
        var page = await clerk.Read(Week);
        Assert.Single(Entries(page));
        Assert.Matches(@"(?s)10:00 开标.*测试道路工程.*未排场地", page.QuerySelector("#day-03-23 .plan-entry")!.TextContent);
        Assert.Empty(Entries(await clerk.Read("venues?day=2026-03-22")));

        (_, page) = await clerk.Send(page, "form[action*=Add]", ("name", $" {Room} "));
        (_, page) = await clerk.Send(await clerk.Read(page.QuerySelector(".plan-entry a.act")!.GetAttribute("href")!), "#book");
        var booking = Assert.Single((await clerk.Http.GetFromJsonAsync<VenueWeekView>("api/venues?day=2026-03-23", GrainJson.Options))!.Bookings);
        Assert.Equal((Room, TenderApiScenario.Deadline, VenueUse.Opening, TenderApiScenario.Id), (booking.Venue, booking.From, booking.Use, booking.Tender));
        Assert.Contains(Room, Assert.Single(Entries(page)), StringComparison.Ordinal);

        (string, string)[] meeting = [("use", "Other"), ("note", "测试例会"), ("from", "09:00")];
        var (status, refused) = await clerk.Send(page, "#book", [.. meeting, ("until", "08:00")]);
        Assert.Equal((HttpStatusCode.UnprocessableEntity, "测试例会"), (status, refused.QuerySelector("#note")!.GetAttribute("value")));
        (_, page) = await clerk.Send(page, "#book", [.. meeting, ("until", "10:00")]);
        Assert.Equal((2, null), (Entries(page).Length, page.QuerySelector("[data-clashes]")));
        (_, page) = await clerk.Send(page, "#book", [.. meeting, ("until", "10:01")]);
        Assert.Equal(3, page.QuerySelectorAll(".is-clash").Length);
        Assert.Contains($"03-23 09:00 {Room}", page.QuerySelector("[data-clashes]")!.TextContent, StringComparison.Ordinal);

        await host.Restart();
        (_, page) = await clerk.Send(await clerk.Read(Week), "form:has([value='3'])");
        Assert.Equal((2, null), (Entries(page).Length, page.QuerySelector("[data-clashes]")));
        Assert.Equal("VenueStillBooked", await clerk.Post("api/venues/acts/remove_venue", new { command_id = "a", command = new { venue = Room } }));
        Assert.Equal("NotFound", await clerk.Post("api/venues/acts/book_venue", new
        {
            command_id = "b", command = new BookVenue(Room, booking.From, booking.Until, VenueUse.Opening, new TenderId("NONE")),
        }));
        Assert.Equal(HttpStatusCode.NotFound, await clerk.Get("venues?centre=440305"));

        using var supervisor = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);
        page = await supervisor.Read(Week);
        Assert.Equal((2, 0), (Entries(page).Length, page.QuerySelectorAll("main form[method=post]").Length));
        AssertCalendarEntries((await scenario.Reception.Client.Tender(TenderApiScenario.Id))!, booking);
    }

    private static void AssertCalendarEntries(TenderView tender, VenueBooking booking)
    {
        var (at, week) = (TenderApiScenario.Deadline, new VenueWeekView(new DateOnly(2026, 3, 23), ["开标室", Room], [booking]));
        TenderView Other(DateTimeOffset opening) => tender with { Id = new TenderId("OTHER"), Schedule = tender.Schedule! with { Opening = opening, Place = $"三楼{Room}" } };
        VenueWeekCalendar Plan(params TenderView[] tenders) => VenueWeekCalendar.Of(week, null, tenders.ToDictionary(one => one.Id), [(tender.Id, at.AddDays(1))]);

        Assert.Equal([(VenueUse.Opening, Room), (VenueUse.Evaluation, null)], Plan(tender).Entries.Select(one => (one.Use, one.Venue)));
        Assert.Equal([tender.Id.Value, "OTHER", null], Plan(tender, Other(at)).Entries.Select(one => one.Clash?.Tender!.Id.Value));
        Assert.All(Plan(tender, Other(booking.Until)).Entries, one => Assert.Null(one.Clash));
        Assert.Equal(2, Plan(tender, Other(at) with { Centre = new CentreId("440305") }).Entries.Length);
        Assert.Equal(at.AddDays(9), Plan(tender with { Lots = [tender.Lots[0] with { NewOpening = at.AddDays(9) }] }).Entries[0].MovedTo);
    }

    private static string[] Entries(IHtmlDocument page) => [.. page.QuerySelectorAll(".plan-entry").Select(entry => entry.TextContent)];
}
