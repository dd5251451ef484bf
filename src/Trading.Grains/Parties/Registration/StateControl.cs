using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;

namespace Trading.Grains.Parties;

/// <summary>
/// Declares who owns or manages a company (申报控股、管理关系; 招标投标法实施条例 第三十四条), replacing the previous declaration entirely.
/// </summary>
/// <param name="Controllers">The credit codes of direct owners or managers; empty if none.</param>
/// <param name="Head">The name of the company's head (单位负责人).</param>
[Act("申报控股、管理关系", "States who controls the caller's own company, and who heads it; the last statement counts.", IsFinal = true)]
[By(IsForItself = true)]
public sealed record StateControl(ImmutableArray<PartyId> Controllers, string Head) : PartyCommand
{
    internal override Decision<PartyEvent> Decide(Party party, CommandEnvelope<PartyCommand> act)
    {
        var head = Head?.Trim();
        return !CreditCode.IsValid(party.Id.Value) || head is not { Length: > 0 and <= PartyContact.FieldLimit } ? PartyRefusal.ControlMalformed
            : CompanyControlRules.Validate(party.Id, Controllers) is { } fault ? fault
            : new ControlStated(Controllers, head) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>
/// A company declared which parties control it and which person heads it. The controlling parties are public, as in the
/// company registry. The person's name is personal data that can be erased.
/// </summary>
[Title("申报控股、管理关系", "Controlling companies declared")]
public sealed record ControlStated(ImmutableArray<PartyId> Controllers, [property: Private] string? Head = null) : PartyEvent
{
    internal override Party Evolve(Party party) => party with { Controllers = Controllers };
}
