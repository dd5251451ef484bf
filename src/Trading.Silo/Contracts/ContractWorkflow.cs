using Trading.Grains.Auctions;
using Trading.Grains.Contracts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Silo.Journal;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Contracts;

/// <summary>
/// Registers the contracts of auctions, notifies an auction that its price was paid, and voids the
/// contract of a sale that fell through.
/// </summary>
internal sealed class ContractWorkflow : JournalSubscriber
{
    private static readonly EventFilter Events = EventFilter.Kind(ContractGrain.Kind)
        | EventFilter.Kind(AuctionGrain.Kind, typeof(LetterSigned), typeof(PricePaid), typeof(DefaultRecorded));

    private readonly IGrainFactory _grains;
    private readonly ICommandSequencer _sequencer;
    private readonly ReadTable<Contract> _unpaidSales;
    private readonly WorkQueue _auctions;
    private readonly WorkQueue _paid;

    public ContractWorkflow(SubscriptionRuntime runtime, IGrainFactory grains, ICommandSequencer sequencer)
        : base(runtime, "contract-workflow", version: 1, Events)
    {
        (_grains, _sequencer) = (grains, sequencer);
        _unpaidSales = Table<Contract>("unpaid-sales");
        _auctions = Queue("auctions", SyncAuctionContract);
        _paid = Queue("paid", NotePaid);
    }

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        if (recorded.Stream.KeyOf(AuctionGrain.Kind) is not { } auction)
        {
            Apply(recorded.Stream.KeyOf(ContractGrain.Kind)!, EventCodec<ContractEvent>.Instance.Decode(recorded));
        }
        else if (EventCodec<AuctionEvent>.Instance.Decode(recorded) is PricePaid)
        {
            _paid.Remove(auction);
            _auctions.Remove(auction);
        }
        else
        {
            _auctions.Add(auction);
        }

        return ValueTask.CompletedTask;
    }

    private void Apply(string key, ContractEvent happened)
    {
        if ((happened is ContractEntered { Basis.WinnerPays: true } ? ContractRules.Initial(key) : _unpaidSales.Get(key)) is not { } before)
        {
            return;
        }

        if (ContractRules.Evolve(before, happened) is { PaidOn: null } unpaid)
        {
            _unpaidSales.Put(key, unpaid);
        }
        else
        {
            _unpaidSales.Delete(key);
            _paid.Add(key);
        }
    }

    private async Task SyncAuctionContract(string key, CancellationToken cancellation)
    {
        var auction = await Journal.Replay<Auction, AuctionEvent>(AuctionGrain.Kind, key, AuctionRules.Initial, Auction.Evolve, cancellation);
        await RegisterContracts(OfAuction(auction), cancellation);
        if (auction.Default is not null && await Read(key, cancellation) is { Entered: not null, Ended: null })
        {
            await Send(key, "void-sale", new VoidSale());
        }
    }

    private async Task NotePaid(string key, CancellationToken cancellation)
    {
        if ((await Read(key, cancellation)).PaidOn is { } day)
        {
            using var ticket = _sequencer.IssueTicket(StreamId.Of(AuctionGrain.Kind, key).Value);
            await _grains.GetGrain<IAuctionGrain>(key).Send(ticket, CommandId.Create("price-paid"), Actor.Platform, new NotePricePaid(day));
        }
    }

    private async Task RegisterContracts(IEnumerable<(ContractId Id, ContractBasis Basis)> contracts, CancellationToken cancellation)
    {
        foreach (var (id, basis) in contracts)
        {
            if ((await Read(id.Value, cancellation)).Entered is null)
            {
                await Send(id.Value, "enter-contract", new EnterContract(basis));
            }
        }
    }

    private ValueTask<Contract> Read(string key, CancellationToken cancellation) =>
        Journal.Replay<Contract, ContractEvent>(ContractGrain.Kind, key, ContractRules.Initial, ContractRules.Evolve, cancellation);

    private async Task Send(string key, string id, ContractCommand command)
    {
        using var ticket = _sequencer.IssueTicket(StreamId.Of(ContractGrain.Kind, key).Value);
        await _grains.GetGrain<IContractGrain>(key).Send(ticket, CommandId.Create(id), Actor.Platform, command);
    }

    /// <summary>Returns the contract of a sale once both parties have signed its confirmation letter.</summary>
    private static IEnumerable<(ContractId Id, ContractBasis Basis)> OfAuction(Auction? auction) =>
        auction is not
        {
            Result: AssetSold sold, Terms: { } terms, Default: null, Letter.Count: 2, Announced: not null,
            RulesAtAnnouncement.CreatesSaleContract: true
        }
            ? []
        : [(ContractId.Create(auction.Id.Value), new ContractBasis(
            null, null, auction.Id.Value, terms.Asset.Name, ContractPack.ForAuction(terms.Pack).Version, terms.Seller, null, sold.Buyer, sold.Price, null, null,
            WinnerPays: !terms.IsReverse, auction.Announced.Centre) { Authority = terms.Authority })];
}
