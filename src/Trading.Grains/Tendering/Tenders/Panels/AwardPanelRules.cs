using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>The checks and tasks that the commands of an award panel share.</summary>
internal static class AwardPanelRules
{
    public static bool IsAwaited(Lot lot) => lot is { Terms.Decision: not null, Award: { Published: not null, Decided: null } };

    public static ImmutableArray<PartyId> Eligible(Tender tender, Lot lot, DateTimeOffset now) =>
        TieRules.Order(lot).RemoveAll(candidate => PassOverGrounds.MustBePassedOver(tender, lot, candidate, BeijingDay.Of(now)));

    public static Money PriceOf(EvaluationResult result, PartyId candidate) =>
        result.Ranking.First(one => one.Bid.Bidder == candidate.Value).Bid.Price;

    /// <summary>
    /// Returns the certificates of people who cannot serve on the award panel: the lot's evaluators, and anyone who
    /// declared a conflict of interest.
    /// </summary>
    public static IEnumerable<Digest> Barred(Lot lot) => lot.Former.Select(one => one.Evaluation).Append(lot.Evaluation)
        .SelectMany(evaluation => evaluation?.Seats ?? []).Select(seat => seat.Member.Certificate).Concat(lot.Panels.Recused);

    /// <summary>
    /// Returns the deadline for the award panel's decision. The period restarts when a candidate is passed over or a
    /// decision is voided.
    /// </summary>
    public static DateTimeOffset Due(Lot lot) => BeijingDay.EndOf(
        BeijingDay.Of(lot.Award.PassedOver.Select(one => one.At).Append(lot.Panels.VoidedAt ?? default)
                .Append(lot.Award.Published!.Until.AddMilliseconds(-1)).Max())
            .AddDays(lot.Terms!.Decision!.Days)).ToUniversalTime();

    public static Refusal? CheckTurn(LotCommandContext act, string command) =>
        AwardLifecycle.Check(act, AwardStep.Decide)
        ?? (act.Lot.Award.Panel?.SeatOf(act.Actor) is not { } seat ? TermsRefusal.NotPanelMember
            : act.Lot.Award.Panel.NextOf(seat) != command ? TermsRefusal.PanelStepOther
            : null);

    public static Refusal? CheckStatement(LotCommandContext act, string tender, string lot, Digest member) => SignedStatementVerifier.CheckFieldsMatch(
        ("tender", tender == act.Tender.Id.Value), ("lot", lot == act.Id.Value), ("member", member == act.Actor.Certificate));

    public static OpenTask? TaskOf(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        if (actor.Role != Role.Tenderee || lot.Stage != LotStage.CandidatesPublished || !IsAwaited(lot))
        {
            return null;
        }

        var command = NextCommandOf(tender, lot, actor, now);
        return command is null ? null : new OpenTask(lot.Id, command, null, Due(lot), lot.Terms!.Decision!.Basis);
    }

    private static string? NextCommandOf(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        if (lot.Award.Panel is not { } panel || panel.Seats.Any(one => one.HasInterest == true))
        {
            return Eligible(tender, lot, now).IsEmpty ? "pass_over_candidate" : "form_award_panel";
        }

        return panel.SeatOf(actor) is { } seat ? panel.NextOf(seat) : null;
    }
}
