using System.Collections.Immutable;
using Trading.Grains.Draws;

namespace Trading.Web.Evaluations;

/// <summary>One more specialty in the form of the conditions.</summary>
/// <param name="Number">By which its fields are told apart; 0 for the row that is copied.</param>
/// <param name="Part">What it says at first; null for nothing.</param>
/// <param name="Lenders">Regions that lend their experts.</param>
internal sealed record DrawPartRow(int Number, DrawPart? Part, ImmutableArray<string> Lenders);
