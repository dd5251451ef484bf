using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Tendering;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Drafts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Tasks;

/// <summary>Builds a user's open tasks in one tender, with their form data, for the dashboard, the opening room and staff pages.</summary>
internal sealed class DashboardTaskBuilder(
    IGrainFactory grains, EncryptionRecipientQuery recipients, CommitteeCandidatesQuery committee, IPartyNames names, ILawProvider law,
    TenderTasksQuery open, ISupervisedTenders tenders)
{
    public Task<ImmutableArray<DashboardTask>> Of(CurrentUser visitor, TenderId tender, string name, CancellationToken cancellation) =>
        Of(visitor, tender, name, _ => true, cancellation);

    /// <summary>
    /// Builds the open tasks that match the filter, with their form data. The filter is applied first, because form
    /// data requires looking up people and keys.
    /// </summary>
    public async Task<ImmutableArray<DashboardTask>> Of(
        CurrentUser visitor, TenderId tender, string name, Func<OpenTask, bool> filter, CancellationToken cancellation)
    {
        var tasks = ImmutableArray.CreateBuilder<DashboardTask>();
        foreach (var task in await open.ListOpen(visitor, tender, name, filter))
        {
            tasks.Add(await AddFormData(task, cancellation));
        }

        return tasks.ToImmutable();
    }

    /// <summary>Adds the task's form data.</summary>
    public async Task<DashboardTask> AddFormData(DashboardTask task, CancellationToken cancellation) =>
        task.Form != TaskInputKind.Page && await grains.GetGrain<ITenderGrain>(task.Tender.Value).View() is { } view
            ? await AddFormData(task, view, cancellation)
            : task;

    private async Task<DashboardTask> AddFormData(DashboardTask task, TenderView tender, CancellationToken cancellation) => task.Form switch
    {
        TaskInputKind.Keepers => task with
        {
            AttestationKeepers = await recipients.Attestation(tender.Centre, cancellation),
            SupervisorKeepers = await recipients.Supervisors(tender, cancellation),
        },
        TaskInputKind.Failure or TaskInputKind.Answer => task with { Names = await NamesOf(task.Opening, cancellation) },
        TaskInputKind.Draw => task with
        {
            Draw = await grains.GetGrain<ITenderGrain>(tender.Id.Value).DrawOf(task.Task.Lot!.Value),
            DrawKeepers = await recipients.ForDraw(tender, cancellation),
        },
        TaskInputKind.Committee when await grains.GetGrain<ITenderGrain>(tender.Id.Value).FormerCommittee(task.Task.Lot!.Value) is var former => task with
        {
            OffersHandOver = tender.AcceptsAdvanceHandOver == true,
            IsReconvened = former is { IsNew: false },
            Choices = CommitteeCandidatesQuery.ForReevaluation(former, await committee.Of(tender, task.Task.Lot.Value, task.Role, "组建评标委员会", cancellation)),
            Draws = committee.DrawsOf(tender.Id, task.Task.Lot.Value),
            Size = CommitteeSizes.Of(tenders, tender, task.Task.Lot.Value),
            ExpertShare = tender.Rules.HasLimit(RuleIds.CommitteeExpertShare) ? tender.Rules.Limit(RuleIds.CommitteeExpertShare) : null,
            AttestationKeepers = await recipients.Attestation(tender.Centre, cancellation),
            SupervisorKeepers = await recipients.Supervisors(tender, cancellation),
        },
        TaskInputKind.Publish => task with
        {
            Publicity = tender.Rules.Due(RuleIds.Publicity, task.Now, law.InForce.Calendar) is { IsKept: true, NotBefore: { } at } check
                ? (DraftContentMapper.Write(at), at, check.Article)
                : null,
            Notice = tender.Rules.HasClock(RuleIds.Determination) ? new NoticePrefill(tender, null) : null,
        },
        TaskInputKind.Close => task with
        {
            LacksContract = tender.Lots.FirstOrDefault(lot => lot.Id == task.Task.Lot)
                is { Stage: LotStage.Awarded } lot
                && lot.Result?.Contract is not { Day: not null },
        },
        _ => task,
    };

    private async Task<ImmutableDictionary<PartyId, string>> NamesOf(OpeningView? opening, CancellationToken cancellation)
    {
        var found = ImmutableDictionary.CreateBuilder<PartyId, string>();
        foreach (var party in opening?.Rows.Select(row => row.Bidder).Distinct() ?? [])
        {
            found[party] = await names.NameOf(party, cancellation);
        }

        return found.ToImmutable();
    }
}
