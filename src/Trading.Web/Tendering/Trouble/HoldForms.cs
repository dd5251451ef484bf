using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Components.FormFields;

namespace Trading.Web.Tendering.Trouble;

/// <summary>Defines the form in which the supervisor answers a held step.</summary>
internal sealed class HoldForms(PageLocalizer t, TenderId tender, LotId lot, string lotName)
{
    /// <param name="number">The hold's number.</param>
    /// <param name="consequence">What an objection brings about.</param>
    /// <param name="annuls">Whether an objection annuls the lot, and so needs a written decision.</param>
    public CommandForm Answer(int number, string consequence, bool annuls) => new(
        typeof(AnswerHold), new($"/api/tenders/{tender}/acts", Role.Supervisor), t["答复待核事项"], "",
        [
            Verdict("is_approved", "处理结果", Yes(t["予以认可"], t["下一步照常进行。"]), No(t["不予认可"], consequence)),
            FreeText("reason", "理由"),
            .. When(annuls, Line("decision", "处理决定文号") with { Length = 100, ShownWhen = ("is_approved", "false") }),
        ])
    {
        Fixed = new { lot, number }, Button = t["签名并决定"], Confirmation = FormConfirmation.WithoutAmount(t["标段"], lotName),
    };

    public string ConsequenceOf(HoldObjection objection) => objection switch
    {
        HoldObjection.OtherMembers => t["这些专家不得参加，由交易中心另行确定。"],
        HoldObjection.NewCommittee => t["另行组建评标委员会，重新评审。"],
        HoldObjection.SameCommittee => t["否决所涉投标，由原评标委员会重新评审；理由随结果公开。"],
        _ => t["本标段不能重新评审，认定无效并重新招标。"],
    };
}
