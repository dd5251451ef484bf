using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>A company as the agreement of its consortium names it.</summary>
/// <param name="Share">Of the contract's sum, in whole percent.</param>
/// <param name="HasSigned">Whether the agreement carries its signature, by a certificate that counts. Else it is named, and no member.</param>
public sealed record ConsortiumMember(PartyId Party, string Name, int Share, string Work, bool HasSigned);

/// <summary>联合体 as its bid showed it.</summary>
/// <param name="Members">The leader first, who is the bidder.</param>
public sealed record OpenedConsortium(PartyId Bidder, ImmutableArray<ConsortiumMember> Members);

/// <summary>Who stands behind the bids of a lot, once they are opened.</summary>
public static class Consortia
{
    /// <summary>The row of a contract that names the winner's members; no field of an opening list can have this name.</summary>
    public const string ContractRow = "consortium-members";

    /// <summary>
    /// The companies behind a bid: its bidder first, then who signed its agreement, in the agreement's order. The bidder alone where it is no consortium,
    /// and before the opening.
    /// </summary>
    public static ImmutableArray<PartyId> MembersOf(Lot lot, PartyId bidder) => [bidder, .. PartnersIn(Of(lot, bidder))];

    /// <summary>The same without the bidder.</summary>
    public static ImmutableArray<PartyId> PartnersOf(Lot lot, PartyId bidder) => [.. PartnersIn(Of(lot, bidder))];

    /// <summary>Every company behind a live bid: whoever works for one of them sits on no committee.</summary>
    public static IEnumerable<PartyId> Companies(Lot lot) => lot.LiveBids.SelectMany(bid => MembersOf(lot, bid.Bidder));

    /// <summary>A bid's consortium, from the opening; where that is withheld, the winner's from the result. Null where it bids alone.</summary>
    public static OpenedConsortium? Of(Lot lot, PartyId bidder) =>
        (First(lot)?.Consortia ?? []).FirstOrDefault(one => one.Bidder == bidder)
        ?? (lot.Award.Published?.Consortium is { } won && won.Bidder == bidder ? won : null);

    /// <summary>Why a bid is invalid by the law of consortia; null where it is not.</summary>
    public static InvalidBid? FaultOf(Lot lot, PartyId bidder) => (First(lot)?.Invalid ?? []).FirstOrDefault(one => one.Bidder == bidder);

    /// <summary>The invalid bids as result and report have them: nobody voted.</summary>
    internal static IEnumerable<Rejection> Rejections(Lot lot) =>
        from one in First(lot)?.Invalid ?? []
        select new Rejection(one.Bidder, [new RejectionGround(ConsortiumRules.Ground, one.Article, [], [], [one.Chinese])]);

    /// <summary>The members as a contract says them; null of who bids alone.</summary>
    internal static string? InContract(Lot lot, PartyId winner)
    {
        if (Of(lot, winner) is not { } consortium)
        {
            return null;
        }

        return Lines(one => one.Name) is var named && EnquiryRules.IsText(named) ? named : Lines(_ => "");

        string Lines(Func<ConsortiumMember, string> name) => string.Join('；', consortium.Members.Select(one => string.Create(
            CultureInfo.InvariantCulture, $"{name(one)}（{one.Party}{(one.Party == winner ? "，牵头人" : "")}）{one.Share}%")));
    }

    /// <summary>An opening that is not public as those see it who conduct it: who bids with whom is for the group.</summary>
    internal static OpeningView Hide(OpeningView view) => view with { Rows = [.. view.Rows.Select(row => row with { Members = null, Invalid = null })] };

    internal static IEnumerable<PartyId> PartnersIn(OpenedConsortium? consortium) => consortium?.Members.Skip(1).Where(one => one.HasSigned).Select(one => one.Party) ?? [];

    private static BidsOpened? First(Lot lot) => (lot.FirstOpening ?? lot.Opening)?.Verdicts;
}
