using System.Collections.Frozen;

namespace Trading.Grains.Law;

/// <summary>The moments between which clocks run, in words.</summary>
public static class LawEvents
{
    private static readonly FrozenDictionary<string, (string Zh, string En)> Words = new Dictionary<string, (string, string)>
    {
        ["documents_offered"] = ("招标文件开始发出", "the first offer of the documents"),
        ["documents_closed"] = ("招标文件停止发出", "the end of the documents' offer"),
        ["notice_published"] = ("公告发布", "the publication of the notice"),
        ["notice_ended"] = ("公告期限届满", "the end of the notice"),
        ["bid_deadline"] = ("投标截止", "the bid deadline"),
        ["clarification_issued"] = ("发出影响投标的澄清或者修改", "a change that affects the bids"),
        ["question_asked"] = ("提出疑问", "a question"),
        ["question_answered"] = ("答复疑问", "the answer to the question"),
        ["objection_raised"] = ("提出书面异议（质疑）", "the written objection"),
        ["objection_answered"] = ("答复书面异议（质疑）", "the answer to the objection"),
        ["step_ended"] = ("采购环节结束", "the end of a step"),
        ["bid_withdrawn"] = ("撤回投标", "the withdrawal of a bid"),
        ["evaluation_ended"] = ("评审结束", "the end of the review"),
        ["report_received"] = ("采购人（招标人）收到评审报告", "the receipt of the evaluation report"),
        ["publicity_started"] = ("结果（候选人）开始公示", "the publication of the result"),
        ["publicity_ended"] = ("结果（候选人）公示期满", "the end of that publicity"),
        ["winner_determined"] = ("确定中标人", "the choice of the winner"),
        ["written_report_noted"] = ("提交书面报告", "the written report to the authority"),
        ["report_submitted"] = ("提交书面报告", "the written report to the authority"),
        ["lot_awarded"] = ("发出中标通知书", "the award notice"),
        ["award_notified"] = ("发出中标通知书", "the award notice"),
        ["lot_failed"] = ("标段流标（废标）", "the failure of the lot"),
        ["contract_signed"] = ("签订合同", "the signature of the contract"),
        ["bond_refunded"] = ("退还保证金", "the refund of the bond"),
        ["contract_published"] = ("公告合同", "the publication of the contract"),
        ["contract_filed"] = ("合同副本备案", "the filing of the contract"),
        ["delivered"] = ("交付货物、工程或者服务", "the delivery"),
        ["paid"] = ("支付款项", "the payment"),
        ["year_ended"] = ("年度终了", "the end of the year"),
        ["arrears_published"] = ("公示逾期未付款项", "the publication of what is overdue"),
        ["source_published"] = ("单一来源开始公示", "the publication of the single source"),
        ["source_publicity_ended"] = ("单一来源公示期满", "the end of that publicity"),
        ["source_argued"] = ("对异议补充论证", "the new argument on an objection"),
        ["answer_time_ended"] = ("答复期满", "the end of the time to answer"),
        ["matter_known"] = ("知道或者应当知道", "the day on which the matter was known"),
        ["complaint_lodged"] = ("提起投诉", "the complaint"),
        ["complaint_received"] = ("收到投诉书", "the receipt of the complaint"),
        ["complaint_taken_up"] = ("决定是否受理", "the decision to take the complaint up"),
        ["copies_sent"] = ("发送投诉书副本", "the copies of the complaint"),
        ["reply_made"] = ("被投诉人说明", "the reply to the complaint"),
        ["complaint_decided"] = ("作出处理决定", "the decision on the complaint"),
        ["decision_served"] = ("收到处理决定", "the service of the decision"),
        ["review_asked"] = ("申请行政复议", "the request for review"),
        ["stop_ordered"] = ("责令暂停", "the order to stop"),
        ["stop_lifted"] = ("恢复采购活动", "the end of the stop"),
        ["announced"] = ("发布公告", "the announcement"),
        ["listing_started"] = ("挂牌开始", "the start of the listing"),
        ["listing_ended"] = ("挂牌结束", "the end of the listing"),
        ["asset_sold"] = ("成交", "the sale"),
        ["letter_signed"] = ("签署成交确认书", "the letter of confirmation"),
        ["auction_over"] = ("竞价结束", "the end of the auction"),
        ["deposits_returned"] = ("退还竞买保证金", "the return of the deposits"),
        ["selection_approved"] = ("选取公告发布", "the notice of the selection"),
        ["entries_closed"] = ("报名截止", "the close of entries"),
        ["agency_reviewed"] = ("机构通过审核", "the review of the agency"),
        ["agency_admitted"] = ("机构入驻", "the admission of the agency"),
        ["agency_selected"] = ("选取结果公布", "the result of the selection"),
        ["complaint"] = ("对选取结果提出异议", "the complaint about the result"),
        ["contract_recorded"] = ("业主登记合同", "the owner's record of the contract"),
        ["contract_confirmed"] = ("视为放弃中选", "the selection lapsing without the agency's word"),
        ["service_reported"] = ("机构报告服务完成", "the report that the service is done"),
        ["service_rated"] = ("默认好评", "the rating by default"),
        ["shortlist_told"] = ("发出入围通知书", "the notice of entry"),
        ["agreement_signed"] = ("签订框架协议", "the signature of the agreement"),
        ["agreement_filed"] = ("框架协议副本备案", "the filing of the agreement"),
        ["purchasers_told"] = ("将入围信息告知采购人", "the word to the purchasers"),
        ["application_received"] = ("收到加入申请", "the receipt of the application"),
        ["application_answered"] = ("完成审核", "the answer to the application"),
        ["application_approved"] = ("审核通过", "the approval of the application"),
        ["entry_published"] = ("发布入围结果公告", "the publication of the entry"),
        ["exit_asked"] = ("收到退出申请", "the request to leave"),
        ["exit_published"] = ("发布退出公告", "the publication of the exit"),
        ["supplier_chosen"] = ("确定第二阶段成交供应商", "the choice of the supplier"),
        ["result_published"] = ("发布成交结果公告", "the publication of the result"),
        ["outsider_chosen"] = ("确定非入围供应商成交", "the choice of the outsider"),
        ["organiser_told"] = ("抄送征集人", "the word to the organiser"),
        ["term_ended"] = ("框架协议有效期满", "the end of the term"),
        ["summary_published"] = ("发布成交结果汇总公告", "the publication of the summary"),
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Where responses are handed in and no bids are tendered.</summary>
    private static readonly FrozenDictionary<string, (string Zh, string En)> OfResponses = new Dictionary<string, (string, string)>
    {
        ["documents_offered"] = ("采购文件发出", "the issue of the documents"),
        ["documents_closed"] = ("采购文件停止发出", "the end of the documents' offer"),
        ["bid_deadline"] = ("响应文件提交截止", "the deadline of responses"),
        ["clarification_issued"] = ("发出影响响应文件的澄清或者修改", "a change that affects the responses"),
        ["report_received"] = ("采购人收到评审报告", "the receipt of the report"),
        ["publicity_started"] = ("公告成交结果", "the publication of the result"),
        ["publicity_ended"] = ("成交结果公告期满", "the end of the notice of the result"),
        ["winner_determined"] = ("确定成交供应商", "the choice of the winner"),
        ["award_notified"] = ("发出成交通知书", "the award notice"),
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>The moment as a noun.</summary>
    public static (string Zh, string En) Of(string moment, bool isTender) =>
        !isTender && OfResponses.TryGetValue(moment, out var response) ? response
        : Words.TryGetValue(moment, out var words) ? words
        : throw new ArgumentException($"No words are known for {moment}.", nameof(moment));
}
