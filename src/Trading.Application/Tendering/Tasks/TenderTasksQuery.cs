using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Tendering.Evaluations;
using Trading.Application.Tendering.Openings;
using Trading.Grains.Evaluations;
using Trading.Grains.Ledgers;
using Trading.Grains.Openings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Application.Tendering.Tasks;

/// <summary>Finds a user's open tasks in one tender.</summary>
internal sealed class TenderTasksQuery(
    IGrainFactory grains, TimeProvider clock, IBidOpeningService? openings = null, IScoreSheetService? evaluations = null,
    KeyTestQuery? keyTests = null)
    : IPageQuery
{
    /// <summary>Returns the tasks without form data, so no people are looked up and no access is logged.</summary>
    public async Task<ImmutableArray<DashboardTask>> ListOpen(CurrentUser visitor, TenderId tender, string name, Func<OpenTask, bool> filter)
    {
        var grain = grains.GetGrain<ITenderGrain>(tender.Value);
        var now = clock.GetUtcNow();
        var found = ImmutableArray.CreateBuilder<DashboardTask>();
        TenderView? view = null;
        foreach (var role in visitor.Roles)
        {
            var mine = await grain.ViewFor(visitor.As(role));
            var tasks = mine?.Tasks ?? [];
            if (role is Role.Attestation or Role.Supervisor)
            {
                view ??= await grain.View();
                tasks = tasks.AddRange(await GetKeyRecoveryTasks(grain, view?.With(mine?.Openings ?? []), visitor.As(role)));
            }

            foreach (var task in tasks.Where(filter))
            {
                view ??= await grain.View();
                var lot = task.Lot is { } id ? view?.Lots.FirstOrDefault(one => one.Id == id) : null;
                found.Add(new DashboardTask(tender, name, lot?.Name, role, task)
                {
                    Party = visitor.Id,
                    Now = now,
                    IsLeftToAgency = role == Role.Organisation && view?.Delegates(MandatePower.Opening) == true,
                    Kind = view?.Rules.Kind ?? default,
                    Method = view?.Rules.Method ?? default,
                    Opening = lot?.Opening ?? mine?.Openings.FirstOrDefault(one => one.Lot == task.Lot)?.Opening,
                    Called = lot?.SecondOpening,
                    Bid = mine?.OwnBids.FirstOrDefault(bid => bid.Lot == task.Lot && !bid.IsWithdrawn),
                    Asked = [.. (mine?.Clarifications ?? []).Where(one => one.Lot == task.Lot && one.AnsweredAt is null && one.Until > now)],
                    Demonstration = mine?.Demonstrations?.FirstOrDefault(one => one.Lot == task.Lot)?.Demonstration,
                    Draw = TaskLabels.Find(task.Command)?.Form == TaskInputKind.Draw ? await grain.DrawOf(task.Lot!.Value) : null,
                    IsKeptByCentre = task.Command == "note_refund"
                        && await grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(tender, task.Lot!.Value)).View() is { Account: not null },
                    IsKeyTested = task.Command == "accept_custody" && await IsKeyTested(view!, visitor.As(role)),
                    IsRecheck = task.Command == "answer_finding"
                        && await grain.EvaluationFor(task.Lot!.Value, visitor.As(role)) is { } room && ScoreRechecks.AwaitsRecheck(room),
                    HasWithdrawn = mine?.OwnBids.Any(bid => bid.Lot == task.Lot && bid.IsWithdrawn) == true,
                });
            }
        }

        return found.ToImmutable();
    }

    private async Task<bool> IsKeyTested(TenderView view, Actor custodian)
    {
        var own = PolicyRecord.Parse(view.Policy!).Custodians
            .FirstOrDefault(one => custodian.IsByItself(Notice.IdOf(one.SignCertificate)));
        return own is not null && keyTests is not null && (await keyTests.Of(view)).ContainsKey(own.Number);
    }

    /// <summary>Returns the tasks with which the two key-share holders restore a session key lost in a restart.</summary>
    private async Task<ImmutableArray<OpenTask>> GetKeyRecoveryTasks(ITenderGrain grain, TenderView? view, Actor shareHolder)
    {
        var found = ImmutableArray.CreateBuilder<OpenTask>();
        if (openings is null || evaluations is null)
        {
            return [];
        }

        foreach (var lot in view?.Lots ?? [])
        {
            var isLost = lot.Stage is LotStage.BidderRelease or LotStage.WindowShutting or LotStage.CustodianRelease
                ? !openings.HasKey(view!.Id, lot.Id)
                : lot.Stage == LotStage.Evaluating && !evaluations.HasKey(view!.Id, lot.Id)
                    && await grain.EvaluationFor(lot.Id, shareHolder) is { Stage: not EvaluationStage.Completed };
            if (isLost)
            {
                found.Add(new OpenTask(lot.Id, "reopen_session", null, null, "电子招标投标办法 第三十一条"));
            }
        }

        return found.ToImmutable();
    }
}
