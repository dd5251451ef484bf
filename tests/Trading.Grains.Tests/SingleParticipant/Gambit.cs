using System.Collections.Immutable;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// A way to begin a sequence, with the moments that may allow it. The search picks the gambit first and the scenario
/// second, so that a power which few terms give, or which lasts only a few steps, is used as often as any other.
/// </summary>
/// <param name="begin">Makes the first moves in a copy of a moment's state; returns none if they are refused.</param>
internal sealed class Gambit(
    IReadOnlyList<Gambit.Moment> moments, int attempts, Func<Procedure, Participant, Random, Move?[]> begin)
{
    private const int AttemptsOutOfTurn = 1_500, AttemptsInTurn = 16, NightOdds = 4;

    private readonly List<Moment> _accepted = [];

    /// <summary>Rules out a moment without copying its state.</summary>
    private Func<Procedure, Participant, bool> Allows { get; init; } = (_, _) => true;

    /// <summary>
    /// Returns every command of the catalogue at any moment, and for each honest step: the same command with any values,
    /// the same with one other value, silence and delay.
    /// </summary>
    public static IEnumerable<Gambit> All(IReadOnlyList<Scenario> scenarios)
    {
        var turns =
            from scenario in scenarios
            from pair in scenario.States.Zip(scenario.States.Skip(1))
            let step = pair.Second.Steps.ElementAtOrDefault(pair.First.Steps.Count)
            where step is not null && pair.First.Cast.Contains(step.By)
            group new Moment(scenario, pair.First, step.By) by step.Command!.GetType();
        var anyMoments =
            from scenario in scenarios
            group scenario by scenario.States[0].Commands into kind
            let all = kind.SelectMany(one => one.States, (one, state) => new Moment(one, state, null)).ToArray()
            from command in kind.Key
            select OutOfTurn(command, all);
        return anyMoments.Concat(turns.SelectMany(turn => InTurn(turn.Key, [.. turn])));
    }

    public static Move FallSilent(Procedure run, Participant deviant, Random random)
    {
        var choices = new Choices(random);
        run.FallSilent(deviant, choices);
        return new(run.Position, Move.Silence, choices.Made);
    }

    /// <summary>Returns the run after the first moves, or null if no moment has ever allowed them.</summary>
    public (Scenario Scenario, Procedure Run, ImmutableList<Move> Moves)? Play(Random random)
    {
        var fresh = Enumerable.Range(0, moments.Count == 0 ? 0 : attempts).Select(_ => moments[random.Next(moments.Count)]);
        foreach (var moment in fresh.Concat(_accepted.OrderBy(_ => random.Next())))
        {
            var deviant = moment.Deviant ?? moment.State.Cast[random.Next(moment.State.Cast.Count)];
            var run = Allows(moment.State, deviant) ? moment.State.Copy() : null;
            if (run is not null && begin(run, deviant, random) is [.., not null] moves)
            {
                _accepted.Add(moment with { Deviant = deviant });
                return (moment.Scenario, run, [.. moves.OfType<Move>()]);
            }
        }

        return null;
    }

    private static Gambit OutOfTurn(Type command, Moment[] moments) =>
        new(moments, AttemptsOutOfTurn, (run, deviant, random) => [Search.TryCommand(run, deviant, command, random)])
        {
            Allows = (state, deviant) => CommandGenerator.Allows(command, deviant.Role) && state.IsInStage(command),
        };

    private static IEnumerable<Gambit> InTurn(Type command, Moment[] turns) =>
    [
        .. from member in CommandGenerator.MembersOf(command).Append(null)
           select new Gambit(turns, AttemptsInTurn, (run, deviant, random) =>
           [
               random.Next(NightOdds) == 0 ? Delay(run, deviant, Move.Night) : null,
               Search.TryCommand(run, deviant, command, random, fewTries: 6, member),
           ]),
        new(turns, 1, (run, deviant, random) => [FallSilent(run, deviant, random)]),
        new(turns, 1, (run, deviant, _) => [Delay(run, deviant, Move.Night)]),
        new([.. turns.Where(turn => turn.State.Countdown is not null)], 1, (run, deviant, _) =>
            [Delay(run, deviant, Move.LastSecond)]),
    ];

    private static Move Delay(Procedure run, Participant deviant, string until)
    {
        var (position, choices) = (run.Position, new Choices(given: Choices.None.Add("until", until)));
        run.Delay(deviant, choices);
        return new(position, Move.Delay, choices.Made);
    }

    /// <param name="Deviant">The participant whose turn it is; null for anybody.</param>
    internal sealed record Moment(Scenario Scenario, Procedure State, Participant? Deviant);
}
