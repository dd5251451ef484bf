using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>A company named in a consortium agreement.</summary>
/// <param name="Share">The company's share of the contract, in whole percent.</param>
/// <param name="HasSigned">
/// Whether the company signed the agreement with a valid certificate. A company that did not is not counted as a
/// member.
/// </param>
public sealed record ConsortiumMember(PartyId Party, string Name, int Share, string Work, bool HasSigned);

/// <summary>The consortium (联合体) behind an opened bid.</summary>
/// <param name="Members">The consortium's members. The first is the lead member, which is also the bidder.</param>
public sealed record OpenedConsortium(PartyId Bidder, ImmutableArray<ConsortiumMember> Members);

/// <summary>
/// Finds the companies that take part in each opened bid of a lot: the bidder and any consortium partners.
/// </summary>
public static class ConsortiumMembership
{
    /// <summary>
    /// The name of the contract term that lists the winning consortium's members. Fields of the bid summary form also
    /// become contract terms, but none of them can have this name.
    /// </summary>
    public const string ContractRow = "consortium-members";

    /// <summary>
    /// Returns the bidder, then the other signers of its agreement in the agreement's order. Returns only the bidder if
    /// it is not a consortium, or before the opening.
    /// </summary>
    public static ImmutableArray<PartyId> MembersOf(Lot lot, PartyId bidder) => [bidder, .. PartnersIn(Of(lot, bidder))];

    /// <summary>Returns the consortium's members other than the bidder.</summary>
    public static ImmutableArray<PartyId> PartnersOf(Lot lot, PartyId bidder) => [.. PartnersIn(Of(lot, bidder))];

    /// <summary>Returns every company behind an active bid. Their employees cannot sit on the committee.</summary>
    public static IEnumerable<PartyId> Companies(Lot lot) => lot.LiveBids.SelectMany(bid => MembersOf(lot, bid.Bidder));

    /// <summary>
    /// Returns the consortium that submitted a bid; null for a sole bidder. If the opening results are not disclosed,
    /// only the winner's consortium is available, from the published result.
    /// </summary>
    public static OpenedConsortium? Of(Lot lot, PartyId bidder) =>
        (FirstOpeningResults(lot)?.Consortia ?? []).FirstOrDefault(one => one.Bidder == bidder)
        ?? (lot.Award.Published?.Consortium is { } won && won.Bidder == bidder ? won : null);

    /// <summary>Returns the reason why a bid is invalid under the consortium rules, or null.</summary>
    public static InvalidBid? InvalidityOf(Lot lot, PartyId bidder) => (FirstOpeningResults(lot)?.Invalid ?? []).FirstOrDefault(one => one.Bidder == bidder);

    /// <summary>
    /// Converts the bids that are invalid under the consortium rules into rejections for the result and the report.
    /// These rejections have no committee votes.
    /// </summary>
    internal static IEnumerable<Rejection> Rejections(Lot lot) =>
        from one in FirstOpeningResults(lot)?.Invalid ?? []
        select new Rejection(one.Bidder, [new RejectionGround(ConsortiumRules.Ground, one.Article, [], [], [one.Chinese])]);

    /// <summary>Formats the members for the contract; returns null for a sole bidder.</summary>
    internal static string? FormatForContract(Lot lot, PartyId winner)
    {
        if (Of(lot, winner) is not { } consortium)
        {
            return null;
        }

        return Lines(one => one.Name) is var named && EnquiryRules.IsValidText(named) ? named : Lines(_ => "");

        string Lines(Func<ConsortiumMember, string> name) => string.Join('；', consortium.Members.Select(one => string.Create(
            CultureInfo.InvariantCulture, $"{name(one)}（{one.Party}{(one.Party == winner ? "，牵头人" : "")}）{one.Share}%")));
    }

    /// <summary>
    /// Removes consortium details from the view of a bid opening that is not public. The staff who run that opening may
    /// not see them; only the evaluation panel may.
    /// </summary>
    internal static OpeningView Hide(OpeningView view) => view with { Rows = [.. view.Rows.Select(row => row with { Members = null, Invalid = null })] };

    internal static IEnumerable<PartyId> PartnersIn(OpenedConsortium? consortium) =>
        consortium?.Members.Skip(1).Where(one => one.HasSigned).Select(one => one.Party) ?? [];

    private static BidsOpened? FirstOpeningResults(Lot lot) => (lot.FirstOpening ?? lot.Opening)?.Verdicts;
}
