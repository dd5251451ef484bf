using System.Collections.Immutable;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Evaluation.Printing;
using Trading.Grains.Complaints;
using Trading.Grains.KeptPapers;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Plans;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using static Trading.Grains.Dossiers.DossierDocumentCollector;

namespace Trading.Grains.Dossiers;

/// <summary>
/// Files a lot's external documents: manually filed ones, bank payments and the authority's decisions.
/// </summary>
public static class ExternalDocumentFiler
{
    /// <summary>
    /// Adds the documents that staff filed manually to the lot's dossier. Withdrawing a document does not remove it
    /// from a dossier volume that is already built. Instead, a later volume lists it as withdrawn.
    /// </summary>
    public static void AddManuallyFiled(DossierDocumentCollector collector, ImmutableArray<KeptPaper> all)
    {
        var own = ForLot(collector, all);
        foreach (var kept in own.Where(one => one.Withdrawn is null))
        {
            collector.AddFile(
                FolderOf(kept.Paper.Kind), [], $"{kept.Paper.Title}.{kept.Extension}", kept.Paper.File,
                BeijingDay.StartOf(kept.Paper.Dated), RoleOf(kept.By.Role));
        }

        foreach (var folder in own.GroupBy(one => FolderOf(one.Paper.Kind)))
        {
            var list = new TextTable(null, ["序号", "名称", "留存时间", "原件", "撤回"],
            [
                .. folder.Select(one => new[]
                {
                    Number(one.Number), one.Paper.Title, Time(one.At),
                    one.Paper.Original is { } original ? $"{original.ComparedBy} 核对，存于 {original.Place}" : "电子原件",
                    one.Withdrawn is { } withdrawal ? $"{Time(withdrawal.At)} {withdrawal.Reason}" : "",
                }),
            ]);
            collector.AddSheet(
                folder.Key, ["留存材料清单", DossierFolders.TitleOf(folder.Key)],
                folder.Max(one => one.Withdrawn?.At ?? one.At), DossierDocumentCollector.Centre, [list]);
        }

        collector.AddGapIfMissing(DossierGaps.Plan, !HasPlan(collector.Tender.Notice?.Documents.Plan, own));
        collector.AddGapIfMissing(
            DossierGaps.Contract,
            collector.Lot is { Failed: null, Award.Awarded: not null }
                && !ContractSigningRules.IsOnFile(collector.Lot)
                && !Has(own, KeptKind.Contract));

        // Project approvals have the same kind as the agency's credit report, so only the title tells them apart.
        var isAgencyUnchecked = collector.Tender.Registration?.AgencyCredit?.Missing is not null;
        var hasCreditReport = own.Any(one => one is { Withdrawn: null, Paper.Kind: KeptKind.Approval }
            && one.Paper.Title.Contains("信用", StringComparison.Ordinal));
        collector.AddGapIfMissing(DossierGaps.AgencyCredit, isAgencyUnchecked && !hasCreditReport);
    }

    /// <summary>
    /// Whether a tender has a tendering plan (招标计划), either linked from its notice or filed by staff.
    /// </summary>
    public static bool HasPlan(PlanLink? link, KeptPaper[] filed) => link is not null || Has(filed, KeptKind.Plan);

    /// <summary>Files the tendering plan (招标计划) that the notice links to.</summary>
    public static void AddPlan(DossierDocumentCollector collector, PlanPublished published)
    {
        var plan = published.Plan;
        var facts = Facts(
            null, ("项目名称", plan.Name), ("发布单位", collector.NameOf(published.By.Party)), ("需求概况", plan.Needs),
            ("预算金额（元）", plan.Budget.ToString()), ("预计公告月份", Day(plan.Expected)[..7]), ("公开时间", Time(published.At)));
        collector.AddSheet(
            DossierFolder.Plan, [plan.Kind == PlanKind.Works ? "招标计划" : "政府采购意向"], published.At, RoleOf(Role.Tenderee), [facts],
            JsonSerializer.Serialize<PlanEvent>(published, GrainJson.Options));
    }

    /// <summary>
    /// Files the list of deposits and guarantees, but only after the lot's bid opening, because the payers' names
    /// reveal who intends to bid.
    /// </summary>
    public static void AddBonds(DossierDocumentCollector collector, LedgerView ledger, ImmutableArray<KeptPaper> kept)
    {
        if (collector.Lot.Opening is not { } opening)
        {
            return;
        }

        var guarantees = ledger.Guarantees ?? [];
        if (ledger.Payments.IsEmpty && guarantees.IsEmpty)
        {
            collector.AddGapIfMissing(DossierGaps.Bonds, collector.Lot.Terms?.Bond > Money.Zero && !Has(ForLot(collector, kept), KeptKind.Guarantee));
            return;
        }

        collector.AddSheet(DossierFolder.Bonds, ["保证金与保函清单"], opening.Begun.At, DossierDocumentCollector.Centre,
        [
            new("保证金", ["投标人", "付款人", "金额（元）", "到账时间", "状态"],
            [
                .. ledger.Payments.Select(one => new[]
                {
                    one.Party is { } party ? collector.NameOf(party) : "", $"{one.From.Name}\n{one.From.Number}", one.Amount.ToString(), Time(one.At.From),
                    one.Forfeited is not null ? "不予退还" : one.Stage switch { PaymentStage.Refunded => "已退还", PaymentStage.Reversed => "银行冲正", _ => "尚未退还" },
                }),
            ]),
            new("保函", ["投标人", "出函机构", "编号", "金额（元）", "有效至"],
                [
                    .. guarantees.Select(one => new[]
                    {
                        collector.NameOf(one.Bidder), one.Guarantor ?? "", one.Number ?? "", one.Amount.ToString(),
                        Time(one.Until)
                    })
                ]),
        ]);
    }

    /// <summary>
    /// Files the decision on a complaint once it is published, which is also when the tender's archives include it.
    /// Until then only the authority and the parties may see it.
    /// </summary>
    public static void AddRuling(DossierDocumentCollector collector, Complaint complaint)
    {
        if (complaint is not { Published: { } published, Ruling: { } ruling } || (published.Lot is { } lot && lot != collector.Lot.Id))
        {
            return;
        }

        string[] title = ["投诉处理决定", ruling.Number];
        collector.AddSheet(
            DossierFolder.Supervision, title, ruling.At, RoleOf(Role.Supervisor),
            [
                Facts(
                    null, ("文号", ruling.Number), ("作出时间", Time(ruling.At)), ("公开时间", Time(published.At)),
                    ("决定", ruling.Text), ("执行情况", complaint.CarriedOut?.Text))
            ],
            JsonSerializer.Serialize<ComplaintEvent>(published, GrainJson.Options));
        if (ruling.File is { } file)
        {
            collector.AddFile(DossierFolder.Supervision, title, $"原件.{file.Kind}", file.Sm3, ruling.At, RoleOf(Role.Supervisor));
        }
    }

    private static KeptPaper[] ForLot(DossierDocumentCollector collector, ImmutableArray<KeptPaper> all) =>
        [.. all.Where(one => one.Paper.Lot is null || one.Paper.Lot == collector.Lot.Id)];

    private static bool Has(KeptPaper[] papers, KeptKind kind) => papers.Any(one => one.Paper.Kind == kind && one.Withdrawn is null);

    private static DossierFolder FolderOf(KeptKind kind) => kind switch
    {
        KeptKind.Notice => DossierFolder.Notices,
        KeptKind.Documents => DossierFolder.Documents,
        KeptKind.Bid => DossierFolder.Bids,
        KeptKind.Opening => DossierFolder.Opening,
        KeptKind.Evaluation => DossierFolder.Evaluation,
        KeptKind.Award => DossierFolder.Award,
        KeptKind.Contract => DossierFolder.Contract,
        KeptKind.Guarantee => DossierFolder.Bonds,
        KeptKind.Supervision => DossierFolder.Supervision,
        _ => DossierFolder.Plan,
    };
}
