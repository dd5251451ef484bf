using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Duties;

/// <summary>Refusals of a change to a rights-and-duties notice.</summary>
public static class DutyNoticeRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal DutyRoleOther = Declare.Forbidden(
        "Only the reception department can revise the notice that tells parties their legal duties.", "告知清单由受理部门修订。");

    public static readonly Refusal DutyListChanged = Declare.Conflict(
        "A colleague has revised this notice. Reload the page and enter your changes again.", "这份清单刚被他人修订，请刷新后重新修改。");

    public static readonly Refusal DutyListInvalid = Declare.Invalid(
        "The notice of parties' legal duties must list 1 to 50 duties, each with its text and legal basis. Also "
        + "give a reason for the change. Each field allows up to 300 characters.",
        "清单应有 1 至 50 项，每项写明内容和依据，并填写修订说明（各不超过 300 字）。");

    public static readonly Refusal DutyListUnchanged = Declare.Conflict(
        "There is nothing to publish, because this notice is the same as the current version.",
        "内容与现行版本相同，无需发布。",
        advice: Next.DoneByAnother);

    public static ImmutableArray<Refusal> All { get; } =
    [
        DutyRoleOther, DutyListChanged, DutyListInvalid, DutyListUnchanged,
    ];
}
