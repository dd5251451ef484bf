using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The reasons for refusing an evaluation command, in order of precedence. The refusals in
/// <see cref="Tenders.TenderRefusal"/>, which cover the actor, timing and signature, are checked first. All are listed
/// in docs/reference/refusals.md.
/// </summary>
public static class EvaluationRefusal
{
    private const string CreditArticle = "招标投标领域信用管理暂行办法 第九条";

    private static readonly RefusalList Declare = new();

    // ---- Evaluation stage and timing
    public static readonly Refusal EvaluationStageOther = Declare.Conflict(
        "This action is not available at the evaluation's current stage.",
        "评标不在该操作的阶段。",
        "docs/concepts/procedure.md 评标",
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal MemberWithdrew = Declare.Conflict(
        "This member has withdrawn from the committee because of a conflict of interest.",
        "该评委已声明回避。",
        "招标投标法 第三十七条",
        advice: Next.ChangeMembers);

    public static readonly Refusal MemberNotPresent = Declare.Conflict(
        "Check in at your booked evaluation seat first. To work elsewhere, ask the attestation department or "
        + "the supervisor to record an exception.",
        "本次评标预约了工位：请先签到，或者请见证人员、监督人员登记不在工位评标。",
        "公共资源交易中心招标投标现场管理暂行办法 第十二条");

    // ---- Qualification check (资格审查)
    public static readonly Refusal QualificationsNotAsked = Declare.Conflict(
        "This step does not apply to a construction tender, where the evaluation committee reviews the bidders' "
        + "qualifications.",
        "工程建设项目的资格由评标委员会评审。",
        "招标投标法实施条例 第五十一条",
        advice: Next.SeeProjectPage);
    public static readonly Refusal QualificationsIncomplete = Declare.Invalid(
        "Record exactly one qualification result for each opened bid. If a bidder is not qualified, state which "
        + "requirement it fails.",
        "每个已开标的投标人都应当有且只有一个审查结论。",
        QualificationRules.TooFewQualified,
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal QualificationsAwaited = Declare.Conflict(
        "The purchaser or its agency must check the bidders' qualifications before the evaluation committee is "
        + "formed.",
        "采购人或者采购代理机构先审查投标人资格，再组建评标委员会。",
        QualificationRules.TooFewQualified,
        advice: Next.TendereeActsFirst);

    // ---- Re-evaluation (重新评审)
    public static readonly Refusal ContractSigned = Declare.Conflict(
        "The contract is signed. The result can change only after the authority cancels the contract or the parties "
        + "terminate it.",
        "合同已经签订：须先由监督部门撤销合同，或者由双方解除合同，才能改变中标结果。",
        "政府采购货物和服务招标投标管理办法 第六十七条；招标投标法实施条例 第八十一条",
        advice: Next.ReportToAuthority);
    public static readonly Refusal ReevaluationBaseless = Declare.Conflict(
        "Bids can be re-evaluated only in the cases listed by law. For any other problem, report to the authority and "
        + "repeat the procedure.",
        "只有法律规定的情形才能组织重新评审；有其他问题的，应当报告监督部门，依法重新招标或者采购。",
        "政府采购法实施条例 第四十四条；招标投标法实施条例 第八十一条",
        advice: Next.ReportToAuthority);
    public static readonly Refusal PricesKnown = Declare.Conflict(
        "The non-price part of the bids cannot be rescored after the prices are opened. If the evaluation is void, "
        + "run a new tender.",
        "报价信封已经在评分之后开启，第一信封不能重新评分；评审无效的，依法重新招标。",
        "招标投标法实施条例 第八十一条",
        advice: Next.ReportToAuthority);
    public static readonly Refusal ResultAnnounced = Declare.Conflict(
        "A published result can be re-evaluated only after an objection to it is answered or a complaint is decided.",
        "结果已经公示：须先答复对结果的异议，或者有投诉处理决定，才能重新评审。",
        "招标投标法实施条例 第五十四条、第六十一条",
        advice: Next.ReportToAuthority);
    public static readonly Refusal ReevaluationScopeInvalid = Declare.Invalid(
        "Choose what to re-evaluate: criteria scored by members, evaluated bids or the preliminary review. List "
        + "each only once. If supplier names are confidential, bids cannot be selected after the result is published.",
        "重新评审的范围须为评委打分的评分项、参加评审的投标或者初步评审，不得为空或者重复；供应商名单不公开的，结果公告后不能指定供应商。",
        EvaluationThresholdIds.PlatformDefault);
    public static readonly Refusal ReevaluationNotPartial = Declare.Invalid(
        "Leave the re-evaluation scope empty to repeat the whole evaluation. This is required if a new committee is "
        + "needed, the scope includes blind scoring, or the committee was formed before the system supported partial "
        + "re-evaluation.",
        "须另行组建评标委员会、涉及暗标评分或者按早期规则组建评标委员会的，只能全部重新评审：请不要限定范围。",
        EvaluationThresholdIds.PlatformDefault,
        releasedStatus: 409);
    public static readonly Refusal ReevaluationScopeBeyondCause = Declare.Invalid(
        "The re-evaluation scope must match its ground. A scoring error reopens only the scores, and an error "
        + "in the preliminary review reopens only that review.",
        "范围与所选情形不符：评分有误的只能重评评分，初步评审有误的只能重评初步评审。",
        "政府采购货物和服务招标投标管理办法 第六十四条",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal NotReopened = Declare.Conflict(
        "This score or review is outside the scope of the re-evaluation, so it cannot be changed.",
        "这一项不在本次重新评审的范围内，不能改变。",
        "政府采购货物和服务招标投标管理办法 第六十四条",
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal ReevaluationReportNotDue = Declare.Conflict(
        "No re-evaluation report is due. One is required only when a re-evaluation has changed the result and the "
        + "change has not been reported yet.",
        "没有因重新评审改变评标结果而尚未报告的事项。",
        "政府采购货物和服务招标投标管理办法 第六十四条",
        advice: Next.SeeProjectPage);
    public static readonly Refusal CommitteeNotSame = Declare.Conflict(
        "This re-evaluation must be carried out by the original committee.",
        "本次重新评审由原评标委员会进行，成员应当与原来一致。",
        "政府采购货物和服务招标投标管理办法 第六十四条",
        advice: Next.ChangeMembers);
    public static readonly Refusal CommitteeNotNew = Declare.Conflict(
        "This re-evaluation needs a new committee with none of the original members.",
        "本次重新评审须另行组建评标委员会，原成员不得参加。",
        "政府采购货物和服务招标投标管理办法 第六十七条",
        advice: Next.ChangeMembers);

    // ---- Committee formation, recusal, chair and replacement (组建, 回避, 组长, 更换)
    public static readonly Refusal LeaderMissing = Declare.Conflict(
        "The committee has not elected its leader.", "评标委员会尚未推举组长。", "评标委员会和评标方法暂行规定 第九条", advice: Next.MembersAct);
    public static readonly Refusal NotLeader = Declare.Forbidden(
        "Only the committee leader can perform this action.",
        "该操作由评标委员会组长办理。",
        "评标委员会和评标方法暂行规定 第九条",
        advice: Next.ChairActs);
    public static readonly Refusal AlreadyDeclared = Declare.Conflict(
        "This committee member has already declared whether they have a conflict of interest.",
        "该评委已作回避声明。",
        "招标投标法 第三十七条",
        advice: Next.AlreadyDone);
    public static readonly Refusal LeaderIsElected = Declare.Conflict(
        "The evaluation committee has already elected its leader.",
        "组长已经选出。",
        "评标委员会和评标方法暂行规定 第九条",
        advice: Next.DoneByAnother);
    public static readonly Refusal VotedAlready = Declare.Conflict(
        "You have already voted for this member as committee leader. If nobody has a majority once all members have "
        + "voted, another round follows.",
        "您已经推举了这位评委；全体评委推举之后没有人过半数的，再推举一轮。",
        "评标委员会和评标方法暂行规定 第九条",
        advice: Next.DoneByAnother);
    public static readonly Refusal RepresentativeCannotLead = Declare.Invalid(
        "The purchaser's representative cannot lead the committee.",
        "采购人代表不得担任组长。",
        "政府采购货物和服务招标投标管理办法 第四十五条（四）",
        advice: Next.CorrectEntries, releasedStatus: 409);

    // ---- Preliminary review and clarification (初步评审, 澄清)
    public static readonly Refusal BidUnknown = Declare.Invalid(
        "This bid is not under evaluation.", "该投标文件不在评审之列。", "招标投标法 第四十条");
    public static readonly Refusal GroundUnknown = Declare.Invalid(
        "A bid can be rejected only on a ground set out in the law or the tender documents.",
        "否决投标只能依据法律或者招标文件规定的评审项。",
        "招标投标法实施条例 第四十九条");
    public static readonly Refusal ReviewMatrixRequired = Declare.Conflict(
        "This tender requires each bid to be reviewed against each requirement. Sign the item-by-item review table "
        + "(API format review/2 or qualification/2).",
        "本项目要求对每份投标的每一项要求作出结论，请签署逐项评审表。",
        EvaluationThresholdIds.PlatformDefault);
    public static readonly Refusal ReviewMatrixDiffers = Declare.Conflict(
        "A signed review no longer matches the current requirements and bids. The reviewer must reload the "
        + "review table and sign again.",
        "所签的评审表与现在的评审项或者投标人不一致，请签署人刷新后重新签署。",
        EvaluationThresholdIds.PlatformDefault);
    public static readonly Refusal PassReasonMissing = Declare.Invalid(
        "You marked a bid as meeting a requirement despite a warning. Give your reason, then sign the review again.",
        "有提示的评审项，写明理由才能通过；请核对后重新签署。",
        EvaluationThresholdIds.PlatformDefault,
        releasedStatus: 409);
    public static readonly Refusal DeductionNotClaimed = Declare.Invalid(
        "The bidder did not claim this price deduction. Remove the entry about it from your review and sign again.",
        "该投标人没有申报此项价格扣除；请去掉这一项后重新签署评审表。",
        "财库〔2020〕46号 第十一条");
    public static readonly Refusal ClarificationUnknown = Declare.NotFound(
        "This bidder has no unanswered clarification request with this number.",
        "没有向该投标人提出此项澄清要求，或已经答复。",
        "招标投标法 第三十九条");
    public static readonly Refusal ClarificationOver = Declare.Conflict(
        "The deadline for answering this clarification request has passed.",
        "答复澄清的时间已过。",
        "招标投标法 第三十九条",
        advice: Next.TooLate);
    public static readonly Refusal AnswerFileUnusable = Declare.Invalid(
        "An attachment must be a PDF, OFD, image, Excel or Word file of at most 50 MB.",
        "附件须为 PDF、OFD、图片、Excel 或 Word 文件，每份不超过 50 MB。",
        "招标投标法 第三十九条",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal ClarificationTime = Declare.Invalid(
        "The time allowed for answering a clarification request must be at least 10 minutes (30 where government "
        + "procurement rules require it) and at most 7 days.",
        "答复澄清的时间不得少于 10 分钟（政府采购另有规定的为 30 分钟），不得超过 7 日。",
        "docs/concepts/procedure.md 澄清");
    public static readonly Refusal TooManyClarifications = Declare.Conflict(
        "The committee has reached its limit of clarification requests.",
        "澄清要求已达上限。",
        "招标投标法 第三十九条",
        advice: Next.ChairReportsLimit);
    public static readonly Refusal DiscussionLimit = Declare.Conflict(
        "Each committee member can post at most 300 messages of up to 500 characters each.",
        "每个席位最多发言 300 条，每条不超过 500 字。",
        "本平台默认值（platform default）",
        advice: Next.ChairReportsLimit);
    public static readonly Refusal ReviewsMissing = Declare.Conflict(
        "A member has not reviewed the bids yet.", "尚有评委未完成初步评审。", "评标委员会和评标方法暂行规定 第二十三条", advice: Next.MembersAct);
    public static readonly Refusal ClarificationNotGiven = Declare.Conflict(
        "The bidder must be given a chance to clarify before its bid is rejected.",
        "否决投标前应当给予投标人澄清说明的机会。",
        "发改法规规〔2022〕1117号",
        advice: Next.ChairActs);
    public static readonly Refusal LowPriceNotExplained = Declare.Conflict(
        "Ask the bidder to explain its abnormally low price. The review can close once it replies or its time runs "
        + "out.",
        "报价异常低的，先请投标人书面说明，答复之后或者时间到了才能结束初步评审。",
        "财库〔2026〕2号",
        advice: Next.ChairActs);
    public static readonly Refusal CorrectionUnknown = Declare.Conflict(
        "This bid has no price correction open for confirmation. Corrections can be confirmed only during the "
        + "preliminary review.",
        "该投标报价没有需要确认的修正，或者初步评审已经结束。",
        "评标委员会和评标方法暂行规定 第十九条",
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal CorrectionSettled = Declare.Conflict(
        "The committee's decision on this price correction cannot be changed: the same decision is already "
        + "recorded, the bidder has accepted the correction, or the limit of five decisions has been reached.",
        "该修正已作同样的审定、投标人已经确认，或者已审定五次，不能再改。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.DoneByAnother);
    public static readonly Refusal RecalculationRefused = Declare.Invalid(
        "The corrected price is calculated from the bill of quantities and cannot be entered by hand. If the system "
        + "misread the bill, correct the mapping of its column headings.",
        "修正后的报价由清单算出，不能另行填写。系统读错清单的，请调整清单表头。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal FigureNotRequested = Declare.Conflict(
        "Enter only the scoring inputs listed on the evaluation page, 1 to 200 at a time and each only once. Choose "
        + "a grade where grades are offered; otherwise enter a number within the stated limits, with up to six decimal places.",
        "只能填写评标室列出的数值，每次 1 至 200 项；有等级的须选择等级，其他须在规定范围内，最多六位小数。",
        StepMethodRules.Article,
        advice: Next.MembersEnterFigures);
    public static readonly Refusal BenchmarkOutsideCeiling = Declare.Invalid(
        "With this value the benchmark would not be positive, or would exceed the ceiling. Enter another value.",
        "按这个数值算出的基准价不是正数，或者高于最高投标限价。请重新填写。",
        EvaluationThresholdIds.PlatformDefault);
    public static readonly Refusal FigureUnheard = Declare.Conflict(
        "A value that the committee entered excludes this bid. The chair must first ask its bidder for a clarification, "
        + "and wait for the answer or the end of its time.",
        "评委认定的数值将排除这份投标。须先由组长要求投标人澄清，并等到其答复或者期限届满。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal MotionUnknown = Declare.Conflict(
        "This act is not among those on which you can vote now. It may have been overturned or have become final.",
        "现在不能表决这一项：它可能已经撤销，或者已经不能改变。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal ActOverturned = Declare.Conflict(
        "A majority of the committee has overturned this act, so one member cannot repeat it.",
        "过半数评委已经撤销这项处理，不能再由一人重复作出。",
        EvaluationThresholdIds.PlatformDefault,
        advice: new("请按多数意见办理；信用查询改由另一位评委登记。", "Follow the majority. Another member records the credit checks."));
    public static readonly Refusal FigureMissing = Declare.Conflict(
        "An input to a scoring formula is still undecided. A majority of the committee must agree on its value "
        + "first.",
        "评标办法用到的数值还没有经过半数评委认定。",
        StepMethodRules.Article,
        advice: Next.MembersEnterFigures);
    public static readonly Refusal MotionVotedAlready = Declare.Conflict(
        "You have already voted for this committee motion, or have reached the limit of 50 votes on motions in this "
        + "evaluation.",
        "您已经同意这项提议，或者已经表决 50 次。过半数评委同意后生效。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.DoneByAnother);
    public static readonly Refusal CorrectionUndecided = Declare.Conflict(
        "The committee must first confirm or decline this price correction.",
        "报价修正须先经评标委员会审定。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.ChairActs);
    public static readonly Refusal CorrectionNotConfirmed = Declare.Conflict(
        "Ask the bidder to confirm its corrected price. The review can close once it replies or its time runs out.",
        "报价经过算术修正的，先请投标人确认，答复之后或者时间到了才能结束初步评审。",
        "评标委员会和评标方法暂行规定 第十九条",
        advice: Next.ChairActs);
    public static readonly Refusal CreditNotAsked = Declare.Conflict(
        "This tender does not require public credit checks.",
        "本项目不需要查询投标人的公共信用信息。",
        CreditArticle,
        advice: Next.SeeProjectPage);
    public static readonly Refusal CreditMalformed = Declare.Invalid(
        "Each credit check must give the bidder, the time, the saved page and each entry's dates, or the reason it "
        + "returned no result.",
        "查询结果应当逐家写明查询时间、留存的页面和各条信息的起止日期；查询不到的，写明原因。",
        CreditArticle);
    public static readonly Refusal CreditNotLookedUp = Declare.Conflict(
        "This bidder's public credit has not been checked. If no result is available, record why; that is not a "
        + "ground for rejection.",
        "尚未查询该投标人的公共信用信息；查询不到的，记明原因，不因此否决投标。",
        CreditArticle,
        advice: new("由负责审查的一方先查询信用信息。", "The reviewing party must run the credit check first."));
    public static readonly Refusal CreditUnfounded = Declare.Conflict(
        "The bid cannot be rejected on this ground: the committee's credit checks show no current ban.",
        "评标委员会的查询没有显示该投标人有期限内的限制投标信息，不得据此否决。",
        CreditArticle,
        advice: Next.CorrectEntries);
    public static readonly Refusal CreditNotApplied = Declare.Conflict(
        "A credit check shows that this bidder is barred from bidding. The committee must reject the bid by "
        + "majority or repeat the credit check.",
        "查询显示该投标人正在限制投标期限内：应当由过半数评委据此否决；信息有误的，重新查询。",
        CreditArticle,
        advice: Next.CorrectEntries);
    public static readonly Refusal CompetitionNotArgued = Declare.Conflict(
        "Too few bids are valid: the committee must record whether there is still effective competition.",
        "有效投标过少，评标委员会应当论证是否仍具有竞争性。",
        "评标委员会和评标方法暂行规定 第二十七条",
        advice: Next.ChairActs);
    public static readonly Refusal CompetitionNotAsked = Declare.Conflict(
        "There are enough valid bids, so no assessment of competition is needed.",
        "有效投标充足，无需论证竞争性。",
        "评标委员会和评标方法暂行规定 第二十七条",
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal TooFewConform = Declare.Conflict(
        "Fewer than three bids are substantially responsive, so the lot cannot be awarded.",
        "对招标文件作实质响应的供应商不足三家，应予废标。",
        "政府采购法 第三十六条",
        advice: new(
            "由组长结束初步评审并提交报告；废标之后由采购人重新采购。",
            "The chair must close the review and file the report. The purchaser then re-tenders the lot."));

    public static readonly Refusal QuestionedAlready = Declare.Conflict(
        "This member has already asked to repeat the preliminary review. It reopens once more than half of the "
        + "members have asked.",
        "您已经提出重新初步评审；过半数评委提出后重新进行。",
        "评标委员会和评标方法暂行规定 第二十三条",
        advice: Next.DoneByAnother);

    // ---- Scoring (评分)
    public static readonly Refusal BlindKeysSpent = Declare.Conflict(
        "No further committee member can take part in blind scoring of this lot. Each member sees the bids in a "
        + "separate random order, and all the prepared orders have been used.",
        "本标段的暗标排序密钥已经用完，不能再由他人暗评。",
        "docs/spec/sealing.md D.8",
        advice: Next.ChairReportsLimit);
    public static readonly Refusal NamesKnown = Declare.Conflict(
        "A page of a bid can be masked to hide the bidder's identity only during blind scoring.",
        "现在不是暗标评审，不需要遮盖页面。",
        "公共资源交易中心招标投标现场管理暂行办法 第十三条",
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal PageUnknown = Declare.Invalid(
        "Only pages in the anonymous part of a bid can be masked, and at most 2,000 pages in one evaluation.",
        "该投标文件没有这一页，或者遮盖的页面已达上限。",
        "公共资源交易中心招标投标现场管理暂行办法 第十三条",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal SheetSigned = Declare.Conflict(
        "A signed score sheet cannot be changed.",
        "评分表签署后不得更改。",
        "docs/concepts/procedure.md 评标",
        advice: Next.MajorityAllows);
    public static readonly Refusal DemonstrationNotAwaited = Declare.Conflict(
        "This bidder's demonstration to the committee is not required, or is not at a stage that allows this "
        + "action.",
        "该投标人没有待办理这一步的演示。",
        DemonstrationRules.Source,
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal DemonstrationTime = Declare.Invalid(
        "Demonstrations must start between 15 minutes and 30 days from now, and last 1 to 480 minutes each.",
        "演示须在 15 分钟之后、30 天之内开始，每家 1 至 480 分钟。",
        EvaluationThresholdIds.PlatformDefault);
    public static readonly Refusal DemonstrationRecordMalformed = Declare.Invalid(
        "Enter the presenters and the demonstration's start time, which must be between the invitation and now. "
        + "Leave both empty if the bidder was absent.",
        "请填写演示人员和实际开始时间（发出邀请之后、此刻之前）；缺席的不填这两项。",
        EvaluationThresholdIds.PlatformDefault);
    public static readonly Refusal DemonstrationRunning = Declare.Conflict(
        "A bidder can be recorded as absent only after its demonstration slot has ended.",
        "该投标人的演示时间结束之后，才能记为缺席。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.AwaitTime);
    public static readonly Refusal DemonstrationMissing = Declare.Conflict(
        "Scores can be submitted only after the committee leader has recorded, for every valid bid, whether the "
        + "bidder gave its demonstration or was absent.",
        "组长记录各有效投标人的演示或者缺席之后，才能提交评分。",
        DemonstrationRules.Source,
        advice: Next.ChairActs);
    public static readonly Refusal PaperUnread = Declare.Conflict(
        "A document in this bid cannot be opened for blind scoring. Report it so that all members disregard it, then "
        + "submit your scores.",
        "这份投标有文件在暗标评审时打不开：先报告并遮盖该文件（对全体评委都不作为依据），再提交评分。",
        "招标投标法实施条例 第四十九条",
        advice: Next.CorrectEntries);
    public static readonly Refusal MarksMalformed = Declare.Invalid(
        "Scores must cover all ranked bids and criteria and be within range.", "评分未覆盖全部投标与评分项，或超出范围。", "招标投标法 第四十条");
    public static readonly Refusal SheetsMissing = Declare.Conflict(
        "A member has not signed their score sheet yet.", "尚有成员未签署评分表。", "招标投标法实施条例 第五十三条", advice: Next.MembersAct);
    public static readonly Refusal SheetNotAsCommitted = Declare.Invalid(
        "The content of this score sheet differs from what the member signed when submitting it.",
        "密封的评分表与所承诺的摘要不符。",
        "docs/spec/sealing.md sheet/1");
    public static readonly Refusal SheetsIncomplete = Declare.Conflict(
        "The committee's sealed score sheets must be opened together. Include every submitted sheet and no others.",
        "评分表须在全部收齐后一并开启。",
        "docs/spec/sealing.md sheet/1",
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal ScoreNotCorrectable = Declare.Conflict(
        "A submitted score sheet can be corrected only while another member is still scoring, and at most 50 times.",
        "已密封的评分表只能在其他评委尚未全部提交时更正，最多 50 次。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.MajorityAllows);
    public static readonly Refusal CorrectionMalformed = Declare.Invalid(
        "A score correction must match what you signed, change exactly one score and give a reason of at most 500 "
        + "characters.",
        "密封的更正须与所签的摘要一致，且只含一项评分和不超过 500 字的理由。",
        EvaluationThresholdIds.PlatformDefault);

    public static readonly Refusal AbnormalVoteInvalid = Declare.Invalid(
        "You can vote to mark a score as abnormal only if it is subjective, differs from the committee's median and "
        + "can still be changed. You have one vote per score.",
        "只能认定与全体中位数不同、尚可修改的主观评分，每名评委对每项评分只能认定一次。",
        "政府采购货物和服务招标投标管理办法 第六十四条",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal AmendmentNotLawful = Declare.Conflict(
        "Once the scores have been totalled, only inconsistent objective scores and abnormally high or low "
        + "scores can be changed.",
        "汇总后只有不一致的客观分和畸高、畸低的评分可以修改。",
        "政府采购货物和服务招标投标管理办法 第六十四条",
        advice: Next.MajorityAllows);

    public static readonly Refusal AmendmentTooFar = Declare.Invalid(
        "An abnormal score can only be moved towards the committee's median, and not past it.",
        "畸高的评分只能改低，畸低的评分只能改高，且不得越过全体评委的中位数。",
        "政府采购货物和服务招标投标管理办法 第六十四条",
        advice: Next.CorrectEntries, releasedStatus: 409);

    // ---- Report and signing (报告, 签字)
    public static readonly Refusal FindingUnknown = Declare.NotFound(
        "The selected finding does not exist in this evaluation.", "没有该项提示。", EvaluationThresholdIds.PlatformDefault);
    public static readonly Refusal FindingOfAnother = Declare.Forbidden(
        "This evaluation finding is addressed to another committee member. Only that member can respond.",
        "该项提示由其他评委说明。",
        EvaluationThresholdIds.PlatformDefault);
    public static readonly Refusal FindingMalformed = Declare.Invalid(
        "The evaluation findings cannot be recorded: the list is empty or too long, a finding is malformed, or a "
        + "finding's id is already in use.",
        "提示重复或格式不符。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal ClearingAwaited = Declare.Conflict(
        "The automatic checks of the bids have not finished. Wait for them, because the evaluation report must "
        + "address their findings.",
        "清标尚未完成，评标报告须说明清标发现的问题。",
        EvaluationThresholdIds.PlatformDefault,
        advice: new(
            "系统完成清标之后，您可以继续；长时间没有完成的，请联系交易中心。",
            "You can continue once the bids are checked. Contact the centre if this takes long."));
    public static readonly Refusal SignUnanswered = Declare.Conflict(
        "Before the preliminary review can close, the committee must respond in writing to every warning of "
        + "possible collusion or of similar unit prices between bids.",
        "尚有串通投标迹象或者单价相近的疑问未作书面答复，不能结束初步评审。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.ChairActs);
    public static readonly Refusal MappingFixed = Declare.Conflict(
        "The column mapping for bills of quantities can be changed only during the preliminary review, after the "
        + "automatic bid checks, and at most ten times. It cannot be changed in a partial re-evaluation.",
        "清单表头只能在清标之后调整，最多十次；没有清单或者部分重新评审的不能调整。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal MappingUnreadable = Declare.Invalid(
        "The tender's bill of quantities cannot be read with this column mapping. Check the headings and the "
        + "skipped worksheets.",
        "按这样的调整读不出招标清单，请核对表头和排除的工作表。",
        EvaluationThresholdIds.PlatformDefault,
        releasedStatus: 409);
    public static readonly Refusal MappingMalformed = Declare.Invalid(
        "Map each heading in the bill of quantities to only one column. A heading can have at most 80 characters, "
        + "and at most 50 worksheets can be skipped.",
        "每个表头只能对应一列，不超过 80 字；最多排除 50 张工作表。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal ObjectiveUndecided = Declare.Conflict(
        "More than half of the members must agree on each objective score before the report can be produced.",
        "尚有客观分没有过半数评委的一致认定，不能形成评标报告。",
        "政府采购货物和服务招标投标管理办法 第六十一条",
        advice: Next.MembersAct);
    public static readonly Refusal FindingUnanswered = Declare.Conflict(
        "Every serious finding needs a written response before the report can be produced.",
        "尚有重要提示未作书面说明，不能形成评标报告。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.MembersAct);
    public static readonly Refusal ReportSignedAlready = Declare.Conflict(
        "This member has already signed the report or recorded a dissenting opinion.",
        "该评委已签署评标报告或已书面提出不同意见。",
        "评标委员会和评标方法暂行规定 第四十三条",
        advice: Next.AlreadyDone);
    public static readonly Refusal SigningRuns = Declare.Conflict(
        "A refusal to sign cannot be recorded while members still have time to sign or dissent.",
        "评委签字或者书面说明不同意见的时间还没有结束，不得记载拒签。",
        "招标投标法实施条例 第五十三条",
        advice: Next.AwaitTime);
    public static readonly Refusal TooFewSigned = Declare.Conflict(
        "A refusal to sign can be recorded only after more than half of the members have signed.",
        "过半数评委签字之后才能记载拒签。",
        "评标委员会和评标方法暂行规定 第四十三条",
        advice: Next.MembersAct);

    public static readonly Refusal FeesMalformed = Declare.Invalid(
        "Enter each committee member's fee once, from 0 to 100,000 yuan.",
        "评审费按本评标委员会成员逐人填写，每人一次，0 到 100,000 元。",
        EvaluationThresholdIds.PlatformDefault,
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal RepresentativeUnpaid = Declare.Invalid(
        "The purchaser's representative may not be paid an evaluation fee. Enter fees for the experts only.",
        "不得向采购人代表支付评审劳务报酬；请只填写评审专家的金额。",
        "政府采购货物和服务招标投标管理办法 第四十五条（九）");

    // ---- Award (定标)
    public static readonly Refusal WinnerNotLookedUp = Declare.Conflict(
        "The tenderee must check the winner's public credit record on the day of the award. A check without a result "
        + "is not enough.",
        "招标人应当在定标当日查询中标人的公共信用信息；只记“查询不到”的，不能定标。",
        CreditArticle,
        advice: Next.TendereeActsFirst);
    public static readonly Refusal WinnerBarred = Declare.Conflict(
        "This candidate is barred from bidding and cannot win. The next candidate takes its place.",
        "该候选人正在限制投标期限内，不得确定为中标人，由下一名递补。",
        CreditArticle,
        advice: Next.TendereeUsesProjectPage);

    // ---- Negotiation and consultation (谈判、磋商)
    public static readonly Refusal RepresentativeMissing = Declare.Conflict(
        "The negotiation panel must include the purchaser's representative, because the requirements may change "
        + "during negotiation.",
        "采购文件规定了可能变动的内容的，小组中应当有采购人代表。",
        Tenders.NegotiationCitations.Group,
        advice: Next.ChangeMembers);
    public static readonly Refusal TalksNotOpen = Declare.Conflict(
        "No negotiation with this supplier is in progress.",
        "现在没有与该供应商进行的谈判或者磋商。",
        Tenders.NegotiationCitations.Rounds,
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal RoundRunning = Declare.Conflict(
        "A supplier still has time to respond in this negotiation round.",
        "本轮还有供应商没有响应，响应时间也还没有截止。",
        Tenders.NegotiationCitations.Rounds,
        advice: Next.AwaitTime);
    public static readonly Refusal ChangeUndecided = Declare.Conflict(
        "The purchaser's representative must first confirm the proposed material change to the requirements.",
        "有一项实质性变动正在等待采购人代表确认。",
        Tenders.NegotiationCitations.Changes,
        advice: new("由采购人代表在评标室先确认。", "The purchaser's representative must decide it in the evaluation room first."));
    public static readonly Refusal SupplierLeft = Declare.Conflict(
        "This supplier has withdrawn from the negotiation.",
        "该供应商已经退出。",
        Tenders.NegotiationCitations.Leaving,
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal ChancesUnequal = Declare.Invalid(
        "Each negotiation round must include every remaining supplier exactly once, and no others.",
        "每一轮都应当与仍在参加的每一家供应商分别进行，给予平等的机会。",
        Tenders.NegotiationCitations.Rounds,
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal NotChangeable = Declare.Invalid(
        "Only requirements and contract terms that the documents declared changeable can be changed.",
        "只能变动采购文件事先写明可能变动的技术、服务要求和合同草案条款。",
        Tenders.NegotiationCitations.Changes,
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal TooManyRounds = Declare.Conflict(
        "A negotiation can have at most 50 rounds and 50 proposed changes.",
        "最多进行 50 轮，最多提出 50 项变动。",
        "docs/concepts/methods/negotiation.md",
        advice: Next.ChairReportsLimit);
    public static readonly Refusal ChangeUnknown = Declare.Conflict(
        "This proposed change to the requirements is not waiting for confirmation.",
        "这项变动不在等待确认。",
        Tenders.NegotiationCitations.Changes,
        advice: Next.ReloadEvaluationRoom);
    public static readonly Refusal RoundMissing = Declare.Conflict(
        "Negotiate the current requirements with all remaining suppliers before requesting final offers.",
        "先就现行的采购需求与仍在参加的全部供应商谈一轮，再要求最后报价。",
        Tenders.NegotiationCitations.Changes,
        advice: Next.ChairActs);
    public static readonly Refusal TalkTime = Declare.Invalid(
        "Give suppliers between 30 minutes and 7 days to respond.",
        "给供应商的时间不少于三十分钟，不超过七日。",
        "docs/concepts/methods/negotiation.md",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal RoundUnknown = Declare.Conflict(
        "A supplier can respond only to the current negotiation round, and only once.",
        "这一轮没有在等该供应商的响应：已经响应过，或者不是当前的一轮。",
        Tenders.NegotiationCitations.Changes,
        advice: Next.SeeProjectPage);
    public static readonly Refusal RoundOver = Declare.Conflict(
        "The deadline for responding in this negotiation round has passed.",
        "本轮的响应时间已经截止。",
        Tenders.NegotiationCitations.Changes,
        advice: Next.TooLate);
    public static readonly Refusal LastOfferMade = Declare.Conflict(
        "This supplier has made its final offer, and is bound by it.",
        "该供应商已经提交最后报价，不能再次报价，也不能退出。",
        Tenders.NegotiationCitations.Leaving,
        advice: Next.DoneByAnother);
    public static readonly Refusal LastOffersOver = Declare.Conflict(
        "The deadline for final offers has passed.",
        "提交最后报价的时间已经截止。",
        Tenders.NegotiationCitations.LastOffers,
        advice: Next.TooLate);
    public static readonly Refusal LastOfferNotAsked = Declare.Conflict(
        "This supplier has not been asked for a final offer.",
        "小组没有要求该供应商提交最后报价。",
        Tenders.NegotiationCitations.LastOffers,
        advice: Next.SeeProjectPage);
    public static readonly Refusal NeedsChanged = Declare.Conflict(
        "Your response does not refer to the latest procurement requirements. Read the changes made during "
        + "negotiation, then respond again.",
        "所响应的不是变动后的采购需求，请先阅读全部变动。",
        Tenders.NegotiationCitations.Changes);
    public static readonly Refusal OfferEnvelopeMalformed = Declare.Invalid(
        "The encrypted final offer must be base64 text of at most 16,384 characters.",
        "数字信封不是 16,384 个字符以内的 base64 文本。",
        "docs/concepts/methods/negotiation.md",
        advice: Next.StartStepAgain, releasedStatus: 409);
    public static readonly Refusal LastOffersRunning = Declare.Conflict(
        "The deadline for final offers has not passed yet.",
        "提交最后报价的时间还没有截止。",
        Tenders.NegotiationCitations.LastOffers,
        advice: Next.AwaitTime);
    public static readonly Refusal OfferReleaseNotAsked = Declare.Conflict(
        "This supplier has no final offer to decrypt now.",
        "现在不需要该供应商解密最后报价。",
        Tenders.NegotiationCitations.LastOffers,
        advice: Next.SeeProjectPage);
    public static readonly Refusal OfferNotAsSealed = Declare.Conflict(
        "The decrypted final offer does not match the offer that the supplier sealed and signed.",
        "报价和随机数与密封时签名的摘要不符。",
        Tenders.NegotiationCitations.LastOffers,
        advice: new(
            "请供应商用密封时的证书重新解密；仍不符的，请立即告知评审小组。",
            "The supplier should decrypt again with the certificate that it sealed with, and tell the panel at once "
            + "if that fails."));
    public static readonly Refusal OfferReleaseRunning = Declare.Conflict(
        "A supplier still has time to decrypt its final offer.",
        "还有供应商没有解密最后报价，解密时间也还没有截止。",
        Tenders.NegotiationCitations.LastOffers,
        advice: Next.AwaitTime);

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
