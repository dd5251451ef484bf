using Trading.Grains.Calendars;
using Trading.Web.Api;

namespace Trading.Web.Calendars;

/// <summary>Which days are free, and by which notice: read by anybody, entered by one office, confirmed by another.</summary>
internal sealed class CalendarsApi(IGrainFactory grains) : IApiService
{
    public async Task<IResult> View(ApiCall call) => Answers.Json(await Grain(call).View());

    private ICalendarsGrain Grain(ApiCall call) => grains.GetGrain<ICalendarsGrain>(ICalendarsGrain.Key);
}
