using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The view of the whole negotiation for the panel and supervisor. Until final offers are opened, it shows who
/// submitted one but not the price.
/// </summary>
/// <param name="Changeable">The requirements that may change.</param>
/// <param name="Fewest">The minimum supplier count.</param>
/// <param name="Hour">The deadline for final offers; null until requested.</param>
/// <param name="ReleaseEnds">
/// The deadline for suppliers to reveal their sealed final offers; null outside the release stage.
/// </param>
public sealed record TalksView(
    ImmutableArray<string> Changeable, int Fewest, ImmutableArray<TalkingSupplier> Suppliers, ImmutableArray<NeedsChange> Changes, ProposedChange? Proposed,
    DateTimeOffset? Hour, DateTimeOffset? ReleaseEnds, bool AreOpened, bool AreTooFew);

/// <summary>A proposed change of requirements that awaits the decision of the purchaser's representative.</summary>
public sealed record ProposedChange(int Number, string Subject, string Text);

/// <summary>One supplier's status, messages and prices in a negotiation.</summary>
/// <param name="First">The price in the supplier's initial response.</param>
/// <param name="Last">
/// The supplier's final offer, if any. Null until the final offers are opened, and during scoring.
/// </param>
public sealed record TalkingSupplier(PartyId Bidder, TalkStanding Standing, ImmutableArray<Talk> Talks, Money? First, Money? Last)
{
    /// <summary>Whether the supplier has responded to the current requirements.</summary>
    public bool IsCurrent { get; init; }

    public DateTimeOffset? SealedAt { get; init; }

    public bool HasReleased { get; init; }

    /// <summary>The supplier's reason for withdrawing, if any.</summary>
    public string? Reason { get; init; }
}

/// <summary>One round's exchange between the panel and a supplier.</summary>
/// <param name="Changes">The number of requirement changes issued so far.</param>
/// <param name="Response">The paragraphs of the supplier's response; null if the supplier has not responded.</param>
public sealed record Talk(
    int Round,
    int Changes,
    string Text,
    DateTimeOffset At,
    DateTimeOffset Until,
    ImmutableArray<string>? Response,
    DateTimeOffset? RespondedAt,
    ImmutableArray<AnsweredFile> Files);

/// <summary>
/// A supplier's view of a negotiation: its own exchanges with the panel, and the requirement changes sent to all
/// suppliers. The view reveals neither the other suppliers nor their number.
/// </summary>
/// <param name="IsOver">Whether the negotiation has ended, so that no supplier needs to do anything more.</param>
public sealed record OwnTalks(LotId Lot, TalkingSupplier Own, ImmutableArray<NeedsChange> Changes, DateTimeOffset? Hour, bool MayLeave, bool IsOver)
{
    /// <summary>The reasons why the panel found the supplier's response non-compliant (政府采购非招标采购方式管理办法 第三十条).</summary>
    public ImmutableArray<OwnFault> Faults { get; init; } = [];

    /// <summary>The SM3 digest that the supplier signed to seal its final offer; null if it has made none.</summary>
    public Digest? OfferSm3 { get; init; }

    /// <summary>
    /// The encrypted secret needed to reveal the sealed final offer. Only the supplier's key can decrypt it.
    /// </summary>
    public string? Envelope { get; init; }
}

/// <summary>The report's summary of the negotiation (谈判情况, 政府采购非招标采购方式管理办法 第十七条).</summary>
public sealed record ReportTalks(int Rounds, ImmutableArray<NeedsChange> Changes, ImmutableArray<ReportSupplier> Suppliers);

/// <summary>One supplier's part in the negotiation, as listed in the report.</summary>
/// <param name="Responses">The number of rounds in which the supplier responded.</param>
public sealed record ReportSupplier(PartyId Bidder, TalkStanding Standing, int Responses, Money? First, Money? Last);

/// <summary>Builds a user's view of a negotiation, with only the data that the user may see.</summary>
internal static class NegotiationViews
{
    public static TalksView? OfPanel(Tender tender, Lot lot) => lot.Evaluation is not { Talks: { } talks } evaluation ? null : new(
        lot.Terms!.Talks?.Changeable ?? [], MinimumSupplierRules.FewestOffers(tender, lot),
        [.. SuppliersOf(lot, talks).Select(one => evaluation.HidesLastOffers ? one with { Last = null } : one)], talks.Changes,
        talks.Proposed is { } proposed ? new ProposedChange(proposed.Number, proposed.Subject, proposed.Text) : null,
        talks.Called is { AreTooFew: false } called ? called.Until : null, NegotiationRules.ReleaseEnds(tender, lot),
        talks.Opened is not null, talks.AreTooFew);

    public static ImmutableArray<OwnTalks> OfSupplier(Tender tender, Actor actor) => actor.Role != Role.Bidder ? [] :
    [
        .. from lot in tender.LotsInOrder
           let talks = NegotiationRules.Of(lot)
           where talks is not null
           from own in SuppliersOf(lot, talks, actor.Party)
           let offer = talks.Sealed.FirstOrDefault(one => one.Bidder == actor.Party)
           // A supplier that withdrew or was rejected does not see later changes.
           let known = own.Standing is TalkStanding.Left or TalkStanding.Rejected ? own.Talks.Select(one => one.Changes).LastOrDefault() : talks.Changes.Length
           select new OwnTalks(
               lot.Id, own with { Last = talks.Released.FirstOrDefault(one => one.Bidder == actor.Party)?.Price }, talks.Changes[..known],
               talks.Called is { AreTooFew: false } called && called.Suppliers.Contains(actor.Party) ? called.Until : null,
               NegotiationRules.MayLeave(tender, lot, actor.Party),
               lot.Stage != LotStage.Evaluating || talks.Opened is not null || lot.Evaluation is { IsScored: false })
           {
               Faults =
               [
                   .. from rejection in lot.Evaluation?.Review?.Rejections ?? []
                      where rejection.Bidder == actor.Party
                      from ground in rejection.Grounds
                      select new OwnFault(ground.Source, [.. ground.Reasons.Distinct()]),
               ],
               OfferSm3 = offer is null ? null : LastOfferRecord.Parse(offer.Statement.Text).OfferSm3,
               Envelope = offer?.Envelope,
           },
    ];

    public static ReportTalks? OfReport(Lot lot) => lot.Evaluation?.Talks is not { } talks ? null : new(
        talks.Rounds.Length, talks.Changes,
        [
            .. SuppliersOf(lot, talks).Select(one => new ReportSupplier(
                one.Bidder, one.Standing, one.Talks.Count(talk => talk.Response is not null), one.First, one.Last))
        ]);

    private static IEnumerable<TalkingSupplier> SuppliersOf(Lot lot, Talks talks, PartyId? only = null) =>
        from verdict in lot.Opening!.Verdicts!.Verdicts
        let supplier = verdict.Bidder
        where verdict.IsOpened && (only is null || only == supplier)
        select new TalkingSupplier(
            supplier, NegotiationRules.StatusOf(lot, supplier), [.. TalksOf(talks, supplier)],
            EvaluatedBidSelector.PriceOf(lot, verdict), talks.OfferOf(supplier))
        {
            IsCurrent = talks.IsCurrent(supplier),
            SealedAt = talks.Sealed.FirstOrDefault(one => one.Bidder == supplier)?.At,
            HasReleased = talks.Released.Any(one => one.Bidder == supplier),
            Reason = talks.Left.FirstOrDefault(one => one.Bidder == supplier) is { } left ? LeaveRecord.Parse(left.Statement.Text).Reason : null,
        };

    private static IEnumerable<Talk> TalksOf(Talks talks, PartyId supplier) =>
        from round in talks.Rounds
        from letter in round.Opened.Letters
        where letter.Bidder == supplier
        let answered = round.ResponseOf(supplier)
        let response = answered is null ? null : ResponseRecord.Parse(answered.Statement.Text)
        select new Talk(
            round.Opened.Number, round.Opened.Changes, letter.Text, round.Opened.At, round.Opened.Until, response?.Paragraphs, answered?.At,
            AnsweredFile.Of(response?.Files ?? [], answered?.Files));
}
