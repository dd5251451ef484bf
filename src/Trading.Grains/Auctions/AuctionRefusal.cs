using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;

namespace Trading.Grains.Auctions;

/// <summary>
/// Auction refusals, in order of precedence, as listed in docs/reference/refusals.md. Errors in signed statements are
/// in <see cref="SignatureRefusal"/>.
/// </summary>
public static class AuctionRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal AuctionUnknown = Declare.NotFound(
        "There is no auction with this number.",
        "没有该编号的竞价。",
        advice: new("请核对编号，或者从竞价列表重新进入。", "Check the number, or open the auction from the list."), releasedStatus: 409);
    public static readonly Refusal AuctionAnnouncedAlready = Declare.Conflict(
        "An auction with this number has already been announced.", "该编号的竞价已经公告。", advice: Next.CheckExistingRecord);
    public static readonly Refusal AuctionRoleOther = Declare.Forbidden(
        "Your role cannot perform this action on an auction.",
        "竞价的该操作不属于此角色。",
        advice: Next.AskResponsiblePerson, releasedStatus: 409);
    public static readonly Refusal AuctionPartyOther = Declare.Forbidden(
        "Only staff of the seller or its agency can perform this action.",
        "不是本项目出让人或者其代理机构的人员。",
        advice: Next.AskResponsiblePerson, releasedStatus: 409);

    public static readonly Refusal AuctionAuthorityOther = Declare.Forbidden(
        "Another authority supervises this auction. Ask the authority that the notice names.",
        "本次竞价由其他行政监督部门监督，请联系公告载明的部门。");

    // ---- Suspension by an authority (责令暂停)
    public static readonly Refusal AuctionIsStopped = Declare.Conflict(
        "The authority has suspended this auction. No action is possible until it resumes; suspended time is not "
        + "counted.",
        "行政监督部门已责令暂停本次竞价：解除之前不办理，暂停的时间不计算在内。",
        advice: Next.AwaitEndOfSuspension);
    public static readonly Refusal AuctionNotStopped = Declare.Conflict(
        "This auction is not suspended.", "本次竞价没有被责令暂停，或者已经解除。", advice: Next.ReloadAuctionRoom);
    public static readonly Refusal AuctionStopOfAnother = Declare.Forbidden(
        "Another authority suspended this auction, and only that authority can lift the suspension.",
        "本次暂停由其他行政监督部门作出，由其决定解除。");
    public static readonly Refusal AuctionStopNumberNeeded = Declare.Invalid(
        "Enter the written notice's reference number as one line of 1 to 100 characters.",
        "须填写书面通知的文号（一行，1 至 100 个字符）。");
    public static readonly Refusal AuctionStopKnown = Declare.Conflict(
        "This suspension cannot be recorded. Each suspension notice can be recorded only once, and an auction can "
        + "be suspended at most 100 times.",
        "该通知的暂停已经登记，或者暂停次数已达上限。",
        advice: Next.DoneByAnother);

    // ---- The auction notice (公告)
    public static readonly Refusal TooManyAuctionCorrections = Declare.Conflict(
        "The auction has reached its limit for this kind of correction. Its notice can be amended 20 times, and "
        + "offers can be voided 10 times.",
        "补充公告最多 20 次，撤销报价最多 10 次。",
        advice: Next.LimitReached);
    public static readonly Refusal AuctionTermFixed = Declare.Invalid(
        "This change requires terminating the auction and announcing a new one. The required deposit can never be "
        + "increased, and after the first offer only deadlines can change.",
        "保证金不得提高；已有报价的，只能调整截止时间。确需变更的，请终止后重新公告。");
    public static readonly Refusal AuctionDateTooEarly = Declare.Invalid(
        "A new auction date is too early. It must be in the future and no earlier than the date in the auction "
        + "notice. Shortening a postponement requires at least one day's notice.",
        "新的时间须晚于现在，且不早于原公告的时间；把已顺延的时间提前的，须至少提前一天公告。");
    public static readonly Refusal AuctionAmendedTooLate = Declare.Conflict(
        "To change the auction's price or the asset for sale, also postpone the application and deposit deadlines "
        + "so that they are at least 5 days away.",
        "变更价格或者标的的，距申请和保证金到账截止须至少还有 5 日；请一并顺延截止时间。");
    public static readonly Refusal AuctionTermsMalformed = Declare.Invalid(
        "One of the auction's details, such as a date or price, is missing or not allowed. Correct the field named "
        + "in this error.",
        "竞价公告的内容不完整或者不能使用。",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal AuctionClockShort = Declare.Invalid(
        "The auction's announcement period or its listing period for offers is shorter than the statutory minimum.",
        "公告或者挂牌时间不足法定期限。",
        "招标拍卖挂牌出让国有建设用地使用权规定 第八条、第十八条；Law/auctions",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal AuctionStartOtherPack = Declare.Invalid(
        "The starting price is outside the range allowed for this kind of auction notice.",
        "起始价不属于该类公告。",
        "企业国有资产交易监督管理办法；Law/auctions",
        advice: Next.CorrectEntries, releasedStatus: 409);

    // ---- The timing of offers
    public static readonly Refusal OffersNotBegun = Declare.Conflict(
        "Offers are not accepted yet, because the auction's listing period has not begun.",
        "挂牌尚未开始。",
        advice: Next.AwaitTime);
    public static readonly Refusal ReserveNotSealed = Declare.Conflict(
        "Offers are not accepted until the seller has submitted its confidential reserve price.",
        "出让人密封底价之前，不接受报价。",
        "docs/concepts/procedure.md 挂牌与限时竞价",
        advice: Next.ReloadAuctionRoom);
    public static readonly Refusal OffersPaused = Declare.Conflict(
        "The auction is paused.", "竞价已中止。", advice: Next.ReloadAuctionRoom);
    public static readonly Refusal OffersRest = Declare.Conflict(
        "The auction is between bidding stages and is not accepting offers. Wait for the next stage to begin.",
        "当前时段不接受报价。",
        "docs/concepts/procedure.md 挂牌与限时竞价",
        advice: Next.AwaitTime);
    public static readonly Refusal PriceAtCeiling = Declare.Conflict(
        "No more offers are accepted, because bidding has reached the auction's maximum price. A lottery will "
        + "decide the winner.",
        "报价已达到最高限价，转入摇号。",
        advice: Next.ReloadAuctionRoom);
    public static readonly Refusal OffersAreSealed = Declare.Conflict(
        "Open bidding has ended, because it reached the auction's maximum price. Each remaining bidder can submit "
        + "one sealed final offer instead.",
        "报价已达到最高限价，继续参加的竞买人各密封递交一次报价。",
        advice: Next.ReloadAuctionRoom);
    public static readonly Refusal OffersOver = Declare.Conflict(
        "The bidding period has ended.", "竞价时间已结束。", "docs/concepts/procedure.md 挂牌与限时竞价", advice: Next.TooLate);
    public static readonly Refusal AuctionStageOther = Declare.Conflict(
        "This action is not available at the auction's current stage.",
        "竞价不在该操作的阶段。",
        "docs/concepts/procedure.md 挂牌与限时竞价",
        advice: Next.ReloadAuctionRoom);

    // ---- The auction firm (拍卖机构)
    public static readonly Refusal AuctionFirmUnavailable = Declare.Conflict(
        "This auction firm or auctioneer is unregistered, suspended or unlicensed, or its details have changed. "
        + "Reload the page and select again.",
        "该拍卖机构或者拍卖师不在机构库中、资料已变更、已被暂停或者证书已过期，请刷新后重新选择。",
        "拍卖法 第十一条");
    public static readonly Refusal AuctionFirmInterested = Declare.Conflict(
        "The auction firm cannot be the seller or hold a right of first refusal.",
        "拍卖机构不得是出让人或者优先购买权人。",
        "拍卖法 第二十二条、第二十三条",
        advice: Next.EngageEligibleAuctioneer);
    public static readonly Refusal AuctionLicenceExpired = Declare.Conflict(
        "The auction firm and its auctioneer need licences that are valid at the end of the listing period and "
        + "while they conduct the auction.",
        "拍卖机构和拍卖师的证书，在挂牌截止日和主持竞价时都须在有效期内。",
        "拍卖法 第十四条",
        advice: Next.EngageEligibleAuctioneer);
    public static readonly Refusal AuctionPauseOfAnother = Declare.Forbidden(
        "The auctioneer cannot resume an auction that the centre or a supervisor paused.",
        "交易中心或者监督部门中止的竞价，拍卖师不能恢复。",
        advice: new("请联系作出中止的交易中心或者监督部门恢复。", "Ask the centre or the authority that paused the auction to resume it."),
        releasedStatus: 409);
    public static readonly Refusal AuctioneerCannotBid = Declare.Forbidden(
        "The auction firm and its staff cannot bid in an auction that it hosts.",
        "拍卖机构及其工作人员不得参与自己主持的竞价。",
        "拍卖法 第二十二条",
        advice: Next.DisputeIfWrong, releasedStatus: 409);

    // ---- Bidders (竞买人)
    public static readonly Refusal SellerCannotBid = Declare.Forbidden(
        "The seller cannot bid in its own auction.",
        "出让人不得参与竞买。",
        "拍卖法 第三十条",
        advice: Next.DisputeIfWrong, releasedStatus: 409);
    public static readonly Refusal BidderAppliedAlready = Declare.Conflict(
        "This bidder has already applied to take part in the auction.", "该竞买人已经报名。", advice: Next.AlreadyDone);
    public static readonly Refusal AuctionApplicationsClosed = Declare.Conflict(
        "The deadline for applications has passed.", "申请截止时间已过。", "招标拍卖挂牌出让国有建设用地使用权规定 第十一条", advice: Next.TooLate);
    public static readonly Refusal JointBidInvalid = Declare.Invalid(
        "This joint bid cannot be accepted. The auction notice must allow joint bids, and you must name 1 to 9 "
        + "different partners whose shares, excluding yours, total less than 100%.",
        "公告允许的才能联合竞买；其他成员为 1 至 9 个，不得重复，出资比例合计须小于 100%。");
    public static readonly Refusal AuctionFull = Declare.Conflict(
        "The auction has reached its limit of bidders.", "竞买人数量已达上限。", advice: Next.LimitReached);
    public static readonly Refusal PapersTooMany = Declare.Invalid(
        "An application can have at most 20 documents, without duplicates.",
        "报名材料最多 20 份，不得重复。",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal BidderUnknown = Declare.NotFound(
        "No matching application from this bidder was found in the auction.",
        "没有该竞买人的报名。",
        advice: Next.ReloadAuctionRoom, releasedStatus: 409);
    public static readonly Refusal BidderAdmittedAlready = Declare.Conflict(
        "This bidder has already been admitted to the auction.", "该竞买人的资格已经确认。", advice: Next.AlreadyDone);
    public static readonly Refusal JointBidUnconfirmed = Declare.Conflict(
        "Not all members have confirmed the joint bid.",
        "联合竞买的成员尚未全部确认。",
        advice: new("由尚未确认的成员各自登录确认。", "Each remaining member must log in and confirm."));
    public static readonly Refusal DepositMissing = Declare.Conflict(
        "The deposit has not arrived in full.", "保证金未足额到账。", "docs/concepts/procedure.md 保证金", advice: Next.AskFinance);
    public static readonly Refusal DepositArrivedLate = Declare.Conflict(
        "The deposit is not recorded as arriving before the deadline. If it arrived on time, ask finance staff "
        + "to confirm the time from the bank receipt.",
        "登记的到账时间不在保证金截止时间之前；实际按时到账的，请财务人员凭银行回单确认到账时间。");
    public static readonly Refusal AuctionGuaranteeRefused = Declare.Conflict(
        "This guarantee cannot be accepted. The auction notice must allow guarantees, and the guarantee must "
        + "remain valid beyond the end of the auction.",
        "公告不接受保函，或者保函有效期未超过竞价结束之日。",
        advice: Next.ProvideFullDeposit);
    public static readonly Refusal BidderNotAdmitted = Declare.Conflict(
        "The bidder's qualification and deposit have not been confirmed.",
        "竞买资格和保证金尚未确认。",
        "docs/concepts/procedure.md 保证金",
        advice: Next.ConfirmQualification);
    public static readonly Refusal AuctionGuaranteeExpired = Declare.Conflict(
        "The guarantee that you provided as your auction deposit has expired. Renew it and ask the trading centre's "
        + "finance staff to record the renewal.",
        "保函已过有效期，请续期后交财务人员登记。");

    public static readonly Refusal OfferByAnotherKey = Declare.Forbidden(
        "Sign your offer with the same digital certificate that you used to apply for this auction.",
        "报价须使用报名时登记的证书。",
        advice: new("请换用报名时的证书登录，再报价。", "Log in with the certificate that you applied with, then make the offer."),
        releasedStatus: 409);
    public static readonly Refusal BidderMadeNoOffer = Declare.Conflict(
        "Only bidders who made a valid offer during the listing period can join the timed auction.",
        "挂牌期内没有有效报价的，不参加限时竞价。",
        advice: Next.DisputeIfWrong);
    public static readonly Refusal BidderGoesOnAlready = Declare.Conflict(
        "The bidder has already confirmed that it will take part in the auction's next stage.",
        "该竞买人已经确认继续。",
        advice: Next.AlreadyDone);
    public static readonly Refusal CeilingNotAccepted = Declare.Invalid(
        "To stay in an auction that has reached its maximum price, enter that price to accept it. If the maximum "
        + "has not been reached, leave the price empty.",
        "达到最高限价后继续参加的，须明确接受该价格；未达到的，不填价格。",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal BidderDidNotGoOn = Declare.Conflict(
        "The bidder is out of the auction, because it missed the deadline to confirm that it would continue "
        + "bidding.",
        "未在规定时间内确认继续的，不再参加。",
        "docs/concepts/procedure.md 挂牌与限时竞价",
        advice: Next.TooLate);

    // ---- The content and price of offers
    public static readonly Refusal OfferOutdated = Declare.Conflict(
        "The offer's signing time differs from the server's time by more than 5 minutes. Check your clock and sign "
        + "the offer again.",
        "报价签署时间与当前时间相差过大。",
        advice: Next.OfferAgain);
    public static readonly Refusal OfferSawMore = Declare.Conflict(
        "Your offer was refused: it states that you saw more previous offers than the server has recorded for this "
        + "auction. Reload the page and check the offer history.",
        "报价书载明已见的报价多于实有报价；后来者签署之后，任何报价都不能删去。",
        advice: Next.StartStepAgain);
    public static readonly Refusal OfferBeyondLimit = Declare.Conflict(
        "The price or quantity in your offer exceeds the largest value that the system accepts.",
        "报价或者数量超过可以填报的最大值。",
        "docs/concepts/procedure.md 挂牌与限时竞价",
        advice: Next.OfferAgain);
    public static readonly Refusal TooManyAuctionOffers = Declare.Conflict(
        "The auction has reached its limit of offers.", "报价次数已达上限。", advice: Next.LimitReached);
    public static readonly Refusal QuantityNotBetter = Declare.Conflict(
        "Bidders now compete on how much they will build, such as public housing. Keep the price unchanged and "
        + "exceed the best offer's construction quantity by one or more whole increments.",
        "配建数量未按幅度高于当前数量。",
        advice: Next.OfferAgain);
    public static readonly Refusal QuantityNotAsked = Declare.Conflict(
        "The auction accepts only price offers at this stage. Remove the construction quantity from your offer.",
        "当前不竞配建数量。",
        advice: Next.ReloadAuctionRoom);
    public static readonly Refusal OfferBeyondStart = Declare.Conflict(
        "The offer must be at least the starting price. In a reverse auction, it must be above zero and no "
        + "higher than the starting price.",
        "报价未达到起始价，或者方向不对。",
        advice: Next.OfferAgain);
    public static readonly Refusal OfferAboveCeiling = Declare.Conflict(
        "Your offer is above the maximum price set for this auction.", "报价高于最高限价。", advice: Next.OfferAgain);
    public static readonly Refusal OfferNotBetter = Declare.Conflict(
        "Your offer must beat the current price by at least one increment. If two offers are equal, the one "
        + "received first counts.",
        "报价未按幅度优于当前价；报价相同的，先到者有效。",
        "招标拍卖挂牌出让国有建设用地使用权规定 第十九条",
        advice: Next.OfferAgain);
    public static readonly Refusal OfferNotWholeStep = Declare.Conflict(
        "Your offer must differ from the auction's starting price by an exact multiple of the bid increment.",
        "报价与起始价之差不是幅度的整数倍。",
        advice: Next.OfferAgain);
    public static readonly Refusal OfferOutbidsItself = Declare.Conflict(
        "This offer was refused so that you do not outbid yourself. Your previous offer is already the best, "
        + "although your page had not shown it yet.",
        "您已是当前最优报价人；本次报价签署时尚未显示。",
        advice: Next.ReloadAuctionRoom);

    // ---- Sealed prices
    public static readonly Refusal ReserveNotAsked = Declare.Conflict(
        "A reserve price cannot be submitted, because this auction was announced without one.",
        "公告没有设底价。",
        advice: Next.ReloadAuctionRoom);
    public static readonly Refusal PriceSealedAlready = Declare.Conflict(
        "Your organisation has already submitted its sealed price for this auction and cannot change it.",
        "已经密封递交，不得更改。",
        "docs/concepts/procedure.md 挂牌与限时竞价",
        advice: Next.DoneByAnother);
    public static readonly Refusal SealedPriceWrong = Declare.Invalid(
        "The sealed price file does not match your organisation, this auction or the auction's encryption "
        + "certificates. Create the file again for this auction.",
        "文件没有按本次竞价密封给保管方，或者不是本单位的。",
        "docs/spec/sealing.md B",
        advice: Next.StartStepAgain, releasedStatus: 409);
    public static readonly Refusal PriceHalfReleased = Declare.Conflict(
        "To open the auction's sealed prices, the trading centre and the supervisor must each submit their part of "
        + "the decryption key. Either yours is already submitted, or a part is still missing.",
        "该保管方已经启封，或者另一方尚未启封。",
        advice: Next.AwaitOtherKeyHolder);
    public static readonly Refusal PriceHalfWrong = Declare.Invalid(
        "The partial decryption key that you submitted is not the one issued to you for opening this auction's "
        + "sealed prices.",
        "不是密封给该保管方的内容。",
        "docs/spec/sealing.md B",
        advice: Next.StartStepAgain, releasedStatus: 409);

    // ---- Other refusals
    public static readonly Refusal AuctionReasonNeeded = Declare.Invalid(
        "Enter the reason or explanation for this action as one line of 1 to 500 characters.",
        "须写明内容（一行，1 至 500 字）。",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal AuctionLossUnconfirmed = Declare.Conflict(
        "A receipt has shown that some of this auction's records were lost. The supervisor must confirm that and "
        + "announce the resumption. If the supervisor has not done so within four working hours, the host can.",
        "回执证明本次竞价的部分记录丢失，须由监督部门确认并通知恢复；四个工作小时之后仍未办理的，组织方可以恢复。",
        advice: Next.ReloadAuctionRoom);
    public static readonly Refusal OfferNotRestorable = Declare.Conflict(
        "This offer cannot be restored. Its receipt must contain the offer, its bidder must be admitted under the "
        + "original application, and the auction must have no result yet.",
        "该报价不能恢复：回执须载有报价，竞买人须凭原报名取得资格，竞价须尚无结果。",
        advice: Next.ReloadAuctionRoom);
    public static readonly Refusal OfferNotVoidable = Declare.Conflict(
        "This offer cannot be voided. If the auction's rules allow voiding, it applies only to the last 20 offers, "
        + "during a pause with no announced end, and before any lottery or sealed final offers.",
        "竞价规则有规定的，才能撤销最近 20 次报价之一；已通知恢复、已开始摇号或者一次报价的，不能撤销。",
        advice: Next.ReloadAuctionRoom);
    public static readonly Refusal BuyerNotReviewed = Declare.Conflict(
        "The winner's qualification has not been reviewed yet.", "竞得人尚未通过资格后审。", advice: Next.ConfirmQualification);
    public static readonly Refusal InterruptionUnknown = Declare.Invalid(
        "Enter a start time for the auction's interruption that is no earlier than the latest offer and not in the "
        + "future.",
        "中断的开始时间不得早于最近一次报价，也不得晚于现在。",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal NoStepOfALottery = Declare.Conflict(
        "This action is not part of the lottery that decides the auction.", "不是摇号的步骤。", advice: Next.ReloadAuctionRoom);
    public static readonly Refusal LetterOther = Declare.Conflict(
        "The signed text differs from this auction's sale confirmation letter.",
        "与本次竞价的成交确认书不一致。",
        advice: Next.StartStepAgain);
    public static readonly Refusal LetterSignedAlready = Declare.Conflict(
        "This party has already signed the sale confirmation letter.", "该方已经签署。", advice: Next.AlreadyDone);
    public static readonly Refusal LetterNotDue = Declare.Conflict(
        "The deadline for signing the sale confirmation letter has not passed yet.",
        "签署成交确认书的期限尚未届满。",
        "docs/concepts/procedure.md 挂牌与限时竞价",
        advice: Next.AwaitTime);
    public static readonly Refusal InstalmentNotOverdue = Declare.Conflict(
        "The buyer cannot be treated as late in paying. Its payments and deposit cover all amounts whose due dates "
        + "have passed.",
        "计入保证金后，竞得人没有逾期未付的合同价款。",
        "招标拍卖挂牌出让国有建设用地使用权规定 第二十一条",
        advice: Next.AwaitTask);
    public static readonly Refusal SaleContractNotOffered = Declare.Conflict(
        "The buyer cannot be treated as late in signing: the seller has not provided the contract yet. Send the "
        + "seller a formal demand to provide it.",
        "出让人尚未提交合同，竞得人没有逾期；请催告出让人。");

    public static readonly Refusal DefaultOther = Declare.Invalid(
        "The selected party is not the one that failed to meet its obligations in this sale.",
        "违约的不是该方。",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal DefaultNeedsDemand = Declare.Conflict(
        "Before recording a breach, send the party a formal demand and wait for the deadline in that demand to pass.",
        "须先催告，催告期满仍未履行的才能记录违约。",
        "民法典 第五百六十三条",
        advice: new(
            "由出让人先发出催告，期满之后再记录。",
            "The seller sends a demand first, and records the default after it expires."));
    public static readonly Refusal PriceNotOpen = Declare.Conflict(
        "The winner of this auction has no outstanding price to pay.", "价款已经付清，或者不由竞得人支付。", advice: Next.AwaitTask);
    public static readonly Refusal PricePaidDay = Declare.Invalid(
        "The payment date must be between the date of sale and today.",
        "付清日期应在成交之日至今日之间。",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal ResumedTooSoon = Declare.Invalid(
        "The time chosen for resuming the auction is too soon. Give bidders advance notice at least as long as the "
        + "auction's bidding countdown.",
        "限时竞价恢复前须提前告知竞买人，提前的时间不短于一次计时。",
        "docs/concepts/transactions/auctions.md",
        advice: Next.CorrectEntries, releasedStatus: 409);

    // ---- Hearings (告知与申辩)

    public static readonly Refusal AuctionHearingUnknown = Declare.NotFound(
        "This hearing was not found among those that need your answer or decision. Reload the page.",
        "没有该编号的待办告知事项，请刷新页面。",
        releasedStatus: 409);

    public static readonly Refusal TooManyAuctionHearings = Declare.Conflict(
        "A party can have at most 10 hearings in an auction. Contact the supervisor.", "一次竞价中对同一方最多告知 10 次，请联系监督部门。");

    public static readonly Refusal AuctionHearingPending = Declare.Conflict(
        "A hearing of this party is pending. Wait for the supervisor's decision.", "对该方的告知尚未办结，请等待监督部门认定。");

    public static readonly Refusal AuctionAnswerDue = Declare.Conflict(
        "The hearing cannot be decided until the party has answered or its deadline for answering has passed.",
        "申辩期限尚未届满，请等待其申辩或者期限届满。");

    // ---- Signing the terms and countersigning the auction's end
    public static readonly Refusal TermsSignedAlready = Declare.Conflict(
        "This party has already signed the auction terms.", "该方已经签署公告条件。", advice: Next.AlreadyDone);
    public static readonly Refusal EndCountersignedAlready = Declare.Conflict(
        "This bidder has already countersigned the auction result.", "该竞买人已经见证竞价结束。", advice: Next.DoneByAnother);
    public static readonly Refusal EndOther = Declare.Conflict(
        "The recorded auction result differs from the one that you are countersigning. Keep your receipts and "
        + "notify the supervisor.",
        "竞价结果与见证书所载不同：请保存回执，并告知监督部门。",
        "docs/concepts/procedure.md 挂牌与限时竞价");

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
