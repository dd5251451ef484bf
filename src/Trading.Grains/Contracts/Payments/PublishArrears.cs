using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Contracts;

/// <summary>
/// Before 31 March, the payer discloses its arrears to small and medium firms (公开拖欠中小企业款项) at the previous year's end.
/// The server computes the amount.
/// </summary>
/// <param name="Year">The past year whose year-end arrears are disclosed.</param>
[Act("公开拖欠中小企业款项", "Publishes what was overdue to a small or medium firm at the end of a year.")]
[By(Role.Tenderee, Role.Agency)]
public sealed record PublishArrears(int Year) : ContractCommand
{
    internal override bool IsAfterEnd => true;

    internal override Decision<ContractEvent> Decide(Contract contract, CommandEnvelope<ContractCommand> act) =>
        Year >= BeijingDay.Of(act.ReceivedAt).Year || contract.Arrears.Any(one => one.Year == Year)
            || PaymentArrears.AmountAtYearEnd(contract, Year, ContractRules.Calendar(act)) is not { Fen: > 0 } owed ? ContractRefusal.NothingOverdue
        : new ArrearsPublished(Year, owed) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>
/// Arrears to a small or medium firm were disclosed (公开拖欠中小企业款项). Unlike most contract events, this one is public.
/// </summary>
[Title("公开拖欠中小企业款项", "Overdue payment to an SME published")]
[ReplayCheck("payments")]
public sealed record ArrearsPublished(int Year, Money Amount) : ContractEvent
{
    internal override Contract Evolve(Contract contract) => contract with { Arrears = contract.Arrears.Add(this) };

    internal override ContractCommand ToCommand() => new PublishArrears(Year);
}

/// <summary>
/// 拖欠款项: overdue amounts that public bodies and large companies owe small and medium firms
/// (保障中小企业款项支付条例 第十八条).
/// </summary>
public static class PaymentArrears
{
    /// <summary>
    /// Returns the amount that was overdue at the end of last year, and the deadline for disclosing it. Returns null if
    /// nothing remains to be disclosed.
    /// </summary>
    public static (int Year, Money Amount, ClockCheck Due)? FindUndisclosed(Contract contract, WorkingCalendar calendar, DateTimeOffset now)
    {
        var year = BeijingDay.Of(now).Year - 1;
        var owed = contract.Entered is null || contract.Arrears.Any(one => one.Year == year) ? Money.Zero : AmountAtYearEnd(contract, year, calendar);
        return owed > Money.Zero
            && ContractPack.SmallFirms.DueWhere(
                ContractRuleIds.Arrears, BeijingDay.StartOf(new DateOnly(year, 12, 31)), calendar) is { } due
            ? (year, owed, due) : null;
    }

    /// <summary>Returns the amount overdue at a year's end, regardless of later payments.</summary>
    public static Money AmountAtYearEnd(Contract contract, int year, WorkingCalendar calendar)
    {
        var last = new DateOnly(year, 12, 31);
        return contract is not { Firm.IsSmall: true, Payer.Kind: PayerKind.PublicBody or PayerKind.LargeCompany } ? Money.Zero
            : Money.Sum(contract.Payables.Where(one => one.Due(contract, calendar)?.Day <= last)
                .Select(one => one.Amount - Money.Sum(one.Payments.Where(payment => payment.Day <= last).Select(payment => payment.Amount))));
    }
}
