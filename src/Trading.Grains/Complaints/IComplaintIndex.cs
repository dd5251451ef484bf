using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>Index of complaints, filtered by access, and of their published decisions.</summary>
public interface IComplaintIndex : IReadModel
{
    /// <summary>Returns the unfinished cases that this person may see, last changed first.</summary>
    ImmutableArray<ComplaintRow> ActiveFor(Actor actor);

    /// <summary>Returns the finished cases that a person may see in any of these roles, last changed first.</summary>
    LazyPagedList<ComplaintRow> FinishedFor(IReadOnlyCollection<Actor> actors);

    /// <summary>Returns the latest published decisions, newest first.</summary>
    ImmutableArray<PublishedRuling> Published(int count);

    /// <summary>Returns a page of all published decisions, newest first.</summary>
    Paged<PublishedRuling> Published(int page, int size);

    /// <summary>
    /// Returns a tender's open complaints without an access check. Use it only for the server's own checks, such as the
    /// automated monitoring of tenders and the retention of their records.
    /// </summary>
    ImmutableArray<Complaint> OpenOf(TenderId tender);
}

/// <summary>A published decision.</summary>
/// <param name="Complainant">The complainant; null if it is not a registered party.</param>
/// <param name="Number">The decision's number.</param>
public sealed record PublishedRuling(
    ComplaintId Complaint, TenderId Tender, string Name, LotId? Lot, PartyId? Complainant, PartyId Tenderee, string Number, RulingOutcome Outcome, string Text,
    DateTimeOffset PublishedAt);

/// <summary>A row in a user's list of complaint cases.</summary>
/// <param name="Next">The earliest running time limit, or null.</param>
/// <param name="Acts">The commands available to the user.</param>
public sealed record ComplaintRow(
    ComplaintId Id, ComplaintMatter Matter, PartyId? Complainant, ComplaintStage Stage, DateTimeOffset ReceivedAt,
    DateTimeOffset ChangedAt, ComplaintClock? Next,
    ImmutableArray<string> Acts)
{
    /// <summary>Whether the case is waiting for this user to act.</summary>
    public bool IsWaiting { get; init; }
}
