using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Trading.Grains.Law;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;

namespace Trading.Grains.Tenders;

/// <summary>
/// Refusals of tender commands, in order of precedence: if two apply, the earlier one is returned.
/// docs/reference/refusals.md lists them.
/// </summary>
public static class TenderRefusal
{
    private static readonly List<Refusal> _all = [];

    // ---- Tender, lot and caller
    public static readonly Refusal NotRegistered = Define("No tender with this id is registered.", "没有登记该项目。");
    public static readonly Refusal AlreadyRegistered = Define("A tender with this id is already registered.", "该项目编号已登记。");
    public static readonly Refusal LotUnknown = Define(
        "This tender has no lot with this code.", "该项目没有此标段。");
    public static readonly Refusal RoleNotAllowed = Define("Your role cannot perform this action.", "该操作不属于此角色。");
    public static readonly Refusal PartyNotAllowed = Define(
        "You cannot perform this action, because another party to this tender is responsible for it.",
        "该操作属于本项目的其他主体。");
    public static readonly Refusal MandateMissing = Define(
        "The agency needs a valid mandate from the tenderee that covers this action.",
        "没有授权代理机构办理此事项的有效委托书。",
        "招标投标法 第十五条");
    public static readonly Refusal ActedInOtherDepartment = Define(
        "Your certificate has already been used for another department on this tender. One person cannot act for "
        + "two departments.",
        "该证书已在本项目的其他科室办理过业务，一人不得跨科室。", "docs/concepts/procedure.md 三科室相互制约");
    public static readonly Refusal DeskElsewhere = Define(
        "Another department of the trading centre is currently handling this tender.",
        "项目现由其他科室办理。", "docs/concepts/procedure.md 移交");
    public static readonly Refusal NotOfThisMethod = Define(
        "This step is not part of the procurement method that this tender uses.",
        "本项目的采购方式没有这个环节。",
        "docs/concepts/methods/invitations.md");

    // ---- Stage and timing
    public static readonly Refusal MandateInForce = Define(
        "The agency already has a mandate for this tender. Revoke it before signing another.",
        "已有生效的授权委托书；需要变更的，请先撤销再重新签署。");
    public static readonly Refusal AlreadyPublished = Define(
        "The tender notice has already been published.",
        "招标公告已发布。");
    public static readonly Refusal NotPublished = Define(
        "The tender notice is not published yet.",
        "招标公告尚未发布。");
    public static readonly Refusal SaleNotBegun = Define(
        "The tender documents are not available yet.", "招标文件尚未开始发售。", "招标投标法实施条例 第十六条");
    public static readonly Refusal DeadlinePassed = Define(
        "The bid deadline has passed.",
        "投标截止时间已过。", "招标投标法 第二十八条");
    public static readonly Refusal QuestionTooLate = Define(
        "The deadline for questions about the tender documents has passed.",
        "对招标文件的提问时间已过。", "电子招标投标系统检测认证技术规范 B-011");
    public static readonly Refusal ObjectionTooLate = Define(
        "The deadline for objections to the tender documents has passed.",
        "对招标文件提出异议的时间已过。", "招标投标法实施条例 第二十二条");
    public static readonly Refusal DeadlineNotReached = Define("The bid deadline has not passed yet.", "投标截止时间未到。", "招标投标法 第二十八条");
    public static readonly Refusal DeadlineSuspended = Define(
        "The bid deadline passed while the tender was suspended. Bidding stays open until a new deadline is "
        + "published and reached.",
        "投标截止时间在暂停期间届满：重新公布之前继续接收投标文件。",
        "docs/concepts/procedure.md 暂停");
    public static readonly Refusal DeadlineHeld = Define(
        "The bids cannot be opened yet, because there was an outage before the bid deadline. The tenderee must "
        + "first decide whether to extend the deadline.",
        "投标截止前发生系统中断：招标人决定顺延或者维持截止时间之前，暂不开标。");
    public static readonly Refusal DeadlineNotHeld = Define(
        "There is nothing to decide, because no system outage has put the bid deadline on hold.",
        "投标截止时间没有因系统中断而待定。");
    public static readonly Refusal RestorationPending = Define(
        "Bidding cannot close yet, because some bidding records were lost in a database restore. Bidders must "
        + "first have time to recover their bids with their receipts.",
        "数据库恢复丢失了部分投标记录：监督部门核实、投标人凭回执恢复的期限届满之后，方可截止。");
    public static readonly Refusal LostPeriodUnknown = Define(
        "No loss of bidding records is awaiting the supervisor's confirmation for the period you specified.",
        "没有等待核实的这一数据丢失时段。");
    public static readonly Refusal WrongStage = Define("This action is not available at the lot's current stage.", "标段不在该操作的阶段。");
    public static readonly Refusal Stopped = Define(
        "The authority has suspended this tender. Only bids, withdrawals, questions, objections and refunds are accepted.",
        "行政监督部门已责令暂停本项目：投标、撤回、提问、异议与退款照常，其他活动暂停。", "招标投标法实施条例 第六十二条；政府采购法 第五十七条");
    public static readonly Refusal LotsStillOpen = Define(
        "The bids cannot be opened until bidding has closed on every lot of this tender.",
        "另有标段尚未截止。", "招标投标法 第三十四条");
    public static readonly Refusal OpeningNotDue = Define(
        "It is not yet time for the bid opening.",
        "开标时间未到。", "招标投标法 第三十四条");
    public static readonly Refusal OpeningNotCalled = Define(
        "The time of this bid opening has not been announced yet.",
        "尚未通知第二信封的开标时间。",
        "docs/concepts/procedure.md 双信封");
    public static readonly Refusal LotsNotFinished = Define(
        "A lot of this tender is still in progress. Every lot must first be awarded or declared failed.",
        "尚有标段未中标也未流标。",
        "docs/concepts/procedure.md 移交");
    public static readonly Refusal PublicityOver = Define(
        "The public notice period has ended, so objections to the result are no longer accepted.", "公示期已满，不再受理对评标结果的异议。",
        "招标投标法实施条例 第五十四条");

    // ---- Suspension (暂停)
    public static readonly Refusal StopUnknown = Define(
        "This suspension was not found among the tender's active suspensions.", "没有该次暂停，或者已经恢复。");
    public static readonly Refusal StopRunning = Define("The suspension period has not ended.", "暂停期限未满。");
    public static readonly Refusal StopOfAnother = Define(
        "Another authority suspended this tender, and only that authority can lift the suspension.", "本次暂停由其他行政监督部门作出，由其决定恢复。");
    public static readonly Refusal StopKnown = Define(
        "This suspension cannot be recorded. Each suspension notice can be recorded only once, and a tender can "
        + "be suspended only a limited number of times.",
        "该通知的暂停已经登记，或者暂停次数已达上限。");
    public static readonly Refusal StopEndImpossible = Define(
        "The suspension's end date must be today or later, and within the maximum period that the law allows.",
        "暂停的截止日期早于今天，或者超过法定最长期限。");

    // ---- Termination, re-tender, postponement and absence (终止, 重新招标, 推迟, 缺席)
    public static readonly Refusal EndingUnknown = Define(
        "This is not a statutory ground for terminating this kind of tender.", "该类项目没有这一法定终止事由。", "招标投标法实施条例 第三十一条");
    public static readonly Refusal EndingNotMet = Define(
        "This reason for terminating the lot applies only after an objection has been upheld or the winner has been "
        + "disqualified.",
        "该终止事由所依据的事实不存在：须有成立的异议，或者已被取消资格的中标人。");
    public static readonly Refusal TenderedOnce = Define(
        "A failed construction tender must be repeated. Another procurement method is allowed only after two "
        + "failures in a row.",
        "工程建设项目应当先重新招标；再次失败之后，才可以申请不再招标。",
        "工程建设项目施工招标投标办法 第三十八条");
    public static readonly Refusal OpinionMissing = Define(
        "To change the procurement method, provide a written opinion from the evaluation committee or from at least "
        + "three named experts.",
        "缺少评标委员会或者三名以上评审专家出具的论证意见。", "政府采购非招标采购方式管理办法 第二十八条");
    public static readonly Refusal FollowedNotFailed = Define(
        "The lot selected for re-tendering must be a failed lot from one of the same tenderee's tenders.",
        "所承接的标段没有流标，或者不是同一招标人的标段。");
    public static readonly Refusal OpeningNotLater = Define(
        "The new bid opening time must be later than the scheduled one and within the next 90 days.",
        "推迟后的开标时间须晚于原定时间，且在九十日之内。");
    public static readonly Refusal CustodiansThere = Define(
        "This action is needed only when the bid opening is waiting for an absent key custodian.",
        "没有缺席的保管人。",
        "docs/spec/sealing.md C.3");
    public static readonly Refusal CustodiansAwaited = Define(
        "The key custodians still have time to join the bid opening.", "等待保管人的时限未满。", "docs/spec/sealing.md C.3");
    public static readonly Refusal ContractStillDue = Define(
        "The deadline for signing the contract has not passed. Until then, a party can record only its own "
        + "refusal to sign.",
        "订立合同的期限未满：期满之前，只能由拒签的一方自己说明。",
        "招标投标法 第四十六条");

    // ---- The caller's eligibility
    public static readonly Refusal BidderBarred = Define(
        "The tenderee, its agency, the trading centre and the key custodians cannot bid in this tender.",
        "招标人、代理机构、交易中心与保管人不得投标。", "招标投标法实施条例 第三十四条；电子招标投标办法 第二十三条");
    public static readonly Refusal RefusedBefore = Define(
        "This party refused to sign the contract in an earlier tender for this lot, so it cannot take part again.",
        "该主体曾在本标段此前的招标中拒签合同，不得参加重新开展的采购活动。",
        "政府采购非招标采购方式管理办法 第二十二条");
    public static readonly Refusal NotInvited = Define(
        "This lot accepts bids only from invited bidders, and you are not invited.",
        "本标段只接受受邀单位的投标，贵单位不在其中。", "招标投标法实施条例 第三十六条");
    public static readonly Refusal NoLiveBid = Define(
        "This bidder has no active bid for this lot.", "该主体在此没有有效的投标文件。");
    public static readonly Refusal NotCustodian = Define(
        "This certificate does not belong to any of this tender's key custodians.",
        "该证书不是本项目保管人的证书。", "docs/spec/sealing.md policy/1");
    public static readonly Refusal CustodyAlreadyAccepted = Define(
        "This key custodian has already passed the test of its decryption key.",
        "该保管人已完成密钥验证。", "docs/spec/sealing.md C.3");
    public static readonly Refusal CustodianKeyUnknown = Define(
        "This key custodian has no valid replacement key to confirm. The trading centre must verify the custodian's "
        + "identity first.",
        "该保管人没有待确认的新密钥：应先由交易中心确认本人。",
        "docs/spec/sealing.md F.8");
    public static readonly Refusal TooManyCustodyTests = Define(
        "This key custodian has already requested the maximum number of tests of its decryption key.",
        "该保管人申请验证密钥的次数已达上限。",
        "docs/spec/sealing.md C.3");
    public static readonly Refusal CustodyTestMissing = Define(
        "No test of this key custodian's decryption key has been started. Start one first.",
        "没有为该保管人密钥准备的验证密文。",
        "docs/spec/sealing.md C.3");
    public static readonly Refusal CommitteeNamed = Define(
        "The evaluation committee has already been formed.",
        "评标委员会已组建。");
    public static readonly Refusal NotCommitteeMember = Define(
        "This person is not a member of the evaluation committee.",
        "不是评标委员会成员。", "招标投标法 第三十七条");
    public static readonly Refusal SeatUnknown = Define(
        "The evaluation committee has no member with this seat number.", "评标委员会没有该序号的成员。");
    public static readonly Refusal WindowOver = Define(
        "The time allowed for decrypting bids has ended.",
        "解密时限已过。", "电子招标投标办法 第三十一条");
    public static readonly Refusal WindowRunning = Define(
        "The time allowed for decrypting bids has not ended yet.",
        "解密时限未到。", "电子招标投标办法 第三十条");
    public static readonly Refusal AlreadyReleased = Define("This bid has already been decrypted.", "该投标文件已解密。");
    public static readonly Refusal SharesNotFailed = Define(
        "You can submit your bid's recovery key only after decryption with the custodians' keys has failed.",
        "该投标文件的保管份额并未失败。",
        "docs/spec/sealing.md C.3");
    public static readonly Refusal DrawNotNeeded = Define(
        "This lot has no random draw waiting to be held.", "该标段现在没有需要抽取的，或已抽取。");
    public static readonly Refusal DrawNotParty = Define(DrawRoundRefusal.DrawNotParty);
    public static readonly Refusal DrawNeedsAuthority = Define(
        "The random draw has been declared void twice, so the supervisor must start the next attempt.",
        "两次抽取无效，须由监督人先行启动。",
        "docs/spec/sealing.md D.2");
    public static readonly Refusal DrawRoundOver = Define(DrawRoundRefusal.DrawRoundOver);
    public static readonly Refusal DrawRoundNotBegun = Define(DrawRoundRefusal.DrawRoundNotBegun);

    // ---- signatures
    public static readonly Refusal CertificateMalformed = Define(SignatureRefusal.CertificateMalformed);
    public static readonly Refusal CertificateNotActors = Define(SignatureRefusal.CertificateNotActors);
    public static readonly Refusal CertificateOfAnother = Define(SignatureRefusal.CertificateOfAnother);
    public static readonly Refusal SuccessorBidsItself = Define(SignatureRefusal.SuccessorBidsItself);
    public static readonly Refusal CertificateUsage = Define(SignatureRefusal.CertificateUsage);
    public static readonly Refusal CertificateNotValid = Define(SignatureRefusal.CertificateNotValid);
    public static readonly Refusal SignatureMissing = Define(SignatureRefusal.SignatureMissing);
    public static readonly Refusal SignatureInvalid = Define(SignatureRefusal.SignatureInvalid);
    public static readonly Refusal StatementMalformed = Define(SignatureRefusal.StatementMalformed);
    public static readonly Refusal StatementDiffers = Define(SignatureRefusal.StatementDiffers);

    // ---- Registration and notice (登记, 公告)
    public static readonly Refusal NameMissing = Define(
        "A required name or reference number is empty or too long.", "名称或文号缺失或过长。");
    public static readonly Refusal PackUnknown = Define(
        "No set of legal rules (rule pack) with this name is in force today.", "没有此名称的现行规则包。");
    public static readonly Refusal AgencyNotToBeEngaged = Define(
        "This agency cannot be appointed while it is banned from agency work or listed for failing to comply "
        + "with a court judgment.",
        "该招标代理机构在禁止代理期限内，或者是失信被执行人，不得委托。",
        "招标投标领域信用管理暂行办法 第十条");
    public static readonly Refusal LotsMalformed = Define(
        "The list of lots is invalid. Include at least one lot, list each lot only once, and stay within the "
        + "maximum number of lots.",
        "标段为空、过多或重名。");
    public static readonly Refusal EstimateMissing = Define(
        "Each lot's estimated value must be above zero.",
        "估算价须大于零。");
    public static readonly Refusal LotsFixed = Define(
        "Lots cannot be added, removed or moved to another category after the tender is registered. The tenderee "
        + "can terminate a lot and tender it again.",
        "交易标识码和已加密的投标文件都指向标段的编号和类别，所以不能增减标段或者改变类别。招标人可以终止该标段后重新招标。");
    public static readonly Refusal HandOverNotNext = Define(
        "The tender can be handed over only to the next department. The order is reception, organisation, "
        + "attestation.",
        "项目不能移交给该科室。", "docs/concepts/procedure.md 移交");
    public static readonly Refusal TermsMalformed = Define(
        "A field in the tender documents is missing, has a value that is not allowed, or conflicts with another "
        + "field.",
        "招标文件的结构化条款不完整或不可能。");
    public static readonly Refusal BondTooHigh = Define(
        "The bid bond exceeds the maximum amount allowed.", "投标保证金超过上限。", "招标投标法实施条例 第二十六条");
    public static readonly Refusal CeilingMissing = Define(
        "The lot's ceiling price must be above zero.",
        "应公布大于零的最高投标限价。", "招标投标法实施条例 第二十七条");
    public static readonly Refusal CeilingAboveBudget = Define(
        "The ceiling price exceeds the procurement budget. Lower the price, or have a higher budget approved and "
        + "register the purchase again.",
        "最高限价不得超过采购预算；请降低最高限价，或者依法调整预算后重新登记。", "政府采购货物和服务招标投标管理办法 第十二条");
    public static readonly Refusal PriceAboveBudget = Define(
        "A bid above the procurement budget is invalid and cannot win. Report it to the finance authority, which can set the result aside.",
        "报价超过采购预算的投标无效，不得中标；请报告财政部门，依其决定另行确定中标人或者重新采购。", "政府采购货物和服务招标投标管理办法 第六十三条（四）");
    public static readonly Refusal FairReviewStale = Define(
        "The tender documents changed after their fair competition review. Review them again.",
        "公平竞争审查之后招标文件又有修改，须重新审查。",
        "招标投标领域公平竞争审查规则 第二十条");
    public static readonly Refusal PolicyMalformed = Define(
        "The bid opening rules cannot be used. They must match the tender's lots and bid sections, list each key "
        + "custodian once with valid certificates, and require bidders to decrypt their own bids.",
        "开标规则不可用。", "docs/spec/sealing.md policy/1");
    public static readonly Refusal ScheduleMalformed = Define(
        "The tender schedule has an invalid date. Its issue date cannot be in the future. The period for obtaining "
        + "the documents must end after it starts and by the bid deadline. An amendment cannot change when that "
        + "period starts.",
        "时间表不可用。", "docs/spec/sealing.md schedule/1");
    public static readonly Refusal OpeningNotAtDeadline = Define(
        "The bid opening time must be the same as the bid deadline.",
        "开标时间应为投标截止时间。", "招标投标法 第三十四条");
    public static readonly Refusal BeyondCalendar = Define(TimeLimitRefusal.BeyondCalendar);
    public static readonly Refusal PreparationTooShort = Define(
        "The period from issuing the tender documents to the bid deadline is shorter than the statutory minimum.",
        "自招标文件发出至截止不足法定期限。", "招标投标法 第二十四条");
    public static readonly Refusal SaleTooShort = Define(
        "The period for obtaining the tender documents is too short.", "招标文件发售期不足。", "招标投标法实施条例 第十六条");
    public static readonly Refusal AmendmentInvalidatesBids = Define(
        "This amendment would invalidate sealed bids. Once bidding has begun, you cannot exclude consortia or "
        + "change the bid summary fields, the price format or the share reserved for smaller businesses. Tender again "
        + "instead.",
        "开始接收投标之后，不得改变开标一览表栏目、报价方式、预留份额，或者改为不接受联合体：已密封的投标会因此无效。确需改变的，请终止后重新招标。");
    public static readonly Refusal ClarificationTooLate = Define(
        "This amendment is too close to the bid deadline. It may affect bid preparation, so bidders must be "
        + "given the statutory period to respond.",
        "这项修改可能影响投标文件编制，而澄清修改距截止不足法定期限。",
        "招标投标法 第二十三条");
    public static readonly Refusal DeadlineAfterStop = Define(
        "The new deadline must restore the bidding time that remained when the tender was suspended.",
        "暂停时剩余的投标时间应当补足。", "docs/concepts/procedure.md 暂停");
    public static readonly Refusal DeadlineAfterOutage = Define(
        "After an outage, the new deadline must give bidders at least one more working hour and fall within "
        + "working hours (09:00 to 17:00 on working days).",
        "因系统中断顺延投标截止时间的，应当再给投标人至少一小时：只计工作日 9:00 至 17:00，截止时间也应在其间。");
    public static readonly Refusal ExtensionNotAllowed = Define(
        "Extending the bid deadline needs the supervisor's permission. The deadline fell in a period whose records "
        + "were lost, so the bids may already have been opened.",
        "投标截止时间在数据丢失时段之内，报价可能已经公开：须经监督部门同意，方可顺延。");
    public static readonly Refusal SupersedesOther = Define(
        "The amended schedule must be based on the latest published version of the schedule.",
        "时间表未取代现行时间表。",
        "docs/spec/sealing.md schedule/1");
    public static readonly Refusal DeadlineAdvanced = Define(
        "An amendment cannot move the bid deadline earlier.",
        "修改不得提前截止时间。", "招标投标法 第二十三条");
    public static readonly Refusal NewBidRequired = Define(
        "Submit a new bid. Your existing bid cannot be confirmed, because it was prepared before an amendment made "
        + "the tender requirements stricter.",
        "您递交投标文件之后，限价、保证金或者否决条款已经修改。不能只作确认，请重新递交投标文件。");
    public static readonly Refusal NothingToConfirm = Define(
        "There is no amendment to the tender documents left for you to confirm.", "招标文件未修改，或已确认。");

    public static readonly Refusal CustodyTestWrong = Define(
        "The custodian's key test failed, because the test message was not decrypted correctly.",
        "这不是验证密文中的值。",
        "docs/spec/sealing.md C.3");

    // ---- Bidding (投标)
    public static readonly Refusal PartsIncomplete = Define(
        "Submit all sections of the bid together. Include each section once, in the order listed in the bid opening "
        + "rules.",
        "各部分须按规则顺序一次递交齐全。",
        "docs/spec/sealing.md policy/1");
    public static readonly Refusal FileSize = Define(
        "A file is empty or above the size limit.", "文件为空或超过上限。", "docs/spec/sealing.md B.3");
    public static readonly Refusal HeaderMalformed = Define(
        "An encrypted bid file cannot be read, because its header is damaged or in the wrong format.",
        "密封文件头格式不符。", "电子招标投标办法 第二十六条");
    public static readonly Refusal HeaderDiffers = Define(
        "The encrypted bid file does not match this submission. Check that it was created for this tender, lot, "
        + "bidder, bid section and version, under the published bid opening rules.",
        "密封文件头与应有内容不一致。", "电子招标投标办法 第二十六条");
    public static readonly Refusal HeaderCustodians = Define(
        "The bid file must be encrypted for the key custodians listed in the bid opening rules, in the same order.",
        "密封文件的保管人与规则不符。",
        "docs/spec/sealing.md C.3");
    public static readonly Refusal HeaderBidderKeys = Define(
        "Submit the same bidder certificates that were used to encrypt the bid file.",
        "密封文件的投标人证书与所附证书不符。",
        "docs/spec/sealing.md B.3");
    public static readonly Refusal ReceiptInvalid = Define(
        "This receipt does not match your bid or withdrawal. Provide the receipt that the trading centre signed for "
        + "it and, to recover a bid, the original files.",
        "这不是交易中心就贵单位这一操作、这些文件签发的一份回执。");
    public static readonly Refusal ReceiptUnbound = Define(
        "This receipt cannot restore your withdrawal, because it does not show who withdrew the bid. At the bid "
        + "opening, leave your bid encrypted and raise an objection with the receipt.",
        "这份回执不能证明是谁撤回的。开标时请勿解密，并凭回执提出异议。");
    public static readonly Refusal ReceiptNotLost = Define(
        "A receipt can restore a bid or withdrawal only if the supervisor has confirmed that records were lost for "
        + "the time shown on the receipt.",
        "回执的收讫时间不在监督部门已确认的数据丢失时段之内。");
    public static readonly Refusal ReceiptSuperseded = Define(
        "There is nothing to recover with this receipt. The centre already has this submission or a more recent "
        + "one from you.",
        "交易中心已有这一操作或者贵单位更晚的操作，不能用较早的回执取代。");
    public static readonly Refusal VersionNotHigher = Define(
        "The bid's version number must be higher than that of your previous submission.",
        "版本号须高于上一版。",
        "电子招标投标办法 第二十七条");

    public static readonly Refusal LotFull = Define(
        "The lot has reached its maximum number of bids. Contact the tenderee before the deadline.",
        "本标段的投标数量已达系统上限，请在截止时间前联系招标人。", "docs/reference/limits.md");

    // ---- Questions and written objections (答疑, 书面异议)
    public static readonly Refusal TextMalformed = Define(
        "Enter 1 to 2,000 characters in at most 40 paragraphs, without invisible characters.",
        "须填写一至二千字的文字，不超过四十段，且不含不可见字符。", "docs/spec/sealing.md 记录登记表");
    public static readonly Refusal TooManyQuestions = Define(
        "No more questions can be asked, because the limit per party or per tender has been reached.",
        "该主体的提问数已达上限。");
    public static readonly Refusal TooManyWrittenObjections = Define(
        "You cannot file another written objection, because the maximum number has been reached.",
        "该主体的书面异议数已达上限。");
    public static readonly Refusal NothingToAnswer = Define(
        "No unanswered question or objection with this number was found.", "没有该提问或异议，或已经答复。");
    public static readonly Refusal NothingToWithdraw = Define(
        "You can withdraw only your own objection, and only before it has been answered.", "没有本单位提出、尚未答复的该书面异议。");
    public static readonly Refusal AnswerTooLate = Define(
        "Questions must be answered before the bid deadline.", "对提问的答复应在投标截止时间之前发出。", "招标投标法 第二十三条");
    public static readonly Refusal AmendmentUnknown = Define(
        "This answer refers to an amendment that is not published yet. Publish the amendment first.",
        "所引的澄清修改尚未发布；须先发布修改，再作答复。", "招标投标法 第二十三条");
    public static readonly Refusal WrittenObjectionUnanswered = Define(
        "The tender cannot proceed until the outstanding written objection is answered.",
        "尚有书面异议未答复，招标投标活动暂停。",
        "招标投标法实施条例 第二十二条、第五十四条");

    public static readonly Refusal UpheldNotDone = Define(
        "The procedure cannot continue until an upheld objection or complaint is acted on. Re-evaluate the "
        + "bids, move to the next candidate, amend the documents or terminate the lot.",
        "异议、质疑或者投诉成立：须先重新评审、依次递补、修改招标文件或者终止招标，再继续。",
        "招标投标法实施条例 第五十四条");

    // ---- Bid opening (开标)
    public static readonly Refusal AlreadySigned = Define(
        "You have already signed at this step and cannot sign again.", "同一人已签署。");
    public static readonly Refusal QuorumMissing = Define(
        "The bid opening cannot proceed until enough key custodians have completed their step: signing the list of "
        + "bids, or submitting their decryption keys.",
        "签署或解封的保管人不足。", "docs/spec/sealing.md C.3");
    public static readonly Refusal SessionMalformed = Define(
        "The bid opening or evaluation cannot proceed, because the session keys that the server must supply are "
        + "missing or not valid for this lot.",
        "开标会话缺失或公告不符。",
        "docs/spec/sealing.md C.3");
    public static readonly Refusal PartialRelease = Define(
        "All parts of the bid must be decrypted together.", "须一次解密全部部分。", "docs/spec/sealing.md C.3");
    public static readonly Refusal RemedyNotAllowed = Define(
        "The bid opening rules do not allow this way of recovering from a failed decryption.",
        "开标规则未规定该补救方案。",
        "电子招标投标办法 第三十一条");
    public static readonly Refusal AlreadyExtended = Define(
        "The decryption window has already been extended once.", "解密时限已延长过一次。", "docs/spec/sealing.md C.3");
    public static readonly Refusal ReasonMissing = Define(
        "Enter a reason of at most 2,000 characters.", "须写明理由，不超过2000字。");
    public static readonly Refusal AlreadyDecided = Define(
        "A decision on this bid's failed decryption has already been made. Responsibility is assigned only "
        + "once, and the decryption window is reset only once.",
        "该投标的失败责任已认定，或已重置过一次。");
    public static readonly Refusal BidWasOutdated = Define(
        "The bidder cannot be held responsible for not decrypting this bid, because a later amendment required "
        + "new bids.",
        "该投标递交之后，澄清修改要求重新递交；不解密的视为撤回，不能认定为投标人原因。");
    public static readonly Refusal BidderWasInterrupted = Define(
        "The bidder cannot be held responsible, because an outage interrupted its decryption. Reset its "
        + "decryption window, or attribute the failure to the platform.",
        "该投标人解密期间发生系统中断，不能认定为投标人原因：请重置其时限，或者认定为非投标人原因。",
        "电子招标投标办法 第三十一条");
    public static readonly Refusal Undecided = Define(
        "Decryption cannot be closed yet, because a bidder never downloaded the data needed to decrypt its bid. The "
        + "centre's organisation department and the supervisor must first decide whose fault this was.",
        "有投标人未取得解密数据，须由交易中心组织科与监督人员先行认定。",
        "电子招标投标办法 第三十一条");
    public static readonly Refusal ChecksMissing = Define(
        "The submitted decryption keys or bid copies cannot be accepted, because the server has not verified all of "
        + "them.",
        "开标席未逐项核验。",
        "docs/spec/sealing.md B.3");
    public static readonly Refusal SecretWrong = Define(
        "This key is not the one that was used to encrypt the bid file.", "补交的密钥与密封文件不符。", "docs/spec/sealing.md B.3");
    public static readonly Refusal VerdictsIncomplete = Define(
        "The bid opening results must cover every section of every active bid, and no other bids.",
        "结论须逐一覆盖全部有效投标及其部分。",
        "招标投标法 第三十六条");
    public static readonly Refusal VerdictNotByRule = Define(
        "A bid's decryption result cannot be recorded, because it contradicts the bid opening records or blames the "
        + "wrong party for a failure.",
        "结论与证据或归责顺序矛盾。",
        "电子招标投标办法 第三十一条");
    public static readonly Refusal NoSuchHalf = Define(
        "You cannot resume this bid opening session, because your role is not one of its key holders.",
        "没有为该角色保管本场开标密钥。",
        "docs/spec/sealing.md C.3");

    // ---- Coefficient draw (抽取系数)
    public static readonly Refusal DrawCommitmentEqual = Define(DrawRoundRefusal.DrawCommitmentEqual);
    public static readonly Refusal DrawRevealWrong = Define(DrawRoundRefusal.DrawRevealWrong);
    public static readonly Refusal DrawShareWrong = Define(DrawRoundRefusal.DrawShareWrong);
    public static readonly Refusal DrawStillInTime = Define(DrawRoundRefusal.DrawStillInTime);
    public static readonly Refusal DrawEnvelopeMisaddressed = Define(DrawRoundRefusal.DrawEnvelopeMisaddressed);

    // ---- Objections at the opening, and its confirmation (异议, 确认)
    public static readonly Refusal ObjectionUnknown = Define(
        "No unanswered objection with this number was found.", "没有该未答复的异议。", "招标投标法实施条例 第四十四条");
    public static readonly Refusal TooManyObjections = Define(
        "This bidder has already raised the maximum number of objections at this bid opening.",
        "该投标人的异议数已达上限。");
    public static readonly Refusal FrameUnknown = Define(
        "The objection refers to content that was never shown on screen during this bid opening.",
        "所指的画面不是本次开标显示过的画面。", "docs/concepts/procedure.md 开标异议");
    public static readonly Refusal ObjectionUnanswered = Define(
        "The bid opening record cannot be confirmed until every objection raised at the opening is answered.",
        "尚有异议未答复。", "招标投标法实施条例 第四十四条");
    public static readonly Refusal CoefficientNotDrawn = Define(
        "The random coefficient used to score prices has not been drawn yet.", "系数尚未抽取。",
        "docs/concepts/procedure.md 抽取系数");

    // ---- Bid checking (清标)
    public static readonly Refusal ClearingOfOtherBids = Define(
        "The bid checking reports cannot be recorded. They must cover exactly the opened bids, and use the lot's "
        + "current price scoring coefficient and bill of quantities columns.",
        "清标报告与开启的投标或所抽系数不符。", "docs/spec/bills.md");
    public static readonly Refusal ClearingOfOtherFacts = Define(
        "When bids are checked again, the information about the bidders must be the same as in the first check.",
        "平台所知的投标人信息已在首次清标时固定。",
        "docs/spec/bills.md");
    public static readonly Refusal ClearedAlready = Define(
        "These bids have already been checked.", "投标已经清标。", "docs/spec/bills.md");

    // ---- Evaluation, publication, award and archiving (评标, 公示, 中标, 归档)
    public static readonly Refusal CommitteeMalformed = Define(
        "List each evaluation committee member once, with a certificate and a member type.",
        "评标委员会成员重复或格式不符。");
    public static readonly Refusal CommitteeSize = Define(
        "The committee must have an odd number of members, and no fewer than the law requires.", "评标委员会应为不少于法定人数的单数。", "招标投标法 第三十七条");
    public static readonly Refusal CommitteeExperts = Define(
        "Experts must be at least two thirds of the committee.", "专家不得少于成员总数的三分之二。", "招标投标法 第三十七条");
    public static readonly Refusal CommitteeConflict = Define(
        "A member has a conflict of interest in this tender.", "评标委员会成员应当回避。", "招标投标法 第三十七条");
    public static readonly Refusal CommitteeReadBids = Define(
        "A member saw the bidders' names during the qualification review and cannot take part in blind scoring.",
        "成员在资格审查时看过署名的投标文件，不能参加暗标评审。", "docs/concepts/procedure.md 暗标");
    public static readonly Refusal CommitteeStillSealed = Define(
        "The list of experts drawn for this lot is still sealed. Unseal it, then form the committee from those attending.",
        "本标段已经抽取专家，名单尚未启封：启封之后，由抽中并参加的专家组成评标委员会。", "招标投标法实施条例 第四十六条");
    public static readonly Refusal CommitteeNotDrawn = Define(
        "The evaluation committee's experts must be those who were randomly drawn and are attending. Appointing "
        + "other experts requires the supervisor's countersignature or, if no draw was held, a written reason.",
        "专家不是本标段抽中并参加的人。确需直接确定的，在抽取室办理并经监督部门会签；没有抽取的，须写明理由。",
        "招标投标法实施条例 第四十六条、第四十七条");
    public static readonly Refusal CommitteeSecret = Define(
        "For this kind of tender, the committee members' names cannot be published in this notice.",
        "该类项目的评标委员会名单不随本公告公布。",
        "招标投标法 第三十七条");
    public static readonly Refusal CandidateDetailsMalformed = Define(
        "Candidate details can be entered only for the candidates in a construction tender. List each candidate "
        + "once, and keep each value to one line of up to 200 characters.",
        "只为工程招标的中标候选人填写公示内容：每名候选人一次，每项一行，不超过 200 字。",
        CandidateDetails.Article);
    public static readonly Refusal NoticeIncomplete = Define(
        "The notice is incomplete. It must contain all legally required information, including a real telephone "
        + "number.",
        "公告或者公示缺少应当载明的内容，或者联系电话无效。",
        "招标公告和公示信息发布管理办法 第五条、第六条");
    public static readonly Refusal PublicityTooLate = Define(
        "The public notice period must begin within the statutory time limit after the evaluation report.",
        "公示开始晚于法定期限。",
        "招标投标法实施条例 第五十四条");
    public static readonly Refusal PublicityTooShort = Define(
        "The public notice period is too short.", "公示期不足。", "招标投标法实施条例 第五十四条");
    public static readonly Refusal TiesNotAsked = Define(
        "No tied bids are waiting for the tenderee to rank them.",
        "没有需要招标人确定先后的并列投标。", "docs/concepts/procedure.md 并列");
    public static readonly Refusal TiesNotOrdered = Define(
        "Bids are tied. The tenderee must rank them under the tender documents or by collective decision and give "
        + "reasons. Drawing lots is not allowed.",
        "有投标并列：由招标人按招标文件的规定或者集体研究确定全部先后，并写明理由，不得抽签。", TieRules.NoDrawArticle);
    public static readonly Refusal ContractNoLongerInForce = Define(
        "The contract was cancelled or terminated. Move to the next candidate, or end the lot and tender again.",
        "合同已经撤销或者解除：请依次递补，或者结束本标段后重新招标。", "政府采购质疑和投诉办法 第三十二条");
    public static readonly Refusal TooFewRemainQualified = Define(
        "Too few qualified suppliers remain after a disqualification. The purchaser must end this lot and start "
        + "a new procurement.",
        "有供应商被认定不合格，合格供应商不足法定数量：请采购人终止本包，重新采购。",
        "政府采购质疑和投诉办法 第十六条、第三十二条");
    public static readonly Refusal CandidateDisqualified = Define(
        "This bidder can no longer win, because it was disqualified or withdrew. Move to the next candidate. If "
        + "a contract was signed, the authority must decide on it first.",
        "该投标人已被取消中标资格或者已经退出：请依次递补；已签订合同的，先由监督部门对合同作出处理决定。",
        "招标投标法实施条例 第五十五条");
    public static readonly Refusal BidValidityEnded = Define(
        "This bid is no longer valid. Ask the bidder to extend its validity, or move to the next candidate. If "
        + "no valid bid remains, tender the lot again.",
        "该投标已过投标有效期，或者投标人拒绝延长：须经投标人同意延长，否则依次递补；没有有效投标的，重新招标。",
        "工程建设项目施工招标投标办法 第二十九条、第六十二条");
    public static readonly Refusal ValidityRequestLate = Define(
        "The bids have expired, so it is too late to ask bidders to extend them. If you asked in writing before "
        + "they expired, enter that date. Otherwise pass over the expired bids and tender again.",
        "延长投标有效期须在期满之前提出：期满前已经书面通知的，请填写通知日期；否则以投标失效为由办理递补，重新招标。",
        "工程建设项目施工招标投标办法 第二十九条");
    public static readonly Refusal ValidityRequestMalformed = Define(
        $"Bid validity can be extended up to {BidValidity.MaximumExtensions} times, "
        + $"by 1 to {BidValidity.MaximumDays} days each. The new expiry date cannot be in the past. "
        + "The request must be dated between the bid deadline (or the previous request) and today.",
        $"请重新填写日期：每次延长 1 至 {BidValidity.MaximumDays} 日，届满日不早于今天；通知日期在投标截止或者上次通知之日至今天之间；"
        + $"每个标段最多延长 {BidValidity.MaximumExtensions} 次。", "工程建设项目施工招标投标办法 第二十九条");
    public static readonly Refusal ValidityNotAsked = Define(
        "This request to extend your bid's validity is not open for a reply. Check the lot for the latest request.",
        "没有等待贵单位答复的该项延期要求：已经答复、已被新的要求取代或者已过答复期限。请查看本标段最新的通知。",
        "工程建设项目施工招标投标办法 第二十九条");
    public static readonly Refusal PassOverBaseless = Define(
        "Passing over a candidate requires a legal ground that the lot's records support, such as withdrawal, "
        + "force majeure, a missing performance bond or disqualification. State the ground, or continue with this "
        + "candidate.",
        "依次递补须有与记录相符的法定情形，如放弃中标、不可抗力、不提交履约保证金、被查实违法：请选择情形；没有法定情形的，应当依法定标、签订合同。",
        "招标投标法实施条例 第五十五条");
    public static readonly Refusal GroundAgainstRecord = Define(
        "The selected ground for passing over this bidder contradicts the records. Check whether the bidder has "
        + "been awarded the lot and whether it has signed the contract.",
        "记录与这一情形不符：该投标人已经签署合同，或者尚未中标。");
    public static readonly Refusal GroundUnproven = Define(
        "The allegation against this bidder is not proven yet. Open a hearing, and continue once the bidder "
        + "admits it or the supervisor confirms it.",
        "这一情形尚未证实。请先在“异常处理”中告知该投标人，经其确认或者监督部门认定后再办理。",
        "招标投标法实施条例 第五十五条");
    public static readonly Refusal DecisionNotRecorded = Define(
        "Setting the result aside requires a recorded ruling or objection that has not been acted on yet. If the "
        + "authority ruled outside the platform, ask the supervisor to set the result aside.",
        "没有尚待执行的处理决定或者异议可作依据。监督部门在线下作出决定的，请由监督人员办理。");
    public static readonly Refusal HearingMalformed = Define(
        "To open a hearing, name a bidder for this lot and at least one legal ground. Each bidder can have at "
        + "most 10 hearings.",
        "告知须写明本标段的投标人和至少一项法定情形；对同一投标人最多告知十次。");
    public static readonly Refusal HearingPending = Define(
        "A hearing is still in progress. Wait for the bidder's answer or the supervisor's decision.",
        "还有告知事项等待投标人申辩或者监督部门认定。");
    public static readonly Refusal HearingUnknown = Define(
        "This hearing was not found among those that need your answer or decision.", "没有等待您办理的这一告知事项。");
    public static readonly Refusal HearingAnswerDue = Define(
        "The hearing cannot be decided yet, because the bidder still has time to answer.", "投标人的陈述申辩期限尚未届满。");
    public static readonly Refusal ObjectionFindingMalformed = Define(
        "You can name the party at fault only when upholding an objection to the result. Name one published "
        + "candidate or one member of the award panel.",
        "只有成立的对结果的异议才能写明所涉对象：一名已公示的候选人，或者作出定标决定的一名成员。");
    public static readonly Refusal WinnerNotConfirmed = Define(
        "The result cannot be published until the purchaser confirms the winner or the deadline for confirming "
        + "passes.",
        "采购人尚未确定中标（成交）供应商，法定期限也未届满，不能公告结果。",
        "政府采购法实施条例 第四十三条");
    public static readonly Refusal PublicityRunning = Define(
        "The public notice period has not ended.", "公示期未满。", "招标投标法实施条例 第五十四条");
    public static readonly Refusal NotCandidate = Define(
        "The winner must be a published candidate.", "中标人须为公示的中标候选人。", "招标投标法 第四十条");
    public static readonly Refusal TiesNotDrawn = Define(
        "Candidates are tied. Hold a public draw to rank them before the award.",
        "中标候选人并列，招标文件没有规定确定方式的，先公开随机抽取，再确定中标人。", TieRules.DrawArticle);
    public static readonly Refusal NotFirstRanked = Define(
        "A project controlled by state funds must be awarded to the first-ranked candidate.",
        "国有资金控股或主导的项目应确定排名第一的候选人中标。",
        "招标投标法实施条例 第五十五条");
    public static readonly Refusal ObjectionsRunning = Define(
        "The period for challenging the result has not ended.", "对中标结果提出质疑的期限未满。", "政府采购法 第五十二条");

    public static readonly Refusal ReportFirst = Define(
        "The award notice cannot be issued until the construction authority has received the written report on the "
        + "tender and its review period has ended without objection.",
        "先向建设行政主管部门提交书面报告，期限内没有收到违法通知的，再发出中标通知书。", "房屋建筑和市政基础设施工程施工招标投标管理办法 第四十五条");
    public static readonly Refusal ReportNotAsked = Define(
        "This kind of tender does not require a written report to the authority.",
        "该类项目不需要向行政监督部门提交书面报告。",
        "招标投标法 第四十七条");
    public static readonly Refusal FilingNotAsked = Define(
        "This kind of tender does not require a copy of the contract to be filed.", "该类项目不需要将合同副本备案。", "政府采购法 第四十七条");
    public static readonly Refusal DayImpossible = Define(
        "The date cannot be in the future or before the step that it follows, such as the award or the contract "
        + "signing.",
        "日期早于定标之日，或者晚于今天。");
    public static readonly Refusal NotedAlready = Define(
        "This step has already been recorded.", "已经登记过。");
    public static readonly Refusal ContractMalformed = Define(
        "The contract cannot be accepted. Enter a valid value for each required term, add no other terms, and "
        + "attach the contract files.",
        "合同条款缺失、多余或者格式不符；并须附合同文本。",
        "招标投标法实施条例 第五十七条");
    public static readonly Refusal TooManyDrafts = Define(
        "This lot already has the maximum number of contract drafts.",
        "合同草案的次数已达上限。");
    public static readonly Refusal DifferenceUnexplained = Define(
        "The contract differs from the winning bid. Give a reason, which the supervisor and the public will see.",
        "合同与中标人的投标文件不一致：须写明理由，监督部门和社会公众都能看到。", "招标投标法实施条例 第五十七条");
    public static readonly Refusal ContractNotDrafted = Define("There is no draft of the contract to sign.", "没有待签的合同草案。");
    public static readonly Refusal ContractNotSigned = Define(
        "The contract must be signed and its text uploaded before this step.", "合同尚未签订，或者合同文本没有上传。", "政府采购法实施条例 第五十条");
    public static readonly Refusal ContractHeld = Define(
        "Signing and performance of the contract are suspended until the objection is answered.",
        "质疑尚未答复：答复之前暂停签订合同；已经签订的，中止履行。", "政府采购法实施条例 第五十四条");
    public static readonly Refusal NoBondAsked = Define("This lot did not require a bid bond.", "本标段没有收取投标保证金。");
    public static readonly Refusal BondsOutstanding = Define(
        "The contract is signed, but the bid bonds have not been refunded yet.", "合同已经签订，投标保证金尚未退还。", "招标投标法实施条例 第五十七条");
    public static readonly Refusal ContractMissing = Define(
        "There is no signed contract on file. Archive the tender after signing, or give a reason.", "档案中没有已签订的合同：签订之后再归档，或者写明原因。", "招标投标法 第四十六条");
    public static readonly Refusal ContractUnpublished = Define(
        "The signed contract is not published yet.", "已签订的合同尚未公告。", "政府采购法实施条例 第五十条");

    // ---- other procurement methods
    public static readonly Refusal MethodNotApproved = Define(
        "This procurement method requires prior approval, and no approval reference was given.",
        "采用这种采购方式应当事先获得批准，没有写明批准文号。", "政府采购法 第二十七条；政府采购非招标采购方式管理办法 第四条");
    public static readonly Refusal InviteesListedAlready = Define(
        "The list of invitees is final and cannot be replaced.", "受邀名单已经锁定，不能重新确定。", "docs/concepts/methods/invitations.md");
    public static readonly Refusal InviteeSourceOther = Define(
        "The law does not allow this lot's invitees to be chosen in this way.", "本标段的受邀名单不能这样产生。", "政府采购货物和服务招标投标管理办法 第十四条");
    public static readonly Refusal InviteesMalformed = Define(
        "List each invitee once with a valid credit code, and give a reason for each recommendation. The tenderee, "
        + "agency and centre cannot be invited.",
        "受邀单位须填写正确的统一社会信用代码，不得重复，不得是招标人、代理机构或者交易中心；书面推荐的须写明理由。");
    public static readonly Refusal InviteesNotDrawn = Define(
        "Invite every supplier on the list. A random draw cannot be used to choose this lot's bidders.",
        "名单中的单位应当全部邀请，不得抽签、摇号选择投标人。", "发改法规规〔2022〕1117号");
    public static readonly Refusal DrawRequestMalformed = Define(
        "The request for evaluation experts is invalid. Ask for 1 to 50 experts in up to 10 specialties. Set the "
        + "evaluation after the bid deadline and within the next year. List at most 50 excluded employers, each with "
        + "a valid credit code.",
        "抽取申请须列明 1 至 10 个不同的专业、共 1 至 50 名专家；评审时间不得早于投标截止，且在今后一年之内；回避单位最多 50 家，代码须有效。");
    public static readonly Refusal TooFewInvitees = Define("At least three bidders must be invited.", "应当邀请三家以上。", "招标投标法 第十七条");
    public static readonly Refusal InviteePoolTooSmall = Define(
        "The list of suppliers is too short for a draw. A list taken from the supplier pool or from "
        + "recommendations must contain at least twice as many suppliers as will be drawn.",
        "备选名单不足：从供应商库选取或者书面推荐的，不得少于拟抽取数量的两倍。",
        "政府采购货物和服务招标投标管理办法 第十四条");
    public static readonly Refusal InviteeWitnessesMissing = Define(
        "Name at least two of the purchaser's staff who will witness the draw.", "随机抽取时应当有不少于两名采购人工作人员在场监督，请写明姓名。", "政府采购货物和服务招标投标管理办法 第十四条");
    public static readonly Refusal InviteesMissing = Define("The invitees have not been listed or drawn yet.", "受邀名单尚未确定或者尚未抽取，不能发布。", "招标投标法 第十七条");
    public static readonly Refusal TooManyInvitationReplies = Define(
        "You can reply to an invitation at most five times. You may still bid, even if your last reply declined it.",
        "每份邀请最多回复五次。无论最后一次怎样回复，都可以投标。");
    public static readonly Refusal ShortlistNotDue = Define(
        "The shortlist of bidders cannot be finalised until their applications have been reviewed or their ranking "
        + "is published.",
        "审查尚未结束，或者排名尚未公告，还不能确定名单。",
        "招标投标法实施条例 第十九条");
    public static readonly Refusal ShortlistMissing = Define(
        "The previous stage of this procurement has not produced a valid shortlist of bidders.",
        "前一阶段没有有效的名单。",
        "招标投标法实施条例 第十九条");

    /// <summary>All tender refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = [.. _all];

    /// <summary>
    /// Registers a refusal that is defined elsewhere, giving it the next position in the order of precedence.
    /// </summary>
    private static Refusal Define(Refusal shared)
    {
        _all.Add(shared);
        return shared;
    }

    private static Refusal Define(string english, string chinese, string? article = null, [CallerMemberName] string code = "")
    {
        var refusal = new Refusal(code, english, chinese, article);
        _all.Add(refusal);
        return refusal;
    }
}
