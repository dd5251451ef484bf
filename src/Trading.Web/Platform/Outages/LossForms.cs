using System.Collections.Immutable;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Components.FormFields;

namespace Trading.Web.Platform.Outages;

/// <summary>The forms that prove a loss with a receipt, review it, and settle the coefficient of a lost opening.</summary>
internal sealed class LossForms(PageLocalizer t)
{
    private const string Register = "/api/outages/acts";

    public CommandForm Receipt(Role role, bool isOpen) => new(
        typeof(PresentReceipt), new(Register, role), t["出示回执"],
        t["您有回执、交易中心却没有这一操作的，请在此出示。该项目随即暂停，由监督部门核查；丢失的报价重新有效。"],
        FreeText("receipt", "回执全文") with { Hint = "用记事本打开回执文件，全部复制到这里。", Length = 16_000, Height = 8 })
    {
        Button = t["出示回执"], IsCollapsed = !isOpen, Next = "/outages?presented=true",
    };

    public CommandForm Review(int number, int acts, string name) => new(
        typeof(ReviewLoss), new(Register, Role.Supervisor), $"{t["核查丢失的操作"]} · {name}",
        t["回执已经核验。请向运维人员查明原因，写明哪些操作须补办；暂停的竞价在竞价大厅通知恢复。"],
        Passage("reason", "核查意见"))
    {
        Fixed = new { number, acts }, Suffix = $"{number}", Button = t["确认数据丢失"],
    };

    public CommandForm EarlierDraw(string tender, string lot, string name, Role role, ImmutableArray<string> stated) => new(
        typeof(NoteLostDraw), new($"/api/tenders/{tender}/acts", role), $"{t["登记丢失前抽取的系数"]} · {name}",
        t["记录丢失之前已经抽取并公布系数的，请如实登记；是否沿用由监督部门决定。"]
        + (stated is [] ? "" : " " + t["已经登记：{0}", string.Join(" / ", stated)]),
        Line("values", "当时公布的系数") with { Hint = "如 3%；公式有几个系数的，如 K = 0.98, Q = 0.3。", Length = 500 })
    {
        Fixed = new { lot }, Suffix = lot, Button = t["登记"],
    };

    public CommandForm DrawDecision(string tender, string lot, string name, ImmutableArray<string> stated, string repeated) => new(
        typeof(DecideLostDraw), new($"/api/tenders/{tender}/acts", Role.Supervisor),
        $"{t["决定采用哪一次抽取的系数"]} · {name}",
        stated is not []
            ? t["据主持人或者招标人登记，丢失之前公布的是 {0}；重新抽取的是 {1}。请对照开标录像核实。", string.Join(" / ", stated), repeated]
            : t["重新抽取的是 {0}。丢失之前抽取过的，请先让主持人或者招标人登记。", repeated],
        [
            .. When(stated is not [], Choice("earlier", "丢失之前公布的系数", stated.Select(one => new FieldChoice(one, one))) with
            {
                HasQuotedChoices = true, Value = stated is [var only] ? only : null,
            }),
            .. When(stated is not [], YesOrNo("keeps_earlier", "核实意见", t["沿用丢失之前的"], t["采用重新抽取的"])),
            Line("reason", "理由") with { Hint = "公开；写明发生了什么。", Length = 500 },
        ])
    {
        Fixed = stated is not [] ? new { lot } : new { lot, keeps_earlier = false },
        Suffix = lot, Button = t["签名并提出意见"],
        Confirmation = FormConfirmation.WithoutAmount(t["项目"], name),
    };
}
