using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>
/// 框架协议: the state of a framework agreement, with its admitted suppliers, their prices and the active call-offs.
/// Contracts are awarded to admitted suppliers by the method in the terms, at no more than the agreed price. Finished
/// call-offs are kept only as totals, so that processing does not slow down over time.
/// </summary>
public sealed record Framework(FrameworkId Id)
{
    /// <summary>The event that created the agreement; null until then.</summary>
    public FrameworkBegun? Begun { get; init; }

    /// <summary>
    /// The digest of the agreement's id, organiser and terms. Every signature on the agreement refers to this digest.
    /// </summary>
    public Digest TermsSm3 { get; init; }

    /// <summary>All shortlisted suppliers and applicants.</summary>
    public ImmutableDictionary<PartyId, Entrant> Suppliers { get; init; } = ImmutableDictionary<PartyId, Entrant>.Empty;

    /// <summary>
    /// The shortlisted suppliers for each item. Used only by closed framework agreements, which admit suppliers by
    /// competition.
    /// </summary>
    public ImmutableDictionary<LotId, Rota> Rotas { get; init; } = ImmutableDictionary<LotId, Rota>.Empty;

    /// <summary>Call-offs that are neither signed nor ended, by number.</summary>
    public ImmutableDictionary<int, CallOff> Open { get; init; } = ImmutableDictionary<int, CallOff>.Empty;

    /// <summary>The number of call-offs placed so far, including finished ones.</summary>
    public int CallOffs { get; init; }

    /// <summary>The number of events recorded for this agreement so far.</summary>
    public int Events { get; init; }

    /// <summary>
    /// The totals awarded to each supplier. Call-offs (orders under the agreement) that ended without a signed contract
    /// are not counted.
    /// </summary>
    public ImmutableDictionary<PartyId, Tally> Sold { get; init; } = ImmutableDictionary<PartyId, Tally>.Empty;

    /// <summary>Totals by purchaser.</summary>
    public ImmutableDictionary<PartyId, Tally> Bought { get; init; } = ImmutableDictionary<PartyId, Tally>.Empty;

    public ImmutableArray<FrameworkStop> Stops { get; init; } = [];

    /// <summary>补充征集: supplementary admissions, oldest first.</summary>
    public ImmutableArray<FrameworkSupplemented> Supplements { get; init; } = [];

    /// <summary>The final summary; null until published.</summary>
    public FrameworkSummarised? Summary { get; init; }

    /// <summary>
    /// The versions of the legal rules and working-day calendar under which the latest command was decided.
    /// </summary>
    public LawNote? NotedLaw { get; init; }

    /// <summary>The latest outage that stopped the time limits, or null.</summary>
    public RecordedOutage? Paused { get; init; }

    [JsonIgnore]
    public FrameworkTerms Terms => Begun!.Terms;

    /// <summary>Whether this is an open agreement, which any supplier may apply to join.</summary>
    [JsonIgnore]
    public bool IsOpen => Begun!.Admission is null;

    /// <summary>The suspension in force, or null.</summary>
    [JsonIgnore]
    public FrameworkStopped? Stop => Stops is [.., { Lifted: null } last] ? last.Ordered : null;

    [JsonIgnore]
    public FrameworkPack Pack => FrameworkPack.Find(Begun!.Pack) ?? throw new InvalidOperationException($"There is no pack {Begun.Pack}.");

    /// <summary>When the agreement's term ends (exclusive).</summary>
    [JsonIgnore]
    public DateTimeOffset Ends => BeijingDay.EndOf(Terms.Until).ToUniversalTime();

    public FrameworkStage StageAt(DateTimeOffset now)
    {
        if (Summary is not null)
        {
            return FrameworkStage.Summarised;
        }

        if (now >= Ends)
        {
            return FrameworkStage.Expired;
        }

        if (BeijingDay.Of(now) < Terms.From)
        {
            return FrameworkStage.Entering;
        }

        return FrameworkStage.InForce;
    }

    /// <summary>
    /// Whether the user acts for the framework agreement's organiser (征集人), either directly or through its agency.
    /// </summary>
    public bool IsOrganiser(Actor actor) =>
        actor.Role == Role.Tenderee ? actor.Party == Begun!.Organiser : actor.Role == Role.Agency && actor.Party == Begun!.Admission?.Agency;

    /// <summary>Whether the agreement includes a shortlist from this tender.</summary>
    public bool IsAdmittedBy(TenderId tender) => Begun!.Admission?.Tender == tender || Supplements.Any(one => one.Admission.Tender == tender);

    /// <summary>Whether the caller may place orders (call-offs) under this framework agreement.</summary>
    public bool IsPurchaser(Actor actor) => actor.Role == Role.Tenderee && Terms.Purchasers?.Contains(actor.Party) != false;

    /// <summary>
    /// Returns a supplier's product and price for an item; null unless it is currently admitted for it.
    /// </summary>
    public AgreedLine? LineOf(PartyId supplier, LotId item) =>
        Suppliers.GetValueOrDefault(supplier) is { Gone: null, Admitted: { } admitted }
            ? admitted.Agreement.Lines.FirstOrDefault(line => line.Item == item)
            : null;

    /// <summary>
    /// Returns an item's current suppliers in shortlist order, or ordered by party id if the item has no shortlist.
    /// </summary>
    public IEnumerable<PartyId> EntrantsOf(LotId item) =>
        (Rotas.GetValueOrDefault(item)?.Order
            ?? Suppliers.Keys.OrderBy(one => one.Value, StringComparer.Ordinal).AsEnumerable())
            .Where(one => LineOf(one, item) is not null);

    /// <summary>顺序轮候: returns the next supplier in the rotation, or null.</summary>
    public PartyId? TurnOf(LotId item) => Rotas.GetValueOrDefault(item)?.Coming().Where(one => LineOf(one, item) is not null).Cast<PartyId?>().FirstOrDefault();

    /// <summary>Counts the suppliers remaining on an item's shortlist.</summary>
    public int LeftOf(LotId item) => Rotas.GetValueOrDefault(item)?.Order.Count(one => Suppliers[one].Gone is null) ?? 0;

    /// <summary>
    /// Whether more suppliers may be admitted for this item, because the number remaining is too small a fraction of
    /// its original shortlist (第110号令 31).
    /// </summary>
    public bool IsShortOf(LotId item) =>
        Rotas.GetValueOrDefault(item) is { } rota
        && !Pack.Limit(FrameworkRuleIds.Remaining).Allows(new Rational(LeftOf(item), rota.First));

    /// <summary>Returns a statutory deadline, excluding days under suspension.</summary>
    public ClockCheck Due(string clock, DateTimeOffset start, WorkingCalendar calendar, DateTimeOffset now) => Pack.Due(
        clock,
        start,
        calendar,
        [
            .. Stops.Select(stop =>
                new ClockPause(BeijingDay.Of(stop.Ordered.At), BeijingDay.Of(stop.Lifted?.At ?? now), StoodStill: true))
        ]);

    internal Framework With(PartyId supplier, Func<Entrant, Entrant> change) =>
        this with { Suppliers = Suppliers.SetItem(supplier, change(Suppliers.GetValueOrDefault(supplier) ?? new Entrant(supplier))) };

    /// <summary>
    /// Adds the suppliers that a tender's lot shortlisted to the end of the supplier list for one item of the
    /// agreement.
    /// </summary>
    internal Framework Shortlisting(LotId item, ShortlistedLot lot)
    {
        var rota = Rotas.GetValueOrDefault(item) ?? new Rota([], Math.Max(1, lot.Places.Length));
        var after = this with { Rotas = Rotas.SetItem(item, rota with { Order = [.. rota.Order, .. lot.Places.Select(place => place.Party)] }) };
        return lot.Places.Aggregate(after, (state, place) => state.With(place.Party, one => one with
        {
            // Discard the supplier's pending application, if any. It was made before the supplier was shortlisted for
            // this item, so it does not cover the item.
            Applied = null,
            Places = one.Places.Add(new EntrantPlace(item, place.Price ?? Begun?.Terms.Item(item)?.Ceiling ?? Money.Zero, lot.At)),
        }));
    }

    /// <summary>
    /// Adds a call-off's award to the supplier's and purchaser's totals if <c>times</c> is 1, or subtracts it if
    /// <c>times</c> is -1.
    /// </summary>
    internal Framework Counting(CallOff callOff, int times)
    {
        return callOff is { Award: { } award, Amount: { } amount }
            ? this with { Sold = Add(Sold, award.Supplier), Bought = Add(Bought, callOff.Purchaser) }
            : this;

        ImmutableDictionary<PartyId, Tally> Add(ImmutableDictionary<PartyId, Tally> sums, PartyId party) =>
            (sums.GetValueOrDefault(party) ?? new Tally(party, 0, Money.Zero)) is var sum && sum.Count + times == 0 ? sums.Remove(party)
            : sums.SetItem(party, new Tally(party, sum.Count + times, sum.Amount + new Money(amount.Fen * times)));
    }
}

/// <summary>A framework agreement's stage, derived from its start and end dates and the current time.</summary>
public enum FrameworkStage
{
    /// <summary>Not yet in force (尚未生效): suppliers can sign, but no call-off can be placed.</summary>
    Entering,

    /// <summary>The agreement is within its term (有效期内).</summary>
    InForce,

    /// <summary>
    /// 已期满: the agreement's term has ended. Contracts that were already awarded under it can still be signed.
    /// </summary>
    Expired,

    /// <summary>The final summary of results has been published (已汇总公告).</summary>
    Summarised,
}

/// <summary>A party's contract count and total value.</summary>
public sealed record Tally(PartyId Party, int Count, Money Amount);
