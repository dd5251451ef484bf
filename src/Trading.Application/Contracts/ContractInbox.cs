using System.Globalization;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Contracts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Application.Contracts;

/// <summary>Inbox items for contracts in progress.</summary>
internal sealed class ContractInbox(UserContractsQuery contracts) : IInboxSource
{
    public static string TitleOf(string command) => command switch
    {
        "sign_paper" => "待签字",
        "draft_paper" => "待签订合同",
        "answer_delivery" => "待确认交付",
        "answer_payment" => "待核对付款",
        "note_payment" => "待付款",
        "pay_price" => "支付成交价款",
        "publish_arrears" => "待公开拖欠款项",
        "publish_supplement" => "公告合同变更",
        "decide_contract" => "对合同作出处理决定",
        "state_firm" => "告知中小企业身份",
        "state_payer" => "说明付款方与付款期限",
        "release_security" => "待退还保证金",
        _ => "待出具交易凭证",
    };

    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation) =>
        from own in await contracts.Of(visitor)
        from item in own.Tasks.Select(task => ItemOf(own, task)).Concat(RemindersOf(own))
        select item;

    /// <summary>
    /// Returns optional reminders: for a buyer to pay the sale price, or for a party to declare its SME status or payer
    /// type, which determine the payment deadlines.
    /// </summary>
    private static IEnumerable<InboxItem> RemindersOf(UserContract own) => (own.Role, own.Contract) switch
    {
        (Role.Bidder, { Basis.WinnerPays: true, Ended: null, Holds.IsEmpty: true } sale)
            when sale.SignedOn is null || sale.Payables.Any(one => one.Open.Fen > 0) =>
        [
            ItemOf(own, new ContractTask("pay_price", null, null, sale.Payables.Where(one => one.Open.Fen > 0).Min(one => (DateOnly?)one.Since), null)) with
            {
                IsOptional = true, Mark = "请自行核对", Sentence = "签订合同后按约定付款；出让人登记收款后，本项结束。",
            },
        ],
        (_, { Ended: not null } or { Holds.IsEmpty: false } or { Basis.WinnerPays: true }) => [],
        (Role.Bidder, { Firm: null }) => [ItemOf(own, new ContractTask("state_firm", null, null, null, null)) with { IsOptional = true }],
        (Role.Tenderee or Role.Agency, { Payer: null }) => [ItemOf(own, new ContractTask("state_payer", null, null, null, null)) with { IsOptional = true }],
        _ => [],
    };

    private static InboxItem ItemOf(UserContract own, ContractTask task)
    {
        var address = $"/contracts/{own.Contract.Id}";
        return new InboxItem(
            task.Command, own.Role,
            new InboxSubject(InboxSubjectKind.Contract, own.Contract.Id.Value, own.Contract.Basis.Name, address),
            TitleOf(task.Command), address)
        {
            Part = task.Number?.ToString(CultureInfo.InvariantCulture),
            Or = task.Command == "sign_paper" ? ["withdraw_paper"] : [],
            Due = task.Due is { } day ? BeijingDay.EndOf(day) : null,
            Article = task.Article,
            Button = "打开合同",
        };
    }
}
