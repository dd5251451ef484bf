using System.Globalization;
using Trading.Evaluation;
using Trading.Evaluation.Bills;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering.Tasks;
using static Trading.Web.Platform.Components.FormFields;
using static Trading.Web.Tendering.Tasks.TaskFields;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>The forms of the preliminary review (初步评审), apart from the review sheet.</summary>
internal sealed class ReviewForms(PageLocalizer t, FormLot lot)
{
    public EvaluationTaskForm? OfferQuestion(CommitteeModel page)
    {
        var mayAsk = page is { IsChair: true, Room: { IsBlind: false, Bids.IsEmpty: false } }
            && page.Room.Stage is EvaluationStage.Review or EvaluationStage.Scoring or EvaluationStage.Summary;
        return !mayAsk ? null : new(
            Question(RecipientsIn(page).Select(one => (one, page.BidderOf(one))), !page.Room.Corrected.IsEmpty),
            EvaluationRoomTab.Clarify, canWait: !page.IsDue<AskClarification>());
    }

    public EvaluationTaskForm? OfferCorrection(CommitteeModel page)
    {
        var bids = page.Decidable.Select(one => (one.Bidder, page.BidderOf(one.Bidder), one.Read, one.Price)).ToArray();
        return !MayPropose(page) || bids.Length == 0 ? null : new(
            Correction(bids, mayConfirm: page.IsChair || page.Room.Declined is not null), EvaluationRoomTab.Clarify,
            canWait: !page.IsDue<DecideCorrection>() && !page.MotionsOnCorrections.Any(), folds: true);
    }

    public EvaluationTaskForm? OfferMapping(CommitteeModel page)
    {
        if (!MayPropose(page) || page.Room.Columns is not { } current)
        {
            return null;
        }

        var columns = page.MotionOnMapping?.Motion.Columns ?? current;
        var form = Mapping(
            columns.Mapped().Select(one => (one.Column, one.Heading)), columns.SkippedSheets ?? [],
            columns.Forms?.Select(one => (one.Key, one.Value)) ?? []);
        return new(form, EvaluationRoomTab.Checks, canWait: page.MotionOnMapping is null, folds: true);
    }

    public EvaluationTaskForm? OfferClosing(CommitteeModel page) => page.IsDue<CloseReview>()
        ? new(Closing(page.MustArgue, page.Room.Talks?.Fewest), EvaluationRoomTab.Close) : null;

    public EvaluationTaskForm? OfferReopening(EvaluationView room)
    {
        var mayAsk = room is { Own: not null, IsBlind: false } && room.Reevaluation?.Scope is not { Review: not true }
            && room.Stage is EvaluationStage.Scoring or EvaluationStage.Summary or EvaluationStage.Signing
            && room.Questioned.All(one => one.Member != room.Own);
        return mayAsk ? new(Reopening(), new("question", "提请复议", "one"), canWait: room.Questioned.IsEmpty) : null;
    }

    public EvaluationTaskForm? OfferMotion(CommitteeModel page)
    {
        var acts = (page.Room.Overturnable ?? []).Where(one => !one.Voters.Any(voter => voter == page.Room.Own))
            .OrderByDescending(one => one.Voters.Length).Select(one => (one.Act.Id, page.TextOf(one.Act))).ToArray();
        return acts.Length == 0 ? null
            : new(Motion(acts), new("question", "提请复议", "one"), canWait: !page.IsDue<SupportMotion>(), folds: true);
    }

    private static bool MayPropose(CommitteeModel page) => page.IsChair || page.Room.VotesOnMotions();

    private CommandForm Question(IEnumerable<(PartyId, string)> bidders, bool hasCorrections) => new(
        typeof(AskClarification), lot.Target, lot.Labels,
        [
            Choice("bidder", "哪一家投标人", bidders) with { Wrong = "请先选择一家投标人。" },
            .. When(hasCorrections, Flag("confirms_price", "请其确认修正后的报价")),
            Flag("about_price", "请其说明报价为何过低，并提供成本依据"),
            Reason("text", "请投标人说明什么", "只有这家投标人看得到；要求与答复都写入评标报告。"),
            Whole("minutes", "答复时间（分钟）", 1, 9999) with
            {
                Value = "60", Hint = "其中工作时间不足 30 分钟的，系统顺延；投标人答复之后即可继续。", IsForScript = true,
            },
        ])
    {
        Fixed = new { lot.Lot }, ScriptAdds = ["until"], Article = $"{t.Article("招标投标法 第三十九条")}；财库〔2026〕2号",
    };

    private CommandForm Correction(IEnumerable<(PartyId, string, Money, Money)> bids, bool mayConfirm) => new(
        typeof(DecideCorrection), lot.Target, lot.Labels,
        Members("bidder", "哪一家投标人", bids.Select(CorrectionOf)),
        Verdict(
            "is_confirmed", "审定结论",
            mayConfirm ? [Yes(t["评标委员会同意修正"]), No(t["不予修正，以开标报价为准"])] : [No(t["不予修正，以开标报价为准"])]),
        Reason("reason", "书面说明", "写入评标报告。"))
    {
        Fixed = new { lot.Lot }, Confirmation = new(lot.Confirmation.Party, Amount: null),
    };

    private CommandForm Mapping(
        IEnumerable<(string Column, string Heading)> headings, IEnumerable<string> skipped,
        IEnumerable<(string Sheet, string Form)> sheets) => new(
        typeof(RemapBill), lot.Target, lot.Labels,
        [
            OptionalGroup("columns", "表头", [.. BillColumns.Mappable.Select(one => Line(one.Column, LabelOf(one)) with
            {
                Value = headings.FirstOrDefault(mapped => mapped.Column == one.Column).Heading,
                Length = BillColumns.MaxLength, IsOptional = true,
            })]) with { Hint = "填写文件中的表头，两行的表头写作“上行/下行”；留空的自动识别。" },
            Sheets("columns.skipped_sheets", "不计入报价的工作表（每行一张）", skipped),
            Reason("reason", "书面说明", "写入评标报告。"),
            .. from type in BillColumns.FormTypes
               let named = sheets.Where(one => one.Form == type.Form).Select(one => one.Sheet)
               select Sheets($"sheets.{type.Form}", LabelOf(type), named) with
               {
                   Fold = "指定工作表的种类（每行一张）", IsForScript = true,
               },
        ])
    {
        Fixed = new { lot.Lot, Columns = new { } },
    };

    /// <param name="fewest">The number of suppliers that a negotiation needs; null for a tender.</param>
    private CommandForm Closing(bool mustArgue, int? fewest)
    {
        const string Name = "competition.is_sufficient";
        var verdict = fewest is null
            ? Verdict(Name, "有效投标不足三家：是否仍具有竞争性", Yes(t["仍具有竞争性，继续评审"]), No(t["明显缺乏竞争，否决全部投标"]))
            : Verdict(Name, "符合要求的供应商不足 {0} 家", No(t["依法终止采购"])).WithSoleChosen() with { Unit = $"{fewest}" };
        return new(
            typeof(CloseReview), lot.Target, lot.Labels,
            [.. When(mustArgue, verdict, Reason("competition.reasons", "论证理由", "写入评标报告。"))])
        {
            Fixed = new { lot.Lot }, Confirmation = lot.Confirmation, IsSignedAnyway = true,
        };
    }

    private CommandForm Reopening() => new(
        typeof(QuestionReview), lot.Target, lot.Labels, Reason("reason", "发现了什么", "写明投标人和否决的依据；写入评标记录。"))
    {
        Fixed = new { lot.Lot }, Article = t.Article("评标委员会和评标方法暂行规定 第二十三条"),
    };

    private CommandForm Motion(IEnumerable<(string, string)> acts) => new(
        typeof(SupportMotion), lot.Target, lot.Labels,
        Choice("motion", "撤销哪一项处理，或者同意哪一项提议", acts),
        Reason("reason", "书面说明", "写入评标报告。"))
    {
        Fixed = new { lot.Lot },
    };

    /// <summary>Shows the change in percent, so that the member notices a misread bill.</summary>
    private FieldChoice CorrectionOf((PartyId Bidder, string Name, Money Read, Money Price) bid)
    {
        var change = ((decimal)bid.Price.Fen / Math.Max(1, bid.Read.Fen)) - 1;
        var percent = change.ToString("+0.00%;-0.00%", CultureInfo.InvariantCulture);
        return Option(new { bid.Bidder, bid.Price }, $"{bid.Name} · {bid.Read} → {bid.Price}") with
        {
            Amount = new(t["修正后的报价"], t["{0} 元，比开标报价 {1}", bid.Price, percent]),
        };
    }

    private string LabelOf((string Id, string Chinese) term) => t.IsEnglish ? term.Id.Replace('_', ' ') : term.Chinese;

    private static CommandFormField Sheets(string name, string label, IEnumerable<string> sheets) =>
        Paragraphs(name, label)
            with { Value = string.Join('\n', sheets), Length = 4100, Height = 2, IsOptional = true };

    private static IEnumerable<PartyId> RecipientsIn(CommitteeModel page) => page.Bids.Items.Select(bid => bid.Bidder)
        .Union(page.Room.Corrected.Select(one => one.Bidder))
        .Union(page.Room.Unheard ?? [])
        .Union(page.Request.PageOf(page.Room.LowPrices, "low").Items.Select(one => one.Bidders[0]));
}
