using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// An amendment's corrections to the project details given at registration. From then on they replace the registered
/// values.
/// </summary>
/// <param name="Name">The project's name, in up to 300 characters.</param>
/// <param name="Approval">The approval's reference, in up to 300 characters.</param>
/// <param name="StateControlled">Whether state funds control the project.</param>
/// <param name="Lots">
/// All lots, in the order in which they were registered. A correction cannot change a lot's code, category or class, or
/// which earlier lot it follows.
/// </param>
public sealed record ProjectCorrection(string Name, string Approval, bool StateControlled, ImmutableArray<LotPlan> Lots)
{
    /// <summary>
    /// Returns the correction that turns the current registration into the wanted one. Fields that may not be corrected
    /// are ignored. Returns null if no correctable field differs.
    /// </summary>
    public static ProjectCorrection? Between(RegisterTender current, RegisterTender wanted)
    {
        ImmutableArray<LotPlan> lots =
            [.. current.Lots.Select(plan => WithFixedFacts(wanted.Lots.FirstOrDefault(one => one.Id == plan.Id) ?? plan, plan))];
        var isSame = (current.Name, current.Approval, current.StateControlled) == (wanted.Name, wanted.Approval, wanted.StateControlled);
        return isSame && lots.SequenceEqual(current.Lots) ? null : new(wanted.Name, wanted.Approval, wanted.StateControlled, lots);
    }

    internal Refusal? Check(TenderRegistered registered)
    {
        if (!RegisterTender.IsValidText(Name) || !RegisterTender.IsValidText(Approval))
        {
            return TenderRefusal.NameMissing;
        }

        if (Lots.IsDefault || Lots.Any(plan => !RegisterTender.IsValidText(plan?.Name)))
        {
            return TenderRefusal.LotsMalformed;
        }

        if (Lots.Any(plan => plan.Estimate.Fen <= 0))
        {
            return TenderRefusal.EstimateMissing;
        }

        if (Lots.Length != registered.Lots.Length)
        {
            return TenderRefusal.LotsFixed;
        }

        var changesFixedFacts = Lots.Zip(registered.Lots).Any(pair =>
            CanonicalJson.DigestOf(pair.First) != CanonicalJson.DigestOf(WithFixedFacts(pair.First, pair.Second)));
        if (changesFixedFacts)
        {
            return TenderRefusal.LotsFixed;
        }

        return null;
    }

    private static LotPlan WithFixedFacts(LotPlan wanted, LotPlan registered) =>
        wanted with { Id = registered.Id, Category = registered.Category, Class = registered.Class, Follows = registered.Follows };
}
