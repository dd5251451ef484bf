using Trading.Grains.Shell;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>A command that the rules accepted from a participant, or the beginning of its silence.</summary>
/// <param name="Lot">The lot that the command concerned; null outside tenders.</param>
internal sealed record Step(
    Participant By, string Name, object? Command, bool IsDeviation, DateTimeOffset At, LotId? Lot = null);

/// <summary>A command with the lot to whose state, ledger or contract it goes.</summary>
internal sealed record Addressed(object Command, LotId? Lot = null);
