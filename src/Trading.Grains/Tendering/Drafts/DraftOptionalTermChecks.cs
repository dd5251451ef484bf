using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Grains.Drafts;

/// <summary>
/// Validates and describes a draft's optional terms while the user types, even if the rest of the draft is incomplete.
/// </summary>
internal static class DraftOptionalTermChecks
{
    public static IEnumerable<DraftCheck> Of(Tender tender, DraftContent content, DateTimeOffset now)
    {
        var faults = OptionalTermsValidator.Validate(tender, content.Documents)
            .Concat(tender.Notice is null ? OptionalTermsValidator.Conflicts(content.Documents) : []).ToList();
        return
        [
            .. from fault in faults
               let name = DraftChecks.FieldOf(fault)
               where content.Faults.All(one => one.Field != name)
               select new DraftCheck(fault.Code, [name], CheckOutcome.Failed, fault.Chinese, fault.English, fault.Article),
            .. from terms in content.Documents.Lots
               where faults is [] && terms.Ceiling > Money.Zero
               from sentence in OptionalTermDescriptions.Of(content.Documents, terms)
               select new DraftCheck($"options/{terms.Lot}", [], CheckOutcome.Note, sentence.Zh, sentence.En),
            .. tender.Notice is not null ? []
                : content.Documents.Lots.Select(terms => CheckSmeReservation(tender, terms)).Append(CheckPlanWait(tender, content, now)).OfType<DraftCheck>(),
        ];
    }

    /// <summary>
    /// Checks the 30-day waiting period that follows publication of the tender plan. A draft prepared during that
    /// period passes if the tender documents become available only after the period ends.
    /// </summary>
    private static DraftCheck? CheckPlanWait(Tender tender, DraftContent content, DateTimeOffset now)
    {
        if (content.Documents.Plan is not { } plan || plan.Check(TenderTimeLimitCalculator.FindRulePack(tender), now) is not { } early)
        {
            return null;
        }

        var from = BeijingDay.StartOf(plan.NoticeFrom()).ToUniversalTime();
        return new DraftCheck(
            early.Code, ["plan_urgency"], content.Times.SaleFrom < from ? CheckOutcome.Failed : CheckOutcome.Note,
            early.Chinese, early.English, early.Article, NotBefore: from);
    }

    private static DraftCheck? CheckSmeReservation(Tender tender, LotTerms terms)
    {
        var bought = (terms.OtherMethod as ProcurementComposite)?.Price.Object ?? (terms.OtherMethod as LowestEvaluatedPrice)?.Price.Policy?.Object;
        var budget = tender.Lots.Values.Sum(lot => (decimal)lot.Plan.Estimate.Fen) / 100;
        var isRetender = tender.Lots.GetValueOrDefault(terms.Lot)?.Plan.Follows is not null;
        return terms.Reservation is not null && isRetender ? Note(
                "上次因符合资格的中小企业不足三家而中止的，应当按未预留份额重新采购。",
                "If fewer than three eligible firms took part last time, repeat the lot without the reservation.", "第十条")
            : terms.Reservation is null
                && !isRetender
                && bought is not null
                && ProcurementMethodDefinition.Of(tender) is { HasSingleSource: false, Shortlists: null }
                && budget > 0 && budget <= (bought == ProcurementObject.Works ? 4_000_000 : 2_000_000) ? Note(
                "200 万元以下的货物、服务和 400 万元以下的工程，适宜由中小企业提供的，应当专门面向中小企业；不预留的，请在资格要求中写明理由。",
                "Suitable goods and services up to 2 million yuan, and works up to 4 million, must be reserved for smaller firms. "
                + "Otherwise state the exception with the qualifications.", "第六条、第七条")
            : null;

        DraftCheck Note(string chinese, string english, string article) => new(
            $"reserved/{terms.Lot}", [DraftFields.Of(terms.Lot.Value, "reserved")], CheckOutcome.Note, chinese, english,
            $"{SmeReservation.Source} {article}");
    }
}
