using System.Collections.Immutable;
using System.Globalization;
using Trading.Application.Auctions;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Auctions;

/// <summary>Read endpoints of auctions.</summary>
internal sealed class AuctionApi(
    IAuctionIndex auctions, IDocumentStore documents, OpenedBidFileReader bidFiles, IAuctionArchives archives,
    AuctionFirmQuery auctionFirms, IGrainFactory grains)
    : IApiService
{
    /// <summary>Offers per page.</summary>
    private const int PageSize = 100;

    public Task<IResult> List(ApiRequestContext call) => Task.FromResult(ApiResults.Json(auctions.All.Take(500).ToImmutableArray()));

    /// <summary>
    /// Returns the auction's public state. Reads from the grain instead of a read model, so that callers see the effect
    /// of their latest command.
    /// </summary>
    public async Task<IResult> Room(ApiRequestContext call) =>
        await Grain(call).View() is { } room ? ApiResults.Json(room) : throw new RefusedException(ApiRefusals.NotFound);

    public async Task<IResult> Offers(ApiRequestContext call)
    {
        long? below = call.Query("below") is { } text
            ? call.Parse("query/below", text, one => long.Parse(one, NumberStyles.None, CultureInfo.InvariantCulture))
            : null;
        return await Grain(call).Offers(PageSize, below) is { } offers
            ? ApiResults.Json(offers)
            : throw new RefusedException(ApiRefusals.NotFound);
    }

    public async Task<IResult> Actions(ApiRequestContext call) =>
        await Grain(call).ActionsOf(call.Actor) is { } actions ? ApiResults.Json(actions) : throw new RefusedException(ApiRefusals.NotFound);

    public async Task<IResult> Lottery(ApiRequestContext call) =>
        await Grain(call).LotteryActionsOf(call.Actor) is { } actions ? ApiResults.Json(actions) : throw new RefusedException(ApiRefusals.NotFound);

    public async Task<IResult> Applicants(ApiRequestContext call)
    {
        var auction = await Grain(call).Dossier() ?? throw new RefusedException(ApiRefusals.NotFound);
        call.Actor.RequireCentre(auction.Announced?.Centre);
        await call.LogAccess(null, null, default);
        var paid = (await DepositGrain(call).All())
            .Where(deposit => deposit.Returned is null)
            .ToDictionary(deposit => deposit.Party, deposit => deposit.Amount);
        return ApiResults.Json(auction.Bidders.Values
            .Select(one => new AuctionApplicant(
                one.Number, one.By.Party, one.IsAdmitted, one.TurnedAway, paid.TryGetValue(one.By.Party, out var amount) ? amount : null, one.Papers))
            .ToImmutableArray());
    }

    /// <summary>
    /// Downloads a file attached to an auction application, for the centre's reception staff, and logs the access.
    /// </summary>
    public async Task<IResult> DownloadAttachment(ApiRequestContext call)
    {
        var digest = call.RouteDigest("digest");
        var auction = await Grain(call).Dossier();
        call.Actor.RequireCentre(auction?.Announced?.Centre);
        var isOfBidder = auction?.Bidders.Values.Any(bidder => bidder.Papers.Contains(digest)) == true;
        var content = isOfBidder ? await documents.Open(digest, call.Aborted) : null;
        if (content is null)
        {
            throw new RefusedException(ApiRefusals.NotFound);
        }

        await call.LogAccess(null, null, digest);
        return ApiResults.File(call.Http, content, "application/pdf", $"{digest}.pdf");
    }

    /// <summary>
    /// Returns a suspension notice and logs the access. It may name the complainant, so it is restricted to the authority, the centre
    /// and the seller.
    /// </summary>
    public async Task<IResult> DownloadSuspensionNotice(ApiRequestContext call)
    {
        var number = call.Route(
            "stop",
            text =>
                int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var read)
                    ? read
                    : throw new FormatException("A stop has a whole number."));
        if (await Grain(call).View() is not { } room
            || !MayReadNotices(room, call.Actor)
            || room.Stops?.FirstOrDefault(one => one.Number == number)?.File is not { } file)
        {
            throw new RefusedException(ApiRefusals.NotFound);
        }

        await call.LogAccess(null, null, file);
        var kind = await bidFiles.KindOf(file, call.Aborted);
        var content = await documents.Open(file, call.Aborted) ?? throw new RefusedException(ApiRefusals.NotFound);
        return ApiResults.File(call.Http, content, "application/octet-stream", $"暂停通知书.{kind}");
    }

    public static bool MayReadNotices(AuctionRoom room, Actor actor) =>
        actor.Role is Role.Tenderee or Role.Agency
            ? actor.Party == room.Terms.Seller
            : AuctionEndpoints.SuspensionNoticeReaders.Roles.Contains(actor.Role) && actor.Serves(room.Centre);

    public async Task<IResult> Deposits(ApiRequestContext call)
    {
        call.Actor.RequireCentre((await Grain(call).Dossier())?.Announced?.Centre);
        await call.LogAccess(null, null, default);
        return ApiResults.Json(await DepositGrain(call).All());
    }

    public Task<IResult> DownloadArchive(ApiRequestContext call) => Task.FromResult(ApiResults.File(
        call.Http, archives.Open(IdOf(call)) ?? throw new RefusedException(ApiRefusals.NotFound), "application/zip", $"{IdOf(call)}.record.zip"));

    public async Task<IResult> Hosts(ApiRequestContext call) =>
        ApiResults.Json(await auctionFirms.ListAvailable(call.Aborted));

    private static AuctionId IdOf(ApiRequestContext call) => call.Route("auction", AuctionId.Create);

    private IAuctionGrain Grain(ApiRequestContext call) => grains.GetGrain<IAuctionGrain>(IdOf(call).Value);

    private IDepositGrain DepositGrain(ApiRequestContext call) => grains.GetGrain<IDepositGrain>(IdOf(call).Value);
}
