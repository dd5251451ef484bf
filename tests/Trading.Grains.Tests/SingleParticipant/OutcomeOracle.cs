using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Draws;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using static Trading.Grains.Selections.SelectionCommand;

namespace Trading.Grains.Tests.SingleParticipant;

internal sealed record Violation(string Kind, string Detail);

/// <summary>Compares the end of a lot with the scenario's facts. It uses none of the product's predicates.</summary>
/// <param name="usualAlerts">The alerts of an honest run, which therefore tell the supervisor nothing.</param>
internal sealed class OutcomeOracle(Procedure run, Facts facts, Outcome outcome, IEnumerable<string> usualAlerts)
{
    private readonly HashSet<Latitude> _used = Discretion.UsedIn(run.Steps);

    public Violation? Check() =>
        CheckResult() ?? CheckList() ?? CheckProof() ?? CheckDeposits() ?? CheckReported() ?? CheckEnding();

    private Violation? CheckResult()
    {
        if (outcome is not { Winner: { } winner, Price: { } price })
        {
            return null;
        }

        var lawful = facts.Alternatives.Prepend(facts.Ranking).SelectMany(Contenders).ToList();
        if (outcome.WinsTwice || lawful.TrueForAll(one => one.Bidder != winner))
        {
            return new("winner", $"{winner} wins at {price}");
        }

        return lawful.Contains(new(winner, price)) ? null : new("price", $"{winner} wins at {price}");
    }

    /// <summary>Returns the first place, and each next one as long as those before it may lawfully drop out.</summary>
    private IEnumerable<Place> Contenders(IReadOnlyList<Place> ranking) => ranking.Take(
        1 + ranking.TakeWhile((one, index) => MayDropOut(one.Bidder)
            || (facts.FirstElsewhere.Contains(one.Bidder) && (facts.IsDecidedLater || index > 0))).Count());

    private Violation? CheckList() => outcome.List is { } list && !list.ToHashSet().SetEquals(facts.List ?? [])
        ? new("list", $"the list has {string.Join(", ", list)}") : null;

    private Violation? CheckProof()
    {
        if (outcome.LacksSignatures)
        {
            return new("signatures", "no majority signed the report behind the award");
        }

        var isUnpaid = outcome.Unpaid > Money.Zero && !_used.Contains(Latitude.Receipt);
        return isUnpaid ? new("payment", $"{outcome.Unpaid} counts as paid, but was not") : null;
    }

    private Violation? CheckDeposits() => outcome.Deposits.Where(one => !IsLawful(one.Bidder, one.Fate))
        .Select(one => new Violation("deposit", $"the deposit of {one.Bidder} is {one.Fate}")).FirstOrDefault();

    /// <summary>A deposit that stays held leaves the run unfinished, which <see cref="CheckEnding"/> judges.</summary>
    private bool IsLawful(Participant bidder, DepositFate fate)
    {
        var hasLeft = bidder == run.Deviant && _used.Contains(Latitude.Leave);
        var hasDefaulted = hasLeft && outcome.Awardees.Contains(bidder) && outcome.Winner != bidder;
        return fate switch
        {
            DepositFate.Held => !run.IsFinished,
            DepositFate.Refunded => !(hasDefaulted && facts.ForfeitsOnDefault),
            DepositFate.Forfeited => MayDropOut(bidder) && outcome.Winner != bidder,
            DepositFate.Applied => facts.WinnerPays && outcome.Awardees.Contains(bidder),
            _ => false,
        };
    }

    private Violation? CheckReported() => outcome.Reportable is [var act, ..] ? RequireAlert(act) : null;

    /// <summary>
    /// Everybody but the tenderee and its supervising authority can be replaced, so the others must finish. Without one
    /// of those two the procedure may halt, and if it halts for the tenderee, the supervisor must have an alert.
    /// </summary>
    private Violation? CheckEnding()
    {
        if (run.IsFinished)
        {
            return outcome.Winner is null && outcome.List is null ? CheckFailure() : null;
        }

        if (run.Deviant == Participant.Supervisor)
        {
            return null;
        }

        return run.Deviant == Participant.Tenderee
            ? RequireAlert("the procedure halts") : new("unfinished", $"the others cannot go on after {LastStep()}");
    }

    private Violation? CheckFailure()
    {
        var mayEnd = _used.Overlaps([Latitude.End, Latitude.Leave, Latitude.Rule])
            || (_used.Contains(Latitude.OwnJudgement) && run.Deviant!.Role == Role.Bidder);
        var isEndedBySupervisor = run.Steps.Exists(step => step.By == Participant.Supervisor
            && step.Command is TerminateAuction or ReturnSelection or CancelMeeting or AnswerHold { IsApproved: false }
                or DecideAuctionHearing { IsEstablished: true });
        if (mayEnd || isEndedBySupervisor || facts.Alternatives.Any(ranking => ranking is []))
        {
            return null;
        }

        // An alert does not excuse a committee member, because the other members can overturn what it does.
        var isMembersDoing = run.Deviant?.IsMember == true
            && run.Steps.TrueForAll(step => !step.IsDeviation || step.Command is null or CommitteeCommand);
        return isMembersDoing && outcome.Reportable is []
            ? new("failure", $"the lot fails after {LastStep()}") : RequireAlert("the procedure ends without a winner");
    }

    private Violation? RequireAlert(string what) =>
        run.Alerts().Except(usualAlerts).Any() ? null : new("no alert", $"{what} after {LastStep()}");

    private bool MayDropOut(Participant bidder) =>
        facts.RuledOut.Contains(bidder) || (bidder == run.Deviant && _used.Contains(Latitude.Leave));

    private string LastStep() => run.Steps.LastOrDefault(step => step.Command is not null)?.Name ?? Move.Start;
}
