using System.Globalization;
using Trading.Application.Platform;
using Trading.Application.Tendering.Report;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Evaluation.Tables;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering.Talks;

namespace Trading.Web.Tendering.Report;

/// <summary>Exports the report as a workbook with one sheet per table.</summary>
internal static class ReportWorkbookExport
{
    public static byte[] Workbook(ReportWithPartyNames report) => TableFile.ToWorkbook(
    [
        Basics(report), Members(report), Bids(report), .. Negotiation(report), Method(report), Ranking(report),
        Scores(report), Amendments(report), Clarifications(report),
        .. Demonstrations(report), Findings(report), .. ModelUsage(report), .. Deposits(report), .. Deductions(report),
    ]);

    private static IEnumerable<TableFile> Deductions(ReportWithPartyNames named) => named.Deductions.IsEmpty ? [] :
    [
        Table(
            "价格扣除", ["投标人", "投标报价（元）", "小微企业扣除（%）", "本国产品扣除（%）", "评审价（元）"],
            from one in named.Deductions
            select (object?[])[named.NameOf(new PartyId(one.Bidder)), one.Price, Number(one.SmallEnterprise * 100), Number(one.Domestic * 100), one.Evaluated]),
    ];

    private static IEnumerable<TableFile> Deposits(ReportWithPartyNames named) => named.InvalidDeposits.IsEmpty ? [] :
    [
        Table(
            "附注：保证金不符合要求", ["投标人", "保证金台账", "到账（元）"],
            from one in named.InvalidDeposits select (object?[])[named.NameOf(one.Party), Tendering.DepositLabels.Of(one.State), one.Paid]),
    ];

    private static IEnumerable<TableFile> ModelUsage(ReportWithPartyNames named) => named.Help.IsEmpty ? [] :
    [
        Table(
            "机器辅助，仅供参考", ["用途", "模型", "版本", "提示模板", "显示的答复", "未显示的答复", "查不到的引文"],
            from one in named.Help select (object?[])[one.Chinese, one.Model, one.Version, one.Template, one.Shown, one.Hidden, one.Dropped]),
    ];

    private static IEnumerable<TableFile> Negotiation(ReportWithPartyNames named) => named.View.Report.Talks is not { } talks ? [] :
    [
        Table(
            "最后报价", ["供应商", "状态", "响应次数", "首次报价", "最后报价"],
            from one in talks.Suppliers
            select (object?[])[named.NameOf(one.Bidder), NegotiationLabels.Of(one.Standing), one.Responses, one.First, one.Last]),
        Table(
            "实质性变动",
            ["序号", "项目", "内容", "告知时间（北京时间）"],
            from one in talks.Changes
                select (object?[])[one.Number, one.Subject, one.Text, BeijingTime.Second(one.At)]),
    ];

    private static TableFile Basics(ReportWithPartyNames named)
    {
        var (report, basics) = (named.View.Report, named.View.Report.Basics);
        return Table("基本情况", ["事项", "内容"],
        [
            ["项目编号", basics.Tender.Value], ["项目名称", basics.Name], ["标段", $"{basics.Lot} {basics.LotName}"],
            [LocalizerOf(named)["招标人"], named.NameOf(basics.Tenderee)],
            [LocalizerOf(named)["招标代理机构"], basics.Agency is { } agency ? named.NameOf(agency) : null],
            ["招标文件校验码", basics.DocumentsSm3.ToString()],
            ["开标时间（北京时间）", BeijingTime.Second(basics.Opened)], ["收到投标", basics.Received],
            ["组建评标委员会（北京时间）", BeijingTime.Second(basics.Formed)],
            ["开标记录校验码", report.OpeningRecord.ToString()], ["评标报告校验码", named.View.ReportSm3.ToString()],
            ["竞争性论证", report.Competition?.Reasons], ["签订合同前要处理的事宜", report.AllMatters()],
            .. (report.Result?.Opinions ?? []).Select(one => (object?[])[named.NameOf(one.Bidder), $"优点：{one.Strengths}\n风险：{one.Risks}"]),
            .. new[] { report.Result?.Ties }.OfType<Grains.Tenders.TieChoice>().Select(vote =>
                (object?[])["评标委员会表决的并列先后", $"{string.Join('、', vote.Order.Select(one => named.NameOf(one)))}\n{vote.Reason}"]),
        ]);
    }

    private static TableFile Members(ReportWithPartyNames named) => Table(
        "评标委员会", ["评委", "姓名", "身份", "组长", "签署时间（北京时间）", "不同意见和理由", "拒签记载"],
        from member in named.View.Report.Members
        let voice = named.View.Voices.First(one => one.Member == member.Number)
        select (object?[])
        [
            member.Number, named.NameOf(member), LocalizerOf(named)[DomainLabels.Of(member.Kind)], member.IsLeader ? "是" : null,
            voice.SignedAt is { } at ? BeijingTime.Second(at) : null, string.Join('\n', voice.Dissent), voice.Silence,
        ]);

    private static TableFile Bids(ReportWithPartyNames named) => Table(
        "初步评审", ["投标人", "代码", "投标报价（元）", "结论", "依据", "赞成否决的评委", "理由"],
        [
            .. named.View.Report.Conforming.Select(bid => (object?[])
                [named.NameOf(bid.Bidder), bid.Bidder.Value, bid.Price, "符合要求", null, null, null]),
            .. from rejection in named.View.Report.Rejections
               from ground in rejection.Grounds
               select (object?[])
               [
                   named.NameOf(rejection.Bidder), rejection.Bidder.Value, null,
                   named.IsUnqualified(rejection) ? "资格审查未通过" : named.Kind.IsProcurement() ? "投标无效" : "否决", ground.Source,
                   string.Join('、', ground.For), named.WithNames(string.Join('\n', ground.Reasons.Distinct())),
               ],
            .. (named.View.Report.Result?.ScreenedOut ?? []).Concat(named.View.Report.Result?.Excluded ?? []).Select(bidder => (object?[])
                [named.NameOf(bidder), bidder.Value, null, "未入围", null, null, null]),
            .. from denial in named.View.Report.Result?.Denials ?? []
               from ground in denial.Grounds
               select (object?[])
                   [named.NameOf(denial.Bidder), denial.Bidder.Value, null, "不予价格扣除", ground.Source, null, string.Join('\n', ground.Reasons.Distinct())],
        ]);

    private static TableFile Method(ReportWithPartyNames named) => Table(
        "评标办法", ["内容", "类别", "满分", "权重", "序号", "计分规则"],
        [
            [DomainLabels.Of(named.Method), null, null, null, null, null],
            .. named.Method.Describe(named.Wording).Select(sentence => (object?[])[sentence.Zh, null, null, null, null, null]),
            .. named.Method.Marking?.Rows().Select(row => (object?[])
            [
                row.Label, row.Group == ScoreGroup.Technical ? "技术" : "商务", Number(row.Maximum / row.Weight), Number(row.Weight),
                row.Number, ScoreRuleDescription.Of(row)?.Zh,
            ]) ?? [],
        ]);

    private static TableFile Ranking(ReportWithPartyNames named) => Table(
        "排序", ["名次", "投标人", "代码", "投标报价（元）", "技术分", "商务分", "报价得分", "总分", named.View.Report.IsSubjectToLotLimit == true ? "推荐顺序" : "中标候选人"],
        from place in named.View.Report.Result?.Ranking ?? []
        let bidder = new PartyId(place.Bid.Bidder)
        let candidate = named.View.Report.Candidates.IndexOf(bidder)
        select (object?[])
        [
            named.Terms?.Decision is null ? place.Rank : null, named.NameOf(bidder), bidder.Value, place.Bid.Price,
            Number(place.WeightedTechnical), Number(place.WeightedBusiness),
            Number(place.WeightedPrice), Number(place.Total), candidate < 0 ? null : named.Terms?.Decision is null ? (object)(candidate + 1) : "是（不排序）",
        ]);

    private static TableFile Scores(ReportWithPartyNames named) => Table(
        "评分", ["评委", "投标人", "评分项", "分值", "单位", "评分项名称"],
        from mark in named.View.Report.Result?.Marks ?? []
        join item in named.Method.Marking?.Items ?? [] on mark.Item equals item.Id
        select (object?[])[mark.Expert, named.NameOf(new PartyId(mark.Bidder)), mark.Item, Number(mark.Mark), item.Unit(), item.Label]);

    private static TableFile Amendments(ReportWithPartyNames named) => Table(
        "修改的评分", ["评委", "投标人", "评分项", "原分值", "现分值", "情形", "时间（北京时间）"],
        from one in named.View.Report.Amendments ?? []
        from mark in one.Marks
        select (object?[])
        [
            one.Member, named.NameOf(mark.Bidder), named.ItemOf(mark.Item), Number(mark.From), Number(mark.To), DomainLabels.Of(one),
            BeijingTime.Second(one.At),
        ]);

    private static IEnumerable<TableFile> Demonstrations(ReportWithPartyNames named) => named.View.Report.Demonstrations is not { } all ? [] :
    [
        Table(
            "演示记录", ["顺序", "投标人", "通知的时间（北京时间）", "时长（分钟）", "地点", "实际开始时间", "演示人员", "记录"],
            from one in all
            select (object?[])
            [
                one.Order, named.NameOf(one.Bidder), BeijingTime.Second(one.Start), one.Minutes, one.Place,
                one.Outcome is null ? "未进行" : one.Outcome.HeldAt is { } at ? BeijingTime.Second(at) : "缺席", one.Outcome?.Presenters, one.Outcome?.Note,
            ]),
    ];

    private static TableFile Clarifications(ReportWithPartyNames named) => Table(
        "澄清", ["序号", "投标人", "要求", "答复", "修正后的报价", "是否确认", "附件"],
        from one in named.View.Report.Clarifications
        select (object?[])
        [
            one.Number, named.NameOf(one.Bidder), one.Text, one.Answer is { } answer ? string.Join('\n', answer) : "未答复", one.Corrected,
            one.Corrected is null ? null : one.Accepted == true ? "确认" : "未确认",
            one.Files is { } files ? string.Join('\n', files.Select(file => $"{file.Name} {file.Sm3}")) : null,
        ]);

    private static TableFile Findings(ReportWithPartyNames named) => Table(
        "提示事项", ["级别", "评委", "投标人", "事项", "依据", "说明"],
        from one in named.View.Report.Findings
        select (object?[])
        [
            one.Label(), one.Finding.Member, string.Join('、', one.Finding.Bidders.Select(named.NameOf)),
            BidCheckFindings.TextOf(one.Finding, isEnglish: false),
            LegalBasisFormatter.Of(one.Finding.Article), one.Outcome(),
        ]);

    /// <summary>Returns the workbook's localizer: always Chinese, in the terminology of the tender's law.</summary>
    private static PageLocalizer LocalizerOf(ReportWithPartyNames named) => new(Language.Chinese) { Kind = named.Kind };

    private static TableFile Table(string name, string[] headers, IEnumerable<object?[]> rows) => new(name, headers, [.. rows]);

    /// <summary>Rounds to four decimals for a cell. Scores and totals rarely have more; the archive keeps the exact value.</summary>
    private static decimal Number(Rational value) => decimal.Parse(value.ToFixed(4), CultureInfo.InvariantCulture) / 1.0000m;
}
