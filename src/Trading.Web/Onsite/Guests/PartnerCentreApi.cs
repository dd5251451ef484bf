using System.Globalization;
using Trading.Application.Onsite.Guests;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Grains.Guests;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Platform.Api;

namespace Trading.Web.Onsite.Guests;

/// <summary>
/// Endpoints for partner centres (docs/concepts/onsite/remote-evaluation.md). There is no login: each statement is authenticated by its signature.
/// </summary>
internal sealed class PartnerCentreApi(GuestSeatService guests, PartnerCentreRegistry partners) : IApiService
{
    public static IEnumerable<ApiEndpoint> All =>
    [
        ApiEndpoint.Get(
            "shared_seats", PartnerCentreProtocol.Seats, RoleAccessRule.Anybody, "共享工位目录",
            "The signed seats/1 of one day; not found where the centre shares seats with nobody.",
            ApiEndpoint.Use<PartnerCentreApi>(api => api.Catalogue))
            with { Answer = typeof(SignedText), Query = [("day", "yyyy-MM-dd in Beijing; today where nothing is said")] },
        ApiEndpoint.Post(
            "guest_record", PartnerCentreProtocol.Records, RoleAccessRule.Anybody, "异地评标的往来记录",
            "Accepts booking/1, booked/1, arrival/1 or held/1 from a registered centre; idempotent.",
            ApiEndpoint.Use<PartnerCentreApi>(api => api.ReceiveRecord))
            with { Content = typeof(SignedText), Answer = typeof(GuestReceipt) },
    ];

    /// <summary>Parses a date; null if it is invalid or outside the years 2000 to 2100.</summary>
    public static DateOnly? DayOf(string? text) =>
        DateOnly.TryParseExact(text, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) && day.Year is >= 2000 and <= 2100 ? day : null;

    private async Task<IResult> Catalogue(ApiRequestContext call)
    {
        var day = call.Query("day") is not { } text ? BeijingDay.Of(guests.Now)
            : DayOf(text) ?? throw new RefusedException(ApiRefusals.Malformed("query/day", "expected a day from 2000 to 2100 as yyyy-MM-dd"));
        return partners.All.IsEmpty ? ApiResults.Refused(ApiRefusals.NotFound) : ApiResults.Json(await guests.Catalogue(day));
    }

    private async Task<IResult> ReceiveRecord(ApiRequestContext call)
    {
        var signed = await call.Body<SignedText>();
        return await guests.ReceiveRecord(signed) is { } refusal ? ApiResults.Refused(refusal) : ApiResults.Json(new GuestReceipt(signed.Sm3()));
    }
}
