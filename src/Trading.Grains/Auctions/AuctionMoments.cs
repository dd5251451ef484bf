using System.Text.Json.Serialization;

namespace Trading.Grains.Auctions;

/// <summary>
/// The times at which an auction's phases start and end. The notice sets them, and offers and pauses move them. Each
/// phase includes its start and excludes its end.
/// </summary>
/// <param name="Listing">The start of the listing period, from which offers are accepted.</param>
/// <param name="Quiet">
/// The start of the quiet period, the last part of the listing, in which no offers are accepted.
/// </param>
/// <param name="Asking">
/// The end of the listing period, from which bidders are asked whether they will keep bidding.
/// </param>
/// <param name="Bidding">
/// The deadline for bidders to confirm that they will keep bidding. The timed auction, or the procedure at the price
/// ceiling, starts then.
/// </param>
/// <param name="End">The time at which the countdown expires and bidding ends.</param>
/// <param name="Latest">
/// The latest time to which offers can extend the bidding; null for no limit. Only the holder of a pre-emptive right
/// can act later, by matching the last offer.
/// </param>
public sealed record AuctionMoments(
    DateTimeOffset Listing, DateTimeOffset Quiet, DateTimeOffset Asking, DateTimeOffset Bidding, DateTimeOffset End, DateTimeOffset? Latest)
{
    /// <summary>The application deadline; null if the notice sets none.</summary>
    public DateTimeOffset? Applications { get; init; }

    /// <summary>The deadline for deposits to arrive; null if the notice sets none.</summary>
    public DateTimeOffset? Deposits { get; init; }

    [JsonIgnore]
    public DateTimeOffset ApplyUntil => Applications ?? Quiet;

    [JsonIgnore]
    public DateTimeOffset PayUntil => Deposits ?? Quiet;

    internal static AuctionMoments Of(AuctionTerms terms) =>
        new AuctionMoments(terms.ListingStart, terms.ListingEnd.AddSeconds(-terms.Times.QuietSeconds), terms.ListingEnd, default, default, null)
            .AskedFrom(terms.ListingEnd, terms.Times) with { Applications = terms.ApplicationDeadline, Deposits = terms.DepositDeadline };

    /// <summary>
    /// Returns a copy in which the confirmation period, which precedes timed bidding, starts at the given time. The
    /// later phases move with it. The period starts when the listing ends or when the price ceiling is reached.
    /// </summary>
    internal AuctionMoments AskedFrom(DateTimeOffset from, AuctionTimes times)
    {
        var bidding = from + times.Asking;
        return this with
        {
            Asking = from,
            Bidding = bidding,
            End = bidding + times.Timer,
            Latest = times.LongestSeconds == 0 ? null : bidding.AddSeconds(times.LongestSeconds),
        };
    }

    /// <summary>
    /// Returns the times for an auction that resumes after a pause. The interrupted period starts again at its full
    /// length. That period is either the bidding countdown or the time for bidders to confirm that they will continue.
    /// </summary>
    internal AuctionMoments WithWholeTime(AuctionStage stage, DateTimeOffset from, AuctionTimes times)
    {
        var extension = stage == AuctionStage.Asking && from + times.Asking > Bidding ? from + times.Asking - Bidding : TimeSpan.Zero;
        var end = stage is AuctionStage.Bidding or AuctionStage.Quantity or AuctionStage.FinalOffer
            && from + times.Timer > End
            ? from + times.Timer
            : End + extension;
        return this with { Bidding = Bidding + extension, End = end, Latest = Latest + extension < end ? end : Latest + extension };
    }

    /// <summary>Returns a copy with all pending times postponed by the length of a pause.</summary>
    internal AuctionMoments After(DateTimeOffset paused, DateTimeOffset resumed)
    {
        return new AuctionMoments(
            Postpone(Listing), Postpone(Quiet), Postpone(Asking), Postpone(Bidding), Postpone(End),
            Latest is { } latest ? Postpone(latest) : null)
        {
            Applications = Applications is { } applications ? Postpone(applications) : null,
            Deposits = Deposits is { } deposits ? Postpone(deposits) : null,
        };

        DateTimeOffset Postpone(DateTimeOffset moment) => moment > paused ? moment + (resumed - paused) : moment;
    }
}
