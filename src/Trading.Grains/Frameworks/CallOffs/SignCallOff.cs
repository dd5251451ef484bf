using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;

namespace Trading.Grains.Frameworks;

/// <summary>
/// 签订采购合同: the purchaser or the supplier signs the contract for a call-off. Both sign the same
/// <see cref="CallOffOrder"/>. A supplier that has left the framework agreement voluntarily since the award can still
/// sign, but one that was removed cannot.
/// </summary>
[Act("签署第二阶段采购合同", "Purchaser or supplier signs the contract of a call-off (terms/1).")]
[By(Role.Tenderee, Role.Bidder)]
public sealed record SignCallOff(int Number, SignedTerms Signed) : FrameworkCommand
{
    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        var refusal = framework.Open.GetValueOrDefault(Number) is not { Award: not null } callOff ? FrameworkRefusal.CallOffUnknown
            : Check(framework, callOff, act.Actor) ?? FrameworkRules.CheckSigned(framework, act, Signed, callOff.OrderOf(framework)!.ToDigest());
        return refusal is not null
            ? refusal
            : new CallOffSigned(
                Number, Signed, !framework.Open[Number].Signers.IsEmpty) { At = act.ReceivedAt, By = act.Actor };
    }

    /// <summary>Whether somebody is the purchaser of a call-off, or the supplier that it was awarded to.</summary>
    internal static bool IsSide(CallOff callOff, Actor actor) =>
        actor.Role == Role.Tenderee ? actor.Party == callOff.Purchaser : actor.Role == Role.Bidder && actor.Party == callOff.Award?.Supplier;

    /// <summary>
    /// Returns a refusal if the caller cannot sign the contract for this call-off (a purchase under the framework
    /// agreement). The call-off must already be awarded.
    /// </summary>
    internal static Refusal? Check(Framework framework, CallOff callOff, Actor actor)
    {
        if (!IsSide(callOff, actor))
        {
            return FrameworkRefusal.FrameworkPartyOther;
        }

        var isSupplierRemoved = framework.Suppliers.GetValueOrDefault(callOff.Award!.Supplier)?.Gone?.Ground
            is not null;
        if (isSupplierRemoved)
        {
            return FrameworkRefusal.EntrantUnknown;
        }

        if (callOff.Signers.Contains(actor.Role))
        {
            return FrameworkRefusal.CallOffSignedAlready;
        }

        return null;
    }
}

/// <summary>The purchaser or supplier signed a call-off's contract (签署采购合同).</summary>
/// <param name="IsComplete">Whether the purchaser and the supplier have now both signed.</param>
[Title("签署第二阶段采购合同", "Contract of a call-off signed")]
[ReplayCheck("orders")]
public sealed record CallOffSigned(int Number, SignedTerms Signed, bool IsComplete) : CallOffEvent(Number)
{
    internal override CallOff? Change(CallOff? callOff) =>
        callOff is null
            ? null
            : callOff with { Signers = callOff.Signers.Add(By.Role), SignedAt = IsComplete ? At : null };

    internal override SignCallOff ToCommand() => new(Number, Signed);
}
