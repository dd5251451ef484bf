using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Web.Tendering;

internal enum ProgressStepState
{
    Ahead,
    Now,
    Done,
    Failed,
}

/// <summary>A stage of a lot with its time limit and legal basis.</summary>
/// <param name="Due">
/// The label of the time, such as published (发布), deadline (截止) or until (至); empty if there is no time.
/// </param>
internal sealed record LotProgressStep(string Name, ProgressStepState State, string Due, DateTimeOffset? At, string? Article);

/// <summary>Builds a lot's progress bar: registration, notice, bidding, opening, evaluation, public notice, award and contract.</summary>
internal static class LotProgressBar
{
    /// <summary>
    /// The key in <c>HttpContext.Items</c> that is set once a page has rendered the progress bar. If a tender page does
    /// not set it, the layout adds a compact bar.
    /// </summary>
    public static readonly object IsDrawn = new();

    private static readonly ImmutableArray<string> Names = ["登记", "公告", "投标", "开标", "评标", "公示", "中标", "合同"];

    /// <summary>Returns the bar's stages: eight for a lot that ends in an award.</summary>
    /// <param name="tender">The tender's public view.</param>
    /// <param name="lot">The lot.</param>
    /// <param name="stage">The lot's stage as of now.</param>
    public static ImmutableArray<LotProgressStep> Of(TenderView tender, LotView lot, LotStage stage)
    {
        var names = NamesOf(ProcurementMethodDefinition.Of(tender.Rules));
        var now = Math.Min(
            names.Length - 1,
            stage == LotStage.Awarded && lot.Result?.Contract?.Day is not null ? ContractStep
                : lot.Failure is { } failure ? FailedStepIndexOf(tender, lot, failure) : StepIndexOf(stage));
        return
        [
            .. names.Select((word, i) =>
            {
                // Rename the public notice stage in government procurement, which announces the result instead of the
                // award candidates.
                var name = word == Names[ResultStep] && !tender.Rules.AwardsAfterPublicity ? "结果公告" : word;
                var (due, at, article) = i == now && lot.Failure is { } failed
                    ? (failed.Cause == FailureCause.Terminated ? "终止" : "流标", failed.At, failed.Article)
                    : TimeLimitOf(i, tender, lot);
                var state = StateOf(i, now, lot);
                return new LotProgressStep(name, state, due, at, at is null ? null : article);
            }),
        ];
    }

    private static ProgressStepState StateOf(int step, int currentStep, LotView lot)
    {
        if (step < currentStep)
        {
            return ProgressStepState.Done;
        }

        if (step > currentStep)
        {
            return ProgressStepState.Ahead;
        }

        return lot.Failure is not null ? ProgressStepState.Failed : ProgressStepState.Now;
    }

    private const int ResultStep = 5;

    private const int ContractStep = 7;

    /// <summary>
    /// Returns the progress bar's stage names for a procurement method. A method that ends with a shortlist has no
    /// contract stage. A method without prices, such as prequalification, ends with notifying the applicants instead of
    /// publishing the result.
    /// </summary>
    private static ImmutableArray<string> NamesOf(ProcurementMethodDefinition plan) =>
        plan.IsUnpriced ? [.. Names[..ResultStep], "结果通知"] : plan.Shortlists is null ? Names : Names[..ContractStep];

    private static int StepIndexOf(LotStage stage) => stage switch
    {
        LotStage.Registered => 0,
        LotStage.Bidding => 2,
        <= LotStage.Opened => 3,
        LotStage.Evaluating or LotStage.Evaluated => 4,
        LotStage.CandidatesPublished => 5,
        LotStage.Awarded => 6,
        _ => 7,
    };

    /// <summary>Returns the index of the stage at which the lot failed.</summary>
    private static int FailedStepIndexOf(TenderView tender, LotView lot, FailureView failure)
    {
        if (failure.Cause == FailureCause.ContractRefused)
        {
            return 6;
        }

        if (lot.Result?.PublishedAt is not null)
        {
            return ResultStep;
        }

        if (lot.Opening is { Phase: OpeningPhase.Confirmed })
        {
            return 4;
        }

        if (failure.At < tender.Schedule?.Deadline)
        {
            return 2;
        }

        return 3;
    }

    private static (string Due, DateTimeOffset? At, string? Article) TimeLimitOf(int stage, TenderView tender, LotView lot) =>
        stage switch
        {
            1 => ("发售至", tender.Schedule?.SaleTo, ArticleOf(tender, "document_sale")),
            2 => ("截止", tender.Schedule?.Deadline, ArticleOf(tender, "preparation")),
            3 => ("开标", lot.Opening?.Began ?? lot.NewOpening ?? tender.Schedule?.Opening, "招标投标法 第三十四条"),
            ResultStep or 6 when lot.Shortlist is { } list && (stage == 6 || lot.Result is null) => ("发出", list.At, null),
            ResultStep => (tender.Rules.AwardsAfterPublicity ? "公示至" : "公告至", lot.Result?.Until, ArticleOf(tender, "publicity")),
            6 => ("中标通知", lot.Result?.AwardedAt, "招标投标法 第四十五条"),
            ContractStep when lot.Result?.Contract?.Day is { } signed =>
                ("签订", BeijingDay.StartOf(signed).ToUniversalTime(),
                    tender.Rules.Article("招标投标法 第四十六条", "政府采购法 第四十六条")),
            ContractStep => ("应在此前订立", DueOf(tender, "contract"), ArticleOf(tender, "contract")),
            _ => ("", null, null),
        };

    private static DateTimeOffset? DueOf(TenderView tender, string timeLimitId) =>
        tender.Deadlines.LastOrDefault(d => d.Clock == timeLimitId)?.At;

    private static string? ArticleOf(TenderView tender, string timeLimitId) =>
        tender.Deadlines.LastOrDefault(d => d.Clock == timeLimitId)?.Article;
}
