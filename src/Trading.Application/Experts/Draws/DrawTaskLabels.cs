using Trading.Application.Platform;
using Trading.Grains.Draws;

namespace Trading.Application.Experts.Draws;

/// <summary>The wording of tasks, shared by the inbox and the forms.</summary>
internal static class DrawTaskLabels
{
    /// <summary>Titles, button labels and descriptions of the draw room's commands.</summary>
    public static readonly ActionLabelCatalog Tasks = new(
    [
        new("countersign_draw", "会签抽取条件", "会签", "核对抽取条件；会签之后专家库立即冻结，条件不能再改。"),
        new("refuse_terms", "退回抽取条件", "退回", "条件有误时退回：本次抽取作废，另行录入。"),
        new("join_draw", "参加抽取", "参加抽取", "只需点一次：三方都参加之后，本页自动完成抽取。请保持本页打开。"),
        new("send_to_printer", "密封打印", "确认密封打印", "交易中心与监督部门都确认后，打印机自动打出一份：名单夹在封面和封底之间，屏幕上不显示，电脑里不保存。通知结束后再打印，不能参加的专家会逐一注明。"),
        new("note_letter", "作废未完成的密封函", "作废这一份", "选错了电脑或者打印机无法使用时，作废这一份，双方再重新确认。已经出纸的须销毁。"),
        new("hand_over_letter", "交出密封函", "已交出", "密封函封好、盖章、签字之后，交给送往评标室的人。"),
        new("open_letter", "当场开启密封函", "已当场开启", "在评标室门口，当着监督人员开启，核对到场的专家。"),
        new("ask_appointment", "直接确定专家", "提请监督部门会签", "抽取的专家难以胜任的特殊项目，才可以由招标人直接确定。会签之前，抽中的专家照常参加；会签之后全部取消，并逐一告知。"),
        new("agree_to_appointment", "会签直接确定专家", "签名同意", "同意之后，抽中的专家不再参加，由招标人直接确定的专家组成评标委员会。记入抽取记录并公开。"),
        new("refuse_appointment", "不同意直接确定", "不同意", "抽中的专家照常参加。"),
        new("cancel_meeting", "取消本次评审", "取消评审", "评审改期或者名单打不开时，两个保管方一致才取消；已经通知的专家逐一告知，另行抽取。"),
        new("move_meeting", "另定评审时间", "确定新时间", "原定时间在项目暂停期间已过。定下新时间之后，抽中的专家按原顺序重新逐一通知。"),
        new("recover_pool", "恢复备选名单", "确认恢复", "抽取期间系统重启过。组织科和监督部门都确认之后，按已经抽中的序号密封名单，不显示姓名。"),
        new("release_half", "启封专家名单", "确认启封", "两方都启封之后，名单打开；不能收回。"),
        new("print_sheet", "抽取结果单", "打印编号的结果单", "只打印一次；结果单上没有姓名。"),
        .. DrawStepViewModel.Tasks.All,
    ]);

    /// <summary>Returns the URL of the form for a supplementary draw that fills the vacant seats.</summary>
    public static string SupplementAddress(DrawRoom room) =>
        $"/staff/tenders/{room.Terms.Tender}/lots/{room.Terms.Lot}/draw?supplements={room.Id}";
}
