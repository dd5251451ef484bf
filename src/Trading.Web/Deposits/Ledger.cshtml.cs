using Microsoft.AspNetCore.Mvc;
using Trading.Application.Deposits;
using Trading.Application.Parties;
using Trading.Application.Platform.Access;
using Trading.Evaluation.Statements;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;
using Trading.Web.Tendering;

namespace Trading.Web.Deposits;

/// <summary>A lot's deposit ledger (保证金台账). Finance maintains it; supervisors and auditors read it.</summary>
internal sealed class LedgerModel(
    IGrainFactory grains, IPartyNames names, TimeProvider clock, CurrentUserAccessor visitors, AccessLog access,
    InstalledCentres centres, LotDepositReader deposits,
    LedgerFactsReader facts) : TenderPage(grains, names, clock)
{
    public LedgerViewModel Sheet { get; private set; } = null!;

    public async Task<IActionResult> OnGetAsync(string tender, string lot, CancellationToken cancellation)
    {
        if (!await Load(tender, lot, cancellation) || await facts.CurrentBonds(Tender.Id, Lot.Id) is not { } bonds)
        {
            return NotFound();
        }

        var ledger = await Grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(Tender.Id, Lot.Id)).View();
        await LoadPartyNames(
            [
                .. ledger.Payments.Select(payment => payment.Party).OfType<PartyId>(),
                .. (ledger.Guarantees ?? []).Select(letter => letter.Bidder),
                .. ledger.Consortia.Select(joint => joint.Leader)
            ],
            cancellation);
        var visitor = (await visitors.Find())!;
        if (!visitor.Serves(Tender.Centre))
        {
            return StatusCode(StatusCodes.Status403Forbidden);
        }

        var mayAct = visitor.Is(Role.Finance);
        if (ledger.Terms is not null)
        {
            var role = mayAct ? Role.Finance : visitor.Is(Role.Supervisor) ? Role.Supervisor : Role.Auditor;
            await access.Record(
                HttpContext,
                visitor.Person,
                new AccessEvent.ContentViewed(role, "ledger", Tender.Id.Value, Lot.Id.Value, default) { At = default });
        }

        var basic = new Dictionary<PartyId, BankAccount>();
        foreach (var party in ledger.Payments.Where(payment => payment is { CameBack: not null, Party: not null })
            .Select(payment => payment.Party!.Value)
            .Distinct())
        {
            if (await deposits.BasicAccountOf(party, BeijingDay.Of(Now)) is { } account)
            {
                basic[party] = account;
            }
        }

        Sheet = new LedgerViewModel(
            ledger, bonds.Needed, bonds.Deadline, LotDeposits.ByPayer(bonds, ledger), Now, mayAct,
            visitor.Person.Certificate, NameOf)
        {
            Tender = Tender.Id,
            Lot = Lot.Id,
            Proposed = centres.Of(Tender.Centre).Account,
            BasicAccounts = basic,
            IsBidding = !bonds.HasBiddingClosed
        };
        return Page();
    }
}
