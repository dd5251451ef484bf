using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>Checks "who acts next" against what the rules accept.</summary>
internal sealed partial class TenderProcedure
{
    /// <summary>Returns why the pending tasks are wrong in this state; null if they are right.</summary>
    /// <param name="tried">The tasks that were accepted in the previous state. They are not tried again.</param>
    public string? CheckPendingTasks(ISet<PendingTask> tried, Random random)
    {
        var violation = PendingTaskChecks.FindViolation(Tender, Centre.TenderEvents, Now, lot =>
            new TenderLot(this, lot).ContractTasksOf(Participant.Supervisor).Any(task => task.Command == "decide_contract"));
        var ready = PendingTasks.Of(Tender, Now).Where(one => one.IsReady && one.Role != Role.Platform).ToHashSet();
        tried.IntersectWith(ready);
        return violation ?? ready.Where(tried.Add).Where(one => !IsAccepted(one, random))
            .Select(one => $"The rules refuse {one.Task.Command} of {one.Role}: {LastRefusal}.").FirstOrDefault();
    }

    private bool IsAccepted(PendingTask pending, Random random)
    {
        var run = (TenderProcedure)Copy();
        var lot = new TenderLot(run, pending.Task.Lot ?? Case.Lots[0]);
        var owner = pending switch
        {
            { Seat: { } seat } => lot.Members.ElementAt(seat - 1),
            { Custodian: { } number } => TenderCast.Custodians[number - 1],
            _ => TenderCast.Parties.First(one => one.Role == pending.Role && (pending.Bidder ?? one.Party) == one.Party),
        };
        var command = Commands.First(type => CommandGenerator.NameOf(type) == pending.Task.Command);
        var isAccepted = Address(run.CommandsFor(lot, owner, pending.Task), lot.Id).Any(one => run.Send(owner, one))
            || run.Deviate(owner, command, new Choices())
            || Search.TryCommand(run, owner, command, random, fewTries: 24) is not null;
        LastRefusal = run.LastRefusal;
        return isAccepted;
    }

    /// <summary>Adds the tasks that the honest participants leave undone or postpone.</summary>
    private IEnumerable<object?> CommandsFor(TenderLot lot, Participant owner, OpenTask task) => task.Command switch
    {
        "accept_custody" => [TestedCustody(lot, owner)],
        "publish_answers" => [AllAnswers(owner)],
        "hand_over" => [lot.Routine(owner, task.Command) is HandOver one ? one with { To = Role.Attestation } : null],
        _ => owner.IsMember ? lot.PerformAsMember(owner, task.Command) : lot.Perform(owner, task),
    };

    private PublishAnswers AllAnswers(Participant owner)
    {
        var queue = EnquiryViews.Queue(Tender, owner.Actor)!;
        (Enquiry, int)[] items =
        [
            .. queue.Questions.Select(one => (Enquiry.Question, one.Number)),
            .. queue.Objections.Select(one => (Enquiry.Objection, one.Number)),
        ];
        var record = TenderStageFixture.AnswerRecord(queue.NextNumber, null, items) with { Respondent = owner.Party.Value };
        return new(Statement: owner.Person.SignStatement(record), Certificate: owner.Person.Pem);
    }

    private AcceptCustody TestedCustody(TenderLot lot, Participant owner)
    {
        var (number, value) = (Array.IndexOf(TenderCast.Custodians, owner) + 1, Digest.OfUtf8("test"));
        var (policy, key, digest) = (Tender.Notice!.PolicySm3, owner.Person.Encrypt, CustodyTest.Sm3Of(number, value));
        lot.Send(owner, new AskCustodyTest(new(digest, Convert.ToBase64String(CustodyTest.Build(policy, number, value, key)))));
        var record = new CustodyRecord(Tender.Id.Value, policy, number, key.Id, digest, value, Now);
        return new(owner.Person.SignStatement(record), owner.Person.Pem);
    }
}
