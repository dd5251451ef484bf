using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Typing;

namespace Trading.Grains.Drafts;

/// <summary>A validation error in one field.</summary>
/// <param name="IsMissing">True if the field is empty, which is allowed while editing.</param>
public sealed record DraftFieldError(string Field, string Chinese, string English, bool IsMissing = false);

/// <summary>Parses a draft's fields and collects validation errors.</summary>
/// <param name="initialFields">The fields that the draft began with.</param>
internal sealed class DraftFieldReader(IReadOnlyDictionary<string, string> fields, IReadOnlyDictionary<string, string>? initialFields = null)
{
    private static readonly string[] TimeFormats =
        ["yyyy-MM-dd'T'HH:mm", "yyyy-MM-dd'T'HH:mm:ss", "yyyy-MM-dd'T'HH:mm:ss.fff", "yyyy-MM-dd HH:mm", "yyyy-MM-dd HH:mm:ss"];

    private readonly ImmutableArray<DraftFieldError>.Builder _errors = ImmutableArray.CreateBuilder<DraftFieldError>();

    public ImmutableArray<DraftFieldError> Faults => _errors.ToImmutable();

    public int ErrorCount => _errors.Count;

    public string Raw(string field) => fields.TryGetValue(field, out var value) ? value.Trim() : "";

    /// <summary>
    /// Whether the field had a value when the draft was started. If it did and is now empty, the user cleared it.
    /// </summary>
    public bool HadInitialValue(string field) => initialFields?.ContainsKey(field) == true;

    /// <summary>
    /// Whether any lot had this field when the draft was started. If so, the field also applies to lots added later.
    /// </summary>
    public bool WasInAnyLot(string field) => initialFields?.Keys.Any(name => name.EndsWith($"/{field}", StringComparison.Ordinal)) == true;

    public string Text(string field, int maximumBytes) => ValidateLine(field, Raw(field), maximumBytes);

    /// <summary>Reads a text area whose lines are published as one paragraph.</summary>
    public string Paragraph(string field, int maximumBytes) => ValidateLine(field, Raw(field).Replace('\n', ' '), maximumBytes);

    private string ValidateLine(string field, string value, int maximumBytes)
    {
        return value.Length == 0 ? AddMissingError(field, "")
            : System.Text.Encoding.UTF8.GetByteCount(value) > maximumBytes || value.Contains('\n', StringComparison.Ordinal)
                ? AddError(field, "太长，或分了行。", "The text is too long or has more than one line.", value[..Math.Min(value.Length, maximumBytes / 4)])
            : value;
    }

    public Money Amount(string field, bool mayBeZero = false)
    {
        var value = Raw(field);
        return value.Length == 0 ? AddMissingError(field, Money.Zero)
            : !UserInputParser.TryParseAmount(value, out var amount) || amount < Money.Zero || amount == Money.Zero && !mayBeZero
                ? AddError(field, "请填写金额（元），精确到分，如 12,000,000.00。", "Enter an amount in yuan with at most two decimals, such as 12,000,000.00.", Money.Zero)
            : amount;
    }

    public int Number(string field, int minimum, int maximum, int? whenEmpty = null)
    {
        var value = Raw(field);
        return value.Length == 0 ? whenEmpty ?? AddMissingError(field, minimum)
            : !int.TryParse(
                UserInputParser.ToHalfWidth(value), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                || number < minimum
                || number > maximum
                ? AddError(
                    field,
                    string.Create(CultureInfo.InvariantCulture, $"请填写 {minimum} 到 {maximum} 之间的整数。"),
                    string.Create(CultureInfo.InvariantCulture, $"Enter a whole number from {minimum} to {maximum}."), minimum)
            : number;
    }

    /// <summary>
    /// Reads a field that gives a number of decimal places. If the user cleared the field, the result is the default,
    /// 2. If the field was empty from the start of the draft, the published value is kept, or 2 if there is none.
    /// </summary>
    public int Decimals(string field, int maximum, int? published) => Number(field, 0, maximum, whenEmpty: HadInitialValue(field) ? 2 : published ?? 2);

    /// <summary>
    /// Converts a number of decimal places to a draft field, which <see cref="Decimals"/> reads back. Returns no field
    /// for the default of 2.
    /// </summary>
    public static IEnumerable<(string Field, string Value)> WriteDecimals(string field, int places) =>
        places == 2 ? [] : [(field, places.ToString(CultureInfo.InvariantCulture))];

    public Rational Ratio(string field, Rational whenEmpty)
    {
        var value = Raw(field);
        return value.Length == 0 ? whenEmpty
            : Rational.TryParse(value, out var number) ? number
            : AddError(field, "请填写数字，如 0.5。", "Enter a number, such as 0.5.", whenEmpty);
    }

    /// <summary>Parses a form field as Beijing time.</summary>
    public DateTimeOffset? Time(string field)
    {
        var value = Raw(field);
        return value.Length == 0 ? AddMissingError<DateTimeOffset?>(field, null)
            : DateTime.TryParseExact(value, TimeFormats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) && time.Year is > 1900 and < 9999
                ? new DateTimeOffset(time, BeijingDay.Offset).ToUniversalTime()
            : AddError<DateTimeOffset?>(field, "请填写日期与时间，如 2026-12-20 09:30。", "Enter a date and time, such as 2026-12-20 09:30.", null);
    }

    public T Choice<T>(string field, params ReadOnlySpan<(string Word, T Value)> choices)
    {
        var value = Raw(field);
        foreach (var (word, choice) in choices)
        {
            if (word == value)
            {
                return choice;
            }
        }

        return value.Length == 0
            ? AddMissingError(field, choices[0].Value)
            : AddError(field, "请从列出的各项中选择。", "Choose an option from the list.", choices[0].Value);
    }

    /// <summary>Splits a table into rows at line feeds and into cells at vertical bars.</summary>
    public ImmutableArray<ImmutableArray<string>> Rows(string field) =>
    [
        .. Raw(field).Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(row => row.Split('|').Select(cell => cell.Trim()).ToImmutableArray()),
    ];

    public T AddError<T>(string field, string chinese, string english, T fallback)
    {
        _errors.Add(new DraftFieldError(field, chinese, english));
        return fallback;
    }

    public T AddMissingError<T>(string field, T fallback)
    {
        _errors.Add(new DraftFieldError(field, "尚未填写。", "Not entered yet.", IsMissing: true));
        return fallback;
    }
}
