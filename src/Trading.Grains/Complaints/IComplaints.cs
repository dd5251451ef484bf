using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>The list of complaints, each for those to whom it is open; and what is published of them, for everybody.</summary>
public interface IComplaints : IReadModel
{
    /// <summary>Returns the unfinished cases that this person may see, last changed first.</summary>
    ImmutableArray<ComplaintRow> ActiveFor(Actor actor);

    /// <summary>Returns the finished cases that a person may see in any of these roles, last changed first.</summary>
    StoredList<ComplaintRow> FinishedFor(IReadOnlyCollection<Actor> actors);

    /// <summary>Returns the latest published decisions, newest first.</summary>
    ImmutableArray<PublishedRuling> Published(int count);

    /// <summary>Returns a page of all published decisions, newest first.</summary>
    Paged<PublishedRuling> Published(int page, int size);

    /// <summary>The open cases about a tender, for the electronic monitoring alone.</summary>
    ImmutableArray<Complaint> OpenOf(TenderId tender);
}

/// <summary>A decision as it is public.</summary>
/// <param name="Complainant">Null where the letter came from somebody who is not registered.</param>
/// <param name="Number">Of the written decision.</param>
public sealed record PublishedRuling(
    ComplaintId Complaint, TenderId Tender, string Name, LotId? Lot, PartyId? Complainant, PartyId Tenderee, string Number, RulingOutcome Outcome, string Text,
    DateTimeOffset PublishedAt);

/// <summary>One case in the list.</summary>
/// <param name="Next">The clock that ends first; null while none runs.</param>
/// <param name="Acts">What this person can do in it.</param>
public sealed record ComplaintRow(
    ComplaintId Id, ComplaintMatter Matter, PartyId? Complainant, ComplaintStage Stage, DateTimeOffset ReceivedAt, DateTimeOffset ChangedAt, ComplaintClock? Next,
    ImmutableArray<string> Acts)
{
    /// <summary>Whether it is this person's turn.</summary>
    public bool IsWaiting { get; init; }
}
