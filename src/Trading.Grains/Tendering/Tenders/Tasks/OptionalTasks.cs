using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>Decides which tasks a user may leave undone without delaying the tender.</summary>
internal static class OptionalTasks
{
    public static bool Include(Tender tender, Actor actor, OpenTask task, DateTimeOffset now)
    {
        if (task.Lot is not { } id)
        {
            return task.Command == "lift_stop";
        }

        var lot = tender.Lots[id];
        var isLeftToAgency = actor.Role == Role.Organisation && Mandate.Grants(tender, MandatePower.Opening);
        return task.Command switch
        {
            "prepare_award" or "extend_window" => true,
            "submit_bid" => lot.Bids.ContainsKey(actor.Party),
            "confirm_amendment" => lot.LiveBidOf(actor.Party) is null,
            "begin_opening" => isLeftToAgency,
            "call_opening" => lot.Called is not null && !SuspensionRules.NeedsNewOpeningTime(tender, lot),
            "decide_custody" => AwaitsOtherOpinion(lot.Gap.Proposals.Keys, actor),
            "decide_failure" => DecryptionWindowRules.UndecidedFailures(lot, now)
                .All(release => AwaitsOtherOpinion(release.Proposals.Keys, actor)),
            "recover_draw_reveal" => now < LotDrawRules.Of(tender, lot)?.Rounds.LastStep + DrawRoundRules.Patience,
            "confirm_opening" => actor.Role == Role.Bidder || isLeftToAgency || HasColleagueConfirmed(tender, lot, actor),

            // No article requires a member to support another member's motion.
            "decide_correction" or "remap_bill" => task.Article is null,
            _ => false,
        };
    }

    private static bool AwaitsOtherOpinion(IEnumerable<Role> opinions, Actor actor) => opinions.SequenceEqual([actor.Role]);

    private static bool HasColleagueConfirmed(Tender tender, Lot lot, Actor actor) => actor.Role == Role.Attestation
        ? TenderViews.HasConfirmedOpening(tender, lot, Role.Attestation)
        : TenderViews.HasConfirmedOpening(tender, lot, Role.Organisation, Role.Agency);
}
