using Trading.Grains.Draws;
using Trading.Grains.Frameworks;
using Trading.Grains.Outages;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Components.FormFields;

namespace Trading.Web.Platform.Outages;

/// <summary>The forms that report an outage, decide on one, and end the pauses that it caused.</summary>
internal sealed class OutageForms(PageLocalizer t)
{
    private const string Register = "/api/outages/acts";

    private static readonly CommandFormField Reason = Line("reason", "理由") with { Hint = "公开；写明发生了什么。", Length = 500 };

    private string Sentence => t["参与各方会收到通知，暂停的时限届时重新起算。"];

    public CommandForm Report() => new(
        typeof(ReportOutage), new(Register, Role.Organisation), t["报告系统中断"],
        t["用于外网中断等服务器自己发现不了的故障。请在时限届满之前报告并请监督部门核实：已经形成的结果不会撤销。"],
        Moment("since", "中断开始（北京时间）") with { Hint = "过去 72 小时之内。" },
        Moment("until", "中断结束（北京时间）") with { Hint = "尚未恢复的填预计时间，24 小时之内。" }, Reason)
    {
        Button = t["报告系统中断"],
    };

    public CommandForm Decision(int report, string reason, string period) => new(
        typeof(DecideOutage), new(Register, Role.Supervisor), t["核实系统中断"], t["确认之后，进行中的时限随即顺延，不能收回。"],
        YesOrNo("is_confirmed", "核实意见", t["中断属实"], t["中断不属实"]))
    {
        Fixed = new { report }, Button = t["签名并提出意见"], Confirmation = new(new(t["理由"], reason), new(t["中断时段"], period)),
    };

    /// <summary>Returns the lost period that awaits a user with these tasks; null if there is none.</summary>
    public static LostPeriod? PeriodToDecide(TenderView tender, IEnumerable<string> tasks) =>
        tasks.Contains("decide_lost_period") ? tender.LostPeriods?.FirstOrDefault(one => one.Reason is null) : null;

    /// <param name="coversDeadline">Whether the bid deadline had passed by the end of the period.</param>
    public CommandForm LostPeriod(string id, string name, string period, DateTimeOffset until, bool coversDeadline) => new(
        typeof(DecideLostPeriod), new($"/api/tenders/{id}/acts", Role.Supervisor), $"{t["核实数据丢失时段"]} · {name}",
        $"{period} · {t["确认之后，投标人可以凭这段时间的回执恢复递交或者撤回，至少有四个工作小时。"]}",
        [
            YesOrNo("is_confirmed", "核实意见", t["数据丢失属实"], t["数据丢失不属实"]),
            .. When(coversDeadline, YesOrNo(
                "allows_extension", "能否顺延投标截止时间", t["丢失之前没有开标，可以顺延"], t["可能已经开标，不得顺延"])),
            Reason,
        ])
    {
        Fixed = new { until }, Button = t["签名并提出意见"], Confirmation = new(new(t["项目"], name), new(t["中断时段"], period)),
    };

    public CommandForm TenderResumption(string id, string name, bool isSupervisor) => new(
        typeof(AnnounceTenderResumption), Target($"tenders/{id}", isSupervisor), Title(name), Sentence, ResumptionTime())
    {
        Suffix = id,
    };

    public CommandForm DrawResumption(string id, string name, bool isSupervisor) => new(
        typeof(AnnounceDrawResumption), Target($"draws/{id}", isSupervisor), Title(name), Sentence, ResumptionTime())
    {
        Suffix = id,
    };

    public CommandForm SelectionResumption(string id, string name, bool isSupervisor) => new(
        typeof(SelectionCommand.AnnounceSelectionResumption), Target($"selections/{id}", isSupervisor),
        Title(name), Sentence, ResumptionTime())
    {
        Suffix = id,
    };

    public CommandForm FrameworkResumption(string id, string name, bool isSupervisor) => new(
        typeof(AnnounceFrameworkResumption), Target($"frameworks/{id}", isSupervisor), Title(name), Sentence, ResumptionTime())
    {
        Suffix = id,
    };

    private static FormTarget Target(string path, bool isSupervisor) =>
        new($"/api/{path}/acts", isSupervisor ? Role.Supervisor : Role.Organisation);

    private string Title(string name) => $"{t["公告恢复时间"]} · {name}";
}
