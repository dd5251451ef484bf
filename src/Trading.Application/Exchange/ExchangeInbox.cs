using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Auctions;
using Trading.Grains.National;
using Trading.Grains.Outbox;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Exchange;

/// <summary>
/// Creates inbox items for tenders and auctions that lack data needed for reporting to the national platform. Creates
/// none unless the centre has configured that reporting.
/// </summary>
internal sealed class ExchangeInbox(ReportingCentre centre, IExchangeOutbox outbox, IGrainFactory grains) : IInboxSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        var found = new List<InboxItem>();
        foreach (var actor in visitor.Roles.Where(role => role is Role.Reception or Role.Organisation).Select(visitor.As))
        {
            var view = ExchangeView.Of(centre, outbox, outbox.HasReceiver);
            foreach (var held in view.Destinations.Where(one =>
                view.Missing.IsEmpty && one.Name == ExchangeView.National)
                .SelectMany(one => one.Waiting)
                .Where(one => one.Fault is not null))
            {
                if (held.Subject.KeyOf(TenderGrain.Kind) is { } id
                    && await grains.GetGrain<ITenderGrain>(id).View() is { } tender
                    && actor.Serves(tender.Centre))
                {
                    found.Add(Item("state_particulars", actor.Role, InboxSubject.OfTender(id, tender.Name), $"/exchange/tenders/{id}"));
                }
                else if (held.Subject.KeyOf(AuctionGrain.Kind) is { } key
                    && await grains.GetGrain<IAuctionGrain>(key).View() is { } room
                    && actor.Serves(room.Centre))
                {
                    found.Add(Item("state_fields", actor.Role, InboxSubject.OfAuction(key, room.Terms.Asset.Name), $"/exchange/auctions/{key}"));
                }
            }
        }

        return found;
    }

    private static InboxItem Item(string command, Role role, InboxSubject matter, string address) =>
        new(command, role, matter, "补填报送信息", address) { Sentence = "数据规范要求的内容还有缺少，补齐之后才能报送。", Button = "去填报" };
}
