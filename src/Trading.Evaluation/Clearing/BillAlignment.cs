using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>
/// Matches the rows of a bid's bill of quantities to those of the tender's bill, and gives each pair the same key.
/// Codes alone are not enough for this. Bills exported from pricing software have no codes for unit works, project
/// owners' own layouts have no item codes, and some tenders repeat a code.
/// </summary>
internal static class BillAlignment
{
    /// <summary>Assigns a unique key to each item in the tender's bill whose code is blank or repeated.</summary>
    public static ProjectBill WithItemKeys(ProjectBill tender) => WithUniqueUnitCodes(tender).WithUnits(unit =>
    {
        var counts = unit.Items.CountBy(Identity).ToDictionary();
        var seen = new Dictionary<string, int>(StringComparer.Ordinal);
        return unit with
        {
            Items =
            [
                .. unit.Items.Select(item => Identity(item) is var id && counts[id] > 1
                    ? item with { Key = Numbered(id, seen[id] = seen.GetValueOrDefault(id) + 1) }
                    : item.Code.IsBlank ? item with { Key = id } : item),
            ],
        };
    });

    /// <param name="tender">The result of <see cref="WithItemKeys"/>.</param>
    public static ProjectBill Align(ProjectBill tender, ProjectBill bid, ReaderEdition reader)
    {
        if (tender.Cover.StandardText.IsBlank || bid.Cover.StandardText.IsBlank)
        {
            bid = bid with { Cover = bid.Cover with { Standard = tender.Cover.Standard } };
        }

        bid = tender.IsExported || bid.IsExported ? AlignUnits(tender, WithUniqueUnitCodes(bid)) : bid;
        var wanted = tender.Units.ToDictionary(unit => unit.Code.Text, StringComparer.Ordinal);
        return bid.WithUnits(unit => wanted.TryGetValue(unit.Code.Text, out var own) && own.Items.Any(item => item.Key is not null)
            ? unit with { Items = AlignItems(own.Items, unit.Items, reader) } : unit);
    }

    private static ProjectBill AlignUnits(ProjectBill tender, ProjectBill bid)
    {
        var (unmatched, rest) = (tender.Units.ToList(), bid.Units.ToList());
        var pairs = new Dictionary<string, UnitWorks>(StringComparer.Ordinal);
        Pair(unit => unmatched.Find(one => one.Name.Text == unit.Name.Text || one.Code.Text == unit.Code.Text));
        Pair(unit => unmatched.Find(one => BillEquality.SameText(one.Name, unit.Name)));

        // The bid may have renamed a unit works (a section of the bill). Match each remaining section to the tender's
        // section that shares the most items and quantities with it.
        var holders = unmatched.SelectMany((unit, i) => unit.Items.Select(item => (Item: Signature(item), Unit: i)).Distinct())
            .ToLookup(one => one.Item, one => one.Unit);
        var candidates = unmatched.ToArray();
        Pair(unit => unit.Items.Select(Signature).Distinct().SelectMany(item => holders[item]).CountBy(i => i)
            .OrderByDescending(shared => shared.Value).Select(shared => candidates[shared.Key]).FirstOrDefault(unmatched.Contains));
        Pair(unit => unmatched.FindAll(one => one.Items.IsEmpty == unit.Items.IsEmpty) is [var only] ? only : null);

        var aligned = bid.WithUnits(unit => pairs.TryGetValue(unit.Code.Text, out var own)
            ? unit with { Code = Renamed(unit.Code), Name = own.Name with { At = unit.Name.At } } : unit);
        return WithUniqueUnitCodes(aligned) with
        {
            Sums = [.. bid.Sums.Select(sum => sum.Unit.IsBlank ? sum : sum with { Unit = Renamed(sum.Unit) })],
            Subtotals = [.. bid.Subtotals.Select(sum => sum with { Unit = Renamed(sum.Unit) })],
        };

        BillText Renamed(BillText code) => pairs.TryGetValue(code.Text, out var own) ? own.Code with { At = code.At } : code;

        void Pair(Func<UnitWorks, UnitWorks?> find) =>
            rest.RemoveAll(unit => find(unit) is { } own && unmatched.Remove(own) && pairs.TryAdd(unit.Code.Text, own));

        static (string, decimal?) Signature(BillItem item) => (Identity(item), item.Quantity.Value);
    }

    /// <summary>
    /// Matches the bid's bill items to the tender's. The most similar rows are paired first. Otherwise one missing row
    /// would put all later rows of the same name out of step.
    /// </summary>
    private static ImmutableArray<BillItem> AlignItems(
        ImmutableArray<BillItem> wanted, ImmutableArray<BillItem> found, ReaderEdition reader)
    {
        var items = found.ToArray();
        var unmatched = wanted.Where(item => item.Key is not null).ToList();
        var codes = wanted.Where(item => !item.Code.IsBlank).Select(Identity).ToHashSet(StringComparer.Ordinal);
        Pair(item => (Id(item), BillEquality.Key(item.Name) + BillEquality.Key(item.Feature), item.Quantity.Value));
        if (reader.AllowsOtherWording)
        {
            Pair(item => (
                codes.Contains(Identity(item)) ? Identity(item) : "",
                BillWording.WithoutPunctuation($"{item.Name}|{item.Feature}"), item.Quantity.Value));
        }

        Pair(item => (Id(item), BillEquality.Key(item.Name) + BillEquality.Key(item.Feature), null));
        Pair(item => (Id(item), "", item.Quantity.Value));
        Pair(item => (Id(item), "", null));
        return [.. items];

        // Match an item by name if its code is not in the tender's bill. Bidders' pricing software assigns its own code
        // to an item that had none.
        string Id(BillItem item) => Identity(item) is var id && codes.Contains(id) ? id : BillEquality.Key(item.Name);

        void Pair(Func<BillItem, (string, string, decimal?)> signature)
        {
            var queues = unmatched.GroupBy(signature).ToDictionary(same => same.Key, same => new Queue<BillItem>(same));
            var taken = new HashSet<string?>();
            for (var i = 0; i < items.Length && taken.Count < unmatched.Count; i++)
            {
                if (items[i].Key is null && queues.TryGetValue(signature(items[i]), out var queue) && queue.TryDequeue(out var own))
                {
                    items[i] = items[i] with { Key = own.Key };
                    taken.Add(own.Key);
                }
            }

            unmatched.RemoveAll(item => taken.Contains(item.Key));
        }
    }

    /// <summary>
    /// Makes the codes of the bill's sections (unit works) unique by numbering duplicates. Duplicates can occur when a
    /// section's code is taken from a sheet name.
    /// </summary>
    private static ProjectBill WithUniqueUnitCodes(ProjectBill bill)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        return bill.WithUnits(unit => seen.Add(unit.Code.Text) ? unit : unit with
        {
            Code = unit.Code with { Written = Enumerable.Range(2, seen.Count + 1).Select(n => Numbered(unit.Code.Text, n)).First(seen.Add) },
        });
    }

    private static string Identity(BillItem item) => BillEquality.Key(item.Code.IsBlank ? item.Name : item.Code);

    private static string Numbered(string text, int number) => string.Create(CultureInfo.InvariantCulture, $"{text} #{number}");
}
