using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>More than half of the members dissented from the report, so it has no effect and must be filed again.</summary>
/// <param name="Members">The dissenting members' seat numbers.</param>
/// <param name="Reason">The first paragraph of the first of their opinions.</param>
[Title("过半数评委不同意评标报告", "Report discarded by a majority")]
[ReplayCheck("report")]
public sealed record ReportDiscarded(LotId Lot, ImmutableArray<int> Members, string Reason) : CommitteeEvent(Lot)
{
    /// <summary>Each of their opinions in full.</summary>
    public ImmutableArray<MemberOpinion>? Opinions { get; init; }

    /// <summary>Returns the events that follow a majority's dissent; empty without one.</summary>
    /// <param name="act">The last signature's command.</param>
    /// <param name="signed">The evaluation with that signature.</param>
    internal static ImmutableArray<TenderEvent> After(LotCommandContext act, Evaluation signed)
    {
        var dissents = signed.Seats.Select(ReportVoice.Of).Where(voice => !voice.Dissent.IsEmpty).ToArray();
        if (!signed.Rules.DiscardsDissentedReport || !CommitteeMotion.IsMajority(dissents.Length, signed))
        {
            return [];
        }

        var reason = dissents[0].Dissent[0];
        ImmutableArray<MemberOpinion> opinions =
            [.. dissents.Select(voice => new MemberOpinion(voice.Member, string.Join(' ', voice.Dissent)))];

        // A finding of no competition is all that such a report decides, so the dissent is a vote against it.
        var overturned = from one in MemberActs.Of(act.Tender, act.Lot)
                         where one.Kind == MemberActKind.Competition && signed.Review is { Competition.IsSufficient: false }
                         select new MotionCarried(act.Id, one, reason) { At = act.At, By = act.Actor, Opinions = opinions };
        return
        [
            new ReportDiscarded(act.Id, [.. dissents.Select(voice => voice.Member)], reason)
            {
                At = act.At, By = act.Actor, Opinions = opinions,
            },
            .. overturned,
        ];
    }

    internal override Evaluation Evolve(Evaluation evaluation) =>
        evaluation with { Report = null, Discarded = evaluation.Discarded.Add(this) };
}
