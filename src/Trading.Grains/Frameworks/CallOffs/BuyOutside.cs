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
        var (terms, lowest) = (framework.Terms, framework.EntrantsOf(Demand.Item).Min(one => (Money?)framework.LineOf(one, Demand.Item)!.Price));
        var refusal = !terms.MayBuyOutside ? FrameworkRefusal.OutsideNotAllowed : Demand.Check(framework, act.Actor)
            ?? (!CreditCode.IsValid(Outsider.Party.Value)
                || !FrameworkRules.IsLine(Outsider.Name)
                || !FrameworkRules.IsLine(Outsider.Product)
                || !FrameworkRules.IsPrice(Outsider.Price)
                    ? FrameworkRefusal.Malformed("outsider")
                : Day < terms.From || Day > terms.Until || Day > BeijingDay.Of(act.ReceivedAt) ? FrameworkRefusal.Malformed("day")
                : Proof == default ? FrameworkRefusal.Malformed("proof")
                : Demand.CheckSize(framework, Outsider.Price))
            ?? ((lowest ?? terms.Item(Demand.Item)!.Ceiling) is var limit
                && (Outsider.Price >= limit || framework.LineOf(Outsider.Party, Demand.Item) is not null)
                ? FrameworkRefusal.OutsideNotCheaper.With("lowest", limit) : null);
        return refusal is not null ? refusal : new BoughtOutside(
            framework.CallOffs + 1, Demand, Outsider, Day, Proof,
            act.ReceivedAt >= framework.Due(FrameworkRuleIds.Outside, BeijingDay.StartOf(Day), FrameworkRules.Calendar(act), act.ReceivedAt).LateFrom)
        {
            At = act.ReceivedAt, By = act.Actor,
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
