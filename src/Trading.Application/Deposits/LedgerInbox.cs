using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Auctions;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Deposits;

/// <summary>Finance's inbox items for the ledgers of lots and auctions.</summary>
internal sealed class LedgerInbox(LotLedgersQuery lots, ILedgerIndex ledgers, IDepositAccountService accounts, IGrainFactory grains)
    : IInboxSource, INextStepSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        if (!visitor.Is(Role.Finance))
        {
            return [];
        }

        var (actor, found) = (visitor.As(Role.Finance), new List<InboxItem>());
        var shared = new HashSet<string>();
        foreach (var lot in (await lots.Active()).Where(one => actor.Serves(one.Centre)))
        {
            found.AddRange(ItemsOf(lot, actor));
            if (lot.Ledger is { IsAccountShared: true, Terms: not null, Account: { } account } && shared.Add(account.Number)
                && !(await accounts.Unmatched(IDepositAccountGrain.KeyOf(account))).IsEmpty)
            {
                found.Add(Item(lot) with { Command = "claim_line", Title = "共用账户的未匹配流水", Due = null });
            }
        }

        foreach (var opened in ledgers.Active)
        {
            if (opened.Auction is { } auction && await grains.GetGrain<ILedgerGrain>(opened.Key).View() is var ledger && actor.Serves(ledger.Centre)
                && PaymentItems(ledger, actor, Item(InboxSubject.General, $"/auctions/{auction}/ledger")).ToArray() is { Length: > 0 } items
                && await grains.GetGrain<IAuctionGrain>(auction).View() is { } room)
            {
                found.AddRange(items.Select(item => item with { Matter = InboxSubject.OfAuction(auction, room.Terms.Asset.Name) }));
            }
        }

        return found;
    }

    public async Task<IEnumerable<InboxItem>> Of(TenderView tender, Actor owner) => owner.Role != Role.Finance
        ? []
        : (await lots.Read(tender.Lots.Select(lot => (tender.Id, lot.Id)))).SelectMany(lot => ItemsOf(lot, owner));

    public static string TitleOf(LedgerPendingStep wait) => wait switch
    {
        LedgerPendingStep.Account => "设立收款账户",
        LedgerPendingStep.Deadline => "截止后导入流水",
        LedgerPendingStep.Statement => "导入银行流水",
        LedgerPendingStep.Unmatched => "认领和查明款项",
        LedgerPendingStep.Release => "复核退款",
        LedgerPendingStep.Refunds => "办理退款",
        _ => "无待办",
    };

    private static IEnumerable<InboxItem> ItemsOf(LotLedger lot, Actor actor) =>
        [.. LotItems(lot, Item(lot)), .. PaymentItems(lot.Ledger, actor, Item(lot))];

    private static InboxItem Item(LotLedger lot) => Item(InboxSubject.OfTender(lot.Tender.Value, lot.TenderName), lot.Address) with
    {
        Part = lot.Lot.Value, Detail = lot.LotName, Due = lot.Due is { } day ? BeijingDay.EndOf(day) : null,
    };

    private static IEnumerable<InboxItem> LotItems(LotLedger lot, InboxItem item) => lot.Waits switch
    {
        LedgerPendingStep.Account =>
        [
            WithCommand(item, "open_ledger", LedgerPendingStep.Account) with
            {
                Due = lot.Bonds.Deadline, Sentence = "在“保证金”页面启用中心保证金账户之后，新发布的标段不必再办。",
            },
        ],
        LedgerPendingStep.Deadline =>
        [
            WithCommand(item, "import_statement", LedgerPendingStep.Statement) with
            {
                Wait = InboxBlockReason.Of(LedgerRefusal.BankFileTooEarly, lot.Bonds.Deadline)
            }
        ],
        LedgerPendingStep.Statement => [WithCommand(item, "import_statement", LedgerPendingStep.Statement)],
        LedgerPendingStep.Refunds when lot.MayDeferRefunds =>
        [
            WithCommand(item, "prepare_refunds", LedgerPendingStep.Refunds) with
            {
                IsOptional = true, Sentence = "现在可以退还未中标人的保证金，也可以在合同签订之后与中标人的一并退还。",
            },
        ],
        LedgerPendingStep.Refunds => [WithCommand(item, "prepare_refunds", LedgerPendingStep.Refunds)],
        _ => [],
    };

    private static IEnumerable<InboxItem> PaymentItems(LedgerView ledger, Actor actor, InboxItem item)
    {
        if (LotLedgersQuery.HasUnmatched(ledger))
        {
            yield return WithCommand(item, "assign_payment", LedgerPendingStep.Unmatched) with { Or = ["explain_line"] };
        }

        if (!ledger.EntriesToCheck.IsEmpty)
        {
            yield return item with
            {
                Command = "check_entry", Title = "复核致使保证金无效的登记", Due = null,
                Wait = ledger.EntriesToCheck.All(entry => entry.IsBy(actor)) ? InboxBlockReason.Of(LedgerRefusal.EntryOfOwn) : null,
            };
        }

        if (ledger.Batches.Where(batch => batch.Stage == BatchStage.Prepared).ToArray() is { Length: > 0 } prepared)
        {
            yield return WithCommand(item, "release_refunds", LedgerPendingStep.Release) with
            {
                Or = ["drop_refunds"],
                Wait = prepared.All(batch => actor.Is(batch.By.Certificate) || batch.By.Is(actor.Certificate))
                    ? InboxBlockReason.Of(LedgerRefusal.BatchOfOwn)
                    : null,
            };
        }

        if (ledger.Payments.Any(payment => payment.Stage == PaymentStage.Refunding))
        {
            yield return WithCommand(item, "import_statement", LedgerPendingStep.Statement) with { Sentence = "退款已经放行，银行流水显示到账才算退还。" };
        }
    }

    private static InboxItem Item(InboxSubject subject, string address) => new("", Role.Finance, subject, "", address) { Button = "打开台账" };

    private static InboxItem WithCommand(InboxItem item, string command, LedgerPendingStep step) => item with { Command = command, Title = TitleOf(step) };
}
