using System.Collections.Immutable;
using Trading.Evaluation.Statements;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>Ledger refusals, in order of precedence, as listed in docs/reference/refusals.md.</summary>
public static class LedgerRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal LedgerRoleOther = Declare.Forbidden(
        "Only finance staff can manage a lot's deposits.", "标段保证金由财务人员管理。");
    public static readonly Refusal LedgerOfOthers = Declare.Forbidden(
        "Only the tenderee or its agency can declare a deposit forfeited.", "只有本项目的招标人或其代理机构可以决定不予退还。");
    public static readonly Refusal LotAsksNoDeposit = Declare.Conflict(
        "This lot does not require a deposit.", "该标段不收取投标保证金。", advice: Next.SeeProjectPage);
    public static readonly Refusal LedgerNotOpen = Declare.Conflict(
        "No deposit account has been set up for this lot yet.", "该标段还没有设立收款账户。", advice: Next.AskFinance);
    public static readonly Refusal LedgerInUse = Declare.Conflict(
        "The deposit account cannot be changed after a bank statement has been imported.",
        "该账户已有流水入账，不能更改。",
        advice: Next.CheckLedger);
    public static readonly Refusal AccountMalformed = Declare.Invalid(
        "Enter a bank account name of 2 to 100 characters and an account number of 6 to 34 digits or letters.",
        "账户须有户名（2 至 100 字）和账号（6 至 34 位数字或字母）。");
    public static readonly Refusal BankFileTooEarly = Declare.Conflict(
        "The bank statement cannot be imported yet, because it would reveal who is bidding. Wait until the bid "
        + "deadline has passed and can no longer be extended.",
        "投标截止前任何人不得查看缴款情况，截止且不再顺延之后才能导入银行流水。",
        "招标投标法 第二十二条",
        advice: Next.AwaitTime);
    public static readonly Refusal BankFileUnreadable = Declare.Invalid(
        "The file is not a readable table, or is incomplete. Export it again as .xlsx, .xls or .csv, without a "
        + "password.",
        "不是能读取的表格，或者文件不完整。请从网银重新导出 .xlsx、.xls 或 .csv 文件，不要设置密码。");
    public static readonly Refusal BankFileHeadingsUnknown = Declare.Invalid(
        "The bank statement's column headings were not recognised. Map the columns under Deposits → Statement "
        + "layouts, then import the file again.",
        "文件里找不到认识的表头。请在“保证金 → 流水格式”中指定各列的含义，再重新导入。");
    public static readonly Refusal BankFileColumnUnclear = Declare.Invalid(
        "An unrecognised column in the bank statement may contain the serial number, balance or time. Map or "
        + "ignore it under Deposits → Statement layouts.",
        "这一列未能识别，但可能是流水号、余额或时间。请在“保证金 → 流水格式”中指定其含义，或确认不读取。");
    public static readonly Refusal BankFileDirectionUnknown = Declare.Invalid(
        "The bank statement does not show whether this amount was received or paid out. Export a longer period "
        + "with balances, or map the columns under Deposits → Statement layouts.",
        "无法判断这笔金额是收入还是支出。请导出时段更长、带余额的流水，或在“保证金 → 流水格式”中指定金额和借贷标志列。");
    public static readonly Refusal BankFileForeignCurrency = Declare.Invalid(
        "This bank transaction is not in renminbi. Export the statement for the renminbi account only.",
        "这笔流水不是人民币。请只导出人民币账户的流水。");
    public static readonly Refusal BankFileTooLong = Declare.Invalid(
        "The bank statement has more than 5,000 transactions or is larger than 16 MB. Export it as several shorter "
        + "periods.",
        "文件超过 5000 笔流水或 16 MB，请分段导出。");
    public static readonly Refusal BankFileBreaksOff = Declare.Invalid(
        "The bank statement file ends in the middle of a row, so nothing was imported. Download it again.",
        "文件在这一行中断，没有入账任何一笔。请重新下载。");
    public static readonly Refusal BankFileAccountIsNumber = Declare.Invalid(
        "An account or serial number is stored as a numeric value, which can lose digits. Download the file again and "
        + "do not re-save it in a spreadsheet.",
        "账号或流水号被存成了数值，表格软件会改掉末几位。请重新下载原始文件，不要用表格软件另存。");
    public static readonly Refusal BankFileAmountWrong = Declare.Invalid(
        "An amount in the bank statement cannot be read. Amounts must be marked as debit or credit and have at most "
        + "two decimal places. Import the bank's original, unedited file.",
        "金额或借贷标志缺失、不能识别，或者含有第三位小数（单元格可能没有显示出来）。请导入网银下载的原始文件。");
    public static readonly Refusal BankFileTimeWrong = Declare.Invalid(
        "A transaction time in the bank statement is invalid or ambiguous. Export times in a format such as "
        + "2026-11-20 09:30:00.",
        "这一行的交易时间不能识别，或者有两种读法。请按 2026-11-20 09:30:00 这样的格式导出。");
    public static readonly Refusal BankFileBalanceBroken = Declare.Invalid(
        "The bank statement's running balance does not add up, so rows are missing or were changed. Export all "
        + "transactions again without a filter.",
        "这一行的余额与上一行对不上：流水有缺漏或被改动。请不加筛选，重新导出全部收支。");
    public static readonly Refusal BankFileSerialTwice = Declare.Invalid(
        "Two bank transactions have the same serial number. If the bank reuses its numbers, ignore that column "
        + "under Deposits → Statement layouts.",
        "两行流水号相同。银行的这一编号本来就会重复的，请在“保证金 → 流水格式”中改选其他列，或不读取该列。");
    public static readonly Refusal BankFileSerialChanged = Declare.Conflict(
        "A payment in this bank statement seems to have been imported already under another serial number. Export "
        + "only the transactions after it, or include it and use the same column mapping as last time.",
        "这笔款项疑似已按另一流水号入账。请沿用上次的流水格式并连同已入账的那一笔导出，或者只导出其后的流水。");
    public static readonly Refusal BankFileOfOther = Declare.Invalid(
        "This bank statement is for a different account. Export the statement for this ledger's deposit account.",
        "这是另一个账户的流水。请导出本台账收款账户的流水。");
    public static readonly Refusal BankFileGap = Declare.Conflict(
        "Transactions are missing between the last imported bank statement and this one. Export again, starting on "
        + "the date of the last imported transaction.",
        "与上次导入的流水之间有缺漏。请从上次最后一笔的当天起重新导出。");
    public static readonly Refusal BankFileTooOld = Declare.Conflict(
        "This bank statement starts too early. When several lots share a bank account, a statement can start at "
        + "most 92 days before the last imported transaction. Export again from the date shown.",
        "共用账户的流水最早只能从已导入的最后一笔之前 92 日开始。请从所示日期起重新导出。");
    public static readonly Refusal AccountNowShared = Declare.Conflict(
        "The bank statement was not imported, because another lot has just started using the same deposit account. "
        + "Import the statement again.",
        "该账户刚刚改为多个标段共用，请重新导入流水。");
    public static readonly Refusal UnmatchedLineUnknown = Declare.NotFound(
        "No payment with this date, account number and amount is waiting to be assigned to a lot. Check these "
        + "details against the bank receipt, and import the latest bank statement for this lot.",
        "共用账户中没有日期、账号和金额都相符的未匹配流水。请先在本台账导入最新流水，并核对银行回单。",
        releasedStatus: 409);
    public static readonly Refusal BoxNotTaken = Declare.Conflict(
        "This encrypted bank statement cannot be accepted. Either it was already submitted, or the deposit ledger "
        + "has reached its limit of 1,000 encrypted statements.",
        "该密封流水已经递交过，或者已满一千份。",
        advice: Next.CheckLedger);
    public static readonly Refusal BoxNotOpened = Declare.Invalid(
        "This encrypted bank statement cannot be opened. Check that it was submitted to this ledger and that "
        + "the key is correct.",
        "密钥打不开这份密封流水，或者它没有在这里递交过。");
    public static readonly Refusal PaymentUnknown = Declare.NotFound(
        "This bank transaction was not found in the deposit ledger.", "没有这笔流水。");
    public static readonly Refusal EntryNotAwaited = Declare.Conflict(
        "No entry with this number awaits a check.", "没有这一条待复核的登记。", advice: Next.DoneByAnother);
    public static readonly Refusal EntryOfOwn = Declare.Forbidden(
        "Another finance officer must confirm an entry that you made.", "本人的登记，须由另一位财务人员复核。",
        advice: Next.AskColleague);
    public static readonly Refusal PaymentMoved = Declare.Conflict(
        "This payment is no longer available, because it has already been sent for refund, forfeited or used.",
        "该款项已在退款途中、已退还、不予退还，或者已转作履约保证金、抵作价款。",
        advice: Next.CheckLedger);
    public static readonly Refusal LedgerReasonMissing = Declare.Invalid(
        "Enter a reason as one line of 2 to 240 characters.", "须写明理由（2 至 240 字，一行）。");
    public static readonly Refusal OwnerUnknown = Declare.Invalid(
        "The organisation named for this payment is not registered.", "该单位没有注册。");
    public static readonly Refusal HourOutside = Declare.Invalid(
        "The payment's arrival time must agree with the bank statement: the same date and, if the statement shows a "
        + "time, the same minute.",
        "该时间不在银行流水所记的日期或分钟之内。");
    public static readonly Refusal RefundsEmpty = Declare.Invalid(
        "A batch must have 1 to 999 refunds, and can include each payment only once.", "一批须有 1 至 999 笔退款，每笔款项只能出现一次。");
    public static readonly Refusal RefundDayPast = Declare.Invalid(
        "The payment date must be today or within the next 10 days.", "付款日期须在今天起十日之内。");
    public static readonly Refusal DepositIsNeeded = Declare.Conflict(
        "This deposit must still be held. It can be refunded once the bidder can no longer win or the contract "
        + "is signed.",
        "该保证金仍须保留：待其确定不中标或合同签订后退还。",
        advice: Next.AwaitRefund);
    public static readonly Refusal PaymentRefundedManually = Declare.Conflict(
        "Finance has already recorded a manual refund of this deposit. It cannot be refunded again.",
        "该保证金已手工登记退还，不得重复退款。",
        advice: Next.DoneByAnother);
    public static readonly Refusal PaymentBookedTwice = Declare.Conflict(
        "This payment is held or was refunded under another lot that uses the same bank account. Remove it from "
        + "this refund batch and handle it in that lot's deposit ledger.",
        "这笔款项也记入了同一账户的另一本台账，并由其保管或者已经退还。请将其移出本批次，在该台账办理。");
    public static readonly Refusal RefundElsewhere = Declare.Invalid(
        "A deposit must be refunded to the account that paid it. You can use another account only if the bank "
        + "returned an earlier refund, or to pay out a forfeited deposit.",
        "只能退回原付款账户；原账户退汇的，或者不予退还的款项，才能改付其他账户。");
    public static readonly Refusal InterestUnexplained = Declare.Invalid(
        "The bank's interest on this deposit differs from the system's calculation by more than 0.02 yuan. Enter "
        + "the reason for the difference.",
        "银行结息与公式计算相差超过 0.02 元，须说明理由。");
    public static readonly Refusal BatchUnknown = Declare.NotFound(
        "This refund batch was not found among those waiting for approval.", "没有待复核的这一批退款。");
    public static readonly Refusal BatchOfOwn = Declare.Forbidden(
        "The person who prepared a refund batch cannot approve it.", "制单人不能复核自己的退款批次。", advice: Next.AskColleague);
    public static readonly Refusal BiddersStillSecret = Declare.Conflict(
        "You cannot forfeit or release a deposit while the bidders' names are confidential. Wait for the public bid "
        + "opening or, if there is none, the result announcement. If bids are never opened, all deposits are "
        + "refunded.",
        "本标段的投标人名单仍须保密。请在开标后办理，不公开开标的在结果公告后办理；未开标即终止的，由财务退还全部保证金。",
        "招标投标法 第二十二条");
    public static readonly Refusal ForfeitureGroundUnknown = Declare.Invalid(
        "This is not a statutory ground for forfeiting a deposit.", "法律没有规定这种不予退还的情形。");
    public static readonly Refusal ForfeitureAgainstRecord = Declare.Conflict(
        "The lot's records do not support forfeiting this deposit on the selected ground. If the winner refused "
        + "to sign the contract, record that first. Otherwise finance staff will refund the deposit.",
        "本标段的记录不支持对该单位适用这一情形。中标人拒签合同的，请先登记拒签合同；否则由财务退还保证金。",
        "招标投标法实施条例 第三十五条、第七十四条");
    public static readonly Refusal ForfeitureNeedsEvidence = Declare.Conflict(
        "Forfeiting the deposit on this ground requires evidence. Attach a document such as the bidder's letter "
        + "or the authority's decision.",
        "本标段的记录中没有这一情形。请附上投标人来函、监督部门的处理决定等证明材料。",
        "招标投标法实施条例 第三十五条");
    public static readonly Refusal ForfeitureNeedsHearing = Declare.Conflict(
        "The ground for forfeiting this deposit is not proven yet. Open a hearing, and continue once the bidder "
        + "admits it or the supervisor confirms it.",
        "本标段的记录中没有这一情形。请先在“异常处理”中告知该投标人，经其确认或者监督部门认定后再办理。",
        "招标投标法实施条例 第三十五条");
    public static readonly Refusal ForfeitureDecided = Declare.Conflict(
        "This deposit has already been forfeited or released. Finance refunds any remaining amount.",
        "该保证金已经决定不予退还或者退还，余款由财务退回。",
        "招标投标法实施条例 第二十六条",
        advice: Next.DoneByAnother);
    public static readonly Refusal WaiverRefused = Declare.Forbidden(
        "The supervisor has cancelled the release of this deposit, so it cannot be released again.",
        "监督人员已经撤销这笔保证金的退还决定，不能再次决定退还。",
        "招标投标法实施条例 第七十四条");
    public static readonly Refusal NoForfeiturePending = Declare.Conflict(
        "No forfeiture decision is pending for this deposit. Finance staff will refund it when it is due.",
        "该保证金没有待决定的不予退还事项，到期由财务退还。",
        "招标投标法实施条例 第七十四条",
        advice: Next.AwaitTask);
    public static readonly Refusal NothingToKeep = Declare.Conflict(
        "This ledger holds no deposit from this bidder.", "该投标人没有在管的保证金。", advice: Next.AwaitTask);
    public static readonly Refusal DepositWithoutContract = Declare.Conflict(
        "The deposit cannot be used as a performance bond or towards the purchase price until the bidder's contract "
        + "has been signed on this platform.",
        "与该单位的合同在本平台签订之后，保证金才能转作履约保证金或者抵作价款。",
        advice: new(
            "由合同双方先签订合同，再由财务人员办理。",
            "Both parties sign the contract first; the finance staff can then proceed."));
    public static readonly Refusal GuaranteeUnknown = Declare.NotFound(
        "This bidder has no valid bid guarantee on record.", "该投标人没有有效的保函。");
    public static readonly Refusal GuaranteeOver = Declare.Conflict(
        "The guarantee has expired and can no longer be claimed.",
        "保函已经到期，不能再索赔。",
        "最高人民法院关于审理独立保函纠纷案件若干问题的规定 第十一条",
        advice: new("由招标（采购）人直接向投标人主张。", "The tenderee must pursue its claim with the bidder directly."));
    public static readonly Refusal GuaranteeClaimedAlready = Declare.Conflict(
        "A claim has already been made on this guarantee.", "该保函已经索赔。", advice: Next.DoneByAnother);
    public static readonly Refusal GuaranteeNotTaken = Declare.Invalid(
        "The bid guarantee cannot be extended. The replacement guarantee must be valid, leave no gap in cover and "
        + "expire later than the current one.",
        "不能展期：新保函须同样有效，与原保函衔接，并且晚于原保函到期。");
    public static readonly Refusal ClaimTooHigh = Declare.Invalid(
        "This amount is not allowed. A guarantee claim must be above zero and at most the guaranteed amount. A "
        + "payout must be between zero and the amount claimed.",
        "金额不得超过可以赔付的金额；索赔金额须大于零，赔付金额不得为负数。");
    public static readonly Refusal ClaimUnknown = Declare.NotFound(
        "No unanswered guarantee claim with this number was found.", "没有待答复的这项索赔。");
    public static readonly Refusal AnswerDayImpossible = Declare.Invalid(
        "The reply date must be between the date of the claim and today.", "答复日期不得早于索赔，也不得晚于今天。");
    public static readonly Refusal LedgerPapersMissing = Declare.Invalid(
        "Attach 1 to 10 supporting documents, each with a name.", "须附 1 至 10 份材料。");
    public static readonly Refusal BankLayoutInvalid = Declare.Invalid(
        "Name the bank statement layout (up to 40 characters) and choose the columns for the date, amount, "
        + "counterparty name and counterparty account. Only the remarks field can be mapped to several columns.",
        "请填写格式名称（40 字以内），并指定交易日期、金额（或收入和支出）、对方户名和对方账号；除用途、附言外，每项只能对应一列。");
    public static readonly Refusal BankLayoutNameTaken = Declare.Invalid(
        "A different bank statement layout already has this name. Choose another name.", "该名称已用于表头不同的另一种格式，请换一个名称。");
    public static readonly Refusal BankLayoutsFull = Declare.Conflict(
        "A centre can save at most 50 bank statement layouts. Remove one first.", "最多保存 50 种流水格式，请先删除不用的格式。");
    public static readonly Refusal BankLayoutUnknown = Declare.NotFound(
        "No saved bank statement layout has this name.", "没有这种流水格式。");
    public static readonly Refusal CentreAccountNotEntered = Declare.Conflict(
        "This account does not await confirmation. Reload the page and check the account again.",
        "这个账户不是待复核的账户，请刷新页面后重新核对。");
    public static readonly Refusal CentreAccountOfOwn = Declare.Forbidden(
        "The person who entered the account cannot confirm it.", "录入人不能复核自己录入的账户。", advice: Next.AskColleague);

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;

    /// <summary>Converts a statement parsing error to a refusal with its row and value.</summary>
    public static Refusal Of(ReadStatement read)
    {
        var refusal = read.Fault switch
        {
            StatementFault.HeadingsUnknown => BankFileHeadingsUnknown,
            StatementFault.TooLong => BankFileTooLong,
            StatementFault.BreaksOff => BankFileBreaksOff,
            StatementFault.AccountIsNumber => BankFileAccountIsNumber,
            StatementFault.AmountWrong => BankFileAmountWrong,
            StatementFault.TimeWrong => BankFileTimeWrong,
            StatementFault.BalanceBroken => BankFileBalanceBroken,
            StatementFault.SerialTwice => BankFileSerialTwice,
            StatementFault.ColumnUnclear => BankFileColumnUnclear,
            StatementFault.DirectionUnknown => BankFileDirectionUnknown,
            StatementFault.ForeignCurrency => BankFileForeignCurrency,
            _ => BankFileUnreadable,
        };
        refusal = read.Sheet is { } sheet ? refusal.With("sheet", sheet) : refusal;
        refusal = read.Cell is { } cell ? refusal.With("cell", cell) : refusal;
        refusal = read.Missing.IsEmpty ? refusal : refusal.With("columns", string.Join('、', read.Missing));
        refusal = read.Row is { } row ? refusal.With("row", row) : refusal;
        return read.Value is { } value ? refusal.With("value", value) : refusal;
    }
}
