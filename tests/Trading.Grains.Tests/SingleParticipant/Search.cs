using System.Collections.Immutable;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>A shrunk sequence that violates a check, and the number of the sequence that led to it.</summary>
internal sealed record Counterexample(int Number, Sequence Sequence, Violation Violation)
{
    public override string ToString() => $"No. {Number}, {Violation.Kind}: {Violation.Detail}\n    \"{Sequence}\"";
}

/// <summary>
/// Generates random sequences for each scenario and each of its participants in turn, and judges them.
/// </summary>
internal sealed class Search(int rules, int seed, int archiveEvery)
{
    private const int MaximumMoves = 4;
    private const int MomentsPerCommand = 10;
    private const int SilenceOdds = 8;
    private const int OwnTaskOdds = 4;

    /// <summary>How many sets of values are tried for a command that is always refused for the same reason.</summary>
    private const int FewTries = 3;

    private const int ManyTries = 24;

    /// <summary>The pairs of consecutive steps in the runs whose archives were verified.</summary>
    private readonly HashSet<(string, string)> _verifiedPairs = [];

    public int VerifiedRuns { get; private set; }

    public List<Counterexample> Counterexamples { get; } = [];

    /// <summary>Tries random values until the rules accept the command, and returns the move.</summary>
    public static Move? TryCommand(
        Procedure run, Participant deviant, Type command, Random random, int fewTries = FewTries)
    {
        var (position, refusals) = (run.Position, new HashSet<string?>());
        for (var tries = 0; tries < (refusals.Count > 1 ? ManyTries : fewTries); tries++)
        {
            var choices = new Choices(random);
            if (run.Deviate(deviant, command, choices))
            {
                return new(position, CommandGenerator.NameOf(command), choices.Made);
            }

            refusals.Add(run.LastRefusal);
        }

        return null;
    }

    public static Type[] CommandsOf(Procedure run, Participant sender) =>
        [.. run.Commands.Where(command => run.IsInStage(command) && CommandGenerator.Allows(command, sender.Role))];

    /// <summary>Runs one sequence. Its number and the seed determine it.</summary>
    public void Run(int number, IReadOnlyList<string> scenarios)
    {
        var scenario = Scenario.Of(scenarios[number % scenarios.Count], rules);
        var cast = scenario.States[0].Cast;
        var deviant = cast[number / scenarios.Count % cast.Count];
        var (run, moves) = Generate(scenario, deviant, new Random(unchecked((seed * 1_000_003) + number)));
        var sequence = new Sequence(scenario.Name, deviant.Name, moves);
        var violation = scenario.Judge(run, verifiesArchives: false);
        if (violation is null && SelectForVerification(run, number))
        {
            violation = scenario.Judge(run, verifiesArchives: true);
        }

        if (violation is not null && !IsKnown(sequence, violation))
        {
            Counterexamples.Add(Shrink(scenario, new(number, sequence, violation)));
        }
    }

    /// <summary>Archives are slow to verify, so only a run with a new order of two steps is chosen.</summary>
    private bool SelectForVerification(Procedure run, int number)
    {
        var names = run.Steps.Where(step => step.Command is not null).Select(step => step.Name).ToList();
        var pairs = names.Zip(names.Skip(1)).ToList();
        var isAffordable = (VerifiedRuns + 1) * archiveEvery <= number;
        if (!run.IsFinished || !isAffordable || _verifiedPairs.IsSupersetOf(pairs))
        {
            return false;
        }

        _verifiedPairs.UnionWith(pairs);
        VerifiedRuns++;
        return true;
    }

    public static (Procedure Run, ImmutableList<Move> Moves) Generate(
        Scenario scenario, Participant deviant, Random random)
    {
        var (run, first) = Begin(scenario.States, deviant, random);
        var (moves, wanted) = (ImmutableList.Create(first), random.Next(MaximumMoves) + 1);
        for (var tries = 0; tries < 2 * MaximumMoves && moves.Count < wanted; tries++)
        {
            var pause = random.GetItems([0, 0, 0, 1, 2, 4, 8, 16], 1)[0];
            _ = Enumerable.Range(0, pause).All(_ => run.Advance());
            moves = TryMove(run, deviant, random) is { } move ? moves.Add(move) : moves;
        }

        return (run, moves);
    }

    /// <summary>
    /// Picks a command first and then looks for a moment that allows it, so that a power which lasts only a few steps
    /// is used as often as any other.
    /// </summary>
    private static (Procedure Run, Move First) Begin(
        IReadOnlyList<Procedure> states, Participant deviant, Random random)
    {
        if (random.Next(OwnTaskOdds) == 0 && PervertTask(states, deviant, random) is { } perverted)
        {
            return perverted;
        }

        Type[] commands = random.Next(SilenceOdds) == 0
            ? [] : [.. states[0].Commands.Where(command => CommandGenerator.Allows(command, deviant.Role))];
        random.Shuffle(commands);
        foreach (var command in commands)
        {
            var moments = states.Where(state => state.IsInStage(command)).ToArray();
            random.Shuffle(moments);
            foreach (var run in moments.Take(MomentsPerCommand).Select(state => state.Copy()))
            {
                if (TryCommand(run, deviant, command, random) is { } move)
                {
                    return (run, move);
                }
            }
        }

        var silent = states[random.Next(states.Count)].Copy();
        return (silent, FallSilent(silent, deviant, random));
    }

    /// <summary>Does one of the deviant's own tasks at the right moment, but with values of its choice.</summary>
    private static (Procedure Run, Move First)? PervertTask(
        IReadOnlyList<Procedure> states, Participant deviant, Random random)
    {
        var turns = states.Zip(states.Skip(1),
            (before, after) => (Before: before, Step: after.Steps.ElementAtOrDefault(before.Steps.Count)))
            .Where(turn => turn.Step?.By == deviant).ToArray();
        if (turns.Length == 0)
        {
            return null;
        }

        var (state, step) = turns[random.Next(turns.Length)];
        var run = state.Copy();
        return TryCommand(run, deviant, step!.Command!.GetType(), random, fewTries: ManyTries) is { } move
            ? (run, move) : null;
    }

    private static Move FallSilent(Procedure run, Participant deviant, Random random)
    {
        var choices = new Choices(random);
        run.FallSilent(deviant, choices);
        return new(run.Position, Move.Silence, choices.Made);
    }

    private static Move? TryMove(Procedure run, Participant deviant, Random random)
    {
        if (random.Next(SilenceOdds) == 0)
        {
            return FallSilent(run, deviant, random);
        }

        var commands = CommandsOf(run, deviant);
        random.Shuffle(commands);
        return commands.Select(command => TryCommand(run, deviant, command, random))
            .FirstOrDefault(move => move is not null);
    }

    private static Counterexample Shrink(Scenario scenario, Counterexample found)
    {
        foreach (var simpler in found.Sequence.Simpler())
        {
            var violation = scenario.Judge(scenario.Play(simpler), verifiesArchives: found.Violation.Kind == "archive");
            if (violation?.Kind == found.Violation.Kind)
            {
                return Shrink(scenario, found with { Sequence = simpler, Violation = violation });
            }
        }

        return found;
    }

    /// <summary>Whether a sequence has all the commands of a counterexample with the same deviant and effect.</summary>
    private bool IsKnown(Sequence sequence, Violation violation) => Counterexamples.Exists(known =>
        known.Violation == violation && known.Sequence.Deviant == sequence.Deviant
        && known.Sequence.Moves.TrueForAll(move => sequence.Moves.Exists(other => other.Command == move.Command)));
}
