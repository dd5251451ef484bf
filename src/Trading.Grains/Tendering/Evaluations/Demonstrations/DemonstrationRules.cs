using System.Collections.Immutable;
using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>Rules, tasks and views for criteria that are scored after a demonstration. One demonstration serves all such criteria of a bid.</summary>
internal static class DemonstrationRules
{
    /// <summary>
    /// The source cited for the demonstration requirement: the tender documents (招标文件), since no statute requires one.
    /// </summary>
    public const string Source = "招标文件";

    /// <summary>
    /// Returns the first criterion that is scored blind but also needs a demonstration. The two conflict, because
    /// members would see whose bid they score.
    /// </summary>
    public static ScoreItem? FindBlindCriterion(LotTerms terms) =>
        terms.IsBlind == true ? ScoreSheetSchema.BlindItems(terms).FirstOrDefault(item => item.Demonstration is not null) : null;

    /// <summary>
    /// Returns the valid bidders whose demonstration outcome is not recorded yet. Members cannot submit score sheets
    /// until this list is empty.
    /// </summary>
    public static ImmutableArray<PartyId> Awaited(Tender tender, Lot lot) =>
        lot.Evaluation is { Stage: EvaluationStage.Scoring, MarksBlind: false } evaluation && ItemsOf(lot).Any()
            ? [
                .. EvaluatedBidSelector.BiddersToScore(tender, lot)
                    .Except(evaluation.Demonstrations.Where(one => one.Outcome is not null).Select(one => one.Bidder))
            ]
            : [];

    /// <summary>
    /// Returns the scores that the tender documents prescribe for bidders who missed their demonstration.
    /// </summary>
    public static ImmutableArray<ObjectiveMark> AbsentEntries(Lot lot) =>
    [
        .. from one in lot.Evaluation?.Demonstrations ?? []
           where one.Outcome is { IsAbsent: true }
           from item in ItemsOf(lot)
           select new ObjectiveMark(one.Bidder, item.Id, item.Demonstration!.AbsentEntry(item)!.Value),
    ];

    public static Demonstration? Of(Evaluation? evaluation, PartyId bidder) => evaluation?.Demonstrations.FirstOrDefault(one => one.Bidder == bidder);

    public static Evaluation Change(Evaluation evaluation, PartyId bidder, Func<Demonstration, Demonstration> change) =>
        evaluation with { Demonstrations = [.. evaluation.Demonstrations.Select(one => one.Bidder == bidder ? change(one) : one)] };

    public static IEnumerable<OpenTask> ChairTasks(Tender tender, Lot lot) =>
        from isInvited in Awaited(tender, lot).Select(bidder => Of(lot.Evaluation, bidder) is not null).Distinct().Order()
        select new OpenTask(lot.Id, isInvited ? "record_demonstration" : "invite_demonstrations", null, null, Source);

    public static IEnumerable<OpenTask> BidderTasks(Lot lot, PartyId bidder, DateTimeOffset now) =>
        lot.Stage == LotStage.Evaluating && Of(lot.Evaluation, bidder) is { ConfirmedAt: null, Outcome: null } own && now < own.End()
            ? [new(lot.Id, "confirm_demonstration", null, own.Start, Source)] : [];

    /// <summary>Returns a bidder's own demonstrations; null if it has none.</summary>
    public static ImmutableArray<OwnDemonstration>? For(Tender tender, Actor actor)
    {
        ImmutableArray<OwnDemonstration> all =
        [
            .. from lot in actor.Role == Role.Bidder ? tender.LotsInOrder : []
               let own = Of(lot.Evaluation, actor.Party)
               where own is not null
               select new OwnDemonstration(lot.Id, own with { Outcome = own.Outcome is { } outcome ? outcome with { Note = null } : null }),
        ];
        return all.IsEmpty ? null : all;
    }

    private static IEnumerable<ScoreItem> ItemsOf(Lot lot) => (lot.Terms!.Evaluation.Marking?.Items ?? []).Where(item => item.Demonstration is not null);
}
