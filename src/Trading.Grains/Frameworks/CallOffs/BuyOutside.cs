using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>A supplier that is not part of the framework agreement, and the product bought from it.</summary>
/// <param name="Name">The supplier's name and address.</param>
/// <param name="Price">The unit price.</param>
public sealed record Outsider(PartyId Party, string Name, string Product, Money Price);

/// <summary>
/// 抄送: a purchaser reports that it bought the same goods more cheaply from a supplier outside the framework agreement.
/// The purchase is published. A report after the deadline is marked as late (第110号令 37).
/// </summary>
/// <param name="Day">The date the supplier was chosen.</param>
/// <param name="Proof">
/// The digest of evidence that no admitted supplier would beat the price. The organiser and supervisors can read the
/// file.
/// </param>
[Act("抄送授予非入围供应商的结果", "Reports a cheaper purchase from a supplier outside the shortlist and publishes the result.", IsFinal = true)]
[By(Role.Tenderee), During(FrameworkStage.InForce, FrameworkStage.Expired)]
public sealed record BuyOutside(Demand Demand, Outsider Outsider, DateOnly Day, Digest Proof) : FrameworkCommand
{
    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        var terms = framework.Terms;
        var lowest = framework.EntrantsOf(Demand.Item).Min(one => (Money?)framework.LineOf(one, Demand.Item)!.Price);
        if (!terms.MayBuyOutside)
        {
            return FrameworkRefusal.OutsideNotAllowed;
        }

        if (Demand.Check(framework, act.Actor) is { } refusal)
        {
            return refusal;
        }

        var isOutsiderWellFormed = CreditCode.IsValid(Outsider.Party.Value)
            && FrameworkRules.IsLine(Outsider.Name)
            && FrameworkRules.IsLine(Outsider.Product)
            && FrameworkRules.IsPrice(Outsider.Price);
        if (!isOutsiderWellFormed)
        {
            return FrameworkRefusal.Malformed("outsider");
        }

        var isOutsideTerm = Day < terms.From || Day > terms.Until;
        if (isOutsideTerm || Day > BeijingDay.Of(act.ReceivedAt))
        {
            return FrameworkRefusal.Malformed("day");
        }

        if (Proof == default)
        {
            return FrameworkRefusal.Malformed("proof");
        }

        if (Demand.CheckSize(framework, Outsider.Price) is { } tooLarge)
        {
            return tooLarge;
        }

        var limit = lowest ?? terms.Item(Demand.Item)!.Ceiling;
        var isCheaperAndNotAdmitted = Outsider.Price < limit && framework.LineOf(Outsider.Party, Demand.Item) is null;
        if (!isCheaperAndNotAdmitted)
        {
            return FrameworkRefusal.OutsideNotCheaper.With("lowest", limit);
        }

        var due = framework.Due(
            FrameworkRuleIds.Outside, BeijingDay.StartOf(Day), FrameworkRules.Calendar(act), act.ReceivedAt);
        var isLate = act.ReceivedAt >= due.LateFrom;
        return new BoughtOutside(framework.CallOffs + 1, Demand, Outsider, Day, Proof, isLate)
        {
            At = act.ReceivedAt,
            By = act.Actor,
        };
    }
}

/// <summary>A purchase from a non-admitted supplier was reported, and its result published (成交结果公告).</summary>
/// <param name="IsLate">Whether the purchase was reported after the statutory deadline.</param>
[Title("授予非入围供应商的结果公告", "Purchase outside a framework agreement published")]
[ReplayCheck("call-offs")]
public sealed record BoughtOutside(
    int Number, Demand Demand, Outsider Outsider, DateOnly Day, Digest Proof, bool IsLate)
    : CallOffEvent(Number), IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => [Proof];

    internal override CallOff Change(CallOff? callOff) =>
        Demand.Numbered(Number, this) with { Outside = this, Award = new CallOffAward(Outsider.Party, Outsider.Product, Outsider.Price, At) };

    internal override BuyOutside ToCommand() => new(Demand, Outsider, Day, Proof);

    private protected override Framework Beside(Framework framework, CallOff callOff) => framework.Counting(callOff, 1);
}
