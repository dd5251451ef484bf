using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Grains.Trades;

/// <summary>采购方式 as the standards of exchange write it.</summary>
internal static class MethodCodes
{
    /// <summary>招标方式 and 采购方式 of the national standard, whose codes agree as far as works have them. A prequalification and a first stage are open to all.</summary>
    public static string National(TenderRegistered registered) => MethodOf(registered) switch
    {
        ProcurementMethod.InvitedTender => "2",
        ProcurementMethod.Negotiation => "3",
        ProcurementMethod.SingleSource => "4",
        ProcurementMethod.Quotation => "5",
        ProcurementMethod.Consultation => "6",
        ProcurementMethod.Framework => "9",
        _ => "1",
    };

    /// <summary><c>procurementMethod</c> of OCDS, which says who may bid: anybody, who qualified, who was chosen, or one.</summary>
    public static string Ocds(TenderRegistered registered, Shell.LotId lot) =>
        registered.Lots.Any(plan => plan.Id == lot && plan.Follows?.After is not null) ? "selective" : MethodOf(registered) switch
        {
            ProcurementMethod.InvitedTender => "limited",
            ProcurementMethod.SingleSource => "direct",
            _ => "open",
        };

    private static ProcurementMethod MethodOf(TenderRegistered registered) => RulePacks.Find(registered.RulePack)?.Method ?? ProcurementMethod.OpenTender;
}
