using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>The talks as the group and its supervisor see them: all of them, and of last offers before their opening only that they are there.</summary>
/// <param name="Changeable">What the documents named as changeable.</param>
/// <param name="Fewest">How many must remain.</param>
/// <param name="Hour">Until when last offers are sealed; null before they were called for.</param>
/// <param name="ReleaseEnds">Null but while they are released.</param>
public sealed record TalksView(
    ImmutableArray<string> Changeable, int Fewest, ImmutableArray<TalkingSupplier> Suppliers, ImmutableArray<NeedsChange> Changes, ProposedChange? Proposed,
    DateTimeOffset? Hour, DateTimeOffset? ReleaseEnds, bool AreOpened, bool AreTooFew);

/// <summary>A change that waits for the purchaser's representative.</summary>
public sealed record ProposedChange(int Number, string Subject, string Text);

/// <summary>One supplier's talks.</summary>
/// <param name="First">The price of its first response.</param>
/// <param name="Last">Its last offer; null before all are opened, while members mark, and where it has none.</param>
public sealed record TalkingSupplier(PartyId Bidder, TalkStanding Standing, ImmutableArray<Talk> Talks, Money? First, Money? Last)
{
    /// <summary>Whether it has responded to the needs as they are.</summary>
    public bool IsCurrent { get; init; }

    public DateTimeOffset? SealedAt { get; init; }

    public bool HasReleased { get; init; }

    /// <summary>Why it left, where it said so.</summary>
    public string? Reason { get; init; }
}

/// <summary>What the group and one supplier said to each other in one round.</summary>
/// <param name="Changes">How many changes of the needs had been told by then.</param>
/// <param name="Response">One paragraph a line; null where none came.</param>
public sealed record Talk(
    int Round, int Changes, string Text, DateTimeOffset At, DateTimeOffset Until, ImmutableArray<string>? Response, DateTimeOffset? RespondedAt, ImmutableArray<AnsweredFile> Files);

/// <summary>The talks as one supplier sees them: its own, and what all were told. Nothing in it says who else takes part, or how many.</summary>
/// <param name="IsOver">Whether nothing more is asked of any supplier.</param>
public sealed record OwnTalks(LotId Lot, TalkingSupplier Own, ImmutableArray<NeedsChange> Changes, DateTimeOffset? Hour, bool MayLeave, bool IsOver)
{
    /// <summary>Why its response does not conform (政府采购非招标采购方式管理办法 第三十条).</summary>
    public ImmutableArray<OwnFault> Faults { get; init; } = [];

    /// <summary>The digest that it signed; null before.</summary>
    public Digest? OfferSm3 { get; init; }

    /// <summary>What it left with the centre to open its offer by, which a key of its own alone opens.</summary>
    public string? Envelope { get; init; }
}

/// <summary>谈判情况 in the report (政府采购非招标采购方式管理办法 第十七条).</summary>
public sealed record ReportTalks(int Rounds, ImmutableArray<NeedsChange> Changes, ImmutableArray<ReportSupplier> Suppliers);

/// <param name="Responses">In how many rounds it responded.</param>
public sealed record ReportSupplier(PartyId Bidder, TalkStanding Standing, int Responses, Money? First, Money? Last);

/// <summary>Makes what each may see of the talks.</summary>
internal static class TalkViews
{
    public static TalksView? OfGroup(Tender tender, Lot lot) => lot.Evaluation is not { Talks: { } talks } evaluation ? null : new(
        lot.Terms!.Talks?.Changeable ?? [], SupplierGates.FewestOffers(tender, lot),
        [.. SuppliersOf(lot, talks).Select(one => evaluation.HidesLastOffers ? one with { Last = null } : one)], talks.Changes,
        talks.Proposed is { } proposed ? new ProposedChange(proposed.Number, proposed.Subject, proposed.Text) : null,
        talks.Called is { AreTooFew: false } called ? called.Until : null, TalkRules.ReleaseEnds(tender, lot), talks.Opened is not null, talks.AreTooFew);

    public static ImmutableArray<OwnTalks> OfSupplier(Tender tender, Actor actor) => actor.Role != Role.Bidder ? [] :
    [
        .. from lot in tender.LotsInOrder
           let talks = TalkRules.Of(lot)
           where talks is not null
           from own in SuppliersOf(lot, talks, actor.Party)
           let offer = talks.Sealed.FirstOrDefault(one => one.Bidder == actor.Party)
           // Who is out hears nothing of what is changed afterwards.
           let known = own.Standing is TalkStanding.Left or TalkStanding.Rejected ? own.Talks.Select(one => one.Changes).LastOrDefault() : talks.Changes.Length
           select new OwnTalks(
               lot.Id, own with { Last = talks.Released.FirstOrDefault(one => one.Bidder == actor.Party)?.Price }, talks.Changes[..known],
               talks.Called is { AreTooFew: false } called && called.Suppliers.Contains(actor.Party) ? called.Until : null,
               TalkRules.MayLeave(tender, lot, actor.Party), lot.Stage != LotStage.Evaluating || talks.Opened is not null || lot.Evaluation is { IsScored: false })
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
        [.. SuppliersOf(lot, talks).Select(one => new ReportSupplier(one.Bidder, one.Standing, one.Talks.Count(talk => talk.Response is not null), one.First, one.Last))]);

    private static IEnumerable<TalkingSupplier> SuppliersOf(Lot lot, Talks talks, PartyId? only = null) =>
        from verdict in lot.Opening!.Verdicts!.Verdicts
        let supplier = verdict.Bidder
        where verdict.IsOpened && (only is null || only == supplier)
        select new TalkingSupplier(supplier, TalkRules.StandingOf(lot, supplier), [.. TalksOf(talks, supplier)], RankedBids.PriceOf(lot, verdict), talks.OfferOf(supplier))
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
