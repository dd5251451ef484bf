using static Trading.Web.Onsite.Compliance.RegulationArticle;

namespace Trading.Web.Onsite.Compliance;

/// <summary>The articles of NDRC Order 44, on credit management in tendering (招标投标领域信用管理暂行办法).</summary>
internal static class NdrcOrder44Articles
{
    public static NdrcRegulation Whole { get; } = new(
        44, new("招标投标领域信用管理暂行办法（发改委令第44号）", "Credit management in tendering (NDRC Order 44)"), 37,
        [
            Of(8, "平台提供公共信用信息查询。", "The platform provides public credit checks.", "CreditScenarioTests HttpCreditSourceTests") with
            {
                Public = "credit_list_loaded", Page = "/credit",
                ByHand = [CreateManualDuty("工作人员每日载入名单，或者在“信用中国”网站查询。", "Staff load the lists daily or search the Credit China website.", "Credit:Url")],
            },
            Of(
                9,
                "招标人和评标委员会查询投标人；被禁止的予以否决，查询情况随报告提交。",
                "The tenderee and committee check bidders' credit. Banned bidders are rejected, and the results accompany the report.",
                "CreditCheckRulesTests BidderCreditCheckServiceTests") with
            {
                Public = "written_report_noted", Restricted = "credit_looked_up",
            },
            Of(10, "委托招标代理机构之前查询其信用。", "An agency's credit is checked before it is engaged.", "CreditUseTests") with
            {
                ByHand = [CreateManualDuty("别处作出的禁止代理处罚，由招标人在“信用中国”网站查询。", "The tenderee searches Credit China for bans imposed elsewhere.", "Credit:Url")],
            },
            Of(11, "聘任评标专家时核验其信用。", "An expert's credit is checked on appointment.", "CreditUseTests") with
            {
                Restricted = "experts_approved",
                ByHand =
                [
                    CreateManualDuty(
                        "见证人员查询后附上结果；平台标出没有核验的专家。",
                        "The attestation officer runs the check and attaches the result; the platform flags unchecked experts.")
                ],
            },
            Of(12, "被取消资格的专家调整出库，通报并公开。", "A disqualified expert is removed from the pool, and the removal is reported and published.", "CreditUseTests") with
            {
                Public = "expert_disqualified", Restricted = "unit_told", Page = "/experts/disqualified",
                ByHand = [CreateManualDuty("给推荐单位的通报由见证人员打印后寄出。", "The attestation officer prints the letter and sends it to the recommending organisation.")],
            },
            Of(
                13,
                "完成信用修复的信息不再使用。",
                "Entries are no longer used after credit repair.",
                "CreditRegisterTests") with { Public = "penalty_repaired", Page = "/credit" },
            Of(14, "信息有误的，向产生它的部门申诉。", "Appeals against incorrect information go to the authority that issued it.", "CreditRegisterTests") with
            {
                ByHand = [CreateManualDuty("对“信用中国”所载信息的申诉在该网站提出。", "Appeals against entries on Credit China are filed on that website.")],
            },
            Of(
                15,
                "信用信息不得泄露、篡改或者毁损。",
                "Credit data must not be leaked, altered or destroyed.",
                "CreditListParserTests PublicLogTests") with { Public = "credit_list_loaded" },
            Of(
                20,
                "地方不得自行对招标人、投标人、招标代理机构开展信用评价。",
                "Local authorities must not run their own credit ratings of tenderees, bidders or agencies.",
                "AgencyRulesTests"),
            Of(21, "招标文件载明的，可以应用公共信用评价结果。", "Public credit ratings may be used if the tender documents provide for it.", "CreditUseTests") with
            {
                ByHand = [CreateManualDuty("信用等级由投标人填报，评标委员会核对证明。", "The bidder declares its credit rating, and the committee checks the evidence.")],
            },
            Of(
                24,
                "信用评价结果不作为唯一条件，对各类企业一视同仁。",
                "A credit rating must not be the sole criterion, and applies equally to all types of company.",
                "CreditUseTests"),
        ],
        new(
            "规定的是主管部门、金融机构的职责，法律责任和附则；第 26 条允许的加权抽取没有采用。",
            "duties of authorities and banks, liability and commencement; the weighted draw that article 26 allows is not used."));
}
