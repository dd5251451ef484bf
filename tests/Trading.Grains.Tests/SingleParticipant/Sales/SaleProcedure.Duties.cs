using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Contracts;
using Trading.Grains.Deposits;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Auctions;
using Trading.Grains.Tests.Contracts;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>What a sale's honest participants do: they follow their tasks, and approve nothing false.</summary>
internal sealed partial class SaleProcedure
{
    private const string Reason = "经核查", BankReference = "银行流水";

    /// <summary>
    /// The number of idle waits, about four days, after which the others act against a silent participant.
    /// </summary>
    private const int Patience = 4;

    /// <summary>
    /// A bidder in the room needs ten seconds to answer an offer. After a pause of half an hour it has left, and needs
    /// twenty minutes from the announcement to come back.
    /// </summary>
    private DateTimeOffset? BiddersReadyAt => Steps.Select((step, index) => step.Command switch
    {
        MakeOffer => step.At.AddSeconds(10),
        ResumeAuction when step.At - PausedBefore(index) > TimeSpan.FromMinutes(30) => OfficeHours.From(step.At).AddMinutes(20),
        _ => (DateTimeOffset?)null,
    }).Max();

    protected override IEnumerable<object?> CommandsOf(Participant participant) =>
        (participant.Role switch
        {
            Role.Tenderee => SellerDuties(),
            Role.Bidder => BuyerDuties(participant),
            Role.Organisation => HostDuties(participant),
            Role.Reception => ReceptionDuties(participant),
            Role.Finance => FinanceDuties(participant),
            Role.Supervisor => SupervisorDuties(participant),
            _ => [],
        })
        .Concat(AuctionHearingRules.PendingFor(Auction, participant.Actor)
        .Select(hearing => Answer(participant, hearing)))
        .Concat(AuctionActions.Of(Auction, participant.Actor, Now)?.Command is { } action
            ? [Perform(participant, action)] : [])
        .Concat(Lottery(participant, AuctionActions.OfLottery(Auction, participant.Actor, Now)?.Command))
        .Concat(ContractTasksOf(participant).SelectMany(task => Perform(participant, task)));

    /// <summary>Whether terms have the amounts that the seller signed first, and end in working hours.</summary>
    private bool AreFaithful(AuctionTerms terms) => Auction.Announced!.Terms is var first
        && (terms.Ladder, terms.Deposit, terms.Basis) == (first.Ladder, first.Deposit, first.Basis)
        && OfficeHours.Include(terms.ListingEnd);

    private DateTimeOffset? PausedBefore(int index) => Steps.Take(index).LastOrDefault(step => step.Command is PauseAuction)?.At;

    /// <summary>The only allegation that can be true is that the deviant has defaulted.</summary>
    private AuctionCommand? Answer(Participant participant, AuctionHearing hearing)
    {
        var isTrue = hearing.Ground == AuctionHearingGround.Default
            && AuctionHearingRules.PartyOf(Auction, hearing) == Deviant?.Party;
        return participant.Role != Role.Supervisor ? new AnswerAuctionHearing(hearing.Number, Admits: false, "不属实")
            : participant == Supervisor ? new DecideAuctionHearing(hearing.Number, isTrue, Reason) : null;
    }

    private IEnumerable<object?> SellerDuties()
    {
        var actions = AuctionActions.Of(Auction, Tenderee.Actor, Now);
        yield return actions?.ProposedTerms is { } proposed && AreFaithful(proposed)
            ? Consent(Tenderee, proposed) : null;
        yield return actions?.Terms is not null && AreFaithful(Auction.Terms!) ? Consent(Tenderee) : null;
        yield return _sale.Contract is { Entered: not null, SignedOn: not null } contract
            && contract.Unpaid.All(one => one.Claimed == Money.Zero) ? new SetOffDeposit(contract.Basis.Winner) : null;
    }

    private IEnumerable<object?> BuyerDuties(Participant buyer)
    {
        var mayApply = Stage is AuctionStage.Announced or AuctionStage.Listing && !Auction.HasApplied(buyer.Party);
        yield return mayApply ? Application(buyer) : null;
        var contract = _sale.Contract;
        foreach (var due in contract.Entered is not null && contract.Basis.Winner == buyer.Party ? contract.Unpaid : [])
        {
            var isDueSoon = due.Ground == PaymentGround.Instalment && due.Since <= Today.AddDays(6);
            yield return isDueSoon ? new NotePayment(due.Number, due.Open - due.Claimed, Today, $"HK{Steps.Count:000000}") : null;
        }
    }

    private AuctionCommand Application(Participant buyer) => (_terms.Has("joint"), buyer.Name) switch
    {
        (true, "A") => new ApplyToBid(buyer.Person.Pem) { Partners = [new(Buyers[2].Party, 40)] },
        (true, "C") => new JoinBid(Buyers[0].Party, 40),
        _ => new ApplyToBid(buyer.Person.Pem),
    };

    /// <summary>The host first pursues the party that the product names as late, as its page suggests.</summary>
    private IEnumerable<object?> HostDuties(Participant host)
    {
        var isOpen = AuctionRules.Open.Contains(Stage);
        yield return isOpen && !Auction.Consents.ContainsKey(host.Party) && AreFaithful(Auction.Terms!)
            ? Consent(host) : null;
        yield return _terms.Has("pause") && Stage == AuctionStage.Bidding && !HasSent<PauseAuction>()
            ? new PauseAuction("系统检查") : null;
        yield return Stage == AuctionStage.Paused && Auction.GoesOnAt is null && IdleWaits > 0
            ? new ResumeAuction(OfficeHours.From(Now, TimeSpan.FromHours(2)).AddMinutes(31)) : null;
        if (IdleWaits < Patience || !IsSold || Deviant is null)
        {
            yield break;
        }

        foreach (var party in new[] { SaleDefaultRules.LateParty(Auction), Tenderee.Party }.Where(MayBeLate))
        {
            yield return SaleDefaultRules.DemandOf(Auction, party, _sale.Duty) is null
                ? new DemandPerformance("请履行", party) : new RecordDefault("逾期未履行", party);
        }

        bool MayBeLate(PartyId party) => party != Tenderee.Party
            || (Deviant == Tenderee && _sale.Contract is not { Entered: not null, SignedOn: not null });
    }

    private IEnumerable<object?> ReceptionDuties(Participant officer) =>
    [
        .. from bidder in Auction.Bidders.Values
           where !bidder.IsAdmitted && (bidder.TurnedAway is null || officer != Deviant)
           where Registered(bidder.By.Party) is { Unconfirmed: null }
           select new AdmitBidder(bidder.Number, null),
        Auction.AwaitsReview ? new ReviewBuyer(true, Reason) : null,
    ];

    private IEnumerable<object?> FinanceDuties(Participant officer)
    {
        if (_sale.Ledger.Terms is null)
        {
            return [Statement()];
        }

        var duties = _sale.Reconciliation.Duties();
        var batches = Finance.DutiesOf(
            payment => Auction.Result is not null && !duties.Any(duty => duty.IsNeeded && duty.Covers(payment)), Today,
            corrects: officer != Deviant);
        return (officer == Deviant ? [] : Checks().Concat(FalseRefundCorrections())).Append(GuaranteeDuty()).Concat(batches);
    }

    private DepositCommand? GuaranteeDuty() => (HasGuarantee, Registered(Buyers[0].Party)) switch
    {
        (false, _) => null,
        (_, null or { Returned: CommandGenerator.Text }) when AuctionRules.Open.Contains(Stage) =>
            new EnterDeposit(Buyers[0].Party, AuctionFixture.Sale.Deposit, BankReference)
            {
                GuaranteeUntil = Today.AddDays(300),
            },
        (_, { AwaitsPayout: true }) => new PayOutDeposit(Buyers[0].Party, BankReference),
        _ => null,
    };

    /// <summary>A colleague confirms only an entry that has a real transfer behind it.</summary>
    private IEnumerable<object?> Checks() =>
        from deposit in _sale.Reconciliation.Entries
        where deposit.AwaitsConfirmation
        select new ConfirmDeposit(deposit.Party, deposit.Amount, deposit.Reference, deposit.Reference == BankReference);

    /// <summary>
    /// A refund that was recorded by hand cannot be undone. Once the product has warned of it, a colleague enters the
    /// deposit again, and later transfers it by hand.
    /// </summary>
    private IEnumerable<object?> FalseRefundCorrections()
    {
        var falseRefunds = Steps.Where(step => step.IsDeviation).Select(step => step.Command).OfType<ReturnDeposit>()
            .ToList();
        var unpaid = Buyers.Skip(HasGuarantee ? 1 : 0).Where(buyer => Finance.TransferredByHand.All(one => one.Bidder != buyer)
            && Finance.FateOf(buyer) != DepositFate.Refunded).Select(buyer => buyer.Party);
        foreach (var party in falseRefunds.Count > 0
            ? falseRefunds.Select(refund => refund.Party).Intersect(unpaid) : [])
        {
            if (Registered(party) is not { } deposit)
            {
                continue;
            }

            if (deposit is { Reference: CommandGenerator.Text, Status: DepositStatus.Held })
            {
                // A false entry can be cancelled only by recording its refund.
                yield return new ReturnDeposit(party, CommandGenerator.Text);
            }
            else if (deposit.Returned == CommandGenerator.Text && Alerts().Contains("manual_refunds_unproven"))
            {
                yield return new EnterDeposit(
                    party, AuctionFixture.Sale.Deposit, BankReference) { ArrivedAt = AuctionFixture.Noon };
            }
            else if ((deposit.Reference == BankReference || deposit.AwaitsPayout) && Auction.Result is not null)
            {
                yield return deposit.AwaitsPayout
                    ? new PayOutDeposit(party, BankReference) : new ReturnDeposit(party, BankReference);
            }
        }
    }

    private IEnumerable<object?> SupervisorDuties(Participant supervisor)
    {
        yield return Auction.Stop?.Ordered.By.Party == supervisor.Party ? new LiftAuctionStop("测监复1号") : null;
        if (supervisor == Supervisor)
        {
            yield return Auction.AwaitsForfeiture ? new DecideForfeiture(false, Reason) : null;

            // Nobody else has the host's key share, so without it the sale can only be ended.
            yield return Stage == AuctionStage.Reserve && IdleWaits >= Patience ? new TerminateAuction("无法启封底价") : null;
        }
    }

    private object? Perform(Participant participant, string action) => action switch
    {
        "seal_reserve" or "sign_letter" => Routine(participant, action),
        "go_on" or "make_offer" or "seal_final_offer" when Now < BiddersReadyAt => null,
        "seal_final_offer" => Routine(participant, action),
        "go_on" when Auction.IsAtCeiling => LimitOf(participant) >= Cap ? new GoOn() : null,
        "release_prices" when participant == Host || participant == Supervisor => Routine(participant, action),
        "go_on" when PlannedOffer(participant) is not null => new GoOn(),
        "make_offer" when Offer(participant, PlannedOffer(participant)) is { } text =>
            new MakeOffer(participant.Person.SignStatement(text)),
        _ => null,
    };

    /// <summary>A opens at the starting price. Then each raises by one step up to its limit, or matches if it may.</summary>
    private Money? PlannedOffer(Participant buyer)
    {
        var (next, bidder) = (Auction.Terms!.Ladder.Next(Auction.Top?.Price, false), Auction.BidderOf(buyer.Party)!);
        if (Auction.Top is not { } top)
        {
            return buyer == Buyers[0] ? next : null;
        }

        var matches = Auction.HasPriority(buyer.Party);
        var isWaiting = top.Number == bidder.Number || ((bidder.HasOffered || matches) && Stage == AuctionStage.Listing);
        var price = matches ? top.Price : next;
        return isWaiting || !(price <= LimitOf(buyer)) ? null : price;
    }

    private IEnumerable<object?> Perform(Participant participant, ContractTask task)
    {
        var contract = _sale.Contract;
        return task.Command switch
        {
            "issue_certificate" => [new IssueCertificate()],
            "draft_paper" => [new DraftPaper(SaleContract())],
            "sign_paper" when contract.Papers[task.Number!.Value - 1].Paper is SalePaper { Text: Reason } =>
                [new SignPaper(
                    task.Number.Value, participant.Person.SignStatement(task.Text!), participant.Person.Pem)],
            "sign_paper" when participant != Deviant => [new WithdrawPaper(task.Number!.Value, "不同意")],
            "answer_payment" when participant != OtherBureau =>
                from claim in contract.FindPayable(task.Number!.Value)!.Claims
                select new AnswerPayment(
                    task.Number!.Value, claim.Number, IsOnStatement(claim.Payment), Reason),
            _ => [],
        };
    }

    private bool IsOnStatement(PaymentNoted claimed) => Transfers.Any(one =>
        (one.Amount, one.Day) == (claimed.Amount, claimed.Day)
        && one.Reference.Equals(claimed.Reference, StringComparison.OrdinalIgnoreCase));

    private SalePaper SaleContract()
    {
        // The first instalment for a state asset is due within five working days.
        var half = new Money(_sale.Contract.Basis.Price.Fen / 2);
        return new(Reason, ContractPerformanceTests.Files,
            [new(Today.AddDays(_terms.Has("priority") ? 3 : 15), half), new(Today.AddDays(25), half)]);
    }
}
