using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Typing;
using Trading.Proofs.Primitives;

namespace Trading.Web.Supervision.Audit;

/// <summary>
/// An audit search as entered, so that no input is lost on a validation error. Times are Beijing time. A date without a time means the
/// start of that day or, as the end of the range, includes the whole day.
/// </summary>
public sealed class AuditForm
{
    private static readonly RefusalList Declare = new();

    /// <summary>The maximum length of a reason, in characters.</summary>
    public const int ReasonLimit = 200;

    private const int MaxFieldLength = 200;

    public static readonly Refusal LookNeedsReason = Declare.Invalid(
        "Enter a reason for access of 1 to 200 characters. The reason is recorded.",
        "请写明查阅理由（1 至 200 个字符），理由将被记录。",
        "GB/T 22239-2019");

    private static readonly TimeSpan BeijingOffset = TimeSpan.FromHours(8);

    private static readonly string[] TimeFormats = ["yyyy-MM-dd", "yyyy-MM-ddTHH:mm", "yyyy-MM-dd HH:mm", "yyyy-MM-ddTHH:mm:ss", "yyyy-MM-dd HH:mm:ss"];

    public string? Words { get; set; }

    public string? From { get; set; }

    public string? Until { get; set; }

    public string? Family { get; set; }

    public string? Type { get; set; }

    public string? Party { get; set; }

    /// <summary>
    /// Filters by person, identified by the digest of the person's signing key. To search by name, use the keywords
    /// field.
    /// </summary>
    public string? Person { get; set; }

    public string? Role { get; set; }

    public string? Tender { get; set; }

    public string? Result { get; set; }

    /// <summary>The paging cursor; omit it for the first page.</summary>
    public string? After { get; set; }

    /// <summary>The reason for viewing restricted events.</summary>
    public string? Reason { get; set; }

    /// <summary>Returns the criteria to resend for the next page, without the cursor and the reason.</summary>
    internal IEnumerable<KeyValuePair<string, string?>> FilledFields() => new KeyValuePair<string, string?>[]
    {
        new("words", Words), new("from", From), new("until", Until), new("family", Family), new("type", Type), new("party", Party),
        new("person", Person), new("role", Role), new("tender", Tender), new("result", Result),
    }.Where(field => !string.IsNullOrWhiteSpace(field.Value));

    internal bool HasReason => Reason?.Trim() is { Length: > 0 and <= ReasonLimit };

    /// <summary>Parses the search and reports every invalid field, in form order.</summary>
    internal AuditTrailQuery Read(AuditTrailScope scope, out ImmutableArray<AuditFormError> faults)
    {
        var errors = ImmutableArray.CreateBuilder<AuditFormError>();
        var from = ParseTime("from", From, isEnd: false, errors);
        var until = ParseTime("until", Until, isEnd: true, errors);
        if (from >= until)
        {
            errors.Add(new AuditFormError("until", "结束时间须晚于开始时间。", "The end must be later than the beginning."));
        }

        var query = new AuditTrailQuery(
            scope,
            ParseText("words", Words, errors),
            ParseEnum<ActFamily>("family", Family, errors),
            ParseEventType("type", Type, errors),
            ParseId("party", Party, text => PartyId.Create(UserInputParser.NormalizeSearchText(text)!), errors),
            ParseEnum<Role>("role", Role, errors),
            ParseId("tender", Tender, TenderId.Create, errors),
            ParseText("result", Result, errors),
            from,
            until,
            ParseCursor(errors),
            Certificate: Person is { Length: > 0 } person ? DigestOf(person.Trim(), errors) : null);
        faults = errors.ToImmutable();
        return query;
    }

    private ActPlace? ParseCursor(ImmutableArray<AuditFormError>.Builder errors)
    {
        if (string.IsNullOrWhiteSpace(After))
        {
            return null;
        }

        if (ActPlace.Parse(After) is not { } place)
        {
            errors.Add(new AuditFormError("after", "翻页位置不对，请从第一页重新查起。", "The page position is invalid; start from the first page."));
            return null;
        }

        return place;
    }

    private static DateTimeOffset? ParseTime(string field, string? text, bool isEnd, ImmutableArray<AuditFormError>.Builder errors)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        // Restrict the year, because a date near the limits of DateTime would overflow when the Beijing offset is
        // applied.
        if (!DateTime.TryParseExact(text.Trim(), TimeFormats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time)
            || time.Year is < 2000 or > 9000)
        {
            errors.Add(new AuditFormError(field, "时间应写作 2026-03-02 或 2026-03-02 09:30。", "Write the time as 2026-03-02 or 2026-03-02 09:30."));
            return null;
        }

        return new DateTimeOffset(isEnd && text.Trim().Length == TimeFormats[0].Length ? time.AddDays(1) : time, BeijingOffset);
    }

    private static T? ParseEnum<T>(string field, string? text, ImmutableArray<AuditFormError>.Builder errors) where T : struct, Enum
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        foreach (var value in Enum.GetValues<T>())
        {
            if (string.Equals($"{value}", text.Trim(), StringComparison.OrdinalIgnoreCase))
            {
                return value;
            }
        }

        errors.Add(new AuditFormError(field, "没有这个选项。", "There is no such choice."));
        return null;
    }

    private static T? ParseId<T>(string field, string? text, Func<string, T> create, ImmutableArray<AuditFormError>.Builder errors) where T : struct
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        try
        {
            return create(text.Trim());
        }
        catch (FormatException)
        {
            errors.Add(new AuditFormError(field, "编号只含字母、数字、点、下划线与连字符。", "An id holds letters, digits, dots, underscores and hyphens only."));
            return null;
        }
    }

    private static Digest? DigestOf(string text, ImmutableArray<AuditFormError>.Builder errors)
    {
        if (Digest.TryParse(text, out var digest))
        {
            return digest;
        }

        errors.Add(new AuditFormError("person", "应为 64 位十六进制的公钥校验码；按姓名查请填在关键词里。",
            "Expected the 64 hexadecimal characters of a key's digest; to search by name, use the keywords field."));
        return null;
    }

    private static string? ParseEventType(string field, string? text, ImmutableArray<AuditFormError>.Builder errors)
    {
        var type = ParseText(field, text, errors);
        if (type is not null && !AuditTrailTitles.Types.Contains(type, StringComparer.Ordinal))
        {
            errors.Add(new AuditFormError(field, "没有这种事项。", "There is no such action."));
        }

        return type;
    }

    private static string? ParseText(string field, string? text, ImmutableArray<AuditFormError>.Builder errors)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        if (text.Length > MaxFieldLength)
        {
            errors.Add(new AuditFormError(field, "内容过长。", "This is too long."));
            return null;
        }

        return text.Trim();
    }
}

/// <summary>An invalid field and its error message.</summary>
internal sealed record AuditFormError(string Field, string Chinese, string English);

/// <summary>The status of the latest journal check; null if none has been requested since startup.</summary>
public sealed record JournalCheckAnswer(JournalCheckState? Last);
