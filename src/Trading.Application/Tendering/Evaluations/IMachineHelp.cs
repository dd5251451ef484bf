using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Application.Tendering.Evaluations;

/// <summary>Which help by a model a committee had. It stands after the report, and is no part of what members sign.</summary>
public interface IMachineHelp
{
    /// <summary>Whether the centre has connected a model.</summary>
    bool IsOn { get; }

    /// <param name="formed">When the committee was named.</param>
    /// <param name="until">What came later belongs to another report; null where there is no end yet.</param>
    Task<ImmutableArray<HelpUsed>> UsedBy(TenderId tender, LotId lot, DateTimeOffset formed, DateTimeOffset? until);
}

/// <param name="Chinese">What the use is called.</param>
/// <param name="Shown">Answers that were shown.</param>
/// <param name="Hidden">Answers that were not.</param>
/// <param name="Dropped">Quotes that were not on their pages.</param>
public sealed record HelpUsed(string Chinese, string English, string Model, string Version, string Template, int Shown, int Hidden, int Dropped);
