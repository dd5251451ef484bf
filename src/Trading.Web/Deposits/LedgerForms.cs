using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Components.FormFields;

namespace Trading.Web.Deposits;

/// <summary>Defines a ledger's forms for guarantees and forfeitures.</summary>
/// <param name="ledger">The ledger's key.</param>
internal sealed class LedgerForms(PageLocalizer t, string ledger)
{
    public static CommandFormField Reason(string label) => Line("reason", label) with { Length = 240 };

    public CommandForm Extension() => new(
        typeof(ExtendGuarantee), TargetOf(Role.Bidder), t["保函展期"], "", RestrictedFile("file", "新保函（.guarantee）"))
    {
        Button = t["提交展期保函"], IsEmbedded = true,
    };

    public CommandForm Waiver(Role role, BondSummary deposit) => new(
        typeof(WaiveForfeiture), TargetOf(role), t["有正当理由，予以退还"], "", Reason("事实"))
    {
        Button = t["签名并决定"], Fixed = new { deposit.Party }, Suffix = deposit.Party.Value, IsEmbedded = true,
        Confirmation = new(new(t["投标人"], deposit.Name), new(t["金额（元）"], $"{deposit.Amount}")),
    };

    public CommandForm WaiverAnswer(BondSummary deposit) => new(
        typeof(AnswerWaiver), TargetOf(Role.Supervisor), t["答复保证金退还决定"], "",
        Verdict(
            "is_approved", "处理结果", Yes(t["予以认可"], t["财务即可退还。"]), No(t["不予认可"], t["撤销退还决定，由招标人依法决定不予退还。"])),
        Reason("理由"))
    {
        Button = t["签名并决定"], Fixed = new { deposit.Party }, Suffix = deposit.Party.Value, IsEmbedded = true,
        Confirmation = new(new(t["投标人"], deposit.Name), new(t["金额（元）"], $"{deposit.Amount}")),
    };

    public CommandForm Forfeiture(
        Role role, string lot, IEnumerable<BondSummary> deposits, IEnumerable<ForfeitureGround> grounds) => new(
        typeof(KeepDeposit), TargetOf(role), t["投标保证金不予退还"], "",
        Choice("party", "投标人", deposits.Select(one => Option(one.Party, one.Name) with
        {
            Amount = new(t["金额（元）"], $"{one.Amount}"),
        })),
        GroundOf(grounds).WithFirstChosen(), Reason("事实"),
        Papers("证明材料（拒签合同、未解密等已有记录的可以不附）") with { IsOptional = true })
    {
        Button = t["签名并决定"], ScriptAdds = ["papers"], IsEmbedded = true,
        Confirmation = new(new(t["标段"], lot), Amount: null),
    };

    public CommandForm Revocation(BondSummary letter) => new(
        typeof(RevokeGuarantee), TargetOf(Role.Finance), t["登记保函撤销：{0}", letter.Name],
        t["登记之后，保函不再代替保证金；投标是否有效由评标委员会或者采购人认定。"],
        Reason("出函机构怎样答复"), Papers("出函机构的来函"))
    {
        Button = t["登记撤销"], Fixed = new { letter.Party }, Suffix = letter.Party.Value, ScriptAdds = ["papers"],
        Confirmation = new(new(t["投标人"], letter.Name), new(t["担保金额（元）"], $"{letter.Amount}")), IsOptional = true,
    };

    /// <param name="amount">The amount that is proposed.</param>
    public CommandForm Claim(Role role, BondSummary letter, Money amount, IEnumerable<ForfeitureGround> grounds) => new(
        typeof(ClaimGuarantee), TargetOf(role), t["向出函机构索赔：{0}", letter.Name],
        t["理由与不予退还保证金相同；保函到期之后不能再索赔。材料和本次登记的内容一并送交出函机构。"],
        GroundOf(grounds), Reason("事实"),
        Yuan("amount", "索赔金额（元）") with { Value = $"{amount}" },
        Line("pay_to.name", "收款户名") with { Length = 100 },
        AccountNumber("pay_to.number", "收款账号"),
        Line("pay_to.bank", "开户行") with { Length = 100, IsOptional = true },
        Papers("索赔函和证明材料"))
    {
        Button = t["签名并索赔"], Fixed = new { letter.Party }, Suffix = letter.Party.Value, ScriptAdds = ["papers"],
        Confirmation = new(new(t["投标人"], letter.Name), Amount: null),
    };

    public CommandForm Answer(Role role, int number, DateOnly today) => new(
        typeof(AnswerClaim), TargetOf(role), t["登记出函机构的答复"], "",
        Yuan("paid", "赔付金额（元，拒绝赔付的不填）") with { IsOptional = true },
        Date("day", "答复日期", today),
        Reason("银行流水号，或者拒绝的理由"), Papers("出函机构的答复或者回单"))
    {
        Button = t["登记答复"], Fixed = new { number, Paid = 0 }, Suffix = $"{number}", ScriptAdds = ["papers"],
    };

    private static CommandFormField Papers(string label) => Files("papers", label) with
    {
        Hint = "PDF 或图片，1 至 10 份。", Most = LedgerPaper.Limit, Wrong = "最多 {1} 份材料。", IsForScript = true,
    };

    private CommandFormField GroundOf(IEnumerable<ForfeitureGround> grounds) => Choice(
        "ground", "情形", grounds.Select(one =>
            (one.Id, $"{(t.IsEnglish ? one.En : one.Zh)} · {LegalCitationFormatter.Of(one.Source)}")));

    private FormTarget TargetOf(Role role) => new($"/api/ledgers/{ledger}/acts", role);
}

/// <summary>A bidder's guarantee or deposit, as a form names it.</summary>
internal sealed record BondSummary(PartyId Party, string Name, Money Amount);
