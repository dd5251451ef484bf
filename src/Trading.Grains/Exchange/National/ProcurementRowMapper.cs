using System.Globalization;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Trades;
using Trading.Proofs.Records;
using static Trading.Grains.National.ExchangeMessageCollector;

namespace Trading.Grains.National;

/// <summary>
/// Maps government procurement (政府采购) events to tables 45 to 49 of the national data standard. Openings and candidates
/// have no table.
/// </summary>
internal sealed class ProcurementRowMapper(
    TenderExportData tender,
    ReportingCentre centre,
    TenderReportingContext facts,
    ExchangeMessageCollector messages) : ITenderRowMapper
{
    private const string Purchaser = "04";
    private const string PurchasingAgency = "05";

    private string PageUrl => $"{centre.Site.TrimEnd('/')}/tenders/{tender.Id}";

    private string Name => facts.Registered.Name;

    private string? Codes => string.Join(';', facts.Registered.Lots.Select(plan => tender.CodeOf(plan.Id)));

    private (string, string?)[] Project => [("PURCHASE_PROJECT_CODE", tender.Id.Value), ("PURCHASE_PROJECT_NAME", Name)];

    public void Publish(TenderPublished e)
    {
        UpdateParticulars(e.At);
        messages.Put(
            "PURCHASE_NOTICE", null, "", e.At, Name,
            [
                .. Project, ("BULLETIN_BID_NUM", facts.Registered.Lots.Length.ToString(CultureInfo.InvariantCulture)),
                ("PURCHASE_SECTION_CODE", string.Join(';', facts.Registered.Lots.Select(plan => plan.Id))),
                ("UNIFIED_DEAL_CODE", Codes), ("BULLETIN_TITLE", TruncateTitle($"{Name} 招标公告")),
                ("BULLETIN_CONTENT", Content()), ("BULLETIN_START_TIME", Time(e.At)), ("BULLETIN_MEDIA", centre.Medium),
                ("URL", PageUrl), ("BID_CLOSING_TIME", Time(facts.Schedule!.Deadline)),
            ]);
    }

    public void UpdateParticulars(DateTimeOffset at)
    {
        var (registered, particulars) = (facts.Registered, facts.Particulars);

        // The national standard requires a procurement agency, so a purchaser without an agency is reported as its own
        // agency.
        var agency = registered.Agency ?? registered.Tenderee;
        foreach (var plan in registered.Lots)
        {
            messages.Put(
                "PURCHASE_PROJECT", plan.Id, "", at, TitleOf(plan.Id),
                [
                    .. LotFields(plan.Id), ("PURCHASE_SECTION_NAME", plan.Name),
                    ("RELATE_CODE", particulars?.InvestmentCode is null ? "0" : "1"),
                    ("INVEST_PROJECT_CODE", particulars?.InvestmentCode),
                    ("TENDER_PROJECT_TYPE", tender.CodeOf(plan.Id)!.Value.Class),
                    ("PURCHASER_NAME", facts.NameOf(registered.Tenderee, at)),
                    ("PURCHASER_CODE", registered.Tenderee.Value),
                    ("PURCHASER_ROLE", Purchaser),
                    .. Price(facts.TermsOf(plan.Id).Ceiling, "PROGRAM_BUDGET", "BUDGET_CURRENCY", "UNIT_BUDGET"),
                    ("PURCHASER_MODE", ProcurementMethodCodes.National(facts.Registered)),
                    ("PURCHASER_ORGANIZE_FORM", particulars?.IsCentral is { } isCentral ? isCentral ? "1" : "2" : null),
                    ("PURCHASER_CONTENT", $"{Name} {plan.Name}"),
                    ("PURCHASER_AGENCY_NAME", facts.NameOf(agency, at)), ("PURCHASER_AGENCY_CODE", agency.Value),
                    ("PURCHASER_AGENCY_ROLE", registered.Agency is null ? Purchaser : PurchasingAgency),
                    ("TRA_PLACE_CODE", centre.Division), ("CREATE_TIME", Time(registered.At)),
                ]);
        }
    }

    public void Amend(DocumentsAmended e, ScheduleRecord before) =>
        ReportCorrection(e.At, $"{facts.Schedule!.Number}", $"{Name} 更正公告", $"{e.Explanation}\n{Content()}", Codes);

    /// <summary>
    /// Does nothing, because the national data standard has no table for bid openings in government procurement.
    /// </summary>
    public void Open(OpeningConfirmed e)
    {
    }

    /// <summary>Does nothing: the result is reported at the award.</summary>
    public void Rank(CandidatesPublished e)
    {
    }

    public void Withdraw(ResultWithdrawn e) =>
        ReportCorrection(e.At, $"withdrawn {e.Lot} {Time(e.At)}", $"{TitleOf(e.Lot)} 结果更正公告", "撤回已公布的结果，重新评审。", tender.CodeOf(e.Lot)?.Value);

    public void Award(LotAwarded e)
    {
        var winner = facts.NameOf(e.Winner, e.At);
        messages.Put(
            "PURCHASE_RESULT", e.Lot, "", e.At, TitleOf(e.Lot),
            [
                .. LotFields(e.Lot), ("WIN_BID_BULLETIN_TITLE", TruncateTitle($"{TitleOf(e.Lot)} 中标结果公告")),
                ("WIN_BID_BULLETIN_CONTENT",
                    $"中标供应商：{winner}，中标金额 {BidPriceFormatter.Of(facts.TermsOf(e.Lot), e.Price)}"),
                ("WINNINGBIDDER_NAME", winner), ("WINNINGBIDDER_TYPE", "2"), ("WINNINGBIDDER_CODE", e.Winner.Value),
                .. facts.RateOf(e.Lot, e.Price) is { } rate
                    ? [("WIN_BID_RATE", rate)] : Amount(e.Price, "WIN_BID_PRICE", "CURRENCY_CODE", "PRICE_UNIT"),
            ]);
    }

    public void PassOver(CandidatePassedOver e)
    {
        messages.Delete("PURCHASE_CONTRACT", e.Lot, e.At);
        messages.Delete("PURCHASE_RESULT", e.Lot, e.At);
    }

    public void Sign(LotId lot, DateOnly day, Money price, DateTimeOffset at)
    {
        var award = facts.Awards[lot];
        messages.Put(
            "PURCHASE_CONTRACT", lot, "", at, TitleOf(lot),
            [
                .. LotFields(lot), ("CONTRACT_NAME", $"{TitleOf(lot)} 合同"),
                ("PURCHASER_NAME", facts.NameOf(facts.Registered.Tenderee, at)),
                ("PURCHASER_CODE", facts.Registered.Tenderee.Value),
                ("LEGAL_ROLE", Purchaser), ("SUPPLIER_NAME", facts.NameOf(award.Winner, at)), ("SUPPLIER_CODE", award.Winner.Value),
                .. Price(price, "CONTRACT_AMOUNT", "CURRENCY_CODE", "PRICE_UNIT"), ("SIGNING_TIME", Time(BeijingDay.StartOf(day))),
                ("REGION_CODE", Regions.Of(facts.Registered.Tenderee) ?? centre.Division),
            ]);
    }

    public void Fail(LotFailed e) =>
        ReportCorrection(e.At, $"failed {e.Lot}", $"{TitleOf(e.Lot)} 终止公告", $"依据 {e.Article}，本采购包废标。", tender.CodeOf(e.Lot)?.Value);

    private void ReportCorrection(DateTimeOffset at, string discriminator, string title, string content, string? codes) => messages.Put(
        "PURCHASE_CHANGE", null, discriminator, at, title,
        [
            .. Project, ("UNIFIED_DEAL_CODE", codes), ("TERMINATION_BULLETIN_TITLE", TruncateTitle(title)),
            ("TERMINATION_BULLETIN_CONTENT", content), ("MODIFICATION_START_TIME", Time(at)), ("URL", PageUrl),
        ]);

    private string Content() => string.Join("\n",
    [
        .. facts.Registered.Lots.Select(plan =>
            $"采购包 {plan.Id} {plan.Name}：最高限价 {facts.TermsOf(plan.Id).Ceiling} 元{facts.OptionsOf(plan.Id)}"),
        $"投标截止时间：{FormatProseTime(facts.Schedule!.Deadline)}",
        .. facts.Particulars is { } particulars ? [$"投标人资格条件：{particulars.Qualification}"] : Array.Empty<string>(),
    ]);

    private (string, string?)[] LotFields(LotId lot) => [.. Project, ("PURCHASE_SECTION_CODE", lot.Value), ("UNIFIED_DEAL_CODE", tender.CodeOf(lot)?.Value)];

    private string TitleOf(LotId lot) => $"{Name} {facts.PlanOf(lot).Name}";

    /// <summary>Truncates a title to the standard's limit of 200 characters.</summary>
    private static string TruncateTitle(string text) => text.Length <= 200 ? text : text[..200];

    private static (string, string?)[] Price(Money price, string amount, string currency, string unit) =>
        [("PRICE_FORM_CODE", "1"), .. Amount(price, amount, currency, unit)];

    private static (string, string?)[] Amount(Money amount, string name, string currency, string unit) =>
        [(name, Yuan(amount)), (currency, "156"), (unit, "0")];
}
