using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Deposits;
using Trading.Application.Parties;
using Trading.Application.Platform.Access;
using Trading.Grains.Auctions;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Deposits;

/// <summary>
/// The page of an auction's deposit ledger (保证金台账). It shows the bank payments and compares them with the deposits
/// registered for the auction's bidders.
/// </summary>
internal sealed class AuctionLedgerModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    CurrentUserAccessor visitors,
    AccessLog access,
    AuctionDepositService register,
    InstalledCentres centres) : PageModel
{
    public AuctionRoom Room { get; private set; } = null!;

    public LedgerViewModel Sheet { get; private set; } = null!;

    public async Task<IActionResult> OnGetAsync(string auction, CancellationToken cancellation)
    {
        if (!AuctionDepositPageHelpers.IsId(auction) || await grains.GetGrain<IAuctionGrain>(auction).View() is not { } room)
        {
            return NotFound();
        }

        var visitor = (await visitors.Find())!;
        if (!visitor.Serves(room.Centre))
        {
            return StatusCode(StatusCodes.Status403Forbidden);
        }

        var compared = await register.Compare(auction);
        var ledger = compared.View();
        var parties = ledger.Payments.Select(payment => payment.Party).OfType<PartyId>()
            .Union((ledger.Unreconciled ?? []).Select(entry => entry.Party)).Union(ledger.EntriesToCheck.Select(entry => entry.Party));
        var known = new Dictionary<PartyId, string>();
        foreach (var party in parties)
        {
            known[party] = await names.NameOf(party, cancellation);
        }

        var mayAct = visitor.Is(Role.Finance);
        var role = mayAct ? Role.Finance : visitor.Is(Role.Supervisor) ? Role.Supervisor : Role.Auditor;
        await access.Record(HttpContext, visitor.Person, new AccessEvent.ContentViewed(role, "ledger", null, null, default) { At = default });
        Room = room;
        Sheet = new LedgerViewModel(
            ledger, room.Terms.Deposit, room.Moments.PayUntil, [], clock.GetUtcNow(), mayAct, visitor.Person.Certificate,
            party => known.GetValueOrDefault(party, party.Value))
        {
            Auction = auction, Proposed = centres.Of(room.Centre).Account, RefundedManually = compared.Settled, Duties = compared.Duties(),
            AdmitsBidders = AuctionDepositSummary.AcceptsDeposits(room),
        };
        return Page();
    }
}

/// <summary>Helpers shared by an auction's deposit and ledger pages.</summary>
internal static class AuctionDepositPageHelpers
{
    public static bool IsId(string text)
    {
        try
        {
            AuctionId.Create(text);
            return true;
        }
        catch (FormatException)
        {
            return false;
        }
    }
}
