using System.Globalization;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.House;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Platform.Outages;

/// <summary>
/// Supplies the inbox items for outages: a report that needs a decision, held bid deadlines, pauses to end, lost
/// acts to review and automatic steps that stay overdue.
/// </summary>
internal sealed class OutageInbox(
    IGrainFactory grains, ISupervisedTenders tenders, IPausedProcedures paused, TimeProvider clock, IFailingJobs jobs,
    SupervisedProcedureQuery procedures)
    : IInboxSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation) =>
    [
        .. await ReportedOutageItems(visitor),
        .. await LossItems(visitor).ToListAsync(cancellation),
        .. await OverdueStepItems(visitor).ToListAsync(cancellation),
        .. await HeldDeadlineItems(visitor).ToListAsync(cancellation),
        .. (await OutageAccess.PausesOf(visitor, paused, clock.GetUtcNow(), cancellation)).Select(one => ItemOf(one.Procedure, one.Role)),
    ];

    private static InboxItem ItemOf(PausedProcedure procedure, Role role) =>
        new($"announce_{procedure.Kind}_resumption", role, InboxSubject.General, "公告恢复时间", "/outages")
        {
            Part = procedure.Id, Detail = procedure.Name, Due = procedure.Pause.Due,
        };

    private async IAsyncEnumerable<InboxItem> LossItems(CurrentUser visitor)
    {
        foreach (var loss in await OutageAccess.LossesOf(visitor, grains))
        {
            if (!await OutageAccess.IsDecidedInTender(loss, grains))
            {
                yield return new InboxItem("review_loss", Role.Supervisor, InboxSubject.General, "核查丢失的操作", "/outages")
                {
                    Part = loss.Number.ToString(CultureInfo.InvariantCulture), Detail = loss.Procedure.Name, Due = loss.Due,
                };
            }
        }
    }

    private async IAsyncEnumerable<InboxItem> OverdueStepItems(CurrentUser visitor)
    {
        foreach (var job in visitor.Is(Role.Supervisor) ? jobs.List().Where(one => one.Queue == FailingJob.OverdueSteps) : [])
        {
            var parts = job.Subject.Split('-', 2);
            var procedure = await procedures.Find(parts[0], parts[1]);
            if (procedure.IsSupervisedBy(visitor.As(Role.Supervisor)))
            {
                var page = $"/{procedure.Kind}s/{procedure.Id}";
                yield return new InboxItem("check_overdue_step", Role.Supervisor, InboxSubject.General, "系统未按时完成自动步骤", page)
                {
                    Part = job.Subject, Detail = procedure.Name, Button = "查看", Sentence = "已通知运维人员。请关注该项目，必要时暂停。",
                };
            }
        }
    }

    private async IAsyncEnumerable<InboxItem> HeldDeadlineItems(CurrentUser visitor)
    {
        foreach (var tender in visitor.Is(Role.Supervisor) ? tenders.All.Where(one => one.HeldDeadline is not null) : [])
        {
            if (await grains.GetGrain<ITenderGrain>(tender.Id.Value).View() is { IsDeadlineHeld: true } view
                && visitor.As(Role.Supervisor).Serves(view.Centre))
            {
                yield return new InboxItem(
                    "await_deadline", Role.Supervisor, InboxSubject.OfTender(view), "截止时间待定", $"/tenders/{view.Id}")
                {
                    Wait = clock.GetUtcNow() >= tender.Hold?.Due ? null : InboxBlockReason.Of(TenderRefusal.DeadlineHeld),
                    Due = tender.Hold?.Due,
                };
            }
        }
    }

    private async Task<IEnumerable<InboxItem>> ReportedOutageItems(CurrentUser visitor) =>
        !OutageAccess.MayActAs(visitor, Role.Supervisor) || (await grains.GetGrain<IOutageGrain>(IOutageGrain.Key).View()).Report is null ? [] :
        [
            new InboxItem("decide_outage", Role.Supervisor, InboxSubject.General, "核实系统中断", "/outages")
            {
                Sentence = "确认之后，进行中的时限随即顺延，不能收回。",
            },
        ];
}
