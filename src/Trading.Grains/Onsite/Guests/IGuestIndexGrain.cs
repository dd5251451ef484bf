using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Venues;

namespace Trading.Grains.Guests;

/// <summary>
/// The singleton index for remote evaluation. It lists the evaluation seats shared between centres, and the days that
/// have bookings with other centres.
/// </summary>
public interface IGuestIndexGrain : IDecidingGrain<GuestIndexCommand>
{
    /// <summary>The stream kind under which the journal stores this grain's events.</summary>
    const string Kind = "guestindex";

    const string Key = "all";

    /// <summary>Returns the committed state.</summary>
    [AlwaysInterleave]
    Task<RemoteBookingIndex> View();
}

public sealed class GuestIndexGrain(GrainServices services)
    : DecidingGrain<RemoteBookingIndex, GuestIndexCommand, RemoteBookingIndexEvent, RemoteBookingIndexRules>(services, IGuestIndexGrain.Kind), IGuestIndexGrain
{
    public Task<RemoteBookingIndex> View() => Task.FromResult(State);
}

public sealed record RemoteBookingIndex
{
    /// <summary>
    /// The codes of the evaluation seats that other centres may book. If this installation hosts several centres, the
    /// seats belong to the first one.
    /// </summary>
    public ImmutableArray<string> Seats { get; init; } = [];

    /// <summary>The fee per seat and hour.</summary>
    public long FeeFen { get; init; }

    /// <summary>
    /// The days that have bookings with other centres, each with the tenders for which this installation booked seats.
    /// </summary>
    public ImmutableDictionary<DateOnly, ImmutableArray<TenderId>> Days { get; init; } = ImmutableDictionary<DateOnly, ImmutableArray<TenderId>>.Empty;
}

public sealed class RemoteBookingIndexRules : IDecider<RemoteBookingIndex, GuestIndexCommand, RemoteBookingIndexEvent>
{
    public static RemoteBookingIndex Initial(string key) => new();

    public static RemoteBookingIndex Evolve(RemoteBookingIndex state, RemoteBookingIndexEvent @event) => @event.Evolve(state);

    public static Decision<RemoteBookingIndexEvent> Decide(RemoteBookingIndex state, CommandEnvelope<GuestIndexCommand> act) =>
        CommandDefinition.Of(act.Command.GetType()).By.Roles.Contains(act.Actor.Role) ? act.Command.Decide(state, act) : RemoteBookingRefusal.GuestRoleOther;
}

public abstract record GuestIndexCommand
{
    internal abstract Decision<RemoteBookingIndexEvent> Decide(RemoteBookingIndex index, CommandEnvelope<GuestIndexCommand> act);
}

/// <summary>
/// Base type for the events of the index of seats shared and booked with other centres. Their JSON format must never
/// change and is checked by golden-file tests.
/// </summary>
public abstract record RemoteBookingIndexEvent : IActEvent
{
    public required DateTimeOffset At { get; init; }

    public required Actor By { get; init; }

    internal abstract RemoteBookingIndex Evolve(RemoteBookingIndex index);
}

/// <summary>
/// Offers seats for other centres to book (共享工位), replacing the previous offer. Accepted bookings remain valid.
/// </summary>
[Act("共享工位", "Sets which seats other centres may book, and the fee.")]
[By(Role.Organisation)]
public sealed record OfferSeats(ImmutableArray<string> Seats, long FeeFen) : GuestIndexCommand
{
    public const int MostSeats = 200;

    public const long MostFen = 1_000_000;

    internal override Decision<RemoteBookingIndexEvent> Decide(
        RemoteBookingIndex index, CommandEnvelope<GuestIndexCommand> act)
    {
        if (CentreRefusal.Check(null, act.Actor) is { } elsewhere)
        {
            return elsewhere;
        }

        if (Seats.IsDefault || Seats.Length > MostSeats || !Seats.All(Workstation.IsCode) || FeeFen is < 0 or > MostFen)
        {
            return RemoteBookingRefusal.GuestOfferWrong;
        }

        var isUnchanged = index.FeeFen == FeeFen && index.Seats.SequenceEqual(Seats);
        if (isUnchanged)
        {
            return ImmutableArray<RemoteBookingIndexEvent>.Empty;
        }

        return new SeatsOffered(Seats, FeeFen) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("共享工位", "Seats offered to other centres")]
[Visible(Visibility.Restricted)]
public sealed record SeatsOffered(ImmutableArray<string> Seats, long FeeFen) : RemoteBookingIndexEvent
{
    internal override RemoteBookingIndex Evolve(RemoteBookingIndex index) => index with { Seats = Seats, FeeFen = FeeFen };
}

/// <summary>
/// Adds a day to the index of remote bookings. It is sent before that day's first booking message is stored, so that
/// every stored message can be found through the index.
/// </summary>
[Act("记载异地评标的日期", "Notes a day with a booking between centres.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record NoteGuestDay(DateOnly Day, TenderId? Tender) : GuestIndexCommand
{
    internal override Decision<RemoteBookingIndexEvent> Decide(RemoteBookingIndex index, CommandEnvelope<GuestIndexCommand> act) =>
        index.Days.TryGetValue(Day, out var tenders) && (Tender is not { } tender || tenders.Contains(tender)) ? ImmutableArray<RemoteBookingIndexEvent>.Empty
        : new GuestDayNoted(Day, Tender) { At = act.ReceivedAt, By = act.Actor };
}

[Title("异地评标的日期", "Cross-centre evaluation date recorded")]
[Visible(Visibility.Restricted)]
public sealed record GuestDayNoted(DateOnly Day, TenderId? Tender) : RemoteBookingIndexEvent
{
    internal override RemoteBookingIndex Evolve(RemoteBookingIndex index) =>
        index with { Days = index.Days.SetItem(Day, [.. index.Days.GetValueOrDefault(Day, []), .. Tender is { } tender ? [tender] : Array.Empty<TenderId>()]) };
}
