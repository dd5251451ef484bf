using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;

namespace Trading.Grains.Tenders;

/// <summary>
/// Submits the justification for a single source (说明单一来源). It can be replaced until the tender is published; a
/// replacement restarts the notice period and voids any approval.
/// </summary>
[Act("说明单一来源", "States a lot's single supplier and the justification, and starts the public notice period if required.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency), During(LotStage.Registered)]
public sealed record StateSource(LotId Lot, SourceCase Case) : LotCommand(Lot)
{
    /// <summary>The maximum number of times that a lot's single-source justification may be submitted.</summary>
    public const int Limit = 10;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var before = act.Tender.Sources.GetValueOrDefault(act.Id);
        var pack = TenderTimeLimitCalculator.FindRulePack(act.Tender);
        var (plan, registration) = (act.Lot.Plan, act.Tender.Registration!);
        if (!ProcurementMethodDefinition.Of(act.Tender).HasSingleSource)
        {
            return SingleSourceRefusal.SourceNotAsked;
        }

        if (before?.StageAt(act.At) == SourceStage.Abandoned)
        {
            return SingleSourceRefusal.SourceAbandoned;
        }

        if (SingleSourceRules.HasReachedStatementLimit(before))
        {
            return SingleSourceRefusal.SourceStatedTooOften;
        }

        if (FindInvalidField(Case) is { } field)
        {
            return SingleSourceRefusal.SourceMalformed.With("field", field);
        }

        var isOnPurchasingSide = Case.Supplier == registration.Tenderee
            || Case.Supplier == registration.Agency
            || Case.Supplier == registration.By.Party;
        if (isOnPurchasingSide || plan.Follows?.Refused?.Contains(Case.Supplier) == true)
        {
            return SingleSourceRefusal.SourceSupplierBarred;
        }

        if (SingleSourceRules.NeedsPublicity(plan, Case) && Case.Opinions is null)
        {
            return SingleSourceRefusal.SourceOpinionsMissing;
        }

        if (Case.Emergency is not null)
        {
            var emergency = pack.Limit(RuleIds.EmergencyAdditions);
            if (BeijingDay.Of(act.At) < emergency.EffectiveFrom)
            {
                return SingleSourceRefusal.EmergencyNotInForce with { Article = emergency.Source };
            }
        }

        if (CheckAdditions(act, pack) is { } refusal)
        {
            return refusal;
        }

        var publicity = SingleSourceRules.NeedsPublicity(plan, Case)
            ? pack.Due(RuleIds.SourcePublicity, act.At, act.Tender.Law.Calendar)
            : null;
        if (publicity is not null
            && TenderTimeLimitCalculator.Refuse(publicity, TenderRefusal.BeyondCalendar) is { } calendarRefusal)
        {
            return calendarRefusal;
        }

        return new SourceStated(
            act.Id, $"{registration.Name} · {plan.Name}", Case, SingleSourceRules.NeedsApproval(plan, Case),
            publicity?.NotBefore?.ToUniversalTime(), publicity?.Article)
        {
            At = act.At,
            By = act.Actor,
        };
    }

    private static string? FindInvalidField(SourceCase? justification)
    {
        if (justification is null || !Enum.IsDefined(justification.Ground))
        {
            return "ground";
        }

        if (!EnquiryRules.IsValidText(justification.Reason))
        {
            return "reason";
        }

        if (justification.Supplier.Value is null || !CreditCode.IsValid(justification.Supplier.Value))
        {
            return "supplier";
        }

        if (!SingleSourceRules.IsLine(justification.SupplierName))
        {
            return "supplier_name";
        }

        if (!SingleSourceRules.IsLine(justification.SupplierAddress))
        {
            return "supplier_address";
        }

        if (!EnquiryRules.IsValidText(justification.Contact))
        {
            return "contact";
        }

        if (!SourceOpinion.AreValid(justification.Opinions))
        {
            return "opinions";
        }

        var namesOriginalContract = justification.First is not null;
        var isAddition = justification.Ground == SourceGround.Addition;
        if (namesOriginalContract != isAddition)
        {
            return "first";
        }

        if (justification.First is not null && !IsValidContract(justification.First))
        {
            return "first";
        }

        if (justification.Emergency is not null && !EnquiryRules.IsValidText(justification.Emergency))
        {
            return "emergency";
        }

        return null;
    }

    private static bool IsValidContract(FirstContract first) =>
        SingleSourceRules.IsLine(first.Number) && first.Amount > Money.Zero && !(first.Added < Money.Zero);

    /// <summary>
    /// Checks that additional purchases stay within the permitted share of the original contract's amount. The total
    /// includes earlier additional purchases, this lot's budget, and the budgets of the tender's other lots that extend
    /// the same contract.
    /// </summary>
    private Refusal? CheckAdditions(LotCommandContext act, RulePack pack)
    {
        if (Case.First is not { } first)
        {
            return null;
        }

        var otherLotsFen = act.Tender.Sources.Where(one =>
            one.Key != act.Id && one.Value.Stated.Case.First?.Number == first.Number)
            .Sum(one => act.Tender.Lots[one.Key].Plan.Estimate.Fen);
        var share = pack.Check(
            Case.Emergency is null ? RuleIds.Additions : RuleIds.EmergencyAdditions,
            new Rational((first.Added?.Fen ?? 0) + otherLotsFen + act.Lot.Plan.Estimate.Fen, first.Amount.Fen));
        return share.IsKept ? null : SingleSourceRefusal.AdditionsTooHigh with { Article = share.Article };
    }
}

/// <summary>The justification for a single source was submitted.</summary>
/// <param name="Name">The tender and lot name, for lists of notices.</param>
/// <param name="NeedsApproval">
/// Whether the finance department must approve before the tender documents can be published.
/// </param>
/// <param name="Until">The end of the notice period (公示期), exclusive; null if not required.</param>
/// <param name="Article">The period's legal basis.</param>
[Title("说明单一来源", "Single source stated")]
[ReplayCheck("single-source")]
public sealed record SourceStated(LotId Lot, string Name, SourceCase Case, bool NeedsApproval, DateTimeOffset? Until, string? Article) : SourceEvent(Lot)
{
    internal override Source? Evolve(Source? source) =>
        source is null
            ? new Source(this)
            : source with { Stated = this, Statements = source.Statements + 1, Approved = null };

    internal override TenderCommand ToCommand(IReplayContext replay) => new StateSource(Lot, Case);
}
