using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Notices;

/// <summary>
/// Loads the outcome of each earlier lot that a new tender continues. The earlier lot either failed and is now
/// re-tendered (重新招标), or was a prequalification or the first of two stages.
/// </summary>
internal static class PrecedingLotLoader
{
    public static async Task<RegisterTender> Complete(IGrainFactory grains, RegisterTender command)
    {
        if (command.Lots.IsDefault || command.Lots.All(plan => plan.Follows is null))
        {
            return command;
        }

        var lots = ImmutableArray.CreateBuilder<LotPlan>(command.Lots.Length);
        foreach (var plan in command.Lots)
        {
            lots.Add(
                plan.Follows is { } follows
                    ? plan with
                    {
                        Follows = await Find(
                            grains, command.Tenderee, RulePacks.Find(command.RulePack)?.Method, follows)
                    }
                    : plan);
        }

        return command with { Lots = lots.ToImmutable() };
    }

    /// <summary>
    /// Loads the outcome of the earlier lot that a new lot follows. For a lot with a shortlist, returns its procurement
    /// method. For a failed lot, returns its failure count, the winners who refused the contract and any approval to
    /// change the method.
    /// </summary>
    private static async Task<FollowedLot> Find(IGrainFactory grains, PartyId tenderee, ProcurementMethod? method, FollowedLot follows)
    {
        var tender = await grains.GetGrain<ITenderGrain>(follows.Tender.Value).View();
        if (tender?.Tenderee == tenderee
            && ProcurementMethodDefinition.Of(tender.Rules).IsUnpriced
            && tender.Lots.FirstOrDefault(lot => lot.Id == follows.Lot) is { Shortlist: not null } first)
        {
            return new FollowedLot(follows.Tender, follows.Lot, first.Follows?.Failures, first.Follows?.Refused, After: tender.Rules.Method);
        }

        if (tender?.Tenderee != tenderee || tender.Lots.FirstOrDefault(lot => lot.Id == follows.Lot) is not { Failure: { } failure } former)
        {
            throw new RefusedException(TenderRefusal.FollowedNotFailed.With("tender", follows.Tender).With("lot", follows.Lot));
        }

        ImmutableArray<PartyId> refused =
            [.. (former.Follows?.Refused ?? []).Concat(former.Refusals.Where(one => one.Side == ContractSide.Winner).Select(one => one.Party)).Distinct()];
        return new FollowedLot(
            follows.Tender, follows.Lot, failure.Failures, refused.IsEmpty ? null : refused,
            failure.Method is { } change && change.Method == method ? change.Approval : null,
            Was: tender.Rules.Method == method ? null : tender.Rules.Method);
    }
}
