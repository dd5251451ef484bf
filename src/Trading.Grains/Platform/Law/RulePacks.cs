using System.Collections.Frozen;
using System.Collections.Immutable;

namespace Trading.Grains.Law;

/// <summary>The built-in rule packs, including superseded ones.</summary>
public static class RulePacks
{
    public static ImmutableArray<RulePack> All { get; } = Validate([.. LawJson.ReadAll("packs").Select(RulePack.Parse)]);

    private static readonly FrozenDictionary<string, RulePack> ByVersion = All.ToFrozenDictionary(pack => pack.Version);

    /// <summary>The names of all packs, for messages.</summary>
    public static string Names => string.Join(", ", All.Select(pack => pack.Name).Distinct());

    /// <summary>
    /// Returns the latest pack for a kind and method that is in force on a Beijing date. Returns null if there is none,
    /// for which the caller gives a specific refusal.
    /// </summary>
    /// <param name="rules">The rules revision under which the command is decided.</param>
    public static RulePack? For(
        TransactionKind kind, DateOnly day, int rules = LawInForce.CurrentRules, ProcurementMethod method = ProcurementMethod.OpenTender) =>
        All.Where(pack => pack.Kind == kind && pack.Method == method && pack.Rules <= rules && pack.IsInForceOn(day))
            .MaxBy(pack => (pack.EffectiveFrom, pack.Revision));

    /// <summary>
    /// Returns the latest revision of the named rule pack, or null if this software release has none.
    /// </summary>
    /// <inheritdoc cref="For"/>
    public static RulePack? Find(string? name, int rules = LawInForce.CurrentRules) =>
        All.Where(pack => pack.Name == name && pack.Rules <= rules).MaxBy(pack => pack.Revision);

    /// <summary>
    /// Returns the revision of a tender's rule pack that was used to compute its deadlines. If none have been computed
    /// yet, returns the latest revision.
    /// </summary>
    /// <param name="versions">The pack versions that computed the notice's dates, such as <c>works/2026@1</c>.</param>
    /// <exception cref="ArgumentException">There is no such pack.</exception>
    public static RulePack Of(string name, IEnumerable<string> versions, int rules = LawInForce.CurrentRules)
    {
        foreach (var version in versions)
        {
            if (ByVersion.TryGetValue(version, out var pack) && pack.Name == name)
            {
                return pack;
            }
        }

        return Find(name, rules) ?? throw new ArgumentException($"There is no rule pack {name}; loaded: {Names}.", nameof(name));
    }

    /// <summary>
    /// Checks that only one rule pack takes effect on any given day for each transaction kind and procurement method.
    /// </summary>
    /// <exception cref="FormatException">
    /// Two packs begin on the same day, or a revision is duplicated; the message names them.
    /// </exception>
    internal static ImmutableArray<RulePack> Validate(ImmutableArray<RulePack> packs) =>
        packs.GroupBy(pack => pack.Version).FirstOrDefault(same => same.Count() > 1) is { } twice
            ? throw new FormatException($"The rule pack {twice.Key} is there twice.")
        : packs.GroupBy(pack => (pack.Kind, pack.Method, pack.EffectiveFrom))
            .FirstOrDefault(same => same.Select(pack => pack.Name).Distinct().Count() > 1) is { } day
            ? throw new FormatException(
                $"Two rule packs of one kind begin on {day.Key.EffectiveFrom:yyyy-MM-dd}, {string.Join(" and ", day.Select(pack => pack.Name).Distinct())}: one has to begin on another day.")
        : packs;
}
