using System.Text.Json;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Application.Tendering.Openings;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Ledgers;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;
using Trading.Web.Platform.Rooms;
using Trading.Web.Tendering.Tasks;

namespace Trading.Web.Tendering.Openings;

/// <summary>
/// The bid opening room page. The server renders the same view as the live-update script, so the page also works by
/// reloading. Participants get a private panel, and every earlier state of the opening can be viewed again.
/// </summary>
internal sealed class OpeningRoomModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    OpeningRoomRegistry rooms,
    PageLocalizer texts,
    CurrentUserAccessor visitors,
    IServiceProvider services)
    : TenderPage(grains, names, clock)
{
    private static readonly Role[] DepositReaders = [Role.Tenderee, Role.Agency, Role.Organisation, Role.Attestation, Role.Supervisor];

    public RoomView View { get; private set; } = null!;

    /// <summary>The page of the feed that is shown.</summary>
    public RoomLines Lines { get; private set; } = null!;

    public int Watchers { get; private set; }

    public bool IsProjector { get; private set; }

    /// <summary>
    /// When the user is viewing an earlier moment of the opening, the newest feed entry at that moment. Null when the
    /// user is viewing the current state.
    /// </summary>
    public FeedEntry? Then { get; private set; }

    /// <summary>
    /// The number of states that the bid opening has passed through so far. A visitor can go back and view each one.
    /// </summary>
    public int Frames { get; private set; }

    public OpeningParticipantPanel? Own { get; private set; }

    /// <summary>The deposit report (保证金缴纳情况) for the tenderee's side and staff; null for others and before the first bank statement.</summary>
    public DepositReport? Deposits { get; private set; }

    public OpeningView? Opening => View.Lot.Opening;

    /// <summary>Whether the opening is public. If not, each participant sees only its own part.</summary>
    public bool IsPublic => ProcurementMethodDefinition.Of(Rules).HasPublicOpening;

    public async Task<IActionResult> OnGetAsync(
        string tender, string lot, string? mode, string? part, int? frame, int? before, CancellationToken cancellation)
    {
        if (!await Load(tender, lot, cancellation) || await rooms.Find(Tender.Id, Lot.Id, cancellation) is not { } room)
        {
            return NotFound();
        }

        View = room.View;
        Watchers = room.Watchers;
        Frames = Opening?.Lines.Count ?? 0;
        IsProjector = mode == "projector";
        if (frame is { } number)
        {
            if (await rooms.ViewAtFrame(Tender.Id, Lot.Id, number, cancellation) is not { } pastView)
            {
                return NotFound();
            }

            View = pastView;
            Then = Opening?.Feed.LastOrDefault();
        }
        else if (!IsProjector && await visitors.Find() is { } visitor)
        {
            Own = await OpeningParticipantPanel.Of(
                visitor, services.GetRequiredService<DashboardTaskBuilder>(), Tender, IsPublic ? View.Lot : Lot, Now, cancellation);
            Own = Own is null ? null : await WithOversight(await WithWaiting(Own, cancellation), cancellation);
            Deposits = Opening is { } opening && DepositReaders.Any(role => visitor.Is(role) && TenderAccessRules.Includes(Tender, visitor.As(role)))
                ? await Grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(Tender.Id, Lot.Id)).Report([.. opening.Rows.Select(row => row.Bidder)]) : null;
            await LoadPartyNames((Deposits?.Standings ?? []).Select(one => one.Party), cancellation);
        }

        if (part == "own")
        {
            return Own is null ? NotFound() : Partial("_RoomParts", this);
        }

        Lines = RoomViewBuilder.LinesBefore(View, before);
        return Page();
    }

    /// <summary>The end of the current phase's countdown; null if none is running.</summary>
    public DateTimeOffset? CountsTo => Then is not null ? null : OpeningRoomLabels.CountdownEndOf(Opening, View.Schedule);

    /// <summary>Returns the localized strings for the page's script, as JSON.</summary>
    public string LabelsForScript() => JsonSerializer.Serialize(OpeningRoomLabels.All(texts));

    private async Task<OpeningParticipantPanel> WithOversight(OpeningParticipantPanel own, CancellationToken cancellation)
    {
        var query = services.GetRequiredService<OpeningOversightQuery>();
        if (await query.For(own.Visitor, Tender, own.Lot, cancellation) is not { } oversight)
        {
            return own;
        }

        await LoadPartyNames(oversight.Silent.Select(one => one.Bidder), cancellation);
        await LoadPartyNames(own.OpenObjection is { } objection ? [objection.Bidder] : [], cancellation);

        // A message to the host is not a public event, so only polling finds it.
        return own with { Oversight = oversight, AwaitsUnseenStep = true };
    }

    private async Task<OpeningParticipantPanel> WithWaiting(OpeningParticipantPanel own, CancellationToken cancellation)
    {
        var visitor = own.Visitor;
        var officialRoles = visitor.Roles.Where(role => TenderAccessRules.Includes(Tender, visitor.As(role))).ToArray();
        var isOfficial = officialRoles.Length > 0 || (visitor.Is(Role.Custodian) && Tender.Custodians.Any(one => one.Party == visitor.Id));
        own = own with { IsOfficial = isOfficial, AwaitsUnseenStep = !IsPublic && !isOfficial && StageOf(Lot) is >= LotStage.Closed and <= LotStage.Opened };
        if ((!isOfficial && !IsPublic) || Lot.Failure is not null || View.Stopped is not null)
        {
            return own;
        }

        WaitingStatusMessage? waiting = null;
        if (services.GetRequiredService<TenderTasksQuery>().PublicKeyRecoveryTasks(Tender).Any(task => task.Lot == Lot.Id))
        {
            waiting = OpeningWaitMessages.ForKeyRecovery(texts);
        }
        else if ((isOfficial || Lot.Stage == LotStage.Opened) && await Grain.DrawOf(Lot.Id) is { } draw)
        {
            waiting = WaitingStatusMessage.OfDraw(draw.Parties, draw.OthersMayActAt, officialRoles.FirstOrDefault(DrawParties.Roles.Contains), texts);
        }
        else if (!isOfficial && Opening is { Phase: OpeningPhase.BidderRelease } window)
        {
            waiting = OpeningWaitMessages.ForAudience(window, texts);
        }
        else if (own.Lot.Opening is { } opening)
        {
            await LoadPartyNames(IsPublic ? [] : opening.Rows.Select(row => row.Bidder), cancellation);
            waiting = OpeningWaitMessages.DuringOpening(opening, party => IsPublic ? View.NameOf(party) : NameOf(party), Now, texts);
        }
        else if (StageOf(Lot) == LotStage.Closed && !own.Tasks.Any(task => task.Command == "begin_opening"))
        {
            waiting = OpeningWaitMessages.BeforeOpening(Tender, Lot, Policy!.Threshold.Needed, texts);
        }

        return own with { Waiting = waiting, AwaitsUnseenStep = isOfficial && waiting is not null && Opening is null or { Phase: OpeningPhase.Confirmed } };
    }
}
