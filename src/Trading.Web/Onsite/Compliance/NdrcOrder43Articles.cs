using static Trading.Web.Onsite.Compliance.RegulationArticle;

namespace Trading.Web.Onsite.Compliance;

/// <summary>
/// The articles of NDRC Order 43, on the on-site management of tendering at trading centres (公共资源交易中心招标投标现场管理暂行办法). The
/// alert types of articles 27 to 36 come from the rule pack.
/// </summary>
internal static class NdrcOrder43Articles
{
    private static readonly ManualDuty ManualReferralDuty = new(
        new(
            "推送只到监督部门在本平台的待办；它自己的系统要另行告知。",
            "Referrals reach only the authority's inbox on this platform; its own system must be notified separately."),
        "Cards:Receivers");

    public static NdrcRegulation Whole { get; } = new(
        43, new("公共资源交易中心招标投标现场管理暂行办法（发改委令第43号）", "On-site management of tendering in trading centres (NDRC Order 43)"), 47,
        [
            Of(
                7,
                "识别身份、控制权限、加密，交易信息真实完整、可以追溯。",
                "Authentication, access control and encryption keep transaction data authentic, complete and traceable.",
                "EndpointRoleTests PublicLogTests") with
            {
                Public = "party_registered record_closed", Page = "/check",
                ByHand = [CreateManualDuty("病毒防范：平台不扫描上传的文件。", "Virus protection: the platform does not scan uploaded files.")],
            },
            Of(8, "场所分区管理，设置进入权限。", "The premises are divided into zones with controlled access.", "EntryControlRulesTests EntryControlTests") with
            {
                Restricted = "seat_added seats_booked entry_noted",
                ByHand =
                [
                    CreateManualDuty(
                        "物理边界与门禁：平台给出当日的入场名单，不开关门。",
                        "Physical barriers and locks: the platform produces the daily entry list but does not operate doors.")
                ],
            },
            Of(
                9,
                "登记项目、发布公告、查询信息；鼓励提供机器问答。",
                "Project registration, notices and information search; automated question answering is encouraged.",
                "PortalPagesTests EmbeddedHelpTests") with
            {
                Public = "tender_registered tender_published", Page = "/help",
            },
            Of(
                10,
                "解密、公布投标人名单、展示开标信息、确认结果。",
                "Bids are decrypted, bidders are announced, and the opening results are displayed and confirmed.",
                "OpeningScenarioTests") with
            {
                Public = "opening_began bids_opened opening_confirmed", Page = "/records",
            },
            Of(
                11,
                "随机抽取专家；通知时不透露项目、场地和其他成员；名单保密。",
                "Experts are drawn at random and their names stay secret. Invitations do not reveal the tender, room or other members.",
                "DrawScenarioTests DrawnNamesTests") with
            {
                Public = "draw_opened places_drawn", Page = "/draws",
            },
            Of(
                12,
                "评标区封闭管理，验证身份；参与远程异地评标。",
                "The evaluation area is closed and identities are verified; centres take part in remote evaluation.",
                "EntryControlTests SeatPageTests RemoteBookingRulesTests") with
            {
                Restricted = "person_admitted device_locked guest_arrival_noted",
                ByHand =
                [
                    CreateManualDuty("见证人员当面核对本人与身份证。", "The attestation officer checks each identity card in person."),
                    CreateManualDuty(
                        "与使用其他系统的交易中心协同：国家技术标准的接口尚未接入。",
                        "Working with centres that run another system: the national standard's interfaces are not built in."),
                ],
            },
            Of(
                13,
                "暗标：格式统一，隐藏特征，按评分项随机排序和编号。",
                "Blind scoring: a uniform format, no identifying features, and random ordering and numbering for each criterion.",
                "BlindItemScoringTests BlindItemScoringScenarioTests BidAnonymityCheckTests") with
            {
                Public = "blind_key_committed blind_seed_drawn", Restricted = "page_covered",
                ByHand =
                [
                    CreateManualDuty(
                        "名称在加密前查找；留在文字和图片里的，以及版式，由评委发现后遮盖该页。",
                        "Bids are searched for names before sealing. If members find identifying text, images or layout, they have the page masked.")
                ],
            },
            Of(14, "以模型解析文件和响应度，供专家参考。", "A model reads documents and bids, for experts to consider.", "VerifiedModelAnswerTests AssistScenarioTests") with
            {
                Restricted = "model_answer_kept",
                ByHand = [CreateManualDuty("没有接入模型：评委使用系统查找，自行阅读。", "No model is connected: members search and read the bids themselves.", "Assist:Url")],
            },
            Of(
                15,
                "为监督、公安、纪检监察和审计机关调查取证提供支持。",
                "The centre supports investigations by supervisory authorities, police, discipline inspectors and auditors.",
                "AuthorityCaseRulesTests DossierScenarioTests") with { Restricted = "case_opened case_closed" },
            Of(16, "数字证书跨区域、跨平台互认。", "Certificates of other regions and platforms are accepted.", "CertificateTests RegistrationScenarioTests") with
            {
                Public = "certificate_added", Page = "/connector",
                ByHand =
                [
                    CreateManualDuty(
                        "其他地区的 CA 由管理员逐个加入信任名单：国家网络共享证书的接口尚未接入。",
                        "An administrator adds each CA of another region: the national interface for shared certificates is not built in.")
                ],
            },
            Of(
                17,
                "校验招标人和代理机构填写的信息。",
                "Information entered by tenderees and agencies is validated.",
                "DraftChecksTests TendereeFindingsTests") with { Public = "particulars_stated" },
            Of(
                18,
                "对接审批监管平台、信用平台和监督部门的系统。",
                "Integration with the approval platform, the credit platform and the authorities' systems.",
                "ExchangeScenarioTests ExchangeOutboxTests") with
            {
                Public = "code_assigned messages_answered", Restricted = "push_received",
                ByHand =
                [
                    CreateManualDuty(
                        "投资项目在线审批监管平台没有对接：项目代码只校验形式，由人工核对。",
                        "The approval platform is not connected: only the format of a project code is validated, and staff verify it manually."),
                    CreateManualDuty("报送数据由工作人员导出后转交。", "Staff export and forward the reports.", "Exchange:Url"),
                    ManualReferralDuty,
                ],
            },
            Of(
                19,
                "保存全过程的书面资料、电子数据和音视频。",
                "Documents, data and recordings of the whole process are retained.",
                "ArchiveVerifierTests") with
            {
                Public = "record_closed",
                Restricted = "volume_made",
                Page = "/records"
            },
            Of(
                20,
                "纸质招标投标：保存原件或者核对一致的复印件。",
                "For paper-based tenders, originals or verified copies are retained.",
                "DocumentFilingRulesTests FiledDocumentScenarioTests") with
            {
                Restricted = "paper_kept",
                ByHand = [CreateManualDuty("扫描、与原件核对、保管原件。", "Scanning documents, checking the scans and storing the originals.")],
            },
            Of(
                21,
                "保存从招标计划到合同、保证金和提醒的电子数据，连同人员、时间和网络地址。",
                "All data from the tender plan to the contract, deposits and reminders is retained, with the user, time and network address.",
                "OriginDisclosureRulesTests ProvenanceScenarioTests ContractScenarioTests LedgerTests") with
            {
                Public = "tender_published documents_amended candidates_published lot_awarded contract_signed", Page = "/tender-papers",
            },
            Of(
                22,
                "开标和评标全程录音录像。",
                "Openings and evaluations are recorded in full, with audio and video.",
                "RecordingGapTests SeatRecordingTests CameraFileImporterTests") with
            {
                Public = "recording_root_published", Restricted = "take_begun piece_kept piece_played",
                ByHand =
                [
                    CreateManualDuty(
                        "开标室和评标室的录像由中心自己的设备保存；平台只录工位。",
                        "The centre's own equipment stores room camera footage; the platform records only the seats.",
                        "Recordings:Inbox")
                ],
            },
            Of(
                23,
                "三十日内制作现场记录卷宗，至少保存十五年。",
                "A dossier is compiled within 30 days and retained for at least 15 years.",
                "DossierRulesTests DossierScenarioTests") with
            {
                Restricted = "dossier_begun volume_made volume_countersigned"
            },
            Of(
                24,
                "有关机关依法查看、复制卷宗。",
                "Authorities may read and copy a dossier.",
                "AuthorityCaseRulesTests DossierScenarioTests") with { Restricted = "case_opened dossier_looked_at" },
            Of(
                25,
                "鼓励自动命名、归类和生成卷宗。",
                "Automatic naming, classification and compilation of dossiers is encouraged.",
                "DossierScenarioTests OnsiteScenarioTests") with { Restricted = "volume_made" },
            Of(
                26,
                "提醒可能扰乱秩序的行为。",
                "The centre issues reminders about potentially disruptive conduct.",
                "AlertRulesTests AlertScenarioTests") with { Page = "/cards/totals" },
            Of(27, "提醒招标人。", "Reminders to the tenderee.", "TendereeFindingsTests FindingScenarioTests"),
            Of(28, "提醒招标代理机构。", "Reminders to the agency.", "TendereeFindingsTests FindingScenarioTests"),
            Of(
                29,
                "向评标委员会提示投标人的异常，不干预独立评审。",
                "The committee is alerted to bidder anomalies without interference in its independent evaluation.",
                "BidderFindingsTests FindingScenarioTests"),
            Of(
                30,
                "提醒评标委员会成员，并通报专家库组建单位。",
                "Reminders to committee members, copied to the body that runs the expert pool.",
                "EntryControlTests AlertScenarioTests") with { Restricted = "card_taken_to_pool" },
            Of(
                31,
                "提醒同步推送行政监督部门。",
                "Reminders are forwarded to the supervisory authority at the same time.",
                "AlertRulesTests AlertScenarioTests") with
            {
                Restricted = "card_pushed push_received",
                ByHand = [ManualReferralDuty]
            },
            Of(
                32,
                "分析交易信息，发现涉嫌违法的予以报告。",
                "Transaction data is analysed, and suspected violations are reported.",
                "FindingRegisterTests SupervisionWarningTests") with
            {
                Restricted = "comparison_kept",
                Page = "/cards/totals"
            },
            Of(33, "报告招标文件中的违法线索。", "Suspected violations in tender documents are reported.", "TendereeFindingsTests FindingScenarioTests"),
            Of(34, "报告招标代理机构的违法线索。", "Suspected violations by agencies are reported.", "EntryControlTests AlertScenarioTests"),
            Of(35, "报告投标人的违法线索。", "Suspected violations by bidders are reported.", "BidderFindingsTests FindingScenarioTests"),
            Of(36, "报告评标委员会成员的违法线索。", "Suspected violations by committee members are reported.", "AlertRulesTests AlertScenarioTests"),
            Of(
                37,
                "线索在十个工作日内报告。",
                "A suspected violation is reported within ten working days.",
                "AlertRulesTests AlertScenarioTests") with { Restricted = "clue_reported" },
            Of(
                38,
                "严重的线索连同暂停建议及时报告；责令暂停的，停止服务。",
                "A serious suspected violation is reported promptly with a recommendation to suspend; services stop if suspension is ordered.",
                "AlertRulesTests SuspensionPerCommandTests SuspensionScenarioTests AuctionSuspensionTests") with
            {
                Public = "stop_ordered stop_lifted auction_stopped", Restricted = "stop_proposed",
            },
        ],
        new("总则、法律责任和附则，不是软件能办理的事。", "general provisions, legal liability and supplementary provisions, which software cannot implement."));
}
