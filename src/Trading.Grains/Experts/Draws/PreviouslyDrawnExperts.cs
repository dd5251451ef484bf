using System.Collections.Immutable;
using Trading.Grains.Experts;
using Trading.Grains.Shell;
using Trading.Proofs.Draws;

namespace Trading.Grains.Draws;

/// <summary>
/// The experts already drawn for a committee. Reserves are included, because they may still become members. Until the
/// drawn list is decrypted, only the system knows who they are.
/// </summary>
/// <param name="Persons">The persons drawn, who cannot be drawn again for this committee.</param>
/// <param name="Employers">The employers already represented, for the one-per-employer rule.</param>
public sealed record PreviouslyDrawnExperts(ImmutableHashSet<PartyId> Persons, ImmutableHashSet<PartyId> Employers)
{
    /// <summary>The empty set, used for a committee's first draw.</summary>
    public static readonly PreviouslyDrawnExperts Nobody = new([], []);

    /// <summary>
    /// Each drawn expert's pool and expert number (专家编号). These still identify an expert whose party id has changed.
    /// </summary>
    public ImmutableHashSet<(string Pool, ExpertNumber Number)> Numbers { get; init; } = [];

    /// <summary>Collects all experts, including reserves, from one draw's list.</summary>
    public static PreviouslyDrawnExperts Of(DrawnNames names, DrawTerms terms)
    {
        var entries = names.Names.Select(name => ExpertEntry.Parse(name.Entry)).ToList();
        return new PreviouslyDrawnExperts([.. entries.Select(entry => entry.Party)], [.. entries.Select(entry => entry.Employer).OfType<PartyId>()])
        {
            Numbers = [.. entries.Select(entry => (entry.LentBy ?? terms.Pool, entry.Number))],
        };
    }

    /// <summary>Whether an earlier draw excludes this expert.</summary>
    public bool Has(ExpertEntry entry, DrawTerms terms) =>
        Has(entry.Party, entry.LentBy ?? terms.Pool, entry.Number)
        || terms.OnePerEmployer == true && entry.Employer is { } employer && Employers.Contains(employer);

    /// <summary>Returns the union with another draw's experts.</summary>
    public PreviouslyDrawnExperts With(PreviouslyDrawnExperts other) =>
        new(Persons.Union(other.Persons), Employers.Union(other.Employers)) { Numbers = Numbers.Union(other.Numbers) };

    /// <summary>
    /// Whether an expert was already drawn, matching either by party id or by pool and expert number.
    /// </summary>
    internal bool Has(PartyId person, string pool, ExpertNumber number) => Persons.Contains(person) || Numbers.Contains((pool, number));
}
