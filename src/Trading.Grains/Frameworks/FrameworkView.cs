using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>What anybody may know of an agreement, during all of its term and after it (第110号令 30, 40).</summary>
/// <param name="TermsSm3">What every signature under it names.</param>
/// <param name="Tender">By which a closed one admitted; null for an open one.</param>
/// <param name="Entrants">Who is or was shortlisted or admitted, by their codes.</param>
/// <param name="Sold">Contracts by supplier until now, the largest sum first.</param>
/// <param name="Bought">The same by purchaser.</param>
public sealed record FrameworkView(
    FrameworkId Id, PartyId Organiser, CentreId? Centre, FrameworkTerms Terms, Digest TermsSm3, string Pack, TenderId? Tender, FrameworkStage Stage, DateTimeOffset BegunAt,
    ImmutableArray<CatalogueItem> Catalogue, ImmutableArray<EntrantView> Entrants, int CallOffs, ImmutableArray<Tally> Sold, ImmutableArray<Tally> Bought,
    ImmutableArray<FrameworkStopView> Stops, ImmutableArray<SupplementView> Supplements, SummaryView? Summary)
{
    public static FrameworkView Of(Framework framework, DateTimeOffset now) => new(
        framework.Id, framework.Begun!.Organiser, framework.Begun.Centre, framework.Terms, framework.TermsSm3, framework.Begun.Pack, framework.Begun.Admission?.Tender,
        framework.StageAt(now), framework.Begun.At, [.. framework.Terms.Items.Select(item => CatalogueItem.Of(framework, item))],
        [.. framework.Suppliers.Values.Where(one => one.IsIn || one.Gone is not null).OrderBy(one => one.Party.Value, StringComparer.Ordinal).Select(EntrantView.Of)],
        framework.CallOffs, SummariseFramework.InOrder(framework.Sold), SummariseFramework.InOrder(framework.Bought),
        [.. framework.Stops.Select(one => new FrameworkStopView(one.Ordered.Notice, one.Ordered.Reason, one.Ordered.At, one.Ordered.Until, one.Lifted?.At))],
        [.. framework.Supplements.Select(one => new SupplementView(one.Item, one.Admission.Tender, one.Reason, one.At))],
        framework.Summary is { } summary ? new SummaryView(summary.At, summary.Suppliers, summary.Purchasers) : null);
}

/// <summary>One item with what can be called off for it today.</summary>
/// <param name="Lines">In the order of its shortlist, which is that of the turns.</param>
/// <param name="Turn">Who is next; null where there are no turns.</param>
/// <param name="IsShort">Whether new entrants may be sought.</param>
public sealed record CatalogueItem(FrameworkItem Item, ImmutableArray<CatalogueLine> Lines, PartyId? Turn, bool IsShort)
{
    internal static CatalogueItem Of(Framework framework, FrameworkItem item) => new(
        item, [.. from supplier in framework.EntrantsOf(item.Id) let line = framework.LineOf(supplier, item.Id)! select new CatalogueLine(supplier, line.Product, line.Price)],
        framework.Terms.Way == CallOffWay.Rotation ? framework.TurnOf(item.Id) : null, framework.IsShortOf(item.Id));
}

public sealed record CatalogueLine(PartyId Supplier, string Product, Money Price);

/// <param name="Agreement">Null while it is shortlisted and not both have signed.</param>
/// <param name="Ground">Why it was removed; null where it was not.</param>
/// <param name="Reason">Why it has gone; null while it has not.</param>
public sealed record EntrantView(
    PartyId Party, ImmutableArray<EntrantPlace> Places, Agreement? Agreement, DateTimeOffset? SignedAt, DateOnly? Filed, DateTimeOffset? GoneAt, RemovalGround? Ground, string? Reason)
{
    internal static EntrantView Of(Entrant one) => new(one.Party, one.Places, one.Admitted?.Agreement, one.Admitted?.At, one.Filed, one.Gone?.At, one.Gone?.Ground, one.Gone?.Reason);
}

public sealed record FrameworkStopView(string Notice, string Reason, DateTimeOffset At, DateOnly Until, DateTimeOffset? LiftedAt);

public sealed record SupplementView(LotId Item, TenderId Tender, string Reason, DateTimeOffset At);

public sealed record SummaryView(DateTimeOffset At, ImmutableArray<Tally> Suppliers, ImmutableArray<Tally> Purchasers);

/// <summary>成交结果公告 of one call-off, or how it stands.</summary>
/// <param name="Outsider">Its name and address; null where the supplier is an entrant.</param>
/// <param name="EndedBy">In which role it was ended without a contract; null where it was not.</param>
/// <param name="Contract">The number under which it is performed; null before both have signed.</param>
public sealed record CallOffView(
    int Number, CallOffStage Stage, PartyId Purchaser, Demand Demand, DateTimeOffset At, RoundView? Round, CallOffAward? Award, Money? Amount, ImmutableArray<Role> Signers,
    DateTimeOffset? SignedAt, string? Contract, Role? EndedBy, string? Reason, string? Outsider, bool IsLate)
{
    /// <param name="viewer">Who sees its own offers as its own while a round runs; null for anybody.</param>
    public static CallOffView Of(Framework framework, CallOff one, PartyId? viewer = null) => new(
        one.Number, one.Stage, one.Purchaser, new Demand(one.Item, one.Quantity, one.Need, one.Contact), one.At,
        one.Round is not { } round ? null : new RoundView(
            round.Invited, round.Step, round.Until, one.Stage == CallOffStage.Bidding ? round.Ladder.Next(round.Leading(framework, one.Item)?.Price, isReverse: true) : null,
            [.. round.Offers.Reverse().Select(offer => new RoundOfferView(one.Stage != CallOffStage.Bidding || offer.Supplier == viewer ? offer.Supplier : null, offer.Price, offer.At))])
        {
            Outages = round.Outages,
        },
        one.Award, one.Amount, one.Signers, one.SignedAt, one.SignedAt is null ? null : framework.Id.ContractOf(one.Number), one.Ended?.By.Role, one.Ended?.Reason,
        one.Outside?.Outsider.Name, one.Outside?.IsLate == true);
}

/// <param name="Next">The most that the next offer may be; null where none can follow.</param>
/// <param name="Offers">The last first.</param>
public sealed record RoundView(ImmutableArray<Invitee> Invited, Money Step, DateTimeOffset Until, Money? Next, ImmutableArray<RoundOfferView> Offers)
{
    /// <summary>The outages that extended the round; null if there were none.</summary>
    public ImmutableArray<ServiceOutage>? Outages { get; init; }
}

/// <param name="Supplier">Null while the round runs.</param>
public sealed record RoundOfferView(PartyId? Supplier, Money Price, DateTimeOffset At);

/// <summary>Somebody's own part in an agreement.</summary>
/// <param name="Requests">A supplier's own; all for organiser and supervision.</param>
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

    /// <summary>Whether somebody reads applications and their papers.</summary>
    public static bool SeesAll(Framework framework, Actor actor) =>
        framework.IsOrganiser(actor) || (actor.Role is Role.Supervisor or Role.Auditor && actor.Serves(framework.Begun!.Centre));
}

/// <summary>What a supplier has asked of the organiser, and what was refused last.</summary>
/// <param name="Agreement">What waits for the organiser's signature; null where nothing does.</param>
/// <param name="Refused">Why its last application was sent back.</param>
/// <param name="Leaving">Why it asks to leave.</param>
/// <param name="Kept">Why it may not.</param>
public sealed record RequestView(PartyId Supplier, Agreement? Agreement, Digest? Papers, string? Refused, string? Leaving, string? Kept);
