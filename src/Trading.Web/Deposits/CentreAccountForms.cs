using Trading.Evaluation.Statements;
using Trading.Grains.CentreAccounts;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Deposits;

/// <summary>Defines the forms for a centre's deposit account.</summary>
internal sealed class CentreAccountForms(PageLocalizer t, string centre)
{
    private readonly FormTarget _target = new($"/api/centre-accounts/{centre}/acts", Role.Finance);

    public CommandForm Enter(BankAccount? suggested) => new(
        typeof(EnterCentreAccount), _target, t["录入账户"], t["另一名财务人员复核之后生效；已经设立的台账不变。"],
        FinanceForms.AccountFields("account.", suggested))
    {
        Button = t["录入账户"], Classes = "panel",
    };

    public CommandForm Confirm(BankAccount account) => new(
        typeof(ConfirmCentreAccount), _target, t["复核中心保证金账户"], t["请对照银行的开户证明核对户名和账号。"])
    {
        Button = t["签名并启用账户"], Fixed = new { account }, IsEmbedded = true, HoldsKeys = true,
        Confirmation = FormConfirmation.WithoutAmount(t["收款账户"], $"{account.Name} {account.Number}"),
    };

    public CommandForm Withdraw(BankAccount account, bool isConfirmed)
    {
        var label = isConfirmed ? t["停用账户"] : t["退回"];
        return new(typeof(WithdrawCentreAccount), _target, label, "")
        {
            Button = label, Fixed = new { account }, IsEmbedded = true, IsOptional = true,
            Suffix = isConfirmed ? "confirmed" : "entered",
            Confirmation = FormConfirmation.WithoutAmount(t["收款账户"], $"{account.Name} {account.Number}"),
        };
    }
}
