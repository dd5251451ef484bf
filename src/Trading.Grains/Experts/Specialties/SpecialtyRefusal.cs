using Trading.Grains.Shell;

namespace Trading.Grains.Specialties;

/// <summary>Refusals of a classification import, in order of precedence.</summary>
public static class SpecialtyRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal NotThisRole = Declare.Forbidden(
        "Your role cannot perform this action.", "该操作不属于此角色。");

    public static readonly Refusal SourceNeeded = Declare.Invalid(
        "Enter the official document that published this list of specialties, as one line of at most 200 "
        + "characters.",
        "须写明专业分类的公布文件（一行，不超过 200 字）。",
        advice: Next.CorrectEntries, releasedStatus: 409);

    public static readonly Refusal TooManySpecialties = Declare.Conflict(
        "The list must contain between 1 and 5,000 specialties.", "专业分类应有 1 至 5000 项。", advice: Next.CorrectWorkbook);

    public static readonly Refusal SpecialtyMalformed = Declare.Invalid(
        "Each specialty needs a code (a letter followed by 2, 4, 6 or 8 digits) and a one-line name of at most 60 "
        + "characters.",
        "专业代码为一个字母加 2、4、6 或 8 位数字，名称为一行且不超过 60 字。",
        "评标专家专业分类标准（发改法规〔2010〕1538号）",
        advice: Next.CorrectWorkbook, releasedStatus: 409);

    public static readonly Refusal SpecialtyTwice = Declare.Invalid(
        "A specialty code appears twice in the list.",
        "同一专业代码出现两次。",
        advice: Next.CorrectWorkbook, releasedStatus: 409);

    public static readonly Refusal ListMalformed = Declare.Invalid(
        "The list of specialties must be an .xlsx workbook with at most 5,000 rows.",
        "这不是专业分类表（.xlsx），或者超过 5000 行。",
        advice: Next.CorrectWorkbook, releasedStatus: 409);
}
