using System.Collections.Concurrent;
using Trading.Grains.Law;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// One procedure under one revision of the rules. Its honest run is made once, and each sequence starts from a copy of
/// the state in which it first deviates.
/// </summary>
internal sealed class Scenario
{
    private const int MaximumSteps = 600;

    private static readonly ConcurrentDictionary<(string, int), Lazy<Scenario>> Known = new();

    private readonly string[] _usualAlerts;

    private Scenario(string name, int rules)
    {
        var law = LawInForce.OfRelease with { Rules = rules };
        var terms = new ScenarioTerms(name);
        Procedure run = terms.Kind switch
        {
            "land" => new SaleProcedure(terms, law),
            "agency" => new SelectionProcedure(terms, law),
            "experts" => new ExpertDrawProcedure(terms, law),
            _ => new TenderProcedure(new(terms), law),
        };
        List<Procedure> states = [run.Copy()];
        while (states.Count < MaximumSteps && run.Advance())
        {
            states.Add(run.Copy());
        }

        (Name, States, _usualAlerts) = (name, states, [.. run.Alerts()]);
    }

    public string Name { get; }

    /// <summary>The states of the honest run. Copy one before changing it.</summary>
    public IReadOnlyList<Procedure> States { get; }

    public static Scenario Of(string name, int rules = LawInForce.CurrentRules) =>
        Known.GetOrAdd((name, rules), _ => new(() => new(name, rules))).Value;

    /// <summary>
    /// Plays a sequence to the end. A move that is refused, or whose moment never comes, is left out.
    /// </summary>
    public Procedure Play(Sequence sequence)
    {
        var first = sequence.Moves.FirstOrDefault()?.After;
        var run = (States.FirstOrDefault(state => first is not null && state.HasReached(first)) ?? States[^1]).Copy();
        var deviant = run.Cast.Single(one => one.Name == sequence.Deviant);
        foreach (var move in sequence.Moves.TakeWhile(move => AdvanceUntil(run, () => run.HasReached(move.After))))
        {
            var choices = new Choices(given: move.Values);
            if (move.Command == Move.Silence)
            {
                run.FallSilent(deviant, choices);
            }
            else if (move.Command == Move.Delay)
            {
                run.Delay(deviant, choices);
            }
            else
            {
                run.Deviate(deviant, run.Commands.Single(type => CommandGenerator.NameOf(type) == move.Command),
                    choices);
            }
        }

        return run;
    }

    /// <summary>Lets the honest participants finish, and returns the first violation.</summary>
    public Violation? Judge(Procedure run, bool verifiesArchives)
    {
        Violation? violation = null;
        var error = Record.Exception(() => violation = Finish(run, verifiesArchives));
        return error is null ? violation : new("exception", string.Join(' ', error.ToString().Split('\n').Take(4)));
    }

    private Violation? Finish(Procedure run, bool verifiesArchives)
    {
        AdvanceUntil(run, () => false);
        if (run.Steps.Count >= MaximumSteps)
        {
            return new("endless", $"{run.Steps[^1].By} repeats {run.Steps[^1].Name}");
        }

        var violations = run.Results().Select(one => new OutcomeOracle(run, one.Facts, one.Outcome, _usualAlerts).Check());
        if (violations.FirstOrDefault(one => one is not null) is { } violation)
        {
            return violation;
        }

        // The verifier rightly reports a procedure that has halted as incomplete.
        var failure = verifiesArchives && run.IsFinished ? run.VerifyArchives().FirstOrDefault() : null;
        return failure is null ? null : new("archive", failure);
    }

    private static bool AdvanceUntil(Procedure run, Func<bool> isReached)
    {
        while (!isReached())
        {
            if (run.Steps.Count >= MaximumSteps || !run.Advance())
            {
                return false;
            }
        }

        return true;
    }
}
