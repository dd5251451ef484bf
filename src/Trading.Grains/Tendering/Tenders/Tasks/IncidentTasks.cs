using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Tasks and actions for exceptional situations, such as absent custodians.</summary>
internal static class IncidentTasks
{
    public static IEnumerable<OpenTask> Of(Tender tender, Lot lot, Actor actor, DateTimeOffset now) => actor.Role switch
    {
        Role.Organisation or Role.Supervisor when AbsentCustodianRules.Of(tender, lot) is { } wait && now >= wait.Until =>
            [new OpenTask(lot.Id, "decide_custody", null, null, "docs/spec/sealing.md C.3").OptionalIf(lot.Gap.Proposals.Keys.SequenceEqual([actor.Role]))],
        _ => [],
    };

    /// <summary>
    /// Returns the commands for exceptional situations that the user may send now, such as termination (终止),
    /// postponement (推迟) and refusal to sign (拒签). Their input must still be valid.
    /// </summary>
    public static IEnumerable<OfferedAct> AvailableCommands(Tender tender, Actor actor, DateTimeOffset now) =>
        from lot in tender.Notice is null ? [] : tender.LotsInOrder
        from act in CommandsForLot(tender, lot, actor, now).Concat(HearingRules.AvailableCommands(tender, lot, actor, now))
            .Concat(HoldRules.TasksOf(tender, lot, actor).Select(task => task.Command))
        select new OfferedAct(lot.Id, act);

    private static IEnumerable<string> CommandsForLot(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        if (TenderPreconditions.Allows<DecideCustody>(tender, lot, actor) && AbsentCustodianRules.Of(tender, lot) is { } wait && now >= wait.Until)
        {
            yield return "decide_custody";
        }

        if (TenderPreconditions.Allows<PostponeOpening>(tender, lot, actor) && !SuspensionRules.NeedsNewOpeningTime(tender, lot))
        {
            yield return "postpone_opening";
        }

        if (TenderPreconditions.Allows<NoteContractRefusal>(tender, lot, actor) && AwardLifecycle.Allows(tender, lot, AwardStep.RefuseContract, now)
            && (actor.Role == Role.Tenderee
                || (actor.Role == Role.Bidder
                    ? lot.Award.Awarded!.Winner == actor.Party
                    : now >= TenderTimeLimitCalculator.ContractTimeLimit(tender, lot)?.Before)))
        {
            yield return "note_contract_refusal";
        }

        if (TenderPreconditions.Allows<TerminateLot>(tender, lot, actor))
        {
            yield return "terminate_lot";
        }

        if (TenderPreconditions.Allows<AnnulLot>(tender, lot, actor) && AwardLifecycle.Allows(tender, lot, AwardStep.Annul, now)
            && (actor.Role == Role.Supervisor || tender.Notice!.Documents.RequiresHearing != true || ResultWithdrawalRules.IsOrdered(tender, lot)))
        {
            yield return "annul_lot";
        }

        if (TenderPreconditions.Allows<PassOverCandidate>(tender, lot, actor) && AwardLifecycle.Allows(tender, lot, AwardStep.PassOver, now))
        {
            yield return "pass_over_candidate";
        }

        if (TenderPreconditions.Allows<OrderReevaluation>(tender, lot, actor) && AwardLifecycle.Allows(tender, lot, AwardStep.Reevaluate, now)
            && lot.Evaluation?.Report is not null && !lot.Terms!.Evaluation.HasTwoOpenings)
        {
            yield return "order_reevaluation";
        }

        if (TenderPreconditions.Allows<RequestValidityExtension>(tender, lot, actor) && AwardLifecycle.Allows(tender, lot, AwardStep.ExtendValidity, now))
        {
            yield return "request_validity_extension";
        }

        if (actor.Role == Role.Bidder && AwardTasks.ValidityTask(tender, lot, actor, now) is { } answer)
        {
            yield return answer.Command;
        }

        if (TenderPreconditions.Allows<NoteContract>(tender, lot, actor) && AwardLifecycle.AllowsPaperContract(tender, lot, now))
        {
            yield return "note_contract";
        }

        if (TenderPreconditions.Allows<ChangeMethod>(tender, lot, actor) && lot.Method is null && ChangeMethod.IsAllowed(tender, lot))
        {
            yield return "change_method";
        }
    }
}
