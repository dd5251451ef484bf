using System.Collections.Immutable;
using Trading.Grains.Contracts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;

namespace Trading.Web.Supervision;

/// <summary>A contract with warnings for the supervisor.</summary>
internal sealed record ContractTile(Contract Contract, ImmutableArray<ContractWarning> Warnings)
{
    /// <summary>Returns the contracts that have warnings for the supervisor.</summary>
    /// <param name="isOwn">Selects the centres that the viewer supervises.</param>
    public static ImmutableArray<ContractTile> Of(IContractIndex contracts, Func<CentreId?, bool> isOwn, WorkingCalendar calendar, DateTimeOffset now) =>
    [
        .. contracts.ActiveAt(now).UnionBy(contracts.WithWarnings, one => one.Id)
            .Where(one => isOwn(one.Basis.Centre))
            .Select(one => new ContractTile(one, ContractWarnings.Of(one, calendar, now)))
            .Where(tile => !tile.Warnings.IsEmpty)
            .OrderByDescending(tile => tile.Warnings.Max(warning => warning.Level)),
    ];
}
