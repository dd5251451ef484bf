using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>An expert opinion (论证意见) that the tender documents were fair (政府采购非招标采购方式管理办法 第二十八条).</summary>
/// <param name="Experts">
/// The names of at least three experts who gave the opinion; null if the evaluation committee gave it.
/// </param>
public sealed record MethodOpinion(ImmutableArray<string>? Experts, string Text)
{
    /// <summary>
    /// The minimum number of experts who must give the opinion, unless it comes from the evaluation committee.
    /// </summary>
    public const int FewestExperts = 3;

    private const int MaximumExperts = 20;

    private const int MaximumName = 50;

    internal bool IsValid => EnquiryRules.IsValidText(Text) && (Experts is not { } experts
        || (experts is { IsDefault: false, Length: >= FewestExperts and <= MaximumExperts } && experts.Distinct().Count() == experts.Length
            && experts.All(name => !string.IsNullOrWhiteSpace(name) && name.Length <= MaximumName && !name.Any(char.IsControl))));
}

/// <summary>Records approval to procure a failed lot by another method (转为其他采购方式). The new tender cites it.</summary>
/// <param name="Approval">The number of the approval.</param>
/// <param name="Day">The approval date.</param>
/// <param name="Reason">The reason given in the application to change the procurement method.</param>
/// <param name="Notice">Where and when the failed tender's notice was published, as proof of publication.</param>
[Act("转为其他采购方式", "Records approval to use another procurement method after a failed tender.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency), During(LotStage.Failed)]
public sealed record ChangeMethod(
    LotId Lot,
    ProcurementMethod Method,
    string Approval,
    DateOnly Day,
    string Reason,
    MethodOpinion Opinion,
    string Notice) : LotCommand(Lot)
{
    /// <summary>
    /// The number of consecutive failures after which works need not be tendered again (工程建设项目施工招标投标办法
    /// 第三十八条).
    /// </summary>
    private const int WorksFailureThreshold = 2;

    private const int MaximumNotice = 300;

    /// <summary>Whether the law now allows another procurement method for the failed lot.</summary>
    internal static bool IsAllowed(Tender tender, Lot lot) =>
        TenderTimeLimitCalculator.FindRulePack(tender).Kind.IsProcurement()
        || FailureView.FailuresOf(lot) >= WorksFailureThreshold;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (act.Lot.Method is not null)
        {
            return TenderRefusal.NotedAlready;
        }

        if (!Method.MayFollowFailedTender())
        {
            return TenderRefusal.NameMissing.With("field", "method");
        }

        if (!IsAllowed(act.Tender, act.Lot))
        {
            return TenderRefusal.TenderedOnce;
        }

        if (!SuspensionRules.IsValidNoticeNumber(Approval))
        {
            return TenderRefusal.NameMissing.With("field", "approval");
        }

        if (AwardRules.CheckDay(act, Day) is { } impossible)
        {
            return impossible;
        }

        if (!EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        if (Opinion?.IsValid != true)
        {
            return TenderRefusal.OpinionMissing.With("experts", MethodOpinion.FewestExperts);
        }

        if (string.IsNullOrWhiteSpace(Notice) || Notice.Length > MaximumNotice || Notice.Any(char.IsControl))
        {
            return TenderRefusal.NameMissing.With("field", "notice");
        }

        return new MethodChanged(act.Id, Method, Approval, Day, Reason, Opinion!, Notice)
        {
            At = act.At, By = act.Actor,
        };
    }
}

/// <summary>Another procurement method was approved.</summary>
[Title("转为其他采购方式", "Another method approved")]
[ReplayCheck("award-signed")]
public sealed record MethodChanged(
    LotId Lot,
    ProcurementMethod Method,
    string Approval,
    DateOnly Day,
    string Reason,
    MethodOpinion Opinion,
    string Notice) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Method = this };

    internal override TenderCommand ToCommand(IReplayContext replay) => new ChangeMethod(Lot, Method, Approval, Day, Reason, Opinion, Notice);
}
