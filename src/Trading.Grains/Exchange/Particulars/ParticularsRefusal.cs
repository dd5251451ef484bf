using Trading.Grains.Shell;

namespace Trading.Grains.Particulars;

/// <summary>Refusals of commands that enter a project's reporting details, in order of precedence.</summary>
public static class ParticularsRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal NotThisActor = Declare.Forbidden(
        "You are not permitted to perform this action.", "当前操作人无权办理此事项。");

    public static readonly Refusal ParticularsMalformed = Declare.Invalid(
        "A field in the reporting details is missing, too long or in the wrong format. Write numbers without "
        + "separators.",
        "有一项缺失、过长，或者格式不对；数字不要带分隔符。",
        "发改办法规〔2018〕1156号");

    public static readonly Refusal ParticularsSame = Declare.Conflict(
        "There is nothing to save, because the reporting details have not changed.",
        "内容没有变化。",
        advice: Next.NothingChanged);
}
