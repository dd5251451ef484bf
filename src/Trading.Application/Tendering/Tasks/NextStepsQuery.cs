using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Draws;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Tasks;

/// <summary>
/// Finds who acts next in a tender, for the project page, the departments' queues and the supervisor's dashboard. It
/// knows no procedure of its own: each step is a required item of somebody's inbox.
/// </summary>
internal sealed class NextStepsQuery(
    IGrainFactory grains, TenderTasksQuery tasks, TenderTaskItems items, IEnumerable<INextStepSource> sources,
    IExpertDrawIndex draws, TimeProvider clock) : IPageQuery
{
    /// <summary>Returns the steps that a reader may know, with those that hold up the procedure first.</summary>
    /// <param name="visible">The tender's state, built from its visible events.</param>
    /// <param name="reader">Null for an anonymous reader.</param>
    /// <param name="withParallel">False leaves out the steps that run beside the procedure, which cost more to find.</param>
    public async Task<ImmutableArray<NextStep>> Of(Tender visible, CurrentUser? reader, bool withParallel = true)
    {
        if (await grains.GetGrain<ITenderGrain>(visible.Id.Value).View() is not { } view)
        {
            return [];
        }

        var official = reader?.InEachRole.Where(actor => PendingTaskViews.IsOfficial(visible, actor))
            .OrderBy(actor => actor.Role != Role.Supervisor).FirstOrDefault();
        var pending = official is null
            ? PendingTaskViews.ForPublic(visible, clock.GetUtcNow())
            : await grains.GetGrain<IPendingTasksGrain>(visible.Id.Value).PendingFor(official);

        // Reception follows drafts, draws and deposits, but not a lot's confidential progress.
        var isInsider = official is not null
            || (reader?.Is(Role.Reception) == true && TenderAccessRules.Includes(view, reader.As(Role.Reception)));
        var steps = await StepsOf(view, await WithKeyRecovery(visible, view, pending, official is not null), isInsider);
        if (!withParallel)
        {
            return [.. steps.Where(step => !step.IsParallel)];
        }

        // Before the notice, the only other steps are its signatures, which anybody may know.
        var others = isInsider || visible.Notice is null ? await OtherSteps(visible, view) : [];
        return [.. steps.Concat(others).OrderBy(step => step.IsParallel)];
    }

    /// <summary>A lot that lost its session key in a restart waits for nothing else.</summary>
    private async Task<IEnumerable<PendingTask>> WithKeyRecovery(
        Tender visible, TenderView view, ImmutableArray<PendingTask> pending, bool isOfficial)
    {
        var lost = isOfficial
            ? await tasks.KeyRecoveryTasks(view, TaskOwners.Officials(visible).First(one => one.Role == Role.Supervisor))
            : [.. tasks.PublicKeyRecoveryTasks(view)];
        return
        [
            .. from task in lost
               from holder in TenderTasksQuery.KeyShareHolders
               where tasks.OwesKeyShare(view.Id, task, holder)
               select new PendingTask(holder, task),
            .. pending.Where(one => lost.All(task => task.Lot != one.Task.Lot)),
        ];
    }

    private async Task<List<NextStep>> StepsOf(TenderView view, IEnumerable<PendingTask> pending, bool isInsider)
    {
        var steps = new List<NextStep>();
        foreach (var one in pending)
        {
            if (one.Task.Command == "accept_custody" && await tasks.IsKeyTested(view, one.Custodian))
            {
                continue;
            }

            // Insiders see the ledger's own steps instead of a refund that finance makes.
            var isForFinance = await tasks.IsRefundedByCentre(view.Id, one.Task);
            if (!(isForFinance && isInsider) && StepOf(view, isForFinance ? one with { Role = Role.Finance } : one) is { } step)
            {
                steps.Add(step);
            }
        }

        return steps;
    }

    private NextStep? StepOf(TenderView view, PendingTask pending)
    {
        if (TaskLabels.PlaceholderTitle(pending.Task.Command) is { } title)
        {
            return new(pending.Task.Lot, pending.Role, pending.Task.Command, title, null, null);
        }

        var task = new DashboardTask(view.Id, view.Name, null, pending.Role, pending.Task) { Kind = view.Rules.Kind };
        if (items.Of(task, InboxSubject.OfTender(view)) is not { } item || NextStep.Of(item, pending.Task.Lot) is not { } step)
        {
            return null;
        }

        return step with
        {
            Title = task.Labels.NeutralTitle ?? step.Title,
            IsParallel = task.Labels.IsParallel,
            Bidder = pending.Bidder,
            Custodian = pending.Custodian,
            Seat = pending.Seat,
        };
    }

    private async Task<List<NextStep>> OtherSteps(Tender visible, TenderView view)
    {
        var steps = new List<NextStep>();
        foreach (var owner in TaskOwners.Officials(visible))
        {
            foreach (var source in sources)
            {
                steps.AddRange(
                    from item in await source.Of(view, owner)
                    where !item.IsOptional
                    let step = NextStep.Of(item, LotOf(view, item))
                    where step is not null
                    select step with { IsParallel = visible.Notice is not null });
            }
        }

        // The agency acts for the tenderee where both could.
        return steps.FindAll(step => step.Owner != Role.Tenderee || !steps.Contains(step with { Owner = Role.Agency }));
    }

    private LotId? LotOf(TenderView view, InboxItem item) =>
        view.Lots.FirstOrDefault(lot => lot.Id.Value == item.Part)?.Id
        ?? draws.OfTender(view.Id).FirstOrDefault(room => room.Id.Value == item.Part)?.Terms.Lot;
}
