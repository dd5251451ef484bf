using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Auctions.AuctionFixture;

namespace Trading.Grains.Tests.Auctions;

/// <summary>
/// Explores the reachable states of small auctions by trying each command at each point in time, and checks the
/// invariants after every step. Set, for example, <c>TRADING_MODEL_STATES=1000000</c> to change the total number of
/// states across all auction variants. The default is a few thousand per variant.
/// </summary>
public sealed class AuctionModelTests(ITestOutputHelper output)
{
    /// <summary>
    /// The time step of the exploration. It is half the bidding timer, so that commands fall before, exactly on and
    /// after each deadline.
    /// </summary>
    private static readonly TimeSpan TimeStep = TimeSpan.FromSeconds(10);

    private static readonly int MaxStates = GeneratedCases.Count(48_000, "TRADING_MODEL_STATES") / Forms.Count;

    private static readonly SealedPrice DummySealedPrice = new(default, "");

    private static readonly AuctionTerms Small = Sale with
    {
        Ladder = new PriceLadder(new Money(10), new Money(10)),
        Times = new AuctionTimes(QuietSeconds: 0, AskingSeconds: 10, TimerSeconds: 20),
    };

    public static TheoryData<string> Forms =>
        ["plain", "priority", "holders", "window", "lottery", "quantity", "final", "reserve", "reverse", "turned", "turned-lottery", "turned-final"];

    [Theory]
    [MemberData(nameof(Forms))]
    public void Price_deadline_and_winner_invariants_hold_in_every_explored_state(string form)
    {
        var begin = new ExploredState(InitialAuction(TermsOf(form)), Moments.Asking - TimeStep, MayTurn: form.StartsWith("turned", StringComparison.Ordinal));
        var seen = new HashSet<string> { begin.Key };
        var next = new Queue<ExploredState>([begin]);
        var results = new HashSet<string>();
        while (next.TryDequeue(out var at))
        {
            var stage = at.Auction.StageAt(at.Now);
            if (at.Auction.Result is { } result)
            {
                results.Add(result.GetType().Name);
                results.UnionWith(PostAuctionStateExplorer.FinalStagesOf(at.Auction, at.Now).Select(end => end.ToString()));
                continue;
            }

            Assert.True(CanFinish(at), $"no way out of {at.Key}");
            foreach (var to in Successors(at))
            {
                CheckStep(at, to, stage);
                if (seen.Count < MaxStates && seen.Add(to.Key))
                {
                    next.Enqueue(to);
                }
            }
        }

        if (!GeneratedCases.AreSampled)
        {
            HashSet<string> endings = [nameof(AssetSold), nameof(AuctionStage.Confirmed), nameof(AuctionStage.Defaulted)];
            Assert.Superset(endings, results);
        }

        output.WriteLine($"{form}: {seen.Count} states");
        Assert.True(seen.Count == MaxStates, $"{form}: only {seen.Count} states");
    }

    private static Auction InitialAuction(AuctionTerms terms)
    {
        var admitted = Admitted(terms).State;
        return terms.HasReserve ? AuctionRules.Evolve(admitted, new ReserveSealed(DummySealedPrice, "") { At = Noon, By = Actor.Platform }) : admitted;
    }

    /// <summary>Returns the successor states: one for elapsed time and one for each accepted action.</summary>
    private static IEnumerable<ExploredState> Successors(ExploredState at)
    {
        yield return at with { Now = at.Now + TimeStep };
        foreach (var act in CandidateCommands(at))
        {
            if (DecideCommand(at, act) is Decision<AuctionEvent>.Accepted accepted)
            {
                yield return at with
                {
                    Auction = accepted.Events.Aggregate(at.Auction, AuctionRules.Evolve),
                    Pauses = at.Pauses + (act.Command is PauseAuction ? 1 : 0),
                    MayTurn = at.MayTurn && act.Command is not TurnAwayBidder,
                };
            }
        }

        foreach (var @event in ExternalEvents(at.Auction, at.Now))
        {
            yield return at with { Auction = AuctionRules.Evolve(at.Auction, @event) };
        }
    }

    /// <summary>
    /// Returns every event that the lottery or the sealed prices could produce next: any remaining bidder may be drawn,
    /// and a sealed file may hold any of several prices. The draw rounds, encryption and key shares are skipped,
    /// because other tests cover them.
    /// </summary>
    private static IEnumerable<AuctionEvent> ExternalEvents(Auction auction, DateTimeOffset now) => auction.StageAt(now) switch
    {
        AuctionStage.Lottery => auction.GoingOn.Select(number => new LotDrawn(default, number) { At = now, By = Actor.Platform }),
        AuctionStage.FinalOffer => auction.GoingOn.Where(number => auction.Bidders[number].IsAdmitted && !auction.Sealed.Offers.ContainsKey(number))
            .Select(number => new FinalOfferSealed(number, DummySealedPrice) { At = now, By = Actor.Platform }),
        AuctionStage.Reserve => auction.Sealed.All.Keys.Aggregate<int, IEnumerable<ImmutableArray<ReadPrice>>>([[]], (all, number) => all.SelectMany(read =>
            PossibleSealedPrices(auction, number).Select(fen => read.Add(new ReadPrice(number, null, fen is { } price ? new Money(price) : null)))))
            .Select(prices => new PricesOpened(prices) { At = now, By = Actor.Platform }),
        _ => [],
    };

    /// <summary>
    /// Returns the prices, in fen, that the given bidder's sealed file may contain. Bidder number 0 stands for the
    /// seller's reserve price, and a null price for an invalid file.
    /// </summary>
    private static long?[] PossibleSealedPrices(Auction auction, int number)
    {
        if (number == 0)
        {
            return [null, 10, 25, 40];
        }

        return auction.Bidders[number].IsAdmitted ? [null, 45, 50, 65] : [null];
    }

    private static IEnumerable<CommandEnvelope<AuctionCommand>> CandidateCommands(ExploredState at)
    {
        var ladder = at.Auction.Terms!.Ladder;
        foreach (var number in at.Auction.Bidders.Keys)
        {
            yield return ByBidder(number, new GoOn(), at.Now);
            for (var fen = 0; fen <= 70; fen += 5)
            {
                yield return ByBidder(number, new Priced(fen, null), at.Now);
            }

            for (var quantity = 1; ladder.QuantityStep is not null && quantity <= 4; quantity++)
            {
                yield return ByBidder(number, new Priced(ladder.Ceiling!.Value.Fen, quantity), at.Now);
            }
        }

        foreach (var number in at.MayTurn ? at.Auction.Bidders.Keys : [])
        {
            yield return BySystem(new TurnAwayBidder(number, "保证金已不在"), at.Now);
        }

        yield return BySystem(new CloseAuction(), at.Now);
        yield return BySupervisor(new ResumeAuction(), at.Now);
        if (at.Pauses == 0)
        {
            yield return BySupervisor(new PauseAuction("核查"), at.Now);
        }
    }

    private static Decision<AuctionEvent> DecideCommand(ExploredState at, CommandEnvelope<AuctionCommand> act) => act.Command is Priced priced
        ? priced.Decide(at.Auction, act)
        : AuctionRules.Decide(at.Auction, act);

    private static void CheckStep(ExploredState at, ExploredState to, AuctionStage stage)
    {
        var (before, after) = (at.Auction, to.Auction);
        if (!ReferenceEquals(before.Top, after.Top))
        {
            var (terms, top) = (after.Terms!, after.Top!);
            Assert.True(stage is AuctionStage.Listing or AuctionStage.Bidding or AuctionStage.Quantity, $"an offer in {stage}");
            Assert.True(at.Now < before.Moments!.End, "an offer after the end");
            Assert.Same(before.Top, top.Below);
            var better = before.Top is not { } last || (terms.IsReverse ? top.Price < last.Price : top.Price > last.Price)
                || top.Price == last.Price && (top.Quantity > (last.Quantity ?? 0) || HasPriority(top) && !HasPriority(last));
            Assert.True(better && !(terms.Ladder.Ceiling < top.Price), $"{top.Price} after {before.Top?.Price}");
            Assert.True(before.Bidders[top.Number].IsAdmitted, "an offer of one who was turned away");
            Assert.Equal(AuctionDeadlineOracle.AfterOffer(before, top.Price, stage, at.Now), after.Moments);
        }
        else if (before.Paused is { } paused && after is { Paused: null, Result: null })
        {
            Assert.Equal(AuctionDeadlineOracle.RemainingAfterPause(before, paused.At), AuctionDeadlineOracle.Remaining(after.Moments!, at.Now));
        }
        else
        {
            Assert.Equal(before.Moments, after.Moments);
        }

        if (after.Result is AssetSold sold)
        {
            Assert.Equal(AuctionStage.Ended, stage);
            var isFinal = after.Sealed.Opened?.Prices.Any(price => price.Number == sold.Number && price.Price == sold.Price && sold.Price >= after.Top!.Price);
            Assert.True(after.Top!.Price == sold.Price || isFinal == true, "another price");
            Assert.Equal(after.Bidders[sold.Number].By.Party, sold.Buyer);
            Assert.False(sold.Price < after.Sealed.ReservePrice, "sold below the reserve price");
            Assert.True(sold.Number == after.Top.Number || after.GoingOn.Contains(sold.Number), "somebody won who took no part");
            Assert.True(after.Bidders[sold.Number].IsAdmitted, "somebody won who was turned away");
        }

        bool HasPriority(AcceptedOffer offer) => after.HasPriority(after.Bidders[offer.Number].By.Party);
    }

    /// <summary>Whether the auction can end from this state once time passes and any due lottery is drawn.</summary>
    private static bool CanFinish(ExploredState at)
    {
        var (auction, now) = (at.Auction, at.Now);
        for (var step = 0; step < 8; step++)
        {
            var stage = auction.StageAt(now);
            AuctionEvent? done = stage switch
            {
                AuctionStage.Paused => SingleEvent(BySystem(new ResumeAuction(), now) with { Actor = BySupervisor(new ResumeAuction(), now).Actor }),
                AuctionStage.Lottery or AuctionStage.Reserve => ExternalEvents(auction, now).First(),
                AuctionStage.Ended => SingleEvent(BySystem(new CloseAuction(), now)),
                _ => null,
            };
            if (done is null)
            {
                now = AuctionRoom.Of(auction, now)!.Until!.Value;
                continue;
            }

            auction = AuctionRules.Evolve(auction, done);
            if (auction.Result is not null)
            {
                return true;
            }
        }

        return false;

        AuctionEvent? SingleEvent(CommandEnvelope<AuctionCommand> act) => (AuctionRules.Decide(auction, act) as Decision<AuctionEvent>.Accepted)?.Events.Single();
    }

    private static AuctionTerms TermsOf(string form) => form switch
    {
        "priority" => Small with { Priority = [Bidder(3).Party] },
        "holders" => Small with { Priority = [Bidder(2).Party, Bidder(3).Party] },
        "window" => Small with { Times = Small.Times with { ExtendWithinSeconds = 10, LongestSeconds = 40, Resume = ResumeRule.WholeTimer } },
        "lottery" or "turned-lottery" => Small with { Ladder = Small.Ladder with { Ceiling = new Money(45) } },
        "quantity" => Small with { Ladder = Small.Ladder with { Ceiling = new Money(40), AfterCeiling = CeilingRule.Quantity, QuantityStep = 2 } },
        "final" or "turned-final" => Small with { Ladder = Small.Ladder with { Ceiling = new Money(45), AfterCeiling = CeilingRule.NearestOffer }, Keepers = SealedPriceFixture.WithReserve.Keepers },
        "reserve" => Small with { HasReserve = true, Keepers = SealedPriceFixture.WithReserve.Keepers },
        "reverse" => Small with { Pack = "reverse/2026", Ladder = new PriceLadder(new Money(50), new Money(10)) },
        _ => Small,
    };

    /// <summary>
    /// An unsigned offer command. It skips signature verification, which would run up to a million times without
    /// testing any auction rule.
    /// </summary>
    private sealed record Priced(long Fen, long? Quantity) : AuctionCommand
    {
        internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act) => OfferRules.Decide(
            auction, act, new OfferRecord(Id, auction.Numbers[act.Actor.Party], Math.Max(Fen, 1), auction.Top?.Height ?? 0, act.ReceivedAt) { Quantity = Quantity },
            null, _ => null);
    }

    private sealed record ExploredState(Auction Auction, DateTimeOffset Now, int Pauses = 0, bool MayTurn = false)
    {
        /// <summary>
        /// The key used to detect states that were already explored. It includes every value that affects later steps.
        /// </summary>
        public string Key => string.Create(CultureInfo.InvariantCulture, $"""
            {Now.Ticks / TimeStep.Ticks - Moments.Listing.Ticks / TimeStep.Ticks} {Auction.Top?.Number} {Auction.Top?.Price.Fen} {Auction.Top?.Quantity} {Auction.Top?.IsOfListing}
            {string.Join(',', Auction.GoingOn)} {string.Join(',', Auction.Bidders.Values.Where(one => one.HasOffered).Select(one => one.Number))}
            {MayTurn} {string.Join(',', Auction.Bidders.Values.Where(one => !one.IsAdmitted).Select(one => one.Number))}
            {Auction.Moments} {Auction.Paused?.At.Ticks} {Pauses} {Auction.Lot?.Number} {Auction.Result?.GetType().Name}
            {string.Join(',', Auction.Sealed.Offers.Select(one => $"{one.Key} {one.Value.At.Ticks}"))} {string.Join(',', Auction.Sealed.Opened?.Prices.Select(one => one.Price?.Fen) ?? [])}
            """);
    }
}
