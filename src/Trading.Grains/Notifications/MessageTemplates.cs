using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Trading.Grains.Notifications;

/// <summary>
/// The built-in message templates in both languages. Do not rename them: gateways refer to them by name. Auction
/// messages omit the auction, price and bidder number, because bidders' identities are secret.
/// </summary>
public static class MessageTemplates
{
    public static readonly MessageTemplate Code = Is(
        MessageTopic.Code, isUrgent: true, new("验证码", "Your verification code"),
        "您的验证码是 {code}，30 分钟内有效。请在“消息通知”页面填写，不要告诉他人。不是您本人申请的，请忽略：本中心不会发来别的通知。",
        "Your code is {code}. It is valid for 30 minutes. Enter it on the Messages page and do not share it. If you did not request it, ignore this message: the centre will send no others.");

    public static readonly MessageTemplate Amendment = Is(
        MessageTopic.Followed, isUrgent: false, new("文件有修改：{name}", "Documents amended: {name}"),
        "{name}（{tender}）的文件已修改，截止时间为 {time}（北京时间）。请查看修改内容。",
        "The documents for {name} ({tender}) have been amended. The deadline is {time} (Beijing time). Please review the changes.");

    public static readonly MessageTemplate Answers = Is(
        MessageTopic.Followed, isUrgent: false, new("答疑已发布：{name}", "Answers published: {name}"),
        "{name}（{tender}）发布了对提问和异议的书面答复。",
        "Written answers to questions and objections on {name} ({tender}) have been published.");

    public static readonly MessageTemplate SiteVisit = Is(
        MessageTopic.Followed, isUrgent: false, new("踏勘通知：{name}", "Site visit: {name}"),
        "{name}（{tender}）标段 {lot} 定于 {time}（北京时间）踏勘现场。是否参加不影响投标。",
        "A site visit for lot {lot} of {name} ({tender}) will be held at {time} (Beijing time). Attendance does not affect your bid.");

    public static readonly MessageTemplate OpeningSet = Is(
        MessageTopic.Followed, isUrgent: false, new("开标时间已定：{name}", "Opening scheduled: {name}"),
        "{name}（{tender}）标段 {lot} 定于 {time}（北京时间）开标。",
        "Bids for lot {lot} of {name} ({tender}) will be opened at {time} (Beijing time).");

    public static readonly MessageTemplate OpeningSoon = Is(
        MessageTopic.Followed, isUrgent: true, new("一小时内开标：{name}", "Opening within an hour: {name}"),
        "{name}（{tender}）将于 {time}（北京时间）开标。已递交文件的，请带好密钥按时登录并解密。",
        "Bids for {name} ({tender}) will be opened at {time} (Beijing time). If you have bid, have your key ready and log in on time to decrypt your bid.");

    public static readonly MessageTemplate Stopped = Is(
        MessageTopic.Followed, isUrgent: false, new("项目暂停：{name}", "Suspended: {name}"),
        "监督部门已责令暂停 {name}（{tender}）。",
        "The supervisory authority has suspended {name} ({tender}).");

    public static readonly MessageTemplate Resumed = Is(
        MessageTopic.Followed, isUrgent: false, new("项目恢复：{name}", "Resumed: {name}"),
        "{name}（{tender}）的暂停已解除，请查看新的时间安排。",
        "The suspension of {name} ({tender}) has been lifted. Please check the new schedule.");

    public static readonly MessageTemplate Paused = Is(
        MessageTopic.Followed, isUrgent: false, new("计时暂停，时间另行通知：{name}", "Time limits paused: {name}"),
        "{name}（{tender}）办理中断，进行中的时限暂停计时，不会因此逾期。新的时间另行通知。",
        "Any running time limits of {name} ({tender}) are paused after an interruption. You will be told the new time.");

    public static readonly MessageTemplate DeadlineHeld = Is(
        MessageTopic.Followed, isUrgent: true, new("系统中断，暂不开标：{name}", "Opening on hold: {name}"),
        "{name}（{tender}）投标截止前发生系统中断，暂不开标。尚未截止的请照常递交；是否顺延另行通知。",
        "The opening of {name} ({tender}) is on hold after an outage. Submit before the deadline if you can. You will be told whether it is extended.");

    public static readonly MessageTemplate DeadlineKept = Is(
        MessageTopic.Followed, isUrgent: false, new("截止时间不变：{name}", "The deadline stands: {name}"),
        "{name}（{tender}）的投标截止时间不顺延。已递交文件的，请留意解密通知。",
        "The bid deadline of {name} ({tender}) is not extended. If you have bid, watch for the request to decrypt.");

    public static readonly MessageTemplate DataLost = Is(
        MessageTopic.Followed, isUrgent: true, new("部分记录丢失，请核对：{name}", "Records were lost: {name}"),
        "交易中心从备份恢复了数据，{name}（{tender}）最近办理的事项可能丢失。请登录核对，并保管好回执。",
        "The centre restored its data from a backup, so recent actions in {name} ({tender}) may be lost. Log in to check yours, and keep your receipts.");

    public static readonly MessageTemplate CentreRestored = Is(
        MessageTopic.Bids, isUrgent: false, new("交易中心部分记录丢失", "The centre has lost some records"),
        "交易中心从备份恢复了数据，{time}（北京时间）之后办理的事项可能丢失。请尽快登录核对；投标可以在截标之前凭回执恢复。",
        "The centre restored its data from a backup, so what you did after {time} (Beijing time) may be lost. Log in soon to check. A bid can be restored from its receipt until bidding closes.");

    public static readonly MessageTemplate RestoreBid = Is(
        MessageTopic.Followed, isUrgent: true, new("请凭回执恢复：{name}", "Restore your bid from its receipt: {name}"),
        "{name}（{tender}）的递交、替换或者撤回有丢失的，请在 {time}（北京时间）之前到投标页面凭回执恢复。",
        "If your submission, replacement or withdrawal in {name} ({tender}) was lost, restore it from its receipt on the bid page before {time} (Beijing time).");

    public static readonly MessageTemplate ResumptionSet = Is(
        MessageTopic.Followed, isUrgent: true, new("恢复时间已定：{name}", "Resumption scheduled: {name}"),
        "{name}（{tender}）定于 {time}（北京时间）恢复计时。请登录查看新的期限。",
        "The time limits of {name} ({tender}) start again at {time} (Beijing time). Log in to see the new deadlines.");

    public static readonly MessageTemplate Candidates = Is(
        MessageTopic.Followed, isUrgent: false, new("候选人公示：{name}", "Candidates published: {name}"),
        "{name}（{tender}）标段 {lot} 已公示候选人。有异议的，请在页面所示的期限内提出。",
        "The award candidates for lot {lot} of {name} ({tender}) have been published. See the page for the objection deadline.");

    public static readonly MessageTemplate ResultChanged = Is(
        MessageTopic.Followed, isUrgent: false, new("结果有变更：{name}", "Result changed: {name}"),
        "{name}（{tender}）标段 {lot} 已公示的结果有变更。",
        "The published result of lot {lot} of {name} ({tender}) has changed.");

    public static readonly MessageTemplate Awarded = Is(
        MessageTopic.Followed, isUrgent: false, new("中标（成交）结果：{name}", "Awarded: {name}"),
        "{name}（{tender}）标段 {lot} 已公布中标（成交）结果。",
        "The award for lot {lot} of {name} ({tender}) has been published.");

    public static readonly MessageTemplate Ended = Is(
        MessageTopic.Followed, isUrgent: false, new("标段已终止或失败：{name}", "Ended without an award: {name}"),
        "{name}（{tender}）标段 {lot} 已结束，没有中标（成交）人。",
        "Lot {lot} of {name} ({tender}) has ended without an award.");

    public static readonly MessageTemplate Release = Is(
        MessageTopic.Bids, isUrgent: true, new("请立即解密：{name}", "Decrypt your bid now: {name}"),
        "{name}（{tender}）标段 {lot} 已开标。请在 {time}（北京时间）之前解密，逾期视为撤销投标文件。",
        "The opening of lot {lot} of {name} ({tender}) has begun. Decrypt your bid before {time} (Beijing time), or it will be treated as revoked.");

    public static readonly MessageTemplate ReleaseAfterRestore = Is(
        MessageTopic.Bids, isUrgent: true, new("请核对后解密：{name}", "Check and decrypt your bid now: {name}"),
        "{name}（{tender}）标段 {lot} 已开标，此前有记录丢失。请核对版本，在 {time}（北京时间）之前解密；已撤回或者替换的版本请勿解密，并凭回执提出异议。",
        "The opening of lot {lot} of {name} ({tender}) has begun after a loss of records. Check your bid's version and "
        + "decrypt it before {time} (Beijing time). If you withdrew or replaced it, object with your receipt instead.");

    public static readonly MessageTemplate Secret = Is(
        MessageTopic.Bids, isUrgent: true, new("请补交保管密钥：{name}", "Submit your custody key: {name}"),
        "{name}（{tender}）标段 {lot}：保管人未能开启贵单位的文件。请在 {time}（北京时间）之前用应急解密文件补交密钥。",
        "Lot {lot} of {name} ({tender}): the custodians could not open your bid. Use your recovery file to submit the key before {time} (Beijing time).");

    public static readonly MessageTemplate Question = Is(
        MessageTopic.Bids, isUrgent: true, new("评标委员会要求澄清：{name}", "Clarification requested: {name}"),
        "{name}（{tender}）标段 {lot} 的评标委员会要求贵单位澄清。请登录查看，并在 {time}（北京时间）之前答复；逾期不答复，投标可能被否决。",
        "The evaluation committee for lot {lot} of {name} ({tender}) requests a clarification. Log in and reply before {time} (Beijing time), or your bid may be rejected.");

    public static readonly MessageTemplate QuestionAgain = Is(
        MessageTopic.Bids, isUrgent: true, new("澄清尚未答复，时间已过半：{name}", "Clarification pending, half the time has passed: {name}"),
        "{name}（{tender}）标段 {lot} 的澄清要求还没有答复。请在 {time}（北京时间）之前答复；逾期不答复，投标可能被否决。",
        "You have not answered the clarification request for lot {lot} of {name} ({tender}). Reply before {time} (Beijing time), or your bid may be rejected.");

    public static readonly MessageTemplate Demonstration = Is(
        MessageTopic.Bids, isUrgent: true, new("评标委员会邀请演示：{name}", "Invitation to demonstrate: {name}"),
        "{name}（{tender}）标段 {lot} 的评标委员会请贵单位于 {time}（北京时间）演示或答辩。请登录查看地点、时长和顺序；缺席的，相应评分项按招标文件计分。",
        "The evaluation committee for lot {lot} of {name} ({tender}) invites you to demonstrate at {time} (Beijing time). Log in for the place, duration and order.");

    public static readonly MessageTemplate Hearing = Is(
        MessageTopic.Bids, isUrgent: true, new("请陈述申辩：{name}", "Your answer is requested: {name}"),
        "{name}（{tender}）标段 {lot} 有涉及贵单位中标资格或者保证金的告知事项。请于 {time}（北京时间）之前登录查看并答复。",
        "An allegation in lot {lot} of {name} ({tender}) concerns your award or deposit. Log in and answer before {time} (Beijing time).");

    public static readonly MessageTemplate ObjectionPeriod = Is(
        MessageTopic.Bids, isUrgent: false, new("评标结果已公布：{name}", "Evaluation result published: {name}"),
        "贵单位所投的 {name}（{tender}）标段 {lot} 已公布评标结果。有异议（质疑）的，请在 {time}（北京时间）之前在结果页面提出。",
        "The result of lot {lot} of {name} ({tender}), on which you bid, is published. To object, use the result page before {time} (Beijing time).");

    public static readonly MessageTemplate Won = Is(
        MessageTopic.Bids, isUrgent: false, new("贵单位已中标：{name}", "You have won: {name}"),
        "贵单位在 {name}（{tender}）标段 {lot} 中标，价格 {price} 元。请登录领取通知书。",
        "You have won lot {lot} of {name} ({tender}) at {price} yuan. Log in to get the award notice.");

    public static readonly MessageTemplate Lost = Is(
        MessageTopic.Bids, isUrgent: false, new("贵单位未中标：{name}", "You have not won: {name}"),
        "贵单位在 {name}（{tender}）标段 {lot} 未中标，中标价 {price} 元。原因见通知书。",
        "You have not won lot {lot} of {name} ({tender}), which was awarded at {price} yuan. The result notice gives the reasons.");

    public static readonly MessageTemplate NoAward = Is(
        MessageTopic.Bids, isUrgent: false, new("所投标段没有中标人：{name}", "Your lot has ended without an award: {name}"),
        "贵单位所投的 {name}（{tender}）标段 {lot} 已终止或失败。原因见通知书。",
        "Lot {lot} of {name} ({tender}), on which you bid, has ended without an award. The result notice gives the reasons.");

    public static readonly MessageTemplate Admitted = Is(
        MessageTopic.Auctions, isUrgent: false, new("竞买资格已确认", "You have been admitted to an auction"),
        "您的竞买资格已经确认，挂牌报价于 {time}（北京时间）截止。",
        "You have been admitted to an auction. Its listing accepts offers until {time} (Beijing time).");

    public static readonly MessageTemplate AuctionWon = Is(
        MessageTopic.Auctions, isUrgent: false, new("您已竞得，请签署成交确认书", "You have won an auction"),
        "您参加的竞价已由您竞得。请在 {time}（北京时间）之前签署成交确认书；逾期不签，保证金可能不予退还。",
        "You have won an auction. Sign the letter of confirmation before {time} (Beijing time), or you may forfeit your deposit.");

    public static readonly MessageTemplate AuctionDemand = Is(
        MessageTopic.Auctions, isUrgent: false, new("催告：请按期签约或者付款", "Final notice to sign or pay"),
        "您竞得的标的有逾期未办的事项。请在 {time}（北京时间）之前办理，否则成交可能作废，保证金不予退还。",
        "A duty from an auction that you won is overdue. Perform it before {time} (Beijing time), or you may lose the sale and your deposit.");

    public static readonly MessageTemplate AuctionAllegation = Is(
        MessageTopic.Auctions, isUrgent: false, new("竞价中有对您不利的告知", "An allegation in one of your auctions"),
        "您参加的竞价中有对您不利的告知。请登录查看，并在 {time}（北京时间）之前陈述申辩。",
        "An allegation was made against you in an auction. Log in and answer it before {time} (Beijing time).");

    public static readonly MessageTemplate SaleVoided = Is(
        MessageTopic.Auctions, isUrgent: false, new("您的成交已作废", "Your purchase is void"),
        "您竞得的标的因违约或者资格后审不合格，成交已作废。请登录查看理由；有异议的，请向监督部门提出。",
        "A sale that you won is void after a default or a failed post-qualification. Log in for the reason, and contact the supervisor if you disagree.");

    public static readonly MessageTemplate AuctionCorrected = Is(
        MessageTopic.Auctions, isUrgent: false, new("您参加的竞价有变更", "One of your auctions has changed"),
        "您参加的竞价发布了补充公告，或者撤销了错误报价。请登录查看当前的价格和时间。",
        "One of your auctions has a supplementary notice or a voided offer. Log in to see the current price and dates.");

    public static readonly MessageTemplate AuctionPaused = Is(
        MessageTopic.Auctions, isUrgent: false, new("您参加的竞价已中止", "One of your auctions is paused"),
        "您参加的竞价已中止计时，恢复时间另行通知。请登录查看原因，并核对您的报价。",
        "One of your auctions is paused. You will be told when it resumes. Log in to see why, and check your offers.");

    public static readonly MessageTemplate AuctionResumes = Is(
        MessageTopic.Auctions, isUrgent: true, new("竞价恢复时间已定", "One of your auctions will resume"),
        "您参加的竞价定于 {time}（北京时间）恢复。请提前登录，核对当前的价格和时间。",
        "One of your auctions resumes at {time} (Beijing time). Log in beforehand to check the current price and dates.");

    public static readonly MessageTemplate Overtaken = Is(
        MessageTopic.Auctions, isUrgent: true, new("您的报价已被超过", "You have been outbid"),
        "在您参加的竞价中，您已不再领先。还要报价的，请立即登录。",
        "You are no longer the leading bidder in an auction. Log in now to make another offer.");

    public static readonly MessageTemplate OvertakenInListing = Is(
        MessageTopic.Auctions, isUrgent: false, new("您的挂牌报价已被超过", "You have been outbid in a listing"),
        "在您参加的挂牌中，您已不再领先。挂牌于 {time}（北京时间）截止。",
        "You are no longer the leading bidder in a listing. It ends at {time} (Beijing time).");

    public static readonly MessageTemplate OffersEnd = Is(
        MessageTopic.Auctions, isUrgent: true, new("报价十分钟内截止", "Bidding closes within ten minutes"),
        "您参加的竞价于 {time}（北京时间）停止接受本阶段的报价。",
        "One of your auctions stops accepting offers for this phase at {time} (Beijing time).");

    public static readonly MessageTemplate ListingEnds = Is(
        MessageTopic.Auctions, isUrgent: true, new("挂牌十分钟内截止", "A listing ends within ten minutes"),
        "您参加的挂牌于 {time}（北京时间）截止，随后询问是否继续竞价。请提前登录。",
        "A listing that you joined ends at {time} (Beijing time). Bidders will then be asked whether they will continue, so log in beforehand.");

    public static readonly MessageTemplate Asking = Is(
        MessageTopic.Auctions, isUrgent: true, new("请立即确认是否继续竞价", "Confirm now to continue bidding"),
        "您参加的竞价正在询问。请在 {time}（北京时间）之前确认继续，否则不能再报价。",
        "Confirm before {time} (Beijing time) that you will continue in your auction, or you will be unable to make further offers.");

    public static readonly MessageTemplate AskingMissed = Is(
        MessageTopic.Auctions, isUrgent: true, new("您未确认继续竞价", "You did not confirm that you will continue bidding"),
        "询问已经结束，您没有确认继续，不能再报价。",
        "The confirmation period has ended. You did not confirm, so you cannot make further offers.");

    public static readonly MessageTemplate TaskDue = Is(
        MessageTopic.Tasks, isUrgent: false, new("待办即将到期：{name}", "A task is due: {name}"),
        "您有一项待办的期限是 {time}（北京时间）：{name}。",
        "You have a task due at {time} (Beijing time): {name}.");

    public static readonly MessageTemplate RefusalRecorded = Is(
        MessageTopic.Tasks, isUrgent: true, new("请核对：您被记录为不参加评审", "You are recorded as not attending"),
        "{time}（北京时间）的评审，您被记录为不能参加或者未应答。与事实不符的，请登录提出异议，监督部门会收到。",
        "You are recorded as declining or not answering the invitation for {time} (Beijing time). If that is wrong, log in and dispute it; the supervisor will be told.");
    public static readonly MessageTemplate Reminder = Is(
        MessageTopic.Tasks, isUrgent: false, new("交易中心提醒：{name}", "Reminder from the centre: {name}"),
        "交易中心就 {name}（{tender}）向贵单位发出一条提醒。请登录查看并答复。",
        "The centre has sent you a reminder about {name} ({tender}). Log in to read it and reply.");

    public static readonly MessageTemplate Clue = Is(
        MessageTopic.Tasks, isUrgent: false, new("收到违法线索：{name}", "Suspected violation reported: {name}"),
        "{name}（{tender}）有一条违法线索报告给贵部门。请登录查看。",
        "A suspected violation in {name} ({tender}) has been reported to your authority. Log in to review it.");

    public static readonly MessageTemplate GraveClue = Is(
        MessageTopic.Tasks, isUrgent: true, new("建议暂停：{name}", "Suspension recommended: {name}"),
        "交易中心就 {name}（{tender}）报告了重大线索，建议暂停招标投标活动。请立即登录查看。",
        "The centre has reported a serious suspected violation in {name} ({tender}) and recommends suspending the tender. Log in now to review it.");

    private static MessageTemplate Is(
        MessageTopic topic,
        bool isUrgent,
        Wording subject,
        string chinese,
        string english,
        [CallerMemberName] string name = "") =>
        new(JsonNamingPolicy.SnakeCaseLower.ConvertName(name), topic, isUrgent, subject, new Wording(chinese, english));
}
