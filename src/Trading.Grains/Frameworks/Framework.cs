using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>
/// 框架协议: who has entered at which prices, and the call-offs that are under way. Its invariant: a contract goes to an entrant, by the way of the terms, at no more than
/// its agreed price. A call-off that is over leaves nothing here but its share of the sums, so that the next one costs what the first did.
/// </summary>
public sealed record Framework(FrameworkId Id)
{
    /// <summary>Null before it began.</summary>
    public FrameworkBegun? Begun { get; init; }

    /// <summary>What every signature under it names: number, organiser and terms.</summary>
    public Digest TermsSm3 { get; init; }

    /// <summary>Everybody who was shortlisted or has applied.</summary>
    public ImmutableDictionary<PartyId, Entrant> Suppliers { get; init; } = ImmutableDictionary<PartyId, Entrant>.Empty;

    /// <summary>Of a closed agreement: the shortlist of each item.</summary>
    public ImmutableDictionary<LotId, Rota> Rotas { get; init; } = ImmutableDictionary<LotId, Rota>.Empty;

    /// <summary>Call-offs that are neither signed nor ended, by number.</summary>
    public ImmutableDictionary<int, CallOff> Open { get; init; } = ImmutableDictionary<int, CallOff>.Empty;

    /// <summary>How many call-offs there were.</summary>
    public int CallOffs { get; init; }

    /// <summary>How many events there were.</summary>
    public int Events { get; init; }

    /// <summary>What each supplier was awarded, without what was ended unsigned.</summary>
    public ImmutableDictionary<PartyId, Tally> Sold { get; init; } = ImmutableDictionary<PartyId, Tally>.Empty;

    /// <summary>The same by purchaser.</summary>
    public ImmutableDictionary<PartyId, Tally> Bought { get; init; } = ImmutableDictionary<PartyId, Tally>.Empty;

    public ImmutableArray<FrameworkStop> Stops { get; init; } = [];

    /// <summary>补充征集, in their order.</summary>
    public ImmutableArray<FrameworkSupplemented> Supplements { get; init; } = [];

    /// <summary>Null before it was published.</summary>
    public FrameworkSummarised? Summary { get; init; }

    /// <summary>By what its last act was decided.</summary>
    public LawNote? NotedLaw { get; init; }

    [JsonIgnore]
    public FrameworkTerms Terms => Begun!.Terms;

    /// <summary>Whether anybody may join.</summary>
    [JsonIgnore]
    public bool IsOpen => Begun!.Admission is null;

    /// <summary>The stop that holds it; null where none does.</summary>
    [JsonIgnore]
    public FrameworkStopped? Stop => Stops is [.., { Lifted: null } last] ? last.Ordered : null;

    [JsonIgnore]
    public FrameworkPack Pack => FrameworkPack.Find(Begun!.Pack) ?? throw new InvalidOperationException($"There is no pack {Begun.Pack}.");

    /// <summary>The first moment after its term.</summary>
    [JsonIgnore]
    public DateTimeOffset Ends => BeijingDay.Ends(Terms.Until).ToUniversalTime();

    public FrameworkStage StageAt(DateTimeOffset now) =>
        Summary is not null ? FrameworkStage.Summarised
        : now >= Ends ? FrameworkStage.Expired
        : BeijingDay.Of(now) < Terms.From ? FrameworkStage.Entering
        : FrameworkStage.InForce;

    /// <summary>Whether somebody acts for the 征集人.</summary>
    public bool IsOrganiser(Actor actor) =>
        actor.Role == Role.Tenderee ? actor.Party == Begun!.Organiser : actor.Role == Role.Agency && actor.Party == Begun!.Admission?.Agency;

    /// <summary>Whether a shortlist of this tender is in it.</summary>
    public bool IsAdmittedBy(TenderId tender) => Begun!.Admission?.Tender == tender || Supplements.Any(one => one.Admission.Tender == tender);

    /// <summary>Whether somebody may call off.</summary>
    public bool IsPurchaser(Actor actor) => actor.Role == Role.Tenderee && Terms.Purchasers?.Contains(actor.Party) != false;

    /// <summary>What a supplier delivers for an item, and at which price; null where it is no entrant for it today.</summary>
    public AgreedLine? LineOf(PartyId supplier, LotId item) =>
        Suppliers.GetValueOrDefault(supplier) is { Gone: null, Admitted: { } admitted } ? admitted.Agreement.Lines.FirstOrDefault(line => line.Item == item) : null;

    /// <summary>The entrants for an item today: in the order of its shortlist, or of their codes where there is none.</summary>
    public IEnumerable<PartyId> EntrantsOf(LotId item) =>
        (Rotas.GetValueOrDefault(item)?.Order ?? Suppliers.Keys.OrderBy(one => one.Value, StringComparer.Ordinal).AsEnumerable()).Where(one => LineOf(one, item) is not null);

    /// <summary>顺序轮候: who is next; null where nobody can be.</summary>
    public PartyId? TurnOf(LotId item) => Rotas.GetValueOrDefault(item)?.Coming().Where(one => LineOf(one, item) is not null).Cast<PartyId?>().FirstOrDefault();

    /// <summary>How many of an item's shortlist have not gone.</summary>
    public int LeftOf(LotId item) => Rotas.GetValueOrDefault(item)?.Order.Count(one => Suppliers[one].Gone is null) ?? 0;

    /// <summary>Whether so few are left, measured by the first shortlist, that new ones may be sought (第110号令 31).</summary>
    public bool IsShortOf(LotId item) => Rotas.GetValueOrDefault(item) is { } rota && !Pack.Limit(FrameworkLaw.Remaining).Allows(new Rational(LeftOf(item), rota.First));

    /// <summary>A duty's clock, without the days on which everything stood still.</summary>
    public ClockCheck Due(string clock, DateTimeOffset start, WorkingCalendar calendar, DateTimeOffset now) => Pack.Due(
        clock, start, calendar, [.. Stops.Select(stop => new ClockPause(BeijingDay.Of(stop.Ordered.At), BeijingDay.Of(stop.Lifted?.At ?? now), StoodStill: true))]);

    internal Framework With(PartyId supplier, Func<Entrant, Entrant> change) =>
        this with { Suppliers = Suppliers.SetItem(supplier, change(Suppliers.GetValueOrDefault(supplier) ?? new Entrant(supplier))) };

    /// <summary>With the suppliers that a lot has shortlisted for an item, behind those that it has.</summary>
    internal Framework Shortlisting(LotId item, ShortlistedLot lot)
    {
        var rota = Rotas.GetValueOrDefault(item) ?? new Rota([], Math.Max(1, lot.Places.Length));
        var after = this with { Rotas = Rotas.SetItem(item, rota with { Order = [.. rota.Order, .. lot.Places.Select(place => place.Party)] }) };
        return lot.Places.Aggregate(after, (state, place) => state.With(place.Party, one => one with
        {
            // What it signed before this lacks the new place.
            Applied = null,
            Places = one.Places.Add(new EntrantPlace(item, place.Price ?? Begun?.Terms.Item(item)?.Ceiling ?? Money.Zero, lot.At)),
        }));
    }

    /// <summary>With an award in the sums, or taken out of them again.</summary>
    internal Framework Counting(CallOff callOff, int times)
    {
        return callOff is { Award: { } award, Amount: { } amount } ? this with { Sold = Add(Sold, award.Supplier), Bought = Add(Bought, callOff.Purchaser) } : this;

        ImmutableDictionary<PartyId, Tally> Add(ImmutableDictionary<PartyId, Tally> sums, PartyId party) =>
            (sums.GetValueOrDefault(party) ?? new Tally(party, 0, Money.Zero)) is var sum && sum.Count + times == 0 ? sums.Remove(party)
            : sums.SetItem(party, new Tally(party, sum.Count + times, sum.Amount + new Money(amount.Fen * times)));
    }
}

/// <summary>Where an agreement stands; it follows from its term and the time.</summary>
public enum FrameworkStage
{
    /// <summary>尚未生效: suppliers sign, and nothing is called off yet.</summary>
    Entering,

    /// <summary>有效期内.</summary>
    InForce,

    /// <summary>已期满: what was awarded is still signed.</summary>
    Expired,

    /// <summary>已汇总公告.</summary>
    Summarised,
}

/// <summary>How many contracts a party has, and what they come to.</summary>
public sealed record Tally(PartyId Party, int Count, Money Amount);
