using Trading.Application.Platform.Inboxes;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Application.Auctions;

/// <summary>
/// Finance's inbox items for an auction's deposits. Money is handled in the ledger, and guarantees in the auction room.
/// No item reveals which applicants, or how many, have yet to pay.
/// </summary>
/// <param name="item">Creates an item from its command and title.</param>
internal sealed class AuctionFinanceTasks(
    AuctionRoom room, Actor officer, IReadOnlyCollection<Deposit> deposits, Func<string, string, InboxItem> item)
{
    /// <summary>Returns the items of an auction that still admits bidders.</summary>
    public IEnumerable<InboxItem> BeforeAdmission(LedgerView ledger, bool hasUnpaidApplicants)
    {
        if (ledger.Account is null)
        {
            yield return InLedger("open_ledger", "设立收款账户") with
            {
                Due = room.Moments.PayUntil, Sentence = "在“保证金”页面启用中心保证金账户之后，新发布的竞价不必再办。",
            };
        }
        else if (hasUnpaidApplicants)
        {
            yield return InLedger("import_statement", "导入银行流水") with
            {
                Part = "admission", Or = ["enter_deposit"], Due = room.Moments.PayUntil,
                Sentence = "有人已经报名，登记到账之后才能确认资格。",
            };
        }

        var late = deposits.Where(one => AuctionTaskConditions.SeemsLate(room, one)).ToList();
        if (late.Exists(one => !one.IsBookedIn(ledger)))
        {
            yield return InRoom("confirm_arrival", "确认保证金到账时间") with { Due = room.Moments.Quiet, Or = ["confirm_deposit"] };
        }

        if (ledger.Standings.Any(one => one.State == DepositState.Undecided && late.Exists(own => own.Party == one.Party)))
        {
            yield return InLedger("confirm_hour", "确认入账时刻") with { Due = room.Moments.Quiet };
        }
    }

    /// <summary>Returns the items that depend only on the deposit register.</summary>
    public IEnumerable<InboxItem> OfRegister()
    {
        if (deposits.Where(one => one is { AwaitsConfirmation: true, Taken: null }).ToList() is [_, ..] unconfirmed)
        {
            yield return InRoom("confirm_deposit", "复核保证金登记") with
            {
                Count = unconfirmed.Count, Due = room.Outcome is null ? room.Moments.Quiet : null,
                Wait = unconfirmed.TrueForAll(one => one.RestsOn(officer)) ? InboxBlockReason.Of(DepositRefusal.DepositOfOwn) : null,
            };
        }

        if (deposits.FirstOrDefault(one => one.AwaitsPayout) is { } taken)
        {
            yield return taken.GuaranteeUntil is null
                ? InLedger("prepare_refunds", "划转保证金") with { Part = "payout", Or = ["pay_out_deposit", "release_refunds"] }
                : InRoom("pay_out_deposit", "划转保证金");
        }

        var due = room.Outcome?.Duties.FirstOrDefault(duty => duty.Id == "deposits")?.Until;
        var refundable = deposits.Where(one => room.Outcome is not null && one.Refundable.Fen > 0);
        foreach (var (isMoney, count) in refundable.CountBy(one => one.GuaranteeUntil is null))
        {
            var refund = isMoney
                ? InLedger("prepare_refunds", "退还竞买保证金") with { Or = ["return_deposit"] }
                : InRoom("return_deposit", "退还竞买保证金");
            yield return refund with { Count = count, Due = due };
        }
    }

    private InboxItem InRoom(string command, string title) => item(command, title) with { Address = $"/auctions/{room.Id}" };

    private InboxItem InLedger(string command, string title) =>
        item(command, title) with { Address = $"/auctions/{room.Id}/ledger", Button = "打开台账" };
}
