using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>The legal ground for removing a supplier from a framework agreement, in the order of 第110号令 第十九条.</summary>
public enum RemovalGround
{
    /// <summary>The supplier colluded maliciously (恶意串通).</summary>
    Collusion,

    /// <summary>The supplier submitted false documents (提供虚假材料).</summary>
    FalsePapers,

    /// <summary>The supplier refused a contract award without good reason (无正当理由拒不接受合同授予).</summary>
    RefusedCallOff,

    /// <summary>The supplier failed to perform a contract even after being asked to (经请求仍不履行合同).</summary>
    NotPerforming,

    /// <summary>The supplier is banned or restricted from government procurement (被禁止或者限制参加政府采购活动).</summary>
    Banned,

    /// <summary>Another ground stated in the framework agreement (框架协议约定的其他情形).</summary>
    AsAgreed,
}

/// <summary>
/// Removes a shortlisted or admitted supplier from a framework agreement (清退). A supplier that has already left an open
/// agreement can also be removed, to prevent it from rejoining.
/// </summary>
[Act("清退入围供应商", "Permanently removes a supplier on a statutory ground, with a public reason.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency), During(FrameworkStage.Entering, FrameworkStage.InForce)]
public sealed record RemoveEntrant(PartyId Supplier, RemovalGround Ground, string Reason) : FrameworkCommand
{
    internal override bool IsOfOrganiser => true;

    /// <summary>
    /// False, so that suspending the framework agreement does not block this command. The supplier being removed may be
    /// the reason for the suspension.
    /// </summary>
    internal override bool IsHeld => false;

    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        if (!Enum.IsDefined(Ground))
        {
            return FrameworkRefusal.Malformed("ground");
        }

        if (!FrameworkRules.IsLine(Reason))
        {
            return FrameworkRefusal.Malformed("reason");
        }

        if (!Removable(framework).Contains(Supplier))
        {
            return FrameworkRefusal.EntrantUnknown;
        }

        return new EntrantGone(Supplier, Ground, Reason) { At = act.ReceivedAt, By = act.Actor };
    }

    /// <summary>Returns the suppliers that can be removed, unordered.</summary>
    public static IEnumerable<PartyId> Removable(Framework framework) =>
        framework.Suppliers.Values.Where(one => one.IsIn || (one.Gone is not null && !ApplyToFramework.IsBarred(framework, one))).Select(one => one.Party);
}

/// <summary>A supplier left (退出公告) or was removed (清退公告). It gets no more awards, and its offers are ignored.</summary>
/// <param name="Ground">The legal ground for the removal; null if the supplier left voluntarily.</param>
[Title("入围供应商退出或者被清退", "Supplier left or was removed from a framework agreement")]
[ReplayCheck("exits")]
public sealed record EntrantGone(PartyId Supplier, RemovalGround? Ground, string Reason) : FrameworkEvent
{
    internal override Framework Evolve(Framework framework) =>
        framework.With(Supplier, one => one with { Gone = this, Applied = null, Leaving = null, Kept = null });

    internal override FrameworkCommand ToCommand() =>
        Ground is { } ground ? new RemoveEntrant(Supplier, ground, Reason)
            : By.Role == Role.Bidder ? new LeaveFramework(Reason) : new AnswerExit(Supplier, IsAgreed: true, Reason);
}
