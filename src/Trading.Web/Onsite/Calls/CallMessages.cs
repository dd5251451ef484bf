using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Web.Onsite.Seats;

namespace Trading.Web.Onsite.Calls;

/// <summary>The status that a participant's page reports.</summary>
/// <param name="Page">An id that the page generated, which identifies it after a reconnection.</param>
internal sealed record CallStatus(string Page, bool IsMuted, bool IsRecording);

/// <summary>A participant as the others see them.</summary>
/// <param name="Id">Changes with each connection, so that both ends then connect again.</param>
/// <param name="Member">The member's seat number; null for a supervisor, who only listens.</param>
internal sealed record CallPeer(string Id, int? Member, bool IsMuted, bool IsRecording);

/// <summary>The answer to a status report.</summary>
internal sealed record CallRoster(Refusal? Refusal)
{
    public CallPeer? Self { get; init; }

    public ImmutableArray<CallPeer> Others { get; init; } = [];

    public RelayServer? Relay { get; init; }
}

/// <summary>A reference to a page of a bid. Each recipient opens it under their own access.</summary>
/// <param name="Bid">The bidder or, in blind scoring, the bid's code.</param>
/// <param name="Item">The scoring item if each has its own order of blind bids; otherwise empty.</param>
/// <param name="ItemLabel">That item's label.</param>
/// <param name="Name">The bidder's name; null in blind scoring.</param>
/// <param name="Place">The bid's position in the recipient's list, from 1.</param>
internal sealed record ShownPage(
    int Member, string Bid, string Item, string? ItemLabel, string? Name, int Place, string File, int Page);
