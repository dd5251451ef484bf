namespace Trading.Grains.Tenders;

/// <summary>Marks a step after bidding that cannot be taken back, and that a proven loss therefore holds.</summary>
internal interface IHeldByLoss;
