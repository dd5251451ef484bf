using Trading.Client.Messages;
using Trading.Grains.Complaints;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Demo;

/// <summary>
/// Demonstrates objection, complaint and suspension (异议、投诉、暂停). A losing bidder objects and then complains; the authority suspends the tender,
/// decides, and resumes it.
/// </summary>
internal static class DemoComplaint
{
    private static readonly ComplaintId Id = new("TEST-COMPLAINT-1");

    public static async Task Run(DemoTenderContext tender, DemoSchedule schedule)
    {
        var (cast, narrator) = (tender.Cast, tender.Story);
        var result = (await tender.View()).Result!;
        var complainant = cast.Bidders.Single(person => person.Party == result.Candidates[^1]);
        var other = cast.Bidders.Single(person => person.Party == result.Candidates[0]);
        await complainant.Client.Object(tender.Id, DemoTenderContext.Lot, ["第一中标候选人的项目经理业绩与事实不符，请求核实。"]);
        var number = (await complainant.Client.Mine(tender.Id)).OwnEnquiries.Last(one => one.Enquiry == Enquiry.Objection).Number;
        await cast.Tenderee.Client.Answer(tender.Id, [new AnswerItem(Enquiry.Objection, number, ["项目经理业绩是否属实。"], ["经核实，业绩证明材料齐全。"])]);
        await narrator.Step(
            $"{complainant.Name} 对评标结果提出异议；招标人答复之前不能定标。",
            $"{complainant.Name} objects to the result. The lot cannot be awarded until the objection is answered.");

        tender.Clock.JumpTo(schedule.Complaint);
        await complainant.Client.Complain(Id, new ComplaintRecord(
            Id.Value, tender.Id.Value, ComplaintSubject.Result, DemoTenderContext.Lot.Value, number, complainant.Party.Value, [cast.Tenderee.Party.Value],
            ["答复没有说明业绩的核实方式。"], ["请求核实第一中标候选人的业绩。"], tender.Now));
        await DemoTenderContext.ExpectRefusal("NotFound", () => other.Client.Complaint(Id));
        await narrator.Step(
            "对答复不满意，它向行政监督部门投诉。其他投标人看不到有人投诉。", "Dissatisfied with the answer, the bidder complains to the authority. Other bidders cannot see the complaint.");

        await cast.Supervisor.Client.Execute(Id, new AcceptComplaint());
        await tender.Send(cast.Supervisor, new OrderStop("测监停〔2027〕1号", "对评标结果进行调查。"));
        await cast.Supervisor.Client.Execute(Id, new SendCopies([cast.Tenderee.Party]));
        var refused = await DemoTenderContext.ExpectRefusal("Stopped", () => tender.Send(
            cast.Tenderee, DemoAwardSteps.SignAward(tender, result.Candidates[0], DemoAwardSteps.PriceOf(result).Fen)));
        await narrator.Step(
            $"监督部门受理并书面暂停本项目，定标被拒绝：{refused}",
            "The authority accepts the complaint and suspends the tender in writing. An attempt to award is refused.");

        await cast.Tenderee.Client.State(Id, CaseStatement.Reply, ["业绩合同与竣工验收证明随投标文件提交，评标委员会已经核对。"]);
        tender.Clock.JumpTo(schedule.Ruling);
        await cast.Supervisor.Client.Rule(Id, new IssueRulingRequest("测监决〔2027〕1号", RulingOutcome.Rejected, "业绩属实，投诉不成立，予以驳回。"));
        await cast.Supervisor.Client.Execute(Id, new ServeRuling(BeijingDay.Of(tender.Now)));
        await cast.Supervisor.Client.Execute(Id, new PublishRuling("经调查，第一中标候选人的业绩属实。驳回投诉。"));
        await tender.Send(cast.Supervisor, new LiftStop(1, "测监复〔2027〕1号"));
        var until = (await tender.View()).Result!.Until!.Value;
        if (schedule.Complaint < schedule.PublicityEnds && until <= schedule.PublicityEnds || until > schedule.Award)
        {
            throw new DemoFailedException($"the public notice period ends at {until:O}");
        }

        await narrator.Step(
            "招标人答复之后，监督部门驳回投诉并公开决定，项目恢复；公示期按暂停的天数顺延。",
            "After the tenderee replies, the authority dismisses the complaint and publishes its decision. The tender resumes, and the lost days are added to the public notice period.");
        narrator.PrintLine(new Uri(tender.Centre, "complaints").ToString());
    }
}
