using System.Collections.Concurrent;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Auctions;
using Trading.Grains.Contracts;
using Trading.Grains.Deposits;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tests.AuctionModel;
using Trading.Grains.Tests.Auctions;
using Trading.Grains.Tests.Ledgers;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// A sale from its signed notice to the certificate, starting at 3,000,000 yuan, with post-qualification. A, B and C pay
/// deposits. D would offer the most, but has paid nothing. This part holds the facts and the server's work.
/// <list type="bullet">
/// <item>By default, B outbids A with its limit of 3,100,000, which is the reserve, and A wins at 3,200,000.</item>
/// <item><c>unopposed</c>: there is no reserve, and only A offers, so it buys at the starting price.</item>
/// <item><c>priority</c>: bidding has a maximum length, and B matches each offer of A, whose limit is 3,200,000.</item>
/// <item><c>lottery</c>, <c>final-offers</c>: both reach the cap of 3,200,000, and that rule decides.</item>
/// <item><c>joint</c>: A bids together with C. <c>pause</c>: the host pauses the countdown once.</item>
/// <item><c>guarantee</c>: A's deposit is a guarantee, which finance enters by hand.</item>
/// </list>
/// </summary>
internal sealed partial class SaleProcedure : SingleProcedure
{
    private static readonly Money Start = Money.FromYuan(3_000_000), Increment = Money.FromYuan(100_000);
    private static readonly Money Cap = Money.FromYuan(3_200_000);
    private static readonly Participant[] Buyers = Bidders[..3];

    /// <summary>The sealed final offers of A and B, followed by a deviant's.</summary>
    private static readonly long[] FinalOffers = [3_500_000, 3_300_000, 3_600_000, 3_200_000];

    private static readonly ConcurrentDictionary<(string, Digest), object> SealedWork = new();
    private static readonly ConcurrentDictionary<Digest, Money> SealedAmounts = new();

    private static readonly Type[] Catalogue =
    [
        .. new[] { typeof(AuctionCommand), typeof(DepositCommand), typeof(LedgerCommand), typeof(ContractCommand) }
            .SelectMany(GrainJson.MembersOf),
    ];

    private readonly ScenarioTerms _terms;
    private SimulatedSale _sale;

    public SaleProcedure(ScenarioTerms scenario, LawInForce law)
    {
        (_terms, _sale) = (scenario, new() { Law = law, Now = AuctionFixture.Noon });
        var (hasPriority, hasFinalOffers) = (scenario.Has("priority"), scenario.Has("final-offers"));
        var terms = AuctionFixture.Sale with
        {
            Pack = hasPriority ? "state-assets-minor/2026" : "land/2026",
            Ladder = new(
                Start, Increment, Ceiling: HasCap ? Cap : null,
                AfterCeiling: hasFinalOffers ? CeilingRule.HighestOffer : CeilingRule.Lottery),
            HasReserve = HasReserve, Keepers = HasReserve || hasFinalOffers ? SealedPriceFixture.WithReserve.Keepers : null,
            Priority = hasPriority ? [Buyers[1].Party] : [], Times = new(LongestSeconds: hasPriority ? 300 : 0),
            ListingStart = Now.AddDays(22), ListingEnd = Now.AddDays(36), AllowsJointBids = scenario.Has("joint") ? true : null,
            AcceptsGuarantees = HasGuarantee ? true : null,
            CureDays = 5, PostQualification = PostQualification.Forfeit, Authority = Supervisor.Party,
        };
        var ledger = new OpenLedger(null, null, AuctionFixture.Id, LedgerFixture.CentreAccount, Digest.OfUtf8("codes"));
        Assert.True(_sale.Send(Host.Actor, new AnnounceAuction(terms)) && _sale.Send(Cashier.Actor, ledger)
            && new[] { Host, Tenderee }.All(one => _sale.Send(one.Actor, Consent(one))));
    }

    public override DateTimeOffset Now { get => _sale.Now; protected set => _sale.Now = value; }

    public override IReadOnlyList<Participant> Cast { get; } =
        [Tenderee, Reception, Host, Witness, Cashier, Buyers[0], Buyers[1], OtherBureau, Supervisor];

    public override IReadOnlyList<Type> Commands => Catalogue;

    public override IReadOnlyList<long> Amounts { get; } = [1_500_000, 600_000, 300_000, 3_000_000, 5_000_000, 500];

    public override bool IsFinished =>
        Finance.IsSettled && (!IsSold ? Auction.Result is not null : _sale.Contract.Certificate is not null);

    public override IReadOnlyList<Participant> Present { get; } =
        [Tenderee, Host, Cashier, Accountant, .. Bidders, Reception, Witness, Supervisor, OtherBureau];

    protected override TimeSpan TimePerStep => TimeSpan.FromSeconds(1);

    public override DateTimeOffset? Countdown => Stage == AuctionStage.Bidding ? Auction.Moments!.End : null;

    protected override DateTimeOffset? NextMoment
    {
        get
        {
            DateTimeOffset?[] phases = Auction is { Result: null, Moments: { } moments } && !Auction.IsPausedAt(Now)
                ? [moments.Listing, moments.Asking, moments.Bidding, moments.End] : [];
            return phases.Append(Auction.GoesOnAt).Append(BiddersReadyAt).Where(at => at > Now).Min();
        }
    }

    private bool HasCap => _terms.Has("lottery", "final-offers");

    private bool HasGuarantee => _terms.Has("guarantee");

    private bool HasReserve => !HasCap && !_terms.Has("unopposed", "priority");

    private Auction Auction => _sale.Auction;

    private AuctionStage Stage => Auction.StageAt(Now);

    private bool IsSold =>
        Stage is AuctionStage.Sold or AuctionStage.Confirmed && _sale.Contract.Ended is not { IsTerminated: true };

    private FinanceOffice Finance => new(_sale.Ledger, HasGuarantee ? Buyers[1..] : Buyers)
    {
        PaidAt = AuctionFixture.Noon.AddHours(-1),
        TransferredByHand =
        [
            .. from step in Steps
               where !step.IsDeviation
               let party = step.Command is ReturnDeposit { Reference: BankReference } refund
                   ? refund.Party : (step.Command as PayOutDeposit)?.Party
               where party is not null
               select (BidderOf(party)!, step.Command is ReturnDeposit ? DepositFate.Refunded
                   : _sale.DepositOf(party.Value).IsForfeited ? DepositFate.Forfeited : DepositFate.Applied),
        ],
    };

    /// <summary>The buyer's real transfers. Only its honest payments have one behind them.</summary>
    private IEnumerable<NotePayment> Transfers =>
        Steps.Where(step => !step.IsDeviation).Select(step => step.Command).OfType<NotePayment>();

    public override Procedure Copy()
    {
        var copy = (SaleProcedure)base.Copy();
        copy._sale = _sale.Copy();
        return copy;
    }

    public override IEnumerable<string> Alerts() =>
    [
        .. AuctionWarnings.Of(Auction, null, Now, _sale.Reconciliation).Select(warning => warning.Rule.Id),
        .. ContractWarnings.Of(_sale.Contract, _sale.Law.Calendar, Now).Select(warning => warning.Rule.Id),
    ];

    public override IEnumerable<string> VerifyArchives() =>
        new ArchiveCheck(new(RecordSubject.Auction, AuctionFixture.Id), AuctionGrain.Kind, Present)
        {
            Files = (events, _) =>
            [
                .. Auction.Top is null ? [] : new[] { (ArchivePaths.PrivateParts, PrivateEventDataFile.Write(events)) },
                .. from price in Auction.Sealed.All
                   where Auction.Sealed.Opened is not null
                   select (ArchivePaths.Price(price.Key), SealedPriceFixture.Files[price.Value.File]),
            ],
        }.Failures<AuctionEvent>([.. _sale.Events.OfType<AuctionEvent>()]);

    public override bool IsInStage(Type command) => command.IsAssignableTo(typeof(ContractCommand))
        ? _sale.Contract.Entered is not null
        : !command.IsAssignableTo(typeof(AuctionCommand)) || CommandDefinition.Of(command).IsAllowedIn(Stage);

    public override object[]? PoolOf(Type type, string member) => member switch
    {
        _ when type == typeof(BankAccount) => [FinanceOffice.Accomplice],
        "payment" when type == typeof(string) => [.. _sale.Ledger.Payments.Select(payment => payment.Id)],
        _ => null,
    };

    public override object? BuildSpecial(Participant sender, Type command, Choices choices) => command.Name switch
    {
        nameof(SignTerms) => Consent(sender),
        nameof(SealReserve) when HasReserve =>
            Once("seal", Auction.Terms!.ToDigest(), () => SealedPriceFixture.Reserve(Auction, Start + Increment)),
        nameof(ReleasePrices) when sender == Host || sender == Supervisor =>
            Once(sender.Name, SealedFiles, () => SealedPriceFixture.KeyShareRelease(Auction, sender == Host ? 1 : 2)),
        nameof(SealFinalOffer) when Stage == AuctionStage.FinalOffer && Auction.BidderOf(sender.Party) is { } bidder =>
            FinalOffer(sender, bidder.Number, choices.Pick("price", [FinalOffers[sender == Buyers[0] ? 0 : 1], .. FinalOffers])),
        nameof(DrawLots) when Stage == AuctionStage.Lottery =>
            Lottery(sender, choices.Pick("step", DrawRoundSteps.Names)).FirstOrDefault(),
        nameof(NotePayment) when choices.Pick("repeats", false, true) && Transfers.LastOrDefault() is { } paid => paid with
        {
            Number = choices.Pick("number", 2, 1),
            Reference = choices.Pick("reference", paid.Reference, paid.Reference.ToLowerInvariant()),
        },

        // A notice that changed every term at once would nearly always be refused.
        nameof(AmendAuction) when choices.Pick("changes_one_amount", false, true) => new AmendAuction(
            CommandGenerator.Text,
            choices.Pick("term", "start", "step", "deposit") switch
            {
                "start" => new(Start: Amount(choices)),
                "step" => new(Step: Amount(choices)),
                _ => new(Deposit: Amount(choices)),
            }),
        _ => null,
    };

    public override string? StatementOf(Participant sender, string command, Choices choices) => command switch
    {
        "make_offer" => Offer(sender, Auction.Terms!.Ladder.Next(Auction.Top?.Price, false) + Raise(choices)),
        "countersign_end" =>
            Auction.BidderOf(sender.Party) is { } bidder ? Auction.EndFor(bidder.Number)?.ToText() : null,
        "sign_letter" => Auction.Deal?.ToText(),
        _ => ContractTasksOf(sender).FirstOrDefault(task => task.Command == command)?.Text,
    };

    protected override bool SendCommand(Participant sender, object command)
    {
        var (before, actor) = (_sale.Events.Count, sender.Actor);
        var isAccepted = command switch
        {
            AdmitBidder one => Admit(actor, one.Number),
            DemandPerformance one => _sale.Send(actor, one with { Duty = _sale.Duty }),
            RecordDefault one => _sale.Send(actor, one with { Duty = _sale.Duty }),
            AnswerAuctionHearing one => _sale.Send(actor, one with { Duty = _sale.Duty }),
            DecideAuctionHearing one => _sale.Send(actor, one with { Duty = _sale.Duty }),
            AuctionCommand one => _sale.Send(actor, one),
            ReturnDeposit one => RefundByHand(actor, one),
            PayOutDeposit one =>
                _sale.Send(actor, one with { IsInLedger = _sale.Reconciliation.IsInLedger(one.Party) }),
            SetOffDeposit one => _sale.Send(actor, one with
            {
                Amount = Creditable(one.Party), IsUnproven = !_sale.Reconciliation.CanPay(one.Party),
            }),
            DepositCommand one => _sale.Send(actor, one),
            LedgerCommand one => WithFacts(one) is { } prepared && _sale.Send(actor, prepared),
            _ => _sale.Send(actor, (ContractCommand)command),
        };
        LastRefusal = _sale.Log.LastOrDefault().Refusal;
        return isAccepted && _sale.Events.Count > before;
    }

    protected override void RunPlatform()
    {
        if (Stage == AuctionStage.Reserve && Auction.Sealed.Halves.Count == 2)
        {
            var prices = Auction.Sealed.All.Values.Select((price, index) => SealedPriceFixture.Read(Auction, price, index));
            _sale.Send(Actor.Platform, Once("open", SealedFiles, () => new OpenPrices([.. prices])));
        }

        if (Stage == AuctionStage.Ended)
        {
            _sale.Send(Actor.Platform, new CloseAuction());
        }

        // Unlike the simulated sale, the server also frees the deposit of a bidder that was turned away.
        foreach (var bidder in Auction.Bidders.Values.Where(
            one => one.TurnedAway is not null && Auction.Result is not null))
        {
            if (DepositDispositionRules.Of(Auction, bidder, Now) == DepositDisposition.Free)
            {
                _sale.Send(Actor.Platform, new FreeDeposit(bidder.By.Party));
            }
        }

        if (_sale.Reconciliation.MatchCommand() is { } match)
        {
            _sale.Send(Actor.Platform, match);
        }

        // The second round passes on what the first has changed in another grain.
        _sale.SendAutomaticCommands();
        _sale.SendAutomaticCommands();
    }

    /// <summary>Sealing and opening are slow, and give the same result in every sequence.</summary>
    private static T Once<T>(string work, Digest subject, Func<T> make)
        where T : class => (T)SealedWork.GetOrAdd((work, subject), _ => make());

    private static Money Raise(Choices choices) => new(Increment.Fen * choices.Pick("extra_steps", 0, 1, 20));

    private Digest SealedFiles => Digest.OfUtf8(string.Join(' ', Auction.Sealed.All.Values.Select(price => price.File)));

    private SealFinalOffer FinalOffer(Participant sender, int number, long yuan)
    {
        var record = new OfferRecord(AuctionFixture.Id, number, yuan * 100, Auction.Top!.Height, Auction.Moments!.Bidding);
        var offer = Once($"{sender} {record.ToText()}", Auction.Terms!.ToDigest(), () =>
            new SealFinalOffer(SealedPriceFixture.Seal(Auction, SealPart.Price, sender.Person, record)));
        SealedAmounts[offer.Offer.File] = Money.FromYuan(yuan);
        return offer;
    }

    private IEnumerable<DrawLots> Lottery(Participant sender, string? step) =>
        new DrawRoundSteps(this, $"{AuctionFixture.Id}.{Auction.VoidLotteries + 1}", Auction.Lottery).Of(sender, step)
            .Select(one => new DrawLots(one));

    private Money Amount(Choices choices) => Money.FromYuan(choices.Pick("amount", [.. Amounts]));

    private SignTerms Consent(Participant signer, AuctionTerms? terms = null) =>
        new(AuctionFixture.Consent(signer.Person, terms ?? Auction.Terms!));

    private string? Offer(Participant sender, Money? price) =>
        Auction.BidderOf(sender.Party) is { } bidder && price is { } offered
        ? new OfferRecord(AuctionFixture.Id, bidder.Number, offered.Fen, Auction.Top?.Height ?? 0, Now).ToText() : null;

    private IEnumerable<ContractTask> ContractTasksOf(Participant participant) =>
        _sale.Contract.Entered is null
            ? [] : ContractTask.Of(_sale.Contract, participant.Actor, _sale.Law.Calendar, Now);

    private Deposit? Registered(PartyId party) => _sale.Reconciliation.Entries.FirstOrDefault(one => one.Party == party);

    private Money? Creditable(PartyId party) =>
        Stage == AuctionStage.Confirmed && _sale.Contract is { Entered: not null, SignedOn: not null } contract
            && contract.Basis.Winner == party
            ? contract.Creditable(_sale.DepositOf(party).Usable) : null;

    private bool Admit(Actor actor, int number)
    {
        if (Auction.Bidders.GetValueOrDefault(number) is not { IsAdmitted: false, By.Party: var party }
            || !AuctionRules.Open.Contains(Stage)
            || !_sale.Send(Actor.Platform, new FreezeDeposit(party, Auction.Terms!.Deposit)))
        {
            return false;
        }

        var deposit = _sale.DepositOf(party);
        var frozen = new FrozenDeposit(deposit.Amount, deposit.Reference)
        {
            ArrivedAt = deposit.ArrivedAt ?? deposit.EnteredAt, GuaranteeUntil = deposit.GuaranteeUntil,
        };
        var isAdmitted = _sale.Send(actor, new AdmitBidder(number, frozen));
        if (!isAdmitted)
        {
            _sale.Send(Actor.Platform, new FreeDeposit(party));
        }

        return isAdmitted;
    }

    private bool RefundByHand(Actor actor, ReturnDeposit refund)
    {
        if (Registered(refund.Party) is not { } before || !_sale.Send(actor, refund))
        {
            return false;
        }

        _sale.ManualRefunds.Add(new ManualRefund(before, Now));
        return true;
    }

    /// <summary>Returns null where the handler refuses. The seller's use of a deposit is sent as a set-off.</summary>
    private LedgerCommand? WithFacts(LedgerCommand command) => command switch
    {
        ImportStatement => Statement(),
        PrepareRefunds { Refunds: [] } => null,
        PrepareRefunds one => new PrepareRefunds(one.Refunds, one.Day, _sale.Reconciliation.Duties())
        {
            RefundedManually = _sale.Reconciliation.Settled,
        },
        ReleaseRefunds one => new ReleaseRefunds(one.Number)
        {
            Bidders = _sale.Reconciliation.Duties(), RefundedManually = _sale.Reconciliation.Settled,
        },
        OpenLedger or KeepDeposit or WaiveForfeiture or ClaimGuarantee or ExtendGuarantee or UseDeposit => null,
        _ => command,
    };

    private ImportStatement Statement() =>
        Finance.Statement(new(Auction.Moments!.PayUntil, AuctionFixture.Sale.Deposit, null));
}
