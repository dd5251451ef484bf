using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>合同对照: one thing that a contract says, beside what the awarded bid says of it.</summary>
/// <param name="Name">As in <see cref="ContractItem"/>, or <see cref="ContractItems.Price"/>.</param>
/// <param name="Bid">Null where the opening list has no such row: then people hold it against documents and bid.</param>
/// <param name="Contract">Null before there is a draft.</param>
/// <param name="Reason">Why it differs, as the tenderee wrote it; null where nobody said that it does.</param>
public sealed record ContractRow(string Name, string Label, string? Bid, string? Contract, string? Reason)
{
    private const string ReservedRow = "sme-reserved";

    /// <summary>Whether the two are not the same by value, to the fen.</summary>
    public bool Differs => Bid is not null && Contract is not null && Bid != Contract;

    /// <summary>All of an awarded lot, the price first, from what is public of it.</summary>
    public static ImmutableArray<ContractRow> Of(Lot lot) =>
        lot is { Terms: not null, Award.Awarded: { } awarded } ? Of(lot, awarded, lot.Award.Signing?.Draft?.Terms) : [];

    /// <summary>The same for terms that are still to be recorded.</summary>
    internal static ImmutableArray<ContractRow> Of(Lot lot, LotAwarded awarded, ContractTerms? terms)
    {
        var items = terms?.Items.ToDictionary(one => one.Name, one => one.Text, StringComparer.Ordinal) ?? [];
        var reasons = (terms?.Differences ?? []).ToDictionary(one => one.Item, one => one.Reason, StringComparer.Ordinal);
        var price = lot.Terms!.OpeningList.Fields.First(field => field.Kind == OpeningListFieldKind.Price);
        var stated = ListOf(lot, awarded.Winner);
        if (lot.Terms.Pricing is { } pricing && pricing.IsRate())
        {
            // After talks, the awarded rate is not that of the opening list.
            stated[Pricing.RateField] = PriceText.Percent(pricing, awarded.Price);
        }

        return
        [
            Row(ContractItems.Price, "合同价（元）", awarded.Price.ToString(), terms?.Price.ToString()),
            .. Consortia.InContract(lot, awarded.Winner) is { } members
                ? [Row(Consortia.ContractRow, "联合体成员", members, items.GetValueOrDefault(Consortia.ContractRow))] : ImmutableArray<ContractRow>.Empty,
            .. lot.Terms.Reservation is { } reserved
                ? [Row(ReservedRow, "预留合同", $"{reserved.Name}预留合同", items.GetValueOrDefault(ReservedRow))]
                : ImmutableArray<ContractRow>.Empty,
            .. from field in lot.Terms.OpeningList.Fields
               where field != price
               select Row(field.Name, field.Label, stated.GetValueOrDefault(field.Name), items.GetValueOrDefault(field.Name)),
            .. from item in ContractItems.All
               where lot.Terms.OpeningList.Fields.All(field => field.Name != item.Name) && (terms is null || ContractItems.IsNeeded(item.Name) || items.ContainsKey(item.Name))
               select Row(item.Name, item.Label, null, items.GetValueOrDefault(item.Name)),
        ];

        ContractRow Row(string name, string label, string? bid, string? contract) => new(name, label, bid, contract, reasons.GetValueOrDefault(name));
    }

    /// <summary>What the winner stated in its opening list, as it was read out; nothing where it was not read to everybody.</summary>
    private static Dictionary<string, string> ListOf(Lot lot, PartyId winner) =>
        lot.Award.Determined is not null ? [] : lot.Opening?.Verdicts?.Verdicts.FirstOrDefault(verdict => verdict.Bidder == winner)?.OpeningList is { } list
            ? OpeningListForm.ReadOut(lot.Terms!.OpeningList, list).ToDictionary(field => field.Name, field => field.Value, StringComparer.Ordinal)
            : [];
}
