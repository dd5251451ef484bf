using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>
/// A supplier signs a framework agreement (签署框架协议), either to apply to an open agreement (第110号令 39) or after being
/// shortlisted for a closed one (article 29). The supplier can send the command again to offer a new product at the
/// same price (article 16) or to change its address. The previous agreement applies until the organiser countersigns.
/// </summary>
/// <param name="Papers">
/// The digest of a document for the organiser that proves the supplier's qualification or the manufacturer's
/// authorisation; null if none is attached.
/// </param>
[Act("申请加入或者签署框架协议", "A supplier signs the agreement with its products (terms/1): to join an open one, after a shortlist, or for a new product.")]
[By(Role.Bidder), During(FrameworkStage.Entering, FrameworkStage.InForce)]
public sealed record ApplyToFramework(Agreement Agreement, SignedTerms Signed, Digest? Papers = null) : FrameworkCommand
{
    /// <summary>Allowed during a suspension, because an application is not binding until approved.</summary>
    internal override bool IsHeld => false;

    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        var entrant = framework.Suppliers.GetValueOrDefault(act.Actor.Party);
        if (act.Actor.Party == framework.Begun!.Organiser || Agreement.Supplier != act.Actor.Party)
        {
            return FrameworkRefusal.FrameworkPartyOther;
        }

        if (FindInvalidField(framework) is { } field)
        {
            return FrameworkRefusal.Malformed(field);
        }

        var isLimitReached = entrant is null
            ? framework.Suppliers.Count >= FrameworkLimits.Suppliers
            : entrant.Applications >= FrameworkLimits.Applications;
        if (isLimitReached)
        {
            return FrameworkRefusal.FrameworkFull;
        }

        if (IsBarred(framework, entrant))
        {
            return FrameworkRefusal.EntrantNoReturn;
        }

        if (!framework.IsOpen && entrant is null)
        {
            return FrameworkRefusal.EntrantUnknown;
        }

        if (entrant?.Applied is not null)
        {
            return FrameworkRefusal.EntrantWaits;
        }

        if (!Fits(framework, entrant, Agreement))
        {
            return FrameworkRefusal.AgreementDiffers;
        }

        if (FrameworkRules.CheckSigned(framework, act, Signed, Agreement.ToDigest()) is { } refusal)
        {
            return refusal;
        }

        return new FrameworkApplied(Agreement, Signed, Papers) { At = act.ReceivedAt, By = act.Actor };
    }

    /// <summary>
    /// Whether a former supplier is barred from rejoining the framework agreement. It may rejoin only if it left
    /// voluntarily and the agreement is of the open type (第110号令 10, 19).
    /// </summary>
    internal static bool IsBarred(Framework framework, Entrant? entrant) => entrant?.Gone is { } gone && (gone.Ground is not null || !framework.IsOpen);

    /// <summary>
    /// Whether the agreement that the supplier signed has the right terms, items and prices. In an open framework, the
    /// supplier may offer any of the items, each at its fixed price. In a closed framework, it must offer exactly the
    /// items and prices for which it was shortlisted.
    /// </summary>
    internal static bool Fits(Framework framework, Entrant? entrant, Agreement agreement) => agreement.Terms == framework.TermsSm3 && (framework.IsOpen
        ? agreement.Lines.All(line => framework.Terms.Item(line.Item)?.Ceiling == line.Price)
        : entrant is not null
            && agreement.Lines.Select(line => (line.Item, line.Price))
                .ToHashSet()
                .SetEquals(entrant.Places.Select(place => (place.Item, place.Price))));

    private string? FindInvalidField(Framework framework)
    {
        if (!FrameworkRules.IsLine(Agreement.Contact))
        {
            return "contact";
        }

        var areLinesValid = Agreement.Lines is { IsDefaultOrEmpty: false, Length: <= FrameworkLimits.Items } lines
            && lines.All(line => FrameworkRules.IsLine(line?.Product))
            && lines.DistinctBy(line => line.Item).Count() == lines.Length;
        if (!areLinesValid)
        {
            return "lines";
        }

        if (Agreement.Agents is { } agents
            && (!framework.Terms.IsOfGoods
                || agents.IsDefaultOrEmpty
                || agents.Length > FrameworkLimits.Agents
                || !agents.All(one => CreditCode.IsValid(one.Value))))
        {
            return "agents";
        }

        return null;
    }
}

/// <summary>A supplier applied to join the agreement (申请加入). Rejected applicants are never made public.</summary>
[Title("供应商签署框架协议", "Framework agreement signed by a supplier")]
[Visible(Visibility.Restricted)]
[ReplayCheck("applications")]
public sealed record FrameworkApplied(Agreement Agreement, SignedTerms Signed, Digest? Papers) : FrameworkEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => Papers is { } file ? [file] : [];

    internal override Framework Evolve(Framework framework) =>
        framework.With(Agreement.Supplier, one => one with { Applied = this, Applications = one.Applications + 1, Refused = null });

    internal override ApplyToFramework ToCommand() => new(Agreement, Signed, Papers);
}
