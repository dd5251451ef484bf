using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Dossiers;

/// <summary>
/// Starts the dossier of a lot that has ended (开始立卷). Has no effect for a lot that ended before dossiers were required.
/// </summary>
/// <param name="Name">The lot's name.</param>
[Act("开始立卷", "Begins the dossier of a lot that has ended.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record BeginDossier(LotId Lot, string Name, DateOnly Ended, DossierMatter Matter) : DossierCommand(Lot)
{
    /// <summary>
    /// Returns the date on which the lot ended, if the event ends it: a recorded contract, a failure, a shortlist
    /// notice or the closing of its record. Returns null for other events.
    /// </summary>
    public static DateOnly? EndBy(TenderEvent tenderEvent) => tenderEvent switch
    {
        ContractNoted contract => contract.Day,
        LotFailed or ShortlistNotified or RecordClosed => BeijingDay.Of(tenderEvent.At),
        _ => null,
    };

    /// <summary>Returns a command for each ended lot that requires a dossier, given the tender's full stream.</summary>
    public static IEnumerable<BeginDossier> Of(IReadOnlyList<TenderEvent> events)
    {
        var registered = events.OfType<DocumentsAmended>().Aggregate((TenderRegistered)events[0], (known, e) => known.CorrectedBy(e.Documents));
        var ends = events.OfType<LotEvent>()
            .Where(one => EndBy(one) is not null)
            .DistinctBy(one => one.Lot)
            .ToLookup(one => DossierSchedule.Clock.IsInForceOn(EndBy(one)!.Value));
        var matter = new DossierMatter(registered.Name, registered.Centre, registered.Lots.Length - ends[false].Count());
        return ends[true].Select(end => new BeginDossier(end.Lot, registered.Lots.First(plan => plan.Id == end.Lot).Name, EndBy(end)!.Value, matter));
    }

    internal override Decision<DossierEvent> Decide(LotDossier? lot, CommandEnvelope<DossierCommand> act) =>
        lot is not null || !DossierSchedule.Clock.IsInForceOn(Ended) ? Nothing
            : new DossierBegun(Lot, Name, Ended, Matter) { At = act.ReceivedAt, By = act.Actor };
}

[Title("开始立卷", "Dossier started")]
[Visible(Visibility.Restricted)]
public sealed record DossierBegun(LotId Lot, string Name, DateOnly Ended, DossierMatter Matter) : DossierEvent(Lot)
{
    internal override Dossier Evolve(Dossier dossier) => dossier with { Matter = Matter, Lots = dossier.Lots.Add(new LotDossier(Lot, Name, Ended)) };
}
