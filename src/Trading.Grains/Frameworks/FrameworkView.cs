using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>An agreement's public view, during and after its term (第110号令 30, 40).</summary>
/// <param name="TermsSm3">
/// The SM3 digest of the agreement's id, organiser and terms. All signatures refer to the terms by this digest.
/// </param>
/// <param name="Tender">The tender that produced the shortlists; null for an open agreement.</param>
/// <param name="Entrants">All suppliers that were ever shortlisted or admitted, ordered by party id.</param>
/// <param name="Sold">The number and value of contracts awarded to each supplier so far, largest value first.</param>
/// <param name="Bought">Totals by purchaser.</param>
public sealed record FrameworkView(
    FrameworkId Id, PartyId Organiser, CentreId? Centre, FrameworkTerms Terms, Digest TermsSm3, string Pack,
    TenderId? Tender, FrameworkStage Stage, DateTimeOffset BegunAt,
    ImmutableArray<CatalogueItem> Catalogue, ImmutableArray<EntrantView> Entrants, int CallOffs, ImmutableArray<Tally> Sold, ImmutableArray<Tally> Bought,
    ImmutableArray<FrameworkStopView> Stops, ImmutableArray<SupplementView> Supplements, SummaryView? Summary)
{
    public static FrameworkView Of(Framework framework, DateTimeOffset now) => new(
        framework.Id, framework.Begun!.Organiser, framework.Begun.Centre, framework.Terms, framework.TermsSm3,
        framework.Begun.Pack, framework.Begun.Admission?.Tender,
        framework.StageAt(now), framework.Begun.At, [.. framework.Terms.Items.Select(item => CatalogueItem.Of(framework, item))],
        [
            .. framework.Suppliers.Values.Where(one => one.IsIn || one.Gone is not null)
                .OrderBy(one => one.Party.Value, StringComparer.Ordinal)
                .Select(EntrantView.Of)
        ],
        framework.CallOffs, SummariseFramework.InOrder(framework.Sold), SummariseFramework.InOrder(framework.Bought),
        [.. framework.Stops.Select(one => new FrameworkStopView(one.Ordered.Notice, one.Ordered.Reason, one.Ordered.At, one.Ordered.Until, one.Lifted?.At))],
        [.. framework.Supplements.Select(one => new SupplementView(one.Item, one.Admission.Tender, one.Reason, one.At))],
        framework.Summary is { } summary ? new SummaryView(summary.At, summary.Suppliers, summary.Purchasers) : null);
}

/// <summary>
/// An item of a framework agreement, with the products and prices that admitted suppliers currently offer for it.
/// </summary>
/// <param name="Lines">
/// Each supplier's product and price, in shortlist order, which is also the order in which suppliers take turns.
/// </param>
/// <param name="Turn">The supplier whose turn is next; null if the agreement does not award by rotation.</param>
/// <param name="IsShort">Whether so few suppliers remain for the item that more may be admitted.</param>
public sealed record CatalogueItem(FrameworkItem Item, ImmutableArray<CatalogueLine> Lines, PartyId? Turn, bool IsShort)
{
    internal static CatalogueItem Of(Framework framework, FrameworkItem item) => new(
        item,
        [
            .. from supplier in framework.EntrantsOf(item.Id)
                let line = framework.LineOf(supplier, item.Id)!
                select new CatalogueLine(supplier, line.Product, line.Price)
        ],
        framework.Terms.Way == CallOffWay.Rotation ? framework.TurnOf(item.Id) : null, framework.IsShortOf(item.Id));
}

public sealed record CatalogueLine(PartyId Supplier, string Product, Money Price);

/// <summary>The public view of a shortlisted or admitted supplier.</summary>
/// <param name="Agreement">
/// The supplier's signed agreement; null until the supplier and the organiser have both signed.
/// </param>
/// <param name="Ground">The ground for removal, or null.</param>
/// <param name="Reason">The reason for leaving or removal, or null.</param>
public sealed record EntrantView(
    PartyId Party,
    ImmutableArray<EntrantPlace> Places,
    Agreement? Agreement,
    DateTimeOffset? SignedAt,
    DateOnly? Filed,
    DateTimeOffset? GoneAt,
    RemovalGround? Ground,
    string? Reason)
{
    internal static EntrantView Of(Entrant one) =>
        new(
            one.Party, one.Places, one.Admitted?.Agreement, one.Admitted?.At, one.Filed, one.Gone?.At, one.Gone?.Ground,
            one.Gone?.Reason);
}

public sealed record FrameworkStopView(string Notice, string Reason, DateTimeOffset At, DateOnly Until, DateTimeOffset? LiftedAt);

public sealed record SupplementView(LotId Item, TenderId Tender, string Reason, DateTimeOffset At);

public sealed record SummaryView(DateTimeOffset At, ImmutableArray<Tally> Suppliers, ImmutableArray<Tally> Purchasers);

/// <summary>成交结果公告: a call-off's result or status.</summary>
/// <param name="Outsider">A non-admitted supplier's name and address, or null.</param>
/// <param name="EndedBy">The role that ended the call-off without a contract, or null.</param>
/// <param name="Contract">The contract id; null until the purchaser and the supplier have both signed.</param>
public sealed record CallOffView(
    int Number, CallOffStage Stage, PartyId Purchaser, Demand Demand, DateTimeOffset At, RoundView? Round,
    CallOffAward? Award, Money? Amount, ImmutableArray<Role> Signers,
    DateTimeOffset? SignedAt, string? Contract, Role? EndedBy, string? Reason, string? Outsider, bool IsLate)
{
    /// <summary>Builds the view of a call-off.</summary>
    /// <param name="viewer">
    /// The supplier that is viewing; null for the public. While bidding is open, only this supplier's offers show who
    /// made them.
    /// </param>
    public static CallOffView Of(Framework framework, CallOff one, PartyId? viewer = null) => new(
        one.Number, one.Stage, one.Purchaser, new Demand(one.Item, one.Quantity, one.Need, one.Contact), one.At,
        one.Round is not { } round ? null : new RoundView(
            round.Invited, round.Step, round.Until,
            one.Stage == CallOffStage.Bidding
                ? round.Ladder.Next(round.Leading(framework, one.Item)?.Price, isReverse: true)
                : null,
            [
                .. round.Offers.Reverse().Select(offer => new RoundOfferView(
                    one.Stage != CallOffStage.Bidding || offer.Supplier == viewer ? offer.Supplier : null,
                    offer.Price,
                    offer.At))
            ])
        {
            Outages = round.Outages,
        },
        one.Award, one.Amount, one.Signers, one.SignedAt,
        one.SignedAt is null ? null : framework.Id.ContractOf(one.Number), one.Ended?.By.Role, one.Ended?.Reason,
        one.Outside?.Outsider.Name, one.Outside?.IsLate == true);
}

/// <summary>The view of a call-off's second round of bidding.</summary>
/// <param name="Next">The highest acceptable next offer, or null.</param>
/// <param name="Offers">The offers made in the round, newest first.</param>
public sealed record RoundView(ImmutableArray<Invitee> Invited, Money Step, DateTimeOffset Until, Money? Next, ImmutableArray<RoundOfferView> Offers)
{
    /// <summary>The outages that extended the round; null if there were none.</summary>
    public ImmutableArray<ServiceOutage>? Outages { get; init; }
}

/// <summary>One offer in the view of a second round.</summary>
/// <param name="Supplier">
/// The supplier that made the offer. While the round is running, it is null except for the viewer's own offers.
/// </param>
public sealed record RoundOfferView(PartyId? Supplier, Money Price, DateTimeOffset At);

/// <summary>
/// A user's own view of a framework agreement: their available actions and the supplier requests that they may see.
/// </summary>
/// <param name="Requests">
/// Suppliers' requests to join or leave. A supplier sees only its own; the organiser, supervisors and auditors see all.
/// </param>
public sealed record OwnFrameworkView(ImmutableArray<FrameworkTask> Tasks, ImmutableArray<RequestView> Requests)
{
    public static OwnFrameworkView Of(Framework framework, Actor actor, WorkingCalendar calendar, DateTimeOffset now) => new(
        [.. FrameworkTask.Of(framework, actor, calendar, now)],
        [
            .. from one in framework.Suppliers.Values
               where (one.Applied ?? one.Refused ?? one.Leaving ?? (FrameworkEvent?)one.Kept) is not null
                   && (SeesAll(framework, actor) || (actor.Role == Role.Bidder && actor.Party == one.Party))
               orderby one.Party.Value
               select new RequestView(one.Party, one.Applied?.Agreement, one.Applied?.Papers, one.Refused?.Reason, one.Leaving?.Reason, one.Kept?.Reason),
        ]);

    /// <summary>
    /// Whether the user may read all suppliers' applications to join the framework agreement, with their documents.
    /// </summary>
    public static bool SeesAll(Framework framework, Actor actor) =>
        framework.IsOrganiser(actor) || (actor.Role is Role.Supervisor or Role.Auditor && actor.Serves(framework.Begun!.Centre));
}

/// <summary>
/// A supplier's pending requests to join or leave a framework agreement, and the reasons why its latest requests were
/// refused.
/// </summary>
/// <param name="Agreement">The agreement awaiting the organiser's signature, or null.</param>
/// <param name="Refused">The reason for rejecting the supplier's latest application, or null.</param>
/// <param name="Leaving">The reason that the supplier gave in its pending request to leave, or null.</param>
/// <param name="Kept">The reason for refusing the supplier's request to leave, or null.</param>
public sealed record RequestView(PartyId Supplier, Agreement? Agreement, Digest? Papers, string? Refused, string? Leaving, string? Kept);
