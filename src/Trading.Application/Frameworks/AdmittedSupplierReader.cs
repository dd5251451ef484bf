using Trading.Evaluation;
using Trading.Grains.Frameworks;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Frameworks;

/// <summary>Reads the suppliers admitted to a closed framework agreement from its tender's public data.</summary>
public static class AdmittedSupplierReader
{
    /// <summary>
    /// Returns the shortlisted suppliers of each lot. The list is empty until all lots have ended, because an
    /// agreement's items cannot change later.
    /// </summary>
    /// <param name="only">
    /// The only lot to include, when that lot admits new suppliers to an existing agreement. Null includes all lots.
    /// </param>
    public static Admission Of(TenderView tender, LotId? only = null)
    {
        var lots = tender.Lots.Where(lot => (only is null || lot.Id == only) && lot.Failure is null).ToArray();
        return new Admission(tender.Id, tender.Tenderee, tender.Agency, lots.Any(lot => lot.Shortlist?.Parties is null || !lot.Upheld.IsEmpty) ? []
            : [
                .. lots.Select(lot => new ShortlistedLot(
                    lot.Id,
                    lot.Shortlist!.At,
                    [.. lot.Shortlist.Parties!.Value.Select(one => new ShortlistPlace(one.Party, one.Price))]))
            ]);
    }

    /// <summary>
    /// Sets the name and price ceiling of each item in the framework agreement from the tender lot with the same id.
    /// </summary>
    public static FrameworkTerms WithItemsOf(TenderView tender, FrameworkTerms terms) => terms.Items.IsDefault ? terms : terms with
    {
        Items =
        [
            .. terms.Items.Select(item =>
                tender.Lots.FirstOrDefault(lot => lot.Id == item?.Id) is { } lot
                    ? item with { Name = lot.Name, Ceiling = CeilingOf(tender, lot.Id) }
                    : item)
        ],
    };

    /// <summary>Returns the unit price ceiling (最高限制单价) from the tender documents.</summary>
    public static Money CeilingOf(TenderView tender, LotId lot) => tender.Documents?.Lots.FirstOrDefault(terms => terms.Lot == lot)?.Ceiling ?? Money.Zero;

    public static bool IsSuspended(TenderView tender) => tender.Stops.Any(stop => stop.LiftedAt is null);

    internal static async Task<TenderView> RequireTender(IGrainFactory grains, TenderId id) =>
        await grains.GetGrain<ITenderGrain>(id.Value).View() ?? throw new RefusedException(FrameworkRefusal.FrameworkNotShortlisted);
}
