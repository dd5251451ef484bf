using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Web.Identity;
using Trading.Web.Inboxes;

namespace Trading.Web.Outages;

/// <summary>Asks the supervisor to decide on a reported outage.</summary>
internal sealed class OutageInbox(IGrainFactory grains) : IInboxSource
{
    public async Task<IEnumerable<InboxItem>> Of(Visitor visitor, CancellationToken cancellation) =>
        !OutagesModel.Acts(visitor, Role.Supervisor) || (await grains.GetGrain<IOutageGrain>(IOutageGrain.Key).View()).Report is null ? [] :
        [
            new InboxItem("decide_outage", Role.Supervisor, InboxMatter.General, "核实系统中断", "/outages")
            {
                Sentence = "确认之后，进行中的时限随即顺延，不能收回。",
            },
        ];
}
