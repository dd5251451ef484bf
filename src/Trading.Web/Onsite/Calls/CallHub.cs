using System.Collections.Immutable;
using System.Security.Cryptography;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Options;
using Trading.Application.Onsite.Seats;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Application.Tendering.Evaluations;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Workstations;
using Trading.Proofs.Primitives;
using Trading.Web.Onsite.Seats;
using Trading.Web.Platform.Identity;
using Trading.Web.Tendering.Viewer;

namespace Trading.Web.Onsite.Calls;

/// <summary>
/// Signalling for a committee's call. Each status report authorizes every participant again, and pages connect only to
/// those on the roster. A participant who has lost access therefore cannot stay by keeping silent.
/// </summary>
internal sealed class CallHub(
    CallRegistry calls, IGrainFactory grains, CommitteePresenceTracker presence, IPartyNames names, AccessLog accessLog,
    IOptions<SeatVideoRelayOptions> relay, TimeProvider clock, SessionManager sessions, UserDirectory people,
    CentreOrigin centreOrigin) : SignallingHub(sessions, people, centreOrigin)
{
    public const string Path = SessionValidationMiddleware.LiveRooms + "/call";

    /// <summary>The name under which joining a call appears in the access log.</summary>
    public const string AccessLogName = "committee_call";

    /// <summary>The maximum number of messages from one connection in a minute.</summary>
    public const int MaxMessages = 1000;

    /// <summary>Membership comes first, so that a member cannot get round a bar as a listener.</summary>
    private static readonly ImmutableArray<Role> Roles = [.. SeatAccess.Members, Role.Supervisor];

    private CallKey? Joined
    {
        get => Context.Items.TryGetValue(nameof(Joined), out var call) ? (CallKey?)call : null;
        set => Context.Items[nameof(Joined)] = value;
    }

    private ImmutableArray<CallParticipant> Participants => Joined is { } call ? calls.In(call) : [];

    private CallParticipant? Self => Participants.FirstOrDefault(one => one.Connection == Context.ConnectionId);

    public override Task OnDisconnectedAsync(Exception? exception) => Leave();

    /// <summary>Joins a call, or stays in it. A page repeats this every few seconds and after each change.</summary>
    public async Task<CallRoster> Join(string? tender, string? lot, CallStatus? status)
    {
        if (!TryCountMessage())
        {
            return new(ApiRefusals.TryAgain);
        }

        if (KeyOf(tender, lot) is not { } call || status is not { Page.Length: > 0 and <= 64 }
            || call != (Joined ?? call))
        {
            return new(ApiRefusals.NotFound);
        }

        await presence.Refresh(call.Tender, call.Lot);
        var access = await AccessOf(call, Session);
        if ((access.Refusal ?? await Admit(call, access, status)) is { } refusal)
        {
            await Leave();
            return new(refusal);
        }

        return new(null)
        {
            Self = Self?.Peer,
            Others = [.. Participants.Where(one => one.Connection != Context.ConnectionId).Select(one => one.Peer)],
            Relay = relay.Value.CurrentServer(),
        };
    }

    public Task Leave() => Joined is { } call ? Remove(call, Context.ConnectionId) : Task.CompletedTask;

    /// <summary>Relays a WebRTC offer, answer or ICE candidate to another participant.</summary>
    public Task Signal(string to, string signal) =>
        TryCountMessage() && Self is { } self && Participants.FirstOrDefault(one => one.Peer.Id == to) is { } other
            ? Clients.Client(other.Connection).SendAsync("signal", self.Peer.Id, signal) : Task.CompletedTask;

    /// <summary>Offers a page to each member who may read its file, and returns their number.</summary>
    public async Task<int> Show(string content, int number, int page)
    {
        if (!TryCountMessage() || Joined is not { } call || Self is not { Peer.Member: { } member }
            || number < 0 || page < 1 || !Digest.TryParse(content, out var part))
        {
            return 0;
        }

        bool HasPart(MarkedBid bid) => bid.Parts.Any(one => one.Content == part);
        if ((await AccessOf(call, Session)).Room?.Readable().Any(HasPart) != true)
        {
            return 0;
        }

        var count = 0;
        foreach (var other in Participants.Where(one => one.Connection != Context.ConnectionId))
        {
            // Everything that names the bid comes from the recipient's own view, so that a blind bid stays blind.
            var room = (await AccessOf(call, other.Session)).Room;
            var item = room?.ByItem?.FirstOrDefault(one => one.Bids.Any(HasPart))?.Item;
            if (room?.OfItem(item).Bids is { } bids && bids.FirstOrDefault(HasPart) is { } bid)
            {
                var label = room.Items?.Items.FirstOrDefault(one => one.Id == item)?.Label;
                var name = room.IsBlind ? null : await names.NameOf(bid.Bidder);
                await Clients.Client(other.Connection).SendAsync("shown", new ShownPage(
                    member, bid.Bidder.Value, item ?? "", label, name, bids.IndexOf(bid) + 1,
                    ViewerFile.IdOf(part, number), page));
                count++;
            }
        }

        return count;
    }

    private static CallKey? KeyOf(string? tender, string? lot) =>
        (LenientParsing.Id(tender ?? "", TenderId.Create), LenientParsing.Id(lot ?? "", LotId.Create))
            is ({ } tenderId, { } lotId) ? new CallKey(tenderId, lotId) : null;

    /// <summary>The call is open to a member who is present and may use the written discussion.</summary>
    private static Refusal? Check(EvaluationView room)
    {
        if (room.Seats.Any(seat => seat.Number == room.Own && seat.HasWithdrawn))
        {
            return EvaluationRefusal.MemberWithdrew;
        }

        if (room.Stage == EvaluationStage.Completed)
        {
            return ApiRefusals.NotFound;
        }

        if (room.Discussion is null)
        {
            return EntryControlRefusal.CallClosed;
        }

        return room.IsBarred() ? EvaluationRefusal.MemberNotPresent : null;
    }

    private async Task<Refusal?> Admit(CallKey call, Access access, CallStatus status)
    {
        Joined = call;
        foreach (var other in Participants.Where(one => one.Connection != Context.ConnectionId))
        {
            if ((await AccessOf(call, other.Session)).Room is not { } room || room.Own != other.Peer.Member)
            {
                await Remove(call, other.Connection);
            }
        }

        var id = Self?.Peer is { } before && before.Member == access.Room!.Own ? before.Id : null;
        var peer = new CallPeer(
            id ?? RandomNumberGenerator.GetHexString(16), access.Room!.Own, status.IsMuted, status.IsRecording);
        var participant = new CallParticipant(Context.ConnectionId, status.Page, Session!, peer);
        if (calls.Check(call, participant) is { } noPlace)
        {
            return noPlace;
        }

        if (id is null)
        {
            // Log first, so that nobody hears anything if the log cannot be written.
            await accessLog.Record(Context.GetHttpContext()!, Session!.Person, new AccessEvent.ContentViewed(
                access.Role, AccessLogName, call.Tender.Value, call.Lot.Value, Digest.OfUtf8(peer.Id), "评委通话")
            {
                At = default,
            });
        }

        var refusal = calls.Put(call, participant);
        await (id is null && refusal is null ? Announce(call) : Task.CompletedTask);
        return refusal;
    }

    private async Task<Access> AccessOf(CallKey call, SessionTicket? session)
    {
        var (grain, actors) = (grains.GetGrain<ITenderGrain>(call.Tender.Value), await ActorsOf(session, Roles));
        var tender = await grain.View();
        var isRunning = tender?.Lots.Any(lot => lot.Id == call.Lot && lot.Stage == LotStage.Evaluating);
        foreach (var actor in isRunning == true ? actors : [])
        {
            var isOtherBureau = actor.Role == Role.Supervisor && !TenderAccessRules.Supervises(tender!, actor);
            if (!isOtherBureau && await grain.EvaluationFor(call.Lot, actor) is { } room)
            {
                return Check(room) is { } refusal ? new(refusal) : new(null, room, actor.Role);
            }
        }

        return new(actors.Length == 0 ? ApiRefusals.LoginNeeded : ApiRefusals.NotFound);
    }

    private Task Remove(CallKey call, string connection) =>
        calls.Remove(call, connection) ? Announce(call) : Task.CompletedTask;

    private Task Announce(CallKey call) =>
        Clients.Clients([.. calls.In(call).Select(one => one.Connection)]).SendAsync("changed");

    private bool TryCountMessage()
    {
        var minute = clock.GetUtcNow().UtcTicks / TimeSpan.TicksPerMinute;
        Context.Items.TryGetValue(nameof(MaxMessages), out var counted);
        var count = counted is (long last, int sent) && last == minute ? sent + 1 : 1;
        Context.Items[nameof(MaxMessages)] = (minute, count);
        return count <= MaxMessages;
    }

    /// <summary>A user's view of the evaluation, or the reason why they cannot be in its call.</summary>
    private sealed record Access(Refusal? Refusal, EvaluationView? Room = null, Role Role = default);
}
