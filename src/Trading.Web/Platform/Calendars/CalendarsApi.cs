using Trading.Grains.Calendars;
using Trading.Web.Api;

namespace Trading.Web.Calendars;

/// <summary>Which days are free, and by which notice: read by anybody, entered by one office, confirmed by another.</summary>
internal static class CalendarsApi
{
    public static async Task<IResult> View(ApiCall call) => Answers.Json(await Grain(call).View());

    private static ICalendarsGrain Grain(ApiCall call) => call.Get<IGrainFactory>().GetGrain<ICalendarsGrain>(ICalendarsGrain.Key);
}
