using System.Globalization;
using Trading.Evaluation;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Draws;

namespace Trading.Grains.Tenders;

/// <summary>
/// Runs the rounds of a public draw and derives its result: a coefficient (抽取系数), the order of tied bids (并列抽取) or the
/// invited suppliers (抽取受邀供应商).
/// </summary>
internal static class LotDrawRules
{
    /// <summary>The number of voided draws after which only the supervisor may start another.</summary>
    public const int MaximumVoids = 2;

    /// <summary>Returns the lot's pending draw, or null.</summary>
    public static LotDraw? Of(Tender tender, Lot lot)
    {
        if (lot.Stage == LotStage.Opened && OpeningConfirmationRules.NeedsDraw(lot))
        {
            return OpeningConfirmationRules.DrawOf(lot);
        }

        if (TieRules.NeedsDraw(tender, lot))
        {
            return lot.Award.Draw;
        }

        if (lot.Invitation.AwaitsDraw())
        {
            return lot.Invitation.Draw;
        }

        return null;
    }

    /// <summary>
    /// Returns the public list of entries to draw from: the published coefficients, the tied bidders or the positions
    /// in the list of invitees. A draw that orders bids for blind scoring has just one entry, the hash commitment to
    /// the keys that order the bids.
    /// </summary>
    public static PoolSnapshot PoolOf(Lot lot, LotDraw draw) => PublicPool.Of(draw switch
    {
        TieDraw => TieRules.PoolOf(lot),
        InviteeDraw => InvitationRules.PoolOf(lot),
        OrderDraw => [lot.BlindKeys!.Commitment.ToString()],
        _ => lot.Terms!.Coefficients.Select(coefficient => coefficient.ToString()),
    });

    public static Decision<TenderEvent> DecideStep(LotCommandContext act, Func<DrawRoundCommandContext, LotDraw, Decision<RoundEvent>> decide)
    {
        if (Of(act.Tender, act.Lot) is not { } draw)
        {
            return act.Lot.Stage == LotStage.Registered ? TenderRefusal.WrongStage.With("stage", LotStage.Registered) : TenderRefusal.DrawNotNeeded;
        }

        var decision = decide(
            new DrawRoundCommandContext(
                draw.Rounds, draw.IdOf(act.Tender.Id, act.Id), act.Actor, act.At) { Rules = act.Tender.Law.Rules },
            draw);
        var after = decision is Decision<RoundEvent>.Accepted accepted ? accepted.Events.Aggregate(draw.Rounds, DrawRounds.Evolve) : draw.Rounds;
        var events = decision.Select(step => LotDraw.EventOf(act.Id, step));
        return after.IsDone && events is Decision<TenderEvent>.Accepted steps ? steps.Events.Add(CreateResultEvent(act, draw, after)) : events;
    }

    private static LotEvent CreateResultEvent(LotCommandContext act, LotDraw draw, DrawRounds rounds)
    {
        var record = DrawRecord.Parse(rounds.Record!);
        var seed = DrawCore.Seed(record, rounds.Secrets);
        var indices = DrawCore.Draw(record, rounds.Secrets).Indices;
        var pool = PoolOf(act.Lot, draw).Entries;
        return draw switch
        {
            InviteeDraw => new InviteesDrawn(
                act.Id, seed, [.. indices.Select(index => int.Parse(pool[index].Entry, CultureInfo.InvariantCulture))])
            {
                At = act.At, By = act.Actor,
            },
            OrderDraw => new BlindSeedDrawn(act.Id, seed) { At = act.At, By = act.Actor },
            TieDraw => new TiesDrawn(act.Id, seed, [.. indices.Select(index => new PartyId(pool[index].Entry))])
            {
                At = act.At, By = act.Actor,
            },
            _ => new CoefficientDrawn(act.Id, seed, indices[0], Rational.Parse(pool[indices[0]].Entry))
            {
                At = act.At, By = act.Actor, Values = BenchmarkDrawInputs.ValuesOf(act.Lot, seed),
            },
        };
    }
}
