using System.Collections.Immutable;

namespace Trading.Grains.Records;

/// <summary>
/// Verifies a published archive offline, using only its contents. <c>trading verify</c>, the demo and the tests all use
/// it. Check numbers are permanent; docs/reference/checks.md lists what each check proves.
/// </summary>
public static class ArchiveVerifier
{
    /// <summary>All checks of a tender's archive, in order.</summary>
    public static ImmutableArray<ArchiveCheck<TenderArchive>> Checks { get; } =
    [
        .. CommonArchiveChecks.Of<TenderArchive>(),
        ReplayCheck(13, "registration", "登记符合规则", "the registration follows the rules"),
        ReplayCheck(14, "hand-overs", "三部门移交有签名，无人兼任", "hand-overs between the centre's departments are signed, and nobody acted for two departments"),
        ReplayCheck(15, "notice", "公告：签名、开标规则、法定期限", "the tender notice's bid opening policy and schedule are signed and meet the statutory time limits"),
        new(16, "documents", "招标文件与公告摘要一致", "the tender documents match the digests in the tender notice", BiddingArchiveChecks.DocumentsMatchNotices),
        ReplayCheck(
            17,
            "submissions",
            "递交：签名、密封文件头、开标规则一致",
            "each bid submission has a valid signature, file header and version, and matches the bid opening policy"),
        ReplayCheck(18, "withdrawals", "撤回由投标人签名，在截止前", "each withdrawal was signed by its bidder before the deadline"),
        new(19, "deadline", "截止后无递交、替换或撤回", "no bid was submitted or withdrawn at or after the deadline", BiddingArchiveChecks.NoneAfterTheDeadline),
        new(20, "versions-rise", "开启的是每个投标人的最后版本", "only the latest version of each bid was opened", BiddingArchiveChecks.VersionsRise),
        ReplayCheck(21, "live-set", "有效投标清单可重算", "the list of bids frozen at the deadline matches the recorded submissions"),
        ReplayCheck(22, "live-set-signed", "保管人签署有效投标清单", "key custodians signed the list of bids that was frozen at the deadline"),
        new(23, "three-bids", "开标时不少于三个投标人", "there were at least three bids at the bid opening", BiddingArchiveChecks.EnoughBids),
        ReplayCheck(
            24,
            "opening-began",
            "达到法定人数后按时开标，本场开标的公钥已公布",
            "the bid opening did not begin early, a quorum of key custodians had signed, and the session's public key was announced"),
        ReplayCheck(25, "releases", "投标人解密：本人签名，在时限内", "bidders signed the release of their bids for decryption within the decryption window"),
        ReplayCheck(26, "window", "延长与归责依规则", "extensions of the decryption window and decisions on responsibility for decryption failures follow the rules"),
        ReplayCheck(27, "window-closed", "解密截止书可重算", "the statement that closes the decryption window lists exactly the bidders that released their bids"),
        ReplayCheck(28, "window-shut", "法定人数签署解密截止", "a quorum of key custodians signed the statement that closes the decryption window"),
        ReplayCheck(29, "shares", "保管人在解密截止后解封", "key custodians released their key shares only after the decryption window closed"),
        ReplayCheck(30, "verdicts", "开标结论与归责依规则", "bid opening results, including responsibility for any failure to open, match the recorded evidence"),
        new(
            31, "verdicts-complete", "每个有效投标都有结论，摘要一致",
            "every bid listed at the deadline has an opening result whose digests match the submission",
            SealedBidChecks.EveryBidHasItsVerdict),
        new(32, "sealed-files", "密封文件即所递交的文件", "the sealed bid files in the archive are identical to those submitted", SealedBidChecks.FilesMatchSubmissions),
        new(33, "opened-again", "密封文件重新开启，内容与公布一致", "the sealed files decrypt to the published contents", SealedBidChecks.FilesDecryptAsRecorded),
        new(
            34, "releases-match", "解密内容与所签摘要一致",
            "the decryption secrets and key shares match the digests that the bidders and key custodians signed",
            SealedBidChecks.ReleasesMatchSecrets),
        ReplayCheck(
            35,
            "draw-acts",
            "抽取：承诺、信封、揭示",
            "the parties to the draw committed to, submitted and revealed their secret random values in accordance with the rules"),
        new(
            36, "coefficient", "系数可重算",
            "the benchmark price coefficient can be recomputed from the secret random values that the parties revealed",
            LotDrawChecks.VerifyCoefficient),
        ReplayCheck(37, "objections", "开标异议均已答复", "objections at the bid opening were raised and answered in accordance with the rules"),
        ReplayCheck(38, "opening-confirmed", "开标记录经主持人与见证确认", "the host of the bid opening and the attestation officer signed the opening record"),
        // Numbers 39 to 41 are unused: the features that they checked were never released.
        new(
            42, "price-scores", "价格得分可重算",
            "the price scores can be recomputed from the bid prices, the evaluation method and any drawn coefficient",
            AwardArchiveChecks.VerifyPriceScores),
        new(43, "ranking", "排名可重算", "the bids' total points and ranking can be recomputed from the recorded scores", AwardArchiveChecks.VerifyRanking),
        ExtendedReplayCheck(
            44, "candidates", "候选人与公示期合法",
            "the award candidates are the top-ranked bidders, and their public notice began on time and ran for the required period",
            AwardArchiveChecks.VerifyCandidates),
        ReplayCheck(45, "award-signed", "中标由招标人签名", "the tenderee signed the award"),
        new(46, "award", "中标人、价格与公示一致", "the award is consistent with the ranking and with the winning bidder's final price", AwardArchiveChecks.VerifyAward),
        ReplayCheck(47, "closed", "见证部门归档", "the attestation department archived the tender"),
        new(48, "replay", "重放事件得到归档状态", "the recorded events show that every lot of the tender was closed and archived", HashChainChecks.ReplayEndsClosed),
        new(
            49, "failures-proved", "因文件自身问题未开启的，可重新验证",
            "each bid opening failure attributed to a defective bid file can be reproduced",
            SealedBidChecks.FailuresAreProved),
        new(
            50, "sheets-counted", "评分表份数与公布的评分一致",
            "the number of signed score sheets matches the number of published sets of scores",
            AwardArchiveChecks.VerifyScoreSheetCount),
        new(51, "places", "档案中没有来历不明的文件", "the archive contains no unexpected files", ArchiveManifestChecks.HasNoUnexpectedFiles),
        ExtendedReplayCheck(
            52, "custody", "保管人在截止前验证密钥，可重做",
            "key custodians proved possession of their keys before the deadline, and these key tests can be reproduced",
            CustodyChecks.ReproduceTestEnvelopes),
        ReplayCheck(53, "enquiries", "提问、书面异议与答疑依规则", "questions, written objections and their answers follow the rules"),
        ReplayCheck(
            54,
            "committee-seats",
            "评委回避、推选组长与更换依规则",
            "evaluation committee members' conflict-of-interest declarations, election of a chair and replacements follow the rules"),
        ExtendedReplayCheck(
            55, "review", "否决投标有依据、过半数并经澄清",
            "bids were rejected only on listed grounds, by a majority of the evaluation committee, after the bidder had a chance to clarify",
            BidderAttachmentChecks.FilesArePresent),
        ExtendedReplayCheck(
            56, "closed-sheets", "评分表先密封承诺，后一并开启，与公布的评分一致",
            "all score sheets were sealed before any was opened, and they match the published scores",
            ScoreSheetArchiveChecks.MatchPublishedScores),
        ReplayCheck(
            57,
            "report",
            "评标报告可重算并经全体评委签署",
            "the evaluation report matches the recorded evaluation, and each committee member's signature or refusal to sign is recorded"),
        new(
            58, "objective-marks", "客观分由开标一览表算出，各评委一致",
            "objective scores can be recomputed from the bid summary forms and are the same for all evaluation committee members",
            ScoreSheetArchiveChecks.VerifyObjectiveScores),
        new(
            59, "clearing", "清标报告可重做",
            "the bid check reports can be reproduced from the tender's bill of quantities and the bids",
            BidCheckReportVerifier.ReproduceReports) { Types = ["bids_cleared"] },
        new(60, "ties", "并列的先后经公开抽取或者书面决定", "ties were broken by a public draw or a written decision", AwardArchiveChecks.TiesAreSettled),
        ReplayCheck(61, "qualifications", "采购人在评标之前审查投标人资格", "the purchaser checked the bidders' qualifications before the evaluation committee was formed"),
        ExtendedReplayCheck(
            62, "second-envelopes", "双信封：只开启了通过第一信封者的报价",
            "price envelopes were opened only for bidders that passed the first-envelope (technical) evaluation",
            AwardArchiveChecks.PricesStayedSealed),
        new(63, "calendars", CalendarChecks.Chinese, CalendarChecks.English, CalendarChecks.CompareWithBuiltIn),
        ExtendedReplayCheck(
            64, "stops", "暂停期间只有依法照常进行的活动", "no activity took place while a suspension prohibited it",
            SuspensionChecks.SuspensionsWereRespected),
        ExtendedReplayCheck(
            65, "contract", "合同由双方签署，与中标结果的差异均有理由",
            "the tenderee and the winning bidder signed the same contract, and a reason is recorded for each difference from the bid",
            AwardArchiveChecks.ContractIsPresent),
        new(
            66, "rulings", "投诉处理决定由监督部门作出并公开，依此办理的活动在档案中",
            "the supervisory authority made and published the complaint decisions, and the resulting actions are archived",
            ComplaintRulingChecks.VerifyRulings),
        new(
            67, "consortia", "共同投标协议即密封在投标文件里的协议，成员的证书有效",
            "consortium agreements match the sealed bids and have valid certificates",
            ConsortiumChecks.AgreementsMatchSealedBids),
        ExtendedReplayCheck(68, "talks", "谈判机会平等，最后报价先密封后一并开启", "suppliers had equal chances to negotiate, and final offers were sealed before the deadline",
            NegotiationChecks.OffersMatchCommitments),
        ReplayCheck(
            69,
            "single-source",
            "单一来源的理由、公示、异议和批准依规则",
            "the use of single-source procurement was justified, announced and approved in accordance with the rules"),
        ExtendedReplayCheck(
            70, "invitations", "受邀名单在公告和抽取之前锁定，只有受邀者投标",
            "the list of invitees was finalised before any draw and before the tender notice, and only invitees submitted bids",
            InvitationChecks.OnlyInviteesBid),
        ExtendedReplayCheck(71, "shortlist", "合格或者入围名单由审查和排名得出", "the shortlist of suppliers matches the results of the review and the ranking",
            InvitationChecks.DescribeShortlists),
        new(
            72, "blind-order", "暗标逐项排序可由事先承诺的密钥重算",
            "the order of bids for each blind scoring item can be recomputed from a key whose hash was recorded before the draw",
            BlindBidOrderChecks.VerifyOrders),
    ];

    /// <summary>Runs all checks of an archive of any kind, and yields each result as soon as it is available.</summary>
    public static IAsyncEnumerable<ArchiveCheckResult> VerifyAsync(PublishedRecord record) => record switch
    {
        TenderArchive tender => CommonArchiveChecks.RunAsync(tender, Checks),
        ExpertDrawArchive draw => CommonArchiveChecks.RunAsync(draw, DrawArchiveVerifier.Checks),
        SelectionArchive selection => CommonArchiveChecks.RunAsync(selection, SelectionArchiveVerifier.Checks),
        AuctionArchive auction => CommonArchiveChecks.RunAsync(auction, AuctionArchiveVerifier.Checks),
        ContractArchive contract => CommonArchiveChecks.RunAsync(contract, ContractArchiveVerifier.Checks),
        FrameworkArchive framework => CommonArchiveChecks.RunAsync(framework, FrameworkArchiveVerifier.Checks),
        _ => throw new ArgumentOutOfRangeException(nameof(record), record, "The archive is of an unknown kind."),
    };

    private static ArchiveCheck<TenderArchive> ReplayCheck(int number, string id, string chinese, string english) =>
        CommonArchiveChecks.CreateReplayCheck<TenderArchive>(number, id, chinese, english);

    private static ArchiveCheck<TenderArchive> ExtendedReplayCheck(
        int number, string id, string chinese, string english, Func<TenderArchive, string> run) =>
        CommonArchiveChecks.CreateExtendedReplayCheck(number, id, chinese, english, run);
}
