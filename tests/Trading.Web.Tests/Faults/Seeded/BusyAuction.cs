using Trading.Client;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults.Seeded;

/// <summary>An auction in which two bidders take turns, and the result that their receipts entitle them to.</summary>
internal sealed class BusyAuction(AuctionId id)
{
    private long _receipted;

    /// <summary>Announces the auction and admits the scenario's bidders.</summary>
    public async Task Announce(AuctionApiScenario scenario, DateTimeOffset listingEnd)
    {
        // The time keeps running, or the faults would postpone the end for as long as they continue.
        var times = new AuctionTimes(QuietSeconds: 0, AskingSeconds: 10, TimerSeconds: 10, PausesWhenDown: false);
        var terms = scenario.Terms with { ListingEnd = listingEnd, Times = times };
        await scenario.Organiser.Client.Execute(id, new AnnounceAuction(terms));
        foreach (var (index, bidder) in scenario.Bidders.Index())
        {
            await bidder.Client.ApplyToBid(id);
            await scenario.Finance.Client.Execute(id, new EnterDeposit(bidder.Party, terms.Deposit, $"{id} {index}"));
            await scenario.Reception.Client.AdmitBidder(id, index + 1);
        }
    }

    /// <summary>Makes the next offer. Returns false once the listing has ended.</summary>
    public async Task<bool> Offer(IReadOnlyList<TestUser> bidders)
    {
        var number = NumberOf(_receipted + 1);
        try
        {
            await bidders[number - 1].Client.MakeOffer(id, number, PriceOf(_receipted + 1), _receipted);
            _receipted++;
            return true;
        }
        catch (CentreRefusedException e) when (e.Problem.Code == nameof(AuctionRefusal.OfferOutdated))
        {
            // The clock was moved after the offer was signed.
            return true;
        }
        catch (CentreRefusedException e)
            when (e.Problem.Code is nameof(AuctionRefusal.OffersRest) or nameof(AuctionRefusal.OffersOver))
        {
            return false;
        }
    }

    /// <summary>Waits until the server has recorded the result by itself.</summary>
    public async Task Finish(CentreClient client, CancellationToken stop)
    {
        while ((await client.Auction(id, stop)).Outcome is null)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), stop);
        }
    }

    /// <summary>Asserts that the last receipted offer won.</summary>
    public async Task AssertOutcome(CentreClient client)
    {
        var room = await client.Auction(id);
        Assert.Equal(
            (_receipted, NumberOf(_receipted), PriceOf(_receipted)),
            (room.Height, room.Outcome!.Number!.Value, room.Outcome.Price!.Value));
    }

    private static int NumberOf(long height) => height % 2 == 1 ? 1 : 2;

    private static Money PriceOf(long height) => Money.FromYuan(6_000_000 + (height * 50_000));
}
