using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Exchange;
using Trading.Application.Parties;
using Trading.Grains.Codes;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.National;
using Trading.Grains.Outbox;
using Trading.Grains.Particulars;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Trades;
using Trading.Web.Platform.Identity;
using Trading.Web.Tendering;

namespace Trading.Web.Exchange;

/// <summary>
/// The page for reporting a tender to the national data exchange. It shows the details entered by staff, each
/// incomplete message with its missing fields, and the receiver's responses.
/// </summary>
internal sealed class ExchangeTenderModel(
    IGrainFactory grains, ITradeExportReader trades, IDealCodeIndex codes, ISentMessageIndex sent,
    ReportingCentre centre, CurrentUserAccessor visitors,
    IPartyNames names, TimeProvider clock) : TenderPage(grains, names, clock)
{
    public ProjectParticulars? Stated { get; private set; }

    public ImmutableSortedDictionary<string, DealCode> Codes { get; private set; } = ImmutableSortedDictionary<string, DealCode>.Empty;

    /// <summary>The incomplete messages, each with its missing fields.</summary>
    public ImmutableArray<DataExchangeMessage> Lacking { get; private set; } = [];

    public SentPage Sent { get; private set; } = null!;

    public Role? Reporter { get; private set; }

    /// <summary>
    /// Whether government procurement law applies. If so, the data reported to the national exchange includes details
    /// of the purchaser.
    /// </summary>
    public bool IsProcurement { get; private set; }

    public async Task<IActionResult> OnGetAsync(string tender, CancellationToken cancellation)
    {
        if (!await Load(tender, lot: null, cancellation))
        {
            return NotFound();
        }

        (Stated, Codes) = (await Grains.GetGrain<IParticularsGrain>(tender).View(), codes.OfTender(Tender.Id));
        IsProcurement = Tender.Rules.Kind.IsProcurement();
        if (await trades.Find(Tender.Id, cancellation) is { } traded)
        {
            Lacking = [.. TenderMessageMapper.Of(traded, centre).Where(message => !message.Faults.IsEmpty)];
        }

        Sent = sent.Find(new SentMessageQuery(ExchangeView.National, Subject: StreamId.Of(TenderGrain.Kind, tender), Count: SentMessageQuery.MaximumCount));
        var visitor = await visitors.Find();
        Reporter = visitor?.Serves(Tender.Centre) == true ? ExchangeForms.ReporterOf(visitor) : null;
        return Page();
    }
}
