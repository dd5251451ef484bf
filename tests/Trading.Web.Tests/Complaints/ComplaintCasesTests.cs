using System.Collections.Immutable;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Complaints;
using Trading.Grains.Documents;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Complaints;

/// <summary>Complaints that do not meet the legal requirements are still received, and the authority sees their defects.</summary>
public sealed class ComplaintCasesTests
{
    [Fact]
    public async Task Defective_complaints_reach_the_authority_with_their_defects_noted()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var complainant = await scenario.NewBidder(1);

        // A complaint filed without a prior objection (未经异议直接投诉) is received, with a note of that defect.
        await Complain("NO-OBJECTION", null);
        Assert.Equal<ComplaintNote>([ComplaintNote.NoObjection], await NotesOf("NO-OBJECTION"));

        // A withdrawn objection does not count as a prior objection (撤回异议后投诉).
        await complainant.Client.Object(TenderApiScenario.Id, null, ["资质条件超出实际需要。"]);
        await complainant.Client.Execute(TenderApiScenario.Id, new WithdrawObjection(1));
        Assert.Equal("NothingToWithdraw", (await AssertRefused(() => complainant.Client.Execute(TenderApiScenario.Id, new WithdrawObjection(1)))).Code);
        Assert.NotNull(Assert.Single((await complainant.Client.Tender(TenderApiScenario.Id)).Enquiries.Objections).WithdrawnAt);
        Assert.Equal("NothingToAnswer", (await AssertRefused(() => scenario.Tenderee.Client.Answer(
            TenderApiScenario.Id, [new AnswerItem(Enquiry.Objection, 1, ["资质条件是否过高。"], ["资质条件与工程规模相符。"])]))).Code);
        await Complain("WITHDRAWN", 1);
        Assert.Equal<ComplaintNote>([ComplaintNote.NoObjection], await NotesOf("WITHDRAWN"));

        // A complaint filed before its objection has been answered is received, with a note that the answer is pending.
        await complainant.Client.Object(TenderApiScenario.Id, null, ["工期过短。"]);
        await Complain("TOO-EARLY", 2);
        Assert.Equal<ComplaintNote>([ComplaintNote.AnswerAwaited], await NotesOf("TOO-EARLY"));

        // A complaint letter about two lots (一信涉及两个标段) is entered as two independent cases. In this test, the second
        // case concerns the whole tender instead of another lot.
        using var picture = new MemoryStream("%PDF-1.7\n% 一封来信\n%%EOF\n"u8.ToArray());
        var scan = await scenario.Reception.Client.Upload(picture, DocumentClass.Restricted);
        await EnterLetter("LETTER-1", TenderApiScenario.Lot, complainant.Party);
        await EnterLetter("LETTER-2", null, complainant.Party);
        Assert.Equal((TenderApiScenario.Lot, ComplaintStage.Reviewing), await StateOf("LETTER-1"));
        Assert.Equal((null, ComplaintStage.Reviewing), await StateOf("LETTER-2"));
        await scenario.Supervisor.Client.Execute(new("LETTER-1"), new AcceptComplaint());
        Assert.Equal(ComplaintStage.Reviewing, (await StateOf("LETTER-2")).Stage);

        // An anonymous letter (匿名信) is treated as a suspected violation, not as a complaint.
        await EnterLetter("ANONYMOUS", null, null);
        Assert.Equal((null, ComplaintStage.Clue), await StateOf("ANONYMOUS"));
        Assert.Equal<ComplaintNote>([ComplaintNote.Anonymous], await NotesOf("ANONYMOUS"));
        Assert.Equal("ComplaintElsewhere", (await AssertRefused(() => scenario.Supervisor.Client.Execute(new("ANONYMOUS"), new AcceptComplaint()))).Code);

        Task Complain(string id, int? objection) => complainant.Client.Complain(new(id), new ComplaintRecord(
            id, TenderApiScenario.Id.Value, ComplaintSubject.Documents, null, objection, complainant.Party.Value, [scenario.Tenderee.Party.Value], ["资质条件超出实际需要。"], ["请求修改招标文件。"],
            host.Clock.GetUtcNow()));

        Task EnterLetter(string id, LotId? lot, PartyId? sender) => scenario.Reception.Client.Enter(new(id), new EnterLetterRequest(
            TenderApiScenario.Id, lot, ComplaintSubject.Other, BeijingDay.Of(host.Clock.GetUtcNow()), "反映招标文件问题", scan, sender));

        async Task<ImmutableArray<ComplaintNote>> NotesOf(string id) => (await scenario.Supervisor.Client.Complaint(new(id))).Notes;

        async Task<(LotId? Lot, ComplaintStage Stage)> StateOf(string id)
        {
            var view = await scenario.Supervisor.Client.Complaint(new(id));
            return (view.Matter.Lot, view.Stage);
        }
    }

    private static async Task<Problem> AssertRefused(Func<Task> act) => (await Assert.ThrowsAsync<CentreRefusedException>(act)).Problem;
}
