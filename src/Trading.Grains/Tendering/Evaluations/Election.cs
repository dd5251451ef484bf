using System.Collections.Immutable;

namespace Trading.Grains.Evaluations;

/// <summary>Why the vote for the chair is repeated.</summary>
public enum ElectionCause
{
    /// <summary>All members voted, and no candidate received more than half of the votes.</summary>
    NoMajority,

    /// <summary>The chair left the committee.</summary>
    LeaderLeft,

    /// <summary>A member who had received votes left the committee.</summary>
    CandidateLeft,
}

/// <summary>The chair's election (推举组长). Votes for a departing member do not pass to the replacement.</summary>
/// <param name="Round">The voting round, starting at 1. A new round starts if no candidate has a majority.</param>
/// <param name="Cause">The reason why the vote is repeated; null if it is not.</param>
/// <param name="Left">The seat number of the member whose departure caused the vote to be repeated, if any.</param>
/// <param name="Votes">The previous round's tally, highest first; empty in round 1.</param>
public sealed record Election(int Round, ElectionCause? Cause, int? Left, ImmutableArray<LeaderVotes> Votes)
{
    public static Election First { get; } = new(1, null, null, []);

    /// <summary>Discards the votes for a departing member. If the chair leaves, the election restarts.</summary>
    internal static Evaluation Leave(Evaluation evaluation, int number)
    {
        var wasChair = evaluation.Leader == number;
        if (!evaluation.Rules.VotesForPeople || !wasChair && (evaluation.Leader is not null || evaluation.Seats.All(seat => seat.Vote != number)))
        {
            return evaluation;
        }

        return evaluation with
        {
            Leader = wasChair ? null : evaluation.Leader,
            Seats = [.. evaluation.Seats.Select(seat => wasChair || seat.Vote == number ? seat with { Vote = null } : seat)],
            Election = wasChair ? new Election(1, ElectionCause.LeaderLeft, number, [])
                : evaluation.Election with { Cause = ElectionCause.CandidateLeft, Left = number },
        };
    }

    /// <summary>
    /// Counts the votes, and starts the next round if all members have voted and nobody has more than half.
    /// </summary>
    internal static Evaluation Count(Evaluation evaluation)
    {
        var votes = evaluation.Seats.GroupBy(seat => seat.Vote)
            .Select(one => new LeaderVotes(one.Key ?? 0, one.Count())).OrderByDescending(one => one.Votes).ThenBy(one => one.Member).ToImmutableArray();
        return !evaluation.Rules.VotesForPeople || votes.Any(one => one.Member == 0) || votes[0].Votes * 2 > evaluation.Seats.Length ? evaluation
            : evaluation with
            {
                Seats = [.. evaluation.Seats.Select(seat => seat with { Vote = null })],
                Election = new Election(evaluation.Election.Round + 1, ElectionCause.NoMajority, null, votes),
            };
    }
}

/// <summary>The number of votes that one member received in the chair's election.</summary>
public sealed record LeaderVotes(int Member, int Votes);
