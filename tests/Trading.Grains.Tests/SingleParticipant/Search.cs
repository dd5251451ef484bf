using System.Collections.Immutable;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>A shrunk sequence that violates a check, and the number of the sequence that led to it.</summary>
internal sealed record Counterexample(int Number, Sequence Sequence, Violation Violation)
{
    public override string ToString() => $"No. {Number}, {Violation.Kind}: {Violation.Detail}\n    \"{Sequence}\"";
}

/// <summary>Generates random sequences that begin with each <see cref="Gambit"/> in turn, and judges them.</summary>
internal sealed class Search(IReadOnlyList<Scenario> scenarios, Random random, int archiveEvery)
{
    private const int MaximumMoves = 4;
    private const int SilenceOdds = 8;

    /// <summary>How many sets of values are tried for a command that is always refused for the same reason.</summary>
    private const int FewTries = 3;

    private const int ManyTries = 24;

    private readonly Queue<Gambit> _gambits = new(Gambit.All(scenarios).OrderBy(_ => random.Next()));

    /// <summary>The pairs of consecutive steps in the runs whose archives were verified.</summary>
    private readonly HashSet<(string, string)> _verifiedPairs = [];

    public int VerifiedRuns { get; private set; }

    public List<Counterexample> Counterexamples { get; } = [];

    /// <summary>Tries random values until the rules accept the command, and returns the move.</summary>
    /// <param name="member">The one member in which the command differs from the deviant's duty, or null.</param>
    public static Move? TryCommand(
        Procedure run, Participant deviant, Type command, Random random, int fewTries = FewTries, string? member = null)
    {
        var (position, refusals) = (run.Position, new HashSet<string?>());
        for (var tries = 0; tries < (refusals.Count > 1 ? ManyTries : fewTries); tries++)
        {
            var choices = member is null ? new Choices(random) : Choices.Changing(member, random);
            if (run.Deviate(deviant, command, choices))
            {
                return new(position, CommandGenerator.NameOf(command), choices.Made);
            }

            refusals.Add(run.LastRefusal);
        }

        return null;
    }

    /// <summary>Runs the next sequence.</summary>
    public void Run(int number)
    {
        var (scenario, run, moves) = Generate();
        var sequence = new Sequence(scenario.Name, run.Deviant!.Name, moves);
        var violation = scenario.Judge(run, verifiesArchives: false);
        if (violation is null && SelectForVerification(run, number))
        {
            violation = scenario.Judge(run, verifiesArchives: true);
        }

        if (violation is not null && !IsKnown(sequence, violation))
        {
            var shrunk = Shrink(scenario, new(number, sequence, violation));
            Counterexamples.AddRange(IsKnown(shrunk.Sequence, shrunk.Violation) ? [] : [shrunk]);
        }
    }

    /// <summary>Plays the next gambit and some random moves. A gambit that finds no moment is dropped.</summary>
    public (Scenario Scenario, Procedure Run, ImmutableList<Move> Moves) Generate()
    {
        var gambit = _gambits.Dequeue();
        if (gambit.Play(random) is not ({ } scenario, { } run, { } moves))
        {
            return Generate();
        }

        _gambits.Enqueue(gambit);
        var wanted = random.GetItems([1, 1, 2, 3, MaximumMoves], 1)[0];
        for (var tries = 0; tries < 2 * MaximumMoves && moves.Count < wanted; tries++)
        {
            var pause = random.GetItems([0, 0, 0, 1, 2, 4, 8, 16], 1)[0];
            _ = Enumerable.Range(0, pause).All(_ => run.Advance());
            moves = TryMove(run, run.Deviant!) is { } move ? moves.Add(move) : moves;
        }

        return (scenario, run, moves);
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

    private Move? TryMove(Procedure run, Participant deviant)
    {
        if (random.Next(SilenceOdds) == 0)
        {
            return Gambit.FallSilent(run, deviant, random);
        }

        Type[] commands = [.. run.Commands.Where(one => run.IsInStage(one) && CommandGenerator.Allows(one, deviant.Role))];
        random.Shuffle(commands);
        return commands.Select(command => TryCommand(run, deviant, command, random))
            .FirstOrDefault(move => move is not null);
    }

    /// <summary>Whether a sequence has all the commands of a counterexample with the same deviant and effect.</summary>
    private bool IsKnown(Sequence sequence, Violation violation) => Counterexamples.Exists(known =>
        known.Violation.Kind == violation.Kind && known.Sequence.Deviant == sequence.Deviant
        && known.Sequence.Moves.TrueForAll(move => sequence.Moves.Exists(other => other.Command == move.Command))
        && (known.Sequence.Scenario == sequence.Scenario || known.Sequence.Moves.Exists(move => move.IsCommand)));
}
