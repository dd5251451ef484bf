using Trading.Evaluation.Clearing;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Grains.Issuing;

/// <summary>The signed terms as labelled rows. The tender document prints them, and an amendment compares them.</summary>
internal static class TenderTermRows
{
    /// <summary>Returns the rows of the bid data sheet (投标人须知前附表) that all lots share.</summary>
    public static IEnumerable<(string Label, string? Value)> OfTender(TenderContentContext facts)
    {
        var (notice, enquiries) = (facts.Notice, EnquiryViews.Of(facts.Tender));
        return
        [
            .. NoticeContent.Overview(facts), .. facts.Contacts(), ("投标人资格要求", facts.Particulars.Qualifications ?? DocumentBodyBuilder.Missing),
            ("代理费用的收取方式及标准", facts.Particulars.AgencyFee), .. NoticeContent.Obtaining(facts), ("提问截止时间", FormatDeadline(enquiries.QuestionsUntil)),

            // For government procurement, print the rule instead of a date. The period for objections starts at
            // publication, and that date is not yet known when the tenderee seals the document.
            ($"对文件提出{facts.Objection}的期限", facts.Rules.IsProcurement
                ? "获取文件或者公告期限届满之日起 7 个工作日内（政府采购质疑和投诉办法 第十一条）" : FormatDeadline(enquiries.ObjectionsUntil)),
            .. NoticeContent.Submitting(facts), ("参加开标的方式", notice.Policy.Attend), ("解密时限", $"{notice.Schedule.ReleaseWindowMinutes} 分钟"),
            ("解密失败的补救", DocumentWording.Join("；", notice.Policy.Remedies.Select(DocumentWording.Of)) ?? "无"),
            ("等候保管人的时限", notice.Documents.CustodyWaitMinutes is { } minutes ? $"{minutes} 分钟" : null),
            ("告知与申辩", notice.Documents.RequiresHearing != true ? null : facts.Term(
                $"以记录中没有的情形取消中标资格或者不予退还保证金的，先告知投标人，给予 {HearingRules.AnswerDays} 日申辩；投标人不认可或者不答复的，由监督部门认定。")),
            ("采购结果的确认", notice.Documents.RequiresWinnerConfirmation == true && WinnerConfirmation.Applies(facts.Tender)
                && notice.Documents.Lots.Any(terms => terms.IsAwardDelegated != true)
                ? "采购人确认，或者法定期限届满之后，才公告结果。" : null),
        ];
    }

    public static IEnumerable<(string Label, string? Value)> OfLot(TenderContentContext lot)
    {
        var terms = lot.Terms;
        return
        [
            ("预算金额", lot.Rules.IsProcurement ? $"{lot.Lot.Plan.Estimate} 元" : null),
            ("最高投标限价", $"{terms.Ceiling} 元（{terms.Ceiling.ToChinese()}）"),
            ("投标保证金", terms.Bond.Fen == 0 ? "不收取" : $"{terms.Bond} 元（{terms.Bond.ToChinese()}）"),
            .. AwardClauses.Deposit(lot),
            ("投标有效期", $"{terms.BidValidityDays} 天"), ("联合体", NoticeContent.Consortium(terms)),
            ("开标一览表的内容", string.Join('、', terms.OpeningList.Fields.Select(field => DeclarationChoices.HeadingOf(terms, field)))),
            ("技术标暗标", terms.IsBlind != true ? null : terms.IsBlindByItem == true ? "采用，按评分项分别编制" : "采用"),
            ("未确认澄清修改的投标", terms.UnconfirmedBid == UnconfirmedBid.Counts ? "仍然有效" : "照常开启，不参加排序"),
            ("开启的投标文件不足法定家数", lot.Term(terms.FewOpened == FewOpened.Evaluate ? "继续评标" : "招标失败")),
            ("可能实质性变动的内容", DocumentWording.Join("、", terms.Talks?.Changeable ?? [])),
            ("其他约定", Options(lot)),
            ("淘汰比例", AwardClauses.Elimination(lot)), .. AwardClauses.SmallFirms(lot), .. AwardClauses.Award(lot), .. ProcurementItemRows.Clauses(terms),
        ];
    }

    /// <summary>The optional terms, such as bidding by rate; null if the lot has none.</summary>
    public static string? Options(TenderContentContext lot) =>
        Numbered(OptionalTermDescriptions.Of(lot.Notice.Documents, lot.Terms).Select(one => lot.Term(one.Zh)));

    /// <summary>Returns the rows of the evaluation method's data sheet (评标办法前附表).</summary>
    public static IEnumerable<(string Label, string? Value)> OfMethod(TenderContentContext lot, EvaluationResult? result = null)
    {
        var (terms, wording) = (lot.Terms, MethodWordingFactory.Of(lot.Rules, lot.Terms, lot.Notice.LawParameters, result));
        return
        [
            ("评标办法", EvaluationMethodNames.Of(terms.Evaluation)), ("评审与计算规则", Numbered(terms.Evaluation.Describe(wording).Select(one => one.Zh))),
            ("得分的汇总", terms.Evaluation is CompositeMethod method && method.HasTotals() ? DescribeTotalling(method) : null),
            ("同品牌产品", terms.Brand is null ? null : lot.Term("核心产品品牌相同的投标人按一家计算，只有其中排名最前的获得推荐资格")
                + (lot.Method.Measures is null ? "（政府采购货物和服务招标投标管理办法 第三十一条）。" : "。")),
            ("有效家数的要求", AwardClauses.Competition(lot)),
            ("仍然并列的处理", AwardClauses.Ties(lot)), ("报价的修正", AwardClauses.Corrections(lot)),
            StepMethodContent.Declarations(lot) ?? ("扣除的认定", AwardClauses.Declarations(lot)),
            ("清标规则", Numbered((terms.Clearing?.Describe() ?? []).Select(one => one.Zh))),
        ];
    }

    /// <summary>The grounds for rejection, by stage of the preliminary review.</summary>
    public static IEnumerable<(string Label, string? Value)> OfReview(TenderContentContext lot) =>
        from ground in Grounds(lot)
        where ground.Id != "law.bond" || lot.Terms.Bond.Fen > 0
        from part in StepMethodContent.Split(lot.Terms, ground)
        orderby part.IsLate, ground.Kind
        group $"{part.Text}（{LegalBasisFormatter.Of(ground.Source)}）" by part.IsLate ? "详细评审" : DocumentWording.Of(ground.Kind) into stage
        select (stage.Key, Numbered(stage));

    /// <summary>Returns name, category, maximum and standard of each scoring item.</summary>
    public static IEnumerable<string?[]> Criteria(LotTerms terms) =>
        from item in terms.Evaluation.Marking?.Rows() ?? []
        let rule = terms.Objective?.FirstOrDefault(one => one.Item == item.Id)
        select new[]
        {
            ScoreTables.LabelOf(item, terms.Evaluation.Marking!), item.Group == ScoreGroup.Technical ? "技术" : "商务", $"{item.Maximum}",
            DocumentWording.Join("\n", item.Standard, ScoreRuleDescription.Of(item)?.Zh, rule is null ? null : Describe(rule, terms)),
        };

    /// <summary>The documents that a bid must contain.</summary>
    public static string? RequiredDocuments(TenderContentContext lot) => Numbered(
    [
        .. lot.Notice.Policy.Parts.Select(part => lot.Term(part switch
        {
            "summary" => "开标一览表（在交易平台填写）",
            "technical" => "技术标",
            "qualify" => "商务资格文件",
            "price" => "报价文件",
            _ => "投标文件正文",
        })),
        .. BidChecklist.For(lot.Terms, lot.Terms.BidDocuments ?? []).Select(one => one.IsOptional ? $"{one.Name}（如有）" : one.Name),
    ]) + (lot.Terms.BidDocuments is null ? "" : $"\n注：{lot.Term(BidChecklist.MarksNote)}");

    /// <summary>
    /// Returns the grounds for rejecting a bid, to be printed for this lot. The list always includes failure to pay the
    /// deposit. It includes failing the credit check if the regulation that requires that check takes effect before the
    /// bid validity period ends.
    /// </summary>
    private static IEnumerable<ReviewGround> Grounds(TenderContentContext lot)
    {
        var (opening, grounds) = (lot.Notice.Schedule.Opening, MethodRejectionGrounds.Of(lot.Rules, CommitteeRules.RulePackOf(lot.Tender).Grounds).ToList());
        if (grounds.All(one => one.Id != "law.bond"))
        {
            grounds.Add(grounds.First(one => one.Id == "law.response") with { Id = "law.bond", Zh = "未按规定提交投标保证金。" });
        }

        if (CreditCheckRules.RuleOn(lot.Tender, opening.AddDays(lot.Terms.BidValidityDays)) is { Ground: var credit, EffectiveFrom: var day })
        {
            grounds.Add(day <= BeijingDay.Of(opening) ? credit : credit with { Zh = $"{DocumentWording.Day(BeijingDay.StartOf(day))}起评审或者定标的：{credit.Zh}" });
        }

        return grounds.Select(one => one with { Zh = lot.Term(one.Zh) }).Concat(lot.Terms.Review ?? []);
    }

    /// <summary>
    /// Describes how scores are averaged, summed and rounded. The evaluation method's own description leaves these
    /// rules out when they have default values.
    /// </summary>
    private static string DescribeTotalling(CompositeMethod method) =>
        $"满分 {method.FullPoints()} 分，按总分由高到低排序。除另有规定外，各评分项的得分为各评委评分的算术平均值，总分为技术分、商务分与价格分之和。"
        + $"技术分、商务分保留 {method.Marks.PointDecimals} 位小数，"
        + $"价格分保留 {(method as ProcurementComposite)?.Price.ScoreDecimals ?? method.Benchmark!.ScoreDecimals} 位小数，"
        + $"总分保留 {method.Ranking.TotalDecimals} 位小数，均四舍五入。";

    private static string Describe(ObjectiveItem rule, LotTerms terms) =>
        $"按“{terms.OpeningList.Fields.FirstOrDefault(field => field.Name == rule.Field)?.Label}”计分：" + string.Join('；', rule.Steps.Select(step =>
        {
            var range = DocumentWording.Join(
                "且", step.AtLeast is { } least ? $"不低于 {least} " : null, step.AtMost is { } most ? $"不高于 {most} " : null);
            return $"{step.Grade ?? range ?? "其他"}得 {step.Mark} 分";
        }));

    internal static string? Numbered(IEnumerable<string> lines) => DocumentWording.Join("\n", lines.Select((line, index) => $"{index + 1}. {line}"));

    private static string? FormatDeadline(LegalTime? limit) =>
        limit is null ? null : $"{DocumentWording.Deadline(limit.At)}（{LegalBasisFormatter.Of(limit.Article)}）";
}
