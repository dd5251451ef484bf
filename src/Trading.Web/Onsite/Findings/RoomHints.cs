using System.Collections.Immutable;
using Trading.Grains.Cards;
using Trading.Grains.Collusion;
using Trading.Grains.Evaluations;
using Trading.Grains.Findings;
using Trading.Grains.Shell;
using Trading.Web.Clearings;
using Trading.Web.Evaluations;
using Trading.Web.Resources;

namespace Trading.Web.Findings;

/// <summary>Supplies the committee's room with statutory signs of collusion, followed by the centre's hints.</summary>
internal sealed class RoomHints(FindingAccess access, IOpenedLots lots, ICards cards, Texts texts) : IRoomHints
{
    public async Task<ImmutableArray<RoomHint>> Of(TenderId tender, EvaluationView room, Role role, CancellationToken cancellation) =>
    [
        .. await Signs(tender, room, role, cancellation),
        .. from hint in await access.Hints(tender, room, role, cancellation)
           select new RoomHint(
               texts.IsEnglish ? hint.Fact.En : hint.Fact.Zh, texts.IsEnglish ? hint.Place.En : hint.Place.Zh, hint.Article, hint.At,
               hint.Page is { } page ? FindingApi.AddressOf(tender, room.Lot, page) : null, hint.IsLowPrice,
               [.. hint.Bidders.Select(one => new RoomHintBidder(one.Bidder, one.Question, one.Asked))]),
    ];

    private async Task<IEnumerable<RoomHint>> Signs(TenderId tender, EvaluationView room, Role role, CancellationToken cancellation) =>
        lots.Find(tender, room.Lot) is not { } lot ? [] :
        from shown in CommitteeHints.SignsIn(room, role, await CheckedSign.Of(lot, cards, cancellation))
        let sign = shown.Sign.Sign
        select new RoomHint(
            sign.FactIn(texts), texts["串通投标迹象与证据"], sign.Article, shown.Sign.Card?.FoundAt ?? lot.OpenedAt, null, false,
            [.. shown.Bidders.Select(one => new RoomHintBidder(one.Bidder, one.Question, one.Asked))])
        {
            IsStatutory = true,
            IsUnverified = shown.Sign.State == SignState.Unverified,
            Evidence = CommitteeHints.ShowsPrices(room) ? SignWords.EvidenceOf(tender, room.Lot, sign.Bidders) : null,
        };
}
