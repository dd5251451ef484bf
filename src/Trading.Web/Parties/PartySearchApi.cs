using System.Globalization;
using Trading.Grains.Parties;
using Trading.Web.Api;

namespace Trading.Web.Parties;

/// <summary>The security administrator's lists: parties, and certificates that end soon.</summary>
internal sealed class PartySearchApi(IParties parties, TimeProvider clock) : IApiService
{
    /// <summary>How far ahead ends of certificates are looked for.</summary>
    public const int EndingDays = 30;

    private const int MaximumDays = 366;

    /// <summary>Names are sent and not addressed, here as on the page: no history or log of addresses holds one.</summary>
    public async Task<IResult> Search(ApiCall call) => Answers.Json(parties.Find(await call.Body<PartyQuery>()));

    public Task<IResult> Ending(ApiCall call)
    {
        var days = call.Query("days") is { } text ? call.Parse("query/days", text, value => NumberOf(value, MaximumDays)) : EndingDays;
        var before = clock.GetUtcNow().AddDays(days);
        return Task.FromResult(Answers.Json(parties.Ending(before, PartyQuery.MaximumCount)));
    }

    private static int NumberOf(string text, int most) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= 1 && number <= most
            ? number
            : throw new FormatException($"a whole number from 1 to {most}");
}
