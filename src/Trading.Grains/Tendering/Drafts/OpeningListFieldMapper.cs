using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Tenders;
using Trading.Grains.Typing;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Drafts;

/// <summary>
/// Converts the fields of a lot's opening list (the bid summary form) to and from rows of <c>code|label|kind|limit</c>.
/// The code and the limit are optional.
/// </summary>
internal static class OpeningListFieldMapper
{
    public const string Field = "list";

    public static readonly OpeningListField Brand = new(SameBrandRules.BrandField, "核心产品品牌", OpeningListFieldKind.Text, 64);

    private static readonly (string Word, OpeningListFieldKind Kind, long Usual)[] Kinds =
        [
            ("price", OpeningListFieldKind.Price, Money.MaxFen),
            ("integer", OpeningListFieldKind.Integer, 1_000_000_000),
            ("text", OpeningListFieldKind.Text, 200)
        ];

    public static OpeningListSchema Read(DraftFieldReader reader, string field, bool isPriced)
    {
        var rows = reader.Rows(field);
        if (rows.IsEmpty)
        {
            return reader.AddMissingError(field, new OpeningListSchema([]));
        }

        var list = ImmutableArray.CreateBuilder<OpeningListField>();
        foreach (var row in rows)
        {
            if (row is not [var code, { Length: > 0 } label, var kind, var maximum]
                || Kinds.FirstOrDefault(one => one.Word == kind) is not { Word: not null } known
                || (maximum.Length == 0 ? known.Usual : MaximumOf(known.Kind, maximum)) is not { } limit)
            {
                return reader.AddError(
                    field,
                    "开标一览表每行须有名称和类型；上限只写数字，可以不填。",
                    "Each row of the opening list needs a label, a type and optionally a numeric limit.",
                    new OpeningListSchema([]));
            }

            list.Add(
                new OpeningListField(code.Length > 0 ? code : CodeOf(label, known.Kind), label, known.Kind, limit));
        }

        var schema = new OpeningListSchema(list.ToImmutable());
        if (OpeningListReader.ErrorOf(schema, isPriced) is null)
        {
            return schema;
        }

        var hasExpectedPriceCount = list.Count(one => one.Kind == OpeningListFieldKind.Price) == (isPriced ? 1 : 0);
        if (hasExpectedPriceCount)
        {
            return reader.AddError(
                field, $"开标一览表最多 {OpeningListReader.MaximumFields} 栏；各栏不得重复，名称不超过 64 字。",
                $"The opening list has at most {OpeningListReader.MaximumFields} unique rows, with labels of up to 64 characters and codes of a-z, 0-9 and _.",
                schema);
        }

        if (isPriced)
        {
            return reader.AddError(field, "开标一览表须有且只有一项报价。", "The opening list must have exactly one price.", schema);
        }

        return reader.AddError(
            field, "资格预审和两阶段招标的第一阶段不得要求报价。", "Applications and proposals must not include a price.", schema);
    }

    /// <summary>
    /// Writes the fields of the bid summary form (opening list) as rows of text. Omits fields that are generated from
    /// the lot's other terms, because parsing adds them back in the same place.
    /// </summary>
    public static string Write(LotTerms terms)
    {
        var own = terms.OpeningList.Fields.Except([.. OptionalTermsValidator.FieldsOf(terms), .. ScoreClaims.FieldsOf(terms)]).ToList();
        var declared = BidderDeclaredValues.MissingOf(terms with { OpeningList = new([]) }).ToList();
        return string.Join('\n', own.SkipLast(own.TakeLast(declared.Count).SequenceEqual(declared) ? declared.Count : 0).Select(Write));
    }

    /// <summary>Returns a draft field's value without the price's limit, if the field is an opening list.</summary>
    public static string WithoutPriceLimit(string field, string value) => !field.EndsWith($"/{Field}", StringComparison.Ordinal)
        ? value
        : string.Join('\n', CellsOf(value).Select(row => string.Join('|', row is [_, _, "price", _] ? [.. row[..3], ""] : row)));

    public static bool OnlyRemovesPriceLimit(string field, string from, string to) =>
        field.EndsWith($"/{Field}", StringComparison.Ordinal)
        && WithoutPriceLimit(field, from) == string.Join('\n', CellsOf(to).Select(row => string.Join('|', row)));

    private static IEnumerable<string[]> CellsOf(string rows) => rows
        .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        .Select(row => row.Split('|', StringSplitOptions.TrimEntries));

    /// <summary>Derives a row's code from its label, so that the code does not change when rows are inserted.</summary>
    private static string CodeOf(string label, OpeningListFieldKind kind) =>
        kind == OpeningListFieldKind.Price ? "price" : label == Brand.Label ? Brand.Name : $"field_{Digest.OfUtf8(label).ToString()[..8]}";

    private static long? MaximumOf(OpeningListFieldKind kind, string text)
    {
        if (kind == OpeningListFieldKind.Price)
        {
            return UserInputParser.TryParseAmount(text, out var amount) && amount > Money.Zero ? amount.Fen : null;
        }

        var digits = text.Replace(",", "", StringComparison.Ordinal);
        if (long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var limit) && limit > 0)
        {
            return limit;
        }

        return null;
    }

    private static string Write(OpeningListField field) =>
        $"{field.Name}|{field.Label}|{Kinds.First(one => one.Kind == field.Kind).Word}|"
        + field switch
        {
            { Kind: OpeningListFieldKind.Price, Maximum: Money.MaxFen } => "",
            { Kind: OpeningListFieldKind.Price } => new Money(field.Maximum).ToString(),
            _ => field.Maximum.ToString(CultureInfo.InvariantCulture),
        };
}
