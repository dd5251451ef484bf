using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Lists a user's inbox tasks for a lot's award: tasks that clear an obstacle to the next step in
/// <see cref="AwardLifecycle"/>, and tasks for extending bid validity.
/// </summary>
internal static class AwardTasks
{
    public static IEnumerable<OpenTask> Of(Tender tender, Lot lot, Actor actor, DateTimeOffset now) =>
        lot.Stage < LotStage.Opened ? [] : new[]
        {
            RemedyTask(tender, lot, actor, now) ?? AwardPanelRules.TaskOf(tender, lot, actor, now), ValidityTask(tender, lot, actor, now),
            WinnerConfirmation.TaskOf(tender, lot, actor, now),
            SignDecisionReport.TaskOf(lot, actor),
        }.OfType<OpenTask>().Concat(HearingRules.TasksOf(lot, actor, now)).Concat(HoldRules.TasksOf(tender, lot, actor));

    private static OpenTask? RemedyTask(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        var state = AwardLifecycle.StateOf(lot);
        // While a contract is in force, offer no task to correct the award, because the authority must first decide
        // what happens to that contract.
        if (actor.Role is not (Role.Tenderee or Role.Supervisor)
            || state is AwardState.NotEvaluated or AwardState.Contracted or AwardState.Failed or AwardState.Closed)
        {
            return null;
        }

        if (UpheldChallengeRules.Check(tender, lot) is { } upheld)
        {
            var command = RemedyCommand(tender, lot, now);
            var needsAuthority = command == "annul_lot" && tender.Notice!.Documents.RequiresHearing == true && !ResultWithdrawalRules.IsOrdered(tender, lot);
            return command is not null && needsAuthority == (actor.Role == Role.Supervisor) ? new(lot.Id, command, null, null, upheld.Article) : null;
        }

        if (state == AwardState.Published && actor.Role == Role.Tenderee && HearingFindings.LeavesTooFew(tender, lot))
        {
            return new(lot.Id, "terminate_lot", null, null, TenderRefusal.TooFewRemainQualified.Article);
        }

        var mustPassOver = state is AwardState.ContractCancelled or AwardState.ContractTerminated
            || (state is AwardState.Published or AwardState.Awarded && ProcurementMethodDefinition.Of(tender).Shortlists is null
                && AwardLifecycle.LeadingCandidate(lot) is { } leader && !CandidateListRules.IsOutdated(tender, lot)
                && PassOverGrounds.MustBePassedOver(tender, lot, leader, BeijingDay.Of(now)))
            || (state is AwardState.Published or AwardState.Awarded && !AwardLifecycle.Allows(tender, lot, AwardStep.Publish, now)
                && lot.Hearings.Any(one => one.IsProven && IsProven(tender, lot, one.Bidder, now)));
        if (actor.Role != Role.Tenderee)
        {
            return null;
        }

        if (mustPassOver)
        {
            return new(lot.Id, "pass_over_candidate", null, null, PassOverGrounds.Article(tender));
        }

        return BidValidity.NeedsHearing(tender, lot, BeijingDay.Of(now))
            ? new(lot.Id, "open_hearing", null, null, BidValidity.Article(tender)) : null;
    }

    /// <summary>
    /// Returns the name of the command that remedies an upheld objection or complaint. A suspension delays the remedy
    /// without changing which one is due.
    /// </summary>
    private static string? RemedyCommand(Tender tender, Lot lot, DateTimeOffset now)
    {
        var mayPassOver = AwardLifecycle.Allows(tender with { Stops = [] }, lot, AwardStep.PassOver, now);
        var mayReevaluate = AwardLifecycle.Allows(tender, lot, AwardStep.Reevaluate, now)
            && !lot.Terms!.Evaluation.HasTwoOpenings;
        if (mayReevaluate && !(mayPassOver && IsAgainstBidder(tender, lot)))
        {
            return "order_reevaluation";
        }

        if (mayPassOver)
        {
            return RemovalCommand(tender, lot, now);
        }

        if (AwardLifecycle.Allows(tender, lot, AwardStep.Terminate, now)
            && UpheldChallengeRules.Outstanding(tender, lot).All(one => one.Decision is null))
        {
            return "terminate_lot";
        }

        return "annul_lot";
    }

    /// <summary>
    /// Whether the tenderee has chosen to remove a bidder in response to an upheld objection or complaint. The tenderee
    /// shows this by naming the bidder in its finding on the objection, or by opening a hearing against the bidder.
    /// </summary>
    private static bool IsAgainstBidder(Tender tender, Lot lot) => UpheldChallengeRules.Outstanding(tender, lot).Any(challenge =>
        (challenge.Objection is { } number && tender.Enquiries.Objections[number].Finding is not null)
        || lot.Hearings.Any(one => one.Bidder == challenge.Bidder && one.Ground is not null && (one.IsPending || one.IsProven)));

    /// <summary>
    /// After an objection or complaint against a bidder is upheld, returns the next command for removing that bidder:
    /// opening a hearing, or passing the bidder over. Returns null while the removal awaits a pending hearing.
    /// </summary>
    private static string? RemovalCommand(Tender tender, Lot lot, DateTimeOffset now) =>
        UpheldChallengeRules.Outstanding(tender, lot).Where(one => one.Remedies.Contains(RulingRemedy.NextCandidate)).Select(one => one.Bidder)
            .Concat(lot.Hearings.Where(one => one is { IsProven: true, Ground: PassOverGround.Upheld }).Select(one => (PartyId?)one.Bidder))
            .OfType<PartyId>().Any(bidder => !HearingRules.IsRequired(tender, lot, bidder) || IsProven(tender, lot, bidder, now)) ? "pass_over_candidate"
        : lot.Hearings.Any(one => one.IsPending) ? null : "open_hearing";

    private static bool IsProven(Tender tender, Lot lot, PartyId bidder, DateTimeOffset now) => PassOverCandidate.IsContender(lot, bidder)
        && PassOverGrounds.Of(tender, lot, bidder, null, BeijingDay.Of(now)) is (not null, not GroundProof.None);

    /// <summary>The task to request an extension of bid validity or to answer the request, if one is due.</summary>
    public static OpenTask? ValidityTask(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        var today = BeijingDay.Of(now);
        var (command, due) = actor.Role switch
        {
            Role.Bidder => ("answer_validity_extension", BidValidity.AnswerBy(tender, lot, actor.Party)),
            Role.Tenderee or Role.Agency => ("request_validity_extension", ExpiringOn(tender, lot, today)),
            _ => ("", null),
        };
        return due is { } day && today <= day && AwardLifecycle.Allows(tender, lot, AwardStep.ExtendValidity, now)
            ? new(lot.Id, command, null, BeijingDay.EndOf(day).ToUniversalTime(), BidValidity.Article(tender)) : null;
    }

    /// <summary>
    /// Returns the last day of the bids' validity period if the tenderee should be reminded to extend it; otherwise
    /// null. A reminder is due when that day is near and another extension is allowed. None is due if the lot has a
    /// winner that stays bound by its bid after that day.
    /// </summary>
    private static DateOnly? ExpiringOn(Tender tender, Lot lot, DateOnly today) =>
        BidValidity.RequestedLastDay(tender, lot) is var last && today.AddDays(BidValidity.ReminderDays) >= last
        && lot.Validity.Requests.Length < BidValidity.MaximumExtensions
        && !(lot.Award.Awarded is { } award && BidValidity.Binds(tender, lot, award.Winner, last.AddDays(1))) ? last : null;
}
