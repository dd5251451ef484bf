using Trading.Grains.Journal;
using Trading.Grains.Outbox;
using Trading.Proofs.Primitives;
using Trading.Silo.Projections;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Exchange;

/// <summary>Queries the sent reports and the responses of the systems that received them.</summary>
internal sealed class SentMessageIndex(ProjectionRunner views) : ISentMessageIndex, ISubscribedReadModel
{
    Subscription ISubscribedReadModel.Source => views;

    public SentPage Find(SentMessageQuery query) => views.Read(connection =>
    {
        const string From =
            "from sent_message where destination = $destination and ($delivery is null or delivery = $delivery) and ($subject is null or subject = $subject)";
        (string, object?)[] parameters =
        [
            ("$destination", query.Destination),
            ("$delivery", query.Delivery is { } delivery ? (int)delivery : null),
            ("$subject", query.Subject?.Value)
        ];
        var total = connection.ReadNumber($"select count(*) {From}", parameters);
        var (page, pages, count, skip) = Paging.Of(total, query.Page, query.Count, SentMessageQuery.MaximumCount);
        return new SentPage(
            [
                .. connection.ReadRows(
                    $"select subject, key, version, content, delivery, title, answer, at {From} order by at desc, key limit $count offset $skip",
                    row => new SentRow(
                        new StreamId(row.GetString(0)),
                        new SentMessage(
                            row.GetString(1), row.GetInt32(2), new Digest(row.Bytes(3)!), (Delivery)row.GetInt32(4),
                            row.GetString(5), row.IsDBNull(6) ? null : row.GetString(6)),
                        DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(7))),
                    [.. parameters, ("$count", count), ("$skip", skip)]),
            ],
            total,
            connection.ReadNumber(
                "select count(*) from sent_message where destination = $destination and delivery = $refused",
                ("$destination", query.Destination),
                ("$refused", (int)Delivery.Refused)),
            page, pages);
    });
}
