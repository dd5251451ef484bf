using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>A member of an award panel, appointed from the tenderee's staff.</summary>
/// <param name="Certificate">The member's signing certificate.</param>
/// <param name="Name">The member's name. The server overwrites it with the name registered for the certificate.</param>
public sealed record PanelMember(Digest Certificate, string Name = "");

/// <summary>A member's progress in the current vote.</summary>
public sealed record PanelSeat(PanelMember Member)
{
    /// <summary>Whether the member declared a conflict of interest; null before the declaration.</summary>
    public bool? HasInterest { get; init; }

    /// <summary>
    /// The signed statement (<c>ballot/1</c>) that contains the digest of the member's ballot; null until the member
    /// has submitted it.
    /// </summary>
    public string? Sealed { get; init; }

    public PanelBallot? Ballot { get; init; }
}

/// <summary>The state of an award panel (定标委员会) that has yet to decide. The first seat is the chair's.</summary>
/// <param name="Candidates">The candidates of the current round.</param>
/// <param name="Rounds">The rounds that ended in a tie.</param>
/// <param name="Changes">The reasons for re-forming the award panel, one for each time that it was re-formed.</param>
public sealed record AwardPanel(
    ImmutableArray<PanelSeat> Seats, ImmutableArray<PartyId> Candidates, ImmutableArray<VoteCount> Rounds, ImmutableArray<string> Changes)
{
    internal const string Declare = "declare_panel_interest";
    internal const string Seal = "seal_ballot";
    internal const string Release = "release_ballot";

    internal PanelSeat? SeatOf(Actor actor) =>
        actor.Role == Role.Tenderee ? Seats.FirstOrDefault(seat => actor.Is(seat.Member.Certificate)) : null;

    /// <summary>
    /// Returns the name of the command that the panel member must send next, or null if the member must wait. Each
    /// voting step begins only after all members have finished the previous step.
    /// </summary>
    internal string? NextOf(PanelSeat seat)
    {
        if (seat.HasInterest is null)
        {
            return Declare;
        }

        var haveAllDeclaredNoInterest = Seats.All(one => one.HasInterest == false);
        if (!haveAllDeclaredNoInterest)
        {
            return null;
        }

        if (seat.Sealed is null)
        {
            return Seal;
        }

        if (seat.Ballot is null && Seats.All(one => one.Sealed is not null))
        {
            return Release;
        }

        return null;
    }
}

/// <summary>
/// The history of a lot's award panels. It is kept when a candidate is passed over or the bids are re-evaluated.
/// </summary>
/// <param name="Votes">The sequence number of the lot's latest panel vote.</param>
/// <param name="Recused">The certificates of people who declared a conflict of interest.</param>
/// <param name="Decisions">Every decision, oldest first.</param>
public sealed record PanelHistory(int Votes, ImmutableArray<Digest> Recused, ImmutableArray<AwardDecided> Decisions)
{
    /// <summary>
    /// The certificates of the award panel members who made the latest decision. Empty if this state was rebuilt from
    /// public events only, because the panel's internal events are restricted.
    /// </summary>
    public ImmutableArray<Digest> Deciders { get; init; } = [];

    /// <summary>The members' signatures on the report of the latest decision.</summary>
    public ImmutableArray<DecisionReportSigned> Signatures { get; init; } = [];

    /// <summary>
    /// The last time at which a panel's decision was voided because an objection against a member was upheld; null if
    /// that never happened.
    /// </summary>
    public DateTimeOffset? VoidedAt { get; init; }
}

/// <summary>Base type for the internal events of an award panel, which appear only in the restricted archive.</summary>
[Visible(Visibility.Restricted)]
public abstract record PanelEvent(LotId Lot) : LotEvent(Lot)
{
    private protected Lot InSeat(Lot lot, Func<PanelSeat, PanelSeat> change) =>
        lot.Award.Panel is { } panel && panel.SeatOf(By) is { } seat
            ? lot with { Award = lot.Award with { Panel = panel with { Seats = panel.Seats.Replace(seat, change(seat)) } } }
            : lot;

    private protected static Lot BeginVote(Lot lot, AwardPanel panel) => lot with
    {
        Panels = lot.Panels with { Votes = lot.Panels.Votes + 1 },
        Award = lot.Award with { Panel = panel with { Seats = [.. panel.Seats.Select(seat => seat with { Sealed = null, Ballot = null })] } },
    };
}
