using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>
/// Records that copies of the suppliers' signed agreements were filed with the finance department (备案, 第110号令 29). This
/// applies to closed framework agreements. The filing covers every agreement signed on or before <c>Day</c> that was
/// not already filed.
/// </summary>
[Act("登记框架协议备案", "Records on which day copies of the signed agreements went to the finance department.")]
[By(Role.Tenderee, Role.Agency)]
public sealed record NoteAgreementsFiled(DateOnly Day) : FrameworkCommand
{
    internal override bool IsOfOrganiser => true;

    internal override bool IsHeld => false;

    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        ImmutableArray<PartyId> filed =
            [
                .. Unfiled(framework)
                    .Where(one => BeijingDay.Of(one.At) <= Day)
                    .Select(one => one.Agreement.Supplier)
                    .OrderBy(one => one.Value, StringComparer.Ordinal)
            ];
        return Day > BeijingDay.Of(act.ReceivedAt) ? FrameworkRefusal.Malformed("day")
            : filed.IsEmpty ? FrameworkRefusal.EntrantAsksNothing
            : new AgreementsFiled(Day, filed) { At = act.ReceivedAt, By = act.Actor };
    }

    internal static IEnumerable<EntrantAdmitted> Unfiled(Framework framework) =>
        framework.IsOpen ? [] : framework.Suppliers.Values.Where(one => one.Filed is null).Select(one => one.Admitted).OfType<EntrantAdmitted>();
}

/// <summary>Signed agreements were filed with the finance department (框架协议备案).</summary>
[Title("登记框架协议备案", "Framework agreements filed")]
[ReplayCheck("agreements")]
public sealed record AgreementsFiled(DateOnly Day, ImmutableArray<PartyId> Suppliers) : FrameworkEvent
{
    internal override Framework Evolve(Framework framework) =>
        Suppliers.Aggregate(framework, (state, supplier) => state.With(supplier, one => one with { Filed = Day }));

    internal override NoteAgreementsFiled ToCommand() => new(Day);
}

public static class AgreementFiling
{
    public static bool HasUnfiledAgreements(this Framework framework) => NoteAgreementsFiled.Unfiled(framework).Any();
}
