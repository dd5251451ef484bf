using Trading.Application.Parties;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Platform.Outages;

/// <summary>Decides who acts on outages and paused procedures.</summary>
internal static class OutageAccess
{
    /// <summary>Returns the pauses that the user must end: an officer's at once, and a supervisor's when overdue.</summary>
    public static async Task<IEnumerable<(PausedProcedure Procedure, Role Role)>> PausesOf(
        CurrentUser visitor, IPausedProcedures paused, DateTimeOffset now, CancellationToken cancellation) =>
        from procedure in RolesOf(visitor).Any() ? await paused.Read(cancellation) : []
        from role in RolesOf(visitor)
        where procedure.ResumesAt is null && visitor.As(role).Serves(procedure.Centre)
        where role == procedure.Pause.Owner || now >= procedure.Pause.Due
        select (procedure, role);

    /// <summary>Returns the losses with acts that the user must review as their supervisor.</summary>
    public static async Task<IEnumerable<ProvenLoss>> LossesOf(CurrentUser visitor, IGrainFactory grains) =>
        !visitor.Is(Role.Supervisor) ? [] : (await grains.GetGrain<IOutageGrain>(IOutageGrain.Key).View()).Losses
            .Where(loss => loss.Due is not null && loss.Procedure.IsSupervisedBy(visitor.As(Role.Supervisor)));

    /// <summary>Whether a tender's own task to decide on the lost period covers the review.</summary>
    public static async Task<bool> IsDecidedInTender(ProvenLoss loss, IGrainFactory grains) =>
        loss.Procedure.Kind == TenderGrain.Kind
        && await grains.GetGrain<ITenderGrain>(loss.Procedure.Id).View() is { LostPeriods: { } periods, Pauses: { } pauses }
        && periods.Any(one => one.Until == loss.Period.Until && pauses.Contains(one.Pause));

    public static bool MayActAs(CurrentUser? visitor, Role role) => visitor?.Is(role) == true && visitor.As(role).Serves(null);

    public static IEnumerable<Role> RolesOf(CurrentUser visitor) => new[] { Role.Organisation, Role.Supervisor }.Where(visitor.Is);
}
