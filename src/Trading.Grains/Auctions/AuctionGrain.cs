using System.Collections.Immutable;
using Trading.Grains.Rounds;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

public sealed class AuctionGrain(GrainServices services)
    : DecidingGrain<Auction, AuctionCommand, AuctionEvent, AuctionRules>(services, Kind), IAuctionGrain,
        IAutomaticStepsGrain
{
    public const string Kind = "auction";

    private AcceptedOffer? _cachedHistory;
    private int _cachedVoidCount;

    private DateTimeOffset Now => Services.Time.GetUtcNow();

    public Task<AuctionRoom?> View() => Task.FromResult(AuctionRoom.Of(State with { Law = Law }, Now));

    Task<DateTimeOffset?> IAutomaticStepsGrain.NextStepDue()
    {
        if (State is not { Result: null, Stop: null, Moments: { } moments })
        {
            return Task.FromResult<DateTimeOffset?>(null);
        }

        var hasBothShares = State.Sealed.Halves.Count == AuctionKeyShareHolders.Roles.Length;
        if (hasBothShares && State.StageAt(Now) == AuctionStage.Reserve)
        {
            return Task.FromResult<DateTimeOffset?>(State.Sealed.Halves.Values.Max(one => one.At));
        }

        // Depending on its offers, an auction can end with any of its phases.
        DateTimeOffset[] ends = [moments.Asking, moments.Bidding, moments.End, State.GoesOnAt ?? moments.End];
        return Task.FromResult(EarliestDue(ends.Select(end => (end, (AuctionCommand)new CloseAuction()))));
    }

    public Task<bool> HasDeadlineBetween(DateTimeOffset since, DateTimeOffset until) =>
        Task.FromResult(AuctionOutageRules.Deadlines(State).Any(at => at > since && at <= until));

    public async Task<ImmutableArray<OfferView>?> Offers(int count, long? below)
    {
        if (State.Announced is null)
        {
            return null;
        }

        var offers = AuctionRoom.Newest(State.Top, count, below);
        var next = offers.IsEmpty ? Math.Min(below ?? long.MaxValue, (State.Top?.Height ?? 0) + 1) : offers[^1].Height;
        return offers.Length == count || next <= 1 ? offers : [.. offers, .. await ReadOlderOffers(count - offers.Length, next)];
    }

    public Task<Auction?> Dossier() => Task.FromResult(State.Announced is null ? null : State);

    public Task<AuctionActions?> ActionsOf(Actor actor) => Task.FromResult(AuctionActions.Of(State, actor, Now));

    public Task<DrawActions?> LotteryActionsOf(Actor actor) => Task.FromResult(AuctionActions.OfLottery(State, actor, Now));

    /// <summary>
    /// Returns offers older than the grain's snapshot. The history is read once, off the grain's scheduler, and cached,
    /// because callers usually request the next page too.
    /// </summary>
    private async Task<ImmutableArray<OfferView>> ReadOlderOffers(int count, long below)
    {
        var voids = State.Voids.Length;
        if (_cachedHistory is null || _cachedHistory.Height < below - 1 || _cachedVoidCount != voids)
        {
            (_cachedHistory, _cachedVoidCount) = (await Task.Run(() => LoadHistoryUpTo(below - 1, voids)), voids);
        }

        return AuctionRoom.Newest(_cachedHistory, count, below);
    }

    private async Task<AcceptedOffer?> LoadHistoryUpTo(long height, int voids)
    {
        var top = default(AcceptedOffer);
        await foreach (var recorded in ReadEvents())
        {
            if (recorded is OfferAccepted offer)
            {
                top = new AcceptedOffer(top, offer);
            }
            else if (recorded is OfferRestored { Leads: true } restored)
            {
                top = new AcceptedOffer(top, restored.AsAccepted());
            }
            else if (recorded is OfferVoided voided)
            {
                (top, voids) = (top!.Down().FirstOrDefault(one => one.Height < voided.Height), voids - 1);
            }

            if (voids <= 0 && top?.Height >= height)
            {
                break;
            }
        }

        return top;
    }
}
