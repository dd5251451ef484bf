using Trading.Grains.Agencies;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Selections;

/// <summary>Eligibility checks and the public codes of the reasons for exclusion.</summary>
public static class AgencyEligibility
{
    /// <summary>The agency is not admitted to the pool (未入驻), or is still in the public notice period.</summary>
    public const string NotAdmitted = "not_admitted";

    /// <summary>The agency does not offer the service (没有该服务事项), or its licence has expired.</summary>
    public const string NoOffer = "no_offer";

    /// <summary>The agency is suspended from selections (暂停选取资格).</summary>
    public const string Suspended = "suspended";

    /// <summary>Credit (信用分) is below the minimum in the terms.</summary>
    public const string CreditLow = "credit_low";

    /// <summary>The agency has reached its declared capacity.</summary>
    public const string AtCapacity = "at_capacity";

    /// <summary>
    /// The agency has a conflict of interest (回避): it is itself the project owner, or the selection's terms exclude it.
    /// </summary>
    public const string Recused = "recused";

    /// <summary>The agency must wait its turn (轮候), because it won one of the last draws.</summary>
    public const string InRotation = "in_rotation";

    /// <summary>Returns the reason an agency is ineligible, or null.</summary>
    public static string? FindExclusionReason(SelectionTerms terms, PartyId owner, AgencyStanding standing)
    {
        if (!standing.IsAdmitted)
        {
            return NotAdmitted;
        }

        if (!standing.HasOffer)
        {
            return NoOffer;
        }

        if (standing.IsSuspended)
        {
            return Suspended;
        }

        if (standing.Credit < (terms.CreditLine ?? AgencyMarketRulePack.Current.Credit.Least))
        {
            return CreditLow;
        }

        if (standing.OpenOrders >= standing.Capacity)
        {
            return AtCapacity;
        }

        if (standing.Party == owner || terms.Recused.Contains(standing.Party))
        {
            return Recused;
        }

        var wasDrawnRecently = standing.DrawsSince < terms.Rotation;
        if (wasDrawnRecently)
        {
            return InRotation;
        }

        return null;
    }
}
