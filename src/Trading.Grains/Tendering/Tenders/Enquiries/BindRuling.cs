using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>A remedy ordered by a complaint decision.</summary>
public enum RulingRemedy
{
    /// <summary>Amend the tender documents (修改招标文件).</summary>
    AmendDocuments,

    /// <summary>Re-evaluate the bids (重新评审).</summary>
    EvaluateAgain,

    /// <summary>Disqualify the winner and move to the next candidate (取消中标资格, 依次递补).</summary>
    NextCandidate,

    /// <summary>Void the tender or award (招标、中标无效) and tender again (重新招标).</summary>
    TenderAgain,
}

/// <summary>
/// Applies the authority's decision on an upheld complaint (投诉成立) to the tender. The server sends it immediately.
/// </summary>
/// <param name="Lot">The lot that the decision concerns; null if it concerns the whole tender.</param>
[Act("处理决定须执行", "Records the effect of a complaint decision on the tender.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record BindRuling(string Decision, LotId? Lot, ImmutableArray<RulingRemedy> Remedies) : TenderCommand
{
    /// <summary>
    /// The bidder to disqualify under the <c>NextCandidate</c> remedy; null if the decision names no bidder.
    /// </summary>
    public PartyId? Bidder { get; init; }

    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        if (tender.Notice is null)
        {
            return TenderRefusal.NotPublished;
        }

        if (EnquiryRules.IsClosed(tender))
        {
            return TenderRefusal.WrongStage.With("stage", LotStage.RecordClosed);
        }

        if (Lot is { } lot && !tender.Lots.ContainsKey(lot))
        {
            return TenderRefusal.LotUnknown;
        }

        if (!SuspensionRules.IsValidNoticeNumber(Decision)
            || Remedies.IsDefaultOrEmpty
            || !Remedies.All(Enum.IsDefined))
        {
            return TenderRefusal.NameMissing.With("field", "decision");
        }

        if (tender.Rulings.Any(one => one.Decision == Decision && one.Lot == Lot))
        {
            return TenderRefusal.NotedAlready;
        }

        return new RulingBound(Decision, Lot, Remedies) { Bidder = Bidder, At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>
/// A ruling on a complaint now binds the tender. The award and the contract must wait until the ruling is carried out.
/// The event's visibility is restricted, because a complaint is confidential until its decision is published.
/// </summary>
[Title("投诉处理决定须执行", "Complaint decision awaiting implementation")]
[Visible(Visibility.Restricted)]
[ReplayCheck("award-signed")]
public sealed record RulingBound(string Decision, LotId? Lot, ImmutableArray<RulingRemedy> Remedies) : TenderEvent
{
    /// <summary>
    /// The bidder to disqualify under the <c>NextCandidate</c> remedy; null if the decision names no bidder.
    /// </summary>
    public PartyId? Bidder { get; init; }

    internal override Tender Evolve(Tender tender) => tender with { Rulings = tender.Rulings.Add(this) };

    internal override TenderCommand ToCommand(IReplayContext replay) => new BindRuling(Decision, Lot, Remedies) { Bidder = Bidder };
}
