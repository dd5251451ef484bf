using Trading.Grains.Frameworks;
using Trading.Grains.Shell;

namespace Trading.Client.Messages;

/// <summary>What an organiser says to begin a framework agreement; the centre adds the law in force, and what the tender says.</summary>
/// <param name="Tender">By which a closed one admits; null for an open one.</param>
/// <param name="Centre">Of an open one; null for the first centre.</param>
public sealed record FrameworkNotice(FrameworkTerms Terms, TenderId? Tender = null, CentreId? Centre = null);

/// <summary>Which lot of a later tender brings new entrants for an item, and how their lack hurts.</summary>
public sealed record FrameworkSupplement(LotId Item, string Reason, TenderId Tender, LotId Lot);
