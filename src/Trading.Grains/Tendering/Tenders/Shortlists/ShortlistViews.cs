using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The public view of a lot's shortlist.</summary>
/// <param name="Parties">
/// The suppliers admitted to a framework agreement; null if the shortlist is confidential.
/// </param>
public sealed record ShortlistView(DateTimeOffset At, ImmutableArray<Shortlisted>? Parties);

/// <summary>
/// A lot's shortlist. The tenderee, agency and supervisor see all of it; a participant sees its own entry.
/// </summary>
/// <param name="Parties">The shortlisted parties; provisional until issued.</param>
/// <param name="Out">The participants not shortlisted.</param>
/// <param name="At">The time of issue; null until the tenderee issues it.</param>
public sealed record OwnShortlist(LotId Lot, ImmutableArray<Shortlisted> Parties, ImmutableArray<NotShortlisted> Out, DateTimeOffset? At)
{
    /// <summary>
    /// The tenderee's note on the shortlist. Null if there is none, or if the viewer is one of the competing companies.
    /// </summary>
    public string? Note { get; init; }

    /// <summary>
    /// The technical proposals (技术建议), which the tenderee and agency read to write the second stage's documents; empty
    /// for everybody else.
    /// </summary>
    public ImmutableArray<MarkedBid> Proposals { get; init; } = [];
}

/// <summary>A participant that was not shortlisted.</summary>
/// <param name="Faults">
/// The reasons why the bid was rejected; empty if it was not opened or merely ranked too low.
/// </param>
public sealed record NotShortlisted(PartyId Party, ImmutableArray<OwnFault> Faults);

internal static class ShortlistViews
{
    public static ShortlistView? Of(Lot lot) => lot is { Failed: null, Award.Notified: { } notified } ? new(notified.At, lot.Shortlist?.Parties) : null;

    public static ImmutableArray<OwnShortlist> For(Tender tender, Actor actor) => !TenderPreconditions.IsOpenTo(tender, actor) ? [] :
        [.. tender.LotsInOrder.Select(lot => For(tender, lot, actor)).OfType<OwnShortlist>()];

    public static IEnumerable<OpenTask> TasksOf(Tender tender, Lot lot, Actor actor, DateTimeOffset now) =>
        actor.Role == Role.Tenderee && ShortlistRules.Due(tender, lot) is not null && AwardLifecycle.Allows(tender, lot, AwardStep.Shortlist, now)
            ? [new(lot.Id, "determine_shortlist", null, null, TenderTimeLimitCalculator.FindRulePack(tender).Limit(Law.RuleIds.Shortlisted).Source)] : [];

    private static OwnShortlist? For(Tender tender, Lot lot, Actor actor)
    {
        var isOwner = actor.Role is Role.Tenderee or Role.Agency;
        if ((lot.Shortlist?.Parties ?? (isOwner ? ShortlistRules.Due(tender, lot) : null)) is not { } parties)
        {
            return null;
        }

        var listed = parties.Select(one => one.Party).ToHashSet();
        var rejections = QualificationRules.AllRejections(lot, lot.Evaluation?.Review?.Rejections ?? [])
            .ToLookup(one => one.Bidder);
        var fullView = new OwnShortlist(
            lot.Id, parties,
            [
                .. from bid in lot.LiveBids
                   where !listed.Contains(bid.Bidder)
                   select new NotShortlisted(
                       bid.Bidder,
                       [
                           .. rejections[bid.Bidder].SelectMany(one => one.Grounds)
                               .Select(ground => new OwnFault(ground.Source, [.. ground.Reasons.Distinct()]))
                       ]),
            ],
            lot.Shortlist?.At);
        if (isOwner)
        {
            return fullView with { Note = lot.Shortlist?.Note, Proposals = ProposalsOf(tender, lot, parties) };
        }

        if (actor.Role == Role.Supervisor)
        {
            return fullView with { Note = lot.Shortlist?.Note };
        }

        if (actor.Role == Role.Bidder && lot.LiveBidOf(actor.Party) is not null)
        {
            return fullView with
            {
                Parties = fullView.Parties.RemoveAll(one => one.Party != actor.Party),
                Out = fullView.Out.RemoveAll(one => one.Party != actor.Party),
            };
        }

        return null;
    }

    private static ImmutableArray<MarkedBid> ProposalsOf(Tender tender, Lot lot, ImmutableArray<Shortlisted> parties) =>
        ProcurementMethodDefinition.Of(tender).Shortlists != ShortlistKind.Proposers || lot.Stage == LotStage.RecordClosed ? []
            : [.. parties.Select(one => new MarkedBid(one.Party, null, [.. EvaluationViews.PartsOf(lot, one.Party)]))];
}
