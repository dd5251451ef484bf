using System.Collections.Immutable;
using Trading.Grains.Cards;
using Trading.Grains.Collusion;
using Trading.Grains.Evaluations;
using Trading.Grains.Findings;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Application.Tendering.Evaluations;

/// <summary>Reads a member's <see cref="ExternalFlags"/> for the page, the API and the rules.</summary>
public sealed class ReviewFlagReader(IGrainFactory grains, ICards cards)
{
    /// <summary>Completes the room's matrix for display. The index may lag, because signing reads the flags again.</summary>
    public async Task<EvaluationView> AddTo(TenderId tender, EvaluationView room, IOpenedLots lots) =>
        room.Matrix is { } matrix && await Read(tender, room, lots.Find(tender, room.Lot)?.Signs ?? []) is { } flags
            ? room with { Matrix = flags.AddTo(matrix) }
            : room;

    /// <summary>Returns null if no bid of the room's matrix is flagged.</summary>
    internal async Task<ExternalFlags?> Read(TenderId tender, EvaluationView room, ImmutableArray<CollusionSign> signs)
    {
        var bidders = room.Matrix!.Bidders;
        var deposits = await grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(tender, room.Lot)).Report(bidders);
        var withClues = new List<CheckedSign>();
        foreach (var sign in signs)
        {
            withClues.Add(new(sign, await cards.Find(sign.Card, CancellationToken.None)));
        }

        var suspected = CommitteeHints.SignsIn(room, Role.Expert, withClues).SelectMany(shown => shown.Sign.Sign.Bidders);
        var flags = new ExternalFlags(
            [.. (deposits?.Standings ?? []).Where(one => one.State != DepositState.Valid).Select(one => one.Party)],
            [.. bidders.Intersect(suspected)]);
        return flags is ([], []) ? null : flags;
    }
}
