using System.Collections.Immutable;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// Chooses the values of one command, at random or from a move, and records them by label. Without either, the first
/// option is chosen and optional members are left out.
/// </summary>
internal sealed class Choices(Random? random = null, ImmutableSortedDictionary<string, string>? given = null)
{
    public static readonly ImmutableSortedDictionary<string, string> None =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    public ImmutableSortedDictionary<string, string> Made { get; private set; } =
        given?.GetValueOrDefault(Move.Changed) is { } member ? None.Add(Move.Changed, member) : None;

    /// <summary>Returns random choices for a command that differs from a duty in this member only.</summary>
    public static Choices Changing(string member, Random random) =>
        new(random) { Made = None.Add(Move.Changed, member) };

    public T Pick<T>(string path, params T[] options) => Pick(path, options, LabelOf);

    public T Pick<T>(string path, T[] options, Func<T, string> labelOf)
    {
        var index = given?.GetValueOrDefault(path) is { } label
            ? Math.Max(0, Array.FindIndex(options, option => labelOf(option) == label))
            : random?.Next(options.Length) ?? 0;
        if (index > 0)
        {
            Made = Made.SetItem(path, labelOf(options[index]));
        }

        return options[index];
    }

    /// <summary>Decides whether an optional member gets a value.</summary>
    public bool Includes(string path)
    {
        var isIncluded = given?.ContainsKey(path) ?? random?.Next(2) == 0;
        Made = isIncluded ? Made.SetItem(path, "some") : Made;
        return isIncluded;
    }

    public static string LabelOf<T>(T value) => FormattableString.Invariant($"{value}").Replace(' ', '_');
}
