using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Objects to a single-source notice (对单一来源公示提出异议), as any supplier, body or person may (政府采购非招标采购方式管理办法 第三十九条). The
/// purchaser, agency or finance department enters objections that it receives on paper.
/// </summary>
/// <param name="From">
/// The objector's name, if the sender is entering an objection received on paper; null if the sender is the objector.
/// </param>
[Act("对单一来源公示提出异议", "Objects to a single source during its public notice period, or enters an objection that came on paper.")]
[By(Role.Bidder, Role.Expert, Role.Tenderee, Role.Agency, Role.Supervisor), During(LotStage.Registered)]
public sealed record ObjectToSource(LotId Lot, string Text, string? From = null) : LotCommand(Lot)
{
    /// <summary>
    /// The maximum number of objections that one party may raise in its own name. Objections that it received on paper
    /// and entered on someone else's behalf do not count.
    /// </summary>
    public const int OwnLimit = 5;

    /// <summary>The maximum number of objections to one lot.</summary>
    public const int Limit = 500;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (SingleSourceRules.CheckStated(act) is { } unstated)
        {
            return unstated;
        }

        var source = act.Tender.Sources[act.Id];
        var isEntered = act.Actor.Role is Role.Tenderee or Role.Agency or Role.Supervisor;
        if (!EnquiryRules.IsValidText(Text))
        {
            return SingleSourceRefusal.SourceMalformed.With("field", "text");
        }

        var isFromValid = isEntered ? SingleSourceRules.IsLine(From) : From is null;
        if (!isFromValid)
        {
            return SingleSourceRefusal.SourceMalformed.With("field", "from");
        }

        if (source.StageAt(act.At) != SourceStage.Publicity)
        {
            return SingleSourceRefusal.SourceNotInPublicity;
        }

        if (source.Objections.Length >= Limit)
        {
            return SingleSourceRefusal.SourceObjectionsFull;
        }

        var hasReachedOwnLimit = !isEntered
            && source.Objections.Count(one => one.From is null && one.By.Party == act.Actor.Party) >= OwnLimit;
        if (hasReachedOwnLimit)
        {
            return SingleSourceRefusal.SourceObjectionsFull;
        }

        return new SourceObjected(act.Id, source.Objections.Length + 1, Text, From) { At = act.At, By = act.Actor };
    }
}

/// <summary>
/// An objection to the single-source procurement was lodged. The objection and its author are public, so the finance
/// department can read it and nobody can deny that it was made.
/// </summary>
/// <param name="Number">The objection's number within its lot, starting at 1.</param>
[Title("对单一来源公示提出异议", "Objection to a single source raised")]
[ReplayCheck("single-source")]
public sealed record SourceObjected(LotId Lot, int Number, string Text, string? From) : SourceEvent(Lot)
{
    internal override Source? Evolve(Source? source) => source is null ? null : source with { Objections = source.Objections.Add(this) };

    internal override TenderCommand ToCommand(IReplayContext replay) => new ObjectToSource(Lot, Text, From);
}
