using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Exchange;
using Trading.Grains.Auctions;
using Trading.Grains.Codes;
using Trading.Grains.Journal;
using Trading.Grains.National;
using Trading.Grains.Outbox;
using Trading.Grains.Particulars;
using Trading.Grains.Shell;
using Trading.Grains.Trades;
using Trading.Web.Auctions;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Exchange;

/// <summary>
/// The page for reporting an auction to the national data exchange. It shows the details entered by staff, each
/// incomplete message with its missing fields, and the receiver's responses.
/// </summary>
internal sealed class ExchangeAuctionModel(
    IAuctionIndex auctions,
    IGrainFactory grains,
    ITradeExportReader trades,
    ISentMessageIndex sent,
    ReportingCentre centre,
    CurrentUserAccessor visitors) : PageModel
{
    public AuctionRoom Room { get; private set; } = null!;

    public DealCode? Code { get; private set; }

    /// <summary>
    /// The fields that staff must enter by hand, because the national data standard requires them and the auction
    /// notice lacks them. Empty for many kinds of auction.
    /// </summary>
    public ImmutableArray<DataSetField> Fields { get; private set; } = [];

    public ImmutableSortedDictionary<string, string> Stated { get; private set; } = ImmutableSortedDictionary<string, string>.Empty;

    public ImmutableArray<DataExchangeMessage> Lacking { get; private set; } = [];

    public SentPage Sent { get; private set; } = null!;

    /// <summary>The role in which the viewer may enter details and resend messages, or null.</summary>
    public Role? Reporter { get; private set; }

    public async Task<IActionResult> OnGetAsync(string auction, CancellationToken cancellation)
    {
        if (AuctionRoutes.Find(auctions, auction)?.Shown?.Room is not { } room)
        {
            return NotFound();
        }

        (Room, Fields) = (room, AuctionMessageMapper.ManualFieldsFor(room.Terms.Pack));
        Stated = await grains.GetGrain<IParticularsGrain>(AuctionParticularsKey.For(room.Id)).Fields() ?? Stated;
        if (await trades.Find(room.Id, cancellation) is { } traded)
        {
            (Code, Lacking) = (traded.Code, [.. AuctionMessageMapper.Of(traded, centre).Where(message => !message.Faults.IsEmpty)]);
        }

        Sent = sent.Find(new SentMessageQuery(
            ExchangeView.National,
            Subject: StreamId.Of(AuctionGrain.Kind, room.Id.Value),
            Count: SentMessageQuery.MaximumCount));
        Reporter = ExchangeForms.ReporterOf(await visitors.Find());
        return Page();
    }
}
