using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Tenders;

namespace Trading.Web.Exchange;

/// <summary>The URLs of a tender's or auction's data reporting page and of its data exchange messages.</summary>
/// <param name="Name">The tender's or auction's number.</param>
internal sealed record DealReportingLink(string Name, string Page, string Messages)
{
    public static DealReportingLink Of(StreamId subject) =>
        subject.KeyOf(AuctionGrain.Kind) is { } auction
            ? Of("auctions", auction)
            : Of("tenders", subject.KeyOf(TenderGrain.Kind)!);

    private static DealReportingLink Of(string kind, string key) => new(key, $"/exchange/{kind}/{key}", $"/api/{kind}/{key}/messages");
}
