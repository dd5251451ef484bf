namespace Trading.Grains.Draws;

/// <summary>Statistics on a lot's experts for electronic supervision. They contain no names.</summary>
/// <param name="EarlyLooks">The number of requests for the names while the list was sealed. All were denied.</param>
/// <param name="LookedAt">The time of the last request for the experts' names while the list was sealed.</param>
/// <param name="MostForTenderee">
/// The number of times that this committee's most frequently used expert served for the same tenderee within a year,
/// including this time.
/// </param>
/// <param name="SatAt">
/// The time at which the expert who served most often for this tenderee joined this committee.
/// </param>
/// <param name="Committees">
/// The number of the tenderee's committees drawn from the same expert pool within the year.
/// </param>
/// <param name="Seats">
/// The total number of seats that the pool's experts held on the tenderee's committees within the year.
/// </param>
public sealed record DrawSupervisionIndicators(
    int EarlyLooks, DateTimeOffset? LookedAt, int MostForTenderee, DateTimeOffset? SatAt, int Committees = 0, int Seats = 0)
{
    /// <summary>The endpoint name under which the access log records requests for drawn names.</summary>
    public const string EndpointName = "drawn_names";

    /// <summary>When an expert disputed that they had declined or not answered; null if none did.</summary>
    public DateTimeOffset? DisputedAt { get; init; }

    /// <summary>The value for a lot without statistics.</summary>
    public static readonly DrawSupervisionIndicators None = new(0, null, 0, null);
}
