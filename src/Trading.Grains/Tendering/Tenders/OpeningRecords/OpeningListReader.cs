using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Trading.Evaluation;

namespace Trading.Grains.Tenders;

/// <summary>
/// Validates and reads a bid's opening list (开标一览表). The list must have exactly the fields of the schema published in
/// the tender documents.
/// </summary>
public static class OpeningListReader
{
    /// <summary>The maximum number of fields in a list.</summary>
    public const int MaximumFields = 128;

    /// <summary>
    /// Validates a schema's field names, labels, limits and number of price fields. Returns a code or field name for
    /// the first error, or null if the schema is valid.
    /// </summary>
    /// <param name="isPriced">
    /// Whether the schema must have a price field. False for prequalification applications and technical proposals,
    /// which must have none.
    /// </param>
    public static string? ErrorOf(OpeningListSchema? schema, bool isPriced = true)
    {
        if (schema is null || schema.Fields.IsDefaultOrEmpty || schema.Fields.Length > MaximumFields)
        {
            return "fields";
        }

        if (schema.Fields.FirstOrDefault(field => !IsValidField(field)) is { } field)
        {
            return field.Name;
        }

        var hasDuplicateNames = schema.Fields.DistinctBy(one => one.Name).Count() != schema.Fields.Length;
        if (hasDuplicateNames)
        {
            return "names";
        }

        var requiredPriceFields = isPriced ? 1 : 0;
        if (schema.Fields.Count(one => one.Kind == OpeningListFieldKind.Price) != requiredPriceFields)
        {
            return "price";
        }

        return null;
    }

    /// <summary>
    /// Returns the name of the first field that is missing, unknown, of the wrong type or over its limit; null if the
    /// list is valid.
    /// </summary>
    public static string? ErrorOf(OpeningListSchema schema, JsonElement list)
    {
        if (list.ValueKind != JsonValueKind.Object)
        {
            return "object";
        }

        foreach (var field in schema.Fields)
        {
            if (!list.TryGetProperty(field.Name, out var value) || !IsValidValue(field, value))
            {
                return field.Name;
            }
        }

        var unknown = list.EnumerateObject().Where(one => schema.Fields.All(field => field.Name != one.Name)).ToArray();
        return unknown is [var first, ..] ? first.Name
            : list.EnumerateObject().Count() == schema.Fields.Length ? null : "names";
    }

    /// <summary>Returns the list's price; null if the list is invalid or has no price field.</summary>
    public static Money? PriceOf(OpeningListSchema schema, JsonElement list) =>
        ErrorOf(schema, list) is null && schema.Fields.FirstOrDefault(field => field.Kind == OpeningListFieldKind.Price) is { } price
            ? new Money(list.GetProperty(price.Name).GetInt64())
            : null;

    /// <summary>Formats the list's fields for reading out at the bid opening, in the order of the schema.</summary>
    public static ImmutableArray<RowField> ReadOut(OpeningListSchema schema, JsonElement list) =>
        ErrorOf(schema, list) is not null ? [] :
        [
            .. schema.Fields.Select(field => new RowField(field.Name, field.Label, field.Kind switch
            {
                OpeningListFieldKind.Price => new Money(list.GetProperty(field.Name).GetInt64()).ToString(),
                OpeningListFieldKind.Integer => list.GetProperty(field.Name).GetInt64().ToString(CultureInfo.InvariantCulture),
                _ => list.GetProperty(field.Name).GetString()!,
            })),
        ];

    private static bool IsValidField(OpeningListField field) =>
        field.Name is { Length: >= 1 and <= 32 } && field.Name.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '_')
        && !string.IsNullOrWhiteSpace(field.Label) && field.Label.Length <= 64
        && Enum.IsDefined(field.Kind) && field.Maximum is > 0 and <= Money.MaxFen;

    private static bool IsValidValue(OpeningListField field, JsonElement value) => field.Kind switch
    {
        OpeningListFieldKind.Price => IsIntegerInRange(value, 1, field.Maximum),
        OpeningListFieldKind.Integer => IsIntegerInRange(value, 0, field.Maximum),
        _ => value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text && text.Length <= field.Maximum,
    };

    private static bool IsIntegerInRange(JsonElement value, long minimum, long maximum) =>
        value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number) && number >= minimum && number <= maximum;
}
