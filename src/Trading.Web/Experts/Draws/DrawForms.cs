using Trading.Application.Experts.Draws;
using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Components.FormFields;

namespace Trading.Web.Experts.Draws;

/// <summary>Defines the forms of the draw room, apart from the three rounds.</summary>
internal sealed class DrawForms(PageLocalizer t, DrawId draw, Role role)
{
    private const string Archived = "随编号存档。";

    private readonly FormTarget _target = new($"/api/draws/{draw}/acts", role);
    private readonly FormLabels _labels = new(DrawTaskLabels.Tasks, t);
    private readonly FormConfirmation _ofDraw = FormConfirmation.WithoutAmount(t["抽取编号"], draw.Value);

    public CommandForm For(DrawActionForm card)
    {
        var (room, letter) = (card.Room, card.Room.Letter);
        var form = card.Command switch
        {
            "countersign_draw" => Countersign(room.Terms.ToDigest()),
            "refuse_terms" => Refuse(),
            "join_draw" => Join(),
            "move_meeting" => Move(),
            "cancel_meeting" => Cancel(needsReason: room.Cancellation is null),
            "print_sheet" => Sheet(needsReason: room is { Sheets: > 0, Reprint: null }),
            "release_half" => Half(isRecovery: false) with { ScriptData = card.Actions.Header },
            "recover_pool" => Half(isRecovery: true) with { ScriptData = card.Actions.Header },
            "send_to_printer" => PrintOf(card),
            "note_letter" => Misprint(letter?.Number ?? 0),
            "hand_over_letter" => HandOver(letter?.Number ?? 0),
            "open_letter" => Open(letter?.Number ?? 0),
            "ask_appointment" => Appoint(ExpertAppointmentRulePack.For(room.Terms.Kind).Cases),
            "agree_to_appointment" => Agree(
                room.Appointment is { } asked ? $"{DirectAppointmentTerms.Of(draw, asked).ToDigest()}" : ""),
            "refuse_appointment" => Disagree(),
            _ => throw new InvalidOperationException($"The draw room has no form for {card.Command}."),
        };
        return form with { Suffix = card.Key[(card.Command.Length + 1)..], IsOptional = card.IsOptional };
    }

    private CommandForm Countersign(Digest terms) => new(typeof(CountersignDraw), _target, _labels)
    {
        ScriptData = terms, ScriptAdds = ["terms", "signed"], IsFinal = true, Confirmation = _ofDraw,
    };

    private CommandForm Refuse() =>
        new(typeof(RefuseTerms), _target, _labels, Reason("退回的理由")) { IsFinal = true, Confirmation = _ofDraw };

    private CommandForm Join() => new(typeof(JoinDraw), _target, _labels) { ScriptAdds = ["encryption_certificate"] };

    private CommandForm Move() =>
        new(typeof(MoveMeeting), _target, _labels, Moment("meeting", "评审开始") with { Hint = "北京时间。只能在临近评审时定，和抽取一样。" });

    private CommandForm Cancel(bool needsReason) =>
        new(typeof(CancelMeeting), _target, _labels, [.. When(needsReason, Reason("取消的理由"))])
        {
            IsFinal = true, Confirmation = _ofDraw,
        };

    private CommandForm Sheet(bool needsReason) =>
        new(typeof(PrintSheet), _target, _labels, [.. When(needsReason, Reason("加印的理由"))])
        {
            IsFinal = true, Confirmation = _ofDraw,
            Button = needsReason ? t["提出加印"] : t[DrawTaskLabels.Tasks.Button("print_sheet")],
        };

    private CommandForm Half(bool isRecovery) =>
        new(isRecovery ? typeof(RecoverPool) : typeof(ReleaseHalf), _target, _labels) { ScriptAdds = ["half"] };

    private CommandForm PrintOf(DrawActionForm card) => Print(
        card.Printers.Select(one => (one.Certificate.ToPem(), $"{one.Name} · {one.Certificate.Id.ToString()[..8]}")),
        card.Printers.FirstOrDefault(one => one.Certificate.Id == card.Room.Letter?.Printer)?.Certificate.ToPem(),
        isReprint: card.Room.Letter?.Step is not null) with { ScriptData = card.Actions.Letter };

    private CommandForm Print(IEnumerable<(string, string)> printers, string? chosen, bool isReprint) => new(
        typeof(SendToPrinter), _target, _labels,
        [SealedPrinter(printers, chosen), .. When(isReprint, Line("reason", "再打印一份的理由") with { Hint = Archived })])
    {
        ScriptAdds = ["envelope"],
    };

    private CommandForm Misprint(int number) =>
        new(typeof(NoteLetter), _target, _labels, Line("text", "理由") with { Hint = Archived })
        {
            Fixed = new { number, Step = LetterStep.Failed },
        };

    private CommandForm HandOver(int number) =>
        new(typeof(HandOverLetter), _target, _labels, Line("to", "交给谁") with { Hint = "写接收人的姓名和单位。" })
        {
            Fixed = new { number },
        };

    private CommandForm Open(int number) => new(typeof(OpenLetter), _target, _labels) { Fixed = new { number } };

    private CommandForm Appoint(IEnumerable<ExpertAppointmentGround> cases) => new(
        typeof(AskAppointment), _target, _labels,
        Choice("case", "法定情形", cases.Select(one => Ground(one.Id, t.IsEnglish ? one.En : one.Zh, one.Source))),
        Line("reason", "理由") with { Hint = "写入抽取记录，任何人可以看到：不写姓名和单位。" })
    {
        IsFinal = true, Confirmation = _ofDraw,
    };

    private CommandForm Agree(string terms) => new(typeof(AgreeToAppointment), _target, _labels)
    {
        ScriptData = terms, ScriptAdds = ["terms", "signed"], IsFinal = true, Confirmation = _ofDraw,
    };

    private CommandForm Disagree() => new(typeof(RefuseAppointment), _target, _labels, Reason("不同意的理由"));

    private static CommandFormField Reason(string label) => Line("reason", label) with { Hint = "写入抽取记录，任何人可以看到。" };
}
