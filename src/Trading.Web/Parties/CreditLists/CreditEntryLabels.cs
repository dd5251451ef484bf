using System.Collections.Immutable;
using System.Text.Json;
using Trading.Grains.Credit;
using Trading.Grains.Law;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Parties.CreditLists;

/// <summary>Labels of public credit entries.</summary>
internal static class CreditEntryLabels
{
    public static string Of(CreditEntryKind kind) => kind switch
    {
        CreditEntryKind.Collusion => "串通投标、行贿谋取中标，取消投标资格",
        CreditEntryKind.Fraud => "以他人名义投标、弄虚作假，取消投标资格",
        CreditEntryKind.Breach => "不按照合同履行义务，取消投标资格",
        CreditEntryKind.Defaulter => "失信被执行人",
        CreditEntryKind.Tax => "重大税收违法失信主体",
        CreditEntryKind.ProcurementBan => "政府采购严重违法失信行为记录",
        CreditEntryKind.MajorRecord => "前三年内的重大违法记录",
        CreditEntryKind.AgencyBan => "禁止一定期限内从事招标代理业务",
        CreditEntryKind.Notice => "其他公开记录（仅供参考）",
        _ => "法律、行政法规规定的其他情形",
    };

    /// <summary>
    /// Returns the kinds of credit entry that a manual credit check can report: those that disqualify a bidder in the
    /// given kind of transaction, plus informational notices.
    /// </summary>
    public static ImmutableArray<CreditEntryKind> ReportableKindsFor(TransactionKind transaction) =>
        [
            .. Enum.GetValues<CreditEntryKind>().Where(kind =>
                kind == CreditEntryKind.Notice
                || CreditRulePack.Current.ExclusionArticle(transaction, kind) is not null)
        ];

    /// <summary>
    /// Returns the labels of all credit entry kinds as a JSON object for the browser. Each key is the name by which the
    /// credit lists identify the kind.
    /// </summary>
    public static string ToJson(PageLocalizer texts) =>
        JsonSerializer.Serialize(
            Enum.GetValues<CreditEntryKind>().ToDictionary(CreditRowSerializer.NameOf, kind => texts[Of(kind)]));
}
