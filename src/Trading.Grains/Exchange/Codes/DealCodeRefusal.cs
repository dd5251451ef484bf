using Trading.Grains.Shell;

namespace Trading.Grains.Codes;

/// <summary>Deal code refusals, in order of precedence.</summary>
public static class DealCodeRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal NotThisActor = Declare.Forbidden(
        "You are not permitted to perform this action.", "当前操作人无权办理此事项。");

    public static readonly Refusal CodeMalformed = Declare.Invalid(
        "A transaction code can be assigned only to a single lot or auction. It requires a known category and the "
        + "platform operator's credit code.",
        "统一交易标识码由已知的交易分类码与运营机构的统一社会信用代码构成，对应一个标段（包）或一场竞价。",
        "发改办法规〔2018〕1156号");

    public static readonly Refusal CodedAlready = Declare.Conflict(
        "A transaction code is already assigned and cannot be changed.",
        "已有统一交易标识码，不再改变。",
        "发改办法规〔2018〕1156号",
        advice: Next.DoneByAnother);

    public static readonly Refusal NumbersUsedUp = Declare.Conflict(
        "No more transaction codes can be assigned for this date, because all its serial numbers have been used.",
        "当日流水号已用完。",
        "发改办法规〔2018〕1156号",
        advice: new("请联系系统管理员核对赋码情况。", "Ask the system administrator to check the assigned codes."));
}
