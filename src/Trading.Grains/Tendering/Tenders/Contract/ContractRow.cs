using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>One contract term, compared with the winning bid (合同对照).</summary>
/// <param name="Name">
/// The term's name: the name of a <see cref="ContractItem"/>, or <see cref="StandardContractTerms.Price"/>.
/// </param>
/// <param name="Bid">
/// The term's value in the winning bid. Null if the bid's opening list does not state it, in which case it must be
/// compared manually.
/// </param>
/// <param name="Contract">The term's value in the contract draft; null until there is a draft.</param>
/// <param name="Reason">The tenderee's reason for a difference; null if none was declared.</param>
public sealed record ContractRow(string Name, string Label, string? Bid, string? Contract, string? Reason)
{
    private const string ReservedRow = "sme-reserved";

    /// <summary>
    /// Whether the contract's value differs from the bid's. Amounts are compared exactly, to the fen (0.01 yuan).
    /// </summary>
    public bool Differs => Bid is not null && Contract is not null && Bid != Contract;

    /// <summary>
    /// Compares an awarded lot's contract draft with the winning bid, using only public data. Returns one row per term,
    /// with the price first.
    /// </summary>
    public static ImmutableArray<ContractRow> Of(Lot lot) =>
        lot is { Terms: not null, Award.Awarded: { } awarded } ? Of(lot, awarded, lot.Award.Signing?.Draft?.Terms) : [];

    /// <summary>
    /// Compares the given contract terms, which may not be recorded yet, with the winning bid. Returns one row per
    /// term.
    /// </summary>
    internal static ImmutableArray<ContractRow> Of(Lot lot, LotAwarded awarded, ContractTerms? terms)
    {
        var items = terms?.Items.ToDictionary(one => one.Name, one => one.Text, StringComparer.Ordinal) ?? [];
        var reasons = (terms?.Differences ?? []).ToDictionary(one => one.Item, one => one.Reason, StringComparer.Ordinal);
        var price = lot.Terms!.OpeningList.Fields.First(field => field.Kind == OpeningListFieldKind.Price);
        var stated = OpeningListOf(lot, awarded.Winner);
        if (lot.Terms.Pricing is { } pricing && pricing.IsRate())
        {
            // Use the awarded rate, because negotiations may have changed the rate that the bidder stated in its
            // opening list.
            stated[Pricing.RateField] = BidPriceFormatter.Percent(pricing, awarded.Price);
        }

        return
        [
            Row(StandardContractTerms.Price, "合同价（元）", awarded.Price.ToString(), terms?.Price.ToString()),
            .. ConsortiumMembership.FormatForContract(lot, awarded.Winner) is { } members
                ? [
                    Row(
                        ConsortiumMembership.ContractRow,
                        "联合体成员",
                        members,
                        items.GetValueOrDefault(ConsortiumMembership.ContractRow))
                ]
                : ImmutableArray<ContractRow>.Empty,
            .. lot.Terms.Reservation is { } reserved
                ? [Row(ReservedRow, "预留合同", $"{reserved.Name}预留合同", items.GetValueOrDefault(ReservedRow))]
                : ImmutableArray<ContractRow>.Empty,
            .. from field in lot.Terms.OpeningList.Fields
               where field != price
               select Row(field.Name, field.Label, stated.GetValueOrDefault(field.Name), items.GetValueOrDefault(field.Name)),
            .. from item in StandardContractTerms.All
               where lot.Terms.OpeningList.Fields.All(field => field.Name != item.Name)
                   && (terms is null || StandardContractTerms.IsNeeded(item.Name) || items.ContainsKey(item.Name))
               select Row(item.Name, item.Label, null, items.GetValueOrDefault(item.Name)),
        ];

        ContractRow Row(string name, string label, string? bid, string? contract) => new(name, label, bid, contract, reasons.GetValueOrDefault(name));
    }

    /// <summary>
    /// Returns the values that were read out from the winner's bid at the bid opening, by field name. Empty if the
    /// opening was not public.
    /// </summary>
    private static Dictionary<string, string> OpeningListOf(Lot lot, PartyId winner) =>
        lot.Award.Determined is not null ? [] : lot.Opening?.Verdicts?.Verdicts.FirstOrDefault(verdict => verdict.Bidder == winner)?.OpeningList is { } list
            ? OpeningListReader.ReadOut(lot.Terms!.OpeningList, list).ToDictionary(field => field.Name, field => field.Value, StringComparer.Ordinal)
            : [];
}
