using System.Globalization;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Trades;
using Trading.Proofs.Records;
using static Trading.Grains.National.ExchangeMessageCollector;

namespace Trading.Grains.National;

/// <summary>Maps construction works tenders (工程建设项目招标投标) to tables 10 to 27 of the national data standard.</summary>
internal sealed class WorksRowMapper(
    TenderExportData tender,
    ReportingCentre centre,
    TenderReportingContext facts,
    ExchangeMessageCollector messages) : ITenderRowMapper
{
    private const string YuanUnitCode = "0";
    private const string Renminbi = "156";
    private const string ByAmount = "1";
    private const string Company = "2";

    /// <summary>The text reported for an unopened price envelope.</summary>
    private const string NotOpened = "报价信封未开启";

    private string ProjectCode => centre.TradePlatform + tender.Number.ToString("000000", CultureInfo.InvariantCulture);

    private string TenderCode => ProjectCode + "001";

    private string Codes => string.Join(';', facts.Registered.Lots.Select(plan => tender.CodeOf(plan.Id)));

    private string Sections => string.Join(';', facts.Registered.Lots.Select(plan => SectionOf(plan.Id)));

    private string PageUrl => $"{centre.Site.TrimEnd('/')}/tenders/{tender.Id}";

    private string Name => facts.Registered.Name;

    public void Publish(TenderPublished e)
    {
        UpdateParticulars(e.At);
        Announce(e.At, "1", isPostponed: null, null);
    }

    public void UpdateParticulars(DateTimeOffset at)
    {
        var (registered, particulars) = (facts.Registered, facts.Particulars);
        var (region, buyer) = (Regions.Of(registered.Tenderee) ?? centre.Division, facts.NameOf(registered.Tenderee, at));
        messages.Put(
            "PROJECT", null, "", at, Name,
            ("PROJECT_CODE", ProjectCode), ("PROJECT_NAME", Name), ("REGION_CODE", region), ("RELATE_CODE", particulars?.InvestmentCode is null ? "0" : "1"),
            ("INVEST_PROJECT_CODE", particulars?.InvestmentCode), ("ADDRESS", particulars?.Address),
            ("LEGAL_PERSON", particulars?.LegalPerson), ("FUND_SOURCE", particulars?.Funds),
            ("PROJECT_SCALE", particulars?.Scale),
            ("APPROVAL_NUMBER", registered.Approval.Length <= 100 ? registered.Approval : null),
            ("CREATE_TIME", Time(registered.At)),
            ("CONTACTOR", particulars?.Contact), ("CONTACT_INFORMATION", particulars?.Phone));
        messages.Put(
            "TENDER_PROJECT", null, "", at, Name,
            ("PROJECT_CODE", ProjectCode), ("TENDER_PROJECT_CODE", TenderCode),
            ("UNIFIED_DEAL_CODE", registered.Lots.Length == 1 ? Codes : null), ("TENDER_PROJECT_NAME", Name),
            ("TENDER_PROJECT_TYPE", tender.CodeOf(registered.Lots[0].Id)!.Value.Class), ("REGION_CODE", region),
            ("TENDER_CONTENT", string.Join("；", registered.Lots.Select(plan => $"{plan.Id} {plan.Name}"))),
            ("OWNER_NAME", buyer.Length <= 200 ? buyer : null), ("TENDERER_NAME", buyer),
            ("TENDERER_CODE_TYPE", Company), ("TENDERER_CODE", registered.Tenderee.Value),
            ("TENDER_AGENCY_NAME", registered.Agency is { } agency ? facts.NameOf(agency, at) : null),
            ("TENDER_AGENCY_CODE_TYPE", registered.Agency is null ? null : Company),
            ("TENDER_AGENCY_CODE", registered.Agency?.Value),
            ("TENDER_MODE", ProcurementMethodCodes.National(registered)),
            ("TENDER_ORGANIZE_FORM", registered.Agency is null ? "1" : "2"),
            ("CREATE_TIME", Time(registered.At)), ("SUPERVISE_DEPT_NAME", particulars?.Supervisor));
        foreach (var plan in registered.Lots)
        {
            messages.Put(
                "BID_SECTION", plan.Id, "", at, TitleOf(plan.Id),
                [
                    .. Lot(plan.Id), ("BID_SECTION_NAME", plan.Name),
                    ("BID_ECTION_NUM", facts.AttemptNumberOf(plan.Id).ToString(CultureInfo.InvariantCulture)),
                    ("BID_TENDER_MODE", ProcurementMethodCodes.National(registered)), ("REGION_CODE", region),
                    ("TRA_PLACE_CODE", centre.Division),
                    ("BID_SECTION_CONTENT", $"{Name} {plan.Name}"),
                    .. Amount(plan.Estimate, "CONTRACT_RECKON_PRICE", "CURRENCY_CODE", "PRICE_UNIT"),
                    ("CREATE_TIME", Time(registered.At)),
                    ("TENDER_PROJECT_CLASSIFY_CODE", ClassOf(plan)), ("BID_QUALIFICATION", particulars?.Qualification),
                ]);
        }
    }

    public void Amend(DocumentsAmended e, ScheduleRecord before) => Announce(e.At, "2", facts.Schedule!.Opening > before.Opening, e.Explanation);

    public void Open(OpeningConfirmed e)
    {
        var verdicts = facts.Verdicts.GetValueOrDefault(e.Lot, []);
        messages.Put(
            "BID_OPEN_RECORD", e.Lot, "", e.At, TitleOf(e.Lot),
            ("TENDER_PROJECT_CODE", TenderCode), ("BID_SECTION_CODES", SectionOf(e.Lot)), ("UNIFIED_DEAL_CODES", tender.CodeOf(e.Lot)?.Value),
            ("BID_OPENING_TIME", Time(facts.Openings.GetValueOrDefault(e.Lot, e.At))),
            ("BID_OPENING_ADDRESS", Truncate(facts.Schedule!.Place, 200)), ("NOTICE_NAME", $"{TitleOf(e.Lot)} 开标记录"),
            ("BID_OPENING_CONTENT",
                string.Join(
                    "\n",
                    verdicts.Select((verdict, index) => $"{index + 1}. {facts.NameOf(verdict.Bidder, e.At)}：{DescribeOpeningResult(e.Lot, verdict)}"))));
        foreach (var verdict in verdicts.Where(verdict => verdict.IsOpened))
        {
            messages.Put(
                "BID_OPEN_DETAIL", e.Lot, verdict.Bidder.Value, e.At, $"{TitleOf(e.Lot)} {facts.NameOf(verdict.Bidder, e.At)}",
                [
                    .. Lot(e.Lot), ("BIDDER_NAME", facts.NameOf(verdict.Bidder, e.At)), ("BIDDER_CODE_TYPE", Company),
                    ("BIDDER_ORG_CODE", verdict.Bidder.Value),
                    ("BID_MANAGER", facts.ManagerOf(e.Lot, verdict)),
                    .. Price(
                        facts.RateOf(e.Lot, verdict), facts.PriceOf(e.Lot, verdict), "BID_PRICE", "PRICE_CURRENCY",
                        "PRICE_UNIT"),
                    ("TIME_LIMIT", facts.DurationOf(e.Lot, verdict)), ("CHECKIN_TIME", Time(facts.SubmittedAt(e.Lot, verdict.Bidder))),
                ]);
        }
    }

    public void Rank(CandidatesPublished e)
    {
        var ranking = e.Result.Ranking.ToDictionary(ranked => ranked.Bid.Bidder);
        var terms = facts.TermsOf(e.Lot);

        // The standard requires a rank for every candidate, so unranked candidates are all reported as first.
        var isRanked = terms.Decision is null;
        messages.Put(
            "EVALUATION_REPORT", e.Lot, "", e.At, TitleOf(e.Lot),
            [
                .. Lot(e.Lot), ("NOTICE_NAME", $"{TitleOf(e.Lot)} 评标报告"), ("EVALUATION_RESULT", "3"), ("END_TIME", Time(e.At)),
                ("EVALUATION_CONTENT", string.Join("\n", e.Result.Opinions?.Select(one => $"{facts.NameOf(one.Bidder, e.At)}：{one.Strengths}；{one.Risks}")
                    ?? e.Result.Ranking.Select(ranked => $"第 {ranked.Rank} 名 {facts.NameOf(new PartyId(ranked.Bid.Bidder), e.At)}：{DescribeScore(ranked)}"))),
            ]);
        messages.Delete("WIN_CANDIDATE", e.Lot, e.At);
        foreach (var (index, candidate) in e.Candidates.Index())
        {
            var (name, ranked) = (facts.NameOf(candidate, e.At), ranking[candidate.Value]);
            messages.Put(
                "WIN_CANDIDATE", e.Lot, candidate.Value, e.At, $"{TitleOf(e.Lot)} {name}",
                [
                    .. Lot(e.Lot), ("WIN_CANDIDATE_NAME", name), ("BIDDER_CODE_TYPE", Company), ("WIN_CANDIDATE_CODE", candidate.Value),
                    ("WIN_CANDIDATE_ORDER", (isRanked ? index + 1 : 1).ToString(CultureInfo.InvariantCulture)),
                    .. Price(
                        facts.RateOf(e.Lot, ranked.Bid.Price), ranked.Bid.Price, "BID_PRICE", "PRICE_CURRENCY",
                        "PRICE_UINT"),
                    ("EVALUATION_RESULT", isRanked ? DescribeScore(ranked) : "评定分离，不排序"),
                ]);
        }

        messages.Put(
            "WIN_CANDIDATE_PUBLICITY", e.Lot, "", e.At, TitleOf(e.Lot),
            ("TENDER_PROJECT_CODE", TenderCode), ("BID_SECTION_CODES", SectionOf(e.Lot)),
            ("UNIFIED_DEAL_CODES", tender.CodeOf(e.Lot)?.Value), ("PUBLICITY_NAME", $"{TitleOf(e.Lot)} 中标候选人公示"),
            ("PUBLICITY_CONTENT", string.Join("\n", e.Candidates.Select((one, index) => (isRanked ? $"第 {index + 1} 中标候选人" : "中标候选人（不排序）")
                + $"：{facts.NameOf(one, e.At)}，投标报价 {BidPriceFormatter.Of(terms, ranking[one.Value].Bid.Price)}"))),
            ("NOTICE_MEDIA", centre.Medium), ("PUBLICITY_TYPE", "1"), ("PUBLICITY_START_TIME", Time(e.At)),
            ("PUBLICITY_END_TIME", Time(e.Until)), ("URL", $"{PageUrl}/lots/{e.Lot}/results"));
    }

    public void Withdraw(ResultWithdrawn e)
    {
        foreach (var set in (string[])["WIN_CANDIDATE_PUBLICITY", "WIN_CANDIDATE", "EVALUATION_REPORT"])
        {
            messages.Delete(set, e.Lot, e.At);
        }
    }

    public void Award(LotAwarded e)
    {
        var winner = facts.NameOf(e.Winner, e.At);
        messages.Put(
            "WIN_RESULT", e.Lot, "", e.At, TitleOf(e.Lot),
            [
                .. Lot(e.Lot), ("NOTICE_NAME", $"{TitleOf(e.Lot)} 中标结果公示"),
                ("NOTICE_CONTENT", $"中标人：{winner}，中标价 {BidPriceFormatter.Of(facts.TermsOf(e.Lot), e.Price)}"),
                ("NOTICE_MEDIA", centre.Medium), ("NOTICE_NATURE", "1"),
                ("BULLETIN_TYPE", "1"), ("URL", $"{PageUrl}/lots/{e.Lot}/results"), ("WIN_BIDDER_NAME", winner),
                ("BIDDER_CODE_TYPE", Company), ("WIN_BIDDER_CODE", e.Winner.Value),
                .. Price(facts.RateOf(e.Lot, e.Price), e.Price, "BID_AMOUNT", "BID_CURRENCY", "PRICE_UNIT"),
            ]);
    }

    public void PassOver(CandidatePassedOver e)
    {
        messages.Delete("CONTRACT", e.Lot, e.At);
        messages.Delete("WIN_RESULT", e.Lot, e.At);
    }

    public void Sign(LotId lot, DateOnly day, Money price, DateTimeOffset at)
    {
        var award = facts.Awards[lot];
        messages.Put(
            "CONTRACT", lot, "", at, TitleOf(lot),
            [
                .. Lot(lot), ("CONTRACT_NAME", $"{TitleOf(lot)} 合同"),
                ("TENDERER_NAME", facts.NameOf(facts.Registered.Tenderee, at)),
                ("TENDER_CODE", facts.Registered.Tenderee.Value),
                ("BIDDER_NAME", facts.NameOf(award.Winner, at)), ("BIDDER_CODE", award.Winner.Value),
                .. Price(facts.ContractRateOf(lot), price, "CONTRACT_PRICE", "PRICE_CURRENCY", "PRICE_UNIT", "OTHER_CONTRACT_PRICE"),
                ("CONTRACT_SIGN_TIME", Time(BeijingDay.StartOf(day))),
            ]);
    }

    public void Fail(LotFailed e) => messages.Put(
        "TENDER_EXCEPTION", e.Lot, "", e.At, TitleOf(e.Lot),
        [
            .. Lot(e.Lot),
            ("EXCEPTION_NAME", $"{TitleOf(e.Lot)} 流标"),
            ("EXCEPTION_INFO", $"依据 {e.Article}，本标段招标失败。"),
            ("APPROVAL_RESULT", "重新招标"),
            ("APPROVAL_TIME", Time(e.At))
        ]);

    private void Announce(DateTimeOffset at, string nature, bool? isPostponed, string? changes)
    {
        var (schedule, particulars, lots) = (facts.Schedule!, facts.Particulars, facts.Registered.Lots);
        messages.Put(
            "TENDER_NOTICE", null, "", at, Name,
            ("TENDER_PROJECT_CODE", TenderCode), ("NOTICE_BID_NUM", lots.Length.ToString(CultureInfo.InvariantCulture)),
            ("BID_SECTION_CODES", Sections), ("UNIFIED_DEAL_CODES", Codes),
            ("NOTICE_NAME", $"{Name} {(changes is null ? "招标公告" : "变更公告")}"),
            ("NOTICE_CONTENT", string.Join("\n",
            [
                .. changes is null ? Array.Empty<string>() : [changes],
                .. lots
                    .Select(
                        plan =>
                            $"标段 {plan.Id} {plan.Name}（{SectionOf(plan.Id)}）：最高投标限价 {facts.TermsOf(plan.Id).Ceiling} 元，投标保证金 {facts.TermsOf(plan.Id).Bond} 元{facts.OptionsOf(plan.Id)}"),
                $"投标截止时间：{ExchangeMessageCollector.FormatProseTime(schedule.Deadline)}",
                .. particulars is null ? Array.Empty<string>() : [$"投标人资格条件：{particulars.Qualification}"],
            ])),
            ("NOTICE_SEND_TIME", Time(at)), ("NOTICE_MEDIA", centre.Medium), ("URL", PageUrl), ("NOTICE_NATURE", nature), ("BULLETIN_TYPE", "1"),
            ("DOC_GET_START_TIME", Time(schedule.SaleFrom)), ("DOC_GET_END_TIME", Time(schedule.SaleTo)),
            ("TENDER_DOC_GET_METHOD", $"网上下载：{PageUrl}/documents"),
            ("BID_DOC_REFER_END_TIME", Time(schedule.Deadline)), ("BID_OPEN_TIME", Time(schedule.Opening)), ("BID_OPEN_METHOD", $"电子开标，{schedule.Place}"),
            ("BID_DOC_REFER_METHOD", "加密后网上递交"), ("SYNDICATED_FLAG", particulars is null ? null : particulars.TakesConsortia ? "1" : "0"),
            ("IS_POSTPONE", isPostponed is { } postponed ? postponed ? "1" : "0" : null),
            ("BULLETIN_DUTY", particulars?.Contact), ("BULLETIN_DUTY_CODE_TYPE", Truncate(centre.Medium, 50)));
        foreach (var plan in lots)
        {
            var terms = facts.TermsOf(plan.Id);
            messages.Put(
                "TENDER_DOC", plan.Id, "", at, TitleOf(plan.Id),
                [
                    ("TENDER_PROJECT_CODE", TenderCode), ("BID_SECTION_CODE", SectionOf(plan.Id)), ("UNIFIED_DEAL_CODES", tender.CodeOf(plan.Id)?.Value),
                    ("DOC_NAME", Truncate(string.Join('；', facts.Documents!.Files.Select(file => file.Name).DefaultIfEmpty($"{Name} 招标文件")), 600)),
                    ("VALID_PERIOD", terms.BidValidityDays.ToString(CultureInfo.InvariantCulture)),
                    .. terms.Bond > Money.Zero ? Price(terms.Bond, "MARGIN_AMOUNT", "MARGIN_CURRENCY", "MARGIN_AMOUNT_UNIT") : [],
                    ("EVALUATING_METHOD", EvaluationMethodNames.Of(terms.Evaluation)),
                    .. Amount(terms.Ceiling, "CONTROL_PRICE", "CONTROL_PRICE_CURRENCY", "CONTROL_PRICE_UNIT"),
                    ("CLARIFY_CONTENT", changes), ("CLARIFY_TIME", changes is null ? null : Time(at)), ("SUBMIT_TIME", Time(at)),
                ]);
        }
    }

    private (string, string?)[] Lot(LotId lot) =>
        [("TENDER_PROJECT_CODE", TenderCode), ("BID_SECTION_CODE", SectionOf(lot)), ("UNIFIED_DEAL_CODE", tender.CodeOf(lot)?.Value)];

    private string SectionOf(LotId lot) =>
        TenderCode + (facts.Registered.Lots.Index().First(plan => plan.Item.Id == lot).Index + 1).ToString("000", CultureInfo.InvariantCulture);

    private string TitleOf(LotId lot) => $"{Name} {facts.PlanOf(lot).Name}";

    private string DescribeOpeningResult(LotId lot, BidVerdict verdict) =>
        !verdict.IsOpened ? "未开启"
            : facts.PriceOf(lot, verdict) is { } price
                ? $"投标报价 {price} 元，递交时间 {ExchangeMessageCollector.FormatProseTime(facts.SubmittedAt(lot, verdict.Bidder))}"
                : NotOpened;

    private static string DescribeScore(Evaluation.Scoring.RankedBid ranked) => $"得分 {ranked.Total.ToFixed(2)}，排名第 {ranked.Rank}";

    private static (string, string?)[] Price(Money? price, string amount, string currency, string unit) =>
        [("PRICE_FORM_CODE", price is null ? "3" : ByAmount), .. price is { } known ? Amount(known, amount, currency, unit) : [("OTHER_BID_PRICE", NotOpened)]];

    /// <summary>
    /// Returns the fields that report a bid's price. The national data standard accepts an amount or a rate, but not
    /// both. For a price quoted as a rate, the amount is therefore appended to the rate's text.
    /// </summary>
    private static (string, string?)[] Price(
        string? rate, Money? price, string amount, string currency, string unit, string other = "OTHER_BID_PRICE") =>
        rate is null ? Price(price, amount, currency, unit) : [("PRICE_FORM_CODE", "2"), (other, $"{rate}（{price} 元）")];

    private static (string, string?)[] Amount(Money amount, string name, string currency, string unit) =>
        [(name, Yuan(amount)), (currency, Renminbi), (unit, YuanUnitCode)];

    /// <summary>
    /// Returns the lot's classification code (标段（包）分类代码): one letter and three pairs of digits. Unknown levels are
    /// zeros.
    /// </summary>
    private static string ClassOf(LotPlan plan) => plan.Category switch
    {
        LotCategory.Goods => "B090000",
        LotCategory.SurveyDesign => "A040000",
        LotCategory.Services => "A050000",
        _ => "A080000",
    };

    private static string Truncate(string text, int maxLength) => text.Length <= maxLength ? text : text[..maxLength];
}
