using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Web.Tenders;

/// <summary>What questions and objections are called: Chinese, looked up in the texts.</summary>
internal static class EnquiryWords
{
    /// <summary>With its number in the place of {0}.</summary>
    public static string Title(Enquiry enquiry) => enquiry == Enquiry.Question ? "提问第 {0} 号" : "书面异议第 {0} 号";

    /// <summary>What of a lot is objected to.</summary>
    public static string Of(ObjectionSubject subject, bool hasFailed) => subject == ObjectionSubject.Process ? "采购过程" : hasFailed ? "废标" : "评标结果";

    /// <summary>What an objection is about, with its lot in the place of {0}.</summary>
    public static string About(RulePack rules, LotId? lot) =>
        lot is null ? "对招标文件" : rules.PausesForObjections ? "对评标结果，标段 {0}" : "对采购过程或者结果，标段 {0}";

    /// <summary>What waits for the answer; empty where nothing does.</summary>
    /// <param name="lot">Null where it is about the documents.</param>
    public static string Holds(RulePack rules, LotView? lot) => lot switch
    {
        { Stage: LotStage.Failed or LotStage.RecordClosed } => "",
        _ when !rules.PausesForObjections => "答复之前暂停签订合同；已经签订的，中止履行。",
        null => "答复之前不能开标。",
        { Stage: LotStage.Awarded or LotStage.Shortlisted } => "",
        _ => "答复之前不能定标。",
    };
}
