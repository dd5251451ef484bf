using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>A deduction, suspension or removal that a person caused, with the agency's status just before it.</summary>
/// <param name="Assessments">The number of earlier deductions.</param>
public sealed record AgencySanction(
    PartyId Party, DateTimeOffset At, Actor By, int Assessments, DateTimeOffset? SuspendedUntil, AgencyRemoval? Removed)
{
    /// <summary>Returns the agency without this sanction and later ones.</summary>
    internal AgencyMember Undo(AgencyMember member) => member with
    {
        Assessments = [.. member.Assessments.Take(Assessments)], SuspendedUntil = SuspendedUntil, Removed = Removed,
    };
}
