using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Feeds;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Deposits;

/// <summary>The deposit tasks of tenderees, supervisors and bidders: forfeitures and extensions of guarantees.</summary>
internal sealed class DepositInbox(
    ISupervisedTenders tenders, ILedgerIndex ledgers, LotDepositReader deposits, IGrainFactory grains,
    IBidderTenderFilter index) : IInboxSource, INextStepSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        var side = visitor.Is(Role.Agency) ? Role.Agency : Role.Tenderee;
        return
        [
            .. visitor.Is(side) ? await Decisions(visitor.Id, side, ledgers.Active) : [],
            .. visitor.Is(Role.Supervisor) ? await Waivers(visitor.As(Role.Supervisor), ledgers.Active) : [],
            .. visitor.Is(Role.Bidder) ? await Extensions(visitor.Id) : [],
            .. visitor.Is(Role.Bidder) ? await Forfeitures(visitor.As(Role.Bidder), cancellation) : [],
        ];
    }

    public async Task<IEnumerable<InboxItem>> Of(TenderView tender, Actor owner)
    {
        var isOpened = tender.Lots.Any(lot => lot.Stage >= LotStage.Opened);
        var own = ledgers.Active.Where(listed => listed.Tender == tender.Id);
        return owner.Role switch
        {
            Role.Tenderee or Role.Agency when isOpened => await Decisions(owner.Party, owner.Role, own),
            Role.Supervisor when isOpened => await Waivers(owner, own),
            _ => [],
        };
    }

    /// <summary>Returns the releases of forfeitable deposits that wait for the supervisor.</summary>
    private async Task<List<InboxItem>> Waivers(Actor supervisor, IEnumerable<LedgerIndexEntry> lots)
    {
        var (found, running) = (new List<InboxItem>(), tenders.All.ToDictionary(tender => tender.Id));
        foreach (var listed in lots)
        {
            if (listed is { Tender: { } tender, Lot: { } lot } && running.GetValueOrDefault(tender)?.Lots[lot].Stage is not < LotStage.Opened
                && await deposits.Ledger(listed.Key).View() is { Decisions.IsEmpty: false } ledger
                && await deposits.BondsOf(tender, lot) is { } bonds
                && LotDeposits.AwaitingSupervisor(bonds, ledger).Min(one => one.HeldUntil) is { } day
                && await grains.GetGrain<ITenderGrain>(tender.Value).View() is { } view && TenderAccessRules.Supervises(view, supervisor))
            {
                found.Add(new InboxItem(
                    "answer_waiver", Role.Supervisor, InboxSubject.OfTender(view), "答复保证金退还决定", $"/tenders/{tender}/lots/{lot}/deposits")
                {
                    Part = lot.Value, Button = "保证金缴纳情况", Due = BeijingDay.EndOf(day),
                });
            }
        }

        return found;
    }

    private async Task<List<InboxItem>> Decisions(PartyId party, Role role, IEnumerable<LedgerIndexEntry> lots)
    {
        var (found, running) = (new List<InboxItem>(), tenders.All.ToDictionary(tender => tender.Id));
        foreach (var listed in lots)
        {
            // Include closed tenders: a forfeiture decision can still be pending after the tender is archived.
            if (listed is { Tender: { } tender, Lot: { } lot } && running.GetValueOrDefault(tender)?.Lots[lot].Stage is not < LotStage.Opened
                && await deposits.BondsOf(tender, lot) is { } bonds && bonds.Sides.Contains(party)
                && LotDeposits.AwaitingDecision(bonds, await deposits.Ledger(listed.Key).View()).ToList() is [_, ..] awaiting
                && await grains.GetGrain<ITenderGrain>(tender.Value).View() is { } view)
            {
                found.Add(new InboxItem(
                    "keep_deposit", role, InboxSubject.OfTender(view), "决定保证金是否退还", $"/tenders/{tender}/lots/{lot}/deposits")
                {
                    Part = lot.Value, Or = ["waive_forfeiture"], Button = "保证金缴纳情况",
                    Due = bonds.Bonds!.Value.Where(bond => awaiting.Contains(bond.Bidder)).Min(bond => bond.ForfeitureDue) is { } day
                        ? BeijingDay.EndOf(day) : null,
                });
            }
        }

        return found;
    }

    /// <summary>Returns a bidder's forfeited deposits and claimed guarantees.</summary>
    private async Task<List<InboxItem>> Forfeitures(Actor bidder, CancellationToken cancellation)
    {
        var (found, mayTakePart) = (new List<InboxItem>(), await index.FilterFor(bidder, cancellation));
        foreach (var (tender, lot) in LotsWithDeposits().Where(one => mayTakePart(one.Tender)))
        {
            var own = await deposits.Ledger(tender, lot).Of(bidder.Party);
            var forfeited = own.Payments.FirstOrDefault(payment => payment.Forfeited is not null);
            var claim = own.Claims.LastOrDefault();
            var isAffected = forfeited is not null || claim is not null;
            if (isAffected && await grains.GetGrain<ITenderGrain>(tender.Value).View() is { } view)
            {
                found.Add(new InboxItem(
                    "read_forfeiture", Role.Bidder, InboxSubject.OfTender(view),
                    forfeited is null ? "您的保函被索赔" : "您的保证金不予退还", $"/tenders/{tender}/lots/{lot}/deposit")
                {
                    Part = lot.Value, IsOptional = true, Mark = "待阅", Button = "查看",
                    Detail = forfeited?.Reason ?? claim?.Reason, Article = forfeited?.Forfeited ?? claim?.Article,
                });
            }
        }

        return found;
    }

    /// <summary>A lot with only guarantees has no listed ledger, and a ledger can outlast its tender.</summary>
    private IEnumerable<(TenderId Tender, LotId Lot)> LotsWithDeposits()
    {
        var running =
            from tender in tenders.All
            from lot in tender.LotsInOrder
            where lot is { Terms.Bond.Fen: > 0, Stage: > LotStage.Closed }
            select (tender.Id, lot.Id);
        return running.Union(
            from listed in ledgers.Active
            where listed is { Tender: not null, Lot: not null }
            select (listed.Tender!.Value, listed.Lot!.Value));
    }

    private async Task<List<InboxItem>> Extensions(PartyId bidder)
    {
        var found = new List<InboxItem>();
        foreach (var tender in tenders.All)
        {
            foreach (var lot in tender.LotsInOrder.Where(lot => lot is { Terms.Bond.Fen: > 0, Validity.Requests.IsEmpty: false }))
            {
                if (await deposits.OwnBond(tender.Id, lot.Id, bidder) is { } bond
                    && (await deposits.Ledger(tender.Id, lot.Id).Of(bidder)).Standing?.Guarantee is { } guarantee
                    && LotDeposits.NeedsExtension(bond, guarantee))
                {
                    found.Add(new InboxItem(
                        "extend_guarantee", Role.Bidder,
                        InboxSubject.OfTender(tender.Id.Value, tender.Registration!.Name), "保函展期",
                        $"/tenders/{tender.Id}/lots/{lot.Id}/deposit")
                    {
                        Part = lot.Id.Value, Due = guarantee.Until, Button = "提交展期保函",
                    });
                }
            }
        }

        return found;
    }
}
