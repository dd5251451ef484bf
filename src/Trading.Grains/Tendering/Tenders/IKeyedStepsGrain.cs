using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>A tender's automatic steps that need a session key and have no set time.</summary>
internal interface IKeyedStepsGrain : IGrainWithStringKey
{
    [AlwaysInterleave]
    Task<ImmutableArray<KeyedStep>> AwaitedKeyedSteps();
}

/// <summary>A lot in which everybody has acted, and the server must decrypt the bids or reveal the score sheets.</summary>
internal sealed record KeyedStep(LotId Lot, bool RevealsSheets);
