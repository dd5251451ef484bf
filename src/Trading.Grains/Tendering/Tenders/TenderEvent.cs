using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Base type of tender events, each defined beside its command. An event's JSON is permanent and pinned by golden
/// files.
/// </summary>
public abstract record TenderEvent : ILawNoted, IConfidential
{
    private protected TenderEvent()
    {
    }

    /// <summary>
    /// The command's receive time. It equals the journal's recorded_at, so replay needs nothing else.
    /// </summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The acting party, certificate and role.</summary>
    public required Actor By { get; init; }

    /// <summary>
    /// The version of the legal rules and calendars that applies from this event onwards. Null if the version did not
    /// change, and in older events.
    /// </summary>
    public LawNote? Law { get; init; }

    /// <inheritdoc cref="IConfidential.IsConfidential"/>
    public bool? IsConfidential { get; init; }

    /// <summary>Applies the event to the tender. Accepts every event in every state and never throws.</summary>
    internal abstract Tender Evolve(Tender tender);

    /// <summary>
    /// Reconstructs the command that produced this event, for replay. Returns null unless this is the first event that
    /// the command produced.
    /// </summary>
    internal virtual TenderCommand? ToCommand(IReplayContext replay) => null;
}

/// <summary>An event of one lot.</summary>
public abstract record LotEvent(LotId Lot) : TenderEvent
{
    internal override Tender Evolve(Tender tender) => tender.Lots.TryGetValue(Lot, out var lot)
        ? tender with { Lots = tender.Lots.SetItem(Lot, LotClocks.Settle(tender, Evolve(lot), At)) } : tender;

    /// <summary>Applies the event to its lot.</summary>
    internal abstract Lot Evolve(Lot lot);
}
