using Trading.Grains.Cards;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Demo.Onsite;

/// <summary>
/// Demonstrates the three kinds of supervision alert: reminders (提醒), hints for the evaluation committee (提示) and
/// suspected violations (线索). It also shows a suspension that results from an alert.
/// </summary>
internal static class DemoSupervisionAlerts
{
    private const string Order = "测监停〔测试〕1号";

    /// <summary>Shows the automatic reminder that the notice omits the construction period.</summary>
    public static async Task ShowNoticeReminder(DemoTenderContext tender)
    {
        var (cast, narrator) = (tender.Cast, tender.Story);
        var alert = await WaitForAlert(tender, cast.Tenderee, "notice_gaps");
        await WaitForAlert(tender, cast.Supervisor, "notice_gaps");
        await narrator.Step(
            $"中心提醒招标人，同时推送监督部门：{alert.Fact.Chinese}",
            $"The centre sends the tenderee a reminder, with an immediate copy to the authority: {alert.Fact.English}");
        PrintLink(tender, alert.Line.Id);
        await cast.Tenderee.Client.Execute(alert.Line.Id, new AnswerCard(CardReply.Explained, "实施时间以开工令为准，工期见开标一览表（测试说明）。"));
        await cast.Attestation.Client.Execute(alert.Line.Id, new DecideCard(CardOutcome.Explained, "招标人已说明情况（测试结论）。"));
        await narrator.Step(
            "招标人答复，见证员记录结论。提醒不是审批：项目照常进行。",
            "The tenderee replies, and the attestation officer closes the reminder. A reminder is not an approval step, so the tender continues.");
    }

    /// <summary>
    /// Shows the alert about identical errors in two bills of quantities. Committee members receive it only after blind
    /// scoring ends.
    /// </summary>
    public static async Task ShowSimilarBidsHint(DemoTenderContext tender)
    {
        var alert = await WaitForAlert(tender, tender.Cast.Supervisor, "alike", GrainJson.NameOf(typeof(CardShown)));
        await tender.Story.Step($"暗评结束之后，中心提示评标委员会：{alert.Fact.Chinese}", $"After blind scoring, the centre gives the committee a hint: {alert.Fact.English}");
        PrintLink(tender, alert.Line.Id);
    }

    /// <summary>
    /// Has the attestation officer report the suspected violations detected at the opening to the authority, as
    /// required within ten working days.
    /// </summary>
    public static async Task ReportDetectedViolations(DemoTenderContext tender)
    {
        var (officer, authority) = (tender.Cast.Attestation.Client, tender.Cast.Supervisor.Client);
        foreach (var line in (await officer.Cards(tender.Id)).Cards.Where(one => one is { Row.Kind: CardKind.Clue, Stage: CardStage.Checking }))
        {
            var fact = (await officer.Card(line.Id)).Fact;
            await officer.Execute(line.Id, new ReportClue("已核对，与系统所见一致（测试核查）。"));
            await authority.Execute(line.Id, new RespondToCard(new AuthorityWord(CardResponse.Received)));
            await tender.Story.Step(
                $"系统发现的线索，见证员核查后报告，监督部门收悉：{fact.Chinese}",
                $"The attestation officer reports an automatically detected suspected violation to the authority: {fact.English}");
        }
    }

    /// <summary>
    /// Has the attestation officer report conduct seen in a recording and recommend suspending the tender. The
    /// authority suspends it, investigates, and lifts the suspension the next morning.
    /// </summary>
    public static async Task ReportAndSuspend(DemoTenderContext tender, DemoSchedule schedule, DemoRecordedIncident incident)
    {
        var (cast, narrator) = (tender.Cast, tender.Story);
        var clue = await cast.Attestation.Client.Note(new ConductNote(
            tender.Id, "expert_conduct", "评标期间向他人传递纸条（测试线索）。", DemoTenderContext.Lot, Member: incident.Member, SeenAt: incident.At, Recording: incident.Seat));
        await cast.Attestation.Client.Execute(clue, new ReportClue("已会同监督部门调阅录像，所见如登记（测试核查）。"));
        await cast.Attestation.Client.Execute(clue, new ProposeStop("可能影响评标结果，公示在即（测试建议）。"));
        if ((await WaitForAlert(tender, cast.Supervisor, "expert_conduct", GrainJson.NameOf(typeof(StopProposed)))).Line.Stage != CardStage.Reported)
        {
            throw new DemoFailedException("the authority has not received the suspected violation");
        }

        await narrator.Step(
            $"见证员登记线索：第 {incident.Member} 号评委传递纸条。当即报告监督部门，并建议暂停；中心自己不能暂停。",
            $"The attestation officer records a suspected violation: member {incident.Member} passed a note. The centre reports it immediately and recommends suspension, which only the authority can order.");
        PrintLink(tender, clue);
        await tender.Send(cast.Supervisor, new OrderStop(Order, "对评标过程进行调查。"));
        await cast.Supervisor.Client.Execute(clue, new RespondToCard(new AuthorityWord(CardResponse.Stop, Order)));
        var refused = await DemoTenderContext.ExpectRefusal(
            nameof(TenderRefusal.Stopped),
            () => tender.Send(cast.Organisation, new PublishCandidates(DemoTenderContext.Lot, schedule.PublicityEnds)));
        await narrator.Step(
            $"监督部门以{Order}责令暂停，公示候选人被拒绝：{refused}",
            "The authority orders a suspension in writing. An attempt to publish the candidates is refused.");

        tender.Clock.JumpTo(schedule.Publicity);
        await cast.Supervisor.Client.Execute(clue, new DecideCard(CardOutcome.Explained, "纸条是向工作人员索要饮用水，与评标无关（测试结论）。"));
        await tender.Send(cast.Supervisor, new LiftStop(1, "测监复〔测试〕1号"));
        await narrator.Step("次日查明纸条与评标无关：监督部门办结线索，通知恢复。", "The next day, the note proves harmless. The authority closes the matter and lifts the suspension.");
    }

    /// <summary>
    /// Waits until the person can see a supervision alert for the given rule id. If a step is given, also waits for
    /// that event to appear in the alert's history.
    /// </summary>
    public static async Task<CardView> WaitForAlert(DemoTenderContext tender, DemoPerson person, string ruleId, string? step = null)
    {
        CardView? alert = null;
        await DemoTenderContext.WaitUntil(
            async () => (await person.Client.Cards(tender.Id)).Cards.FirstOrDefault(one => one.Row.Id == ruleId) is { } line
                && (alert = await person.Client.Card(line.Id)).Steps.Any(one => step is null || one.Event == step),
            $"{person.Name} to see the alert {ruleId} {step}".TrimEnd());
        return alert!;
    }

    private static void PrintLink(DemoTenderContext tender, CardId alert) => tender.Story.PrintLine(new Uri(tender.Centre, $"cards/{alert}").ToString());
}
