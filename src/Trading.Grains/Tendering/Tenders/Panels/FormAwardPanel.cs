using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Forms the award panel (定标委员会), or forms it again after a recusal, an absence or a lost ballot.</summary>
/// <param name="Members">The members, with the chair first.</param>
/// <param name="Reason">
/// The reason for replacing the current panel, required if a panel exists. Replacing a panel voids its uncounted
/// ballots. The reason is published in the decision report.
/// </param>
[Act("组建定标委员会", "Forms the award panel, or replaces members and restarts the current vote.", IsFinal = true)]
[Within(TenderPhase.Award)]
[By(Role.Tenderee), During(LotStage.CandidatesPublished)]
public sealed record FormAwardPanel(LotId Lot, ImmutableArray<PanelMember> Members, string? Reason = null) : LotCommand(Lot)
{
    /// <summary>The limit on voting rounds per lot. Once it is reached, no further award panel can be formed.</summary>
    public const int Limit = 50;

    /// <summary>
    /// The tenderee's registered staff, set by the server. Their registered names replace the members' names in the
    /// request.
    /// </summary>
    public ImmutableArray<PanelMember>? Staff { get; init; }

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (AwardLifecycle.Check(act, AwardStep.Decide) is { } blocked)
        {
            return blocked;
        }

        if (Staff is { } staff && !Members.IsDefault)
        {
            ImmutableArray<PanelMember> known =
                [.. Members.SelectMany(one => staff.Where(person => person.Certificate == one.Certificate))];
            return known.Length == Members.Length
                ? (this with { Members = known, Staff = null }).Decide(act)
                : TermsRefusal.PanelMalformed;
        }

        var currentPanel = act.Lot.Award.Panel;
        var candidates = currentPanel is { Rounds.IsEmpty: false }
            ? currentPanel.Candidates
            : AwardPanelRules.Eligible(act.Tender, act.Lot, act.At);
        if (currentPanel is not null && !EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        if (Members.IsDefault
            || Members.Length != act.Terms.Decision!.Members
            || !Members.All(one => ResultNotice.IsValidLine(one?.Name))
            || Members.DistinctBy(one => one.Certificate).Count() != Members.Length)
        {
            return TermsRefusal.PanelMalformed;
        }

        if (Members.IntersectBy(AwardPanelRules.Barred(act.Lot), one => one.Certificate).FirstOrDefault() is { } barred)
        {
            return TermsRefusal.PanelConflict.With("member", Members.IndexOf(barred) + 1);
        }

        if (act.Lot.Panels.Votes >= Limit)
        {
            return TermsRefusal.PanelLimitReached;
        }

        if (candidates.IsEmpty)
        {
            return TermsRefusal.NoEligibleCandidate;
        }

        var reason = currentPanel is null ? null : Reason;
        return new AwardPanelFormed(act.Id, Members, candidates, reason) { At = act.At, By = act.Actor };
    }
}

/// <summary>
/// The award panel was formed, which starts a new vote. Members who stay keep their declarations of interest.
/// </summary>
[Title("组建定标委员会", "Award panel formed")]
[ReplayCheck("award-signed")]
public sealed record AwardPanelFormed(
    LotId Lot, ImmutableArray<PanelMember> Members, ImmutableArray<PartyId> Candidates, string? Reason = null) : PanelEvent(Lot)
{
    internal override Lot Evolve(Lot lot)
    {
        var before = lot.Award.Panel ?? new AwardPanel([], [], [], []);
        return BeginVote(lot, new AwardPanel(
            [.. Members.Select(member => before.Seats.FirstOrDefault(seat => seat.Member == member) ?? new PanelSeat(member))],
            Candidates, before.Rounds, Reason is null ? before.Changes : before.Changes.Add(Reason)));
    }

    internal override TenderCommand ToCommand(IReplayContext replay) => new FormAwardPanel(Lot, Members, Reason);
}
