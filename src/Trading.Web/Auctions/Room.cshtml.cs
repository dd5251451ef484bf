using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Auctions;
using Trading.Application.Deposits;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Codes;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Auctions;

/// <summary>The auction room (竞价大厅): the public price and the visitor's actions.</summary>
internal sealed class AuctionRoomModel(
    IAuctionIndex auctions, CurrentUserAccessor visitors, AuctionFormBuilder cards, IPartyNames names,
    OfferRefusalTracker refused, IGrainFactory grains, IDealCodeIndex codes, TimeProvider clock, PageLocalizer texts,
    AuctionDepositService register) : PageModel
{
    private const int MaxRefusalsShown = 20;

    /// <summary>The page size for older offers.</summary>
    private const int OlderOffersPageSize = 100;

    public AuctionRoom Room { get; private set; } = null!;

    /// <summary>The unified deal code (统一交易标识码); null if the centre assigns none.</summary>
    public DealCode? Code => codes.Of(DealSubject.Of(Room.Id));

    /// <summary>
    /// The message that lists the participants for which the auction's lottery is still waiting. Null unless a lottery
    /// is running and the visitor takes part in it.
    /// </summary>
    public WaitingStatusMessage? Waiting { get; private set; }

    public bool IsProjector { get; private set; }

    /// <summary>The visitor's action forms; null for anonymous visitors.</summary>
    public ImmutableArray<CommandForm>? Cards { get; private set; }

    /// <summary>The visitor's next steps in the auction's lottery.</summary>
    public ImmutableArray<DrawStepViewModel> DrawSteps { get; private set; } = [];

    /// <summary>
    /// The URL of the deposit ledger for finance staff, or of the deposit payment page for a bidder. Null for other
    /// visitors, or if no deposit is required.
    /// </summary>
    public string? MoneyAddress { get; private set; }

    /// <summary>The visitor's state as a bidder.</summary>
    public AuctionActions? Actions { get; private set; }

    /// <summary>The bidder's deposit status as a sentence; null for other visitors.</summary>
    public string? Deposit { get; private set; }

    /// <summary>
    /// The steps for being admitted to the auction. They are shown to anonymous visitors and to bidders who are not yet
    /// admitted. Null for other users, and once the auction is over.
    /// </summary>
    public AuctionAdmissionProgress? WayIn { get; private set; }

    /// <summary>The message that tells an admitted bidder what happens next, or null if none is needed.</summary>
    public BidderStatusMessage? Outlook { get; private set; }

    /// <summary>Whether the visitor may bid in auctions.</summary>
    public bool IsBidder { get; private set; }

    /// <summary>Whether the visitor has made an offer in this auction.</summary>
    public bool HasOffered { get; private set; }

    /// <summary>
    /// The numbers of the bidders that have made an offer. Applicants without an offer are omitted, because the number
    /// of applicants is confidential until the auction ends.
    /// </summary>
    public ImmutableHashSet<int> Bidders { get; private set; } = [];

    /// <summary>Refused offers by bidder; null unless the visitor is a supervisor.</summary>
    public ImmutableArray<(int? Number, OfferRefusalSummary Pattern)>? Refused { get; private set; }

    /// <summary>The auction's supervision warnings; empty unless the visitor supervises it.</summary>
    public ImmutableArray<AuctionWarning> Alerts { get; private set; } = [];

    /// <summary>The suspensions whose written notices the visitor may read.</summary>
    public ImmutableArray<AuctionStopView> Notices { get; private set; } = [];

    /// <summary>The buyer's registered name; null while nothing is sold.</summary>
    public string? Buyer { get; private set; }

    /// <summary>The winner's partners with their shares.</summary>
    public List<string> Partners { get; } = [];

    /// <summary>
    /// If the visitor is a partner in a joint bid, the party that applied on behalf of the group; otherwise null.
    /// </summary>
    public string? JointApplicant { get; private set; }

    /// <summary>The auctions of all land parcels announced in the same notice, including this auction.</summary>
    public IEnumerable<AuctionRoom> Parcels => (Room.Terms.Notice?.Parcels ?? []).Select(id => auctions.Find(id)?.Shown.Room).OfType<AuctionRoom>()
        .Where(parcel => parcel.Terms.Notice?.Number == Room.Terms.Notice!.Number);

    /// <summary>Warnings about implausible auction terms, shown to the host and the supervisor.</summary>
    public IEnumerable<AuctionTermsWarning> Warnings =>
        AuctionRules.Open.Contains(Room.Stage)
        && Cards?.Any(card => card.Target.Role is Role.Organisation or Role.Supervisor) == true
            ? AuctionTermsChecker.Of(Room.Terms)
            : [];

    /// <summary>The number of supplementary notices and voided offers. The page must reload when it changes.</summary>
    public int Corrections => (Room.Amendments?.Length ?? 0) + (Room.Voided?.Length ?? 0);

    public string Seller { get; private set; } = "";

    /// <summary>The name of the supervising authority; null if the notice names none.</summary>
    public string? Authority { get; private set; }

    /// <summary>The latest offers, or those before the position in <c>?below=</c>; newest first.</summary>
    public ImmutableArray<AcceptedOffer> Offers { get; private set; } = [];

    /// <summary>The position of the oldest offer shown; 0 if there is none.</summary>
    public long Lowest => Offers.IsEmpty ? 0 : Offers[^1].Height;

    public DateTimeOffset Now { get; private set; }

    /// <summary>The URL of the price chart.</summary>
    public string Chart => string.Create(
        CultureInfo.InvariantCulture, $"/auctions/{Room.Id}/chart.svg?height={Room.Height}&corrections={Corrections}&theme={(IsProjector ? "dark" : "light")}");

    /// <summary>
    /// Whether to show the bidding console. <c>Actions</c> is loaded after <c>Room</c> and can be one auction stage
    /// ahead, so both must allow offers. Otherwise the console would be rendered for the earlier stage, then replaced
    /// while the bidder types its first offer.
    /// </summary>
    public bool MayOffer => Actions?.Command == "make_offer" && Room.Stage is not (AuctionStage.Announced or AuctionStage.Quiet or AuctionStage.Asking);

    /// <summary>Whether an offer matches the previous price, which only a right of first refusal (优先购买权) allows.</summary>
    public static bool IsMatch(AcceptedOffer offer) => offer.Quantity is null && offer.Below?.Price == offer.Price;

    /// <summary>Returns the leading offer's receipt to a logged-in user.</summary>
    public async Task<IActionResult> OnGetReceiptAsync(
        string auction, [FromServices] OfferReceiptQuery receipts, CancellationToken cancellation)
    {
        if (await visitors.Find() is null || AuctionRoutes.Find(auctions, auction)?.Shown.Room is not { } room
            || await receipts.OfLeader(room, cancellation) is not { } receipt)
        {
            return NotFound();
        }

        var name = string.Create(CultureInfo.InvariantCulture, $"{room.Id}-{room.Height}.receipt.txt");
        return File(Encoding.UTF8.GetBytes(receipt), "text/plain; charset=utf-8", name);
    }

    public async Task<IActionResult> OnGetAsync(string auction, string? part, string? mode, long? below, CancellationToken cancellation)
    {
        if (AuctionRoutes.Find(auctions, auction)?.Shown is not { Room: { } room } shown)
        {
            return NotFound();
        }

        (Room, Now, IsProjector) = (room, clock.GetUtcNow(), mode == "projector");
        Offers = [.. (shown.Top?.Down() ?? []).SkipWhile(offer => offer.Height >= below).Take(below is null ? AuctionRoom.OffersShown : OlderOffersPageSize)];
        var visitor = IsProjector ? null : await visitors.Find();
        if (visitor is not null)
        {
            Cards = await cards.Of(room, visitor, cancellation);
            DrawSteps = await cards.DrawStepsOf(room, visitor, cancellation);
            foreach (var role in visitor.Roles.Intersect(DrawParties.Roles))
            {
                Waiting ??= await grains.GetGrain<IAuctionGrain>(room.Id.Value).LotteryActionsOf(visitor.As(role)) is { } rounds
                    ? WaitingStatusMessage.OfDraw(rounds.Parties, rounds.OthersMayActAt, role, texts) : null;
            }

            MoneyAddress = DepositAddressOf(room, visitor);
            Actions = await cards.ActionsOf(room, visitor);
            Deposit = Actions?.Number is null ? null : await cards.DepositOf(room, visitor.As(Role.Bidder).Party);
            Refused = visitor.Is(Role.Supervisor) ? await ListRefusals(room.Id) : null;
            Alerts = visitor.Is(Role.Supervisor) ? await ListAlerts(visitor.As(Role.Supervisor)) : [];
            Notices = visitor.Roles.Any(role => AuctionApi.MayReadNotices(room, visitor.As(role)))
                ? [.. (room.Stops ?? []).Where(stop => stop.File is not null)]
                : [];
            IsBidder = visitor.Is(Role.Bidder) && visitor.Id != room.Terms.Seller && visitor.Id != room.Terms.Host?.Firm;
        }

        if (Actions?.Number is { } number && await grains.GetGrain<IAuctionGrain>(room.Id.Value).Dossier() is { } dossier)
        {
            (HasOffered, Outlook) = (dossier.Bidders[number].HasOffered, BidderStatusMessage.Of(dossier, dossier.Bidders[number], Now, texts));
        }

        if (IsBidder && room.Terms.AllowsJointBids == true
            && (await grains.GetGrain<IAuctionGrain>(room.Id.Value).Dossier())!.Bidders.Values
                .FirstOrDefault(one => one.Joined.Contains(visitor!.Id)) is { } joint)
        {
            JointApplicant = await names.NameOf(joint.By.Party, cancellation);
        }
        else if (!IsProjector && room.Outcome is null && (visitor is null || IsBidder) && Actions?.IsAdmitted != true)
        {
            WayIn = await AuctionAdmissionProgress.Of(grains, room, visitor?.Id, Actions);
        }

        foreach (var partner in room.Outcome?.Partners ?? [])
        {
            Partners.Add($"{await names.NameOf(partner.Party, cancellation)} {partner.Percent}%");
        }

        Buyer = room.Outcome?.Buyer is { } buyer ? await names.NameOf(buyer, cancellation) : null;
        Seller = await names.NameOf(room.Terms.Seller, cancellation);
        Authority = room.Terms.Authority is { } authority ? await names.NameOf(authority, cancellation) : null;
        if (part == "own")
        {
            return Partial("_Own", this);
        }

        Bidders = [.. (shown.Top?.Down() ?? []).Select(offer => offer.Number)];
        return Page();
    }

    private static string? DepositAddressOf(AuctionRoom room, CurrentUser visitor)
    {
        if (room.Terms.Deposit == Money.Zero || visitor.Id == room.Terms.Host?.Firm)
        {
            return null;
        }

        if (visitor.Is(Role.Finance))
        {
            return $"/auctions/{room.Id}/ledger";
        }

        return visitor.Is(Role.Bidder) ? $"/auctions/{room.Id}/deposit" : null;
    }

    private async Task<ImmutableArray<AuctionWarning>> ListAlerts(Actor supervisor)
    {
        var dossier = (await grains.GetGrain<IAuctionGrain>(Room.Id.Value).Dossier())!;
        var isOwn = supervisor.Serves(Room.Centre) && dossier.IsSupervisedBy(supervisor);
        return isOwn ? AuctionWarnings.Of(dossier, clock: null, Now, await register.Compare(Room.Id.Value)) : [];
    }

    /// <summary>
    /// Lists the refused offers by bidder number instead of name, because even the supervisor does not need bidders'
    /// names before the auction ends.
    /// </summary>
    private async Task<ImmutableArray<(int? Number, OfferRefusalSummary Pattern)>> ListRefusals(AuctionId auction)
    {
        var dossier = await grains.GetGrain<IAuctionGrain>(auction.Value).Dossier();
        return [.. refused.Of(auction).Take(MaxRefusalsShown).Select(pattern => (dossier?.BidderOf(pattern.Party)?.Number, pattern))];
    }
}
