using System.Globalization;
using System.Text.RegularExpressions;
using Trading.Evaluation.Statements;
using Trading.Evaluation.Tables;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using static Trading.Grains.Credit.CreditListColumnMap;

namespace Trading.Grains.Credit;

/// <summary>Interprets one row of a credit list.</summary>
internal sealed partial class CreditRowReader(SourceRow row, CreditListColumnMap columns, CreditListLaw list)
{
    private readonly string _code =
        CreditCode.Normalize(BankText.Plain(row[columns.Find(Code, row)].Text)).Replace("-", "", StringComparison.Ordinal);

    public bool IsOrganisation => CreditCode.IsValid(_code) && !CitizenIdNumber.Matches(_code);

    /// <summary>
    /// Whether the row has something that looks like a credit code but is invalid, because it was mistyped, has a note
    /// attached or was rounded as a number. Codes masked with asterisks, personal ID numbers and old tax numbers do not
    /// count.
    /// </summary>
    public bool HasWrongCode => !CreditCode.IsValid(_code) && !_code.Contains('*') && CreditCodePattern().IsMatch(_code) && !PersonalIdPattern().IsMatch(_code);

    /// <summary>True for a blank row, repeated headings or a footer.</summary>
    public bool IsNote => !IsOrganisation && !HasWrongCode && ReadDate(From) is null && !PersonalIdPattern().IsMatch(_code);

    /// <summary>
    /// True if the amount of a fine is missing although it is needed to decide whether the violation is major.
    /// </summary>
    public bool LacksFine => list.Kind == CreditEntryKind.MajorRecord && Text(Fine).Length == 0 && !IsMajor()
        && Penalties.Contains("罚款", StringComparison.Ordinal);

    /// <summary>
    /// Whether to use the row's end date. False for a major violation if that date only says when the penalty expires,
    /// because the violation stays on record after that.
    /// </summary>
    private bool HasEnd => list.Kind != CreditEntryKind.MajorRecord || !columns.EndsWithValidity(row);

    private string Penalties => $"{Text(Sanction)} {Text(SecondSanction)}";

    /// <summary>Returns the first invalid field, or null.</summary>
    public string? InvalidField(DateOnly listDate)
    {
        if (Text(Reference).Length == 0 && NeedsReference(list))
        {
            return Reference;
        }

        if (ReadDate(From) is not { } from || from > listDate)
        {
            return From;
        }

        var hasEndDate = HasEnd && Text(Until) is not ("" or "长期" or "永久");
        var isEndDateInvalid = hasEndDate && !(ReadDate(Until) > from);
        if (isEndDateInvalid)
        {
            return Until;
        }

        if (LacksFine && columns.Has(Fine))
        {
            return Fine;
        }

        return new[] { Fine, FieldLimit }
            .FirstOrDefault(field => Text(field).Length > 0 && ReadYuan(field) is not >= 0);
    }

    public CreditRow Read()
    {
        var (from, until) = (ReadDate(From)!.Value, HasEnd ? ReadDate(Until) : null);
        var kind = list.Kind switch
        {
            CreditEntryKind.Other => ClassifyViolation(Text(Case)),
            CreditEntryKind.MajorRecord => IsMajor() ? CreditEntryKind.MajorRecord : CreditEntryKind.Notice,
            var one => one,
        };

        // A record of a major violation expires after the statutory period at the latest.
        if (list.Kind == CreditEntryKind.MajorRecord && from.AddYears(CreditRulePack.Current.Major.Years) is var end && !(until < end))
        {
            until = end;
        }

        var reference = Text(Reference) is { Length: > 0 } number ? number : list.Zh;
        return new CreditRow(PartyId.Create(_code), kind, ToSingleLine(Text(Authority).Length > 0 ? $"{reference}，{Text(Authority)}" : reference), from, until);
    }

    private string Text(string field) => row[columns.Find(field, row)].Text is var text && IsBlank(text) ? "" : text;

    private DateOnly? ReadDate(string field)
    {
        var text = BankText.Plain(TimeOfDay().Replace(Text(field), ""));
        return row[columns.Find(field, row)].Time is { } time ? DateOnly.FromDateTime(time)
            : DateOnly.TryParseExact(text, "yyyyMMdd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day
            : TableDay.Read(text);
    }

    private decimal? ReadYuan(string field) =>
        columns.Find(field, row) is >= 0 and var at && columns.Headings[at].TryRead(row[at], out var yuan) ? yuan : null;

    /// <summary>
    /// Whether the penalty is a major violation, by its kind or by the amount of the fine (政府采购法实施条例 第十九条).
    /// </summary>
    private bool IsMajor() =>
        new[] { "刑事", "有期徒刑", "拘役", "罚金", "停产停业", "吊销", "撤销许可" }.Any(Penalties.Contains)
        || ReadYuan(Fine) >= Math.Max(CreditRulePack.Current.Major.FineFen / 100m, ReadYuan(FieldLimit) ?? 0);

    private static CreditEntryKind ClassifyViolation(string text)
    {
        bool MentionsAny(params string[] words) => words.Any(word => text.Contains(word, StringComparison.Ordinal));

        if (MentionsAny("串通", "围标", "串标", "行贿"))
        {
            return CreditEntryKind.Collusion;
        }

        if (MentionsAny("弄虚作假", "他人名义", "虚假", "骗取中标", "挂靠"))
        {
            return CreditEntryKind.Fraud;
        }

        if (MentionsAny("合同", "履约"))
        {
            return CreditEntryKind.Breach;
        }

        return CreditEntryKind.Other;
    }

    private static string ToSingleLine(string text)
    {
        var line = string.Concat(text.Select(letter => char.IsControl(letter) ? ' ' : letter)).Trim();
        return line.Length > CreditRow.ReferenceLimit ? line[..CreditRow.ReferenceLimit] : line;
    }

    [GeneratedRegex(@"[0-9A-Z]{16}|^\d\.\d+E\+?1[67]$")]
    private static partial Regex CreditCodePattern();

    /// <summary>An ID number of 15 or 18 characters, alone or with the suffix that makes a sole trader's tax number.</summary>
    [GeneratedRegex(@"^(?:[1-8]\d{5}(?:(?:19|20)\d\d[01]\d[0-3]\d{4}[\dX]|\d{9})(?:[0-9A-Z]{2})?|\d{17}[\dX]\d\d)$")]
    private static partial Regex PersonalIdPattern();

    [GeneratedRegex(@"[ T]\d{1,2}:\d\d(?::\d\d(?:\.\d+)?)?$")]
    private static partial Regex TimeOfDay();
}
