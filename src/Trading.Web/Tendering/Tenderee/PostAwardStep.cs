using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Tenderee;

/// <summary>A post-award step that is recorded with a date, such as signing the contract or refunding bid bonds.</summary>
/// <param name="To">The owners of the bonds to refund; null for other steps.</param>
/// <param name="Done">The recorded date; null until the step is done.</param>
/// <param name="Due">The deadline; null once the step is done or while the statutory period is not running.</param>
internal sealed record PostAwardStep(PostAwardKind Kind, BondOwners? To, string Title, DateOnly? Done, DateTimeOffset? Due, string? Article)
{
    /// <summary>The earliest allowed date. If null, the time of the award or of the lot's failure applies.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>
    /// Whether the rules can temporarily block this step. If so, its form is hidden while the step is blocked.
    /// </summary>
    public bool CanBeHeld { get; init; }

    /// <summary>Returns the steps of an awarded or failed lot from its public state. There are no refund steps if no bond was required.</summary>
    public static ImmutableArray<PostAwardStep> Of(Tender tender, Lot lot)
    {
        var (award, open) = (lot.Award, BondRefundRules.Due(tender, lot).ToArray());
        var contract = award is { Awarded: not null, Contract: null } ? TenderDeadlines.ContractDue(tender, lot) : null;
        return
        [
            .. OfReport(tender, lot),
            .. award.Awarded is null
                ? []
                : new[]
                {
                    new PostAwardStep(
                        PostAwardKind.Contract, null, "签订合同", award.Contract?.Day, contract?.At,
                        contract?.Article) { CanBeHeld = true }
                },
            .. OfFiling(tender, lot),
            .. from to in Enum.GetValues<BondOwners>()
               let done = award.Refunds.FirstOrDefault(one => one.To == to)
               let due = open.FirstOrDefault(one => one.To == to)
               where done is not null || due is not null
               select new PostAwardStep(PostAwardKind.Refund, to, DomainLabels.Of(to), due is null ? done?.Day : null, due?.Due, due?.Clock?.Article)
               {
                   Since = lot.Withdrawals.FirstOrDefault(one => one.Awarded is not null)?.Awarded!.At,
               },
        ];
    }

    /// <summary>
    /// Returns the step of filing the contract with the finance department (合同备案), in government procurement.
    /// </summary>
    private static IEnumerable<PostAwardStep> OfFiling(Tender tender, Lot lot) =>
        lot.Award.Filing is { } filed ? [new PostAwardStep(PostAwardKind.Filing, null, "合同备案", filed.Day, null, null)]
        : TenderDeadlines.ContractFilingDue(tender, lot) is { } due
            ? [new PostAwardStep(PostAwardKind.Filing, null, "合同备案", null, due.At, due.Article) { Since = BeijingDay.StartOf(lot.Award.Contract!.Day) }] : [];

    /// <summary>
    /// Returns the step of submitting the written report to the supervisory authority, which applies only to works
    /// tenders. If the report is required before the award notice, the step appears before the award.
    /// </summary>
    private static IEnumerable<PostAwardStep> OfReport(Tender tender, Lot lot)
    {
        var since = lot.Award.Awarded?.At
            ?? (lot.Stage == LotStage.CandidatesPublished && TenderDeadlines.RequiresReportBeforeAward(tender, lot)
                ? lot.Award.Published?.Until
                : null);
        return since is { } start && TenderDeadlines.Due(tender, RuleIds.SupervisorReport, start) is { } due
            ? [
                new PostAwardStep(
                    PostAwardKind.Report, null, "向监督部门书面报告", lot.Award.Report?.Day, due.At,
                    due.Article) { Since = lot.Award.Published?.Until }
            ]
            : [];
    }
}

internal enum PostAwardKind
{
    Report,
    Contract,
    Filing,
    Refund,
}
