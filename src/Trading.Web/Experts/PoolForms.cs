using Trading.Grains.Experts;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Components.FormFields;

namespace Trading.Web.Experts;

/// <summary>Defines the forms of an expert pool that do not depend on rows ticked in its table.</summary>
internal sealed class PoolForms(PageLocalizer t, string pool, Role role)
{
    private readonly FormTarget _target = new($"/api/experts/{pool}/acts", role);

    public CommandForm Binding(DateOnly from) =>
        new(typeof(RequireBinding), _target, t["只抽取已绑定证书的专家"], "", FirstDay("from", "自", from))
        {
            IsEmbedded = true, IsOptional = true, Button = t["定下这一天"],
        };

    /// <param name="seen">The digest of the list that the page shows.</param>
    public CommandForm Approve(PoolList list, string? words, int count, Digest seen, DateOnly today) => new(
        typeof(ApproveList), _target, t["审核通过整张名单"], "", LastDay("until", "有效至", today.AddYears(1)),
        RestrictedFile("credit", "信用核验记录（公共信用信息的查询页面或者汇总表）") with { IsOptional = true })
    {
        Fixed = new { list, words, count, seen }, IsEmbedded = true, Button = t["签名并通过 {0} 名", count],
        Confirmation = FormConfirmation.WithoutAmount(t["专家库"], DomainLabels.ExpertPool(pool, t)),
    };

    public CommandForm Appeal(ExpertNumber number, int assessment) =>
        new(typeof(AppealAssessment), _target, t["考评申诉"], "", Line("text", "不同意的，写明理由"))
        {
            Fixed = new { number, assessment }, Suffix = $"{pool}-{assessment}", IsEmbedded = true, IsOptional = true,
            Button = t["提出申诉"],
        };

    public CommandForm Dispute(string refusal) => new(typeof(DisputeRefusal), _target, t["对应答记录提出异议"], "")
    {
        Fixed = new { refusal }, Suffix = refusal, IsEmbedded = true, IsOptional = true, Button = t["与事实不符，告知监督部门"],
    };

    public CommandForm Decide(ExpertNumber number, int assessment) => new(
        typeof(DecideAppeal), _target, t["考评申诉"], "", YesOrNo("stands", "处理结果", t["维持扣分"], t["撤销扣分"]),
        Line("reason", "处理理由"))
    {
        Fixed = new { number, assessment }, Suffix = $"{number}-{assessment}", IsEmbedded = true,
    };

    public CommandForm Lend(DateOnly today) => new(
        typeof(OfferShare), _target, t["把本库专家借给另一区域（异地抽取）"], t["由另一名工作人员代借用区域同意之后生效；借出的专家仍由本库审核和考评。"],
        Line("to", "借用的区域") with { Length = 64 }, SpecialtyCodes("specialties", "专业代码，上级代码包括下级"),
        FirstDay("from", "自", today), LastDay("until", "至", today.AddYears(1)))
    {
        Button = t["提出共享"],
    };

    public CommandForm Borrow(int share) => new(typeof(AgreeToShare), _target, t["专家共享"], "")
    {
        Fixed = new { share }, Suffix = $"{pool}-{share}", IsEmbedded = true, Button = t["代借用区域同意"],
    };

    public CommandForm Recall(int share, string borrower) => new(
        typeof(EndShare), _target, t["终止共享"], "", Line("reason", "终止的理由"))
    {
        Fixed = new { share }, Suffix = $"{pool}-{share}", IsEmbedded = true, IsOptional = true, Button = t["终止共享"],
        Confirmation = FormConfirmation.WithoutAmount(t["借用的区域"], borrower),
    };

    public CommandForm Told(int notice, string? unit) => new(
        typeof(NoteUnitTold), _target, t["登记已通报推荐单位"], "",
        Line("unit", "入库推荐单位") with { Length = Expert.TextLimit, Value = unit }, Date("day", "通报日期"))
    {
        Fixed = new { notice }, Button = t["确认登记"],
    };
}
