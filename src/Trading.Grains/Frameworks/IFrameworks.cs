using System.Collections.Immutable;

namespace Trading.Grains.Frameworks;

/// <summary>All framework agreements of this installation, kept up to date without asking a grain.</summary>
public interface IFrameworks
{
    /// <summary>The last begun first; each may be a moment behind its journal.</summary>
    IEnumerable<Framework> All { get; }

    /// <summary>With every act that was answered before it is asked for; null where there is no such agreement.</summary>
    ValueTask<FrameworkBook?> Find(FrameworkId framework, CancellationToken cancellation = default);
}

/// <summary>An agreement with all call-offs that it ever had, for whoever shows it. No rule needs them.</summary>
/// <param name="CallOffs">Each as its own last event left it; number 1 first.</param>
public sealed record FrameworkBook(Framework Framework, ImmutableList<CallOff> CallOffs)
{
    public static FrameworkBook Empty(FrameworkId id) => new(new Framework(id), []);

    /// <summary>Null where there is none of that number.</summary>
    public CallOff? Find(int number) => Framework.Open.GetValueOrDefault(number) ?? (number >= 1 && number <= CallOffs.Count ? CallOffs[number - 1] : null);

    public FrameworkBook After(FrameworkEvent @event) => new(
        FrameworkRules.Evolve(Framework, @event),
        @event is not CallOffEvent one || one.Change(Framework.Open.GetValueOrDefault(one.Number)) is not { } after ? CallOffs
        : one.Number > CallOffs.Count ? CallOffs.Add(after)
        : CallOffs.SetItem(one.Number - 1, after));
}
