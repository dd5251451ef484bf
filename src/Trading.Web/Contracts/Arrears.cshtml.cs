using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Evaluation;
using Trading.Grains.Contracts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Contracts;

/// <summary>
/// The public list of overdue payments to SMEs (拖欠中小企业款项), by year. Arrears that the visitor's party has yet to publish come first.
/// </summary>
internal sealed class ArrearsModel(IContractIndex contracts, CurrentUserAccessor visitors, IPartyNames names, ILawProvider law, TimeProvider clock) : PageModel
{
    /// <summary>
    /// The maximum number of rows shown, starting with the latest year. The limit is higher than the number of late
    /// payers expected at any centre.
    /// </summary>
    private const int MaxRows = 500;

    private readonly Dictionary<PartyId, string> _names = [];

    public ImmutableArray<ArrearsRow> Rows { get; private set; } = [];

    public ImmutableArray<(ContractId Id, string Name, Money Amount, DateOnly? Until)> Own { get; private set; } = [];

    /// <summary>Today's date in Beijing.</summary>
    public DateOnly Now { get; private set; }

    public string NameOf(PartyId party) => _names.GetValueOrDefault(party, party.Value);

    public async Task OnGetAsync(CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        Now = BeijingDay.Of(now);
        Rows =
        [
            .. (from contract in contracts.WithArrears
                from one in contract.Arrears
                group one by (one.Year, contract.Basis.Tenderee) into payer
                orderby payer.Key.Year descending, payer.Key.Tenderee.Value
                select new ArrearsRow(
                    payer.Key.Tenderee, payer.Key.Year, payer.Count(), Money.Sum(payer.Select(one => one.Amount)),
                    payer.Max(one => one.At))).Take(MaxRows),
        ];
        foreach (var payer in Rows.Select(row => row.Payer).Distinct())
        {
            _names[payer] = await names.NameOf(payer, cancellation);
        }

        if (await visitors.Find() is { } visitor)
        {
            Own =
            [
                .. from contract in contracts.ActiveAt(now)
                   where (visitor.Is(Role.Tenderee) && contract.Basis.Tenderee == visitor.Id)
                       || (visitor.Is(Role.Agency) && contract.Basis.Agency == visitor.Id)
                   let open = PaymentArrears.FindUndisclosed(contract, law.InForce.Calendar, now)
                   where open is not null
                   select (contract.Id, contract.Basis.Name, open.Value.Amount, open.Value.Due.LastDay),
            ];
        }
    }
}

/// <summary>The arrears that one payer published for one year.</summary>
/// <param name="At">The time of the latest publication.</param>
internal sealed record ArrearsRow(PartyId Payer, int Year, int Contracts, Money Amount, DateTimeOffset At);
