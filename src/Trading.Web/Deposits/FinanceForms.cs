using System.Collections.Immutable;
using Microsoft.AspNetCore.Html;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering;
using static Trading.Web.Deposits.LedgerForms;
using static Trading.Web.Platform.Components.FormFields;

namespace Trading.Web.Deposits;

/// <summary>Defines the forms with which finance keeps a ledger: its account, its statements and its refunds.</summary>
internal sealed class FinanceForms(PageLocalizer t, string ledger)
{
    private readonly FormTarget _target = new($"/api/ledgers/{ledger}/acts", Role.Finance);

    public CommandForm Open(TenderId? tender, LotId? lot, string? auction, BankAccount? account, bool isChange) => new(
        typeof(OpenLedger), _target, t["收款账户"], "", AccountFields("account.", account))
    {
        Button = isChange ? t["更改账户"] : t["设立账户"], Fixed = new { tender, lot, auction }, IsEmbedded = true,
    };

    public CommandForm Import() => new(
        typeof(ImportStatement), _target, t["银行流水"], "", RestrictedFile("file", "银行流水文件") with
        {
            Hint = "网银下载的原始文件（.xlsx、.xls 或 .csv），不要先用表格软件改存。重复导入不会重复入账。", Accept = ".xlsx,.xls,.csv,.txt",
        })
    {
        Button = t["导入"], IsEmbedded = true,
    };

    /// <param name="matched">The bidder whose payment code the payment bears, if any.</param>
    public CommandForm Assign(string payment, PayerStanding payer, (PartyId Party, string Name)? matched) => new(
        typeof(AssignPayment), _target, matched is null ? t["认领款项"] : t["核实付款人"], "",
        [
            .. When(matched is not null, Members(
                "owner", "投标人", [Option(new { matched?.Party }, matched?.Name ?? ""), Option(new { }, t["其他单位"])])),
            Code("party", "投标人统一社会信用代码") with
            {
                Hint = "不是本标段投标人的，留空：款项原路退回。", Length = 100, IsOptional = true,
                ShownWhen = matched is null ? null : ("owner", "{}"),
            },
            Choice("payer", "付款账户", Enum.GetValues<PayerStanding>().Select(one => (one, t[DepositLabels.Of(one)]))) with
            {
                Value = Option(payer, "").Value, Hint = "工程项目还须核对是否为基本账户。",
            },
            Reason("依据"),
        ])
    {
        Button = t["认领"], Fixed = new { payment }, Suffix = LedgerViewModel.IdOf(payment), IsEmbedded = true,
    };

    public CommandForm Hour(string payment, DateOnly day) => new(
        typeof(ConfirmHour), _target, t["确认入账时刻"], "", TimeOfDay("at", "入账时刻") with { IsForScript = true },
        Reason("银行回函或经办人"))
    {
        Button = t["确认"], Fixed = new { payment }, Suffix = LedgerViewModel.IdOf(payment), IsEmbedded = true,
        ScriptAdds = ["at"], ScriptData = day,
    };

    public CommandForm Explain(string line, IEnumerable<(string Id, string Payer)> reversible) => new(
        typeof(ExplainLine), _target, t["查明支出"], "",
        Choice("payment", "性质", reversible
            .Select(one => (one.Id, t["冲正：{0}", one.Payer])).Prepend(("", t["手续费等支出"]))) with
        {
            IsOptional = true,
        },
        Reason("依据"))
    {
        Button = t["确认登记"], Fixed = new { line }, Suffix = LedgerViewModel.IdOf(line), IsEmbedded = true,
    };

    public CommandForm Check(int number, bool isConfirmed) => new(typeof(CheckEntry), _target, t["复核致使保证金无效的登记"], "")
    {
        Button = isConfirmed ? t["已向银行核实，确认"] : t["撤销登记"], Fixed = new { number, isConfirmed },
        Suffix = isConfirmed ? $"{number}" : $"{number}-no", IsEmbedded = true, IsOptional = !isConfirmed,
    };

    public CommandForm ClaimListed(int index, DateOnly day, Money amount, string counterparty, string? serial) => new(
        typeof(ClaimLine), _target, t["转入本台账"], "", Reason("依据"))
    {
        Button = t["转入本台账"], Fixed = new { day, amount, counterparty, serial }, Suffix = $"{index}", IsEmbedded = true,
    };

    public CommandForm ClaimByReceipt(Money needed) => new(
        typeof(ClaimLine), _target, t["凭银行回单转入"], "", AccountNumber("counterparty", "付款人账号"),
        Yuan("amount", "金额（元）") with { Value = $"{needed}" }, Date("day", "银行入账日期"), Reason("依据"))
    {
        Button = t["转入本台账"], IsEmbedded = true,
    };

    public CommandForm Prepare(IEnumerable<RefundablePayment> payments, DateOnly today) => new(
        typeof(PrepareRefunds), _target, t["制作退款批次"], "",
        Entries("refunds", "到账款项", "请至少选择一笔款项。", payments.Select(RefundOf)),
        Date("day", "付款日期", today) with { Days = (today, today.AddDays(10)) })
    {
        Button = t["制作退款批次"], IsEmbedded = true,
    };

    /// <param name="payees">Each payee with its account and amount.</param>
    public CommandForm Release(int number, Money total, string payees) => new(
        typeof(ReleaseRefunds), _target, t["复核并放行退款批次"], "")
    {
        Button = t["签名并放行"], Fixed = new { number }, Suffix = $"{number}",
        Confirmation = new(new(t["收款账户"], payees), new(t["金额（元）"], $"{total}")),
    };

    public CommandForm Drop(int number) => new(typeof(DropRefunds), _target, t["退回"], "", Reason("退回理由"))
    {
        Button = t["退回"], Fixed = new { number }, Suffix = $"{number}", IsEmbedded = true, IsOptional = true,
    };

    private static FormEntry RefundOf(RefundablePayment payment) => new(
        LedgerViewModel.IdOf(payment.Id), payment.Label, new { Payment = payment.Id },
        [
            .. When(payment.MayRedirect, OptionalGroup("to", "收款账户", AccountFields("", payment.Suggested))),
            Yuan("interest", "银行结息（元，不填按公式计算）") with { IsOptional = true, Least = 0 },
            Reason("理由（改付账户或利息不同时）") with { IsOptional = true },
        ])
    {
        IsTicked = !payment.MayRedirect && !payment.IsUnidentified, Details = payment.Notes,
    };

    public static ImmutableArray<CommandFormField> AccountFields(string path, BankAccount? account) =>
    [
        Line($"{path}name", "户名") with { Length = 100, Value = account?.Name },
        AccountNumber($"{path}number", "账号") with { Value = account?.Number },
        Line($"{path}bank", "开户行") with { Length = 100, Value = account?.Bank, IsOptional = true },
    ];
}

/// <summary>A payment that a batch of refunds may include.</summary>
/// <param name="MayRedirect">Whether the money may go to another account than the payer's.</param>
internal sealed record RefundablePayment(
    string Id, string Label, bool MayRedirect, BankAccount? Suggested, IHtmlContent Notes)
{
    /// <summary>Whether nobody has examined whose money it is, so that it may still be a bidder's deposit.</summary>
    public bool IsUnidentified { get; init; }
}
