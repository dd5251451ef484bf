using System.Collections.Immutable;
using Trading.Application.Auctions;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Components.FormFields;

namespace Trading.Web.Auctions;

/// <summary>
/// Builds the finance department's deposit forms for an auction room, and describes a deposit's status.
/// </summary>
internal sealed class AuctionDepositForms(IGrainFactory grains, IPartyNames names, PageLocalizer t)
{
    public async Task<string> Describe(AuctionRoom room, PartyId party)
    {
        var due = room.Terms.Deposit;
        if ((await Deposits(room)).FirstOrDefault(one => one.Party == party) is not { } deposit)
        {
            return due == Money.Zero ? t["本次竞价不收保证金。"] : t["应缴保证金 {0} 元，尚未登记到账。", AuctionLabels.Yuan(due)];
        }

        var amount = AuctionLabels.Yuan(deposit.Taken ?? deposit.Amount);
        var excess = deposit.Refundable.Fen > 0 ? " " + t["多缴的 {0} 元由财务人员退还。", AuctionLabels.Yuan(deposit.Refundable)] : "";
        return deposit.Status switch
        {
            DepositStatus.SetOff when room.IsReverse => t["保证金 {0} 元已转作履约保证金。", amount] + excess,
            DepositStatus.SetOff => t["保证金 {0} 元已抵作价款。", amount] + excess,
            DepositStatus.Forfeited => t["保证金 {0} 元不予退还。", amount] + excess,
            DepositStatus.Refunded => t["保证金 {0} 元已退还，流水号 {1}。", amount, deposit.Returned!],
            DepositStatus.Held when deposit.AwaitsConfirmation => t["保证金 {0} 元已登记，等待财务复核。", amount],
            _ when deposit.GuaranteeUntil is not null => t["银行保函 {0} 元已登记，编号 {1}。", amount, deposit.Reference],
            DepositStatus.Frozen when room.Stage == AuctionStage.Confirmed => t["保证金 {0} 元已冻结，价款付清后解冻；也可以抵作价款。", amount],
            DepositStatus.Frozen => t["保证金 {0} 元已到账并冻结，竞价对您结束后解冻。", amount],
            _ when room.Outcome is not null => t["保证金 {0} 元已解冻，由财务人员退还。", amount],
            _ when deposit.Amount < due => t["已到账 {0} 元，少于应缴的 {1} 元，不能确认资格；请联系中心财务人员。", amount, AuctionLabels.Yuan(due)],
            _ => t["保证金 {0} 元已到账，流水号 {1}，等待确认资格。", amount, deposit.Reference],
        };
    }

    public async Task<IEnumerable<CommandForm>> OfFinance(AuctionRoom room, Actor officer)
    {
        var forms = new List<CommandForm>
        {
            Entry(t, room.Id, room.Terms.Asset.Name, room.Terms.Deposit, room.Terms.AcceptsGuarantees == true),
        };

        var ledger = await grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(room.Id.Value)).View();
        foreach (var deposit in await Deposits(room))
        {
            forms.AddRange(Of(room, deposit, await names.NameOf(deposit.Party), ledger, officer));
        }

        return forms;
    }

    private IEnumerable<CommandForm> Of(AuctionRoom room, Deposit deposit, string name, LedgerView ledger, Actor officer)
    {
        var payer = new Payer(room.Id, deposit.Party, name);
        if (deposit is { AwaitsConfirmation: true, Taken: null } && !(deposit.IsFrozen && deposit.RestsOn(officer)))
        {
            var arrival = BeijingTime.Second(deposit.ArrivedAt ?? deposit.EnteredAt);
            var sentence = t["{0}：{1} 元，凭证号 {2}，{3} 到账。", name, AuctionLabels.Yuan(deposit.Amount), deposit.Reference, arrival]
                + (deposit.GuaranteeUntil is { } until ? " " + t["保函有效期至 {0}。", FormattableString.Invariant($"{until:O}")] : "")
                + (ledger.Terms is not null && deposit.GuaranteeUntil is null
                    ? " " + t["注意：已导入的银行流水中没有该竞买人的这笔款项。"] : "");
            yield return Check(t, payer, deposit.Amount, deposit.Reference, sentence, isConfirmed: !deposit.RestsOn(officer));
            if (!deposit.RestsOn(officer) && !deposit.IsFrozen)
            {
                yield return Check(t, payer, deposit.Amount, deposit.Reference, sentence, isConfirmed: false);
            }
        }

        if (AuctionTaskConditions.SeemsLate(room, deposit) && !deposit.IsBookedIn(ledger))
        {
            yield return Arrival(t, payer);
        }

        // Money leaves only through the ledger, with a second officer's approval.
        if (deposit.GuaranteeUntil is null)
        {
            yield break;
        }

        if (deposit.Refundable.Fen > 0 && !AuctionRules.Open.Contains(room.Stage))
        {
            yield return Refund(t, payer, deposit.Refundable, deposit.Reference);
        }

        if (deposit.AwaitsPayout)
        {
            yield return Payout(t, payer, deposit.Taken!.Value);
        }
    }

    private static CommandForm Entry(
        PageLocalizer t, AuctionId auction, string asset, Money due, bool acceptsGuarantees) => new(
        typeof(EnterDeposit), TargetOf(auction), t["登记保证金到账"],
        t["应缴 {0} 元。付款单位只有财务与登记系统知道。", AuctionLabels.Yuan(due)]
        + " " + t["导入银行流水即自动登记。没有流水的才在此登记，并须另一位财务人员复核。"],
        [
            Code("party", "付款人的统一社会信用代码或者个人平台编号"), Yuan("amount", "到账金额（元）"),
            Reference("reference", "银行流水号"),
            .. When(
                acceptsGuarantees,
                Date("guarantee_until", "保函有效期至（向银行核实后填写，续期的再登记一次；现金不填）") with { IsOptional = true }),
        ])
    {
        Button = t["登记到账"], Confirmation = new(new(t["标的"], asset), Amount: null),
    };

    private static CommandForm Check(
        PageLocalizer t, Payer payer, Money amount, string reference, string sentence, bool isConfirmed) => new(
        typeof(ConfirmDeposit), TargetOf(payer.Auction), isConfirmed ? t["复核保证金登记"] : t["撤销保证金登记"], sentence)
    {
        Button = isConfirmed ? t["已向银行核实，确认"] : t["撤销登记"], Fixed = new { payer.Party, amount, reference, isConfirmed },
        Suffix = isConfirmed ? payer.Party.Value : $"{payer.Party}-no", IsOptional = !isConfirmed,
        Confirmation = ConfirmationOf(t, payer, amount),
    };

    private static CommandForm Arrival(PageLocalizer t, Payer payer) => new(
        typeof(ConfirmArrival), TargetOf(payer.Auction), t["确认保证金到账时间"],
        t["{0}：登记的时间不在截止时间之前，请按银行回单填写。", payer.Name], Moment("arrived_at", "到账时间（北京时间）"))
    {
        Button = t["确认"], Fixed = new { payer.Party }, Suffix = payer.Party.Value,
    };

    private static CommandForm Refund(PageLocalizer t, Payer payer, Money amount, string reference) => new(
        typeof(ReturnDeposit), TargetOf(payer.Auction),
        t["退回保函（不付款）：{0}", payer.Name],
        t["{0} 元，流水号 {1}。", AuctionLabels.Yuan(amount), reference],
        Reference("reference", "凭证号"))
    {
        Button = t["登记退还"], Fixed = new { payer.Party }, Suffix = payer.Party.Value,
        Confirmation = ConfirmationOf(t, payer, amount), IsOptional = true,
    };

    private static CommandForm Payout(PageLocalizer t, Payer payer, Money amount) => new(
        typeof(PayOutDeposit), TargetOf(payer.Auction), t["划转保证金"],
        t["凭 {0} 的保函向银行索赔 {1} 元，赔付后在此登记。", payer.Name, AuctionLabels.Yuan(amount)],
        Reference("reference", "银行流水号"))
    {
        Button = t["登记划转"], Fixed = new { payer.Party }, Confirmation = ConfirmationOf(t, payer, amount),
    };

    private static FormConfirmation ConfirmationOf(PageLocalizer t, Payer payer, Money amount) =>
        new(new(t["竞买人"], payer.Name), new(t["金额（元）"], $"{amount}"));

    private static FormTarget TargetOf(AuctionId auction) => new($"/api/auctions/{auction}/deposits", Role.Finance);

    private Task<ImmutableArray<Deposit>> Deposits(AuctionRoom room) => grains.GetGrain<IDepositGrain>(room.Id.Value).All();

    private sealed record Payer(AuctionId Auction, PartyId Party, string Name);
}
