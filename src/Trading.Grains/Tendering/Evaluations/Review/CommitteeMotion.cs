using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Bills;
using Trading.Grains.Acts;
using Trading.Grains.Clearings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A proposal to override bid checking or one member's act: a new bill mapping, a decision on a price correction, or
/// one of <see cref="MemberActs"/>. It takes effect when more than half of the members have supported it.
/// </summary>
/// <param name="Columns">The proposed mapping; null for a price correction.</param>
/// <param name="Bidder">The bidder of the price correction; null for a mapping.</param>
/// <param name="Price">The corrected price that bid checking proposed.</param>
/// <param name="IsConfirmed">Whether the correction is to be confirmed or declined.</param>
public sealed record CommitteeMotion(
    BillColumns? Columns = null, PartyId? Bidder = null, Money? Price = null, bool? IsConfirmed = null)
{
    /// <summary>The maximum number of votes on motions that one member can cast.</summary>
    internal const int MaximumVotesPerMember = 50;

    /// <summary>The id of the member's act that the motion concerns; null for a motion on bid checking.</summary>
    public string? Act { get; init; }

    /// <summary>The record of a demonstration that the voter proposes instead of the chair's, or null.</summary>
    public DemonstrationOutcome? Outcome { get; init; }

    /// <summary>Records a member's vote, followed by the motion's effect if the vote completes a majority.</summary>
    /// <param name="carry">Builds the effect from the motion's first vote, which has the proposer's reason.</param>
    internal Decision<TenderEvent> Vote(
        LotCommandContext act, Seat seat, string reason, Func<MotionSupported, TenderEvent> carry)
    {
        var evaluation = act.Lot.Evaluation!;
        var earlier = VotesIn(evaluation);
        if (earlier.Any(one => one.Member == seat.Number) || seat.MotionVotes >= MaximumVotesPerMember)
        {
            return EvaluationRefusal.MotionVotedAlready;
        }

        var vote = new MotionSupported(act.Id, seat.Number, this, reason) { At = act.At, By = act.Actor };
        if (!IsMajority(earlier.Length + 1, evaluation))
        {
            return vote;
        }

        return ImmutableArray.Create(vote, carry(earlier.FirstOrDefault(vote)));
    }

    /// <summary>Whether the motion can still carry, and the member has not voted on its bid or mapping.</summary>
    internal bool AwaitsVoteOf(Tender tender, Lot lot, Seat seat)
    {
        var hasVoted = lot.Evaluation!.MotionVotes.Any(one => one.Member == seat.Number && HasSameSubject(one.Motion));
        if (hasVoted || seat.MotionVotes >= MaximumVotesPerMember)
        {
            return false;
        }

        if (Act is not null)
        {
            return MemberActs.Of(tender, lot).Any(one => one.Id == Act);
        }

        return this is { Bidder: { } bidder, Price: { } price, IsConfirmed: { } isConfirmed }
            ? new DecideCorrection(lot.Id, bidder, price, isConfirmed, Reason: "").IsPossible(tender, lot)
            : BillColumnMappingRules.Check(lot) is null;
    }

    internal bool HasSameSubject(CommitteeMotion other) => other.Act == Act && (Act is not null || other.Bidder == Bidder);

    internal static bool IsMajority(int votes, Evaluation evaluation) => votes * 2 > evaluation.Seats.Length;

    internal ImmutableArray<MotionSupported> VotesIn(Evaluation evaluation) =>
        evaluation.MotionVotes.RemoveAll(one => one.Motion.Key() != Key());

    /// <summary>Returns a text that is the same for equal motions, whatever the order of their sheets.</summary>
    internal string Key()
    {
        if (Columns is not { } columns)
        {
            return Act ?? $"{Bidder} {Price} {IsConfirmed}";
        }

        var parts = columns.Mapped().Select(one => $"column {one.Column} {one.Heading}")
            .Concat((columns.SkippedSheets ?? []).Select(sheet => $"skipped {sheet}"))
            .Concat(columns.Forms?.Select(form => $"form {form.Value} {form.Key}") ?? []);
        return string.Join('\n', parts.Order(StringComparer.Ordinal));
    }
}

/// <summary>A member proposed or supported a motion. The vote replaces that member's open vote on the same bid or mapping.</summary>
[Title("表决同意一项提议", "Motion supported")]
[ReplayCheck("review")]
public sealed record MotionSupported(LotId Lot, int Member, CommitteeMotion Motion, string Reason) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation)
    {
        var voted = evaluation.UpdateSeat(Member, seat => seat with { MotionVotes = seat.MotionVotes + 1 }) with
        {
            MotionVotes = evaluation.MotionVotes.RemoveAll(one => one.Member == Member && HasSameSubject(one)).Add(this),
        };
        var isCarried = CommitteeMotion.IsMajority(Motion.VotesIn(voted).Length, voted);
        if (!isCarried)
        {
            return voted;
        }

        // A new mapping recomputes every correction, so it ends the votes on them too.
        return voted with
        {
            MotionVotes = Motion.Columns is null ? voted.MotionVotes.RemoveAll(HasSameSubject) : [],
            CorrectionVotes = Motion.Price is null ? voted.CorrectionVotes
                : voted.CorrectionVotes.RemoveAll(HasSameSubject).AddRange(Motion.VotesIn(voted)),
        };
    }

    private bool HasSameSubject(MotionSupported other) => Motion.HasSameSubject(other.Motion);

    internal override TenderCommand ToCommand(IReplayContext replay) => Motion switch
    {
        { Outcome: { } outcome, Bidder: { } bidder } => new RecordDemonstration(Lot, bidder, outcome),
        { Act: { } act } => new SupportMotion(Lot, act, Reason),
        { Columns: { } columns } => new RemapBill(Lot, columns, Reason),
        _ => new DecideCorrection(
            Lot, Motion.Bidder.GetValueOrDefault(), Motion.Price.GetValueOrDefault(), Motion.IsConfirmed == true, Reason),
    };
}

/// <summary>A motion that has no majority yet.</summary>
/// <param name="Voters">The seat numbers of its supporters.</param>
/// <param name="Reason">The proposer's reason.</param>
public sealed record OpenMotion(CommitteeMotion Motion, ImmutableArray<int> Voters, string Reason)
{
    /// <summary>Returns the open motions on bid checking, those with the most votes first; null if there are none.</summary>
    internal static ImmutableArray<OpenMotion>? In(Evaluation evaluation) =>
        evaluation.MotionVotes.All(vote => vote.Motion.Act is not null) ? null :
    [
        .. from vote in evaluation.MotionVotes
           where vote.Motion.Act is null
           group vote by vote.Motion.Key() into votes
           orderby votes.Count() descending
           select new OpenMotion(votes.First().Motion, [.. votes.Select(one => one.Member)], votes.First().Reason),
    ];
}
