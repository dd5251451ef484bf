using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Notifications;
using Trading.Web.Platform.Inboxes;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Notifications;

/// <summary>Annotates each inbox task with the delivery status of its latest message on each of the user's channels.</summary>
internal sealed class DeliveryStatusRemarks(IUserMessageQuery messages, PageLocalizer texts) : IInboxRemarks
{
    public async Task<IReadOnlyDictionary<string, string>> Of(CurrentUser visitor, IReadOnlyList<InboxItem> items, CancellationToken cancellation)
    {
        var remarks = new Dictionary<string, string>(StringComparer.Ordinal);
        if ((await messages.ContactsOf(visitor.Itself)).Entered == 0)
        {
            return remarks;
        }

        foreach (var same in items.GroupBy(item => (item.Matter.Id, item.Command)))
        {
            var deliveries = await messages.Deliveries(visitor.Itself, same.Key.Id, same.Key.Command, cancellation);
            foreach (var item in same)
            {
                var last = deliveries.Where(one => one.Part is null || one.Part == item.Part)
                    .DistinctBy(one => one.Channel)
                    .OrderBy(one => one.Channel)
                    .ToList();
                if (last.Count > 0)
                {
                    remarks[item.Key] = texts[
                        "通知：{0}",
                        string.Join(
                            " · ",
                            last.Select(one =>
                                $"{MessageLabels.Of(one.Channel, texts)} {MessageLabels.StateOf(one, texts)}"))];
                }
            }
        }

        return remarks;
    }
}
