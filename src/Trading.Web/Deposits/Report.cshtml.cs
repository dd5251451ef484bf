using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Deposits;
using Trading.Application.Parties;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;
using Trading.Web.Tendering;

namespace Trading.Web.Deposits;

/// <summary>
/// The deposit report (保证金缴纳情况), which shows from the opening onwards whose deposits are valid. The tenderee can forfeit a deposit
/// here.
/// </summary>
internal sealed class DepositReportModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    CurrentUserAccessor visitors) : TenderPage(grains, names, clock)
{
    /// <summary>The lot's deposit report; null before the opening or before the first bank statement.</summary>
    public DepositReport? Report { get; private set; }

    /// <summary>The bidders with a held deposit that the visitor can declare forfeited.</summary>
    public ImmutableArray<PartyId> ToKeep { get; private set; } = [];

    /// <summary>Electronic guarantees (电子保函) and claims; null unless the visitor is on the tenderee's side.</summary>
    public GuaranteesViewModel? Guarantees { get; private set; }

    /// <summary>Whether the page offers an action that needs the signing key.</summary>
    public bool NeedsKey => !ToKeep.IsEmpty || !Waivers.IsEmpty
        || Guarantees?.Open.Any() == true || Guarantees?.Ledger.Claims.Any(claim => claim.Answer is null) == true;

    public Role Role { get; private set; }

    public string Key => ILedgerGrain.KeyOf(Tender.Id, Lot.Id);

    /// <summary>
    /// The forfeiture grounds that can apply to at least one bidder whose deposit is still held. Grounds proven by
    /// recorded events come first.
    /// </summary>
    public ImmutableArray<ForfeitureGround> Grounds { get; private set; } = [];

    /// <summary>
    /// The former winners for whom the current user must still decide whether to forfeit or refund the deposit.
    /// </summary>
    public ImmutableArray<PartyId> Awaiting { get; private set; } = [];

    /// <summary>The tenderee's releases that wait for the visitor's answer as supervisor.</summary>
    public ImmutableArray<(ForfeitureDecision Decision, BondSummary Deposit)> Waivers { get; private set; } = [];

    /// <summary>Returns the part of a bidder's payments that can be forfeited.</summary>
    public BondSummary DepositOf(PartyId party) => new(party, NameOf(party), Guarantees!.Ledger.UsableOf(party));

    public async Task<IActionResult> OnGetAsync(string tender, string lot, CancellationToken cancellation)
    {
        var visitor = (await visitors.Find())!;
        if (!await Load(tender, lot, cancellation) || await DepositReportPolicy.Read(Grain, Lot.Id, visitor.InEachRole) is not { } bonds)
        {
            return NotFound();
        }

        var ledger = Grains.GetGrain<ILedgerGrain>(Key);
        Role = visitor.Is(Role.Agency) ? Role.Agency : Role.Tenderee;
        if (bonds.Bonds is not { } known)
        {
            return Page();
        }

        Report = await ledger.Report([.. known.Where(bond => !bond.IsWithdrawn).Select(bond => bond.Bidder)]);
        await LoadPartyNames(known.Select(bond => bond.Bidder), cancellation);
        if (visitor.Is(Role.Supervisor) && TenderAccessRules.Supervises(Tender, visitor.As(Role.Supervisor)))
        {
            var view = await ledger.View();
            Waivers =
            [
                .. LotDeposits.AwaitingSupervisor(bonds, view)
                    .Select(one => (one, new BondSummary(one.Party, NameOf(one.Party), view.UsableOf(one.Party)))),
            ];
        }

        if (bonds.Sides.Contains(visitor.Id) && visitor.Is(Role))
        {
            var view = await ledger.View();
            Guarantees = new GuaranteesViewModel(view, known, BeijingDay.Of(Now), NameOf) { Claims = Role, Grounds = bonds.Grounds };
            var held = view.Payments.Where(payment =>
                payment is { Stage: PaymentStage.Held, IsSpent: false, IsInterest: false })
                .Select(view.BidderOf)
                .ToHashSet();
            var choices = (from bond in known
                           where held.Contains(bond.Bidder) && view.Decisions.All(one => one.Party != bond.Bidder)
                           from ground in ForfeitureRules.FactsOf(bonds, bond).Grounds
                           where ground.Support != GroundSupport.Excluded
                           orderby bond.AwaitsForfeiture descending, ground.Support descending, ground.Id != DepositRulePack.ContractRefused
                           select (bond.Bidder, ground.Id)).ToList();
            ToKeep = [.. choices.Select(one => one.Bidder).Distinct()];
            Grounds = [.. choices.Select(one => one.Id).Distinct().Select(id => bonds.Grounds.First(ground => ground.Id == id))];
            Awaiting = [.. LotDeposits.AwaitingDecision(bonds, view)];
        }

        return Page();
    }
}
