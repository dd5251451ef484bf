using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Tenders;

namespace Trading.Grains.Drafts;

/// <summary>
/// Checks that a draft's own terms stop no valid bid: a sample bid at each lot's ceiling goes through the parser that
/// reads opening lists at the opening.
/// </summary>
public static class DraftSampleBidChecks
{
    private const string Id = "sample_bid";
    private const string LimitId = "price_limit";

    /// <summary>Whether this check failed because a lot would not accept its sample bid.</summary>
    public static bool IsFailure(DraftCheck check) =>
        check.Outcome == CheckOutcome.Failed && check.Id.StartsWith($"{Id}/", StringComparison.Ordinal);

    /// <summary>Whether this check asks the author to clear a limit in the given field.</summary>
    public static bool IsAboutLimit(DraftCheck check, string field) =>
        check.Id.Split('/')[0] is Id or LimitId && check.Fields.Contains(field);

    internal static IEnumerable<DraftCheck> Of(Draft draft, DraftContent content) => content.Documents.Lots
        .Where(terms => terms.Ceiling > Money.Zero && content.Faults.All(fault => fault.Field != FieldOf(terms)))
        .Select(terms => CheckSample(draft, terms) ?? DescribePriceLimit(draft, terms))
        .OfType<DraftCheck>();

    private static DraftCheck? CheckSample(Draft draft, LotTerms terms)
    {
        if (FaultOf(terms) is not { } fault)
        {
            return null;
        }

        // The opening list cannot change once bids are accepted, so a fault that is already published must not block an
        // amendment, such as a postponement.
        var published = draft.Started!.Basis?.Documents.Lots.FirstOrDefault(one => one.Lot == terms.Lot);
        var isPublishedFault = published is not null && FaultOf(published) == fault && terms.Ceiling <= published.Ceiling;
        var label = terms.OpeningList.Fields.FirstOrDefault(field => field.Name == fault)?.Label ?? fault;
        return new DraftCheck(
            $"{Id}/{terms.Lot}", [FieldOf(terms)], isPublishedFault ? CheckOutcome.Note : CheckOutcome.Failed,
            $"按最高限价 {terms.Ceiling} 元报价的投标通不过开标一览表“{label}”一栏。请清空或者提高该栏的上限。",
            $"A bid at the ceiling of {terms.Ceiling} yuan fails the row “{label}” of the opening list. "
            + "Clear or raise that row's limit.");
    }

    /// <summary>Names a price limit before it is published, because older templates set one without asking.</summary>
    private static DraftCheck? DescribePriceLimit(Draft draft, LotTerms terms)
    {
        var price = terms.OpeningList.Fields.FirstOrDefault(field => field.Kind == OpeningListFieldKind.Price);
        if (draft.Kind != DraftKind.Notice || price is not { Maximum: < Money.MaxFen })
        {
            return null;
        }

        var limit = new Money(price.Maximum);
        return new DraftCheck(
            $"{LimitId}/{terms.Lot}", [FieldOf(terms)], CheckOutcome.Note,
            $"开标一览表给“{price.Label}”另设了上限 {limit} 元，更高的报价无法递交。不需要的，请清空该栏的上限。",
            $"The opening list limits “{price.Label}” to {limit} yuan, so no higher price can be submitted. "
            + "Clear that row's limit unless you need it.");
    }

    private static string? FaultOf(LotTerms terms)
    {
        var sample = terms.OpeningList.Fields.DistinctBy(field => field.Name).ToDictionary(
            field => field.Name,
            field => field.Kind switch
            {
                OpeningListFieldKind.Price => terms.Ceiling.Fen,
                OpeningListFieldKind.Integer => 1,
                _ => (object)"1",
            });
        return OpeningListJsonParser.Read(terms.OpeningList, JsonSerializer.SerializeToUtf8Bytes(sample)).Fault;
    }

    private static string FieldOf(LotTerms terms) => DraftFields.Of(terms.Lot.Value, OpeningListFieldMapper.Field);
}
