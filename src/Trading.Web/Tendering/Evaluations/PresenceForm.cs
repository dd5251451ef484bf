using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>The form that records an exception to a member's presence.</summary>
internal static class PresenceForm
{
    public const string Command = "excuse_presence";

    public static CommandForm Of(PageLocalizer t, string tender, string lot, Role role, int member) => new(
        typeof(ExcusePresence),
        new FormTarget($"/api/tenders/{tender}/acts", role),
        t["第 {0} 号评委不在工位", member],
        t["登记后当天可以继续评标。理由立即报监督部门并存入档案，不能撤回。"],
        FormFields.Line("reason", "不在工位的理由") with { Length = ExcusePresence.MaximumReason })
    {
        Button = t["登记不在工位评标"], Fixed = new { lot, member }, Suffix = $"{member}", IsOptional = true,
    };

    /// <summary>Returns the members for whom the viewer may record an exception.</summary>
    public static IEnumerable<int> MembersFor(EvaluationView room, Role role) =>
        from seat in room.Seats
        where seat.Presence is { IsBarred: true } presence
            && (role is Role.Supervisor or Role.Attestation || (seat.Number == room.Own && presence.MayExcuseSelf))
        select seat.Number;
}
