using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Evaluation.Statements;
using Trading.Grains.CentreAccounts;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Deposits;

/// <summary>The page on which finance enters and confirms the centre's deposit account (中心保证金账户).</summary>
internal sealed class CentreAccountModel(IGrainFactory grains, CurrentUserAccessor visitors, InstalledCentres centres)
    : PageModel
{
    public InstalledCentre Centre { get; private set; } = null!;

    /// <summary>The centres that the officer serves.</summary>
    public ImmutableArray<InstalledCentre> Own { get; private set; } = [];

    public CentreAccount State { get; private set; } = null!;

    public bool MayConfirm { get; private set; }

    /// <summary>The account from the settings, which prefills the first entry.</summary>
    public BankAccount? Suggested => State is { Account: null, Entered: null } && Centre.Account is { } configured
        ? new BankAccount(configured.Name, configured.Number, configured.Bank)
        : null;

    public async Task<IActionResult> OnGetAsync(string? centre)
    {
        var officer = (await visitors.Find())!.As(Role.Finance);
        if (centres.Resolve(centre, [officer]) is not { } shown || !officer.Serves(shown.Id))
        {
            return NotFound();
        }

        (Centre, Own) = (shown, [.. centres.All.Where(one => officer.Serves(one.Id))]);
        State = await grains.GetGrain<ICentreAccountGrain>(shown.Word).Read();
        MayConfirm = !State.IsEnteredBy(officer);
        return Page();
    }
}
