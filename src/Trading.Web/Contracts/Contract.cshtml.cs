using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Deposits;
using Trading.Application.Parties;
using Trading.Evaluation;
using Trading.Grains.Contracts;
using Trading.Grains.Ledgers;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Contracts;

/// <summary>Shows a contract's public details to everyone, and its documents, bonds and payments to its parties and supervisors.</summary>
internal sealed class ContractPageModel(
    IGrainFactory grains, CurrentUserAccessor visitors, UserDirectory people, IPartyNames names,
    IContractArchives records, TimeProvider clock,
    AuctionDepositService register, PageLocalizer texts) : PageModel
{
    private readonly Dictionary<PartyId, string> _names = [];

    public PublicContract Public { get; private set; } = null!;

    /// <summary>The contract's non-public details; null unless the visitor is involved in the contract.</summary>
    public ContractView? Contract { get; private set; }

    public Role Role { get; private set; }

    /// <summary>
    /// Whether the contract has a public archive to verify. The archive exists once anything has been signed after the
    /// contract's registration.
    /// </summary>
    public bool HasRecord { get; private set; }

    /// <summary>Creates the visitor's forms; null unless <see cref="Contract"/> is set.</summary>
    public ContractForms Definitions { get; private set; } = null!;

    public ImmutableArray<CommandForm> Forms { get; private set; } = [];

    public DateTimeOffset Now { get; private set; }

    public string NameOf(PartyId party) => _names.GetValueOrDefault(party, party.Value);

    /// <summary>Whether the page offers an action that needs the signing key.</summary>
    public bool NeedsKey => Contract is { } contract && (contract.Tasks.Any(task => task.Text is not null) || Forms.Any(form => form.IsFinal) || MayWithdraw);

    /// <summary>Whether the visitor can withdraw a document that awaits signatures.</summary>
    public bool MayWithdraw =>
        Role is Role.Tenderee or Role.Agency or Role.Bidder
        && Contract is { Ended: null } contract
        && contract.Papers.Any(one => one is { SignedAt: null, IsWithdrawn: false });

    public async Task<IActionResult> OnGetAsync(string contract, CancellationToken cancellation)
    {
        if (IdOf(contract) is not { } id || await grains.GetGrain<IContractGrain>(id.Value).View() is not { } found)
        {
            return NotFound();
        }

        (Public, Now) = (found, clock.GetUtcNow());
        using (var record = records.Open(id))
        {
            HasRecord = record is not null;
        }

        var basis = found.Basis;
        var parties = new[] { basis.Tenderee, basis.Winner }.Concat(basis.Agency is { } agency ? [agency] : []).ToArray();
        foreach (var party in basis.Authority is { } authority ? parties.Append(authority) : parties)
        {
            _names[party] = await names.NameOf(party, cancellation);
        }

        var visitor = await visitors.Find();
        foreach (var role in visitor is null ? [] : ContractApi.Readers.Where(visitor.Is))
        {
            if (await grains.GetGrain<IContractGrain>(id.Value).ViewFor(visitor!.As(role)) is { } own)
            {
                (Contract, Role) = (own, role);
                var members = new List<PaperSigner>();
                foreach (var party in role is Role.Tenderee or Role.Agency ? parties : [])
                {
                    var view = await people.View(party, cancellation);
                    members.AddRange(view?.Certificates.Where(one => view.IsPerson(one.Id) && one.IsGoodAt(Now))
                        .Select(one => new PaperSigner(party, one.Id, one.Name)) ?? []);
                }

                Definitions = new ContractForms(
                    texts.Of(basis.Terminology()), id, role, NameOf(basis.Tenderee), NameOf(basis.Winner),
                    basis.WinnerPays, own.Price);
                Forms = [.. Definitions.Offered(own, [.. members], Now)];
                if (await DepositOf(own, role) is { } deposit)
                {
                    Forms = Forms.Add(deposit);
                }

                break;
            }
        }

        return Page();
    }

    /// <summary>
    /// Returns the form with which the seller sets an auction winner's deposit off against the price, or with which the
    /// tenderee or its agency converts the winner's deposit into a performance bond. Returns null if the centre no
    /// longer holds the deposit or the action is unavailable.
    /// </summary>
    private async Task<CommandForm?> DepositOf(ContractView own, Role role)
    {
        var basis = own.Basis;
        if (basis.Framework is not null)
        {
            return null;
        }

        if (basis is { Auction: { } sale, WinnerPays: true })
        {
            return role == Role.Tenderee && await register.OfferedSetOff(sale, basis.Winner) is { Fen: > 0 } amount
                ? Definitions.SetOff(sale, basis.Winner, amount) : null;
        }

        var key = basis.Auction is { } auction ? ILedgerGrain.KeyOf(auction) : ILedgerGrain.KeyOf(basis.Tender!.Value, basis.Lot!.Value);
        return role is Role.Tenderee or Role.Agency && own is { Ended: null, SignedOn: not null, Holds.IsEmpty: true }
            && (await grains.GetGrain<ILedgerGrain>(key).View()).UsableOf(basis.Winner) is var sum && sum > Money.Zero
                ? Definitions.DepositAsBond(key, basis.Winner, sum) : null;
    }

    private static ContractId? IdOf(string text)
    {
        try
        {
            return ContractId.Create(text);
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
