using Microsoft.AspNetCore.Mvc;
using Trading.Application.Deposits;
using Trading.Application.Parties;
using Trading.Client.Messages;
using Trading.Evaluation.Statements;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;
using Trading.Web.Tendering;

namespace Trading.Web.Deposits;

/// <summary>Shows a bidder its deposit's account, payment code, deadline and status (我的投标保证金). Access is not logged.</summary>
internal sealed class OwnDepositModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    CurrentUserAccessor visitors,
    LotDepositReader deposits) : TenderPage(grains, names, clock)
{
    public DepositSlip Slip { get; private set; } = null!;

    public LotBonds Bonds { get; private set; } = null!;

    /// <summary>
    /// The bidder's basic bank account (基本账户), as confirmed by reception staff; null if the bidder has entered none.
    /// </summary>
    public BankAccount? Basic { get; private set; }

    /// <summary>The company's own bond; null if it has not bid.</summary>
    public LotBond? Bond { get; private set; }

    public DepositRulePack Law => DepositRulePack.For(Bonds.Kind);

    public string Key => ILedgerGrain.KeyOf(Tender.Id, Lot.Id);

    public async Task<IActionResult> OnGetAsync(string tender, string lot, CancellationToken cancellation)
    {
        if (!await Load(tender, lot, cancellation) || await Grain.BondsOf(Lot.Id) is not { } bonds)
        {
            return NotFound();
        }

        var company = (await visitors.Find())!.Id;
        (Bonds, Slip, Basic) = (bonds, await deposits.SlipOf(Key, company), await deposits.BasicAccountOf(company, BeijingDay.Of(Now)));
        Bond = Slip.Standing is null ? null : await deposits.OwnBond(Tender.Id, Lot.Id, company);
        return Page();
    }
}
