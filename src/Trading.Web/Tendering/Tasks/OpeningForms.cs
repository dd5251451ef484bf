using Microsoft.AspNetCore.Html;
using Trading.Application.Platform;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Components.FormFields;
using static Trading.Web.Tendering.Tasks.TaskFields;

namespace Trading.Web.Tendering.Tasks;

/// <summary>The forms of a bid opening (开标), apart from the custodians' steps and the draw.</summary>
internal sealed class OpeningForms(PageLocalizer t, FormLot lot)
{
    /// <param name="details">The description of each undecided bid or open objection, in their order.</param>
    public CommandForm? For(DashboardTask task, IEnumerable<IHtmlContent> details) => task.Command switch
    {
        "begin_opening" => Beginning(ChoicesOf(task.AttestationKeepers), ChoicesOf(task.SupervisorKeepers)),
        "call_opening" => Call(task.Called),
        "extend_window" => Extension(),
        "decide_failure" =>
            Failure(task.Undecided.Zip(details, (row, html) => (row.Bidder, task.NameOf(row.Bidder), html))),
        "close_window" => EndOfDecryption(),
        "close_shares" => EndOfShares(),
        "answer_objection" => Answer((task.Opening?.Objections ?? []).Where(one => one.Answer is null)
            .Zip(details, (one, html) => (one.Number, task.NameOf(one.Bidder), html))),
        "confirm_opening" => RecordSignature(),
        _ => null,
    };

    public CommandForm Objection() => new(
        typeof(RaiseObjection), lot.Target, t["当场提出异议"], t["异议与答复写入开标记录；对开标的异议应当在开标现场提出。"],
        FreeText("text", "异议内容") with { Hint = "不超过 2000 字。", Height = 4 })
    {
        Fixed = new { lot.Lot }, ScriptAdds = ["frame"], Button = t["提出异议"], IsOptional = true,
        Article = t.Article("招标投标法实施条例 第四十四条"),
    };

    /// <summary>The choice of the two people who each hold a share of the session key.</summary>
    public static IEnumerable<CommandFormField> Keepers(
        IEnumerable<FieldChoice> attestors, IEnumerable<FieldChoice> supervisors) =>
    [
        Choice("attestation_certificate", "见证人员", attestors).WithSoleChosen() with
        {
            Hint = "请选择今天在场的两位：服务器若中途重启，须由他们共同恢复。",
        },
        Choice("supervisor_certificate", "监督人员", supervisors).WithSoleChosen(),
    ];

    public static IEnumerable<FieldChoice> ChoicesOf(IEnumerable<EncryptionRecipient> keepers) => keepers.Select(one =>
        new FieldChoice(one.Certificate.ToPem(), $"{one.Name} · {one.Certificate.Id.ToString()[..8]}"));

    private CommandForm Beginning(IEnumerable<FieldChoice> attestors, IEnumerable<FieldChoice> supervisors) => new(
        typeof(BeginOpening), lot.Target, lot.Labels,
        [
            .. Keepers(attestors, supervisors),
            Flag("accept_damage", "放弃受损的投标文件，继续开标") with { Fold = "投标文件损坏且无法修复时" },
        ])
    {
        Fixed = new { lot.Lot }, Confirmation = lot.Confirmation,
        Title = t["开始开标。投标人全部解密之后，开标室页面自动截止解密、参加抽取。"],
        Onward = new(t["进入开标室"], $"/tenders/{lot.Tender}/lots/{lot.Lot}/room"),
    };

    private CommandForm Call(DateTimeOffset? called) => new(
        typeof(CallOpening), lot.Target, lot.Labels,
        Moment("opening", "开标时间（北京时间）") with
        {
            Hint = called is { } at ? t["已通知 {0} 开标；再填一次即改期。", BeijingTime.Second(at)] : "给投标人留出准备密钥的时间。",
        })
    {
        Fixed = new { lot.Lot }, Confirmation = lot.Confirmation,
    };

    private CommandForm Extension() => new(
        typeof(ExtendWindow), lot.Target, lot.Labels,
        Whole("minutes", "延长多少分钟", 1, TaskLabels.MaximumExtension) with
        {
            Hint = t["1 到 {0} 分钟。本项目的开标规则只许延长一次，从原定截止时间起算。", TaskLabels.MaximumExtension], Value = "15",
        },
        Reason("reason", "延长的原因", "写入开标记录，所有在场的人都看得到。") with { Value = t["有投标人尚未完成解密"], Height = 2 })
    {
        Fixed = new { lot.Lot }, Confirmation = lot.Confirmation,
    };

    private CommandForm Failure(IEnumerable<(PartyId Bidder, string Name, IHtmlContent Details)> bids) => new(
        typeof(DecideFailure), lot.Target, lot.Labels,
        Radios("bidder", "哪一家投标人", bids.Select(one => Option(one.Bidder, one.Name) with { Details = one.Details }))
            with { Hint = bids.Any() ? null : "现在没有要认定的投标人；窗口重置之后，等它的新窗口结束。" },
        Radios(
            "attribution", "是谁的原因",
            Option(Attribution.Bidder, t["投标人原因"]) with { Note = t["视为撤销其投标文件。"] },
            Option(Attribution.Platform, t["投标人之外的原因"]) with { Note = t["视为撤回其投标文件，投标人有权要求责任方赔偿。"] },
            Option(Attribution.Reset, t["再给一次解密时间"]) with { Note = t["只有一次；新窗口与原窗口一样长。"] }),
        Reason("reason", "理由", "两方一致时即生效，写入开标记录，不能收回。"))
    {
        Fixed = new { lot.Lot }, Confirmation = lot.Confirmation,
    };

    private CommandForm EndOfDecryption() =>
        new(typeof(CloseWindow), lot.Target, lot.Labels) { Fixed = new { lot.Lot }, Confirmation = lot.Confirmation };

    private CommandForm EndOfShares() =>
        new(typeof(CloseShares), lot.Target, lot.Labels) { Fixed = new { lot.Lot }, Confirmation = lot.Confirmation };

    private CommandForm Answer(IEnumerable<(int Number, string Bidder, IHtmlContent Details)> objections)
    {
        var choices = objections.Select(one =>
            Option(one.Number, $"{t["第 {0} 号", one.Number]} · {one.Bidder}") with { Details = one.Details });
        return new(
            typeof(AnswerObjection), lot.Target, lot.Labels,
            Radios("number", "答复哪一件异议", choices).WithSoleChosen() with { Kind = "whole" },
            Reason("text", "答复", "当场答复，记入开标记录，不能修改；答复之后才能确认开标记录。"))
        {
            Fixed = new { lot.Lot },
        };
    }

    private CommandForm RecordSignature() => new(typeof(ConfirmOpening), lot.Target, lot.Labels)
    {
        Fixed = new { lot.Lot }, ScriptAdds = ["statement", "certificate"],
    };
}
