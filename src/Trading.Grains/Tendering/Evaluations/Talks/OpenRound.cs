using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>The panel's private message to one supplier.</summary>
public sealed record TalkLetter(PartyId Bidder, string Text);

/// <summary>
/// The chair opens a round, with a separate message to each remaining supplier and one deadline
/// (政府采购非招标采购方式管理办法 第三十一条).
/// </summary>
/// <param name="Until">End of the time to respond, exclusive. It is lengthened if it leaves under 30 working minutes.</param>
[Act("发起一轮谈判", "Starts a negotiation round with a separate message to each remaining supplier and a common deadline.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record OpenRound(LotId Lot, ImmutableArray<TalkLetter> Letters, DateTimeOffset Until) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var malformed = Letters.IsDefault || Letters.Any(letter => !EnquiryRules.IsValidText(letter?.Text))
            ? TenderRefusal.TextMalformed
            : null;
        if (NegotiationRules.CheckChair(act, malformed, EvaluationStage.Talks) is { } early)
        {
            return early;
        }

        var (talks, remaining) = (act.Lot.Evaluation!.Talks!, NegotiationRules.Remaining(act.Tender, act.Lot));
        var refusal = NegotiationRules.CheckNothingPending(act) ?? CheckRound();
        if (refusal is not null)
        {
            return NegotiationRules.Cite(act.Tender, refusal);
        }

        var (until, requested) = BidderDeadlines.Of(act, Until);
        return new RoundOpened(act.Id, talks.Rounds.Length + 1, talks.Changes.Length, Letters, until)
        {
            At = act.At, By = act.Actor, Requested = requested,
        };

        Refusal? CheckRound()
        {
            if (Letters.FirstOrDefault(letter => talks.Out(letter.Bidder) is not null) is { } gone)
            {
                return EvaluationRefusal.SupplierLeft.With("bidder", gone.Bidder);
            }

            var hasOneLetterPerSupplier = Letters.Length == remaining.Length
                && remaining.ToHashSet().SetEquals(Letters.Select(letter => letter.Bidder));
            if (!hasOneLetterPerSupplier)
            {
                return EvaluationRefusal.ChancesUnequal;
            }

            if (talks.Rounds.Length >= RecordLimits.TalkRounds)
            {
                return EvaluationRefusal.TooManyRounds;
            }

            return NegotiationRules.CheckTime(act, Until);
        }
    }
}

/// <summary>The chair opened a negotiation round.</summary>
/// <param name="Changes">The number of requirement changes issued so far.</param>
[Title("发起一轮谈判", "Negotiation round opened")]
[ReplayCheck("talks")]
public sealed record RoundOpened(LotId Lot, int Number, int Changes, ImmutableArray<TalkLetter> Letters, DateTimeOffset Until) : TalkEvent(Lot)
{
    /// <summary>The time that the chair asked for, if it gave too little notice; otherwise null.</summary>
    public DateTimeOffset? Requested { get; init; }

    internal override Talks Evolve(Talks talks) => talks with { Rounds = talks.Rounds.Add(new TalkRound(this, [])) };

    internal override TenderCommand ToCommand(IReplayContext replay) => new OpenRound(Lot, Letters, Requested ?? Until);
}
