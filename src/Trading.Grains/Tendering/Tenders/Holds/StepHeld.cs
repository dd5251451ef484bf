using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The kinds of act that wait for the supervisor.</summary>
public enum HeldActKind
{
    /// <summary>An officer appointed experts who were not drawn.</summary>
    Appointment,

    /// <summary>An officer replaced a member who had scored or knew the ranking.</summary>
    Replacement,

    /// <summary>A member recorded an absence or masked a blind bid.</summary>
    LoweredScore,

    /// <summary>A bid was rejected because the time that the chair set for confirming its price ran out.</summary>
    LapsedRequest,

    /// <summary>A bidder restored a bid from a receipt when the prices may have been known.</summary>
    RestoredBid,

    /// <summary>A bidder restored a withdrawal from a receipt when the prices may have been known.</summary>
    RestoredWithdrawal,

    /// <summary>The first bid was passed although neither the ledger nor a majority's reasons show its deposit.</summary>
    Deposit,

    /// <summary>The tenderee or agency ordered a re-evaluation without a decision of the authority.</summary>
    Reevaluation,
}

/// <summary>One person's act that waits for the supervisor.</summary>
/// <param name="Id">Identifies the act within the lot.</param>
public sealed record HeldAct(HeldActKind Kind, string Id, PartyId? Bidder, string Chinese, string English)
{
    /// <summary>The first places without the act; null if they cannot be computed, or the act is an appointment.</summary>
    public ImmutableArray<HeldPlace>? Without { get; init; }
}

/// <summary>A place in a ranking.</summary>
public sealed record HeldPlace(int Rank, PartyId Bidder, Money Price);

/// <summary>
/// A step waits for the supervisor's answer: the publication of a result that depends on one person's act, or the work
/// of directly appointed experts. The event is confidential, so a public archive's replay never waits for an answer.
/// </summary>
/// <param name="Number">The hold's number in the lot, starting at 1.</param>
[Title("等待监督人员答复", "Step held for the supervisor")]
[ReplayCheck("report")]
public sealed record StepHeld(LotId Lot, int Number, ImmutableArray<HeldAct> Acts) : CommitteeEvent(Lot)
{
    /// <summary>The reported first places; null for an appointment.</summary>
    public ImmutableArray<HeldPlace>? Ranking { get; init; }

    /// <summary>The appointed experts; null for a result.</summary>
    public ImmutableArray<CommitteeMember>? Members { get; init; }

    internal override Lot Evolve(Lot lot) => lot with { Holds = lot.Holds.Add(new Hold(this, lot.Former.Length, null)) };
}

/// <summary>A held step and the supervisor's answer.</summary>
/// <param name="Evaluation">The number of re-evaluations before the step.</param>
/// <param name="Answer">Null until the supervisor answers.</param>
public sealed record Hold(StepHeld Held, int Evaluation, HoldAnswered? Answer);

/// <summary>A step that waits for the reader's answer.</summary>
/// <param name="Ranking">The reported first places; null for an appointment.</param>
/// <param name="Members">The appointed experts; null for a result.</param>
/// <param name="Until">When the step goes on without an answer; null if it never does.</param>
/// <param name="Objection">What an objection brings about.</param>
public sealed record HoldView(
    LotId Lot, int Number, ImmutableArray<HeldAct> Acts, ImmutableArray<HeldPlace>? Ranking,
    ImmutableArray<CommitteeMember>? Members, DateTimeOffset? Until, HoldObjection Objection);

/// <summary>The consequence of the supervisor's objection.</summary>
public enum HoldObjection
{
    /// <summary>The appointed experts cannot work, and others must take their seats.</summary>
    OtherMembers,

    /// <summary>A new committee evaluates the lot again.</summary>
    NewCommittee,

    /// <summary>The same committee evaluates the lot again, with the contested bids rejected.</summary>
    SameCommittee,

    /// <summary>The lot is annulled, because it cannot be evaluated again.</summary>
    Annulment,
}
