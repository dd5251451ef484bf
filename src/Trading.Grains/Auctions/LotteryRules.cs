using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Draws;

namespace Trading.Grains.Auctions;

/// <summary>
/// The rules of the lottery (摇号) that picks an auction's winner among the bidders that opted in. The random result
/// comes from a commit-and-reveal protocol with three rounds. Works tenders may not use a lottery (发改法规规〔2022〕1117号).
/// </summary>
internal static class LotteryRules
{
    public static Decision<AuctionEvent> Step(Auction state, CommandEnvelope<AuctionCommand> act, DrawCommand step)
    {
        var round = new DrawRoundCommandContext(state.Lottery, state.LotteryId, act.Actor, act.ReceivedAt) { Rules = act.Law?.Rules };
        Decision<RoundEvent>? decision = step switch
        {
            CommitSecret c =>
                DrawRoundRules.Commit(
                    round,
                    new DrawRoundCommitment(c.Statement, c.Certificate, c.EncryptionCertificate),
                    parties => RecordOf(state, parties)),
            HandInEnvelope c => DrawRoundRules.SubmitEnvelope(round, c.Statement),
            RevealSecret c => DrawRoundRules.Reveal(round, c.Reveal),
            RecoverSecret c => DrawRoundRules.Recover(round, c.Party, c.Share),
            _ => null,
        };
        if (decision is not Decision<RoundEvent>.Accepted accepted)
        {
            return decision is Decision<RoundEvent>.Refused refused ? refused.Refusal : AuctionRefusal.NoStepOfALottery;
        }

        var events = accepted.Events.Select(AuctionEvent (one) => new LotteryMoved(one) { At = act.ReceivedAt, By = act.Actor }).ToImmutableArray();
        var after = accepted.Events.Aggregate(state.Lottery, DrawRounds.Evolve);
        return after.IsDone ? events.Add(CreateDrawnEvent(state, act, after)) : events;
    }

    /// <summary>Builds the public pool of bidder numbers, so that anyone can reproduce it.</summary>
    public static PoolSnapshot PoolOf(Auction state) => PublicPool.Of(state.Contenders.Select(number => number.ToString(CultureInfo.InvariantCulture)));

    private static LotDrawn CreateDrawnEvent(Auction state, CommandEnvelope<AuctionCommand> act, DrawRounds rounds)
    {
        var record = DrawRecord.Parse(rounds.Record!);
        var index = DrawCore.Draw(record, rounds.Secrets).Indices[0];
        return new LotDrawn(DrawCore.Seed(record, rounds.Secrets), int.Parse(PoolOf(state).Entries[index].Entry, CultureInfo.InvariantCulture))
        {
            At = act.ReceivedAt, By = act.Actor,
        };
    }

    private static DrawRecord RecordOf(Auction state, ImmutableArray<DrawParty> parties)
    {
        var pool = PoolOf(state);
        return new DrawRecord(state.LotteryId, state.Id.Value, pool.Size, pool.Root, Take: 1, Reserve: 0, parties);
    }
}
