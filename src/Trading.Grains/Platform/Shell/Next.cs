namespace Trading.Grains.Shell;

/// <summary>The advice that several refusals share. Advice for one refusal is written in its declaration.</summary>
internal static class Next
{
    public static readonly Advice DepartmentActs = new(
        "由现在经办的科室办理或者移交；项目页面写有经办科室。",
        "The department that has the tender must act or hand it over. The project page names it.");

    public static readonly Advice AskColleague = new(
        "请另一名有该角色的同事办理。", "Ask another colleague with this role to do it.");

    public static readonly Advice DoneByAnother = new(
        "这一步已经有人办理；刷新页面即可看到结果，有疑问的请联系交易中心。",
        "Somebody has already done this. Reload the page to see the outcome, and ask the centre if in doubt.");

    public static readonly Advice SeeProjectPage = new(
        "您现在不需要办理这一步；项目页面写有下一步由谁办理。", "You do not need to do this now. The project page says who acts next.");

    public static readonly Advice ReloadEvaluationRoom = new(
        "请刷新评标室，按其中列出的事项办理；由组长组织下一步。",
        "Reload the evaluation room and do the tasks listed there. The chair leads the next step.");

    public static readonly Advice ReloadDrawRoom = new(
        "请刷新抽取室，其中写有现在由哪一方办理。", "Reload the draw room, which says whose turn it is.");

    public static readonly Advice ReloadAuctionRoom = new(
        "请刷新竞价室，按其中显示的阶段办理；有疑问的请联系主持人。",
        "Reload the auction room to see what you can do now. Ask the host if in doubt.");

    public static readonly Advice AwaitTask = new(
        "您现在不需要办理这一步；轮到您时，待办中会出现相应事项。",
        "You do not need to do this now. A task appears in your inbox when it is your turn.");

    public static readonly Advice LimitReached = new(
        "不能再增加；确有需要的，请联系交易中心。", "No more can be added. Contact the centre if you need more.");

    public static readonly Advice ChairReportsLimit = new(
        "不能再增加；评审因此无法继续的，由组长报告监督人员。",
        "No more can be added. If that stops the evaluation, the chair reports it to the supervisor.");

    public static readonly Advice CheckExistingRecord = new(
        "请先查看该编号的现有记录；不是同一事项的，请换一个编号。",
        "Look at the existing record first. If it is another matter, choose another number.");

    public static readonly Advice CorrectEntries = new(
        "请按上述要求改正，再重新提交。", "Change your entries to meet this requirement, then submit again.");

    public static readonly Advice StartStepAgain = new(
        "请刷新页面，从头再办一次；仍被拒绝的，请联系交易中心。",
        "Reload the page and start this step again. If it is still refused, contact the centre.");

    public static readonly Advice TendereeSuppliesMissing = new(
        "由招标（采购）人或者代理机构先补齐所缺的文件或者步骤。", "The tenderee or its agency must first supply the missing document or step.");

    public static readonly Advice ChooseAgencyLawfully = new(
        "由招标（采购）人依法另行选定代理机构，或者自行办理。", "The tenderee must lawfully choose an agency, or run the tender itself.");

    public static readonly Advice TerminateAndRestart = new(
        "由招标（采购）人终止本次采购或者招标，再重新发起。", "The tenderee must terminate this procedure and start a new one.");

    public static readonly Advice ReportToAuthority = new(
        "由招标（采购）人报告监督部门，按其处理意见办理。",
        "The tenderee reports this to the supervising authority and follows its decision.");

    public static readonly Advice ChangeDrawConditions = new(
        "由交易中心组织科调整专业、区域或者评审时间，重新录入抽取条件。",
        "The centre's organisation department changes the specialty, region or time, and enters the draw again.");

    public static readonly Advice ContactOtherKeyHolder = new(
        "请联系另一保管方，由其在同一页面办理。", "Contact the other key holder, who acts on the same page.");

    public static readonly Advice CorrectByAmendment = new(
        "公告发布之后，招标（采购）人或者代理机构可以通过澄清修改更正。",
        "After publication, the tenderee or its agency can correct it with an amendment.");

    public static readonly Advice EnterLaterTime = new(
        "由招标（采购）人或者代理机构在草稿中改为更晚的时间，再重新签名。",
        "The tenderee or its agency must enter a later time in the draft and sign again.");

    public static readonly Advice SupervisorDecidesLoss = new(
        "数据丢失时段由监督部门核实，结果见项目页面。", "The supervisor decides how lost records are handled; see the tender's page.");

    public static readonly Advice AwaitEndOfSuspension = new(
        "监督部门解除暂停之后，您可以继续办理。", "You can continue once the authority lifts the suspension.");

    public static readonly Advice AwaitTime = new(
        "到时间之后，您可以再办理。", "You can do this once the time has come.");

    public static readonly Advice TooLate = new(
        "逾期不能补办。因平台故障延误的，请立即联系交易中心，或者向监督部门反映。",
        "It cannot be done late. If a platform fault delayed you, contact the centre or the supervising authority at "
        + "once.");

    public static readonly Advice TendereeAnswersFirst = new(
        "由招标（采购）人或者代理机构先答复。", "The tenderee or its agency must answer first.");

    public static readonly Advice JoinDrawFirst = new(
        "由交易中心组织科、监督人员和招标（采购）一方先参加抽取。",
        "The centre's officer, the supervisor and the tenderee or its agency must join the draw first.");

    public static readonly Advice TendereeUsesProjectPage = new(
        "由招标（采购）人在项目页面办理。", "The tenderee does this on the project page.");

    public static readonly Advice TendereeActsFirst = new(
        "由招标（采购）人或者代理机构先办理。", "The tenderee or its agency must do this first.");

    public static readonly Advice ChooseFirstCandidate = new(
        "请确定排名第一的候选人；有法定情形的，由招标（采购）人先办理递补。",
        "Choose the first candidate. On a statutory ground, the tenderee can pass it over first.");

    public static readonly Advice ChangeMembers = new(
        "由交易中心组织科调整成员。", "The centre's organisation department must change the members.");

    public static readonly Advice MembersAct = new(
        "由有关评委在评标室办理；评委不能继续的，由交易中心组织科更换。",
        "The members concerned must act in the evaluation room. The centre's organisation department replaces any who "
        + "cannot continue.");

    public static readonly Advice MembersEnterFigures = new(
        "由各位评委在评标室的“认定数值”中填写。", "The members enter the values under Figures in the evaluation room.");

    public static readonly Advice ChairActs = new(
        "由组长在评标室办理。", "The chair does this in the evaluation room.");

    public static readonly Advice MajorityAllows = new(
        "报告签字之前，可以请过半数评委认定后更正；此后由招标（采购）人依法组织重新评审。",
        "Before the report is signed, a majority of the members can allow a correction. Afterwards, the tenderee can "
        + "order a re-evaluation on a statutory ground.");

    public static readonly Advice AskFinance = new(
        "请联系收取保证金一方的财务人员核对、登记。", "Ask the finance staff who hold the deposits to check and record it.");

    public static readonly Advice ConfirmQualification = new(
        "请联系交易中心确认资格。", "Ask the centre to confirm the qualification.");

    public static readonly Advice AwaitDecision = new(
        "有了结论之后，您可以继续；进度可以向监督部门询问。",
        "You can continue once it is decided. The supervising authority can tell you its progress.");

    public static readonly Advice AlreadyDone = new(
        "您不必再办，刷新页面即可看到。", "You need not do it again; reload the page to see it.");

    public static readonly Advice OfferAgain = new(
        "您可以按页面上的当前价重新报价。", "You can make a new offer from the current price on the page.");

    public static readonly Advice DisputeIfWrong = new(
        "认为有误的，请联系公告中的联系人，或者向监督部门反映。",
        "If you believe this is wrong, call the notice's contact or the supervising authority.");

    public static readonly Advice AskResponsiblePerson = new(
        "请交给本次竞价中负责这一步的人员；您可以办理的事项列在待办中。",
        "Ask the person responsible for this step of the auction. Your own tasks are in your inbox.");

    public static readonly Advice EngageEligibleAuctioneer = new(
        "由出让人另行委托符合条件的拍卖机构或者拍卖师。", "The seller must engage an eligible auction firm or auctioneer.");

    public static readonly Advice ProvideFullDeposit = new(
        "由竞买人在截止之前按公告的方式和金额交足保证金。",
        "The bidder must provide the full deposit, in a form that the notice accepts, before the deadline.");

    public static readonly Advice AwaitOtherKeyHolder = new(
        "请刷新页面，并联系尚未启封的保管方办理。", "Reload the page, and contact the key holder who has yet to unseal.");

    public static readonly Advice CheckLedger = new(
        "请在保证金台账中核对；认为有误的，由收取保证金一方的财务人员查明。",
        "Check the deposit ledger. If it seems wrong, ask the finance staff who hold the deposits.");

    public static readonly Advice AwaitRefund = new(
        "到可以退还时，由收取保证金一方的财务人员办理。", "The finance staff who hold the deposit refund it once it is due.");

    public static readonly Advice SettleOpenItems = new(
        "由合同双方在合同页面先办完未了事项。", "The parties must first settle the open items on the contract's page.");

    public static readonly Advice ChooseListedCompany = new(
        "请刷新页面，从所列的单位中选择。", "Reload the page and choose one of the listed companies.");

    public static readonly Advice CorrectWorkbook = new(
        "请改正表格，再重新导入。", "Correct the workbook and import it again.");

    public static readonly Advice RequestAgain = new(
        "请刷新页面；仍有需要的，由申请方重新申请。", "Reload the page. If it is still needed, the applicant must request it again.");

    public static readonly Advice ChooseOtherDecision = new(
        "由监督部门在案件页面改选其他决定。", "The authority must choose another decision on the case's page.");

    public static readonly Advice FollowAgreement = new(
        "由采购人按框架协议约定的方式，从入围供应商中确定。",
        "The purchaser must choose a shortlisted supplier by the method in the agreement.");

    public static readonly Advice ContinueWithoutModel = new(
        "请直接查阅原文；不用模型也可以继续办理。", "Read the documents yourself. You can continue without the model.");

    public static readonly Advice CheckWithOtherCentre = new(
        "请联系对方中心核对；需要时由主场重新预约。", "Check with the other centre. The host centre books again if necessary.");

    public static readonly Advice ChooseOtherSeats = new(
        "请另选时间或者工位。", "Choose another time or other seats.");

    public static readonly Advice RaiseWithAuthority = new(
        "仍有问题需要处理的，请直接向监督部门反映。",
        "If the matter still needs attention, raise it with the supervising authority directly.");

    public static readonly Advice AwaitOpening = new(
        "开标之后，您可以再办理。", "You can do this after the bid opening.");

    public static readonly Advice CheckCameraSettings = new(
        "由系统管理员核对摄像机的存储设置，再重新传送文件。",
        "The system administrator checks the camera's storage settings and sends the file again.");

    public static readonly Advice CheckBooking = new(
        "请核对预约的时间；仍需使用的，由交易中心重新预约。",
        "Check the booking's times. If you still need the room or seat, ask the centre to rebook it.");

    public static readonly Advice AskRecordsStaff = new(
        "需要查阅材料的，请联系交易中心的档案人员。", "Ask the centre's records staff if you need the documents.");

    public static readonly Advice ChooseFreeOne = new(
        "请另选一个空闲的；没有空余的，请联系交易中心组织科。",
        "Choose a free one. If none is left, contact the centre's organisation department.");

    public static readonly Advice ChooseAnotherPerson = new(
        "由安全管理员另选人员，或者先收回其现有角色。",
        "The security administrator chooses another person, or revokes the current role first.");

    public static readonly Advice CheckTimestampService = new(
        "由系统管理员核对时间戳服务的设置。", "The system administrator checks the timestamp service's settings.");

    public static readonly Advice NothingChanged = new(
        "您不必再提交；需要变更的，请先修改内容。", "You need not submit it again. To make a change, edit it first.");
}
